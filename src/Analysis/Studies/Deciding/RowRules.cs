using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Weighs what the judge (<see cref="Contrast"/>) says of each harm, for two rows on the same scenarios.</summary>
internal static class RowRules
{
    /// <summary>A smaller value may give up this much of a gain, because the table rounds it away.</summary>
    private const double _negligibleGain = Margins.Point / 2;

    /// <summary>The worst first.</summary>
    public static Measure[] Harms { get; } = [Measure.Lost, Measure.NotRecovered, Measure.WriteStall, Measure.NoRebuild];

    /// <summary>Those that are worse than a slow recovery. A rebuild matters only because it takes time.</summary>
    public static Measure[] SevereHarms { get; } = Harms[..^1];

    public static Measure Time => Measure.RecoveryP99;

    /// <summary>Whether a share of a harm is worth a sentence. Any lost write is.</summary>
    public static bool IsNotable(Measure harm, double share) => harm == Measure.Lost ? share > 0 : share >= Margins.Point;

    /// <summary>Whether a number gets the table's mark, and counts against a change.</summary>
    public static bool IsWorse(ExperimentResult row, ExperimentResult than, Measure measure) =>
        !IsCheapCopy(row, than, measure) && row.Against(than, measure).MayBeWorse;

    /// <summary>Whether a gain is worth acting on. It must be large, except in lost writes.</summary>
    public static bool IsClear(ExperimentResult row, ExperimentResult than, Measure measure) =>
        Gains(row, than, measure) && (measure == Measure.Lost || row.Against(than, measure).IsLarge);

    /// <summary>The worst harm that a helpful row clearly cuts, or else the time.</summary>
    public static Measure MainGain(ExperimentResult row, ExperimentResult than) =>
        Array.Find(Harms, harm => IsClear(row, than, harm)) ?? Time;

    public static bool CutsHarm(ExperimentResult row, ExperimentResult than) => Harms.Any(harm => IsClear(row, than, harm));

    public static bool CutsSevereHarm(ExperimentResult row, ExperimentResult than) => SevereHarms.Any(harm => IsClear(row, than, harm));

    public static bool Helps(ExperimentResult row, ExperimentResult than) => CutsHarm(row, than) || IsClear(row, than, Time);

    public static bool DoesHarm(ExperimentResult row, ExperimentResult than) => Harms.Append(Time).Any(harm => DoesHarm(row, than, harm));

    /// <summary>A slower recovery is a fair cost only for a severe harm.</summary>
    public static bool DoesHarm(ExperimentResult row, ExperimentResult than, Measure harm) =>
        IsWorse(row, than, harm) && !(harm == Time && CutsSevereHarm(row, than));

    /// <summary>Whether it lowers any harm, even if not by much.</summary>
    public static bool LowersHarm(ExperimentResult row, ExperimentResult than) => Harms.Any(harm => Gains(row, than, harm));

    /// <summary>The worst harm in which the two differ decides, or else a clear gain in time.</summary>
    public static bool IsBetter(ExperimentResult row, ExperimentResult than)
    {
        var deciding = Array.Find(Harms, harm => Gains(row, than, harm) || IsWorse(row, than, harm));
        return deciding is null ? IsClear(row, than, Time) : row[deciding] < than[deciding];
    }

    /// <summary>Whether it comes within half a point of the best row, and loses no more writes.</summary>
    public static bool IsNearlyAsGood(ExperimentResult row, ExperimentResult best)
    {
        bool IsNear(Measure harm) => IsCheapCopy(row, best, harm) || row[harm] <= best[harm] + (harm == Measure.Lost ? 0 : _negligibleGain);
        return Harms.All(IsNear) && !IsWorse(row, best, Time);
    }

    /// <summary>Even one scenario counts: they are the same on both sides, and no loss is too rare to stop.</summary>
    public static bool LosesLess(ExperimentResult row, ExperimentResult than) => row[Measure.Lost] < than[Measure.Lost];

    /// <summary>Any change moves a few losses by chance, so fewer of those must be significant.</summary>
    private static bool Gains(ExperimentResult row, ExperimentResult than, Measure measure) =>
        measure == Measure.Lost ? row.Against(than, measure).Standing == Standing.Better : IsWorse(than, row, measure);

    private static bool IsCheapCopy(ExperimentResult row, ExperimentResult than, Measure measure) =>
        measure == Measure.NoRebuild && CheapCopies.AreBetween(row, than);
}
