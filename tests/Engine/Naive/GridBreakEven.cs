namespace WalSweep.Tests.Engine.Naive;

/// <summary>What V2 recommended needs in <see cref="GridScenarios"/>: gaps beyond its fixed retention, and near the break-even.</summary>
internal static class GridBreakEven
{
    public static GridScenario Add(ulong seed, GridScenario scenario)
    {
        var random = new GridRandom(seed ^ 0xCBBB9D5DC1059ED8);
        scenario = random.Percent(40) ? GridProgress.Add(seed, GridPacing.Add(seed, scenario)) : scenario;
        var p = scenario.Parameters;
        p.BreakEvenFactor = random.Of(0.25, 0.5, 1, 1, 1, 2, 4);
        Enlarge(ref p, windowBytes: random.Of(16, 32, 64, 64, 64, 128) << 20);
        scenario = scenario with { Parameters = p };
        return p.WriteRatePerS > 0 && random.Percent(25) ? BurstDuringReplay(random, scenario) : scenario;
    }

    /// <summary>Doubles all sizes until the checkpoint window is that large. No time or number of entries changes.</summary>
    private static void Enlarge(ref ScenarioParameters p, double windowBytes)
    {
        while (p.CheckpointWindowBytes < windowBytes)
        {
            p.EntryBytes *= 2;
            p.CheckpointWindowBytes *= 2;
            p.SnapshotLagBytes *= 2;
            p.RetentionBytes *= 2;
            p.WalCapacityBytes *= 2;
            p.WalSlowBytes *= 2;
            p.ReservationBytes *= 2;
            p.RebuildReservationBytes *= 2;
            p.VolumeBytes *= 2;
            p.RebuildRateBytesPerS *= 2;
        }
    }

    /// <summary>One replica starts within the break-even, and writes rise before or after a quarter of the copy time.</summary>
    private static GridScenario BurstDuringReplay(GridRandom random, GridScenario scenario)
    {
        var (p, dtS) = (scenario.Parameters, scenario.DtS);
        var copyS = random.Of(64, 128, 256) * dtS;
        p.VolumeBytes = copyS * p.RebuildRateBytesPerS;
        p.CatchupRatePerS = random.Of(2, 2, 2, 4) * p.WriteRatePerS;
        p.ReconnectIntervalS = 8 * dtS;
        p.InflightEntries *= 4;
        var lagEntries = Math.Ceiling(random.Of(0.25, 0.5, 0.75) * p.BreakEvenFactor * copyS * p.WriteRatePerS);
        p.WalCapacityBytes = Math.Max(p.WalCapacityBytes, (2 * lagEntries * p.EntryBytes) + (4 * p.CheckpointWindowBytes));
        var burstS = random.Of(8, 16, 24, 32, 48, 64) * dtS;

        // The engine finds "in flight full" with a rounding error if a burst is not a power of two.
        Fault[] timeline =
        [
            new(0, FaultKind.StartsLagging, 1, lagEntries),
            new(burstS, FaultKind.WriteRate, 0, random.Of(2, 4, 4) * p.WriteRatePerS),
            new(burstS + (random.Of(8, 16, 64, 256) * dtS), FaultKind.WriteRate, 0, random.Of(0, 1, 1) * p.WriteRatePerS),
        ];
        return scenario with { Parameters = p, Timeline = timeline };
    }
}
