using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Plotting;

/// <summary>A column of the rows as a plot uses it: with a label, a unit, and the parameter that it stores, if any.</summary>
internal sealed record RowField(RowColumn Column, ParameterDefinition? Parameter)
{
    private static readonly Dictionary<RowColumn, string> _labels = new()
    {
        [RowColumns.OutageTotalS] = "total outage",
        [RowColumns.RecoveryS] = "first recovery",
        [RowColumns.HoldS] = "promotion hold",
        [RowColumns.WorstRecoveryS] = "longest recovery",
        [RowColumns.BestRecoveryS] = "fastest possible recovery",
        [RowColumns.CatchupTimeS] = "time in catch-ups",
        [RowColumns.RebuildTimeS] = "time in rebuilds",
        [RowColumns.BlockedS] = "time with writes stalled",
        [RowColumns.UnavailableS] = "time without a primary",
        [RowColumns.ExposedS] = "time under-replicated",
        [RowColumns.WalPeakBytes] = "peak WAL",
        [RowColumns.WalPinnedByteS] = "WAL kept over time",
    };

    /// <summary>Null for a stored column.</summary>
    internal DerivedValue? Derived { get; init; }

    /// <summary>For one of the <see cref="TrialValues"/>: its value, from those of its two terms.</summary>
    internal Func<double, double, double>? Formula { get; init; }

    /// <summary>Where to find each parameter of <see cref="Derived"/>, or each argument of <see cref="Formula"/>.</summary>
    internal RowTerm[] Terms { get; init; } = [];

    /// <summary>The entry size, if this is a rate of entries and the size is fixed. Its bins are then labelled in bytes.</summary>
    internal double? EntryBytes { get; init; }

    /// <summary>The columns that a scan must read for it.</summary>
    internal IEnumerable<RowColumn> Sources => Terms.Length == 0 ? [Column] : Terms.Select(term => term.Column).OfType<RowColumn>();

    /// <summary>The config's key, or else the column's name without its unit.</summary>
    internal string Key => Derived?.Key ?? Parameter?.Key ?? Column.Unit switch
    {
        "s" or "bytes" or "entries" => Column.Name[..Column.Name.LastIndexOf('_')],
        "byte·s" => Column.Name[..^"_byte_s".Length],
        _ => Column.Name,
    };

    internal string Label => Parameter is null
        ? Derived?.Label ?? _labels.GetValueOrDefault(Column, Column.Name.Replace('_', ' '))
        : SettingNames.Of(Parameter).Replace(" bytes", " size", StringComparison.Ordinal);

    /// <summary>The words for 0, 1, …; null if its values are numbers.</summary>
    internal IReadOnlyList<string>? Names => Column.Type == ColumnType.Boolean ? ["false", "true"] : Column.Names;

    internal bool IsWhole => Column.Type != ColumnType.Double;

    /// <summary>Whether a trial without a recovery has the value "never".</summary>
    internal bool CanBeNever => Column.Unit == "s" && (Column.NullMeans is not null || Formula is not null);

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
}
