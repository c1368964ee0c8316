using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The <see cref="Verdict"/> on a sweep's versions. Only the safest can be chosen, judged by the promises that they keep. The measures
/// decide among those.
/// </summary>
internal sealed class VersionVerdict
{
    private readonly SweepFindings _findings;

    /// <summary>The one to prefer among equals comes first.</summary>
    private readonly List<ProtocolVersion> _versions;

    private VersionVerdict(SweepFindings findings, List<ProtocolVersion> versions)
    {
        _findings = findings;
        _versions = versions;
        Verdict = DecideAmong(versions);
    }

    internal Verdict Verdict { get; }

    internal ProtocolVersion Choice => VersionOf(Verdict.Choice);

    /// <summary>The other versions. V1, the diagnostic ones and the choice with other settings count only if there is no other.</summary>
    internal List<ProtocolVersion> Rivals
    {
        get
        {
            List<ProtocolVersion> others = [.. _versions.Except([Choice])];
            var serious = others.Preferring(version => version != ProtocolVersion.V1 && !IsDiagnostic(version));
            return serious.Preferring(version => version.Base != Choice.Base);
        }
    }

    /// <summary>The other side of a trade-off, or else the best of the <see cref="Rivals"/>.</summary>
    internal ProtocolVersion RunnerUp => VersionOf(Verdict.Kind == VerdictKind.TradeOff ? Verdict.Rival! : DecideAmong(Rivals).Choice);

    /// <summary>Null for a single version.</summary>
    internal static VersionVerdict? For(SweepFindings findings)
    {
        // Among equals, prefer the newest version that is not diagnostic.
        List<ProtocolVersion> versions = [.. Enumerable.Reverse(findings.Versions).OrderBy(IsDiagnostic)];

        // A sweep with one protocol from another program is about that one, its variants and its baseline, unless all can lose writes.
        var external = versions.FindAll(version => !version.IsBuiltIn);
        var protocols = external.Select(version => version.Origin).Distinct().ToList();
        if (protocols is [{ ComparedWith: { } baseline }] && versions.Contains(baseline))
        {
            // A variant of V2 recommended must beat that too.
            var recommended = versions.Where(version => version == ProtocolVersion.V2Recommended && protocols[0].CopiesLive);
            List<ProtocolVersion> compared = [.. recommended, .. external, baseline];
            if (!compared.TrueForAll(version => CanLoseWrites(findings, version)))
            {
                versions = compared;
            }
        }

        return versions.Count > 1 ? new(findings, versions) : null;
    }

    /// <summary>The best of a version and the config's own variants of it; null if the verdict has none of them.</summary>
    internal ProtocolVersion? BestVariantOf(ProtocolVersion origin)
    {
        var family = _versions.FindAll(version => FamilyOf(version) == origin);
        return family.Count > 1 ? VersionOf(DecideAmong(family).Choice) : family.FirstOrDefault();
    }

    internal bool Covers(ProtocolVersion version) => _versions.Contains(version);

    /// <summary>What a version does better and worse than a rival, the heaviest first.</summary>
    internal (List<Contrast> Gains, List<Contrast> Prices) Between(ProtocolVersion version, ProtocolVersion rival)
    {
        var gains = Verdict.GainsOf(AlternativeOf(version), AlternativeOf(rival));
        var prices = Verdict.PricesOf(AlternativeOf(version), AlternativeOf(rival));
        return (gains, prices);
    }

    /// <summary>
    /// Compares the promises that are decided for both. Losing writes with every disk intact is worst, and between two such versions only
    /// the sample decides. Other flaws with every disk intact come next, and those that need a lost disk last.
    /// </summary>
    internal bool IsSafer(ProtocolVersion version, ProtocolVersion rival)
    {
        var canLoseWrites = CanLoseWrites(_findings, version);
        if (canLoseWrites)
        {
            return false;
        }

        bool IsDecidedForBoth(Promise promise) =>
            _findings.Keeps(version, promise) != Kept.Undecided && _findings.Keeps(rival, promise) != Kept.Undecided;
        List<Promise> decided = [.. Promises.In(Promises.OfSafety).Where(IsDecidedForBoth)];
        return RiskOf(version, decided).CompareTo(RiskOf(rival, decided)) < 0;
    }

    internal JsonObject Json()
    {
        var json = VerdictText.Json(Verdict);
        json["fewer_losses"] = VerdictText.Json([.. GainsInLostWrites().Take(1)]);
        json["v2_against_v1_5"] = V2AgainstV15Json();
        return json;
    }

    /// <summary>The variants that we ship are designs of their own.</summary>
    private static ProtocolVersion FamilyOf(ProtocolVersion version) => Variant.IsShipped(version) ? version : version.Origin;

    /// <summary>A diagnostic version only shows what one of V2's rules is worth.</summary>
    private static bool IsDiagnostic(ProtocolVersion version) =>
        version == ControlPlaneShare.Shared || (version.ComparedWith is null && !ProtocolVersion.Generations.Contains(version));

    /// <summary>Whether a version can lose acknowledged writes with every disk intact.</summary>
    private static bool CanLoseWrites(SweepFindings findings, ProtocolVersion version) => findings.Keeps(version, Promise.Lost) == Kept.No;

    private static Alternative AlternativeOf(ProtocolVersion version) => new(version.Name, version.Label);

    private ProtocolVersion VersionOf(Alternative alternative) => _versions.Find(version => version.Name == alternative.Name)!;

    /// <summary>Less is safer. Two risks are compared from left to right, and the first difference decides.</summary>
    private (bool LosesWrites, int Broken, bool LosesWritesIfDiskDies, int BrokenIfDiskDies) RiskOf(
        ProtocolVersion version, List<Promise> promises)
    {
        var broken = promises.FindAll(promise => _findings.Keeps(version, promise) == Kept.No);
        var brokenIfDiskDies = promises.FindAll(promise => _findings.Keeps(version, promise) == Kept.UnlessDiskDies);
        return (broken.Contains(Promise.Lost), broken.Count, brokenIfDiskDies.Contains(Promise.Lost), brokenIfDiskDies.Count);
    }

    private Verdict DecideAmong(List<ProtocolVersion> versions)
    {
        var safest = FindSafest(versions);
        return new(versions.ConvertAll(AlternativeOf), Compare, eligible: safest.ConvertAll(AlternativeOf));
    }

    /// <summary>The versions that the fewest others outrank. One that can lose writes is among them only if all can.</summary>
    private List<ProtocolVersion> FindSafest(List<ProtocolVersion> versions)
    {
        SafetyRank RankOf(ProtocolVersion version) =>
            new(version, CanLoseWrites(_findings, version), versions.Count(rival => Outranks(rival, version)));
        var contenders = versions.ConvertAll(RankOf).Preferring(rank => !rank.LosesWrites);
        var fewest = contenders.Min(rank => rank.OutrankedBy);
        return contenders.FindAll(rank => rank.OutrankedBy == fewest).ConvertAll(rank => rank.Version);
    }

    /// <summary>A version that is shown to keep its writes also outranks one for which that is undecided.</summary>
    private bool Outranks(ProtocolVersion version, ProtocolVersion rival)
    {
        var keepsWrites = _findings.Keeps(version, Promise.Lost) == Kept.Yes;
        return IsSafer(version, rival) || (keepsWrites && _findings.Keeps(rival, Promise.Lost) == Kept.Undecided);
    }

    /// <summary>Every measure under one version and under its rival.</summary>
    private List<Contrast> Compare(Alternative alternative, Alternative rivalAlternative)
    {
        var version = VersionOf(alternative);
        var rival = VersionOf(rivalAlternative);
        var criteria = VersionContrast.CriteriaOf(_findings);
        var contrasts = criteria.ConvertAll(measure => VersionContrast.Of(_findings, measure, version, rival));

        // Two primaries are left out if a measured share already shows the same version to be less safe.
        var inSafety = contrasts.FindAll(contrast => contrast.Measure.Topic == Topic.Safety && contrast.Weight > Weight.None);
        var allAgree = inSafety.Count > 1 && inSafety.TrueForAll(contrast => contrast.IsGain == inSafety[0].IsGain);
        if (allAgree)
        {
            contrasts.RemoveAll(contrast => contrast.Measure == Measure.TwoPrimariesPossible);
        }

        return contrasts;
    }

    /// <summary>
    /// The verdict's deciding gain comes first, if it is one of these. Then comes the gain over V1.5, which runs today and is the version
    /// that people compare with. Of the other rivals, the hardest to beat comes first.
    /// </summary>
    private List<Contrast> GainsInLostWrites()
    {
        var differences = Verdict.Alternatives.SelectMany(rival => Verdict.Differences(Verdict.Choice, rival));
        var gains = differences.Where(contrast => contrast.IsGain && contrast.Measure.IsLostWrites);
        var deciding = Verdict.Gains.FirstOrDefault();
        return
        [
            .. gains.OrderByDescending(gain => gain == deciding)
                .ThenByDescending(gain => gain.Rival.Name == ProtocolVersion.V15.Name)
                .ThenBy(gain => gain.RivalValue),
        ];
    }

    private JsonObject? V2AgainstV15Json()
    {
        if (!Covers(ProtocolVersion.V2) || !Covers(ProtocolVersion.V15))
        {
            return null;
        }

        var (gains, prices) = Between(ProtocolVersion.V2, ProtocolVersion.V15);
        return new() { ["gains"] = VerdictText.Json(gains), ["prices"] = VerdictText.Json(prices) };
    }

    private sealed record SafetyRank(ProtocolVersion Version, bool LosesWrites, int OutrankedBy);
}
