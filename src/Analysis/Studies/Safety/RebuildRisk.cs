using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The risk of a rebuild in place compared with a catch-up, for sweeps that lose disks.</summary>
internal static class RebuildRisk
{
    /// <summary>The answer for one version; null if the sweep loses no disk, or has too few rebuilds or catch-ups.</summary>
    internal static string? Sentence(SweepFindings findings, ProtocolVersion version)
    {
        if (findings.Counts.Find(Measure.Lost, Grouping.ByWay) is not { } counts)
        {
            return null;
        }

        var rebuild = counts.InGroups(findings.IndexOf(version), Grouping.AfterRebuild);
        var catchup = counts.InGroups(findings.IndexOf(version), Grouping.AfterCatchup);
        static string Share(Total lost) => Measure.Lost.Text(lost.Estimate.Value);

        // If this version loses nothing either way, what the other versions lose matters more.
        var isMoot = rebuild.Count + catchup.Count == 0 && findings.Config.Protocols.Count > 1;
        return isMoot || Math.Min(rebuild.Trials, catchup.Trials) < Sample.Least ? null
            : $"When disks die, {version.Label} loses acknowledged writes in {Share(rebuild)} of the scenarios with a rebuild, "
                + $"and in {Share(catchup)} of those with a catch-up ({VersionMeasure.ModesText(findings)}).";
    }
}
