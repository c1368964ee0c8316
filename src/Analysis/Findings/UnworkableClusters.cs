namespace WalSweep.Analysis.Boundaries;

/// <summary>Finds, without simulating, how many clusters of a config lie beyond a boundary where V2 cannot recover.</summary>
internal static class UnworkableClusters
{
    /// <summary>Enough for a share to be right within one percentage point, in a few milliseconds.</summary>
    private const int _sampleScenarios = 10_000;

    /// <summary>Fewer are how a sweep reaches past a boundary to draw it.</summary>
    private const double _leastShare = 0.1;

    /// <summary>A warning for each cause that affects many scenarios, with what to change.</summary>
    internal static IReadOnlyList<string> Warnings(SweepConfig config)
    {
        var (slow, tooLong) = SharesOf(config);
        List<string> warnings = [];

        // If no copy at all fits, reading the config has said so already.
        var isKnown = config.Warnings.Any(warning => warning.Message.Contains(VolumeParameters.WalCapacityBytes.Key, StringComparison.Ordinal));
        if (tooLong >= _leastShare && !isKnown)
        {
            warnings.Add($"In {Share(tooLong)} of the scenarios, the WAL written during a copy does not fit the WAL device. "
                + "V2 refuses such a copy, and V1 and V1.5 block writes. Raise wal_capacity_bytes or rebuild_rate, "
                + "or set rebuild_tail to streamed.");
        }

        if (slow >= _leastShare)
        {
            warnings.Add($"In {Share(slow)} of the scenarios, replay is no faster than writes, so no replica can catch up. "
                + "Raise catchup_rate above write_rate.");
        }

        return warnings;
    }

    private static string Share(double share) => share == 1 ? "all" : $"about {NumberText.Percent(share)}";

    private static (double SlowReplay, double CopyTooLong) SharesOf(SweepConfig config)
    {
        var source = config.CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var (count, slow, tooLong) = (Math.Min(config.Count, _sampleScenarios), 0.0, 0.0);
        for (var scenario = 0; scenario < count; scenario++)
        {
            source.Draw(scenario, out var parameters, timeline, varied, out var weather);
            var ratios = BoundaryRatios.Of(in parameters, parameters.WriteRatePerS * weather.FirstOutageS);
            slow += ratios.IsReplayTooSlow && !ScenarioWarnings.OneOutageBlocksWrites(in parameters) ? 1 : 0;
            tooLong += ratios.IsCopyTooLong ? 1 : 0;
        }

        return (slow / count, tooLong / count);
    }
}
