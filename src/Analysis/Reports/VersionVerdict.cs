using System.Text.Json.Nodes;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="Verdict"/> on a sweep's versions, and what V2 gains over V1.5.</summary>
internal sealed class VersionVerdict
{
    /// <summary>The share of trials from which those that were cut off can move a median.</summary>
    private const double _many = 0.05;

    private readonly SweepFindings _findings;
    private readonly List<ProtocolVersion> _versions;
    private readonly Lazy<ParameterDefinition?> _setting;
    private readonly VersionAnswer _answer;

    /// <param name="findings">The sweep.</param>
    /// <param name="versions">From the oldest to the newest.</param>
    internal VersionVerdict(SweepFindings findings, IEnumerable<ProtocolVersion> versions)
        : this(findings, [.. versions], assumesRecovery: false)
    {
    }

    private VersionVerdict(SweepFindings findings, List<ProtocolVersion> versions, bool assumesRecovery)
    {
        (_findings, _versions, _setting) = (findings, versions, new(FindSetting));

        // Among equals the newest is preferred, but not a version that only shows what one of V2's rules is worth.
        var preferred = Enumerable.Reverse(versions)
            .OrderBy(version => version == ControlPlaneShare.Shared || RulesOpening.IsAblation(version));
        Verdict = new([.. preferred.Select(AlternativeOf)], (one, rival) => Compare(VersionOf(one), VersionOf(rival))
            .Select(contrast => assumesRecovery ? AssumingRecovered(contrast, VersionOf(one), VersionOf(rival)) : contrast));

        // The version that runs today is the one that people compare with. Any other should be the hardest to beat.
        FewerLosses = Verdict.Alternatives.SelectMany(rival => Verdict.Differences(Verdict.Choice, rival))
            .Where(found => found.IsGain && found.Measure.IsLostWrites)
            .MinBy(found => (found != Verdict.Gains.FirstOrDefault(), VersionOf(found.Rival) != ProtocolVersion.V15, found.RivalValue));
        _answer = new(Verdict, FewerLosses, KnowsAllPrices);
    }

    internal Verdict Verdict { get; }

    internal ProtocolVersion Choice => VersionOf(Verdict.Choice);

    /// <summary>That the choice loses acknowledged writes less often than another version; null if it does not.</summary>
    internal Contrast? FewerLosses { get; }

    /// <summary>Whether it matters for lost writes which version is built.</summary>
    internal bool IsOfLostWrites =>
        FewerLosses is not null || Verdict.UnprovenRisk is not null || Verdict.Prices.Exists(price => price.Measure.Topic == Topic.Safety);

    /// <summary>False if an earlier release counted the sweep, without the WAL kept.</summary>
    internal bool KnowsAllPrices => _findings.Counts.Find<VerdictCounts>() is not null;

    /// <summary>The proposal's own question; nothing if the sweep lacks V1.5 or V2, or the verdict itself is about these two.</summary>
    internal IEnumerable<string> V2AgainstV15 => HasV2AndV15 && _versions.Count > 2 && !RepeatsVerdict
        ? [_answer.Against(AlternativeOf(ProtocolVersion.V2), AlternativeOf(ProtocolVersion.V15))]
        : [];

    /// <summary>All differences that the sentences name, each with the version that it speaks of.</summary>
    internal List<(ProtocolVersion Version, Contrast Contrast)> Named =>
    [
        .. Verdict.Named.Prepend(FewerLosses).Append(Verdict.Catch).OfType<Contrast>().Select(one => (Choice, one)),
        .. OfV2.Gains.Concat(OfV2.Prices).Concat(OfV2.Gains.Select(gain => Verdict.CatchOf(AlternativeOf(ProtocolVersion.V2), gain)))
            .OfType<Contrast>().Where(_ => _versions.Count > 2).Select(one => (ProtocolVersion.V2, one)),
    ];

    /// <summary>Whether the sentences would differ if the trials that the simulator cut off had recovered.</summary>
    internal bool DependsOnCutOff
    {
        get
        {
            static string Claim(Contrast one) =>
                $"{one.Rival.Name} {one.Measure.Name} {one.Measure.Text(one.Value)} {one.Measure.Text(one.RivalValue)}";
            static object[] Claims(VersionVerdict of) =>
                [of.Verdict.Kind, of.Verdict.Choice, .. of.Named.Select(one => Claim(one.Contrast))];

            // A trial that outlasts the horizon is slow. One that uses up its events might have been the fastest.
            bool IsUnknown(ProtocolVersion one) => _findings.CutOffOf(one).ByEvents > 0.5 && CutOffRemarks.ShareOf(_findings, one) > _many;
            return _versions.Exists(IsUnknown)
                || (_versions.Exists(IsCutOff) && !Claims(this).SequenceEqual(Claims(new(_findings, _versions, assumesRecovery: true))));
        }
    }

    private bool RepeatsVerdict => Choice == ProtocolVersion.V2 && OfV2.Gains.Concat(OfV2.Prices).SequenceEqual(Verdict.Named);

    private bool HasV2AndV15 => _versions.Contains(ProtocolVersion.V2) && _versions.Contains(ProtocolVersion.V15);

    private (List<Contrast> Gains, List<Contrast> Prices) OfV2 => HasV2AndV15
        ? _answer.GainsAndPrices(AlternativeOf(ProtocolVersion.V2), AlternativeOf(ProtocolVersion.V15))
        : ([], []);

    private string[] Balance => _setting.Value is { } setting ? [$"The balance depends on {setting.Key}."] : [];

    internal ProtocolVersion VersionOf(Alternative alternative) => _versions.Find(version => version.Name == alternative.Name)!;

    /// <inheritdoc cref="VersionAnswer.Sentences"/>
    internal List<string> Sentences(Func<string, string> advice, bool isOfSafety = false)
    {
        if (_findings.Scenarios < Sample.Least)
        {
            return [Opening.NoVerdict];
        }

        return [.. _answer.Sentences(advice, isOfSafety), .. Balance];
    }

    /// <summary>The same for a reader who has just heard about safety. It leaves lost writes out, unless they decide.</summary>
    internal List<string> SentencesAfterSafety(Func<string, string> advice) =>
        [.. new VersionAnswer(Verdict, fewerLosses: null, KnowsAllPrices).Sentences(advice, isOfSafety: false), .. Balance];

    internal JsonObject Json()
    {
        var json = VerdictText.Json(Verdict);
        json["fewer_losses"] = VerdictText.Json(FewerLosses is null ? [] : [FewerLosses]);
        json["setting"] = _setting.Value?.Key;
        json["v2_against_v1_5"] = HasV2AndV15
            ? new JsonObject { ["gains"] = VerdictText.Json(OfV2.Gains), ["prices"] = VerdictText.Json(OfV2.Prices) }
            : null;
        return json;
    }

    private static Alternative AlternativeOf(ProtocolVersion version) => new(version.Name, version.Label);

    /// <summary>Two primaries are left out if a measured share already shows the same version to be less safe.</summary>
    private List<Contrast> Compare(ProtocolVersion one, ProtocolVersion rival)
    {
        var all = Measure.OfSweeps.ConvertAll(measure => VersionMeasure.Compare(_findings, measure, one, rival));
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

    private bool IsCutOff(ProtocolVersion version) => CutOffRemarks.Matters(_findings, version);

    /// <summary>Counts the trials that were cut off as recovered. Their times are unknown, and count against no version.</summary>
    private Contrast AssumingRecovered(Contrast contrast, ProtocolVersion one, ProtocolVersion rival)
    {
        long Failures(ProtocolVersion version, double share) =>
            (long)Math.Round(_findings.Scenarios * (share - (IsCutOff(version) ? CutOffRemarks.ShareOf(_findings, version) : 0)));
        if (contrast.Measure == Measure.NotRecovered && (IsCutOff(one) || IsCutOff(rival)))
        {
            return Contrast.OfCounts(
                contrast.Measure, Failures(one, contrast.Value), Failures(rival, contrast.RivalValue), _findings.Scenarios);
        }

        var least = contrast.Measure == Measure.Tail ? 0 : _many;
        var isUnknown = contrast.Measure.Topic == Topic.Time && CutOffRemarks.ShareOf(_findings, contrast.IsGain ? rival : one) > least
            && IsCutOff(contrast.IsGain ? rival : one);
        return contrast with { IsSignificant = contrast.IsSignificant && !isUnknown };
    }
}
