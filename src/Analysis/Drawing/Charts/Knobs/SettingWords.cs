using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Texts about settings, their costs and their defaults, for figures and tables.</summary>
internal static class SettingWords
{
    internal const string TooFew = "too few scenarios";

    internal const string Default = "default";
    internal const string Defaults = "defaults";

    /// <summary>Shown if the sweep has too few scenarios with the defaults.</summary>
    internal const string DefaultsNotThere = "not in this sweep, or in too few scenarios";

    internal const string Efficiency = "One choice beats another if it is surely lower in one cost and surely no higher in any other.";

    /// <summary>A range of values, such as "retention bytes 54 MiB – 128 MiB".</summary>
    internal static string Setting(Knob knob, int setting) => $"{knob.Axis.Label} {AxisText.Range(knob.Axis, setting)}";

    /// <summary>A choice, such as "retention bytes 54 MiB – 128 MiB and max rounds 26.5 – 34".</summary>
    internal static string Setting(KnobPair pair, (int X, int Y) setting) =>
        DisplayText.Listed(pair.PartsOf(setting).Select(part => Setting(part.Knob, part.Setting)));

    internal static string Names(KnobPair pair) => DisplayText.Listed(pair.Knobs.Select(knob => knob.Axis.Label));

    /// <summary>The default of a setting, which may be computed from other parameters.</summary>
    internal static string DefaultOf(Knob knob) => double.IsNaN(knob.Default) ? "auto" : NumberText.Value(knob.Default, knob.Axis.Unit);

    internal static string DefaultsOf(KnobPair pair) =>
        $"{Defaults}: {DisplayText.Listed(pair.Knobs.Select(knob => $"{knob.Axis.Label} {DefaultOf(knob)}"))}";

    /// <summary>Whether another choice beats the defaults.</summary>
    internal static string StandingOf(DefaultsVerdict defaults) =>
        defaults.IsUndecided ? "undecided" : defaults.IsEfficient ? "efficient" : "beaten";

    /// <summary>The choice that might replace the defaults; null if there is none.</summary>
    internal static string? InsteadOf(KnobPair pair) => pair.Defaults is not { Instead: { } instead } defaults ? null
        : $"{(defaults.IsEfficient ? "nearest other efficient choice" : "nearest choice that beats the defaults")}: "
            + $"{Setting(pair, instead.Setting)}";

    internal static string Heading(SettingCost cost) => cost.Measure switch
    {
        CostMeasure.ByteSeconds => $"{cost.Label}, mean",
        CostMeasure.Share => cost.Label,
        _ => $"{cost.Label}, median",
    };

    internal static string Text(SettingCost cost, double value) => cost.Measure switch
    {
        CostMeasure.ByteSeconds => NumberText.ByteSeconds(value),
        CostMeasure.Share => NumberText.Percent(value),
        _ => double.IsPositiveInfinity(value) ? NumberText.Never : CellTimeText.Of(value),
    };

    /// <summary>The cost of a setting, with its interval if it has one.</summary>
    internal static string Text(SettingCost cost, SettingCosts costs)
    {
        var (value, band) = (cost.ValueIn(costs), cost.BandOf(costs));
        return double.IsNaN(value) ? Text(cost, value) : NumberText.WithInterval(value, band, number => Text(cost, number));
    }
}
