using nietras.SeparatedValues;

namespace WalSweep.Readers;

/// <summary>A text file whose delimiter and header line are detected. Printed tables are handed on to their readers.</summary>
internal sealed class CsvTable(string path, char delimiter, TableHead head) : LogTable(head)
{
    private const int _leastHead = 64 * 1024, _mostHead = 32 << 20, _leastHeadLines = 20;

    /// <summary>Samples the first lines, looking for a header with the given names.</summary>
    public static OrDoubt<LogTable> Read(string path, ColumnChoice choice)
    {
        var (text, names) = (ReadHead(path, out var isWhole), choice.Names);
        var lines = SharedFile.ReadLines(path).Select((line, index) => (LineNumber: index + 1, Text: line))
            .Where(line => !string.IsNullOrWhiteSpace(line.Text) && !line.Text.Contains('\0'));
        if (text.StartsWith(SysstatTable.HeaderStart, StringComparison.Ordinal)
            || text.Contains($"\n{SysstatTable.HeaderStart}", StringComparison.Ordinal))
        {
            return SysstatTable.ReadText(lines, choice);
        }

        ScreenOutput.Refuse(text);
        TableFile.RequireNoSheet(choice);
        if (AlignedTable.BoxedRow().IsMatch(text))
        {
            return AlignedTable.ReadBoxed(lines, choice);
        }

        var delimiters = Delimiter.Rank(text);
        var delimiter = delimiters.FirstOrDefault(mark => TableHead.FindNamed(ReadSample(text, mark, isWhole), names) >= 0, delimiters[0]);
        var rows = ReadSample(text, delimiter, isWhole);
        if (rows.Count == 0)
        {
            throw new LogException(0, "expected a line with the names of the columns, found an empty file");
        }

        var lowerHalf = rows[(rows.Count / 2)..];
        var hasNoDelimiter = rows.Count > 2 && 2 * lowerHalf.Count(row => row.Cells.Length == 1) > lowerHalf.Count;
        var mayBeAligned = (hasNoDelimiter || rows[0].Cells.Length == 1) && 2 * rows.Count(row => row.Cells[0].Contains(' ')) > rows.Count;

        // Trying the first lines saves a pass over a long file of another kind.
        var titles = mayBeAligned ? AlignedTable.CountTitles([.. lines.Take(TableHead.SampleRows)], mayHaveTitles: hasNoDelimiter) : null;
        if (titles is { } count && AlignedTable.TryRead(lines, count) is { } aligned)
        {
            return aligned;
        }

        var spaced = rows.Count(row => row.Cells is [var line] && line.Contains(' ') && line.Any(char.IsAsciiDigit));
        var isSpaced = 2 * spaced >= rows.Count && rows.TrueForAll(row => CellText.KindOf(row.Cells[0]) == CellKind.Text);
        if (titles is not null || isSpaced)
        {
            throw new LogException(0, "cannot tell where the columns end; align them under one line of names, or put commas between them");
        }

        return new CsvTable(path, delimiter, TableHead.Of(rows, names)) { HasPointDecimals = delimiter == ',', HasTotals = true };
    }

    protected override LogRows OpenRows(IReadOnlyCollection<int> columns) =>
        new CsvRows(Split(SharedFile.OpenText(path), delimiter), delimiter, this);

    // Lines may differ in length, because many tables have titles above and notes below.
    private static SepReader Split(TextReader text, char delimiter) =>
        new SepReaderOptions(new(delimiter)) { HasHeader = false, Unescape = true, Trim = SepTrim.All, DisableColCountCheck = true }
            .From(text);

    /// <summary>The start of the file. It has some rows below the header, even if the table has thousands of columns.</summary>
    private static string ReadHead(string path, out bool isWhole)
    {
        using var reader = SharedFile.OpenText(path);
        var head = "";
        do
        {
            var buffer = new char[Math.Max(_leastHead, head.Length)];
            var length = reader.ReadBlock(buffer);
            (head, isWhole) = (head + new string(buffer, 0, length), length < buffer.Length);
        }
        while (!isWhole && head.Length < _mostHead && Math.Max(head.AsSpan().Count('\n'), head.AsSpan().Count('\r')) < _leastHeadLines);

        var lastLineEnd = head.LastIndexOfAny(['\n', '\r']);
        return !isWhole && lastLineEnd > 0 ? head[..(lastLineEnd + 1)] : head;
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
