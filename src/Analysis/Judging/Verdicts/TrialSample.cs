using System.Numerics;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Verdicts;

/// <summary>Every measure of one design in some scenarios. Two samples of the same scenarios are compared trial by trial.</summary>
/// <param name="scenarios">How many trials will be added.</param>
/// <param name="skipsBestEffort">Whether the measures of failovers leave out best effort, which promises nothing.</param>
/// <param name="further">Measures besides <see cref="Measure.All"/>.</param>
internal sealed class TrialSample(int scenarios, bool skipsBestEffort, params Measure[] further)
{
    private const int _bitsPerWord = 64;

    /// <summary>About half of a 95 % interval, in standard errors.</summary>
    private const int _standardErrors = 2;

    private readonly Column[] _columns =
        [.. Measure.WithFileForms([.. Measure.OfTrials, .. further]).Select(measure => new Column(measure, scenarios))];

    private readonly Fate[] _fates = new Fate[scenarios];
    private readonly float[] _blockedS = new float[scenarios];
    private readonly bool[] _isSettled = new bool[scenarios];
    private (Measured Median, Measured Tail)? _quantiles;
    private int _added;

    /// <summary>Each scenario's first recovery time, or NaN.</summary>
    public double[] RecoveryS { get; } = new double[scenarios];

    private (Measured Median, Measured Tail) Quantiles => _quantiles ??= FindQuantiles();

    public Measured this[Measure measure] => measure switch
    {
        _ when measure == Measure.Median => Quantiles.Median,
        _ when measure == Measure.Tail => Quantiles.Tail,
        _ => ColumnOf(measure).Sums.Mean,
    };

    /// <summary>Adds as many trials as the sample has scenarios.</summary>
    public TrialSample Fill(IEnumerable<FinishedTrial> trials)
    {
        foreach (var trial in trials)
        {
            Add(trial);
        }

        return this;
    }

    public void Add(FinishedTrial trial)
    {
        var isSkipped = skipsBestEffort && trial.Durability == Durability.BestEffort;
        foreach (var column in _columns)
        {
            if (!(isSkipped && column.IsOfFailovers))
            {
                column.Add(_added, column.InTrial(trial));
            }
        }

        _fates[_added] = trial.Fate;
        RecoveryS[_added] = trial.Outcome.RecoveryS;
        _blockedS[_added] = (float)trial.Outcome.BlockedS;
        _isSettled[_added] = trial.IsSettled;
        _added++;
    }

    public double ShareOf(params Fate[] fates) => (double)_fates.Count(fates.Contains) / scenarios;

    /// <summary>The trials that have a share's event, and all that count for it.</summary>
    public (long Count, long Trials) CountOf(Measure share)
    {
        var sums = SumsOf(share);
        return ((long)sums.Sum, (long)sums.Count);
    }

    public MeanSums SumsOf(Measure measure) => ColumnOf(measure).Sums;

    /// <summary>The index of the first trial that has a share's event; null if none has.</summary>
    public int? FirstWith(Measure share)
    {
        var bits = ColumnOf(share).Bits;
        var word = bits.AsSpan().IndexOfAnyExcept(0UL);
        return word < 0 ? null : (_bitsPerWord * word) + BitOperations.TrailingZeroCount(bits[word]);
    }

    /// <summary>Whether every scenario went the same way. The WAL that was kept may differ.</summary>
    public bool IsSameAs(TrialSample other) =>
        _fates.SequenceEqual(other._fates)
        && RecoveryS.SequenceEqual(other.RecoveryS)
        && _blockedS.SequenceEqual(other._blockedS)
        && HasSameFailoversAs(other);

    public bool HasSameFailoversAs(TrialSample other)
    {
        foreach (var (column, otherColumn) in _columns.Zip(other._columns))
        {
            if (column.IsOfFailovers && !column.IsSameAs(otherColumn))
            {
                return false;
            }
        }

        return true;
    }

    public Contrast Against(TrialSample rival, Measure measure)
    {
        if (measure == Measure.Later)
        {
            return Contrast.OfCounts(measure, CountLaterThan(rival), rival.CountLaterThan(this), scenarios);
        }

        if (measure.Statistic is null)
        {
            var (count, trials) = CountOf(measure);
            return Contrast.OfCounts(measure, count, rival.CountOf(measure).Count, trials, CountInBoth(rival, measure));
        }

        Interval? paired = IsKeptPerTrial(measure) ? ExcessOver(rival, measure).Interval : null;
        return Contrast.OfEstimates(measure, this[measure], rival[measure], paired) with
        { OmitsTrials = Omits(measure) || rival.Omits(measure) };
    }

    /// <summary>The mean difference in recovery time or blocked time, in the scenarios where both have one.</summary>
    public Measured ExcessOver(TrialSample rival, Measure measure)
    {
        var sums = default(MeanSums);
        var isBlocked = measure == Measure.Blocked;
        for (var index = 0; index < scenarios; index++)
        {
            sums.Add(isBlocked ? BlockedAt(index) - rival.BlockedAt(index) : RecoveryS[index] - rival.RecoveryS[index]);
        }

        return sums.Mean;
    }

    /// <summary>Both mean recovery times, over the scenarios in which both have one.</summary>
    public (double Own, double Rival) MeansWhereBothRecover(TrialSample rival)
    {
        var sumS = 0.0;
        var rivalSumS = 0.0;
        var count = 0;
        for (var index = 0; index < scenarios; index++)
        {
            var bothRecover = double.IsFinite(RecoveryS[index] + rival.RecoveryS[index]);
            if (bothRecover)
            {
                sumS += RecoveryS[index];
                rivalSumS += rival.RecoveryS[index];
                count++;
            }
        }

        return (sumS / count, rivalSumS / count);
    }

    /// <summary>Both mean times with blocked writes, over the scenarios in which both trials settle.</summary>
    public (double Own, double Rival) BlockedWhereBothSettle(TrialSample rival)
    {
        MeanSums own = default, other = default;
        for (var index = 0; index < scenarios; index++)
        {
            if (_isSettled[index] && rival._isSettled[index])
            {
                own.Add(_blockedS[index]);
                other.Add(rival._blockedS[index]);
            }
        }

        return (own.Mean.Value, other.Mean.Value);
    }

    /// <summary>How far chance can move the difference from a rival: about half of its 95 % interval.</summary>
    public double ErrorAgainst(TrialSample rival, Measure measure)
    {
        if (measure.Statistic is null)
        {
            var inOnlyOne = CountOf(measure).Count + rival.CountOf(measure).Count - (2 * CountInBoth(rival, measure));
            return _standardErrors * Math.Sqrt(inOnlyOne) / scenarios;
        }

        var error = IsKeptPerTrial(measure) ? ExcessOver(rival, measure).Interval.HalfWidth : UnpairedError(this[measure], rival[measure]);
        return double.IsNaN(error) ? 0 : error;
    }

    /// <summary>Whether a sample keeps each trial's time, so that two samples can be compared in pairs.</summary>
    private static bool IsKeptPerTrial(Measure measure) => measure == Measure.Mean || measure == Measure.Blocked;

    private static double UnpairedError(Measured estimate, Measured rival)
    {
        // Values that are close come from nearly the same trials, so most of their errors cancel.
        var largerError = Math.Max(estimate.Interval.HalfWidth, rival.Interval.HalfWidth);
        return Math.Min(largerError, Math.Abs(estimate.Value - rival.Value));
    }

    /// <summary>The trials that have a share's event in both samples.</summary>
    private int CountInBoth(TrialSample rival, Measure share) => ColumnOf(share).SharedWith(rival.ColumnOf(share));

    private Column ColumnOf(Measure measure) => Array.Find(_columns, column => column.InTrial == measure.InTrial)
        ?? throw new ArgumentException($"a sample does not measure {measure.Name}", nameof(measure));

    private bool Omits(Measure measure) => measure.InTrial is not null && SumsOf(measure).Count < SumsOf(measure.InFiles).Count;

    private double BlockedAt(int index) => _isSettled[index] ? _blockedS[index] : double.NaN;

    private double TimeAt(int index) => Timings.TimeOf(RecoveryS[index], _fates[index]);

    private int CountLaterThan(TrialSample rival)
    {
        var count = 0;
        for (var index = 0; index < scenarios; index++)
        {
            count += Clearly.IsLonger(TimeAt(index), rival.TimeAt(index)) ? 1 : 0;
        }

        return count;
    }

    /// <summary>The quantiles come from a histogram, as a sweep's do, so that both give the same number.</summary>
    private (Measured Median, Measured Tail) FindQuantiles()
    {
        var times = new LogHistogram();
        times.AddEvery(1, RecoveryS);
        var all = new AllRecoveries(times.Count, CountOf(Measure.NotRecovered).Count, scenarios)
        {
            WithoutTime = Enumerable.Range(0, scenarios).Count(index => double.IsPositiveInfinity(TimeAt(index))),
        };
        Measured Quantile(int perMille) => new(all.Quantile(perMille, times), all.QuantileInterval(perMille, times));
        return (Quantile(perMille: 500), Quantile(perMille: 990));
    }

    /// <summary>The sums of one measure. A share also has a bit for each trial.</summary>
    private sealed class Column(Measure measure, int scenarios)
    {
        private MeanSums _sums;

        public Func<FinishedTrial, double> InTrial { get; } = measure.InTrial!;

        public bool IsOfFailovers { get; } = measure.IsOfFailovers;

        public ulong[] Bits { get; } = new ulong[measure.Statistic is null ? (scenarios + _bitsPerWord - 1) / _bitsPerWord : 0];

        public MeanSums Sums => _sums;

        public void Add(int index, double value)
        {
            _sums.Add(value);
            if (Bits.Length > 0 && value > 0)
            {
                Bits[index / _bitsPerWord] |= 1UL << (index % _bitsPerWord);
            }
        }

        public bool IsSameAs(Column other) => Sums == other.Sums && Bits.SequenceEqual(other.Bits);

        public int SharedWith(Column other) => Bits.Zip(other.Bits, (word, otherWord) => BitOperations.PopCount(word & otherWord)).Sum();
    }
}
