using System.Security.Cryptography;

namespace WalSweep.Analysis.Maps;

/// <summary>Chooses a sweep's maps from its config. A map needs two varying quantities.</summary>
internal sealed class MapPlan
{
    public const string OutageByWriteRate = "outage-write-rate";

    public const string OutageByRetention = "outage-retention";

    public const string OutageByLoad = "outage-load";

    /// <summary>The map over backlog ÷ retention and write rate ÷ catch-up rate. Volumes of any size can be compared on it.</summary>
    public const string Plane = "plane";

    /// <summary>The map over the first two varying quantities, for sweeps that have none of the maps above.</summary>
    public const string FirstTwo = "first-two";

    /// <summary>Prefix of the names of maps of settings; their keys follow.</summary>
    public const string KnobsPrefix = "knobs-";

    public const string LoadColumn = "load";

    private const int _xCellCount = 24;
    private const int _yCellCount = 18;
    private const int _settingCellCount = 8;
    private const int _mostPairedSettings = 8;

    /// <summary>Four cells per decade over eight decades, so one edge is at 1, where backlog equals retention.</summary>
    private const int _backlogCellCount = 32;
    private const double _mostBacklogShare = 1e4;

    /// <summary>An axis is logarithmic from this ratio of maximum to minimum.</summary>
    private const double _logarithmicRatio = 20;

    /// <summary>The share cut from each tail of a distribution. Values beyond are counted but not drawn.</summary>
    private const double _tailShare = 0.001;

    private const double _rounding = 1e-12;
    private const int _mostValuesPerCell = 2;

    private readonly SpaceSpecs _specs;
    private readonly List<ParameterDefinition> _varied;
    private readonly List<ParameterDefinition> _own;

    /// <summary>The values that have a cell each; null if everything is cut into ranges.</summary>
    private readonly ChoiceValues? _choices;

    /// <summary>Whether ranges have round ends. Releases 1 and 2 did not round them.</summary>
    private readonly bool _isRound;

    /// <summary>
    /// Chooses the maps of a config. Earlier releases did not round ranges, binned choices into ranges and compared fewer settings. A
    /// sweep that they began keeps those cells.
    /// </summary>
    public MapPlan(SweepConfig config)
        : this(config, isRound: true, listsChoices: true, SettingCountOf(config))
    {
        bool IsStored(MapPlan plan) => config.StoredTally!.EndsWith(plan.Cells, StringComparison.Ordinal);
        if (config.StoredTally is not null && !IsStored(this) && EarlierPlans(config).FirstOrDefault(IsStored) is { } earlier)
        {
            (Maps, CutsChoices) = (earlier.Maps, earlier._choices is null);
        }
    }

    internal MapPlan(SweepConfig config, bool isRound, bool listsChoices, int settingCount)
    {
        _choices = listsChoices ? new ChoiceValues(config.Specs) : null;
        (_specs, _isRound) = (config.Specs, isRound);
        (_varied, _own) = ([.. _specs.Varied], [.. config.OwnParameters]);
        var outage = Outage();
        var load = Load();
        static SweepMap? MapOver(string name, MapQuantity? x, MapQuantity? y) => x is null || y is null ? null : new(name, x, y);
        SweepMap?[] wanted =
        [
            MapOver(OutageByWriteRate, outage, Parameter(VolumeParameters.WriteRate, _yCellCount)),
            MapOver(OutageByRetention, outage, Parameter(VolumeParameters.RetentionBytes, _yCellCount)),
            MapOver(OutageByLoad, outage, load),
            MapOver(Plane, BacklogShare(), load),
        ];
        Maps = [.. wanted.OfType<SweepMap>()];
        Maps = [.. Maps.Count == 0 ? FirstTwoThatVary() : Maps, .. SettingMaps(OperatorSetting.All.Take(settingCount))];
    }

    /// <summary>The maps, the most important first. None if only one quantity varies and it is not a setting.</summary>
    public IReadOnlyList<SweepMap> Maps { get; }

    /// <summary>Whether choices are binned into ranges, to match the sweep's finished parts.</summary>
    internal bool CutsChoices { get; }

    /// <summary>
    /// Identifies all maps' cells in the format of saved counts. The axes are hashed, or they would fill a page of an error message.
    /// </summary>
    internal string Cells
    {
        get
        {
            var axes = string.Join("; ", Maps.Select(map => $"{map.X.Axis.Name} and {map.Y.Axis.Name}"));
            var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(axes)).AsSpan(0, 8));
            return string.Create(CultureInfo.InvariantCulture, $"{Maps.Count} maps {digest}");
        }
    }

    private static int SettingCountOf(SweepConfig config) =>
        config.Protocols.Count == 1 ? OperatorSetting.All.Count : OperatorSetting.OfEverySweep;

    private static IEnumerable<MapPlan> EarlierPlans(SweepConfig config)
    {
        yield return new(config, isRound: false, listsChoices: true, SettingCountOf(config));
        yield return new(config, isRound: false, listsChoices: true, OperatorSetting.OfEverySweep);
        yield return new(config, isRound: false, listsChoices: false, OperatorSetting.OfEverySweep);
    }

    /// <summary>
    /// The first varying quantity is horizontal, the next vertical. The first outage and the write rate come before all
    /// others.
    /// </summary>
    private List<SweepMap> FirstTwoThatVary()
    {
        var (x, y) = (Outage(), (MapQuantity?)null);
        foreach (var definition in _varied.OrderBy(definition => definition != VolumeParameters.WriteRate)
            .Where(definition => definition != WeatherParameters.Outage))
        {
            if (x is null)
            {
                x = Parameter(definition, _xCellCount);
            }
            else
            {
                y ??= Parameter(definition, _yCellCount);
            }
        }

        return x is not null && y is not null ? [new SweepMap(FirstTwo, x, y)] : [];
    }

    /// <summary>
    /// A map for each pair of varying settings. If only one varies, or too many to read all pairs, each gets a single-row map.
    /// </summary>
    private IEnumerable<SweepMap> SettingMaps(IEnumerable<ParameterDefinition> settings)
    {
        List<VariedSetting> varied = [];
        foreach (var setting in settings)
        {
            if (Parameter(setting, _settingCellCount) is { } quantity)
            {
                varied.Add(new(setting.Key.Replace('_', '-'), quantity));
            }
        }

        if (varied.Count is 1 or > _mostPairedSettings)
        {
            return varied.Select(setting => new SweepMap(KnobsPrefix + setting.Name, setting.Quantity, MapQuantity.Nothing()));
        }

        return varied.SelectMany((x, index) =>
            varied.Skip(index + 1).Select(y => new SweepMap($"{KnobsPrefix}{x.Name}-{y.Name}", x.Quantity, y.Quantity)));
    }

    /// <summary>Any parameter as an axis, with the sweep's value of it and no variant's; null if it does not vary.</summary>
    internal MapQuantity? QuantityOf(ParameterDefinition definition) =>
        definition == WeatherParameters.Outage ? Outage()
        : Parameter(definition, _xCellCount) is { } quantity ? MapQuantity.Parameter(quantity.Axis, SweepValueOf(definition)!.Value)
        : null;

    private MapQuantity? Outage() =>
        _specs.Support(WeatherParameters.Outages).Max > 0 && AxisOf(WeatherParameters.Outage, _xCellCount) is { } axis
            ? MapQuantity.FirstOutage(axis)
            : null;

    private MapQuantity? Parameter(ParameterDefinition definition, int cellCount) =>
        _varied.Contains(definition) && AxisOf(definition, cellCount) is { } axis
            ? MapQuantity.Parameter(axis.InEntriesOf(EntryBytesOf(definition, _specs, _own)), ValueOf(definition)!.Value)
            : null;

    /// <summary>Write rate ÷ catch-up rate. Below 1 a catch-up gains on the writes.</summary>
    private MapQuantity? Load()
    {
        if (ValueOf(VolumeParameters.WriteRate) is not { } writes || ValueOf(VolumeParameters.CatchupRate) is not { } catchup)
        {
            return null;
        }

        const string Label = "write rate ÷ catch-up rate";
        if (_choices?.OfLoad() is { } values && AreFew(values, _yCellCount))
        {
            return MapQuantity.Ratio(Axis.OfValues(LoadColumn, Label, AxisUnit.None, values), writes, catchup);
        }

        // If the catch-up rate is a multiple of the write rate, only the multiple varies.
        var (min, max) =
            _specs[VolumeParameters.CatchupRate] is RelativeSpec { Least: 0 } relative
                && relative.BaseParameter == VolumeParameters.WriteRate
                ? relative.Ratio is FamilySpec ? Inverse(Product((1, 1), relative.Ratio)) : Wider(Inverse(Product((1, 1), relative.Ratio)))
                : Quotient(Range(_specs, VolumeParameters.WriteRate), Range(_specs, VolumeParameters.CatchupRate));
        return min > 0 && min < max
            ? MapQuantity.Ratio(
                OfMap(new Axis(LoadColumn, Label, AxisUnit.None, ScaleOf(min, max), min, max, _yCellCount)), writes, catchup)
            : null;
    }

    /// <summary>Whether each value can have its own cell. Too many would make labels unreadable and receipts large.</summary>
    private static bool AreFew(IReadOnlyList<double> values, int cellCount) =>
        values.Count > 1 && values.Count <= _mostValuesPerCell * cellCount;

    private MapQuantity? BacklogShare()
    {
        var axis = new Axis("backlog_share", "backlog ÷ retention", AxisUnit.None, AxisScale.Logarithmic, 1 / _mostBacklogShare,
            _mostBacklogShare, _backlogCellCount);
        return ValueOf(VolumeParameters.EntryBytes) is { } entry && ValueOf(VolumeParameters.RetentionBytes) is { } retention
            ? MapQuantity.BacklogShare(OfMap(axis), entry, retention) : null;
    }

    /// <summary>Where to find the value of a parameter. Null if it follows from the rest of the scenario and is not in the rows.</summary>
    private ParameterValue? ValueOf(ParameterDefinition definition)
    {
        if (SweepValueOf(definition) is not { } value)
        {
            return null;
        }

        var ownIndex = _own.IndexOf(definition);
        return ownIndex >= 0 ? value with { OwnIndex = ownIndex } : value;
    }

    private ParameterValue? SweepValueOf(ParameterDefinition definition)
    {
        var index = _varied.IndexOf(definition);
        if (index >= 0)
        {
            return new ParameterValue(index, double.NaN);
        }

        return _specs[definition] is ConstantSpec constant ? new ParameterValue(-1, constant.Value) : null;
    }

    /// <summary>The axis of a parameter; null if it has a single value.</summary>
    private Axis? AxisOf(ParameterDefinition definition, int cellCount)
    {
        var (column, label, unit) = (definition.Column, definition.Key.Replace('_', ' '), UnitOf(definition.Unit));
        if (_choices?.Of(definition) is { } values && AreFew(values, cellCount))
        {
            return Axis.OfValues(column, label, unit, values);
        }

        var (min, max) = Range(_specs, definition);
        var even = min < max ? new Axis(column, label, unit, ScaleOf(min, max), min, max, cellCount) : null;
        return even is null ? null
            : _isRound && cellCount == _settingCellCount ? RoundEdges.OfSetting(even, definition.IsWhole)
            : OfMap(even);
    }

    private Axis OfMap(Axis even) => _isRound ? RoundEdges.OfMap(even) : even;

    internal static AxisUnit UnitOf(UnitKind unit) => unit switch
    {
        UnitKind.Duration => AxisUnit.Seconds,
        UnitKind.Size => AxisUnit.Bytes,
        UnitKind.EntryRate or UnitKind.ByteRate => AxisUnit.PerSecond,
        _ => AxisUnit.None,
    };

    /// <summary>Maps show write and catch-up rates in bytes. Null for another parameter, or if the size of an entry varies.</summary>
    internal static double? EntryBytesOf(ParameterDefinition parameter, SpaceSpecs specs, IEnumerable<ParameterDefinition> alsoVaried)
    {
        var (least, most) = specs.Support(VolumeParameters.EntryBytes);
        var isRate = parameter == VolumeParameters.WriteRate || parameter == VolumeParameters.CatchupRate;
        return isRate && least == most && !alsoVaried.Contains(VolumeParameters.EntryBytes) ? least : null;
    }

    internal static AxisScale ScaleOf(double min, double max) =>
        min > 0 && max >= _logarithmicRatio * min ? AxisScale.Logarithmic : AxisScale.Linear;

    /// <summary>The range of a parameter's values, without the tails of its distribution.</summary>
    internal static (double Min, double Max) Range(SpaceSpecs specs, ParameterDefinition definition) => specs[definition] switch
    {
        FamilySpec { Family.IsPair: false } spec => (spec.Distribution.Sample(_tailShare), spec.Distribution.Sample(1 - _tailShare)),
        EmpiricalSpec spec => (spec.Distribution.Sample(_tailShare), spec.Distribution.Sample(1 - _tailShare)),
        RelativeSpec spec => AsDrawn(spec, Product(Range(specs, spec.BaseParameter), spec.Ratio), definition.IsWhole),
        AutoSpec => (0, 0),
        ChoiceSpec spec when spec.Values.Any(double.IsFinite) => (spec.Values.Min(), spec.Values.Where(double.IsFinite).Max()),
        _ => specs.Support(definition),
    };

    private static (double Min, double Max) Product((double Min, double Max) range, ParameterSpec ratio) => ratio switch
    {
        ConstantSpec constant => (range.Min * constant.Value, range.Max * constant.Value),
        FamilySpec { Family.IsPair: true } pair => (range.Min * pair.Distribution.Min, range.Max * pair.Distribution.Max),
        DrawnSpec drawn => (range.Min * drawn.Distribution.Sample(_tailShare), range.Max * drawn.Distribution.Sample(1 - _tailShare)),
        _ => range,
    };

    private static (double Min, double Max) AsDrawn(RelativeSpec spec, (double Min, double Max) products, bool isWhole) =>
        (spec.ValueAt(products.Min, 1, isWhole), spec.ValueAt(products.Max, 1, isWhole));

    /// <summary>Widens a range slightly, because many scenarios can lie exactly at its end, up to rounding.</summary>
    private static (double Min, double Max) Wider((double Min, double Max) range) =>
        (range.Min * (1 - _rounding), range.Max * (1 + _rounding));

    private static (double Min, double Max) Inverse((double Min, double Max) range) => (1 / range.Max, 1 / range.Min);

    private static (double Min, double Max) Quotient((double Min, double Max) above, (double Min, double Max) below) =>
        (above.Min / below.Max, above.Max / below.Min);

    private sealed record VariedSetting(string Name, MapQuantity Quantity);
}

/// <summary>Lists the values of quantities that are drawn only from choices.</summary>
internal sealed class ChoiceValues(SpaceSpecs specs)
{
    /// <summary>Values closer than this differ only by rounding.</summary>
    private const double _rounding = 1e-12;

    /// <summary>The values of a parameter, ascending; null if it has a range.</summary>
    internal IReadOnlyList<double>? Of(ParameterDefinition definition) => specs[definition] is RelativeSpec relative
        ? Combined(
            Of(relative.BaseParameter), ValuesOf(relative.Ratio), (value, ratio) => relative.ValueAt(value, ratio, definition.IsWhole))
        : ValuesOf(specs[definition]);

    /// <summary>The values of write rate ÷ catch-up rate, ascending; null if it has a range.</summary>
    internal IReadOnlyList<double>? OfLoad() =>
        specs[VolumeParameters.CatchupRate] is RelativeSpec { Least: 0 } relative && relative.BaseParameter == VolumeParameters.WriteRate
            ? Combined([1], ValuesOf(relative.Ratio), (one, ratio) => one / ratio)
            : Combined(Of(VolumeParameters.WriteRate), Of(VolumeParameters.CatchupRate), (writes, catchup) => writes / catchup);

    private static IReadOnlyList<double>? ValuesOf(ParameterSpec spec) => spec switch
    {
        ConstantSpec constant => [constant.Value],
        ChoiceSpec choice => [.. choice.Values.Order()],
        _ => null,
    };

    private static List<double>? Combined(IReadOnlyList<double>? first, IReadOnlyList<double>? second, Func<double, double, double> combine)
    {
        if (first is null || second is null)
        {
            return null;
        }

        List<double> values = [];
        foreach (var value in first.SelectMany(one => second.Select(other => combine(one, other))).Order())
        {
            if (values.Count == 0 || value - values[^1] > _rounding * Math.Abs(value))
            {
                values.Add(value);
            }
        }

        return values;
    }
}
