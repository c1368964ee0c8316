using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Studies;

internal sealed class MapAxis(ParameterRange range, double? entryBytes)
{
    private readonly double _logRange = DeterministicMath.Log(range.Max / range.Min);

    internal ParameterDefinition Parameter => range.Parameter;

    internal Axis Axis { get; } = new Axis(
        range.Parameter.Column, range.Parameter.Key.Replace('_', ' '), MapPlan.UnitOf(range.Parameter.Unit),
        MapPlan.ScaleOf(range.Min, range.Max), range.Min, range.Max, 1).InEntriesOf(entryBytes);

    /// <summary>A value of a parameter as people read it.</summary>
    internal static string Text(double value, UnitKind unit, double? entryBytes = null) => unit switch
    {
        _ when entryBytes is { } bytes => NumberText.Value(value * bytes, AxisUnit.BytesPerSecond),
        _ when Units.IsWord(unit) => Units.Format(value, unit),
        UnitKind.ByteRate => NumberText.Value(value, AxisUnit.BytesPerSecond),
        _ => NumberText.Value(value, MapPlan.UnitOf(unit)),
    };

    /// <summary>The same for a cluster's parameter, which may be a multiple of another.</summary>
    internal static string TextOf(ParameterDefinition parameter, SpaceSpecs specs, ParameterDefinition[] varied)
    {
        string Shown(double value) => Text(value, parameter.Unit, MapPlan.EntryBytesOf(parameter, specs, varied));
        if (specs[parameter] is RelativeSpec { Ratio: ConstantSpec times } multiple)
        {
            var least = multiple.Least > 0 ? $" (at least {Shown(multiple.Least)})" : "";
            return $"{NumberText.Plain(times.Value)} × {multiple.BaseParameter.Key.Replace('_', ' ')}{least}";
        }

        return specs[parameter] is AutoSpec auto ? auto.Text.Replace('_', ' ') : Shown(specs.Support(parameter).Min);
    }

    internal double ValueAt(double fraction)
    {
        var value = Axis.Scale == AxisScale.Linear
            ? range.Min + (fraction * (range.Max - range.Min))
            : range.Min * DeterministicMath.Exp(fraction * _logRange);
        return Math.Clamp(Parameter.IsWhole ? Math.Round(value) : value, range.Min, range.Max);
    }

    /// <summary>A value near a place that is short to write, if there is one.</summary>
    internal double RoundValueAt(double fraction)
    {
        var round = Math.Clamp(OneCluster.Rounded(ValueAt(fraction), Parameter.Unit), range.Min, range.Max);
        return Math.Abs(Axis.FractionOf(round) - fraction) < 0.02 ? round : ValueAt(fraction);
    }

    internal string Words(double value) => $"{Axis.Label} {Text(value, Parameter.Unit, Axis.EntryBytes)}";
}
