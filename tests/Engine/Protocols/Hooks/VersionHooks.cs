namespace WalSweep.Tests.Engine.Hooks;

/// <summary>The answers of one version's hooks, in words.</summary>
internal sealed class VersionHooks(IRules rules)
{
    public static VersionHooks Of(ProtocolVersion version) => new(version.GetType().GetGenericArguments()[0] is var type
        && type == typeof(MixedRules) ? new MixedRules(version.Rules!.Value) : (IRules)Activator.CreateInstance(type)!);

    /// <summary>The settings as the simulator shows them to this version.</summary>
    public ScenarioParameters Overrule(ScenarioParameters settings)
    {
        if (rules.CopiesLive)
        {
            settings.CopyLive();
        }

        return settings;
    }

    public string Contact(ContactView view) => Spelling.Of(rules.CanAttemptCatchup(in view));

    public string Replay(in ReplayView view)
    {
        var verdict = rules.CatchupConvergencePolicy(in view);
        var mayHaveDeadline = rules.ReplaysToBreakEven && verdict.Step == ReplayStep.ChaseHead;
        var copiesInS = mayHaveDeadline ? rules.CopiesInS(in view) : double.PositiveInfinity;
        return Spelling.Of(verdict.Step)
            + (double.IsFinite(copiesInS) ? Limit(Math.Round(copiesInS, 1), "s") : "")
            + (verdict.Step == ReplayStep.Abort ? $": {Spelling.Of(verdict.Cause)}" : Limit(verdict.WriteLimitPerS))
            + Limit(verdict.WritesPerReplayedEntry, "writes per replayed entry");
    }

    public string Gap(GapView view)
    {
        var verdict = rules.RecoverabilityPolicy(in view);
        return verdict.Recoverable ? "recoverable" : $"rebuild: {Spelling.Of(verdict.Cause)}";
    }

    public string Rebuild(RebuildView view)
    {
        view = rules.CopiesLive ? view with { TailEntries = 0, IsStreamed = true } : view;
        var verdict = rules.GrantsRebuild(in view);
        return verdict.Granted
            ? "granted" + Limit(verdict.WriteLimitPerS) + Limit(verdict.WriteBudgetEntries, "writes in all")
            : $"refused: {Spelling.Of(verdict.Cause)}";
    }

    public string Absence(in AbsenceView view) => rules.Retention == RetentionRule.ReservationsFromBreak
        ? FormattableString.Invariant($"{rules.ReserveWhileAway(in view):0} entries")
            + (rules.ReservesToBreakEven ? Limit(Math.Round(rules.WorthKeepingEntries(in view)), "if a copy can start") : "")
        : "not asked";

    public string Restart(RestartView view) => Spelling.Of(rules.RestartRejoinPolicy(in view));

    public string Promotion(CandidateReport[] reports, PromotionView view)
    {
        view = rules.CopiesLive ? view with { RebuildsBeside = true } : view;
        var chosen = rules.PromotionPolicy(reports, in view);
        return chosen < 0 ? "nobody" : FormattableString.Invariant($"node {reports[chosen].Node}");
    }

    public IEnumerable<(string Name, string Value)> Constants() =>
    [
        ("1. excluded replicas are no longer required by sync_all", Answer(rules.DropsExcludedFromRequired)),
        ("2. a recovered replica proves itself before it counts", Answer(rules.HoldsBeforePromotion)),
        ("2. a replay is judged by what it gains", Answer(rules.JudgesByGain)),
        ("2. replicas recover one at a time", Answer(rules.RecoversInTurn)),
        ("2. the smallest gap is replayed first", Answer(rules.ReplaysSmallestGapFirst)),
        ("2. a replay is judged again when a copy can start", Answer(rules.WatchesForCopy)),
        ("2. a replay is judged again when commits stop or resume", Answer(rules.ReplaysToBreakEven)),
        ("2 and 3. verdicts are asked for again when a replica may be needed", Answer(rules.WatchesForNeed)),
        ("2 and 3. verdicts may limit writes", Answer(rules.PacesWrites)),
        ("3. what keeps WAL for recovery", Spelling.Of(rules.Retention)),
        ("3. reservations outlast a promotion", Answer(rules.ReservesToBreakEven)),
        ("3. a copy is streamed by default", Answer(rules.StreamsByDefault)),
        ("3. every copy is streamed, and written beside the old data", Answer(rules.CopiesLive)),
        ("3. the limits on a rebuild's reservation apply", Answer(rules.LimitsRebuildReservations)),
        ("3. a replica is given up after its last rebuild attempt", Answer(rules.GivesUpReplicas)),
        ("4. who orders rebuilds", Spelling.Of(rules.OrdersRebuilds)),
        ("4. a primary that restarts in place starts a new epoch", Answer(rules.StartsEpochOnRestart)),
        ("4. a replica that rejoins drops its divergent tail", Answer(rules.TruncatesDivergentTail)),
        ("4. a replica in sync goes on with whoever writes", Answer(rules.ObeysWhoeverWrites)),
        ("5. what stops a primary that has lost its lease", Spelling.Of(rules.Fencing)),
    ];

    private static string Limit(double most, string unit = "writes/s") =>
        most > 0 ? FormattableString.Invariant($", at most {most} {unit}") : "";

    private static string Answer(bool value) => value ? "yes" : "no";
}
