using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Under best_effort, a write is acknowledged after the primary's fsync, and reaches the replicas after the latency. A failover loses
/// the writes in between. If the fsync takes at least as long, there are none, and the mode looks safe.
/// </summary>
internal static class HiddenLosses
{
    /// <summary>Both values can be distributions, or multiples of each other, so scenarios are drawn. None is simulated.</summary>
    private const int _scenarios = 1_024;

    /// <summary>The losses are hidden if fewer of the best_effort scenarios than this can have them.</summary>
    private const double _leastVisibleShare = 0.01;

    /// <summary>One sentence; null unless the config has best_effort, and its values hide those losses under some version.</summary>
    public static string? Warning(SweepConfig config) =>
        config.Durability.Modes.Contains(Durability.BestEffort) && config.Protocols.Any(version => AreHidden(config.CreateSource(version)))
            ? "Here, latency is at most fsync, which hides the writes that best_effort loses with a faster disk."
            : null;

    private static bool AreHidden(ScenarioSource source)
    {
        var drawn = new ScenarioBuffer(source);
        var (bestEffort, visible) = (0, 0);
        for (var scenario = 0; scenario < _scenarios; scenario++)
        {
            ref readonly var p = ref drawn.Draw(scenario).Parameters;
            if (p.Durability == Durability.BestEffort)
            {
                bestEffort++;
                visible += p.LatencyS > p.FsyncS ? 1 : 0;
            }
        }

        return visible < _leastVisibleShare * bestEffort;
    }
}
