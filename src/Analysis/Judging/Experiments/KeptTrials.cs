using System.Numerics;
using System.Runtime.InteropServices;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Experiments;

/// <summary>What a paired test needs of each trial: its outcome, a bit for each share, and the values of the kept means.</summary>
internal sealed class KeptTrials(Measure[] measures, IReadOnlyList<Measure> kept, int capacity)
{
    private const int _bitsPerWord = 64;

    private readonly string[] _ids = Array.ConvertAll(measures, measure => measure.Id);
    private readonly List<double>?[] _values = Array.ConvertAll(measures, one => kept.Contains(one) ? new List<double>(capacity) : null);
    private readonly ulong[][] _bits =
        Array.ConvertAll(measures, measure => new ulong[measure.Statistic is null ? (capacity / _bitsPerWord) + 1 : 0]);

    /// <summary>Add a trial's outcome last, because that moves on to the next trial.</summary>
    public List<OutcomeKind> Outcomes { get; } = new(capacity);

    /// <summary>Sets the next trial's value of the measure with this index.</summary>
    public void Set(int index, double value)
    {
        _values[index]?.Add(value);
        if (value > 0 && _bits[index].Length > 0)
        {
            _bits[index][Outcomes.Count / _bitsPerWord] |= 1UL << (Outcomes.Count % _bitsPerWord);
        }
    }

    /// <summary>Null if the measure is not kept.</summary>
    public List<double>? ValuesOf(Measure measure) => _values.ElementAtOrDefault(Array.IndexOf(_ids, measure.Id));

    /// <summary>The index of the first trial that has a share's event; null if none has.</summary>
    public int? FirstWith(Measure share)
    {
        var bits = BitsOf(share);
        var word = bits.AsSpan().IndexOfAnyExcept(0UL);
        return word < 0 ? null : (_bitsPerWord * word) + BitOperations.TrailingZeroCount(bits[word]);
    }

    /// <summary>The scenarios that have a share's event on both sides.</summary>
    public int CountInBoth(KeptTrials rival, Measure share) =>
        BitsOf(share).Zip(rival.BitsOf(share), (word, rivalWord) => BitOperations.PopCount(word & rivalWord)).Sum();

    public bool IsSameIn(Measure measure, KeptTrials other) =>
        ValuesOf(measure)?.SequenceEqual(other.ValuesOf(measure)!) ?? BitsOf(measure).SequenceEqual(other.BitsOf(measure));

    public int CountLaterThan(KeptTrials rival)
    {
        var (ownS, rivalS) = (ValuesOf(Measure.Mean)!, rival.ValuesOf(Measure.Mean)!);
        return Enumerable.Range(0, Outcomes.Count).Count(index => Margins.IsLonger(TimeAt(ownS, index), rival.TimeAt(rivalS, index)));
    }

    /// <summary>They come from a histogram, as a sweep's do, so that both give the same number. Null if no times are kept.</summary>
    public (Measured Median, Measured Tail)? RecoveryQuantiles()
    {
        if (ValuesOf(Measure.Mean) is not { } recoveryS)
        {
            return null;
        }

        var times = new LogHistogram();
        times.AddEvery(1, CollectionsMarshal.AsSpan(recoveryS));
        var all = new AllRecoveries(times.Count, BitsOf(Measure.NotRecovered).Sum(BitOperations.PopCount), Outcomes.Count)
        {
            WithoutTime = Enumerable.Range(0, Outcomes.Count).Count(index => double.IsPositiveInfinity(TimeAt(recoveryS, index))),
        };
        Measured Quantile(int perMille) => new(all.Quantile(perMille, times), all.QuantileInterval(perMille, times));
        return (Quantile(perMille: 500), Quantile(perMille: 990));
    }

    private double TimeAt(List<double> recoveryS, int index) => Timings.TimeOf(recoveryS[index], Outcomes[index]);

    private ulong[] BitsOf(Measure share) => _bits[Array.IndexOf(_ids, share.Id)];
}

/// <summary>Two means and their difference, over the scenarios in which both sides have a value.</summary>
internal sealed record PairedMeans(Measured Own, Measured Rival, Measured Excess)
{
    public static PairedMeans Of(List<double> values, List<double> rivalValues)
    {
        MeanSums own = default, rival = default, excess = default;
        for (var index = 0; index < values.Count; index++)
        {
            if (double.IsFinite(values[index] + rivalValues[index]))
            {
                own.Add(values[index]);
                rival.Add(rivalValues[index]);
                excess.Add(values[index] - rivalValues[index]);
            }
        }

        return new(own.Mean, rival.Mean, excess.Mean);
    }
}
