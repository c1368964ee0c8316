namespace WalSweep.Analysis.Trials;

/// <summary>
/// Under best_effort, a write is acknowledged after the primary's fsync, and reaches the replicas after the latency. A failover loses
/// the writes in between. If the fsync takes at least as long, there are none, and the mode looks safe. It can look safe too if
/// that time is shorter than the time between two writes.
/// </summary>
internal static class HiddenLosses
{
    /// <summary>Both values can be distributions, or multiples of each other, so scenarios are drawn. None is simulated.</summary>
    private const int _scenarios = 1_024;

    /// <summary>The losses are hidden if fewer of the best_effort scenarios than this can have them.</summary>
    private const double _leastVisibleShare = 0.01;

    /// <summary>One sentence; null unless the config has best_effort, and its values hide those losses under some version.</summary>
    public static string? Warning(SweepConfig config)
    {
        if (!config.Durability.Modes.Contains(Durability.BestEffort))
        {
            return null;
        }

        var onTheirWay = config.Protocols.Select(version => WritesOnTheirWay(config.CreateSource(version))).ToList();
        bool IsRare(Func<double, bool> isVisible) =>
            onTheirWay.Exists(writes => writes.Count(isVisible) < _leastVisibleShare * writes.Count);
        if (IsRare(writes => writes > 0))
        {
            return "Here, latency is at most fsync, which hides the writes that best_effort loses with a faster disk.";
        }

        return IsRare(writes => writes >= 1)
            ? "Here, writes are so far apart that a failover can miss them, which hides losses of best_effort."
            : null;
    }

    /// <summary>For each best_effort scenario, how many writes are acknowledged but not yet at a replica, on average.</summary>
    private static List<double> WritesOnTheirWay(ScenarioSource source)
    {
        var drawn = new ScenarioBuffer(source);
        List<double> writes = [];
        for (var scenario = 0; scenario < _scenarios; scenario++)
        {
            ref readonly var p = ref drawn.Draw(scenario).Parameters;
            if (p.Durability == Durability.BestEffort)
            {
                writes.Add(p.WriteRatePerS * (p.LatencyS - p.FsyncS));
            }
        }

        return writes;
    }
}
