using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Steps;

/// <summary>One measure of a design. The sums are empty for a quantile.</summary>
internal readonly record struct MeasureResult(Measured Estimate, MeanSums Sums);

/// <summary>What <see cref="DesignTrials"/> keeps of a design's trials. Without trials, each measure is NaN.</summary>
internal sealed class DesignResult(MeasureResult[] results)
{
    /// <summary>Every mean and share that any part of a report asks for, so that all can use one result.</summary>
    public static List<Measure> Means { get; } = [.. StepMeasures.All.Union(Measure.OfTrials), Measure.Sent, Measure.HeldBack];

    private static List<Measure> Measures { get; } = [.. Means, Measure.Tail];

    public static DesignResult Empty { get; } = new(ForEachMeasure(_ => new MeasureResult(default(MeanSums).Mean, default)));

    public int Scenarios => (int)ResultFor(Measure.NotRecovered).Sums.Count;

    public double this[Measure measure] => Estimate(measure).Value;

    public static MeasureResult[] Summarise(TrialSample sample) =>
        ForEachMeasure(measure => new MeasureResult(sample[measure], measure == Measure.Tail ? default : sample.SumsOf(measure)));

    public Measured Estimate(Measure measure) => ResultFor(measure).Estimate;

    /// <summary>For a share: the trials that have its event, and all that count for it.</summary>
    public (long Count, long Trials) CountOf(Measure share)
    {
        var sums = ResultFor(share).Sums;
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

    private static MeasureResult[] ForEachMeasure(Func<Measure, MeasureResult> resultOf)
    {
        var all = new MeasureResult[Measures.Count];
        for (var index = 0; index < all.Length; index++)
        {
            all[index] = resultOf(Measures[index]);
        }

        return all;
    }

    /// <summary>Measures that differ only in their words share a result.</summary>
    private MeasureResult ResultFor(Measure measure)
    {
        var index = measure.InTrial is null ? Measures.IndexOf(measure) : Measures.FindIndex(known => known.InTrial == measure.InTrial);
        return results[index];
    }
}
