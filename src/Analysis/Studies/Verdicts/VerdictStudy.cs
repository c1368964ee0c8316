using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>The verdict on a sweep's versions, and the two that its answer compares.</summary>
internal sealed record Judgement(VersionVerdict Verdict, HeadlinePair Pair);

/// <summary>Judges a sweep's versions, if it has more than one.</summary>
internal sealed record VerdictStudy(SweepFindings Findings) : IStudy<Judgement?>
{
    public Judgement? Run(Lab lab) =>
        VersionVerdict.For(Findings) is { } verdict ? new(verdict, HeadlinePair.Find(Findings, verdict)) : null;
}

internal static class VerdictFindings
{
    extension(SweepFindings findings)
    {
        /// <summary>There is none for a single version, or with too little evidence.</summary>
        internal Judgement? Judgement => Distrust.IfUntrustworthy(findings) is null ? findings.Get(new VerdictStudy(findings)) : null;
    }
}
