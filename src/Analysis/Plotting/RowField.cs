using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Plotting;

/// <summary>A column of the rows as a plot uses it: with a label, a unit, and the parameter that it stores, if any.</summary>
internal sealed record RowField(RowColumn Column, ParameterDefinition? Parameter)
{
    /// <summary>NULL is NaN, and "never" is ∞.</summary>
    internal TrialValue Value { get; } = ValueOf(Column);

    /// <summary>Null for a stored column.</summary>
    internal DerivedValue? Derived { get; init; }

    /// <summary>Where to find each parameter of <see cref="Derived"/>.</summary>
    internal RowTerm[] Terms { get; init; } = [];

    /// <summary>The entry size, if this is a rate of entries and the size is fixed. Its bins are then labelled in bytes.</summary>
    internal double? EntryBytes { get; init; }

    /// <summary>The columns that a scan must read for it.</summary>
    internal IEnumerable<RowColumn> Sources => Terms.Length == 0 ? Value.Columns : Terms.Select(term => term.Column).OfType<RowColumn>();

    /// <summary>The config's key, or else the column's name without its unit.</summary>
    internal string Key => Derived?.Key ?? Parameter?.Key ?? Column.Unit switch
    {
        "s" or "bytes" or "entries" => Column.Name[..Column.Name.LastIndexOf('_')],
        "byte·s" => Column.Name[..^"_byte_s".Length],
        _ => Column.Name,
    };

    internal string Label => Parameter is null
        ? Derived?.Label ?? ColumnLabels.Of(Column) ?? Column.Name.Replace('_', ' ')
        : SettingNames.Of(Parameter).Replace(" bytes", " size", StringComparison.Ordinal);

    /// <summary>The words for 0, 1, …; null if its values are numbers.</summary>
    internal IReadOnlyList<string>? Names => Column.Type == ColumnType.Boolean ? ["false", "true"] : Column.Names;

    internal bool IsWhole => Column.Type != ColumnType.Double;

    /// <summary>Whether a trial without a recovery has the value "never".</summary>
    internal bool CanBeNever => Value.Column is null;

    internal string WordForInfinity => CanBeNever ? NumberText.Never : Units.None;

    internal UnitKind Kind => Derived?.Kind ?? Parameter?.Unit ?? Column.Unit switch
    {
        "s" => UnitKind.Duration,
        "bytes" => UnitKind.Size,
        _ => UnitKind.Count,
    };

    internal AxisUnit Unit => Kind switch
    {
        UnitKind.ByteRate => AxisUnit.BytesPerSecond,
        _ when Column == RowColumns.WalPinnedByteS => AxisUnit.ByteSeconds,
        _ => MapPlan.UnitOf(Kind),
    };

    internal string Text(double value) =>
        Names?[(int)value] ?? (double.IsInfinity(value) ? WordForInfinity : NumberText.Value(value, Unit));

    internal Measure MeasureOf(string key, Statistic statistic) => new(key, $"{Spelling.Of(statistic)} {Label}", statistic, Unit, Value)
    {
        IsWhole = IsWhole,
        StepsPerUnit = Unit switch
        {
            AxisUnit.Seconds => 1e9,
            AxisUnit.ByteSeconds => 1.0 / 4096,
            AxisUnit.Bytes or AxisUnit.BytesPerSecond => 1,
            _ => Parameter?.IsWhole ?? IsWhole ? 1 : 1e9,
        },
    };

    private static TrialValue ValueOf(RowColumn column)
    {
        var stored = TrialValue.Stored(column);
        if (column.Unit != "s" || column.NullMeans is null)
        {
            return stored;
        }

        // A trial can have a recovery time and still fail after a later fault. The report counts that as "never" too.
        var isOfRecovery = column == RowColumns.RecoveryS || column == RowColumns.WorstRecoveryS;
        var counts = isOfRecovery ? TrialValues.Recovers : TrialValues.Recovers | !stored.IsMissing;
        return TrialValue.If(counts, stored, double.PositiveInfinity);
    }
}
