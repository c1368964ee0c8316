namespace WalSweep.Questions.Nodes;

/// <summary>What a node's link and its other volumes mean for the settings of each volume.</summary>
internal sealed class NodeLimits
{
    /// <summary>An "auto" horizon allows for this many times the work of copying all volumes.</summary>
    private const double _horizonMargin = 10;

    private readonly double _bandwidthBytesPerS;
    private readonly double _horizonS;

    /// <summary><paramref name="fitting"/> gets the volumes whose live writes the link can carry. Any other never comes back.</summary>
    public NodeLimits(NodeScenario scenario, double bandwidthBytesPerS, Schedule schedule, List<int> fitting)
    {
        _bandwidthBytesPerS = bandwidthBytesPerS;
        var (spareBytesPerS, bytes, turnsS) = (bandwidthBytesPerS, 0.0, 0.0);
        foreach (var (number, volume) in scenario.Volumes.Index())
        {
            if (volume.WritesBytesPerS < spareBytesPerS)
            {
                fitting.Add(number);
                spareBytesPerS -= volume.WritesBytesPerS;
                bytes += volume.Parameters.VolumeBytes;
                turnsS += TurnDurationS(in volume.Parameters);
            }
        }

        var workS = (bytes / spareBytesPerS) + (turnsS / Math.Min(schedule.AtOnce, schedule.CopiesAtOnce));
        _horizonS = scenario.BackS + Math.Min(_horizonMargin * workS, RecoveryParameters.Horizon.Max);
        SpareBytesPerS = spareBytesPerS;
        CopyBytesPerS = spareBytesPerS / Math.Clamp(fitting.Count, 1, schedule.AtOnce);
    }

    /// <summary>What the live writes leave of the link.</summary>
    public double SpareBytesPerS { get; }

    /// <summary>What the link would give a copy if as many ran as the schedule lets volumes recover.</summary>
    public double CopyBytesPerS { get; }

    public ScenarioParameters ParametersOf(VolumeScenario volume)
    {
        var own = volume.Parameters;
        own.CatchupRatePerS = Math.Min(own.CatchupRatePerS, _bandwidthBytesPerS / own.EntryBytes);
        own.RebuildRateBytesPerS = Math.Min(own.RebuildRateBytesPerS, _bandwidthBytesPerS);
        if (volume.ReservationRule is { } reservation)
        {
            // The default takes rebuild_rate as it is, while a multiple of the copy's time subtracts the writes on a shared link.
            var crowded = reservation == AutoRule.ReservationTtl
                ? own with { RebuildRateBytesPerS = Math.Min(own.RebuildRateBytesPerS, CopyBytesPerS) }
                : WithShareOfLink(in own);
            reservation.Compute(ref crowded, default);
            own.ReservationTtlS = crowded.ReservationTtlS;
        }

        if (volume.RetentionRule is { } retention)
        {
            var crowded = WithShareOfLink(in own);
            retention.Compute(ref crowded, default);
            own.RetentionBytes = crowded.RetentionBytes;
        }

        if (volume.HasAutoHorizon)
        {
            own.HorizonS = Math.Max(own.HorizonS, _horizonS);
        }

        return own;
    }

    /// <summary>A replay gets the same share as a copy. Its rate includes the live writes, and so does a shared copy's.</summary>
    private ScenarioParameters WithShareOfLink(in ScenarioParameters own) => own with
    {
        CatchupRatePerS = Math.Min(own.CatchupRatePerS, own.WriteRatePerS + (CopyBytesPerS / own.EntryBytes)),
        RebuildRateBytesPerS = Math.Min(own.RebuildRateBytesPerS, own.SharedBytesPerS + CopyBytesPerS),
    };

    /// <summary>How long a volume keeps its turn for a copy at its own rate, with the wait for the control plane.</summary>
    private static double TurnDurationS(in ScenarioParameters own) =>
        (own.VolumeBytes / own.RebuildRateBytesPerS) + own.ControlCycleS + own.HeartbeatDelayS + own.ReconnectIntervalS + own.PlanDelayS;
}
