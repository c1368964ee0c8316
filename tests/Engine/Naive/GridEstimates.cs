namespace WalSweep.Tests.Engine.Naive;

/// <summary>The scenarios of <see cref="GridScenarios"/> with a wrong rate_estimate (spec/model.md §21).</summary>
internal static class GridEstimates
{
    /// <summary>In one of four the rebuild rate changes too, which the estimate must follow.</summary>
    public static GridScenario Draw(ulong seed, ProtocolVersion version)
    {
        var random = new GridRandom(seed ^ 0x9B05688C2B3E6C1F);
        var scenario = random.Percent(25) ? RebuildRateAgreementTests.Draw(seed, version) : GridScenarios.Draw(seed, version);
        var p = scenario.Parameters;
        p.RateEstimate = random.Of(0.25, 0.5, 0.5, 2, 2, 4);
        scenario = scenario with { Name = $"{scenario.Name} with a wrong estimate", Parameters = p };
        return p.Replicas > 1 && random.Percent(10) ? RefuseBesideReplay(random, scenario) : scenario;
    }

    /// <summary>One replica needs a copy whose WAL only just fits, while another has enough to replay to learn from.</summary>
    private static GridScenario RefuseBesideReplay(GridRandom random, GridScenario scenario)
    {
        var p = scenario.Parameters;
        var copyS = p.VolumeBytes / p.RebuildRateBytesPerS;
        p.RebuildReservationBytes = p.SnapshotLagBytes + (random.Of(0.25, 1) * p.WriteRatePerS * copyS * p.EntryBytes);
        var lagEntries = Math.Ceiling(GridScenarios.Ticks(random, 1, 4) * scenario.DtS * p.CatchupRatePerS);
        Fault[] timeline = [new(0, FaultKind.StartsNeedingRebuild, 1), new(0, FaultKind.StartsLagging, 2, lagEntries)];
        return scenario with { Parameters = p, Timeline = timeline };
    }
}
