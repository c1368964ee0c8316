using nietras.SeparatedValues;

namespace WalSweep.Readers;

/// <summary>A text file whose delimiter and header line are detected. Printed tables are handed on to their readers.</summary>
internal sealed class CsvTable(string path, Encoding encoding, char delimiter, TableHead head) : LogTable(head)
{
    private const int _leastHead = 64 * 1024, _mostHead = 32 << 20, _leastHeadLines = 20;

    /// <summary>Samples the first lines, looking for a header with the given names.</summary>
    public static OrDoubt<LogTable> Read(string path, Encoding encoding, ColumnChoice choice)
    {
        var (text, names) = (ReadHead(path, encoding, out var isWhole), choice.Names);
        var lines = SharedFile.ReadLines(path, encoding).Select((line, index) => (LineNumber: index + 1, Text: line))
            .Where(line => !string.IsNullOrWhiteSpace(line.Text));
        if (text.StartsWith(SysstatTable.HeaderStart, StringComparison.Ordinal)
            || text.Contains($"\n{SysstatTable.HeaderStart}", StringComparison.Ordinal))
        {
            return SysstatTable.ReadText(lines, choice);
        }

        ScreenOutput.Refuse(text);
        TableFile.RequireNoSheet(choice);
        if (AlignedTable.BoxedRow().IsMatch(text))
        {
            return AlignedTable.ReadBoxed(lines, names);
        }

        var delimiters = Delimiter.Rank(text);
        var delimiter = delimiters.FirstOrDefault(mark => TableHead.FindNamed(ReadSample(text, mark, isWhole), names) >= 0, delimiters[0]);
        var rows = ReadSample(text, delimiter, isWhole);
        if (rows.Count == 0)
        {
            throw new LogException(0, "expected a line with the names of the columns, found an empty file");
        }

        // Trying the first lines saves a pass over a long file of another kind.
        var hasNoDelimiter = rows[0].Cells.Length == 1 || (rows.Count > 2 && rows.Skip(1).All(row => row.Cells.Length == 1));
        var isAligned = hasNoDelimiter && 2 * rows.Count(row => row.Cells[0].Contains(' ')) > rows.Count
            && AlignedTable.TryRead(lines.Take(TableHead.SampleRows)) is not null;
        if (isAligned && AlignedTable.TryRead(lines) is { } aligned)
        {
            return aligned;
        }

        var spaced = rows.Count(row => row.Cells is [var line] && line.Contains(' ') && line.Any(char.IsAsciiDigit));
        if (isAligned || (2 * spaced >= rows.Count && rows.TrueForAll(row => CellText.KindOf(row.Cells[0]) == CellKind.Text)))
        {
            throw new LogException(0, "cannot tell where the columns end; align them under one line of names, or put commas between them");
        }

        var head = TableHead.Of(rows, names).WithAllRecordings(rows);
        return new CsvTable(path, encoding, delimiter, head) { HasPointDecimals = delimiter == ',', HasTotals = true };
    }

    public override LogRows Open(IReadOnlyCollection<int> columns) =>
        new CsvRows(Split(SharedFile.OpenText(path, encoding), delimiter), delimiter, Header, Head.DataLine);

    // Lines may differ in length, because many tables have titles above and notes below.
    private static SepReader Split(TextReader text, char delimiter) =>
        new SepReaderOptions(new(delimiter)) { HasHeader = false, Unescape = true, Trim = SepTrim.All, DisableColCountCheck = true }
            .From(text);

    /// <summary>The start of the file. It has some rows below the header, even if the table has thousands of columns.</summary>
    private static string ReadHead(string path, Encoding encoding, out bool isWhole)
    {
        using var reader = SharedFile.OpenText(path, encoding);
        var head = "";
        do
        {
            var buffer = new char[Math.Max(_leastHead, head.Length)];
            var length = reader.ReadBlock(buffer);
            (head, isWhole) = (head + new string(buffer, 0, length), length < buffer.Length);
        }
        while (!isWhole && head.Length < _mostHead && Math.Max(head.AsSpan().Count('\n'), head.AsSpan().Count('\r')) < _leastHeadLines);

        if (isWhole)
        {
            return head;
        }

        var lastLineEnd = head.LastIndexOfAny(['\n', '\r']);
        return lastLineEnd > 0 ? head[..(lastLineEnd + 1)] : head;
    }

    private static List<(int LineNumber, string[] Cells)> ReadSample(string head, char delimiter, bool isWhole)
    {
        var sample = new List<(int, string[])>();
        using var rows = new CsvRows(Split(new StringReader(head), delimiter), delimiter, header: []);
        try
        {
            sample.AddRange(rows.ReadSample());
        }
        catch (LogException) when (!isWhole && !rows.MoveNext())
        {
            // The sample ends within a quoted field.
        }

        return sample;
    }
}

/// <summary>Rows of a CSV file. Quoted fields may contain line breaks. Columns are in the order of the header.</summary>
internal sealed class CsvRows(SepReader reader, char delimiter, string[] header, int firstLine = 1) : LogRows(reader)
{
    private const string _nuls = "the NUL bytes that a crash left there";

    private readonly string? _timeName = ColumnOrder.TimeNameOf(header);

    /// <summary>The field in which NUL bytes within the line end. The text before them is a row that the crash cut off.</summary>
    private int _first;

    /// <summary>The current recording's order of columns; null if it matches the header.</summary>
    private ColumnOrder? _order;

    private bool _hasData;

    // Sep starts at 2 if there is no header.
    public override int LineNumber => reader.Current.RowIndex == 0 ? 1 : reader.Current.LineNumberFrom;

    public override int Count => _order?.Width ?? FieldCount;

    public override ReadOnlySpan<char> this[int column] => Field(_order?.PlaceOf(column) ?? column);

    private int FieldCount => reader.Current.ColCount - _first;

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
                if (row.LineNumberToExcl - row.LineNumberFrom > 1 && !WellQuotedRow.IsMatch(row.Span.TrimEnd('\0')))
                {
                    throw new LogException(
                        LineNumber,
                        "a quote opens in this line and does not close at the end of its field; "
                            + "write two quotes (\"\") for one within a field");
                }

                var start = row.Span.TrimEnd("\0 ").LastIndexOf('\0') + 1;
                _first = row.Span[..start].Count(delimiter);
                Damage = !row.Span.Contains('\0') ? null
                    : start > 0 ? _nuls + (row.Span[..start].Trim('\0') is [_, ..] cut ? $", and without {QuotedText.Of($"{cut}")}" : "")
                    : $"{_nuls}, which may have cut off the last value";
                EndsInNuls = Damage is not null && row.Span.TrimEnd(' ') is [.., '\0'];
                if (_timeName is not null)
                {
                    FollowHeader();
                }

                if (LineNumber >= firstLine && FindFilled() >= 0 && !IsDecoration(row.Span.Trim()))
                {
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

    private ReadOnlySpan<char> Field(int place)
    {
        if (place < 0 || place >= FieldCount)
        {
            return [];
        }

        var text = reader.Current[_first + place].Span;
        return Damage is null ? text.Trim() : WithoutNuls(text, isLast: place == FieldCount - 1);
    }

    /// <summary>If the row is the header of a recording, its order of columns applies from here on.</summary>
    private void FollowHeader()
    {
        var namesTime = false;
        for (var place = 0; place < FieldCount; place++)
        {
            var text = Field(place);
            if (text is [>= '0' and <= '9', ..])
            {
                _hasData |= LineNumber >= firstLine;
                return;
            }

            namesTime |= text.Equals(_timeName, StringComparison.OrdinalIgnoreCase);
        }

        string[] cells = namesTime ? [.. Enumerable.Range(0, FieldCount).Select(place => Field(place).ToString())] : [];
        if (!ColumnOrder.IsHeader(cells, header))
        {
            return;
        }

        // Above the data, such a row is a title or has the units.
        if (_hasData && ColumnOrder.AreUnrelated(cells, header))
        {
            throw ColumnOrder.Refusal(LineNumber);
        }

        _order = ColumnOrder.Of(cells, LineNumber, header);
    }

    private static bool IsDecoration(ReadOnlySpan<char> line) =>
        line is ['-' or '+' or '(' or '|', ..] && AlignedTable.Decoration().IsMatch(line);

    private static ReadOnlySpan<char> WithoutNuls(ReadOnlySpan<char> cell, bool isLast)
    {
        var text = isLast ? cell.TrimEnd("\0 ") : cell;
        return text[(text.LastIndexOf('\0') + 1)..].Trim(" \t\"");
    }
}
