using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// What is committed (spec/model.md §5). Within a term it never goes back, and writes are blocked only while it stands still.
/// </summary>
internal struct CommitPoint
{
    /// <summary>The last entry that is known to be committed. While commits advance, the true commit is further on.</summary>
    public double Lsn { get; private set; }

    public bool Advances { get; private set; }

    public bool BlocksWrites { get; private set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Begin() => (Lsn, Advances, BlocksWrites) = (double.NegativeInfinity, true, false);

    /// <summary>At time 0, each replica that starts out of sync can set the commit further back.</summary>
    public void StartAt(double lsn) => Lsn = lsn;

    /// <summary>Entries beyond the new primary's last one are gone, so the head has room again.</summary>
    public void BeginTerm(double startLsn) => (Lsn, BlocksWrites) = (Branchless.Min(Lsn, startLsn), false);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Raise(double lsn) => Lsn = Branchless.Max(Lsn, lsn);

    /// <summary>Lets commits advance or stall. Blocked writes go on if they advance, or if the head has room again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void SetAdvancing(bool advances, bool hasRoom = false) =>
        (Advances, BlocksWrites) = (advances, BlocksWrites && !advances && !hasRoom);

    /// <summary>The head has run as far ahead of a stalled commit as it may.</summary>
    public void Block() => BlocksWrites = !Advances;
}
