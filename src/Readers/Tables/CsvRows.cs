using nietras.SeparatedValues;

namespace WalSweep.Readers;

/// <summary>Rows of a CSV file. Quoted fields may contain line breaks. The table is null while the file is sampled.</summary>
internal sealed class CsvRows(SepReader reader, char delimiter, LogTable? table = null) : LogRows(reader)
{
    /// <summary>The rows of a line with NUL bytes. The first is the current row.</summary>
    private List<string[]> _repairedRows = [];

    /// <summary>The number of fields in the last line without NUL bytes.</summary>
    private int _width;

    // Sep starts at 2 if there is no header.
    public override int LineNumber => reader.Current.RowIndex == 0 ? 1 : reader.Current.LineNumberFrom;

    public override int Count => _repairedRows is [var cells, ..] ? cells.Length : reader.Current.ColCount;

    public override ReadOnlySpan<char> this[int column] => column >= Count ? []
        : _repairedRows is [var cells, ..] ? cells[column]
        : reader.Current[column].Span.Trim();

    /// <summary>
    /// A row whose quotes all enclose whole fields. Sep pairs quotes anywhere, so a stray one would swallow the lines up to the next.
    /// </summary>
    private Regex WellQuotedRow => field ??= new($"""^(?>( *("[^"]*")+ *|[^"{delimiter}]*)([{delimiter}]|\z))*\z""");

    public override bool MoveNext()
    {
        if (_repairedRows.Count > 1)
        {
            _repairedRows.RemoveAt(0);
            return true;
        }

        try
        {
            while (reader.MoveNext())
            {
                var row = reader.Current;
                if (row.LineNumberToExcl - row.LineNumberFrom > 1 && !WellQuotedRow.IsMatch(row.Span.TrimEnd('\0')))
                {
                    throw new LogException(
                        LineNumber,
                        "a quote opens in this line and does not close at the end of its field; "
                            + "write two quotes (\"\") for one within a field");
                }

                var hasNoQuotes = !row.Span.Contains('"');
                RemoveNuls();
                if (LineNumber >= (table?.Head.DataLine ?? 1) && FindFilled() >= 0 && !IsDecoration(row.Span.Trim()))
                {
                    CheckSeparator(hasNoQuotes);
                    return true;
                }
            }

            return false;
        }
        catch (NotSupportedException)
        {
            throw new LogException(LineNumber + 1, "a row is longer than 16 million characters; close the quote that opens in it");
        }
    }

    private static bool IsDecoration(ReadOnlySpan<char> line) =>
        line is ['-' or '+' or '(' or '|', ..] && AlignedTable.Decoration().IsMatch(line);

    private void RemoveNuls()
    {
        _repairedRows.Clear();
        if (!reader.Current.Span.Contains('\0'))
        {
            (Damage, EndsInNuls, _width) = (null, false, Count);
            return;
        }

        var cells = Cells();
        var nuls = LineWithNuls.Of(cells, delimiter, _width, table?.Head.Shape);
        (_repairedRows, Damage) = (nuls.Rows, nuls.Removed);
        EndsInNuls = nuls.Rows.Count > 1 || cells[^1].EndsWith('\0');
        if (nuls.MayHideData)
        {
            table?.NoteUnread(LineNumber);
        }
    }

    /// <summary>A row with another separator is a single field, unless its decimal commas split it.</summary>
    private void CheckSeparator(bool hasNoQuotes)
    {
        var mayBeSplit = delimiter == ',' && hasNoQuotes && reader.Current.Span.ContainsAny(';', '|', '\t');
        if (table is not { Width: > 1 } || (Count > 1 && !mayBeSplit))
        {
            return;
        }

        // Where rows have one value, "Acme, 2026" may be a row or a note.
        var mayBeNote = Count == 1 && !table.Head.Shape.HasSeveralValues && this[0].Contains(", ", StringComparison.Ordinal);
        if (!mayBeNote)
        {
            Delimiter.RequireSame(table.Head, LineNumber, Cells());
        }
        else if (table.Head.Shape.OtherSeparatorOf(Cells()) is not null)
        {
            table.NoteUnread(LineNumber);
        }
    }
}
