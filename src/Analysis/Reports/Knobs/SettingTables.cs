using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

internal static class SettingTables
{
    /// <summary>Shares come first, beside the number of scenarios that they refer to.</summary>
    private static readonly SettingCost[] _sharesFirst = [.. SettingCost.All.OrderBy(cost => cost.Measure == CostMeasure.Share ? 0 : 1)];

    internal static ReportTable Settings(SweepConfig config, IReadOnlyList<KnobSettings> knobs) =>
        new TableColumns<SettingLine>
        {
            { new ReportColumn("knob", "setting", IsNumber: false), line => NameOf(line.Knob) },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "from", "from", line => TableCells.From(line.Knob.Axis, line.Setting) },
            { "to", "to", line => TableCells.To(line.Knob.Axis, line.Setting) },
            { new ReportColumn("has_default", "default", IsNumber: false), line => Mark(line.Knob.DefaultSetting == line.Setting) },
            { new ReportColumn("scenarios", "scenarios", BeginsGroup: true), line => TableCells.Count(line.Costs.Trials) },
            Costs<SettingLine>(_sharesFirst, line => line.Costs),
        }.Of("knobs", "Costs by setting", SettingLines(config, knobs), line => line.Version.Name);

    /// <summary>The efficient choices for each pair of settings and each version.</summary>
    internal static ReportTable Efficient(SweepConfig config, IReadOnlyList<MapCounts> maps) =>
        new TableColumns<ChoiceLine>
        {
            Names<ChoiceLine>(line => line.Pair, hasSecond: true),
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            Ranges<ChoiceLine>("", isShown: true, line => (line.Pair, line.Setting)),
            { new ReportColumn("has_defaults", "defaults", IsNumber: false), line => Mark(line.Pair.Defaults?.Setting == line.Setting) },
            { new ReportColumn("scenarios", "scenarios", BeginsGroup: true), line => TableCells.Count(line.Pair.At(line.Setting).Trials) },
            Costs<ChoiceLine>(_sharesFirst, line => line.Pair.At(line.Setting)),
        }.Of("knobs-frontier", "Efficient choices of two settings", EfficientLines(config, maps), line => line.Version.Name) with
        { IsFileOnly = true };

    /// <summary>For each pair of settings: whether the defaults are efficient, and the nearest alternative.</summary>
    internal static ReportTable Defaults(ProtocolVersion version, IReadOnlyList<KnobPair> pairs) => new TableColumns<KnobPair>
    {
        Names<KnobPair>(pair => pair, pairs.Any(pair => pair.Knobs.Count > 1)),
        { new ReportColumn("efficient", "efficient", IsNumber: false), pair => Verdict(pair.Defaults!) },
        Costs<KnobPair>(SettingCost.All, pair => pair.At(pair.Defaults!.Setting), beginsGroup: true),
        {
            new ReportColumn("nearest", "nearest", IsNumber: false, BeginsGroup: true),
            pair => InsteadOf(pair) is { } instead ? NameOf(pair, instead) : new("none", "")
        },
        Ranges<KnobPair>("nearest_", isShown: false, pair => (pair, InsteadOf(pair))),
        Costs<KnobPair>(SettingCost.All, pair => InsteadOf(pair) is { } instead ? pair.At(instead) : null, "nearest_", beginsGroup: true),
    }.Of("knobs-defaults", $"The defaults under {version.Label}, and the nearest alternative",
        pairs.Where(pair => pair.Defaults is not null), _ => version.Name);

    private static IEnumerable<SettingLine> SettingLines(SweepConfig config, IReadOnlyList<KnobSettings> knobs)
    {
        foreach (var settings in knobs)
        {
            for (var version = 0; version < config.Protocols.Count; version++)
            {
                var costs = settings.Costs[version];
                for (var setting = 0; setting < costs.Count; setting++)
                {
                    yield return new(settings.Knob, config.Protocols[version], setting, costs[setting]);
                }
            }
        }
    }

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

    private static ReportCell NameOf(KnobPair pair, (int X, int Y) setting) =>
        ReportCell.Of(string.Join(", ", pair.PartsOf(setting).Select(part => AxisText.Range(part.Knob.Axis, part.Setting))));

    private static ReportCell NameOf(Knob knob) => new(knob.Axis.Label, knob.Axis.Column);

    private static ReportCell Verdict(DefaultsVerdict defaults) =>
        new(defaults.IsUndecided ? "undecided" : defaults.IsEfficient ? "yes" : "no", defaults.IsEfficient ? "true" : "false");

    private static ReportCell Mark(bool isDefault) => new(isDefault ? "◀" : "", isDefault ? "true" : "false");

    /// <summary>The names of both settings; a setting that varies alone leaves the second empty.</summary>
    private static IEnumerable<(ReportColumn Column, Func<TRow, ReportCell> Of)> Names<TRow>(Func<TRow, KnobPair> pairOf, bool hasSecond) =>
    [
        (new("x_knob", "setting", IsNumber: false), row => NameOf(pairOf(row).Knobs[0])),
        (new("y_knob", hasSecond ? "and setting" : null, IsNumber: false),
            row => pairOf(row).Knobs is [_, var second] ? NameOf(second) : new("", "")),
    ];

    /// <summary>Where the ranges of a choice begin and end. Empty where there is no choice, or no second setting.</summary>
    private static IEnumerable<(ReportColumn Column, Func<TRow, ReportCell> Of)> Ranges<TRow>(
        string prefix, bool isShown, Func<TRow, (KnobPair Pair, (int X, int Y)? Setting)> choiceOf)
    {
        ReportCell Cell(TRow row, int knob, Func<Axis, int, ReportCell> end)
        {
            var (pair, setting) = choiceOf(row);
            if (setting is not { } at || knob >= pair.Knobs.Count)
            {
                return new("", "");
            }

            return end(pair.Knobs[knob].Axis, knob == 0 ? at.X : at.Y);
        }

        return
        [
            (new($"{prefix}x_from", isShown ? "from" : null), row => Cell(row, 0, TableCells.From)),
            (new($"{prefix}x_to", isShown ? "to" : null), row => Cell(row, 0, TableCells.To)),
            (new($"{prefix}y_from", isShown ? "and from" : null), row => Cell(row, 1, TableCells.From)),
            (new($"{prefix}y_to", isShown ? "to" : null), row => Cell(row, 1, TableCells.To)),
        ];
    }

    /// <summary>Columns of costs. The page shows an interval beside its estimate; files have a column for each end.</summary>
    private static IEnumerable<(ReportColumn Column, Func<TRow, ReportCell> Of)> Costs<TRow>(
        IReadOnlyList<SettingCost> costs, Func<TRow, SettingCosts?> costsOf, string prefix = "", bool beginsGroup = false)
    {
        foreach (var cost in costs)
        {
            Interval BandOf(SettingCosts of) => double.IsNaN(cost.ValueIn(of)) ? Interval.Unbounded : cost.BandOf(of);
            var name = prefix + cost.Column;
            yield return (new(name, SettingWords.Heading(cost), BeginsGroup: beginsGroup && cost == costs[0]), row =>
                costsOf(row) is { } of ? TableCells.Number(cost.ValueIn(of), SettingWords.Text(cost, of)) : new("–", ""));
            yield return (new($"{name}_low", null), row => costsOf(row) is { } of ? TableCells.Number(BandOf(of).Low, "") : new("", ""));
            yield return (new($"{name}_high", null), row => costsOf(row) is { } of ? TableCells.Number(BandOf(of).High, "") : new("", ""));
        }
    }

    private sealed record SettingLine(Knob Knob, ProtocolVersion Version, int Setting, SettingCosts Costs);

    private sealed record ChoiceLine(KnobPair Pair, ProtocolVersion Version, (int X, int Y) Setting);
}
