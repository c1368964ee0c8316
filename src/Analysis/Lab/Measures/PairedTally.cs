using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Measures;

/// <summary>
/// One measure under two designs on the same scenarios. It leaves out a scenario unless both sides have a value. Like a
/// <see cref="Tally"/>, it has groups, and no result depends on the order.
/// </summary>
internal sealed class PairedTally(Measure measure, int groups = 1)
{
    private const int _chunkLength = 256;

    private readonly Tally _one = new([measure], groups), _other = new([measure], groups);
    private readonly Differences[] _differences = new Differences[groups];

    public Sums One => _one[measure];

    public Sums Other => _other[measure];

    public ref readonly Differences this[int group] => ref _differences[group];

    /// <summary>Without <paramref name="groupOfEach"/>, all go to the first group. A negative group leaves a scenario out.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<double> one, ReadOnlySpan<double> other, ReadOnlySpan<int> groupOfEach = default)
    {
        Span<int> chunk = stackalloc int[_chunkLength];
        for (var first = 0; first < one.Length; first += _chunkLength)
        {
            var kept = chunk[..Math.Min(_chunkLength, one.Length - first)];
            for (int index = 0, scenario = first; index < kept.Length; index++, scenario++)
            {
                var group = groupOfEach.IsEmpty ? 0 : groupOfEach[scenario];
                kept[index] = double.IsNaN(one[scenario] + other[scenario]) ? -1 : group;
            }

            One.Add(one.Slice(first, kept.Length), kept);
            Other.Add(other.Slice(first, kept.Length), kept);
            AddDifferences(one[first..], other[first..], kept);
        }
    }

    /// <summary>Adds all groups of a tally of the same shape.</summary>
    public void Merge(PairedTally more)
    {
        for (var group = 0; group < groups; group++)
        {
            Merge(group, more, group);
        }
    }

    /// <summary>A tally with a single group, which has the scenarios of all.</summary>
    public PairedTally Combine()
    {
        var combined = new PairedTally(measure);
        for (var group = 0; group < groups; group++)
        {
            combined.Merge(0, this, group);
        }

        return combined;
    }

    /// <summary>For a share or a mean: one side minus the other. A mean covers the scenarios in which neither is never.</summary>
    public Measured ExcessOf(int group = 0)
    {
        var found = _differences[group];
        if (measure.IsShare)
        {
            var share = (double)(found.OnlyOne - found.OnlyOther) / One.Trials[group];
            return new(share, McNemar.Difference(found.OnlyOne, found.OnlyOther, One.Trials[group]));
        }

        return found.Finite.Estimate(measure.StepsPerUnit);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddDifferences(ReadOnlySpan<double> one, ReadOnlySpan<double> other, ReadOnlySpan<int> kept)
    {
        var (steps, isMean) = (measure.StepsPerUnit, measure.Statistic == Statistic.Mean);
        var leastCounted = measure.IsShare ? 1 : long.MaxValue / steps;
        for (var index = 0; index < kept.Length; index++)
        {
            if (kept[index] < 0)
            {
                continue;
            }

            ref var found = ref _differences[kept[index]];
            var (countsOne, countsOther) = (one[index] >= leastCounted, other[index] >= leastCounted);
            found.OnlyOne += countsOne & !countsOther ? 1 : 0;
            found.OnlyOther += countsOther & !countsOne ? 1 : 0;
            if (isMean)
            {
                found.Longer += Margins.IsLonger(one[index], other[index]) ? 1 : 0;
                found.Shorter += Margins.IsLonger(other[index], one[index]) ? 1 : 0;
                if (!countsOne & !countsOther)
                {
                    found.Finite.Add(double.ConvertToIntegerNative<long>(Math.Round((one[index] - other[index]) * steps)));
                }
            }
        }
    }

    private void Merge(int group, PairedTally more, int from)
    {
        One.Merge(group, more.One, from);
        Other.Merge(group, more.Other, from);
        _differences[group].Merge(in more._differences[from]);
    }
}

/// <summary>How the two sides of a <see cref="PairedTally"/> differ, scenario by scenario.</summary>
internal struct Differences
{
    /// <summary>The scenarios that are in the <see cref="Total.Count"/> of only one side.</summary>
    public long OnlyOne, OnlyOther;

    /// <summary>For a mean of times: the scenarios in which the first side takes clearly longer, or clearly less time.</summary>
    public long Longer, Shorter;

    /// <summary>For a mean: the finite differences, in the measure's steps.</summary>
    public ExactSum Finite;

    public void Merge(in Differences more)
    {
        OnlyOne += more.OnlyOne;
        OnlyOther += more.OnlyOther;
        Longer += more.Longer;
        Shorter += more.Shorter;
        Finite.Merge(more.Finite);
    }
}
