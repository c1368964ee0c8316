using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Experiments;

/// <summary>Adds up the trials of an experiment. Besides the runner, only studies that pick or change single scenarios use it.</summary>
internal sealed class TrialTally
{
    private const int _medianPerMille = 500;

    private static readonly int _causeCount = (int)Enum.GetValues<Cause>().Max() + 1;

    private readonly bool _skipsBestEffort;
    private readonly Measure[] _means, _binned;
    private readonly MeanSums[] _sums;
    private readonly LogHistogram[] _histograms;
    private readonly int[] _reasons = new int[_causeCount];
    private readonly ExactP99? _slowestS;
    private readonly KeptTrials? _kept;
    private double _mostWalBytes;
    private bool _losesPrimary, _hasUnsettled;

    /// <summary>It takes at most as many trials as the experiment has scenarios.</summary>
    public TrialTally(Experiment experiment)
    {
        var (_, scenarios, measures) = experiment;
        _skipsBestEffort = scenarios.SkipsBestEffort;
        _means = [.. measures.Where(measure => measure.InTrial is not null)];
        _binned = [.. measures.Where(measure => measure.InHistogram is not null)];
        _sums = new MeanSums[_means.Length];
        _histograms = Array.ConvertAll(_binned, _ => new LogHistogram());
        _slowestS = measures.Contains(TrialMeasures.SlowestTail) ? new(scenarios.Count) : null;
        _kept = experiment.KeptPerTrial is { } kept ? new(_means, kept, scenarios.Count) : null;
    }

    public int Count { get; private set; }

    public static bool CanMerge(Experiment experiment) => experiment.KeptPerTrial is null;

    public void Add(FinishedTrial trial)
    {
        var isSkipped = _skipsBestEffort && trial.Durability == Durability.BestEffort;
        for (var index = 0; index < _means.Length; index++)
        {
            var value = isSkipped && _means[index].IsOfFailovers ? double.NaN : _means[index].InTrial!(trial);
            _sums[index].Add(value);
            _kept?.Set(index, value);
        }

        for (var index = 0; index < _binned.Length; index++)
        {
            var value = isSkipped && _binned[index].IsOfFailovers ? double.NaN : _binned[index].InHistogram!(trial);
            if (!double.IsNaN(value))
            {
                _histograms[index].AddEvery(1, [value]);
            }
        }

        _reasons[(int)trial.Outcome.Reason] += trial.Outcome.Rebuilds > 0 || trial.OutcomeKind == OutcomeKind.NotRecovered ? 1 : 0;
        _mostWalBytes = Math.Max(_mostWalBytes, trial.Outcome.WalPeakBytes);
        _losesPrimary |= !isSkipped && trial.Outcome.UnavailableS > 0;
        _hasUnsettled |= !trial.IsSettled;
        _slowestS?.Add(trial.SlowestRecoveryS);
        _kept?.Outcomes.Add(trial.OutcomeKind);
        Count++;
    }

    /// <summary>Adds the trials of a later block. See <see cref="CanMerge"/>.</summary>
    public TrialTally Merge(TrialTally later)
    {
        _sums.Zip(later._sums, (sums, more) => sums.Plus(more)).ToArray().CopyTo(_sums, 0);
        _reasons.Zip(later._reasons, (count, more) => count + more).ToArray().CopyTo(_reasons, 0);
        foreach (var (histogram, more) in _histograms.Zip(later._histograms))
        {
            histogram.Merge(more);
        }

        _slowestS?.Merge(later._slowestS!);
        _mostWalBytes = Math.Max(_mostWalBytes, later._mostWalBytes);
        _losesPrimary |= later._losesPrimary;
        _hasUnsettled |= later._hasUnsettled;
        Count += later.Count;
        return this;
    }

    public ExperimentResult Finish()
    {
        static Measured Read(Measure measure, LogHistogram values) => measure == TrialMeasures.CountedMean
            ? new(values.Mean, values.MeanInterval())
            : new(values.Quantile(_medianPerMille), values.QuantileInterval(_medianPerMille));
        List<Measure> measures = [.. _means, .. _binned];
        List<Measured> estimates = [.. _sums.Select(sums => sums.Mean), .. _binned.Zip(_histograms, Read)];
        if (_slowestS is not null)
        {
            measures.Add(TrialMeasures.SlowestTail);
            estimates.Add(_slowestS.Finish());
        }

        if (_kept?.RecoveryQuantiles() is var (median, tail))
        {
            measures.AddRange(Measure.Median, Measure.Tail);
            estimates.AddRange(median, tail);
        }

        return new(Count, [.. measures.Select(measure => measure.Id)], [.. estimates], _sums)
        {
            MostWalBytes = _mostWalBytes,
            LosesPrimary = _losesPrimary,
            HasUnsettled = _hasUnsettled,
            CommonestReason = _reasons.Max() == 0 ? null : (Cause)Array.IndexOf(_reasons, _reasons.Max()),
            Trials = _kept,
        };
    }
}
