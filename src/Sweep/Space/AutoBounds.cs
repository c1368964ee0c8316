using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Sweep.Space;

/// <summary>The bounds of the limits that follow a rule.</summary>
internal static class AutoBounds
{
    private static readonly ParameterDefinition[] _ofGap =
    [
        WriteRate, CatchupRate, EntryBytes, VolumeBytes, RebuildRate, RecoveryParameters.RebuildTail, PlanDelay, ChangedFraction,
        RateEstimate,
    ];

    /// <summary>Everything that an "auto" retention is computed from.</summary>
    public static IReadOnlyList<ParameterDefinition> InputsOfRetention { get; } =
        [.. _ofGap, SnapshotLag, CheckpointWindow, WalCapacityBytes];

    public static (double Min, double Max) OfReservation(SpaceSpecs specs, AutoRule rule)
    {
        var (volume, rate) = (specs.Support(VolumeBytes), specs.Support(RebuildRate));
        var (writes, entry) = (specs.Support(WriteRate), specs.Support(EntryBytes));
        var cluster = new ScenarioParameters { RebuildTail = (Engine.RebuildTail)specs.Support(RecoveryParameters.RebuildTail).Min };
        var shortest =
            cluster with { VolumeBytes = volume.Min, RebuildRateBytesPerS = rate.Max, WriteRatePerS = writes.Min, EntryBytes = entry.Min };
        var longest =
            cluster with { VolumeBytes = volume.Max, RebuildRateBytesPerS = rate.Min, WriteRatePerS = writes.Max, EntryBytes = entry.Max };
        rule.Compute(ref shortest, default);
        rule.Compute(ref longest, default);
        return (shortest.ReservationTtlS, longest.ReservationTtlS);
    }

    /// <summary>Exact if all scenarios have one gap. Otherwise from the checkpoint window to 7/8 of the device.</summary>
    public static (double Min, double Max) OfRetention(SpaceSpecs specs, AutoRule rule)
    {
        var (window, device) = (specs.Support(CheckpointWindow), specs.Support(WalCapacityBytes));
        if (OneCluster(specs) is not { } cluster)
        {
            return (window.Min, Math.Max(window.Max, Math.Floor(AutoRule.MostOfDevice * device.Max)));
        }

        var lag = specs.Support(SnapshotLag);
        var least = cluster with { SnapshotLagBytes = lag.Min, CheckpointWindowBytes = window.Min, WalCapacityBytes = device.Min };
        var most = cluster with { SnapshotLagBytes = lag.Max, CheckpointWindowBytes = window.Max, WalCapacityBytes = device.Max };
        rule.Compute(ref least, default);
        rule.Compute(ref most, default);
        return (least.RetentionBytes, most.RetentionBytes);
    }

    /// <summary>The values from which the break-even gap follows. Null unless all scenarios have the same.</summary>
    public static ScenarioParameters? OneCluster(SpaceSpecs specs)
    {
        var cluster = new ScenarioParameters();
        foreach (var parameter in _ofGap)
        {
            var (least, most) = specs.Support(parameter);
            if (least != most)
            {
                return null;
            }

            parameter.Field!.Value.Set(ref cluster, least);
        }

        return cluster;
    }
}
