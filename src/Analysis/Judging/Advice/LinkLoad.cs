using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>How often a sweep comes near the condition for streaming, if its link only carries the rebuild rate. Needs no trial.</summary>
internal static class LinkLoad
{
    /// <summary>If writes take this share of the link, a copy takes ten times as long.</summary>
    private const double _nearlyFull = 0.9;

    /// <summary>The condition, and the share of scenarios that come near it. Null if hardly any do.</summary>
    internal static string? Warning(SweepConfig sweep, ProtocolVersion version)
    {
        var drawn = new ScenarioBuffer(sweep.With([version]).CreateSource(version));
        var count = (int)Math.Min(sweep.Count, WorkBudget.Scenarios);
        var nearShare = (double)Enumerable.Range(0, count).Count(scenario => IsNearlyFull(drawn.Draw(scenario))) / count;
        if (nearShare < Margins.InAdvice.LeastShare)
        {
            return null;
        }

        return $"{FourChoices.Condition} In {NumberText.Percent(nearShare)} of scenarios, "
            + $"writes need over {NumberText.Percent(_nearlyFull)} of the rebuild rate.";
    }

    private static bool IsNearlyFull(ScenarioBuffer drawn)
    {
        ref readonly var cluster = ref drawn.Parameters;
        var absent = drawn.Weather.Correlated ? cluster.Replicas : 1;
        var streams = Math.Min(absent, MostAbsentWhileWriting(in cluster));
        return streams * cluster.WriteRatePerS * cluster.EntryBytes > _nearlyFull * cluster.RebuildRateBytesPerS;
    }

    /// <summary>If more replicas are out, writes wait and leave the link to the copies.</summary>
    private static int MostAbsentWhileWriting(in ScenarioParameters cluster) => cluster.Durability switch
    {
        Durability.SyncAll => 0,
        Durability.SyncQuorum => cluster.Replicas / 2,
        _ => cluster.Replicas,
    };
}
