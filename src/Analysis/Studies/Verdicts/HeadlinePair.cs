namespace WalSweep.Analysis.Studies;

/// <summary>The two versions that an answer compares.</summary>
/// <param name="Subject">The best V2, or the verdict's choice.</param>
/// <param name="Rival">The best V1.5, or another version.</param>
/// <param name="Harm">The worst in which they clearly differ; null if there is none.</param>
internal sealed record HeadlinePair(ProtocolVersion Subject, ProtocolVersion Rival, Harm? Harm)
{
    /// <summary>The two versions between which the report shows the steps.</summary>
    internal ProtocolVersion[] Stepped { get; private init; } = [Subject, Rival];

    /// <summary>If V1.5 patched makes up this share of a difference, leaving it out would give V2 too much credit.</summary>
    private const double _leastPatchedShare = 0.5;

    /// <summary>Below this share, a harm of which the rival clearly has more is a minor gain, and would crowd the headline.</summary>
    private const double _leastMajorShare = 0.1;

    /// <summary>Compares the best V2 with the best V1.5 if the verdict has both, and otherwise its choice with the rivals.</summary>
    internal static HeadlinePair Find(SweepFindings findings, VersionVerdict verdict)
    {
        if (verdict.BestVariantOf(ProtocolVersion.V15) is { } older && verdict.BestVariantOf(ProtocolVersion.V2) is { } newer)
        {
            // Scripts expect the steps between the two plain versions, whatever variants the sweep has besides.
            var lead = FindWorstGap(findings, newer, usualRival: older, rivals: [older]);
            var hasBoth = verdict.Covers(ProtocolVersion.V15) && verdict.Covers(ProtocolVersion.V2);
            return hasBoth ? lead with { Stepped = [ProtocolVersion.V15, ProtocolVersion.V2] } : lead;
        }

        var runnerUp = verdict.RunnerUp;
        return FindWorstGap(findings, verdict.Choice, usualRival: runnerUp, rivals: [.. verdict.Rivals.Union([runnerUp])]);
    }

    /// <summary>
    /// The headline's harms: what tells the two apart, the subject's own worst harm, and rebuilds. Lost writes always come first.
    /// </summary>
    internal List<Harm> Named(SweepFindings findings)
    {
        var harms = Harm.In(findings);
        var own = Array.Find(harms[..^1], harm => RowRules.IsNotable(harm.Measure, harm.ShareOf(Subject)));

        var isMinorGain = own is { IsOfLosses: false } && own.ShareOf(Subject) < Math.Min(_leastMajorShare, own.ShareOf(Rival))
            && own.Separates(Subject, Rival);
        Harm?[] named = [Harm, isMinorGain ? null : own, harms[^1]];
        return [.. named.OfType<Harm>().DistinctBy(harm => harm.Measure).OrderByDescending(harm => harm.IsOfLosses)];
    }

    /// <summary>The row of V1.5 patched, if it makes up half of a clear difference that the headline names. Otherwise null.</summary>
    internal DecidingRow? PatchWorthShowing(SweepFindings findings) =>
        Named(findings).Exists(IsMadeUpByPatch) ? findings.Deciding!.Patched : null;

    /// <summary>Whether the subject and V1.5 clearly differ in a harm, and V1.5 patched makes up half of that.</summary>
    internal bool IsMadeUpByPatch(Harm harm)
    {
        var patched = harm.Findings.Deciding?.Patched?.Version;
        if (patched is null || Rival.Origin != ProtocolVersion.V15 || patched.Equals(Rival) || patched.Equals(Subject))
        {
            return false;
        }

        var difference = harm.ShareOf(Rival) - harm.ShareOf(Subject);
        var ofPatch = harm.ShareOf(Rival) - harm.ShareOf(patched);
        return harm.Separates(Subject, Rival) && ofPatch / difference >= _leastPatchedShare;
    }

    /// <summary>
    /// Takes the first harm in which any rival clearly differs from the subject. It names the usual rival if that is one of them, and
    /// otherwise the one that differs most.
    /// </summary>
    private static HeadlinePair FindWorstGap(
        SweepFindings findings, ProtocolVersion subject, ProtocolVersion usualRival, List<ProtocolVersion> rivals)
    {
        foreach (var harm in Harm.In(findings))
        {
            double GapTo(ProtocolVersion rival) => Math.Abs(harm.ShareOf(rival) - harm.ShareOf(subject));
            var differing = rivals.FindAll(rival => harm.Separates(subject, rival));
            if (differing.Count > 0)
            {
                var named = differing.Contains(usualRival) ? usualRival : differing.MaxBy(GapTo)!;
                return new(subject, named, harm);
            }
        }

        return new(subject, usualRival, Harm: null);
    }
}
