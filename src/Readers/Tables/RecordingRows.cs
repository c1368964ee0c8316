namespace WalSweep.Readers;

/// <summary>
/// The rows of all <see cref="Recordings"/>, with the columns in the table's order. It refuses a recording that may have one of the
/// <paramref name="needed"/> columns under another name, because that may mean another unit or measure.
/// </summary>
internal sealed class RecordingRows(LogRows rows, Recordings recordings, IReadOnlyCollection<int> needed) : LogRows(rows)
{
    private ColumnOrder? _order = recordings.First is { Cells: var first } ? ColumnOrder.Of(first, recordings.Header) : null;

    /// <summary>The line of the last header, until the first row of data under it; then null.</summary>
    private int? _headerLine = recordings.First?.LineNumber ?? 0;

    public override int LineNumber => rows.LineNumber;

    public override int Count => _order?.CountOf(rows.Count) ?? rows.Count;

    public override ReadOnlySpan<char> this[int column] => (_order?.PlaceOf(column) ?? column) is >= 0 and var place ? rows[place] : [];

    public override bool MoveNext()
    {
        while (rows.MoveNext())
        {
            // A copy of the table's own header stays a row, which the readers know and report.
            if (!TakeHeader() || _order is null)
            {
                (Damage, EndsInNuls) = (rows.Damage, rows.EndsInNuls);
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether the row is a header. If so, its order of columns applies from here on.</summary>
    private bool TakeHeader()
    {
        // This sees every row, so it stops at the first value.
        for (var place = 0; place < rows.Count; place++)
        {
            var cell = rows[place];
            if (cell is [>= '0' and <= '9', ..])
            {
                RequireNeededColumns();
                return false;
            }

            if (recordings.NamesTime(Recordings.NameIn(cell)))
            {
                return TakeHeader(Recordings.NamesIn(rows.Cells()));
            }
        }

        return false;
    }

    private bool TakeHeader(string[] names)
    {
        // Right under a header, a row that has only the time in common with it gives the units.
        var hasUnits = _headerLine is not null && names.Intersect(recordings.Header, StringComparer.OrdinalIgnoreCase).Count() <= 1;
        if (hasUnits || !recordings.IsHeader(names))
        {
            return false;
        }

        (_order, _headerLine) = (ColumnOrder.Of(names, recordings.Header), LineNumber);
        return true;
    }

    private void RequireNeededColumns()
    {
        if (_headerLine is { } line && _order is { HasOtherColumns: true } && needed.Where(_order.Lacks).ToList() is [var column, ..])
        {
            var name = QuotedText.Of(recordings.Header[column]);
            throw new LogException(
                line, $"cannot find the column {name} in the recording that begins here; put each recording in its own file");
        }

        _headerLine = null;
    }
}
