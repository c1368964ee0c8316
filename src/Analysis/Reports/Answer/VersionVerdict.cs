using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="Verdict"/> on a sweep's versions. Only those that no other beats in safety can be chosen.</summary>
internal sealed class VersionVerdict
{
    private readonly SweepFindings _findings;

    /// <summary>The one to prefer among equals comes first.</summary>
    private readonly List<ProtocolVersion> _versions;

    private readonly bool _assumesRecovery;

    private VersionVerdict(SweepFindings findings, List<ProtocolVersion> versions, bool assumesRecovery)
    {
        (_findings, _versions, _assumesRecovery) = (findings, versions, assumesRecovery);
        Verdict = Among(versions);
    }

    internal Verdict Verdict { get; }

    internal ProtocolVersion Choice => VersionOf(Verdict.Choice);

    /// <summary>The other versions. V1 and the diagnostic ones count only if there is no other.</summary>
    internal List<ProtocolVersion> Rivals =>
        [.. _versions.Except([Choice]).GroupBy(one => one == ProtocolVersion.V1 || IsDiagnostic(one)).MinBy(same => same.Key)!];

    internal ProtocolVersion RunnerUp => VersionOf(Verdict.Kind == VerdictKind.TradeOff ? Verdict.Rival! : Among(Rivals).Choice);

    /// <summary>Null for a single version. A sweep with one protocol from another program is about that one and its baseline.</summary>
    internal static VersionVerdict? Of(SweepFindings findings)
    {
        List<ProtocolVersion> versions = [.. Enumerable.Reverse(findings.Versions).OrderBy(IsDiagnostic)];
        if (versions.FindAll(one => !one.IsBuiltIn) is [{ ComparedWith: { } baseline } own] && versions.Contains(baseline)
            && new[] { own, baseline }.Any(one => findings.Keeps(one, Promise.Lost) != Kept.No))
        {
            versions = [own, baseline];
        }

        return versions.Count > 1 ? new(findings, versions, assumesRecovery: false) : null;
    }

    internal bool Covers(ProtocolVersion version) => _versions.Contains(version);

    /// <summary>The verdict if the trials that the simulator cut off had recovered.</summary>
    internal VersionVerdict Hopeful() => new(_findings, _versions, assumesRecovery: true);

    /// <summary>What one version does better and worse than another, the heaviest first.</summary>
    internal (List<Contrast> Gains, List<Contrast> Prices) Between(ProtocolVersion one, ProtocolVersion rival) =>
        (Verdict.GainsOf(AlternativeOf(one), AlternativeOf(rival)), Verdict.PricesOf(AlternativeOf(one), AlternativeOf(rival)));

    /// <inheritdoc cref="Verdict.CatchOf"/>
    internal Contrast? CatchOf(Contrast? gain) => gain is null ? null : Verdict.CatchOf(Verdict.Choice, gain);

    /// <summary>
    /// Compares the promises that are decided for both. Losing writes with every disk intact is worst, and between two such versions only
    /// the sample decides. Other flaws with every disk intact come next, and those that need a lost disk last.
    /// </summary>
    internal bool IsSafer(ProtocolVersion one, ProtocolVersion rival)
    {
        var known = Promises.In(Promises.OfSafety)
            .Where(promise => _findings.Keeps(one, promise) != Kept.Undecided && _findings.Keeps(rival, promise) != Kept.Undecided);
        (bool, int, bool, int) Flaws(ProtocolVersion version)
        {
            var promises = known.ToLookup(promise => _findings.Keeps(version, promise));
            var (always, withDisk) = (promises[Kept.No].ToList(), promises[Kept.UnlessDiskDies].ToList());
            return (always.Contains(Promise.Lost), always.Count, withDisk.Contains(Promise.Lost), withDisk.Count);
        }

        return _findings.Keeps(one, Promise.Lost) != Kept.No && Flaws(one).CompareTo(Flaws(rival)) < 0;
    }

    internal JsonObject Json()
    {
        var (v15, v2, json) = (ProtocolVersion.V15, ProtocolVersion.V2, VerdictText.Json(Verdict));

        // The version that runs today is the one that people compare with. Any other should be the hardest to beat.
        json["fewer_losses"] = VerdictText.Json(Verdict.Alternatives.SelectMany(rival => Verdict.Differences(Verdict.Choice, rival))
            .Where(found => found.IsGain && found.Measure.IsLostWrites)
            .OrderBy(found => (found != Verdict.Gains.FirstOrDefault(), found.Rival.Name != v15.Name, found.RivalValue)).Take(1));
        json["setting"] = FindSetting()?.Key;
        json["v2_against_v1_5"] = Covers(v2) && Covers(v15) ? GainsAndPrices() : null;
        return json;

        JsonObject GainsAndPrices()
        {
            var (gains, prices) = Between(v2, v15);
            return new JsonObject { ["gains"] = VerdictText.Json(gains), ["prices"] = VerdictText.Json(prices) };
        }
    }

    /// <summary>Such a version only shows what one of V2's rules is worth.</summary>
    private static bool IsDiagnostic(ProtocolVersion version) => version == ControlPlaneShare.Shared || RuleWorth.IsAblation(version);

    private ProtocolVersion VersionOf(Alternative alternative) => _versions.Find(version => version.Name == alternative.Name)!;

    private Verdict Among(List<ProtocolVersion> versions)
    {
        IEnumerable<Contrast> Differences(Alternative one, Alternative rival) => Compare(VersionOf(one), VersionOf(rival))
            .Select(contrast => _assumesRecovery ? AssumingRecovered(contrast, VersionOf(one), VersionOf(rival)) : contrast);
        Kept Writes(ProtocolVersion version) => _findings.Keeps(version, Promise.Lost);
        bool Outranks(ProtocolVersion one, ProtocolVersion other) =>
            IsSafer(one, other) || (Writes(one), Writes(other)) is (Kept.Yes, Kept.Undecided);
        var safest = versions.GroupBy(one => (Writes(one) == Kept.No, versions.Count(other => Outranks(other, one))))
            .MinBy(same => same.Key)!;
        return new(versions.ConvertAll(AlternativeOf), Differences, eligible: [.. safest.Select(AlternativeOf)]);
    }

    private static Alternative AlternativeOf(ProtocolVersion version) => new(version.Name, version.Label);

    /// <summary>Two primaries are left out if a measured share already shows the same version to be less safe.</summary>
    private List<Contrast> Compare(ProtocolVersion one, ProtocolVersion rival)
    {
        var all = VersionMeasure.All.ConvertAll(measure => VersionMeasure.Compare(_findings, measure, one, rival));
        var ofSafety = all.FindAll(found => found is { Measure.Topic: Topic.Safety, Weight: > Weight.None });
        var agree = ofSafety.Count > 1 && ofSafety.TrueForAll(found => found.IsGain == ofSafety[0].IsGain);
        return all.FindAll(found => !agree || found.Measure != Measure.TwoPrimariesPossible);
    }

    /// <summary>The setting that moves a trade-off; null for any other verdict.</summary>
    private ParameterDefinition? FindSetting()
    {
        if (Verdict.Kind != VerdictKind.TradeOff)
        {
            return null;
        }

        var sides = Verdict.Prices.Take(1).Concat(Verdict.Gains.Take(1)).Where(side => side.Measure != Measure.TwoPrimariesPossible)
            .Select(side => (side, side.Measure.IsOfSafetyTest ? _findings.SafetyTest!.Config : _findings.Config));
        return TradeOffSetting.Find(Choice, VersionOf(Verdict.Rival!), [.. sides], _findings.Extra.Stop);
    }

    /// <summary>Counts the trials that were cut off as recovered. Their times are unknown, and count against no version.</summary>
    private Contrast AssumingRecovered(Contrast contrast, ProtocolVersion one, ProtocolVersion rival)
    {
        long Failures(ProtocolVersion version, double share) =>
            (long)Math.Round(_findings.Scenarios * (share - (_findings.IsCutOff(version) ? _findings.ShareCutOff(version) : 0)));
        if (contrast.Measure == Measure.NotRecovered && (_findings.IsCutOff(one) || _findings.IsCutOff(rival)))
        {
            return Contrast.OfCounts(
                contrast.Measure, Failures(one, contrast.Value), Failures(rival, contrast.RivalValue), _findings.Scenarios);
        }

        var least = contrast.Measure == Measure.Tail ? 0 : CutOffTrials.ManyShare;
        var isUnknown = contrast.Measure.Topic == Topic.Time && _findings.ShareCutOff(contrast.IsGain ? rival : one) > least
            && _findings.IsCutOff(contrast.IsGain ? rival : one);
        return contrast with { IsSignificant = contrast.IsSignificant && !isUnknown };
    }
}
