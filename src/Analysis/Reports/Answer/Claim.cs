using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The headline, and the sentences that go with it. A headline usually says what a version does well, and then its worst flaw if there is
/// room. For two versions, <see cref="HeadToHead"/> decides what to say.
/// </summary>
internal sealed record Claim(string Headline)
{
    /// <summary>A headline that would be longer leaves its flaw to a warning, because it may be the title of the first slide.</summary>
    private const int _mostWords = 14;

    /// <summary>The condition of V2 recommended, if the sweep comes near it.</summary>
    internal string? Condition { get; private init; }

    /// <summary>What belongs to the headline but does not fit it, as a sentence; null if all fits.</summary>
    internal string? Overflow { get; private init; }

    /// <summary>Sentences on other flaws that are large, or that the table does not show.</summary>
    internal IReadOnlyList<string> OtherFlaws { get; private init; } = [];

    /// <summary>The differences that the headline names, which the table must show.</summary>
    internal IReadOnlyList<(ProtocolVersion Better, Measure Measure)> NamedDifferences { get; private init; } = [];

    /// <summary>The version that the headline says to build; null if it only compares.</summary>
    internal ProtocolVersion? ToBuild { get; private init; }

    /// <summary>Whether the headline is known to hold even if the trials that the simulator cut off had recovered.</summary>
    internal bool IsCheckedAgainstCutOff { get; private init; }

    /// <summary>Whether the sweep is too small, or its trials too short, to recommend anything.</summary>
    internal bool LacksEvidence { get; private init; }

    /// <summary>Null unless the sweep is too small, too calm or too hard to tell anything apart.</summary>
    internal static Claim? IfNothingToChoose(SweepFindings findings)
    {
        if (findings.Scenarios < Sample.Least)
        {
            return new($"Too few scenarios to tell: run at least {Sample.Least}.") { LacksEvidence = true };
        }

        var testMayHideLosses = findings.Versions.Exists(
            version => VersionMeasure.HiddenInTest(findings, version) >= CutOffTrials.ManyShare);
        if (testMayHideLosses)
        {
            return AskForLongerTrials(findings);
        }

        // Versions that recover alike can still differ in lost writes.
        if (findings.Summary.TellsSafety)
        {
            return null;
        }

        var allTotals = findings.Versions.ConvertAll(findings.TotalsOf);
        if (allTotals.TrueForAll(totals => totals.CountOf(Fate.NotRecovered) == totals.TrialCount))
        {
            var isAnyCutOff = findings.Versions.Exists(findings.IsCutOff);
            return isAnyCutOff ? AskForLongerTrials(findings) : new("No replica recovers.");
        }

        var isCalm = allTotals.TrueForAll(totals => totals.CountOf(Fate.CaughtUp) == totals.TrialCount && totals.RecoveryS.Count == 0);
        return isCalm ? new("No replica falls behind.") : null;
    }

    /// <summary>Compares the chosen version with the runner-up, unless the trials that were cut off could change the headline.</summary>
    internal static Claim ForSeveralVersions(SweepFindings findings, VersionVerdict verdict)
    {
        // A trial that outlasts the horizon is slow. One that uses up its events might have been the fastest.
        var manyRanOutOfEvents = findings.Versions.Exists(version => findings.ShareOutOfEvents(version) >= CutOffTrials.ManyShare);
        var pair = new HeadToHead(findings, verdict);
        if (manyRanOutOfEvents)
        {
            return AskForLongerTrials(findings);
        }

        var isAnyCutOff = findings.Versions.Exists(findings.IsCutOff);
        if (isAnyCutOff)
        {
            var ifRecovered = new HeadToHead(findings, verdict.AssumingRecovery());
            if (!pair.GivesSameHeadlineAs(ifRecovered))
            {
                return AskForLongerTrials(findings);
            }
        }

        var claim = Describe(findings, pair);
        if (pair.Choice.Origin == ProtocolVersion.V2Recommended && pair.Stance is Stance.Build or Stance.Prefer)
        {
            claim = claim.WithCondition(Recommendation.WarnOfLink(findings, pair.Choice));
        }

        return claim with
        {
            IsCheckedAgainstCutOff = true,
            NamedDifferences = DifferencesNamedIn(pair),
        };
    }

    /// <summary>The <paramref name="advice"/> on settings is the headline, unless writes stop or can be lost.</summary>
    internal static Claim ForOneVersion(SweepFindings findings, ProtocolVersion version, string? advice)
    {
        if (advice is null)
        {
            return DescribeAlone(findings, version);
        }

        var writeStops = findings.WriteStops;
        if (writeStops is not null)
        {
            var claim = DescribeAlone(findings, version);
            return claim with { OtherFlaws = [$"{advice}.", .. claim.OtherFlaws] };
        }

        var keepsWrites = findings.Keeps(version, Promise.Lost);
        if (keepsWrites == Kept.No)
        {
            return DescribeAlone(findings, version) with { Overflow = $"{advice}." };
        }

        return Compose(version, advice, worst: null, AllUrgent(VersionFlaw.FindAll(findings, version)));
    }

    /// <summary>A condition is the first warning after the headline.</summary>
    private Claim WithCondition(string? condition) => condition is null ? this : this with
    {
        Condition = condition,
        Overflow = null,
        OtherFlaws = Overflow is null ? OtherFlaws : [Overflow, .. OtherFlaws],
    };

    /// <summary>Says that a version can lose writes, or else how often it catches up.</summary>
    private static Claim DescribeAlone(SweepFindings findings, ProtocolVersion version)
    {
        var flaws = VersionFlaw.FindAll(findings, version);
        var keepsWrites = findings.Keeps(version, Promise.Lost);
        if (keepsWrites == Kept.No)
        {
            // Lost writes are always the first flaw.
            return Compose(version, $"{version.Label} {flaws[0].Words}", worst: null, flaws[1..]);
        }

        var caughtUpShare = 1 - VersionMeasure.Of(findings, Measure.CaughtUp, version).Value;
        if (caughtUpShare == 0)
        {
            return Compose(version, $"{version.Label} never catches up", worst: null, AllUrgent(flaws));
        }

        var mainClause = $"{version.Label} catches up in {VersionFlaw.HowMany(caughtUpShare)} scenarios";
        return Compose(version, mainClause, flaws.FirstOrDefault(), flaws.Skip(1));
    }

    private static Claim Describe(SweepFindings findings, HeadToHead pair) => pair.Stance switch
    {
        Stance.AllLoseWrites => SayAllLoseWrites(findings, pair),
        Stance.NeitherIsSafe => SayNeitherIsSafe(findings, pair),
        Stance.Build => SayBuild(findings, pair),
        _ => SayHowTheyCompare(pair, opening: pair.Choice.Label),
    };

    private static Claim SayAllLoseWrites(SweepFindings findings, HeadToHead pair)
    {
        var isBestEffort = VersionMeasure.ModesOf(findings) is [Durability.BestEffort];
        var who = isBestEffort ? "Under best_effort, every version" : "Each of these versions";

        // Lost writes are always the first flaw.
        var claim = Compose(pair.Choice, $"{who} can lose acknowledged writes", worst: null, pair.Flaws[1..]);
        if (pair.Gain is null)
        {
            return claim;
        }

        return claim with { Overflow = $"{pair.Choice.Label} {HeadToHead.InWords(pair.Gain)} than {pair.Rival.Label}." };
    }

    private static Claim SayNeitherIsSafe(SweepFindings findings, HeadToHead pair)
    {
        var rivalFlaw = VersionFlaw.FindAll(findings, pair.Rival).First(flaw => !flaw.IsStranding);
        var mainClause = $"{pair.Choice.Label} loses writes more often here, but {pair.Rival.Label} is not safe either";
        var claim = Compose(pair.Choice, mainClause, worst: null, others: []);
        return claim with { Overflow = $"With other faults, {pair.Rival.Label} {rivalFlaw.Words}." };
    }

    private static Claim SayBuild(SweepFindings findings, HeadToHead pair)
    {
        // V2 amended is only the fallback for V2 recommended, unless it beat that in this sweep.
        var recommended = findings.Choices?.Recommended;
        var isFallback = VariantText.IsAmended(pair.Choice) && !findings.Versions.Contains(ProtocolVersion.V2Recommended);
        var isChosen = pair.Choice.Equals(recommended);
        if (isChosen || (isFallback && findings.Choices is { IsSound: true }))
        {
            var flaws = isChosen ? pair.Flaws.Where(flaw => flaw.IsUrgent) : [];
            return new(Recommendation.SayBuildFourChoices(recommended!))
            {
                ToBuild = recommended,
                OtherFlaws = [.. flaws.Select(flaw => SentenceOn(pair.Choice, flaw))],
            };
        }

        return SayHowTheyCompare(pair, opening: $"Build {pair.Choice.Label}: it") with { ToBuild = pair.Choice };
    }

    private static Claim SayHowTheyCompare(HeadToHead pair, string opening)
    {
        var worst = pair.FirstNameableFlaw;
        var claim = Compose(pair.Choice, $"{opening} {AdvantageInWords(pair)}", worst, pair.Flaws.Where(flaw => flaw != worst));
        if (pair.FindReasonBeyondTable() is { } reason)
        {
            return claim with { OtherFlaws = [$"{pair.Rival.Label} {reason.Words}.", .. claim.OtherFlaws] };
        }

        return claim;
    }

    private static string AdvantageInWords(HeadToHead pair)
    {
        var rival = pair.Rival.Label;
        if (pair.IsSafer)
        {
            return $"is safer than {rival}";
        }

        var gain = pair.Gain is null ? null : HeadToHead.InWords(pair.Gain);
        if (pair.AreEquallySafe())
        {
            return gain is null ? $"is as safe as {rival}" : $"is as safe as {rival} and {gain}";
        }

        return gain is null ? $"is no safer than {rival}" : $"{gain} than {rival}";
    }

    private static List<(ProtocolVersion Better, Measure Measure)> DifferencesNamedIn(HeadToHead pair)
    {
        Contrast?[] gainAndPrice = [pair.Gain, pair.FirstNameableFlaw?.Price];
        return [.. gainAndPrice.OfType<Contrast>().Select(contrast => (contrast.IsGain ? pair.Choice : pair.Rival, contrast.Measure))];
    }

    private static Claim AskForLongerTrials(SweepFindings findings) =>
        new($"Raise {DisplayText.Listed(AnswerWarnings.SettingsToRaise(findings))} before you trust this sweep.") { LacksEvidence = true };

    /// <summary>For a headline that names no flaw: each then gets a warning.</summary>
    private static List<VersionFlaw> AllUrgent(List<VersionFlaw> flaws) => flaws.ConvertAll(flaw => flaw with { IsUrgent = true });

    /// <summary>
    /// The headline is the main clause, and then the worst flaw if it fits. Each urgent one of the other flaws gets a sentence, and those
    /// against a rival come first.
    /// </summary>
    private static Claim Compose(ProtocolVersion subject, string mainClause, VersionFlaw? worst, IEnumerable<VersionFlaw> others)
    {
        var urgent = others.Where(flaw => flaw.IsUrgent).OrderBy(flaw => flaw.Price is null);
        var claim = new Claim($"{mainClause}.")
        {
            OtherFlaws = [.. urgent.Select(flaw => SentenceOn(subject, flaw))],
        };
        if (worst is null)
        {
            return claim;
        }

        var withFlaw = $"{mainClause}, but {worst.Words}.";
        var fits = withFlaw.Split(' ').Length <= _mostWords;
        return fits ? claim with { Headline = withFlaw } : claim with { Overflow = SentenceOn(subject, worst) };
    }

    /// <summary>A sentence of its own has room for the numbers of a price.</summary>
    private static string SentenceOn(ProtocolVersion subject, VersionFlaw flaw)
    {
        var words = flaw.Price is null ? flaw.Words : flaw.WithNumbers ?? VerdictText.Clauses([flaw.Price], "");
        return $"{subject.Label} {words}.";
    }
}
