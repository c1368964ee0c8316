using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The first sentence of an answer, if that is not the catch-up shares of a <see cref="HeadlinePair"/>.</summary>
internal sealed record Headline(string Text)
{
    /// <summary>A longer headline leaves its flaw to the table, because it may be the title of the first slide.</summary>
    private const int _mostWords = 14;

    /// <summary>Whether the sweep is too small, or its trials too short, to recommend anything.</summary>
    internal bool LacksEvidence { get; private init; }

    /// <summary>Null unless the sweep is too small, too calm or too hard to tell anything apart.</summary>
    internal static Headline? IfNothingToChoose(SweepFindings findings)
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
        if (allTotals.TrueForAll(totals => totals.CountOf(OutcomeKind.NotRecovered) == totals.TrialCount))
        {
            var isAnyCutOff = findings.Versions.Exists(findings.IsCutOff);
            return isAnyCutOff ? AskForLongerTrials(findings) : new("No replica recovers.");
        }

        var isCalm =
            allTotals.TrueForAll(totals => totals.CountOf(OutcomeKind.CaughtUp) == totals.TrialCount && totals.RecoveryS.Count == 0);
        return isCalm ? new("No replica falls behind.") : null;
    }

    internal static Headline AskForLongerTrials(SweepFindings findings) =>
        new($"Raise {DisplayText.Listed(AnswerWarnings.SettingsToRaise(findings))} before you trust this sweep.") { LacksEvidence = true };

    internal static Headline AllLoseWrites(SweepFindings findings)
    {
        var isBestEffort = VersionMeasure.ModesOf(findings) is [Durability.BestEffort];
        return new($"{(isBestEffort ? "Under best_effort, every version" : "Each of these versions")} can lose acknowledged writes.");
    }

    /// <summary>Says that a version can lose writes, or else how often it catches up, with its worst flaw.</summary>
    internal static Headline OfOneVersion(SweepFindings findings, ProtocolVersion version)
    {
        var flaw = VersionFlaws.Worst(findings, version);
        if (findings.Keeps(version, Promise.Lost) == Kept.No)
        {
            // Lost writes are always the worst flaw.
            return new($"{version.Label} {flaw}.");
        }

        var caughtUpShare = 1 - VersionMeasure.Of(findings, Measure.CaughtUp, version).Value;
        if (caughtUpShare == 0)
        {
            return new($"{version.Label} never catches up.");
        }

        var mainClause = $"{version.Label} catches up in {VersionFlaws.HowMany(caughtUpShare)} scenarios";
        var withFlaw = $"{mainClause}, but {flaw}.";
        return new(flaw is not null && withFlaw.Split(' ').Length <= _mostWords ? withFlaw : $"{mainClause}.");
    }
}
