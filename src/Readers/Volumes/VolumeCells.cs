namespace WalSweep.Readers;

/// <summary>Reads the sizes and the write rates of a list of volumes. Rates in bytes are NaN if the size of an entry is.</summary>
internal sealed partial class VolumeCells(LogTable table, VolumeRequest request, List<VolumeRow> rows)
{
    /// <summary>Converts a number with its unit; null if the unit is not of the right kind.</summary>
    private delegate OrDoubt<double?> Conversion(int column, double number, string unit);

    public static bool IsAmount(string cell) => Amount().IsMatch(cell);

    public static bool IsSize(string cell)
    {
        var unit = Amount().Match(cell).Groups["unit"].Value;
        return unit is "K" or "M" or "G" or "T" or "k" or "g" or "t" || NamedUnit(unit) is { PerS: null };
    }

    public OrDoubt<List<double>> Sizes(int column) => Read(column, "a size such as 133GB", SizeOf, unit => unit.PerS is null);

    public OrDoubt<List<double>> Rates(int column) => Read(column, "a rate such as 200/s or 5MB/s", RateOf, unit => unit.PerS is not null);

    /// <summary>lvs puts &lt; before a size that it has rounded up.</summary>
    [GeneratedRegex(@"^<?(?<number>[.,]?[0-9]+([.,'’\s][0-9]+)*([eE][+-]?[0-9]+)?)\s*(?<unit>([\p{L}/].*)?)$")]
    private static partial Regex Amount();

    [GeneratedRegex(@"(?i)((?<!\p{L})i|(?-i:\p{Ll}I))ops(?!(?-i:\p{Ll}))|(writes?|rate|ops|entries)[ _(]*(/|per)[ _]*s(ec(ond)?)?\)?$")]
    private static partial Regex WritesPerSecond();

    /// <summary>A unit such as "megabytes" as a cell would have it after its number.</summary>
    private static string Spelled(string unit) => ByteUnit.InCell(unit) switch
    {
        { PerS: { } perS } rate => FormattableString.Invariant($"{rate.SizeName}/{perS:0}s"),
        { } size => size.SizeName,
        null => unit,
    };

    /// <summary>Elasticsearch writes sizes in lower case, from b to pb, and means powers of two.</summary>
    private static ByteUnit? NamedUnit(string unit) => ByteUnit.Parse(unit switch
    {
        "b" => "B",
        "kb" or "mb" or "gb" or "tb" or "pb" => $"{unit[0]}iB",
        _ => unit,
    });

    private OrDoubt<List<double>> Read(int column, string expected, Conversion convert, Func<ByteUnit, bool> isOfKind)
    {
        var format = new FormatFinder(table.NameOf(column));
        rows.ForEach(row => format.LookAt(row.Cells[column], row.Line));
        if (!format.FindDecimalMark(table).TryGet(out var mark, out var doubt))
        {
            return doubt;
        }

        bool IsUnit(string cell) => ByteUnit.InCell(cell) is { } unit && isOfKind(unit);
        var found = UnitColumn.Find(table, column, IsUnit, hasNamedUnit: table.ByteUnitOf(column) is not null);
        var units = found is not null && table.Has(found.Column, 0.5, IsUnit) ? found.Column : -1;
        var values = new List<double>();
        foreach (var row in rows)
        {
            var (parts, value) = (Amount().Match(row.Cells[column]).Groups, default(double?));
            var unit = parts["unit"].Length == 0 && units >= 0 ? Spelled(row.Cells[units]) : parts["unit"].Value;
            if (PlainNumber.TryToPlain(parts["number"].Value, mark, out var plain)
                && !convert(column, double.Parse(plain, CultureInfo.InvariantCulture), unit).TryGet(out value, out doubt)
                && row.Filter is null)
            {
                return doubt;
            }

            if (value is null && row.Filter is null)
            {
                throw new LogException(row.Line, $"expected {expected}, found {QuotedText.Of(row.Cells[column])}", table.NameOf(column));
            }

            values.Add(value ?? 0);
        }

        return values;
    }

    /// <summary>The g of lvs is binary. A capital G is binary for lsblk, but decimal for lvs and Kubernetes.</summary>
    private OrDoubt<double?> SizeOf(int column, double number, string suffix)
    {
        var (given, named) = (table.Choice.Unit, table.ByteUnitOf(column));
        var partly = ByteUnit.PartlyNamed(table.NameOf(column));
        if (given is null && (suffix is "K" or "M" or "G" or "T" || (suffix.Length == 0 && (named is null || partly.Length > 0))))
        {
            string[] units = suffix.Length > 0 ? ["GiB", "GB"] : [.. partly, "GiB", "GB", "B", "MiB", "MB", "TiB"];
            return AskForUnit(
                column, units.Select(unit => new Alternative($"with sizes in {unit}", choice => choice with { Unit = unit })));
        }

        var unit = suffix switch
        {
            "" => given is null ? named : ByteUnit.Parse(given),
            "k" or "m" or "g" or "t" => ByteUnit.Parse($"{suffix}iB"),
            "K" or "M" or "G" or "T" => ByteUnit.Parse(given!.Contains('i') ? $"{suffix}iB" : $"{suffix}B"),
            _ => NamedUnit(suffix),
        };
        return unit is { PerS: null } size ? Math.Ceiling(number * size.Bytes) : default(double?);
    }

    private OrDoubt<double?> RateOf(int column, double number, string suffix)
    {
        if ((suffix.Length > 0 ? suffix : table.Choice.RateUnit) is { } text)
        {
            return RateIn(text, number);
        }

        var (name, named) = (table.NameOf(column), table.ByteUnitOf(column));
        var partly = named?.PerS is null ? [] : ByteUnit.PartlyNamed(name);
        if (named is { PerS: { } perS } bytes && partly.Length == 0)
        {
            return (double?)(number * bytes.Bytes / perS / request.EntryBytes);
        }

        if (named is null && !ByteUnit.IsScaled(name) && WritesPerSecond().IsMatch(name))
        {
            return (double?)number;
        }

        string[] amounts = named is { } size ? [size.SizeName] : ["", "MB", "kB", "B"];
        string[] times = NamedPeriod.In(name) is { } period ? [period.Per, "/s"] : ["/s", "/min", "/h", "/day"];
        var units = partly.Length > 0 ? partly : from time in times from amount in amounts select amount + time;
        return AskForUnit(column, units.Take(5).Select(unit =>
            new Alternative($"with rates in {(unit[0] == '/' ? "writes" : "")}{unit}", choice => choice with { RateUnit = unit })));
    }

    private double? RateIn(string unit, double number)
    {
        if (ByteUnit.Parse(unit) is { PerS: { } perS } bytes)
        {
            return number * bytes.Bytes / perS / request.EntryBytes;
        }

        if (request.ParseEntryRate(FormattableString.Invariant($"{number:R}{unit}")) is { } rate)
        {
            return rate;
        }

        if (unit is ['/', ..])
        {
            return number / ByteUnit.Parse($"B{unit}")?.PerS;
        }

        return WritesPerSecond().IsMatch(unit) ? number : null;
    }

    private Doubt AskForUnit(int column, IEnumerable<Alternative> units) =>
        Doubt.Ask(table.HeaderLine, $"cannot tell the unit of {table.Quote(column)}", units);
}
