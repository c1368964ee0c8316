namespace WalSweep.Readers;

/// <summary>Parses write history values: 500000, "20 MB/s", an LSN such as 16/B374D848, or the name of a WAL segment.</summary>
internal sealed class WriteCells(ColumnChoice choice, char decimalMark)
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

    public bool HasNegatives { get; private set; }

    public ReadOnlySpan<char> WithoutSign(ReadOnlySpan<char> cell)
    {
        HasNegatives |= cell is ['-', >= '0' and <= '9', ..];
        return cell.TrimStart('-');
    }

    public static bool IsLsn(string cell) => TryReadLsn(cell, segmentBytes: 1, out _);

    public static bool IsValue(string cell)
    {
        var cells = new WriteCells(new(), '.');
        var unsigned = cell.TrimStart('-');
        return cells.TryRead(unsigned.Replace(',', '.'), [], out _, out _) || cells.TryRead(unsigned, [], out _, out _);
    }

    /// <summary>Reads a bare number, or else bytes, or bytes a second if the unit is that of a rate.</summary>
    public bool TryRead(ReadOnlySpan<char> cell, ReadOnlySpan<char> rowUnit, out double value, out bool isBare)
    {
        const NumberStyles Plain = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        isBare = false;
        if (TryReadLsn(cell, choice.SegmentBytes, out value))
        {
            HasLsns = true;
            return true;
        }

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

    /// <summary>An LSN has two hexadecimal halves. A segment's name has a timeline, the upper half, and the segment's number.</summary>
    private static bool TryReadLsn(ReadOnlySpan<char> cell, double segmentBytes, out double value)
    {
        static double Hex(ReadOnlySpan<char> digits) =>
            uint.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;
        var (high, low) = cell.IndexOf('/') switch
        {
            > 0 and var slash => (Hex(cell[..slash]), Hex(cell[(slash + 1)..])),
            _ when cell is ['0', ..] && (cell.Length == 24 || cell.IndexOf('.') == 24) =>
                (Hex(cell[8..16]), Hex(cell[16..24]) * segmentBytes),
            _ => (double.NaN, 0),
        };
        value = (high * (1L << 32)) + low;
        return value >= 0 && low <= uint.MaxValue;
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

        var (text, meant) = (cell.ToString(), choice.Unit?.Contains("bit", StringComparison.Ordinal) == true ? "bit" : "B");
        found = ByteUnit.Parse(text);
        if (found is null)
        {
            found = ByteUnit.Parse(text.Replace("b", meant, StringComparison.Ordinal));
            if (found is null)
            {
                return null;
            }

            UnclearUnit ??= text;
        }

        _units[cell] = found;
        return found;
    }
}
