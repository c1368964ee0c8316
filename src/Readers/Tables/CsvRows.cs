using nietras.SeparatedValues;

namespace WalSweep.Readers;

/// <summary>Rows of a CSV file. Quoted fields may contain line breaks. The table is null while the file is sampled.</summary>
internal sealed class CsvRows(SepReader reader, char delimiter, LogTable? table = null) : LogRows(reader)
{
    // Sep starts at 2 if there is no header.
    public override int LineNumber => reader.Current.RowIndex == 0 ? 1 : reader.Current.LineNumberFrom;

    public override int Count => reader.Current.ColCount;

    public override ReadOnlySpan<char> this[int column] => column < Count ? reader.Current[column].Span.Trim() : [];

    /// <summary>
    /// A row whose quotes all enclose whole fields. Sep pairs quotes anywhere, so a stray one would swallow the lines up to the next.
    /// </summary>
    private Regex WellQuotedRow => field ??= new($"""^(?>( *("[^"]*")+ *|[^"{delimiter}]*)([{delimiter}]|\z))*\z""");

    public override bool MoveNext()
    {
        try
        {
            while (reader.MoveNext())
            {
                var row = reader.Current;
                if (row.LineNumberToExcl - row.LineNumberFrom > 1 && !WellQuotedRow.IsMatch(row.Span))
                {
                    throw new LogException(
                        LineNumber,
                        "a quote opens in this line and does not close at the end of its field; "
                            + "write two quotes (\"\") for one within a field");
                }

                // A file with NUL bytes gets here only if the user has agreed to skip their lines.
                var hasNoQuotes = !row.Span.Contains('"');
                if (LineNumber >= (table?.Head.DataLine ?? 1) && !row.Span.Contains('\0') && FindFilled() >= 0
                    && !IsDecoration(row.Span.Trim()))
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
            table.Choice.RefuseUnread(LineNumber, "this line may be a note, or a row with another separator");
        }
    }
}
