using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Knobs;

/// <summary>The costs of one choice of values for one or two settings, under one version.</summary>
/// <param name="Trials">All trials.</param>
/// <param name="CaughtUp">Trials in which the replica caught up.</param>
/// <param name="NeedlessRebuilds">Trials that were rebuilt although catching up was faster.</param>
/// <param name="Aborted">
/// Trials in which any replica's catch-up or rebuild was given up, not because of a fault. Rows do not say which.
/// </param>
/// <param name="NotRecovered">Trials that ended without recovery.</param>
/// <param name="PinnedByteS">Mean WAL pinned beyond the checkpoint window, in byte·s; NaN without trials.</param>
/// <param name="PinnedBand">The mean's 95 % interval (<see cref="CellPinned.MeanIntervalByteS"/>); unbounded if nothing was pinned.</param>
/// <param name="RecoveryS">
/// Median first recovery, within <see cref="CellTimes.RelativeError"/>; NaN if no trial needed one. Unrecovered trials rank last, or a
/// choice would look fast when only easy recoveries succeed. If they are the majority, it is ∞.
/// </param>
/// <param name="RecoveryBand">The median's 95 % interval. An end is NaN if there are too few trials.</param>
internal readonly record struct SettingCosts(long Trials, long CaughtUp, long NeedlessRebuilds, long Aborted, long NotRecovered,
    double PinnedByteS, Interval PinnedBand, double RecoveryS, Interval RecoveryBand)
{
    /// <summary>Choices with fewer trials are neither drawn nor compared.</summary>
    public const int LeastTrials = Sample.Least;

    private const int _medianPerMille = 500, _tailPerMille = 990;

    /// <summary>Whether there are enough trials to draw and compare.</summary>
    public bool HasEnoughTrials => Trials >= LeastTrials;

    /// <summary>The 99th percentile of first recoveries, ranked as the median is.</summary>
    private Measured TailS { get; init; }

    private double Confidence { get; init; } = Interval.DefaultConfidence;

    /// <summary>One version's costs over distinct cells of a map.</summary>
    public static SettingCosts Of(MapCounts map, int protocolIndex, IReadOnlyList<(int X, int Y)> cells) =>
        Of(map, protocolIndex, cells, Interval.DefaultConfidence);

    internal static SettingCosts Of(MapCounts map, int protocolIndex, IReadOnlyList<(int X, int Y)> cells, double confidence)
    {
        var indexes = new int[cells.Count];
        long trials = 0, caughtUp = 0, notRecovered = 0, needlessRebuilds = 0, aborted = 0;
        for (var cell = 0; cell < cells.Count; cell++)
        {
            var (x, y) = cells[cell];
            var outcomes = map.Kinds.CellAt(protocolIndex, x, y);
            indexes[cell] = map.Cells.Of(protocolIndex, x, y);
            trials += outcomes.Total;
            caughtUp += outcomes.CaughtUp;
            notRecovered += outcomes.NotRecovered;
            needlessRebuilds += map.Kinds.NeedlessRebuildsAt(protocolIndex, x, y);
            aborted += map.Kinds.AbortedAt(protocolIndex, x, y);
        }

        Measured RecoveryQuantile(int perMille) => new(
            map.RecoveredS.Quantile(indexes, perMille, notRecovered),
            map.RecoveredS.QuantileInterval(indexes, perMille, notRecovered, confidence));

        var median = RecoveryQuantile(_medianPerMille);
        return new(
            Trials: trials,
            CaughtUp: caughtUp,
            NeedlessRebuilds: needlessRebuilds,
            Aborted: aborted,
            NotRecovered: notRecovered,
            PinnedByteS: map.Pinned.MeanByteS(indexes, trials),
            PinnedBand: map.Pinned.MeanIntervalByteS(indexes, trials, confidence),
            RecoveryS: median.Value,
            RecoveryBand: median.Interval)
        {
            TailS = RecoveryQuantile(_tailPerMille),
            Confidence = confidence,
        };
    }

    /// <summary>The verdict on ranges of settings, cheapest first. Each range has scenarios of its own, so nothing is paired.</summary>
    internal static Verdict Decide(IReadOnlyList<RangeCosts> ranges, Alternative? usual, List<Alternative>? eligible = null)
    {
        Measure[] measures = [Measure.NotRecovered, Measure.Median, Measure.Tail, Measure.CaughtUp];
        var values = ranges.ToDictionary(choice => choice.Range, choice => Array.ConvertAll(measures, choice.Costs.ValueOf));
        IEnumerable<Contrast> Compare(Alternative range, Alternative rival) =>
            measures.Select((measure, index) => Contrast.OfEstimates(measure, values[range][index], values[rival][index]));

        return new([.. ranges.Select(choice => choice.Range)], Compare, cheapestFirst: true, usual, eligible);
    }

    /// <summary>The value of one of the four measures that <see cref="Decide"/> compares.</summary>
    internal Measured ValueOf(Measure measure)
    {
        if (measure.Statistic is not null)
        {
            return measure == Measure.Median ? new(RecoveryS, RecoveryBand) : TailS;
        }

        var count = measure == Measure.NotRecovered ? NotRecovered : Trials - CaughtUp;
        return new((double)count / Trials, Proportion.Of(count, Trials, Confidence));
    }
}

/// <summary>Ranges of settings under the name that a verdict gives them, and their costs.</summary>
internal sealed record RangeCosts(Alternative Range, SettingCosts Costs);
