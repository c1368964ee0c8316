using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

internal static class SettingTables
{
    /// <summary>Shares come first, beside the number of scenarios that they refer to.</summary>
    private static readonly SettingCost[] _sharesFirst = [.. SettingCost.All.OrderBy(cost => cost.Measure == CostMeasure.Share ? 0 : 1)];

    internal static ReportTable Settings(SweepConfig config, IReadOnlyList<KnobSettings> knobs) =>
        new EstimateColumns<SettingValue>
        {
            { "knob", "setting", ColumnRole.Key, line => NameOf(line.Knob) },
            { "protocol", "version", ColumnRole.Key, line => EstimateCell.Of(line.Version) },
            { "from", "from", line => From(line.Knob.Axis, line.Setting) },
            { "to", "to", line => To(line.Knob.Axis, line.Setting) },
            { "has_default", "default", ColumnRole.Remark, line => Mark(line.IsDefault) },
            { new("scenarios", "scenarios") { BeginsGroup = true }, line => EstimateCell.Count(line.Costs.Trials) },
            SettingValue.CostColumns<SettingValue>(_sharesFirst, line => line.Costs),
        }.Of(SettingValue.All(knobs, config.Protocols), line => line.Version).ToReport("knobs", "Costs by setting");

    /// <summary>The efficient choices for each pair of settings and each version.</summary>
    internal static ReportTable Efficient(SweepConfig config, IReadOnlyList<MapCounts> maps) =>
        new EstimateColumns<ChoiceLine>
        {
            Names<ChoiceLine>(line => line.Pair, hasSecond: true),
            { "protocol", "version", ColumnRole.Key, line => EstimateCell.Of(line.Version) },
            Ranges<ChoiceLine>("", isShown: true, line => (line.Pair, line.Setting)),
            { "has_defaults", "defaults", ColumnRole.Remark, line => Mark(line.Pair.Defaults?.Setting == line.Setting) },
            { new("scenarios", "scenarios") { BeginsGroup = true }, line => EstimateCell.Count(line.Pair.At(line.Setting).Trials) },
            SettingValue.CostColumns<ChoiceLine>(_sharesFirst, line => line.Pair.At(line.Setting)),
        }.Of(EfficientLines(config, maps), line => line.Version).ToReport("knobs-frontier", "Efficient choices of two settings") with
        { IsFileOnly = true };

    /// <summary>For each pair of settings: whether the defaults are efficient, and the nearest alternative.</summary>
    internal static ReportTable Defaults(ProtocolVersion version, IReadOnlyList<KnobPair> pairs) => new EstimateColumns<KnobPair>
    {
        Names<KnobPair>(pair => pair, pairs.Any(pair => pair.Knobs.Count > 1)),
        { "efficient", "efficient", ColumnRole.Remark, pair => Verdict(pair.Defaults!) },
        SettingValue.CostColumns<KnobPair>(SettingCost.All, pair => pair.At(pair.Defaults!.Setting), beginsGroup: true),
        {
            new("nearest", "alternative", ColumnRole.Remark) { BeginsGroup = true },
            pair => InsteadOf(pair) is { } instead ? NameOf(pair, instead) : new("none")
        },
        Ranges<KnobPair>("nearest_", isShown: false, pair => (pair, InsteadOf(pair))),
        SettingValue.CostColumns<KnobPair>(
            SettingCost.All, pair => InsteadOf(pair) is { } instead ? pair.At(instead) : null, "nearest_", beginsGroup: true),
    }.Of(pairs.Where(pair => pair.Defaults is not null), _ => version)
        .ToReport("knobs-defaults", $"Costs of {version.Label}'s default settings, then of the nearest alternative");

    private static IEnumerable<ChoiceLine> EfficientLines(SweepConfig config, IReadOnlyList<MapCounts> maps)
    {
        foreach (var map in maps)
        {
            for (var version = 0; version < config.Protocols.Count; version++)
            {
                var pair = KnobPair.Of(map, version);
                foreach (var setting in pair.Efficient)
                {
                    yield return new(pair, config.Protocols[version], setting);
                }
            }
        }
    }

    private static (int X, int Y)? InsteadOf(KnobPair pair) => pair.Defaults?.Instead?.Setting;

    private static EstimateCell NameOf(KnobPair pair, (int X, int Y) setting) =>
        EstimateCell.Of(string.Join(", ", pair.PartsOf(setting).Select(part => AxisText.Range(part.Knob.Axis, part.Setting))));

    private static EstimateCell NameOf(Knob knob) => EstimateCell.Of(knob.Axis.Label, knob.Axis.Column);

    private static EstimateCell Verdict(DefaultsVerdict defaults) =>
        EstimateCell.Of(defaults.IsUndecided ? "undecided" : defaults.IsEfficient ? "yes" : "no", defaults.IsEfficient ? "true" : "false");

    private static EstimateCell Mark(bool isDefault) => EstimateCell.Of(isDefault ? "◀" : "", isDefault ? "true" : "false");

    private static EstimateCell From(Axis axis, int range) => ValueOn(axis, axis.RangeOf(range).From);

    private static EstimateCell To(Axis axis, int range) => ValueOn(axis, axis.RangeOf(range).To);

    private static EstimateCell ValueOn(Axis axis, double value) => new(NumberText.Value(value, axis.Unit), value);

    /// <summary>The names of both settings; a setting that varies alone leaves the second empty.</summary>
    private static EstimateColumns<TRow> Names<TRow>(Func<TRow, KnobPair> pairOf, bool hasSecond)
        where TRow : class
    {
        EstimateCell Name(TRow row, int knob) => knob < pairOf(row).Knobs.Count ? NameOf(pairOf(row).Knobs[knob]) : EstimateCell.Empty;
        return new()
        {
            { "x_knob", "setting", ColumnRole.Key, row => Name(row, 0) },
            { "y_knob", hasSecond ? "and setting" : null, ColumnRole.Key, row => Name(row, 1) },
        };
    }

    /// <summary>Where the ranges of a choice begin and end. Empty where there is no choice, or no second setting.</summary>
    private static EstimateColumns<TRow> Ranges<TRow>(string prefix, bool isShown, Func<TRow, (KnobPair, (int X, int Y)?)> choiceOf)
        where TRow : class
    {
        EstimateCell Cell(TRow row, int knob, Func<Axis, int, EstimateCell> end)
        {
            var (pair, setting) = choiceOf(row);
            return setting is { } at && knob < pair.Knobs.Count ? end(pair.Knobs[knob].Axis, knob == 0 ? at.X : at.Y) : EstimateCell.Empty;
        }

        return new()
        {
            { $"{prefix}x_from", isShown ? "from" : null, row => Cell(row, 0, From) },
            { $"{prefix}x_to", isShown ? "to" : null, row => Cell(row, 0, To) },
            { $"{prefix}y_from", isShown ? "and from" : null, row => Cell(row, 1, From) },
            { $"{prefix}y_to", isShown ? "to" : null, row => Cell(row, 1, To) },
        };
    }

    private sealed record ChoiceLine(KnobPair Pair, ProtocolVersion Version, (int X, int Y) Setting);
}
