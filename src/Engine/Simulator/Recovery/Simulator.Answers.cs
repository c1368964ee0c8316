using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8 and §17: what hooks 2 and 3 are asked, and how their answers are checked.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private GapView ViewGap(in Replica replica, double divergentEntries) => new(
        Math.Floor(_s.HeadEntries) - replica.Position.Value,
        replica.DiskValid && replica.Position.Value >= Math.Floor(TailEntries),
        WithoutOvershoot(_s.HeadEntries - replica.Position.Value - _s.AlwaysKept, _s.ReservationEntries),
        ReservesFromBreak ? double.PositiveInfinity : _s.ReservationEntries,
        divergentEntries,
        replica.Position.Value >= _s.PayloadMarkLsn);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private GapVerdict JudgeGap(int node, in GapView view)
    {
        var verdict = Rules.RecoverabilityPolicy(in view);
        if (TObserver.IsWatching)
        {
            _observer.OnGap(in _s, node, in view, verdict);
        }

        if (!verdict.Recoverable && !Causes.CanRefuse(verdict.Cause))
        {
            ThrowUnreasoned(nameof(IProtocol.RecoverabilityPolicy), verdict.Cause);
        }

        return verdict;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Cause AbortCauseOf(ConvergenceVerdict verdict)
    {
        if (verdict.Step != ReplayStep.Abort)
        {
            ThrowUndefined(nameof(IProtocol.CatchupConvergencePolicy), nameof(ReplayStep), (int)verdict.Step);
        }

        if (!Causes.CanRefuse(verdict.Cause))
        {
            ThrowUnreasoned(nameof(IProtocol.CatchupConvergencePolicy), verdict.Cause);
        }

        return verdict.Cause;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly void CheckWriteLimit(string question, double limitPerS, double byProgress)
    {
        if (Rules.PacesWrites ? !(limitPerS >= 0) : limitPerS != 0)
        {
            ThrowBadLimit(question, limitPerS, "per second");
        }

        if (Rules.PacesWrites ? !(byProgress >= 0) : byProgress != 0)
        {
            ThrowBadLimit(question, byProgress, "by progress");
        }
    }

    private readonly void ThrowBadLimit(string question, double limit, string unit) =>
        throw new ModelViolationException(FormattableString.Invariant($"{question} limits writes to {limit} {unit}, ")
            + (Rules.PacesWrites ? "but a limit must be positive, or 0 for none" : $"but {nameof(IProtocol.PacesWrites)} is false"));

    private static void ThrowUndefined(string question, string type, int value) =>
        throw new ModelViolationException(FormattableString.Invariant($"{question} answers with {value}, which {type} does not define"));

    /// <summary>Only a user-defined protocol can cause this.</summary>
    private static void ThrowUnreasoned(string question, Cause cause) =>
        throw new ModelViolationException($"{question} refuses to catch up because of {cause}, which is no reason for a rebuild; "
            + $"give one from {Cause.NotRetained} to {Causes.LastReason}, or {Cause.CopyingFaster}");

    /// <summary>Asks hook 2 for the replay's next step.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ConvergenceVerdict Judge(int node, in Replica replica, double position)
    {
        var verdict = Rules.CatchupConvergencePolicy(ViewReplay(in replica, position));
        CheckWriteLimit(nameof(IProtocol.CatchupConvergencePolicy), verdict.WriteLimitPerS, verdict.WritesPerReplayedEntry);
        if (verdict.Step == ReplayStep.FinalBarrier && _s.HeadEntries - position > BarrierEntriesOf(in replica))
        {
            // The live stream carries one barrier at most. The rest has to be replayed first.
            verdict = verdict with { Step = ReplayStep.ChaseHead, Cause = Cause.Recovered };
        }

        if (TObserver.IsWatching)
        {
            _observer.OnReplay(in _s, node, ViewReplay(in replica, position), verdict);
        }

        return verdict;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool CanFollowWrites(in Replica replica) => !TScope.AllRules || replica.AppliesPerS >= _s.OfferedPerS;

    [UnscopedRef]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReplayView ViewReplay(in Replica replica, double position) => new(in Beliefs)
    {
        AfterRebuild = replica.IsRebuild,
        EarlierSessions = replica.Sessions,
        Rounds = replica.Rounds,
        FruitlessRounds = replica.FruitlessRounds,
        RemainderEntries = _s.HeadEntries - position,
        BarrierEntries = BarrierEntriesOf(in replica),
        NextRoundEntries = Math.Floor(_s.HeadEntries) - position,
        ReplayedEntries = position - replica.SessionStart,
        ElapsedS = _s.NowS - replica.SessionSinceS,
        AdmittedRatePerS = UnpacedPerS,
        OfferedRatePerS = _s.OfferedPerS,
        UsualRatePerS = _s.Parameters.WriteRatePerS,
        CanFollowWrites = CanFollowWrites(in replica),
        CanCopyNow = CanCopyNow,
        IsNeeded = AbsentAreNeeded,
        CommitsHaveStopped = !Committing,
        IsReplayRateMeasured = _s.ReplayEstimate == 1,
        OthersReplay = OthersReplay(in replica),
        ReplayRatePerS = BelievedPerS(ReplayPerS(in replica)),
        MissedEntries = _s.HeadEntries - replica.MissesFromLsn,
    };
}
