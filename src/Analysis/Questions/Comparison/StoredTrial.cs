using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Comparison;

/// <summary>What <c>diff</c> keeps of a row.</summary>
internal struct StoredTrial
{
    /// <summary>The first recovery; NaN if it has no time.</summary>
    public double RecoveryS;

    /// <summary>The longest recovery that ended; 0 if there is none.</summary>
    public double SlowestS;
    public double WithoutWritesS;
    public double SentBytes;
    public double WalPeakBytes;

    /// <summary>The marks that need no second trial.</summary>
    public Marks Marks;
    public bool HasRebuild;
    public bool HasFailover;

    /// <summary>Only then are times and bytes compared. Those of other trials can grow with the horizon.</summary>
    public static bool BothRecover(in StoredTrial one, in StoredTrial other) => ((one.Marks | other.Marks) & Marks.NotRecovered) == 0;

    /// <summary>Its own marks, and one for each time that is clearly longer than the other trial's.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly Marks MarksAgainst(in StoredTrial other)
    {
        if (!BothRecover(in this, in other))
        {
            return Marks;
        }

        var pause = Clearly.IsLonger(WithoutWritesS, other.WithoutWritesS) ? Marks.LongerPause : Marks.None;
        var recovery = Clearly.IsLonger(SlowestS, other.SlowestS) ? Marks.SlowerRecovery : Marks.None;
        return Marks | pause | recovery;
    }
}

/// <summary>One version's trials in consecutive stored scenarios.</summary>
internal readonly ref struct TrialColumn(ReadOnlySpan<StoredTrial> trials, ReadOnlySpan<ulong> hashes, int step)
{
    private readonly ReadOnlySpan<StoredTrial> _trials = trials;
    private readonly ReadOnlySpan<ulong> _hashes = hashes;

    public ref readonly StoredTrial this[int index] => ref _trials[index * step];

    /// <summary>The trial's <see cref="OutcomeHash"/>, if its part was loaded with hashes.</summary>
    public ulong HashAt(int index) => _hashes[index * step];
}
