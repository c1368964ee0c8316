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

        return new CsvTable(path, encoding, delimiter, TableHead.Of(rows, names)) { HasPointDecimals = delimiter == ',', HasTotals = true };
    }

    protected override LogRows OpenRows(IReadOnlyCollection<int> columns) =>
        new CsvRows(Split(SharedFile.OpenText(path, encoding), delimiter), delimiter, Head.DataLine);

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
        using var rows = new CsvRows(Split(new StringReader(head), delimiter), delimiter);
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

/// <summary>Rows of a CSV file. Quoted fields may contain line breaks.</summary>
internal sealed class CsvRows(SepReader reader, char delimiter, int firstLine = 1) : LogRows(reader)
{
    private const string _nuls = "the NUL bytes that a crash left there";

    /// <summary>The field in which NUL bytes within the line end. The text before them is a row that the crash cut off.</summary>
    private int _first;

    // Sep starts at 2 if there is no header.
    public override int LineNumber => reader.Current.RowIndex == 0 ? 1 : reader.Current.LineNumberFrom;

    public override int Count => reader.Current.ColCount - _first;

    public override ReadOnlySpan<char> this[int column] => column >= Count ? []
        : Damage is not null ? WithoutNuls(reader.Current[_first + column].Span, isLast: column == Count - 1)
        : reader.Current[_first + column].Span.Trim();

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

    private static bool IsDecoration(ReadOnlySpan<char> line) =>
        line is ['-' or '+' or '(' or '|', ..] && AlignedTable.Decoration().IsMatch(line);

    private static ReadOnlySpan<char> WithoutNuls(ReadOnlySpan<char> cell, bool isLast)
    {
        var text = isLast ? cell.TrimEnd("\0 ") : cell;
        return text[(text.LastIndexOf('\0') + 1)..].Trim(" \t\"");
    }
}
