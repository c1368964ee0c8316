using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// How the first recovery under one version compares with another's. A mean can hide that a version is slower in most scenarios, so it
/// always comes with how often each is faster.
/// </summary>
/// <param name="MeanS">The mean difference in seconds, where both recover; negative if the version is sooner.</param>
/// <param name="IntervalS">Its interval.</param>
/// <param name="Count">Scenarios that recover under both.</param>
/// <param name="Sooner">Scenarios in which it recovers sooner by any amount, or the other one never does.</param>
/// <param name="Later">The reverse.</param>
/// <param name="Scenarios">All scenarios.</param>
internal sealed record TimeDifference(double MeanS, Interval IntervalS, long Count, long Sooner, long Later, long Scenarios)
{
    /// <summary>Scenarios in which it recovers clearly sooner and clearly later; null for counts 9 and 10, which lack them.</summary>
    internal (long Sooner, long Later)? Clearly { get; init; }

    /// <summary>The counts that people are shown: the clear ones if there are any.</summary>
    internal (long Sooner, long Later) Shown => Clearly ?? (Sooner, Later);

    internal bool CountsClearly => Clearly is not null;

    internal bool IsAlwaysEqual => Sooner + Later == 0;

    /// <summary>Whether neither the mean nor the count of faster recoveries differs significantly.</summary>
    private bool MayBeChance => IntervalS.Contains(0) && McNemar.PValue(Sooner, Later) >= ChangeCounts.Significance;

    /// <summary>The mean in words, such as "23.7 s sooner".</summary>
    private string Words => MeanS == 0 ? "equal" : $"{NumberText.CountedDuration(Math.Abs(MeanS))} {(MeanS < 0 ? "sooner" : "later")}";

    internal long LeftOut => Scenarios - Count;

    /// <summary>The mean as a sentence, with what it leaves out.</summary>
    private string Mean => LeftOut == 0
        ? $"On average it is {Words}."
        : $"On average it is {Words}, leaving out the {Share(LeftOut)} where either has no recovery.";

    /// <summary>The difference between two versions; null if the sweep does not compare them, or too few recover under both.</summary>
    internal static TimeDifference? Of(SweepFindings findings, ProtocolVersion version, ProtocolVersion other)
    {
        bool IsOfBoth(ComparedPair pair) => (pair.First, pair.Second) == (other, version) || (pair.First, pair.Second) == (version, other);
        if (findings.Pairs.Find(IsOfBoth) is not { } pair
            || pair.Counts.DifferencesOf(PairedTime.Recovery) is not { Count: >= Sample.Least } times)
        {
            return null;
        }

        var (meanS, intervalS) = (times.MeanS, times.MeanIntervalS());
        var sooner = times.Below + pair.Counts.HavingOf(PairedTime.Recovery, first: false, second: true);
        var later = times.Above + pair.Counts.HavingOf(PairedTime.Recovery, first: true, second: false);
        return pair.Second == version
            ? new TimeDifference(meanS, intervalS, times.Count, sooner, later, findings.Scenarios) { Clearly = pair.Clearly }
            : new TimeDifference(-meanS, new Interval(-intervalS.High, -intervalS.Low), times.Count, later, sooner, findings.Scenarios)
            {
                Clearly = pair.Clearly is { } clearly ? (clearly.Later, clearly.Sooner) : null,
            };
    }

    /// <summary>A sentence on how often each version is faster. <paramref name="version"/> is its subject, such as "it".</summary>
    internal string HowOften(string version, ProtocolVersion other) => $"{DisplayText.Capital(version)} recovers " + Shown switch
    {
        _ when IsAlwaysEqual => $"as fast as {other.Label}.",
        (0, 0) => $"about as fast as {other.Label} in every scenario.",
        var (sooner, later) when CountsClearly =>
            $"clearly sooner than {other.Label} in {Share(sooner)} of the scenarios, and clearly later in {Share(later)}.",
        _ when MayBeChance => $"sooner than {other.Label} about as often as later.",
        _ => $"sooner than {other.Label} in {Share(Sooner)} of the scenarios, and later in {Share(Later)}, by any amount.",
    };

    /// <summary>The same, followed by the mean.</summary>
    internal string InFull(string version, ProtocolVersion other) =>
        MayBeChance ? HowOften(version, other) : $"{HowOften(version, other)} {Mean}";

    private string Share(long count) => NumberText.Percent((double)count / Scenarios);
}
