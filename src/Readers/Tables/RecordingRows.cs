namespace WalSweep.Readers;

/// <summary>
/// The rows of all <see cref="Recordings"/>, with the columns in the table's order. It refuses a recording that may have one of the
/// <paramref name="needed"/> columns under another name, because that may mean another unit or measure. The exceptions are
/// those that <paramref name="renamed"/> accepts.
/// </summary>
internal sealed class RecordingRows(LogRows rows, TableHead head, IReadOnlyCollection<int> needed, RenamedColumns? renamed) : LogRows(rows)
{
    private readonly bool _isFromLogger = Recordings.IsLoggerHeader(head.Header);

    private ColumnOrder? _order = head.FirstHeader is { } first ? ColumnOrder.Of(first, head.Header) : null;
    private int _headerLine = head.DataLine - 1;
    private long _rowsUnderHeader;

    public override int LineNumber => rows.LineNumber;

    public override int HeaderLine => _headerLine;

    public override int Count => _order?.CountOf(rows.Count) ?? rows.Count;

    public override ReadOnlySpan<char> this[int column] => (_order?.PlaceOf(column) ?? column) is >= 0 and var place ? rows[place] : [];

    public override bool MoveNext()
    {
        while (rows.MoveNext())
        {
            // A repeat of the table's own header is passed on. The readers skip it and say so.
            if (!TakeHeader() || _order is null)
            {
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
            var cell = Recordings.NameIn(rows[place]);
            if (cell is [>= '0' and <= '9', ..])
            {
                CountRow();
                return false;
            }

            if (_isFromLogger ? Recordings.NamesTime(cell) : cell.Equals(head.Header[0], StringComparison.OrdinalIgnoreCase))
            {
                return BeginRecording(Recordings.NamesIn(rows.Cells()));
            }
        }

        return false;
    }

    private bool BeginRecording(string[] names)
    {
        // Right below a header, a row that shares only the time column's name gives the units.
        var givesUnits = _rowsUnderHeader == 0 && !Recordings.AreRelated(names, head.Header);
        var isHeader = _isFromLogger ? Recordings.IsLoggerHeader(names) : Recordings.IsLaterHeader(names, head.Header);
        if (givesUnits || !isHeader)
        {
            return false;
        }

        (_order, _headerLine, _rowsUnderHeader) = (ColumnOrder.Of(names, head.Header), LineNumber, 0);
        return true;
    }

    private void CountRow()
    {
        _rowsUnderHeader++;
        if (_rowsUnderHeader > Recordings.LeastRows || _order is not { OtherPlaces.Count: > 0 })
        {
            return;
        }

        // A logger's header may also stand above a short table of totals. In other files, one value under a new name is enough.
        var hasNewValue = !_isFromLogger && _order.OtherPlaces.Any(place => !CellText.IsMissing(rows[place]));
        var isRecording = hasNewValue || _rowsUnderHeader == Recordings.LeastRows;
        foreach (var column in needed.Where(_order.Lacks))
        {
            if (renamed?.Contains(_headerLine, column) == true)
            {
                _order.KeepInPlace(column);
            }
            else if (isRecording)
            {
                AcceptOrRefuse(column, _order.NewNameAt(column));
            }
        }
    }

    private void AcceptOrRefuse(int column, string? newName)
    {
        if (newName is null || renamed is null || !renamed.TryAdd(_headerLine, column, newName))
        {
            var name = QuotedText.Of(head.Header[column]);
            throw new LogException(
                _headerLine, $"cannot find the column {name} in the recording that begins here; put each recording in its own file");
        }
    }
}
