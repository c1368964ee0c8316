namespace WalSweep.Engine;

/// <summary>
/// Watches a trial. Implement only the methods that you need. An observer is a type parameter of the simulator, so a
/// trial with <see cref="NoObserver"/> has no cost for it.
/// </summary>
/// <remarks>
/// The simulator calls an observer when it applies a hook's answer, not when it looks ahead. So a probe is reported when it is sent, not
/// when it is planned.
/// </remarks>
public interface ITrialObserver
{
    /// <summary>Whether to call this observer at all; a constant of the type.</summary>
    static virtual bool IsWatching => true;

    /// <summary>A replica changes its state.</summary>
    void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
    {
    }

    /// <summary>A decision or finding about a replica that leaves its state unchanged.</summary>
    void OnDecision(in TrialState state, int node, Cause cause)
    {
    }

    /// <summary>Hook 1 was asked what to do with a replica that is out of sync.</summary>
    void OnContact(in TrialState state, int node, ContactView view, LaggingTreatment treatment)
    {
    }

    /// <summary>Hook 2 was asked how a replay goes on.</summary>
    void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
    {
    }

    /// <summary>Hook 3 was asked whether a gap can be closed by replay.</summary>
    void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict)
    {
    }

    /// <summary>Hook 3 was asked whether a rebuild may keep the WAL that it needs.</summary>
    void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
    {
    }

    /// <summary>Hook 3 was asked how many entries to reserve for a replica that has lost contact.</summary>
    void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
    {
    }

    /// <summary>Hook 4 was asked how a restarted process becomes known.</summary>
    void OnRestart(in TrialState state, int node, RestartView view, RejoinRoute route)
    {
    }

    /// <summary>Hook 5 was asked which node becomes primary.</summary>
    /// <param name="state">The state before it does.</param>
    /// <param name="reports">What the running nodes that answer report.</param>
    /// <param name="view">What the hook saw besides the reports.</param>
    /// <param name="chosen">The index of the chosen node's report; −1 for none.</param>
    void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen)
    {
    }

    /// <summary>A handshake found a divergent tail on a replica, and the version drops it.</summary>
    /// <param name="state">The state before they are dropped.</param>
    /// <param name="node">The replica.</param>
    /// <param name="droppedEntries">How many; +∞ if the two have nothing in common.</param>
    void OnTruncation(in TrialState state, int node, double droppedEntries)
    {
    }

    /// <summary>An event has been processed.</summary>
    /// <param name="state">The state after it.</param>
    /// <param name="parameters">The scenario's numbers.</param>
    /// <param name="kind">What it was.</param>
    /// <param name="node">The node it was about; −1 for none.</param>
    /// <param name="fault">The fault if it was one.</param>
    void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
    {
    }

    /// <summary>The trial is over, but open streams and sessions have not been closed or evaluated yet.</summary>
    void OnEnd(in TrialState state)
    {
    }
}

/// <summary>Watches nothing.</summary>
internal readonly struct NoObserver : ITrialObserver
{
    /// <inheritdoc/>
    public static bool IsWatching => false;

    /// <inheritdoc/>
    public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
    {
    }

    /// <inheritdoc/>
    public void OnDecision(in TrialState state, int node, Cause cause)
    {
    }

    /// <inheritdoc/>
    public void OnContact(in TrialState state, int node, ContactView view, LaggingTreatment treatment)
    {
    }

    /// <inheritdoc/>
    public void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
    {
    }

    /// <inheritdoc/>
    public void OnRestart(in TrialState state, int node, RestartView view, RejoinRoute route)
    {
    }

    /// <inheritdoc/>
    public void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen)
    {
    }

    /// <inheritdoc/>
    public void OnTruncation(in TrialState state, int node, double droppedEntries)
    {
    }

    /// <inheritdoc/>
    public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
    {
    }

    /// <inheritdoc/>
    public void OnEnd(in TrialState state)
    {
    }
}

/// <summary>Two observers of one trial.</summary>
/// <typeparam name="TFirst">The first observer.</typeparam>
/// <typeparam name="TSecond">The second observer.</typeparam>
internal struct ObserverPair<TFirst, TSecond> : ITrialObserver
    where TFirst : struct, ITrialObserver
    where TSecond : struct, ITrialObserver
{
    /// <summary>Called first. It is public so that you can read what it has counted.</summary>
    public TFirst First;

    /// <summary>Called second.</summary>
    public TSecond Second;

    /// <summary>Pairs them as they are.</summary>
    public ObserverPair(TFirst first, TSecond second) => (First, Second) = (first, second);

    /// <inheritdoc/>
    static bool ITrialObserver.IsWatching => TFirst.IsWatching || TSecond.IsWatching;

    /// <inheritdoc/>
    public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
    {
        First.OnTransition(in state, node, from, to, cause);
        Second.OnTransition(in state, node, from, to, cause);
    }

    /// <inheritdoc/>
    public void OnDecision(in TrialState state, int node, Cause cause)
    {
        First.OnDecision(in state, node, cause);
        Second.OnDecision(in state, node, cause);
    }

    /// <inheritdoc/>
    public void OnContact(in TrialState state, int node, ContactView view, LaggingTreatment treatment)
    {
        First.OnContact(in state, node, view, treatment);
        Second.OnContact(in state, node, view, treatment);
    }

    /// <inheritdoc/>
    public void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
    {
        First.OnReplay(in state, node, in view, verdict);
        Second.OnReplay(in state, node, in view, verdict);
    }

    /// <inheritdoc/>
    public void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict)
    {
        First.OnGap(in state, node, in view, verdict);
        Second.OnGap(in state, node, in view, verdict);
    }

    /// <inheritdoc/>
    public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
    {
        First.OnRebuild(in state, node, in view, verdict);
        Second.OnRebuild(in state, node, in view, verdict);
    }

    /// <inheritdoc/>
    public void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
    {
        First.OnAbsence(in state, node, in view, reservedEntries);
        Second.OnAbsence(in state, node, in view, reservedEntries);
    }

    /// <inheritdoc/>
    public void OnRestart(in TrialState state, int node, RestartView view, RejoinRoute route)
    {
        First.OnRestart(in state, node, view, route);
        Second.OnRestart(in state, node, view, route);
    }

    /// <inheritdoc/>
    public void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen)
    {
        First.OnPromotion(in state, reports, in view, chosen);
        Second.OnPromotion(in state, reports, in view, chosen);
    }

    /// <inheritdoc/>
    public void OnTruncation(in TrialState state, int node, double droppedEntries)
    {
        First.OnTruncation(in state, node, droppedEntries);
        Second.OnTruncation(in state, node, droppedEntries);
    }

    /// <inheritdoc/>
    public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
    {
        First.OnEvent(in state, in parameters, kind, node, fault);
        Second.OnEvent(in state, in parameters, kind, node, fault);
    }

    /// <inheritdoc/>
    public void OnEnd(in TrialState state)
    {
        First.OnEnd(in state);
        Second.OnEnd(in state);
    }
}
