using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>Estimates, without simulating, how many of a config's clusters lie beyond a boundary where V2 cannot recover.</summary>
internal static class UnworkableClusters
{
    /// <summary>This many scenarios give a share within one percentage point, in a few milliseconds.</summary>
    private const int _sampleScenarios = 10_000;

    /// <summary>The sample ends here if no scenario was affected so far, so that most sweeps start without delay.</summary>
    private const int _earlyExitScenario = 200;

    /// <summary>Smaller shares are normal: a sweep must reach past a boundary to draw it.</summary>
    private const double _leastShare = 0.1;

    private const string _liveStream = "Replicas in sync keep up anyway, which is realistic only if catchup_rate is a throttle.";

    /// <summary>A warning for each cause that affects many scenarios. Advice is left to the report, which simulates it.</summary>
    /// <param name="config">The sweep.</param>
    /// <param name="isReplayOnMap">Whether a map shows where writes outrun the replay. That then needs no warning.</param>
    internal static IReadOnlyList<string> Warnings(SweepConfig config, bool isReplayOnMap = false)
    {
        var shares = EstimateShares(config);
        List<string> warnings = [];

        // If no copy fits at all, the config reader has already warned.
        var isAlreadyWarned = SpaceRules.Futile(config.Specs, isSweep: true)
            .Any(breach => breach.Concerned.Contains(RecoveryParameters.VolumeBytes));
        if (shares.CopyTooLong >= _leastShare && !isAlreadyWarned)
        {
            var isAuto = config.Specs[RecoveryParameters.RebuildReservationBytes] is AutoSpec;
            var keys = isAuto ? "wal_capacity_bytes" : "wal_capacity_bytes and rebuild_reservation_bytes";
            warnings.Add("The WAL written during a copy does not always fit. Such a copy is refused, or holds writes up. "
                + $"For every copy to fit, {keys} must be {RoundedUp(shares.NeededBytes)}.");
        }

        if (isReplayOnMap)
        {
            return warnings;
        }

        if (shares.SlowReplay >= _leastShare)
        {
            var canSlowWrites = config.Protocols.Any(version => version.Retention == RetentionRule.ReservationsFromBreak);
            var unless = canSlowWrites ? " unless writes are slowed" : "";
            if (canSlowWrites && config.Protocols.Any(version => version.CopiesLive))
            {
                unless += " or streamed during a copy";
            }

            warnings.Add($"In {ShareText(shares.SlowReplay)} of the scenarios, "
                + $"replay is no faster than writes, so almost no replica recovers{unless}. {_liveStream}");
        }
        else if (shares.WritesOutrunCatchup >= _leastShare)
        {
            warnings.Add($"In {ShareText(shares.WritesOutrunCatchup)} of the scenarios, write_rate exceeds catchup_rate. {_liveStream}");
        }

        return warnings;
    }

    /// <summary>Before a sweep has its map: whether it counts one over write rates on both sides of a single replay rate.</summary>
    internal static bool PlansReplayOnMap(SweepConfig config)
    {
        var (slowestPerS, fastestPerS) = config.Specs.Support(VolumeParameters.CatchupRate);
        var isOneEdge = slowestPerS == fastestPerS && config.Specs.Support(VolumeParameters.WriteRate).Min < slowestPerS;
        return isOneEdge && new MapPlan(config).Maps.Any(map => map.Name == MapPlan.OutageByWriteRate);
    }

    private static string ShareText(double share) => share == 1 ? "all" : $"about {NumberText.Percent(share)}";

    /// <summary>To two digits, and never down, because people buy this size.</summary>
    private static string RoundedUp(double bytes)
    {
        var (unitBytes, _) = UnitText.UnitFor(bytes, UnitText.ByteUnits);
        var step = unitBytes * (bytes / unitBytes) switch { < 10 => 0.1, < 100 => 1, _ => 10 };
        return NumberText.Bytes(step * Math.Ceiling(bytes / step));
    }

    /// <summary>The device that a scenario's copies need. Replicas that fail together share the rate, and bursts add WAL.</summary>
    private static double NeededBytes(ScenarioBuffer drawn, double walDuringCopyBytes)
    {
        ref readonly var cluster = ref drawn.Parameters;
        var copies = drawn.Weather.Correlated ? cluster.Replicas : 1;
        var burstBytes = drawn.Faults.Where(fault => fault.Kind == FaultKind.WriteRate).ToList() is [var start, var end]
            ? Math.Max(0, start.Value - end.Value) * cluster.EntryBytes * (end.TimeS - start.TimeS)
            : 0;
        return cluster.CheckpointWindowBytes + (copies * walDuringCopyBytes) + burstBytes;
    }

    private static Estimate EstimateShares(SweepConfig config)
    {
        var drawn = new ScenarioBuffer(config.CreateSource());
        var count = Math.Min(config.Count, _sampleScenarios);
        var main = config.MainVersion;
        var slow = 0.0;
        var tooLong = 0.0;
        var outrun = 0.0;
        var neededBytes = 0.0;
        for (var scenario = 0; scenario < count; scenario++)
        {
            var parameters = drawn.Draw(scenario).Parameters.Under(main);
            var backlogEntries = parameters.WriteRatePerS * drawn.Weather.FirstOutageS;
            var ratios = BoundaryRatios.Of(in parameters, backlogEntries);
            if (ratios.IsReplayTooSlow && !ScenarioWarnings.OneOutageBlocksWrites(in parameters))
            {
                slow++;
            }

            var walDuringCopyBytes = ratios.WalDevice * parameters.WalCapacityBytes;
            var isRefused = !ratios.IsStreamed && walDuringCopyBytes > parameters.RebuildReservationBytes;
            if (ratios.IsCopyTooLong || isRefused)
            {
                tooLong++;
            }

            neededBytes = ratios.IsStreamed ? neededBytes : Math.Max(neededBytes, NeededBytes(drawn, walDuringCopyBytes));
            if (ratios.ReplayRate > 1)
            {
                outrun++;
            }

            if (scenario == _earlyExitScenario && slow + tooLong + outrun == 0)
            {
                break;
            }
        }

        return new(slow / count, tooLong / count, outrun / count, neededBytes);
    }

    /// <summary>Three shares of the scenarios, and the device that holds the WAL of every copy.</summary>
    private sealed record Estimate(double SlowReplay, double CopyTooLong, double WritesOutrunCatchup, double NeededBytes);
}
