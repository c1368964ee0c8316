using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using static WalSweep.Analysis.Trials.Margins;

namespace WalSweep.Analysis.Studies;

/// <summary>When one row of the answer's table is clearly better or worse than another on the same scenarios.</summary>
internal static class RowRules
{
    /// <summary>Far below one scenario's share. It only keeps rounding from deciding a gap of exactly a point.</summary>
    private const int _digitsOfShare = 9;

    /// <summary>A rarer harm is in the table, but would distract from the answer in a sentence.</summary>
    private const double _leastNotableShare = 0.01;

    /// <summary>A smaller value may give up this much of a gain, because the table rounds it away.</summary>
    private const double _negligibleGain = Point / 2;

    /// <summary>The worst first.</summary>
    public static Measure[] Harms { get; } = [Measure.Lost, Measure.NotRecovered, Measure.WriteStall, Measure.NoRebuild];

    public static Measure Time => Measure.RecoveryP99;

    /// <summary>Whether a share of a harm is worth a sentence. Any lost write is.</summary>
    public static bool IsNotable(Measure harm, double share) => harm == Measure.Lost ? share > 0 : share >= _leastNotableShare;

    /// <summary>By how much a row lowers the time, or the share of scenarios that have a harm. A cheap copy is none.</summary>
    public static double Gain(ExperimentResult row, ExperimentResult than, Measure measure)
    {
        var isNoHarm = measure == Measure.NoRebuild && CheapCopies.AreBetween(row, than);
        return isNoHarm ? 0 : Math.Round(than[measure] - row[measure], _digitsOfShare);
    }

    public static bool IsClear(ExperimentResult row, ExperimentResult than, Measure measure)
    {
        if (measure == Time)
        {
            return IsMuchShorter(row[Time], than[Time]);
        }

        var gain = Gain(row, than, measure);
        var isHalved = gain > 0 && row[measure] <= than[measure] / 2;
        var cutsLosses = measure == Measure.Lost && IsWorse(than, row, measure);
        return gain >= InTable.ClearGain || (isHalved && than[measure] >= InTable.LeastHarmToHalve) || cutsLosses;
    }

    /// <summary>Whether a number gets the table's mark.</summary>
    public static bool IsWorse(ExperimentResult row, ExperimentResult than, Measure measure)
    {
        if (measure == Time)
        {
            return IsLongerTail(row[Time], than[Time]);
        }

        return measure == Measure.Lost
            ? row.Against(than, measure) is { IsSignificant: true, IsGain: false }
            : Gain(than, row, measure) >= Point;
    }

    /// <summary>Whether the table shows a clearly worse number. Unlike <see cref="IsWorse"/>, it excuses no cheap copy.</summary>
    public static bool LooksWorse(ExperimentResult row, ExperimentResult than, Measure column)
    {
        if (column == Measure.PeakWal)
        {
            return IsHigherPeak(row[column], than[column]);
        }

        return column == Measure.NoRebuild ? row[column] - than[column] >= Point : IsWorse(row, than, column);
    }

    /// <summary>The worst harm that a helpful row clearly cuts, or else the time.</summary>
    public static Measure MainGain(ExperimentResult row, ExperimentResult than) =>
        Array.Find(Harms, harm => IsClear(row, than, harm)) ?? Time;

    public static bool CutsHarm(ExperimentResult row, ExperimentResult than) => Harms.Any(harm => IsClear(row, than, harm));

    /// <summary>Whether it clearly cuts lost writes, stranded replicas or write stalls.</summary>
    public static bool CutsSevereHarm(ExperimentResult row, ExperimentResult than) => Harms[..^1].Any(harm => IsClear(row, than, harm));

    public static bool Helps(ExperimentResult row, ExperimentResult than) => CutsHarm(row, than) || IsClear(row, than, Time);

    public static bool DoesHarm(ExperimentResult row, ExperimentResult than) => Harms.Append(Time).Any(harm => DoesHarm(row, than, harm));

    /// <summary>A slower recovery is a fair cost only for a severe harm. A rebuild matters only because it takes time.</summary>
    public static bool DoesHarm(ExperimentResult row, ExperimentResult than, Measure harm) =>
        harm == Time ? IsWorse(row, than, Time) && !CutsSevereHarm(row, than) : Worsens(row, than, harm);

    /// <summary>Whether it gains a point in any harm.</summary>
    public static bool AddsAPoint(ExperimentResult row, ExperimentResult than) => Harms.Any(harm => IsWorse(than, row, harm));

    /// <summary>The worst harm in which the two differ decides, or else a clear gain in time.</summary>
    public static bool IsBetter(ExperimentResult row, ExperimentResult than)
    {
        var deciding = Array.Find(Harms, harm => IsWorse(than, row, harm) || Worsens(row, than, harm));
        return deciding is null ? IsClear(row, than, Time) : row[deciding] < than[deciding];
    }

    /// <summary>Whether it comes within half a point of the best row, and loses no more writes.</summary>
    public static bool IsNearlyAsGood(ExperimentResult row, ExperimentResult best)
    {
        bool IsNear(Measure harm) => Gain(best, row, harm) <= (harm == Measure.Lost ? 0 : _negligibleGain);
        return Harms.All(IsNear) && !IsWorse(row, best, Time);
    }

    /// <summary>Even one scenario counts: they are the same on both sides, and no loss is too rare to stop.</summary>
    public static bool LosesLess(ExperimentResult row, ExperimentResult than) => row[Measure.Lost] < than[Measure.Lost];

    public static bool StrandsMore(ExperimentResult row, ExperimentResult than) =>
        Gain(than, row, Measure.NotRecovered) > InTable.MostNewlyStranded;

    /// <summary>Like <see cref="IsWorse"/>, but stranded replicas count below a point too.</summary>
    public static bool Worsens(ExperimentResult row, ExperimentResult than, Measure harm) =>
        IsWorse(row, than, harm) || (harm == Measure.NotRecovered && StrandsMore(row, than));
}
