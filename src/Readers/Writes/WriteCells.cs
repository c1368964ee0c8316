namespace WalSweep.Readers;

/// <summary>Parses write history values: 500000, "20 MB/s", or an LSN such as 16/B374D848.</summary>
/// <param name="given">The unit that the user gave. It says whether "Mb" means bits.</param>
/// <param name="decimalMark">A point or a comma.</param>
internal sealed class WriteCells(string? given, char decimalMark)
{
    private readonly Dictionary<string, ByteUnit?>.AlternateLookup<ReadOnlySpan<char>> _units =
        new Dictionary<string, ByteUnit?>().GetAlternateLookup<ReadOnlySpan<char>>();

    private (string Text, ByteUnit? Unit) _lastRowUnit = ("", null);

    /// <summary>A unit with a lowercase b, if a cell has one.</summary>
    public string? UnclearUnit { get; private set; }

    /// <summary>A number such as 1.20001E+14, to which Excel rounds long ones when it saves.</summary>
    public string? Rounded { get; private set; }

    public bool HasBareNumbers { get; private set; }

    public bool HasRates { get; private set; }

    public bool HasSizes { get; private set; }

    public bool HasLsns { get; private set; }

    public static bool IsLsn(string cell) => TryReadLsn(cell, out _);

    public bool Fits(string cell) => TryRead(cell.Replace(',', '.'), [], out _, out _) || TryRead(cell, [], out _, out _);

    /// <summary>Reads a bare number, or else bytes, or bytes a second if the unit is that of a rate.</summary>
    /// <param name="cell">The text.</param>
    /// <param name="rowUnit">The row's cell in a column of units, if there is one.</param>
    /// <param name="value">The result.</param>
    /// <param name="isBare">Whether it is a number without a unit.</param>
    public bool TryRead(ReadOnlySpan<char> cell, ReadOnlySpan<char> rowUnit, out double value, out bool isBare)
    {
        const NumberStyles Plain = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        isBare = false;
        if ((decimalMark == '.' && double.TryParse(cell, Plain, CultureInfo.InvariantCulture, out value)) || TryReadNumber(cell, out value))
        {
            if (cell is [_, '.' or ',', _, _, _, _, _, 'E', '+', _, _])
            {
                Rounded ??= cell.ToString();
            }

            if (!rowUnit.IsEmpty && RowUnitOf(rowUnit) is { } own)
            {
                return TryScale(own, ref value);
            }

            isBare = true;
            HasBareNumbers |= value > 0;
            return double.IsFinite(value);
        }

        if (TryReadLsn(cell, out value))
        {
            return HasLsns = true;
        }

        var length = PlainNumber.LengthOf(cell);
        return TryReadNumber(cell[..length], out value) && UnitOf(cell[length..].Trim()) is { } unit && TryScale(unit, ref value);
    }

    /// <summary>A value's unit in bytes, or 0 if it has none, and the worth of its last digit: 0.01 for 2.01. Null for an LSN.</summary>
    public (double UnitBytes, double Digit)? LastDigitOf(ReadOnlySpan<char> cell, ReadOnlySpan<char> rowUnit)
    {
        var length = PlainNumber.TryToPlain(cell, decimalMark, out _) ? cell.Length : PlainNumber.LengthOf(cell);
        var unit = length < cell.Length ? UnitOf(cell[length..].Trim()) : RowUnitOf(rowUnit);
        if (!PlainNumber.TryToPlain(cell[..length], decimalMark, out var plain) || (length < cell.Length && unit is null))
        {
            return null;
        }

        var parts = plain.Split('e', 'E');
        var decimals = parts[0].Contains('.') ? parts[0].Length - 1 - parts[0].IndexOf('.') : 0;
        var digit = DecimalNumber.Parse(parts is [_, var exponent] ? $"1E{exponent}" : "1", powerOfTen: -decimals);
        return double.IsFinite(digit) ? (unit?.Bytes ?? 0, digit) : null;
    }

    /// <summary>PostgreSQL writes a 64-bit position as two hexadecimal halves.</summary>
    private static bool TryReadLsn(ReadOnlySpan<char> cell, out double value)
    {
        value = 0;
        if (cell.IndexOf('/') is > 0 and var slash
            && uint.TryParse(cell[..slash], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var high)
            && uint.TryParse(cell[(slash + 1)..], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var low))
        {
            value = ((ulong)high << 32) | low;
            return true;
        }

        return false;
    }

    private bool TryScale(ByteUnit unit, ref double value)
    {
        (HasRates, HasSizes) = (HasRates || unit.PerS is not null, HasSizes || unit.PerS is null);
        value *= unit.Bytes / (unit.PerS ?? 1);
        return double.IsFinite(value);
    }

    private ByteUnit? RowUnitOf(ReadOnlySpan<char> cell)
    {
        if (!cell.SequenceEqual(_lastRowUnit.Text))
        {
            var text = cell.ToString();
            _lastRowUnit = (text, _units.TryGetValue(cell, out var known) ? known : ByteUnit.InCell(text));
            if (_lastRowUnit.Unit is not null)
            {
                _units[cell] = _lastRowUnit.Unit;
            }
        }

        return _lastRowUnit.Unit;
    }

    private bool TryReadNumber(ReadOnlySpan<char> text, out double value)
    {
        value = 0;
        return PlainNumber.TryToPlain(text, decimalMark, out var plain)
            && double.TryParse(plain, NumberStyles.Float, CultureInfo.InvariantCulture, out value);
    }

    private ByteUnit? UnitOf(ReadOnlySpan<char> cell)
    {
        if (_units.TryGetValue(cell, out var found))
        {
            return found;
        }

        var (text, meant) = (cell.ToString(), given?.Contains("bit", StringComparison.Ordinal) == true ? "bit" : "B");
        if ((found = ByteUnit.Parse(text)) is null
            && (found = ByteUnit.Parse(text.Replace("b", meant, StringComparison.Ordinal))) is not null)
        {
            UnclearUnit ??= text;
        }

        return found is null ? null : _units[cell] = found;
    }
}
