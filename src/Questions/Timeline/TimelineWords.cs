using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Timeline;

internal static class TimelineWords
{
    private const int _mostTimes = 12;

    /// <summary>Replaces the node of a step whose text already names it.</summary>
    private const int _named = -1;

    /// <summary>Words for the facts that explain most decisions; null for a value not worth mentioning. Replays have all facts.</summary>
    internal static readonly Dictionary<string, Func<Fact, string?>> FactWords = new()
    {
        ["answers"] = fact => fact.Flag == true ? "the node answers" : "the node does not answer",
        ["gap_entries"] = fact => $"backlog {Number(fact)} entries",
        ["history_kept"] = fact => fact.Flag == true ? "its WAL is kept" : "its WAL is gone",
        ["beyond_window_entries"] = fact => fact.Number > 0 ? $"{Number(fact)} entries beyond the window" : null,
        ["remainder_entries"] = fact => $"{Number(fact)} entries to replay",
        ["barrier_entries"] = fact => $"one barrier is {Number(fact)} entries",
        ["rounds"] = fact => fact.Number > 0 ? $"{NumberText.Counted((long)fact.Number, "round")} done" : null,
        ["admitted_per_s"] = fact => $"writes {Number(fact)}/s",
        ["replay_per_s"] = fact => $"replay {Number(fact)}/s",
        ["tail_entries"] = fact => $"WAL to keep {Number(fact)} entries",
        ["reservation_entries"] = fact => IsUnlimited(fact) ? null : $"reservation up to {Number(fact)} entries",
        ["wal_capacity_entries"] = fact => $"the device holds {Number(fact)} entries",
        ["can_follow_writes"] = fact => fact.Flag == true ? null : "too slow to follow the writes",
        ["can_copy_now"] = fact => fact.Flag == true ? null : "no copy can start",
        ["new_address"] = fact => fact.Flag == true ? "new address" : "same address",
        ["divergent_entries"] = fact =>
            fact.Number == 0 ? null : fact.Number is null ? "all entries divergent" : $"{Number(fact)} divergent entries",
        ["payloads_resolvable"] = fact => fact.Flag == true ? null : "payloads lost",
        ["base_is_version_correct"] = fact => fact.Flag == true ? null : "the base is newer than its LSN",
    };

    internal static readonly string[] ReportFacts =
        ["node", "state", "epoch", "durable_lsn", "recoverable_prefix_lsn", "possibly_committed_lsn"];

    private static readonly Cause[] _impliedCauses =
        [
            Cause.Recovered, Cause.AcknowledgementOverdue, Cause.BarrierAcknowledged, Cause.GapRecoverable, Cause.RebuildOrdered,
            Cause.CopyComplete, Cause.Promoted,
        ];

    internal static readonly Dictionary<(string Hook, string Verdict), string> VerdictWords = new()
    {
        [(PolicyHooks.Contact, "exclude")] = "exclude it",
        [(PolicyHooks.Contact, "wait")] = "wait",
        [(PolicyHooks.Contact, "attempt")] = "try to catch up",
        [(PolicyHooks.Convergence, "chase_head")] = "chase the head",
        [(PolicyHooks.Convergence, "round")] = "replay a round",
        [(PolicyHooks.Convergence, "final_barrier")] = "send the final barrier",
        [(PolicyHooks.Convergence, "abort")] = "give up the replay",
        [(PolicyHooks.Recoverability, "recoverable")] = "the backlog is recoverable",
        [(PolicyHooks.Recoverability, "not_recoverable")] = "the backlog is not recoverable",
        [(PolicyHooks.Rebuild, "granted")] = "rebuild granted",
        [(PolicyHooks.Rebuild, "refused")] = "rebuild refused",
        [(PolicyHooks.Absence, "reserve")] = "reserve its WAL",
        [(PolicyHooks.Rejoin, "already_known")] = "its address is known",
        [(PolicyHooks.Rejoin, "address_refresh")] = "the control plane must hand out its address",
        [(PolicyHooks.Rejoin, "registration")] = "it must register",
        [(PolicyHooks.Rejoin, "registration_or_probe")] = "it must register, or be found at its old address",
        [(PolicyHooks.Promotion, "nobody")] = "nobody is promoted",
    };

    /// <summary>Describes an event with its decisions and changes. Nodes are named only if there are several.</summary>
    internal static string Of(TraceEvent one)
    {
        // If an event concerns several nodes, as a new term does, the state changes already show which ones answer.
        var isOfMany = one.Steps.Select(step => step.Node).Append(one.Node).Distinct().Count() > 1;
        string[] consequences =
        [
            .. StepsOf(one).Where(step => !(isOfMany && step is PolicyDecision { Hook: PolicyHooks.Contact })
                && step is not TraceTransition { Cause: Cause.Promoted })
                .GroupBy(Of, step => step is PolicyDecision { Hook: PolicyHooks.Promotion } ? _named : step.Node)
                .Select(alike => isOfMany && !alike.Contains(_named) ? NamesOf([.. alike.Distinct()]) + alike.Key : alike.Key),
            .. one.DropsReservationOf is { } node ? [$"the reservation for {NameOf(node)} is dropped"] : Array.Empty<string>(),
        ];
        return consequences.Length == 0 ? NameOf(one) : $"{NameOf(one)}: {string.Join("; ", consequences)}";
    }

    /// <summary>A reservation is left out if it was not made, for example because the window already keeps as much.</summary>
    private static IEnumerable<TraceStep> StepsOf(TraceEvent one) =>
        one.Steps.Where(step => step is not PolicyDecision { Hook: PolicyHooks.Absence } || one.After.Nodes[step.Node].IsPinned);

    private static string NamesOf(int[] nodes) => nodes.Length == 1 ? $"{NameOf(nodes[0])} " : $"nodes {string.Join(", ", nodes)} ";

    /// <summary>The facts behind an event's decisions, as far as <see cref="FactWords"/> has words for them.</summary>
    internal static string Facts(TraceEvent one)
    {
        var isOfTerm = one.Kind is EventKind.Failover or EventKind.Resume;
        var decisions = StepsOf(one).OfType<PolicyDecision>().ToList();
        var facts = decisions.SelectMany(decision => decision.Facts).Where(fact => !(isOfTerm && fact.Name == "answers")).Distinct()
            .Select(fact => FactWords.GetValueOrDefault(fact.Name)?.Invoke(fact)).OfType<string>();
        return string.Join(", ", facts.Concat(decisions.SelectMany(decision => decision.Reports).Select(Report)));
    }

    /// <summary>A candidate's report, such as "node 1 (in_sync, epoch 0, durable 11,999, …)".</summary>
    private static string Report(IReadOnlyList<Fact> report)
    {
        string[] values = [.. ReportFacts.Select(name => report.Single(fact => fact.Name == name)).Select(Value)];
        return $"node {values[0]} ({values[1]}, epoch {values[2]}, durable {values[3]}, recoverable {values[4]}, possibly "
            + $"committed {values[5]})";

        static string Value(Fact fact) =>
            fact.Number is { } number && double.IsFinite(number) ? number.ToString("#,0", CultureInfo.InvariantCulture) : fact.Text();
    }

    internal static string Times(IReadOnlyList<double> timesS)
    {
        var shown = string.Join(", ", timesS.Take(_mostTimes).Select(Seconds));
        return timesS.Count > _mostTimes ? $"{shown} s, … {Seconds(timesS[^1])} s ({NumberText.Count(timesS.Count)} times)" : $"{shown} s";
    }

    /// <summary>A time without its unit.</summary>
    internal static string Seconds(double timeS) => timeS.ToString("0.####", CultureInfo.InvariantCulture);

    /// <summary>The outcome in one line, such as "Caught up in 2.1258 s. The trial ended at 5.1258 s (completed)."</summary>
    internal static string Ending(TrialRow row, Cause reason, double endS)
    {
        var recoveryS = row[RowColumns.RecoveryS];
        var outcome = OutcomeKinds.Of(row);

        // The first replica can be back while another is not.
        var inTime = double.IsNaN(recoveryS) ? ""
            : outcome == OutcomeKind.NotRecovered ? $"; the first replica was back after {Seconds(recoveryS)} s"
            : $" in {Seconds(recoveryS)} s";
        var why = reason == Cause.Recovered ? "" : $" ({Spelling.Of(reason)})";
        return $"{DisplayText.Capital(OutcomeKinds.Label(outcome))}{inTime}{why}. "
            + $"The trial ended at {WithUnit(endS)} ({row.Text(RowColumns.Ended)}).{Failover(row)}";
    }

    /// <summary>Exact seconds, unless they are more than a day.</summary>
    private static string WithUnit(double timeS) => timeS > Units.Day ? NumberText.Duration(timeS) : $"{Seconds(timeS)} s";

    /// <summary>What a lost primary cost; empty if none was lost.</summary>
    private static string Failover(TrialRow row)
    {
        var (lost, leaked, promotions, unavailableS) =
            (row[RowColumns.LostEntries], row[RowColumns.LeakedEntries], row[RowColumns.Promotions], row[RowColumns.UnavailableS]);
        if (lost + leaked + promotions + unavailableS == 0)
        {
            return "";
        }

        string[] parts =
        [
            promotions > 0 ? NumberText.Counted((long)promotions, "promotion") : "",
            unavailableS > 0 ? $"{WithUnit(unavailableS)} without a primary" : "",
            lost > 0 ? $"{NumberText.Count((long)lost)} acknowledged entries lost" : "no acknowledged entry lost",
            leaked > 0 ? $"{NumberText.Count((long)leaked)} dropped entries came back" : "",
        ];
        return $" {string.Join(", ", parts.Where(part => part.Length > 0))}.";
    }

    private static string Number(Fact fact) =>
        fact.Number is { } number && double.IsFinite(number) ? number.ToString("#,0.###", CultureInfo.InvariantCulture) : fact.Text();

    private static string Of(PolicyDecision decision)
    {
        var verdict = decision is { Hook: PolicyHooks.Promotion, Cause: null }
            ? $"{NameOf(decision.Node)} is promoted"
            : VerdictWords.GetValueOrDefault((decision.Hook, decision.Verdict), $"{decision.Hook}: {decision.Verdict}".Replace('_', ' '));
        return (decision.Cause is { } cause ? $"{verdict} ({Spelling.Of(cause)})" : verdict) + decision.Limit switch
        {
            { Name: PolicyFacts.WriteLimit, Number: { } perS } limit when !IsUnlimited(limit) =>
                $", limit writes to {NumberText.Rate(perS)}",
            { Name: PolicyFacts.WritesPerReplayed, Number: { } share } => $", admit {NumberText.Plain(share)} writes per replayed entry",
            { Name: PolicyFacts.WriteBudget, Number: { } entries } =>
                $", admit up to {entries.ToString("#,0", CultureInfo.InvariantCulture)} writes as it proceeds",
            { Name: PolicyFacts.AwayLimit, Number: { } entries } limit when !IsUnlimited(limit) =>
                $", up to {entries.ToString("#,0", CultureInfo.InvariantCulture)} entries",
            _ => "",
        };
    }

    private static bool IsUnlimited(Fact fact) => fact.Number == double.PositiveInfinity;

    internal static string NameOf(int node) => string.Create(CultureInfo.InvariantCulture, $"node {node}");

    private static string NameOf(TraceEvent one) => one.Kind == EventKind.Fault ? NameOf(one.Fault) : one.Kind switch
    {
        EventKind.AcknowledgementOverdue => "acknowledgement overdue",
        EventKind.HandshakeDone => "probe answered",
        EventKind.TargetReached => "replay target reached",
        EventKind.CopyDone => "volume copied",
        EventKind.BarrierDone => "final barrier acknowledged",
        EventKind.HoldOver => "PromotionHold over",
        EventKind.PinLimit => "size limit of the WAL kept for it reached",
        EventKind.HistoryLost => "the WAL that it needs is gone",
        EventKind.Expiry => "time limit reached",
        EventKind.AddressRefresh => "new address handed out",
        EventKind.Registration => "process registers",
        EventKind.RebuildOrder => "rebuild ordered",
        EventKind.HeadBlocked => "writes blocked: too few acknowledgements",
        EventKind.WalFull => "WAL device full",
        EventKind.WalSlow => "writes slowed down, or at full speed again",
        EventKind.Synced => "WAL made durable",
        EventKind.RateLearned => "true rate learned",
        EventKind.InFlightFull => "writes in flight fill the WAL",
        EventKind.InFlightDrained => "writes in flight acknowledged",
        EventKind.Fence => "lease expired: the primary takes no more writes",
        EventKind.Resume => "the primary resumes in a new term",
        EventKind.TooSlow => "applies entries too slowly to stay in sync",
        EventKind.Failover => "the control plane looks for a new primary",
        _ => Spelling.Of(one.Kind).Replace('_', ' '),
    };

    private static string NameOf(Fault fault) => fault.Kind switch
    {
        FaultKind.WriteRate => $"clients write {NumberText.Rate(fault.Value)}",
        FaultKind.SpikeStart => $"latency spike: {NumberText.Duration(fault.Value)} more each way",
        FaultKind.SpikeEnd => "latency spike over",
        FaultKind.CatchupRate => $"replicas replay at {NumberText.Rate(fault.Value)}",
        FaultKind.RebuildRate => $"rebuilds copy at {NumberText.Bytes(fault.Value)}/s",
        FaultKind.SlowStart => $"slow: applies at most {NumberText.Rate(fault.Value)}",
        FaultKind.SlowEnd => "applies entries at full speed again",
        FaultKind.IsolationStart => "cut off from the control plane",
        FaultKind.IsolationEnd => "the control plane reaches it again",
        FaultKind.RestartSameAddress => "process restarts at its old address",
        FaultKind.RestartNewAddress => "process restarts at a new address",
        FaultKind.DiskLoss => "crashes and loses its disk",
        FaultKind.PayloadLoss => "payloads lost",
        FaultKind.BaseNewerStart => "the base becomes newer than its LSN",
        FaultKind.BaseNewerEnd => "the base matches its LSN again",
        _ => Spelling.Of(fault.Kind).Replace('_', ' '),
    };

    /// <summary>A cause is left out where the event implies it.</summary>
    private static string Of(TraceStep step) => step switch
    {
        TraceTransition change =>
            _impliedCauses.Contains(change.Cause) ? $"→ {change.To}" : $"→ {change.To} ({Spelling.Of(change.Cause)})",
        TraceFinding finding => $"counts as {Spelling.Of(finding.Cause)}",
        TraceTruncation truncation => double.IsFinite(truncation.DroppedEntries)
            ? $"drops {truncation.DroppedEntries.ToString("#,0", CultureInfo.InvariantCulture)} divergent entries"
            : "drops all its divergent entries",
        PolicyDecision decision => Of(decision),
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };
}
