using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Finds the choices that V2's design leaves open. There are none unless the sweep has V2, and that needs one.</summary>
internal sealed record ChoiceStudy(SweepFindings Findings) : IStudy<OpenChoices?>
{
    public OpenChoices? Run(Lab lab)
    {
        var advised = Findings.Config.AdvisedVersion;
        var ofV2 = Findings.Scenarios > 0 && advised.Base == ProtocolVersion.V2 ? Findings.Safety.Check?.ResultOf(advised) : null;
        return ofV2 is null ? null : new TriedChoices(Findings, ofV2, lab).Run();
    }
}

internal static class ChoiceFindings
{
    extension(SweepFindings findings)
    {
        internal OpenChoices? Choices => findings.Get(new ChoiceStudy(findings));

        /// <summary>What the answer says to build, if anything.</summary>
        internal Recommendation? Recommendation => Distrust.IfUntrustworthy(findings) is null
            ? Studies.Recommendation.ToBuild(findings, findings.Judgement?.Verdict, findings.Judgement?.Pair)
            : null;

        internal ProtocolVersion? ToBuild => findings.Recommendation?.Design;

        /// <summary>Whether that is V2 recommended.</summary>
        internal bool RecommendsChoices => findings.ToBuild is { } design && design.Equals(findings.Choices?.Recommended);
    }
}
