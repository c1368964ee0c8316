using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>A candidate for a <see cref="SettingChoice"/>: a range of values for each of one or two settings, and its costs.</summary>
internal sealed class SettingRanges(List<(Knob Knob, int Range)> parts, SettingCosts costs)
{
    internal List<(Knob Knob, int Range)> Parts => parts;

    internal List<ParameterDefinition> Definitions => parts.ConvertAll(part => part.Knob.Definition);

    internal SettingCosts Costs => costs;

    /// <summary>How a <see cref="Verdict"/> refers to this candidate.</summary>
    internal Alternative Name => new(
        string.Join(',', parts.Select(part => part.Knob.NameOf(part.Range))),
        string.Join(", ", parts.Select(part => AxisText.Range(part.Knob.Axis, part.Range))));

    /// <summary>The names of the settings, without their values.</summary>
    internal string Settings => DisplayText.Listed(parts.Select(part => SettingNames.Of(part.Knob.Definition)));

    /// <summary>False if each setting has a single value.</summary>
    internal bool IsRange => parts.Select(part => part.Knob.Axis.RangeOf(part.Range)).Any(range => range.From < range.To);

    /// <summary>Empty for a range, which names no value to set.</summary>
    internal List<SettingChange> SettingChanges =>
        IsRange ? [] : parts.ConvertAll(part => new SettingChange(part.Knob.Definition, part.Knob.Axis.RangeOf(part.Range).From));

    internal bool IsDefault => parts.TrueForAll(part => part.Range == part.Knob.DefaultSetting);

    /// <summary>How many times larger or smaller a change's value is than the range of its setting; 1 inside it.</summary>
    internal double FactorTo(SettingChange change)
    {
        var (knob, range) = parts.Find(part => part.Knob.Definition == change.Setting);
        var (from, to) = knob.Axis.RangeOf(range);
        if (change.Value < from)
        {
            return from / change.Value;
        }

        return change.Value > to ? change.Value / to : 1;
    }

    internal bool HasRetentionAbove(double bytes) =>
        parts.Exists(part => part.Knob.IsRetention && part.Knob.Axis.RangeOf(part.Range).From > bytes);

    internal bool Contains(ScenarioParameters scenario)
    {
        foreach (var (knob, range) in parts)
        {
            var value = knob.Definition.Field!.Value.Get(ref scenario);
            if (knob.Axis.CellOf(value) != range)
            {
                return false;
            }
        }

        return true;
    }
}
