namespace WalSweep.Readers;

/// <summary>The columns of a write history, and what their names and first rows say.</summary>
internal sealed partial class WriteSource
{
    private readonly LogTable _table;

    private WriteSource(LogTable table, TimeColumn time, int[] values)
    {
        (_table, Time, Values) = (table, time, values);
        Renamed = new(table, FactorForNewName);
        Others = [.. table.AllColumns.Except([.. time.Columns, .. values])];
        Name = string.Join('+', values.Select(table.NameOf));
        HasBlockIo = WriteColumns.HasBlockIo(table, values[0]);
        MayNotBeWrites = new WriteColumns(table).LacksEvidence(values[0]);
        (MayBeNegative, HasSegmentValues) = (WriteColumns.HasNoPositives(table, values[0]), table.Has(values[0], 0.5, IsSegment));
        IsOfQueue = table.Header.SelectMany(LogTable.Words).Intersect(["kafka", "topic", "partition", "consumer", "consumergroup"]).Any();
        Period = NamedPeriod.In(Name) ?? Others.Where(table.MayHaveWords).Select(table.SampleOf).Select(NamedPeriod.InCells)
            .FirstOrDefault(period => period is not null);

        // A unit from an option replaces a column that has only one.
        var hasNamedUnit = table.ByteUnitOf(values[0]) is not null;
        var units = UnitColumn.Find(table, values[0], text => ByteUnit.InCell(text) is not null, hasNamedUnit);
        var unitTexts = units is null ? [] : table.SampleOf(units.Column).Where(text => !CellText.IsMissing(text));
        Units = units is { IsMixed: false } && table.Choice.Unit is not null ? null : units?.Column;
        UnitName = unitTexts.FirstOrDefault(text => ByteUnit.InCell(text) is null, table.NameOf(values[0]));

        bool HasNames(int column, Func<string, bool> fits) => !Repeats(column, share: 0.5) && table.Has(column, 0.1, fits);
        AreCompressed = Others.Any(column => HasNames(column, CompressedName().IsMatch));
        var hasSizes = table.IsNamed(values[0], ["size", "length"])
            && Others.Any(column => table.IsNamed(column, ["name", "file", "filename", "path", "key"]) && !Repeats(column, share: 0.5));
        ListsFiles = hasSizes || AreCompressed || table.IsNamed(time.Column, ["modification", "modified", "mtime"]);
        SegmentNames = Others.Where(column => ListsFiles && HasNames(column, IsSegment)).Cast<int?>().FirstOrDefault();
    }

    public TimeColumn Time { get; }

    /// <summary>The column with the writes, or several that add up to them.</summary>
    public int[] Values { get; }

    /// <summary>All columns but those of the time and the values.</summary>
    public int[] Others { get; }

    /// <summary>The column with each row's unit.</summary>
    public int? Units { get; }

    /// <summary>The column with the names of PostgreSQL's WAL segments.</summary>
    public int? SegmentNames { get; }

    public string Name { get; }

    public string TimeName => _table.Quote(Time.Column);

    /// <summary>The text that may name the unit of bare numbers: the column's name, or an unknown unit in a column of units.</summary>
    public string UnitName { get; }

    /// <summary>A length of time in the name or in an unused column. The values may be amounts in that time.</summary>
    public NamedPeriod? Period { get; }

    public bool IsOfPrometheus => _table.SampleColumn is not null;

    public bool IsOfCloudWatch => Name.EndsWith("WriteBytes", StringComparison.Ordinal) || Name == "Sum";

    /// <inheritdoc cref="WriteColumns.HasBlockIo"/>
    public bool HasBlockIo { get; }

    /// <summary>Whether each row is a file, with its size and the time of its last write.</summary>
    public bool ListsFiles { get; }

    public bool AreCompressed { get; }

    /// <summary>Whether the column was taken only because there is no better one.</summary>
    public bool MayNotBeWrites { get; }

    public bool MayBeNegative { get; }

    public bool HasSegmentValues { get; }

    /// <summary>Whether the header speaks of a message queue.</summary>
    public bool IsOfQueue { get; }

    public RenamedColumns Renamed { get; }

    public static OrDoubt<WriteSource> Of(LogTable table)
    {
        var columns = new WriteColumns(table);
        return columns.FindTime().Then(time => columns.FindValues(time).Then<WriteSource>(values =>
            values.DistinctBy(table.ByteUnitOf).Count() == 1
                ? new WriteSource(table, time, values)
                : throw new LogException(table.HeaderLine, "only columns with the same unit can be added up", option: "column")));
    }

    public static bool IsSegment(string name) => SegmentName().IsMatch(name);

    public ReadOnlySpan<char> ValueIn(LogRows row, int column) =>
        HasBlockIo ? row[column][(row[column].IndexOf('/') + 1)..].Trim() : row[column];

    /// <summary>Whether a column has at most this share of different values in the sample.</summary>
    public bool Repeats(int column, double share) => _table.CountValues(column) <= share * _table.SampleCount;

    /// <summary>A column of values may change its name, if its meaning stays and its unit can be converted.</summary>
    private double? FactorForNewName(int column, string name)
    {
        var usualName = _table.NameOf(column);
        var changesMeaning = WriteColumns.ChangesMeaning(_table.WordsOf(column), LogTable.Words(name));
        var changesScale = ByteUnit.IsScaled(name) != ByteUnit.IsScaled(usualName)
            || !ByteUnit.PartlyNamed(name).SequenceEqual(ByteUnit.PartlyNamed(usualName));
        if (!Values.Contains(column) || changesMeaning || changesScale)
        {
            return null;
        }

        var (usual, unit) = (ByteUnit.InName(usualName), ByteUnit.InName(name));
        var keepsPeriod = NamedPeriod.In(usualName)?.Seconds == NamedPeriod.In(name)?.Seconds;

        var inUse = _table.Choice.Unit is { } chosen ? ByteUnit.InCell(chosen) : usual;
        if (inUse is not { } to || unit is not { } from)
        {
            return keepsPeriod && unit is null ? 1 : null;
        }

        // Amounts and rates cannot be converted into each other.
        var areLikeAmounts = from.PerS is null && to.PerS is null && keepsPeriod;
        var timeFactor = areLikeAmounts ? 1 : to.PerS / from.PerS;
        return timeFactor * from.Bytes / to.Bytes;
    }

    /// <summary>24 hexadecimal digits. pgBackRest appends a checksum.</summary>
    [GeneratedRegex(@"(?<![0-9A-Fa-f])[0-9A-F]{24}(-[0-9a-f]{40})?(\.(?!backup|history)[a-z][a-z0-9]*)*$")]
    private static partial Regex SegmentName();

    [GeneratedRegex(@"\.(gz|gzip|bz2|xz|lz4|lzo|lzma|zst|zstd|br|snappy|sz|zip)(\.[a-z]+)?$", RegexOptions.IgnoreCase)]
    private static partial Regex CompressedName();
}
