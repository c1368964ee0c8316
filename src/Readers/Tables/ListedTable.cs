namespace WalSweep.Readers;

/// <summary>A table whose format is simplest to read as a sequence of rows, which is enumerated anew for each pass.</summary>
internal sealed class ListedTable(IEnumerable<(int LineNumber, string[] Cells)> rows, TableHead head) : LogTable(head)
{
    /// <summary>For a file that has no header line of its own.</summary>
    public static ListedTable Under(string[] header, IEnumerable<(int LineNumber, string[] Cells)> rows) =>
        new(rows, new(header, HeaderLine: 0, DataLine: 1, header.Length, [.. rows.Take(TableHead.SampleRows).Select(row => row.Cells)]));

    protected override LogRows OpenRows(IReadOnlyCollection<int> columns) =>
        new Rows(rows.Where(row => row.LineNumber >= Head.DataLine).GetEnumerator());

    private sealed class Rows(IEnumerator<(int LineNumber, string[] Cells)> rows) : LogRows(rows)
    {
        public override int LineNumber => rows.Current.LineNumber;

        public override int Count => rows.Current.Cells.Length;

        public override ReadOnlySpan<char> this[int column] => column < Count ? rows.Current.Cells[column] : [];

        public override bool MoveNext() => rows.MoveNext();
    }
}
