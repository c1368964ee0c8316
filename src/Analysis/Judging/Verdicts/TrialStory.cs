using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Verdicts;

/// <summary>
/// What happened in one scenario, and why the versions differ, in a few sentences. Lost writes come first. <c>compare</c>, <c>replay</c>
/// and <c>explore</c> all begin with it.
/// </summary>
internal static class TrialStory
{
    /// <summary>The story of a scenario that is replayed.</summary>
    internal static List<string> Of(ReplaySource source, IEnumerable<ProtocolVersion> versions) =>
        Of([.. versions.Select(version => (version.Label, source.Row(version)))], source.Parameters.Durability);

    /// <summary>A shorter stop of writes is not worth a sentence.</summary>
    private const double _leastBlockedS = 1;

    private const string _failedOver = "failed over";

    /// <param name="trials">The scenario under each version.</param>
    /// <param name="mode">Its durability mode, if the caller knows it.</param>
    /// <param name="absent">
    /// The nodes that are down or cut off after its last fault; null if that is not known. A row cannot tell them from slow ones.
    /// </param>
    internal static List<string> Of(
        IReadOnlyList<(string Label, TrialRow Row)> trials, Durability? mode = null, IReadOnlyList<int>? absent = null)
    {
        // Versions with the same amount share a clause.
        IEnumerable<(string Who, string Amount)> Having(RowColumn column, double least, Func<double, string> text) =>
            from trial in trials
            where trial.Row[column] >= least
            group trial.Label by text(trial.Row[column]) into same
            select (DisplayText.Listed(same), same.Key);
        static string[] Sentence(string start, IEnumerable<string> clauses) =>
            clauses.Any() ? [$"{start}{string.Join("; ", clauses)}."] : [];

        var losses = Having(RowColumns.LostEntries, 1, count => NumberText.Counted((long)count, "acknowledged write"))
            .Select(one => $"{one.Who} lost {one.Amount}");
        var leaks = Having(RowColumns.LeakedEntries, 1, count => NumberText.Counted((long)count, "discarded write"))
            .Select(one => $"{one.Who} brought back {one.Amount}");
        var doubled = trials.Where(trial => trial.Row.HadTwoPrimaries).Select(trial => trial.Label).ToList();
        var ways = from trial in trials
                   group trial by (Way: WayOf(trial.Row), Why: WhyOf(trial.Row, absent)) into same
                   let who = DisplayText.Listed(same.Select(trial => trial.Label))
                   select $"{who} {same.Key.Way}{Times(same.Select(trial => trial.Row))}{same.Key.Why}.";
        IEnumerable<string> Stops(RowColumn column) =>
            Having(column, _leastBlockedS, NumberText.Duration).Select(one => $"for {one.Amount} under {one.Who}");
        return
        [
            .. Sentence(mode is { } known ? $"Under {Spelling.Of(known)}, " : "", losses.Concat(leaks)),
            .. Sentence("Two primaries served at once under ", doubled.Count > 0 ? [DisplayText.Listed(doubled)] : []), .. ways,
            .. Sentence("There was no primary ", Stops(RowColumns.UnavailableS)),
            .. Sentence("Writes were blocked ", Stops(RowColumns.BlockedS)),
        ];
    }

    /// <summary>The outcome in a word or two, for a table. "Caught up" would hide a loss or a failover.</summary>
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

        return WayOf(row) == _failedOver ? _failedOver : Fates.Label(Fates.Of(row));
    }

    /// <summary>Whether the reason is <c>recovered</c> although the trial did not recover: a reason is about the first recovery.</summary>
    internal static bool FailedLater(TrialRow row) => Fates.Of(row) == Fate.NotRecovered && ReasonOf(row) == Cause.Recovered;

    private static Cause ReasonOf(TrialRow row) => Causes.Reasons.First(one => Causes.NumberOf(one) == (int)row[RowColumns.Reason]);

    private static string WayOf(TrialRow row)
    {
        var failover = row[RowColumns.Promotions] > 0 ? "failed over and " : "";
        return ((Ending)(int)row[RowColumns.Ended], (RecoveryPath)(int)row[RowColumns.Path]) switch
        {
            (Ending.EventBudget, _) => "ran into the simulator's event_budget, so the outcome is unknown",
            (Ending.Unavailable, _) => "ended without a primary",
            _ when Fates.Of(row) == Fate.NotRecovered => $"{failover}did not recover",
            (_, RecoveryPath.Rebuild) => $"{failover}rebuilt a replica",
            (_, RecoveryPath.CatchupThenRebuild) => $"{failover}gave up a catch-up and rebuilt a replica",
            (_, RecoveryPath.Catchup) => $"{failover}caught up",
            _ when failover.Length > 0 => _failedOver,
            _ => double.IsNaN(row[RowColumns.RecoveryS]) ? "kept every replica in sync" : "had nothing to replay and took the replica back",
        };
    }

    /// <summary>A row's reason is about the first recovery, so it does not explain a later failure.</summary>
    private static string WhyOf(TrialRow row, IReadOnlyList<int>? absent)
    {
        var (reason, fate) = (ReasonOf(row), Fates.Of(row));
        if ((Ending)(int)row[RowColumns.Ended] is Ending.EventBudget or Ending.Unavailable || WayOf(row) == _failedOver)
        {
            return "";
        }

        if (fate == Fate.CaughtUp)
        {
            return row[RowColumns.StaleAddressRetries] > 0 ? ", after trying the replica's old address"
                : row[RowColumns.HoldS] > 0 ? $", once the replica had kept up for {NumberText.Duration(row[RowColumns.HoldS])}" : "";
        }

        var didRecoverFirst = !double.IsNaN(row[RowColumns.RecoveryS]);
        if (fate == Fate.NotRecovered && absent is [_, ..] && (didRecoverFirst || reason is Cause.Recovered or Cause.Horizon))
        {
            var nodes = DisplayText.Listed(absent.Select(node => NumberText.Count(node)));
            return $", because node{(absent.Count == 1 ? "" : "s")} {nodes} never came back";
        }

        if (fate == Fate.NotRecovered && didRecoverFirst)
        {
            return ", although the first recovery succeeded";
        }

        return reason switch
        {
            Cause.Recovered when fate != Fate.NotRecovered => "",
            Cause.Recovered or Cause.Horizon => $": a replica was still {(absent is null ? "down or " : "")}behind when the trial ended",
            _ => $", because {CauseWords.Of(reason)}",
        };
    }

    /// <summary>Several different times become a range.</summary>
    private static string Times(IEnumerable<TrialRow> rows)
    {
        var timesS = rows.Where(row => Fates.Of(row) != Fate.NotRecovered && WayOf(row) != _failedOver)
            .Select(row => row[RowColumns.RecoveryS]).Where(double.IsFinite).ToList();
        return timesS.Select(NumberText.Duration).Distinct().ToList() switch
        {
            [] => "",
            [var same] => $" in {same}",
            _ => $" in {NumberText.Duration(timesS.Min())} to {NumberText.Duration(timesS.Max())}",
        };
    }
}
