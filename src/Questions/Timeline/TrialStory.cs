using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// What happened in one scenario, and why the versions differ, in a few sentences. Lost writes come first. <c>compare</c>, <c>replay</c>
/// and <c>explore</c> all begin with it.
/// </summary>
internal static class TrialStory
{
    /// <summary>A shorter stop of writes is not worth a sentence.</summary>
    private const double _leastBlockedS = 1;

    private const string _failedOver = "failed over";

    /// <summary>The story of a scenario that is replayed.</summary>
    internal static List<string> For(ReplaySource source, IEnumerable<ProtocolVersion> versions) =>
        For(source, [.. versions.Select(version => (version, source.Row(version)))], absent: null);

    /// <param name="source">The scenario.</param>
    /// <param name="rows">Its row under each version.</param>
    /// <param name="absent">
    /// The nodes that are down or cut off after its last fault; null if that is not known. A row cannot tell them from slow ones.
    /// </param>
    internal static List<string> For(
        ReplaySource source, IReadOnlyList<(ProtocolVersion Version, TrialRow Row)> rows, IReadOnlyList<int>? absent)
    {
        List<(string Label, TrialRow Row)> trials = [.. rows.Select(one => (one.Version.Label, one.Row))];
        List<string> story = [];
        void AddSentence(string start, List<string> clauses)
        {
            if (clauses.Count > 0)
            {
                story.Add($"{start}{string.Join("; ", clauses)}.");
            }
        }

        var losses = HarmClauses(trials, RowColumns.LostEntries, "lost", "acknowledged write");
        var leaks = HarmClauses(trials, RowColumns.LeakedEntries, "brought back", "discarded write");
        AddSentence($"Under {Spelling.Of(source.Parameters.Durability)}, ", [.. losses, .. leaks]);

        var withTwoPrimaries = trials.Where(trial => trial.Row.HadTwoPrimaries).Select(trial => trial.Label).ToList();
        if (withTwoPrimaries.Count > 0)
        {
            story.Add($"Two primaries served at once under {DisplayText.Listed(withTwoPrimaries)}.");
        }

        // Versions that went the same way for the same reason share a sentence.
        string Why(ProtocolVersion version, TrialRow row) => WhyOf(row, ReplayCause.Of(source, version, row), absent);
        foreach (var alike in rows.GroupBy(trial => (Way: WayOf(trial.Row), Why: Why(trial.Version, trial.Row))))
        {
            var versions = DisplayText.Listed(alike.Select(trial => trial.Version.Label));
            var times = RecoveryTimes(alike.Select(trial => trial.Row));
            story.Add($"{versions} {alike.Key.Way}{times}{alike.Key.Why}.");
        }

        AddSentence("There was no primary ", StopClauses(trials, RowColumns.UnavailableS));
        AddSentence("Writes were blocked ", StopClauses(trials, RowColumns.BlockedS));
        return story;
    }

    /// <summary>The outcome in a word or two, for a table. "Caught up" would hide a loss, a failover or a rebuild.</summary>
    internal static string Outcome(TrialRow row)
    {
        if (row[RowColumns.LostEntries] > 0)
        {
            return "writes lost";
        }

        if (row.HadTwoPrimaries)
        {
            return "two primaries";
        }

        if (WayOf(row) == _failedOver)
        {
            return _failedOver;
        }

        return AlsoRebuilt(row) ? "caught up and rebuilt" : OutcomeKinds.Label(OutcomeKinds.Of(row));
    }

    /// <summary>Whether the reason is <c>recovered</c> although the trial did not recover: a reason is about the first recovery.</summary>
    internal static bool FailedLater(TrialRow row) =>
        OutcomeKinds.Of(row) == OutcomeKind.NotRecovered && ReplayCause.RecordedIn(row) == Cause.Recovered;

    /// <summary>A row's outcome is that of the first recovery, so it misses a rebuild after another outage or of another replica.</summary>
    private static bool AlsoRebuilt(TrialRow row) => OutcomeKinds.Of(row) == OutcomeKind.CaughtUp && row[RowColumns.Rebuilds] > 0;

    /// <summary>Such as "V1 and V1.5 lost 3 acknowledged writes". Versions with the same count share a clause.</summary>
    private static List<string> HarmClauses(IReadOnlyList<(string Label, TrialRow Row)> trials, RowColumn column, string verb, string noun)
    {
        var harmed = trials.Where(trial => trial.Row[column] >= 1);
        var labelsByCount = harmed.GroupBy(trial => NumberText.Counted((long)trial.Row[column], noun), trial => trial.Label);
        return [.. labelsByCount.Select(labels => $"{DisplayText.Listed(labels)} {verb} {labels.Key}")];
    }

    /// <summary>Such as "for 5 s under V1 and V1.5". Versions with the same time share a clause.</summary>
    private static List<string> StopClauses(IReadOnlyList<(string Label, TrialRow Row)> trials, RowColumn column)
    {
        var stopped = trials.Where(trial => trial.Row[column] >= _leastBlockedS);
        var labelsByTime = stopped.GroupBy(trial => NumberText.Duration(trial.Row[column]), trial => trial.Label);
        return [.. labelsByTime.Select(labels => $"for {labels.Key} under {DisplayText.Listed(labels)}")];
    }

    private static Ending EndingOf(TrialRow row) => (Ending)(int)row[RowColumns.Ended];

    /// <summary>What a version did, as the words that follow its name.</summary>
    private static string WayOf(TrialRow row)
    {
        var ending = EndingOf(row);
        if (ending == Ending.EventBudget)
        {
            return "ran into the simulator's event_budget, so the outcome is unknown";
        }

        if (ending == Ending.Unavailable)
        {
            return "ended without a primary";
        }

        var didFailOver = row[RowColumns.Promotions] > 0;
        var failover = didFailOver ? "failed over and " : "";
        if (OutcomeKinds.Of(row) == OutcomeKind.NotRecovered)
        {
            return $"{failover}did not recover";
        }

        var path = (RecoveryPath)(int)row[RowColumns.Path];
        return path switch
        {
            RecoveryPath.Rebuild => $"{failover}rebuilt a replica",
            RecoveryPath.CatchupThenRebuild => $"{failover}gave up a catch-up and rebuilt a replica",
            RecoveryPath.Catchup => $"{failover}caught up",
            _ when didFailOver => _failedOver,
            _ when double.IsNaN(row[RowColumns.RecoveryS]) => "kept every replica in sync",
            _ => "had nothing to replay and took the replica back",
        };
    }

    /// <summary>The end of a version's sentence, which explains its way; empty if there is nothing to explain.</summary>
    private static string WhyOf(TrialRow row, DecidingCause cause, IReadOnlyList<int>? absent)
    {
        var reason = cause.Cause;
        var kind = OutcomeKinds.Of(row);
        if (EndingOf(row) is Ending.EventBudget or Ending.Unavailable || WayOf(row) == _failedOver)
        {
            return "";
        }

        if (kind == OutcomeKind.CaughtUp)
        {
            return AlsoRebuilt(row) ? ", but also needed a rebuild" : WhatDelayedCatchup(row);
        }

        // A row's reason is about the first recovery, so it does not explain a later failure.
        var didRecoverFirst = !double.IsNaN(row[RowColumns.RecoveryS]);
        var isUnexplained = didRecoverFirst || reason is Cause.Recovered or Cause.Horizon;
        if (kind == OutcomeKind.NotRecovered && isUnexplained && absent is { Count: > 0 })
        {
            var noun = absent.Count == 1 ? "node" : "nodes";
            var nodes = DisplayText.Listed(absent.Select(node => NumberText.Count(node)));
            return $", because {noun} {nodes} never came back";
        }

        if (kind == OutcomeKind.NotRecovered && didRecoverFirst)
        {
            return ", although the first recovery succeeded";
        }

        var state = absent is null ? "down or behind" : "behind";
        var why = reason switch
        {
            Cause.Recovered when kind != OutcomeKind.NotRecovered => "",
            Cause.Recovered or Cause.Horizon => $": a replica was still {state} when the trial ended",
            _ => $", because {cause.Words}",
        };
        var recorded = ReplayCause.RecordedIn(row);
        return reason == recorded ? why : $"{why}. The trace says {Spelling.Of(recorded)}, but this happens at the same address too";
    }

    private static string WhatDelayedCatchup(TrialRow row)
    {
        if (row[RowColumns.StaleAddressRetries] > 0)
        {
            return ", after trying the replica's old address";
        }

        var holdS = row[RowColumns.HoldS];
        return holdS > 0 ? $", once the replica had kept up for {NumberText.Duration(holdS)}" : "";
    }

    /// <summary>Such as " in 5 s". Several different times become a range.</summary>
    private static string RecoveryTimes(IEnumerable<TrialRow> rows)
    {
        var recovered = rows.Where(row => OutcomeKinds.Of(row) != OutcomeKind.NotRecovered && WayOf(row) != _failedOver);
        var timesS = recovered.Select(row => row[RowColumns.RecoveryS]).Where(double.IsFinite).ToList();
        var texts = timesS.Select(NumberText.Duration).Distinct().ToList();
        return texts.Count switch
        {
            0 => "",
            1 => $" in {texts[0]}",
            _ => $" in {NumberText.Duration(timesS.Min())} to {NumberText.Duration(timesS.Max())}",
        };
    }
}
