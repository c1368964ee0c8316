using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Knobs;

/// <summary>The costs of each range of one setting, over all values of the others.</summary>
/// <param name="Knob">The setting.</param>
/// <param name="Costs">The costs, by version and range.</param>
internal sealed record KnobSettings(Knob Knob, IReadOnlyList<IReadOnlyList<SettingCosts>> Costs)
{
    /// <summary>Scenarios in no range, because either setting of the map has an extreme value.</summary>
    public long LeftOut { get; init; }

    /// <summary>The outcomes behind the costs, by version and range.</summary>
    internal IReadOnlyList<IReadOnlyList<OutcomeCounts>> Outcomes { get; private init; } = [];

    /// <summary>Each setting on some maps of settings, taken from the map that leaves out the fewest scenarios.</summary>
    public static IReadOnlyList<KnobSettings> Of(IReadOnlyList<MapCounts> maps)
    {
        var candidates = maps.SelectMany(OnBothAxes).OfType<KnobSettings>();
        var byKnob = candidates.GroupBy(settings => settings.Knob.Axis.Column);
        return [.. byKnob.Select(group => group.MinBy(settings => settings.LeftOut)!)];
    }

    /// <summary>The spread between the setting's ranges, summed over all costs that are shares. 0 if it changes nothing.</summary>
    public double SpreadOf(int protocolIndex) => SettingCost.Shares.Sum(share => SpreadOf(share, Costs[protocolIndex]));

    /// <summary>The highest value of a cost minus the lowest, over the ranges with enough trials. 0 if there are none.</summary>
    private static double SpreadOf(SettingCost cost, IReadOnlyList<SettingCosts> ranges)
    {
        var lowest = double.PositiveInfinity;
        var highest = double.NegativeInfinity;
        foreach (var range in ranges)
        {
            if (range.HasEnoughTrials)
            {
                lowest = Math.Min(lowest, cost.ValueIn(range));
                highest = Math.Max(highest, cost.ValueIn(range));
            }
        }

        return lowest > highest ? 0 : highest - lowest;
    }

    private static KnobSettings?[] OnBothAxes(MapCounts map) => [OnAxis(map, map.Map.X.Axis), OnAxis(map, map.Map.Y.Axis)];

    /// <summary>Null if the axis does not measure a setting.</summary>
    private static KnobSettings? OnAxis(MapCounts map, Axis axis)
    {
        if (Knob.Of(axis) is not { } knob)
        {
            return null;
        }

        var versionCount = map.Kinds.ProtocolCount;
        var costs = new SettingCosts[versionCount][];
        var kinds = new OutcomeCounts[versionCount][];
        for (var version = 0; version < versionCount; version++)
        {
            costs[version] = new SettingCosts[axis.CellCount];
            kinds[version] = new OutcomeCounts[axis.CellCount];
            for (var range = 0; range < axis.CellCount; range++)
            {
                var cells = CellsOfRange(map.Map, axis, range);
                costs[version][range] = SettingCosts.Of(map, version, cells);
                kinds[version][range] = OutcomeCounts.Sum(Array.ConvertAll(cells, cell => map.Kinds.CellAt(version, cell.X, cell.Y)));
            }
        }

        // A variant's own values may lie beyond the axes, so take the version that leaves out the fewest scenarios.
        var leftOut = Enumerable.Range(0, versionCount).Min(map.Kinds.OutsideCount);
        return new KnobSettings(knob, costs) { Outcomes = kinds, LeftOut = leftOut };
    }

    /// <summary>The column or the row of a map that has one range of a setting.</summary>
    private static (int X, int Y)[] CellsOfRange(SweepMap map, Axis axis, int range)
    {
        var isColumn = axis == map.X.Axis;
        var cells = new (int X, int Y)[isColumn ? map.Y.Axis.CellCount : map.X.Axis.CellCount];
        for (var index = 0; index < cells.Length; index++)
        {
            cells[index] = isColumn ? (range, index) : (index, range);
        }

        return cells;
    }
}

/// <summary>A setting that varies in a sweep. In member names, "setting" means one range of its values: a cell of its axis.</summary>
/// <param name="Axis">Its values, divided into ranges.</param>
/// <param name="Definition">The parameter.</param>
internal sealed record Knob(Axis Axis, ParameterDefinition Definition)
{
    /// <summary>Its default; NaN if that depends on other parameters.</summary>
    public double Default => Definition.Default is ConstantSpec constant ? constant.Value : double.NaN;

    /// <summary>The cell that contains the default; −1 if none does.</summary>
    public int DefaultSetting => Axis.CellOf(Default);

    /// <summary>Whether it is the retention, which is a cost by itself: WAL that is always kept.</summary>
    public bool IsRetention => Definition == VolumeParameters.RetentionBytes;

    /// <summary>The inherent cost of a value, if any.</summary>
    internal SettingPrice? Price => OperatorSetting.All.First(setting => setting.Parameter == Definition).Price;

    /// <summary>A range's name in verdict.json, in base units: max_rounds=8..16.</summary>
    internal string NameOf(int range)
    {
        var (from, to) = Axis.RangeOf(range);
        return FormattableString.Invariant($"{Definition.Key}={from:R}..{to:R}");
    }

    /// <summary>The setting on an axis; null if the axis measures something else.</summary>
    public static Knob? Of(Axis axis) =>
        MapPlan.Knobs.FirstOrDefault(knob => knob.Column == axis.Column) is { } definition ? new Knob(axis, definition) : null;
}
