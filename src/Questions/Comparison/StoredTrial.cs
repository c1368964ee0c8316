using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Comparison;

/// <summary>What <c>diff</c> keeps of a row. The catalogue of measures defines each value.</summary>
internal struct StoredTrial
{
    /// <summary><see cref="TrialValues.FirstOrNeverS"/>.</summary>
    public double RecoveryS;

    /// <summary><see cref="TrialValues.SlowestS"/>.</summary>
    public double SlowestS;
    public double WithoutWritesS;

    /// <summary>Single precision saves memory, and is enough for a comparison with a margin.</summary>
    public float LostEntries, ReturnedEntries;
    public int Rebuilds;

    /// <summary>The marks that need no second trial.</summary>
    public Marks Marks;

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

    private static bool HasGrown(double oldEntries, double entries) => Margins.IsMore(entries, oldEntries);
}

/// <summary>What <c>diff</c> keeps of one version's rows in a part.</summary>
internal sealed class VersionRows(long count)
{
    /// <summary>Several measures can be statistics of one value.</summary>
    private static readonly TrialValue[] _measured = [.. ComparedTotals.Measures.Select(measure => measure.Value!).Distinct()];

    public static int BytesPerTrial => Unsafe.SizeOf<StoredTrial>() + (_measured.Length * sizeof(double));

    public StoredTrial[] Trials { get; } = new StoredTrial[count];

    public Dictionary<TrialValue, double[]> Values { get; } = _measured.ToDictionary(value => value, _ => new double[count]);
}

/// <summary>One version's trials in consecutive stored scenarios.</summary>
internal readonly ref struct TrialColumn(VersionRows rows, int first, ReadOnlySpan<ulong> hashes, int step)
{
    private readonly ReadOnlySpan<StoredTrial> _trials = rows.Trials.AsSpan(first);
    private readonly ReadOnlySpan<ulong> _hashes = hashes;

    public ref readonly StoredTrial this[int index] => ref _trials[index];

    /// <summary>Each trial's value of one of <see cref="ComparedTotals.Measures"/>.</summary>
    public ReadOnlySpan<double> ValuesOf(Measure measure) => rows.Values[measure.Value!].AsSpan(first);

    /// <summary>The trial's <see cref="OutcomeHash"/>, if its part was loaded with hashes.</summary>
    public ulong HashAt(int index) => _hashes[index * step];
}
