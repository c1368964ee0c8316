using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// How the first recovery under one version compares with another's. A mean can hide that a version is slower in most scenarios, so it
/// always comes with how often each is faster.
/// </summary>
internal static class TimeDifference
{
    /// <summary>Null if the times are always equal, or too few scenarios recover under both versions.</summary>
    internal static string? Describe(ComparedPair pair, long scenarios)
    {
        var times = pair.Counts.DifferencesOf(PairedTime.Recovery);
        var sooner = times.Below + pair.Counts.HavingOf(PairedTime.Recovery, first: false, second: true);
        var later = times.Above + pair.Counts.HavingOf(PairedTime.Recovery, first: true, second: false);
        if (times.Count < Sample.Least || sooner + later == 0)
        {
            return null;
        }

        string Share(long count) => NumberText.Percent((double)count / scenarios);
        var other = pair.First.Label;
        var mayBeChance = times.MeanIntervalS().Contains(0) && McNemar.PValue(sooner, later) >= ChangeCounts.Significance;
        var howOften = $"{DisplayText.Capital(pair.Second.Label)} recovers " + pair.Clearly switch
        {
            (0, 0) => $"about as fast as {other} in every scenario.",
            { } clearly =>
                $"clearly sooner than {other} in {Share(clearly.Sooner)} of the scenarios, and clearly later in {Share(clearly.Later)}.",
            _ when mayBeChance => $"sooner than {other} about as often as later.",
            _ => $"sooner than {other} in {Share(sooner)} of the scenarios, and later in {Share(later)}, by any amount.",
        };
        var direction = times.MeanS < 0 ? "sooner" : "later";
        var mean = times.MeanS == 0 ? "equal" : $"{NumberText.CountedDuration(Math.Abs(times.MeanS))} {direction}";
        var leftOut = times.Count == scenarios ? "" : $", leaving out the {Share(scenarios - times.Count)} where either has no recovery";
        return mayBeChance ? howOften : $"{howOften} On average it is {mean}{leftOut}.";
    }
}
