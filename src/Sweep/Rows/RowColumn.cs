using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>Declares a table column. Writing, reading, checks and documentation derive from it.</summary>
public sealed class RowColumn
{
    /// <summary>The text for a missing value.</summary>
    public const string Null = "NULL";

    internal const string KeyPrefix = "walsweep.";

    /// <summary>Prefix of the metadata keys that explain columns.</summary>
    internal const string MetadataKeyPrefix = KeyPrefix + "column.";

    /// <summary>Prefix of the metadata keys that explain computed parameters.</summary>
    internal const string RuleKeyPrefix = KeyPrefix + "auto.";

    /// <summary>Its name in the file, ending with any unit.</summary>
    public required string Name { get; init; }

    /// <summary>Its type.</summary>
    public required ColumnType Type { get; init; }

    /// <summary>Its unit, or empty.</summary>
    public string Unit { get; init; } = "";

    /// <summary>What it means, in a sentence or two.</summary>
    public required string Meaning { get; init; }

    /// <summary>The least number allowed.</summary>
    public double Min { get; init; }

    /// <summary>The greatest number allowed.</summary>
    public double Max { get; init; } = double.PositiveInfinity;

    /// <summary>When it is NULL; null if it never is.</summary>
    public string? NullMeans { get; init; }

    /// <summary>Whether all rows of a scenario have the same value.</summary>
    public bool IsOncePerScenario { get; init; }

    /// <summary>The names of an enumeration, by their numbers in the engine.</summary>
    public IReadOnlyList<string>? Names { get; init; }

    /// <summary>Formats a value as a name, true or false, or a full-precision number. NaN is NULL.</summary>
    public string Text(double value) => Type switch
    {
        _ when double.IsNaN(value) => Null,
        ColumnType.Enumeration => Names![(int)value],
        ColumnType.Boolean => value != 0 ? "true" : "false",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };

    /// <summary>The column's metadata entry: "[unit] meaning", in the wording that was first released.</summary>
    public KeyValuePair<string, string> Metadata =>
        new(MetadataKeyPrefix + Name, (Unit.Length == 0 ? "" : $"[{Unit}] ") + CorrectedMeanings.Stored(Meaning));

    /// <summary>The Parquet-level column.</summary>
    public Column ToColumn() => new(Name, Type, NullMeans is not null, IsOncePerScenario, Names);

    /// <inheritdoc/>
    public override string ToString() => Name;
}

/// <summary>
/// The column of a parameter that varies between scenarios. Members are as in <see cref="RowColumn"/>;
/// <paramref name="IsWhole"/> stores the values as integers.
/// </summary>
public sealed record VariedColumn(
    string Name, string Unit, string Meaning, bool IsWhole = false, double Min = double.NegativeInfinity,
    double Max = double.PositiveInfinity, IReadOnlyList<string>? Names = null)
{
    /// <summary>Whether a variant has its own value, so that the rows of a scenario can differ.</summary>
    internal bool IsOwn { get; init; }

    internal RowColumn ToRowColumn() => new()
    {
        Name = Name,
        Type = Names is not null ? ColumnType.Enumeration : IsWhole ? ColumnType.Int64 : ColumnType.Double,
        Names = Names,
        Unit = Unit,
        Meaning = Meaning,
        Min = Min,
        Max = Max,
        IsOncePerScenario = !IsOwn,
    };
}
