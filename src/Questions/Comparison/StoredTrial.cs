using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;

namespace WalSweep.Questions.Comparison;

/// <summary>What <c>diff</c> keeps of a row. The catalogue of measures defines each value.</summary>
internal struct StoredTrial
{
    /// <summary><see cref="Analysis.Measures.TrialValues.FirstOrNeverS"/>.</summary>
    public double RecoveryS;

    /// <summary><see cref="Analysis.Measures.TrialValues.SlowestS"/>.</summary>
    public double SlowestS;
    public double WithoutWritesS;
    public double SentBytes;
    public double WalPeakBytes;

    /// <summary>Single precision saves memory, and is enough for a comparison with a margin.</summary>
    public float LostEntries, ReturnedEntries;
    public int Rebuilds;

    /// <summary>The marks that need no second trial.</summary>
    public Marks Marks;
    public bool HasRebuild, HasFailover;

    /// <summary>If so, <see cref="WithoutWritesS"/> is only a lower bound, so no other pause counts as longer.</summary>
    public bool MayBeStuck;

    /// <summary>Multiplying avoids a branch that the CPU cannot predict.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Marks If(bool applies, Marks mark) => (Marks)((applies ? 1 : 0) * (int)mark);

    /// <summary>Only then are recoveries and bytes compared. Those of other trials can grow with the horizon.</summary>
    public static bool BothRecover(in StoredTrial one, in StoredTrial other) => ((one.Marks | other.Marks) & Marks.NotRecovered) == 0;

    /// <summary>Its own marks, and one for each time that is clearly longer than the other trial's.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly Marks MarksAgainst(in StoredTrial other)
    {
        var pause = If(!other.MayBeStuck & Margins.IsLonger(WithoutWritesS, other.WithoutWritesS), Marks.LongerPause);
        var recovery = If(BothRecover(in this, in other) & Margins.IsLonger(SlowestS, other.SlowestS), Marks.SlowerRecovery);
        return Marks | pause | recovery;
    }

    /// <summary>The harms that have grown since the old trial, although their marks are not new.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly Marks GrownSince(in StoredTrial old)
    {
        var lost = If(HasGrown(old.LostEntries, LostEntries), Marks.LostWrites);
        var returned = If(HasGrown(old.ReturnedEntries, ReturnedEntries), Marks.ReturnedWrites);
        var rebuildsMore = (Rebuilds > old.Rebuilds) & BothRecover(in this, in old);
        var rebuilt = If(rebuildsMore & !Margins.IsLonger(old.SlowestS, SlowestS), Marks.Rebuilt);
        var gained = Marks & ~old.Marks;
        return (lost | returned | rebuilt) & ~gained;
    }

    private static bool HasGrown(double oldEntries, double entries) => Margins.IsMoreOften(entries, oldEntries);
}

/// <summary>One version's trials in consecutive stored scenarios.</summary>
internal readonly ref struct TrialColumn(ReadOnlySpan<StoredTrial> trials, ReadOnlySpan<ulong> hashes, int step)
{
    private readonly ReadOnlySpan<StoredTrial> _trials = trials;
    private readonly ReadOnlySpan<ulong> _hashes = hashes;

    public ref readonly StoredTrial this[int index] => ref _trials[index];

    /// <summary>The trial's <see cref="OutcomeHash"/>, if its part was loaded with hashes.</summary>
    public ulong HashAt(int index) => _hashes[index * step];
}
