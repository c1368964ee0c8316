using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What hook 2 sees of a replay, after a rebuild or without one.</summary>
public readonly ref struct ReplayView
{
    /// <summary>Whether it follows a copy of the volume.</summary>
    public required bool AfterRebuild { get; init; }

    /// <summary>Sessions begun in this episode before this one.</summary>
    public required int EarlierSessions { get; init; }

    /// <summary>Rounds done; 0 when the replay begins.</summary>
    public required int Rounds { get; init; }

    /// <summary>Consecutive rounds that did not shrink the backlog.</summary>
    public required int FruitlessRounds { get; init; }

    /// <summary>Head minus position, in entries.</summary>
    public required double RemainderEntries { get; init; }

    /// <summary>One barrier, in entries.</summary>
    public required double BarrierEntries { get; init; }

    /// <summary>Size of the next round, in entries.</summary>
    public required double NextRoundEntries { get; init; }

    /// <summary>Entries replayed in this session.</summary>
    public required double ReplayedEntries { get; init; }

    /// <summary>Time since the session began, in seconds.</summary>
    public required double ElapsedS { get; init; }

    /// <summary>Rate of the head now, in entries per second. For a protocol that paces writes, it is the rate without pacing.</summary>
    public required double AdmittedRatePerS { get; init; }

    /// <summary>Rate at which clients want to write now, in entries per second.</summary>
    public double OfferedRatePerS { get; init; }

    /// <summary>The long-term average of the clients' writes, in entries per second: the rate before the trial.</summary>
    public double UsualRatePerS { get; init; }

    /// <summary>Whether the replica applies entries as fast as they are offered, so that it could stay in the live stream.</summary>
    public bool CanFollowWrites { get; init; }

    /// <summary>Whether a copy could start now: the control plane is up, the base is usable, and no other copy has the turn.</summary>
    /// <remarks>On a shared link, the live writes must also leave room for one more copy.</remarks>
    public bool CanCopyNow { get; init; }

    /// <summary>Whether the data's safety may depend on this replica: commits have stopped, or no other replica is in sync.</summary>
    public bool IsNeeded { get; init; }

    /// <summary>Whether too few replicas are in sync for a write to commit.</summary>
    internal bool CommitsHaveStopped { get; init; }

    /// <summary>Whether <see cref="ReplayRatePerS"/> comes from watching a replay, and is no longer an estimate.</summary>
    internal bool IsReplayRateMeasured { get; init; }

    /// <summary>Whether another replica replays, and is not slower than this one.</summary>
    public bool OthersReplay { get; init; }

    /// <summary>What hook 3 would see of a rebuild with a usable base, if it were ordered now and no writes waited.</summary>
    public RebuildView Rebuild
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => RebuildView.Of(in Limits, OfferedRatePerS, CopyBytes, baseIsVersionCorrect: true) with
        {
            ReplayRatePerS = ReplayRatePerS,
            CanFollowWrites = CanFollowWrites,
            OthersReplay = OthersReplay,
        };
    }

    /// <summary>Rate of this replay now, in entries per second.</summary>
    public required double ReplayRatePerS { get; init; }

    /// <summary>Bytes that a rebuild would copy if it began now.</summary>
    public double CopyBytes => Limits.CopyBytesAfter(MissedEntries);

    /// <summary>Entries written since the replica last had everything; +∞ if unknown.</summary>
    internal double MissedEntries { get; init; }

    /// <summary>The configured budgets.</summary>
    public readonly ref readonly ScenarioParameters Limits;

    /// <summary>Creates the view; everything but the budgets is set by name.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReplayView(ref readonly ScenarioParameters limits) => Limits = ref limits;
}

/// <summary>What hook 2 decides.</summary>
/// <param name="Step">How the replay goes on.</param>
/// <param name="Cause">Why the replay is given up; <see cref="Cause.Recovered"/> otherwise.</param>
public readonly record struct ConvergenceVerdict(ReplayStep Step, Cause Cause = Cause.Recovered)
{
    /// <summary>
    /// The most writes per second to admit while the replica replays, until the next verdict; 0 for no limit. It needs
    /// <see cref="IProtocol.PacesWrites"/>.
    /// </summary>
    public double WriteLimitPerS { get; init; }

    /// <summary>
    /// The same limit by progress, for which no rate has to be known: 0.5 admits one write for two replayed entries. It replaces
    /// <see cref="WriteLimitPerS"/>.
    /// </summary>
    public double WritesPerReplayedEntry { get; init; }
}

/// <summary>How a replay goes on.</summary>
public enum ReplayStep : byte
{
    /// <summary>Chase the moving head until the remainder is within one barrier.</summary>
    ChaseHead,

    /// <summary>Replay up to where the head is now, then ask again.</summary>
    Round,

    /// <summary>Send the final barrier; the live stream carries the rest. If more than one barrier remains, chase the head first.</summary>
    FinalBarrier,

    /// <summary>Give up the replay.</summary>
    Abort,
}
