using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Steps;

/// <summary>What <see cref="DesignTrials"/> keeps of a design's trials. Without trials, each measure is NaN.</summary>
internal sealed record DesignResult(MeanSums[] Sums, Measured[] Medians)
{
    /// <summary>Every mean and share that any part of a report asks for, so that all can use one result.</summary>
    private static readonly Measure[] _means = Measure.WithFileForms(
        [.. StepMeasures.All, .. Measure.OfTrials, StepMeasures.NeverResumes, Measure.Sent, Measure.HeldBack, Measure.Endless]);

    /// <summary>In the order of <see cref="PauseTimes.Medians"/>.</summary>
    private static readonly Measure[] _medians = [StepMeasures.WritePause, StepMeasures.ReadPause];

    public static DesignResult Empty { get; } = new(new MeanSums[_means.Length], new PauseTimes().Medians);

    internal int Scenarios => (int)SumsOf(Measure.NotRecovered).Count;

    /// <summary>NaN if most first recoveries never end, because the mean of the others would mislead.</summary>
    internal double MeanRecoveryS
    {
        get
        {
            var ended = SumsOf(Measure.Mean).Count;
            var endless = Math.Min(SumsOf(Measure.NotRecovered).Sum, Scenarios - ended);
            return endless > ended ? double.NaN : this[Measure.Mean];
        }
    }

    public double this[Measure measure] => Estimate(measure).Value;

    /// <summary>Keeps no trial, so any number of them fits in memory.</summary>
    public static MeanSums[] Summarise(IEnumerable<FinishedTrial> trials, bool skipsBestEffort, PauseTimes pauses)
    {
        var sums = new MeanSums[_means.Length];
        foreach (var trial in trials)
        {
            var isSkipped = skipsBestEffort && trial.Durability == Durability.BestEffort;
            if (!isSkipped)
            {
                pauses.Add(trial);
            }

            for (var index = 0; index < sums.Length; index++)
            {
                var measure = _means[index];
                sums[index].Add(isSkipped && measure.IsOfFailovers ? double.NaN : measure.InTrial!(trial));
            }
        }

        return sums;
    }

    public static MeanSums[] Merge(MeanSums[] some, MeanSums[] others) => [.. some.Zip(others, (one, other) => one.Plus(other))];

    /// <summary>NaN for a quantile of the recovery time.</summary>
    public Measured Estimate(Measure measure)
    {
        var median = Array.IndexOf(_medians, measure);
        return median >= 0 ? Medians[median] : SumsOf(measure).Mean;
    }

    /// <summary>Whether a mean leaves out trials that never settle.</summary>
    public bool Omits(Measure measure) => SumsOf(measure).Count < SumsOf(measure.InFiles).Count;

    /// <summary>For a share: the trials that have its event, and all that count for it.</summary>
    public (long Count, long Trials) CountOf(Measure share)
    {
        var sums = SumsOf(share);
        return ((long)sums.Sum, (long)sums.Count);
    }

    public Contrast Against(DesignResult rival, Measure measure)
    {
        if (measure.Statistic is not null)
        {
            return Contrast.OfEstimates(measure, Estimate(measure), rival.Estimate(measure));
        }

        var (count, trials) = CountOf(measure);
        return Contrast.OfCounts(measure, count, rival.CountOf(measure).Count, trials);
    }

    /// <summary>Measures that differ only in their words share a result.</summary>
    private MeanSums SumsOf(Measure measure) =>
        measure.InTrial is null ? default : Sums[Array.FindIndex(_means, known => known.InTrial == measure.InTrial)];
}
