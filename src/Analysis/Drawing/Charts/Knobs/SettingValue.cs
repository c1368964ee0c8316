using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A row of estimates from a sweep's counts: one value or range of a setting, under one version.</summary>
internal sealed record SettingValue(Knob Knob, ProtocolVersion Version, int Setting, SettingCosts Costs)
{
    public bool IsDefault => Knob.DefaultSetting == Setting;

    public string Label => AxisText.Range(Knob.Axis, Setting) + (IsDefault ? $" ({SettingWords.Default})" : "");

    public static IEnumerable<SettingValue> All(IReadOnlyList<KnobSettings> knobs, IReadOnlyList<ProtocolVersion> versions) =>
        knobs.SelectMany(knob => versions.SelectMany((version, index) => All(knob, version, index)));

    public static IEnumerable<SettingValue> All(KnobSettings knob, ProtocolVersion version, int versionIndex) =>
        knob.Costs[versionIndex].Select((costs, setting) => new SettingValue(knob.Knob, version, setting, costs));

    /// <summary>The keys of a chart. A single setting is named in a heading instead of a column.</summary>
    public static EstimateColumns<SettingValue> Keys(IReadOnlyList<KnobSettings> knobs) => new()
    {
        { "knob", knobs.Count > 1 ? "setting" : null, ColumnRole.Key, row => EstimateCell.Of(row.Knob.Axis.Label) },
        { "protocol", "version", ColumnRole.Key, row => EstimateCell.Of(row.Version) },
        { "value", knobs.Count > 1 ? "value" : knobs[0].Knob.Axis.Label, ColumnRole.Key, row => EstimateCell.Of(row.Label) },
    };

    public static EstimateColumns<TRow> CostColumns<TRow>(
        IReadOnlyList<SettingCost> costs, Func<TRow, SettingCosts?> costsOf, string prefix = "", bool beginsGroup = false)
        where TRow : class
    {
        EstimateColumns<TRow> columns = [];
        foreach (var cost in costs)
        {
            var column = new EstimateColumn(prefix + cost.Column, SettingWords.Heading(cost))
            { Interval = IntervalColumns.Next, BeginsGroup = beginsGroup && cost == costs[0] };
            columns.Add(column, row => costsOf(row) is { } known ? CellOf(cost, known) : new("–"));
        }

        return columns;
    }

    private static EstimateCell CellOf(SettingCost cost, SettingCosts costs)
    {
        var value = cost.ValueIn(costs);
        var interval = double.IsNaN(value) ? Interval.Unbounded : cost.BandOf(costs);
        return new(SettingWords.Text(cost, value), value) { Interval = interval, Detail = SettingWords.Text(cost, costs) };
    }
}
