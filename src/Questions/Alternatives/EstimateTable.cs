using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Alternatives;

/// <summary>
/// What each of some alternatives costs: a row for each, with its keys and its estimates. <see cref="EstimateChart"/> draws it, and
/// <c>EstimateWriter</c> writes it for a file, a page or a terminal.
/// </summary>
internal sealed record EstimateTable(IReadOnlyList<EstimateColumn> Columns, IReadOnlyList<EstimateRow> Rows)
{
    public const string NothingMoves = "No measure differs.";

    /// <summary>The indexes of the columns that people see.</summary>
    public List<int> Shown(ColumnRole role) =>
        [.. Enumerable.Range(0, Columns.Count).Where(column => Columns[column].Heading is not null && Columns[column].Role == role)];

    public bool Shows(string name) => Columns.Any(column => column.Name == name && column.Heading is not null);

    /// <summary>Hides the columns that fail a test, except the keys. A file still has them.</summary>
    public EstimateTable Showing(Func<EstimateColumn, List<EstimateCell>, bool> test)
    {
        bool Stays(int index) => Columns[index].Role == ColumnRole.Key || test(Columns[index], [.. Rows.Select(row => row.Cells[index])]);
        return this with { Columns = [.. Columns.Select((column, index) => Stays(index) ? column : column with { Heading = null })] };
    }

    /// <summary>Hides the columns that read the same in every row. A single row keeps them all.</summary>
    public EstimateTable WithoutConstants() => Showing((_, cells) => cells.Count == 1 || cells.Exists(cell => cell.Text != cells[0].Text));

    /// <summary>Cuts the rows into runs of one length, and folds each run that reads the same throughout into one row.</summary>
    public EstimateTable Folded(int runLength)
    {
        List<int> compared = [.. Shown(ColumnRole.Estimate), .. Shown(ColumnRole.Remark)];
        bool ReadAlike(EstimateRow one, EstimateRow other) => compared.TrueForAll(at => one.Cells[at].Text == other.Cells[at].Text);
        return Folded(runLength, (first, other) => ReadAlike(Rows[first], Rows[other]));
    }

    /// <summary>The same with another test of two rows' indexes. An estimate that differs all the same is shown as a range.</summary>
    public EstimateTable Folded(int runLength, Func<int, int, bool> areEqual)
    {
        List<EstimateRow> rows = [];
        for (var first = 0; first < Rows.Count; first += runLength)
        {
            var run = Enumerable.Range(first, runLength);
            var folds = run.All(other => areEqual(first, other));
            rows.AddRange(folds ? [Merged([.. run.Select(row => Rows[row])])] : run.Select(row => Rows[row]));
        }

        return this with { Rows = rows };
    }

    /// <summary>A folded row names its values, because it says nothing about any others.</summary>
    private EstimateRow Merged(List<EstimateRow> run)
    {
        EstimateCell Merge(EstimateCell cell, int column)
        {
            var other = run[^1].Cells[column];
            if (cell.Text == other.Text || cell.Text.Length == 0)
            {
                return cell;
            }

            if (Columns[column].Role != ColumnRole.Key)
            {
                return new($"{cell.Text} – {other.Text}", other.Value);
            }

            var values = run.Select(row => row.Cells[column].Text).Distinct().Count();
            return EstimateCell.Of(values == 2 ? $"{cell.Text} or {other.Text}" : $"all {values} values");
        }

        return run[0] with { Cells = [.. run[0].Cells.Select(Merge)] };
    }
}

internal enum ColumnRole
{
    /// <summary>A number, which a chart draws as a bar.</summary>
    Estimate,

    /// <summary>It names the row. A chart groups the rows by the first key.</summary>
    Key,

    /// <summary>Words after the numbers.</summary>
    Remark,
}

/// <summary>Where a file has the ends of a column's interval.</summary>
internal enum IntervalColumns
{
    None,

    /// <summary>Right after it. A table then shows them to people too.</summary>
    Next,

    /// <summary>After all other columns.</summary>
    Last,
}

/// <summary><paramref name="Name"/> is for files. People see only the columns that have a <paramref name="Heading"/>.</summary>
internal sealed record EstimateColumn(string Name, string? Heading, ColumnRole Role = ColumnRole.Estimate)
{
    public IntervalColumns Interval { get; init; }

    public bool IsNumber { get; init; } = Role == ColumnRole.Estimate;
}

/// <summary>The version gives the bars their colour.</summary>
internal sealed record EstimateRow(ProtocolVersion? Version, IReadOnlyList<EstimateCell> Cells);

/// <summary>People see the text. A file has the value, which is NaN if there is none.</summary>
internal sealed record EstimateCell(string Text, double Value = double.NaN)
{
    public static EstimateCell Empty { get; } = new("");

    public Interval Interval { get; init; } = Interval.Unbounded;

    /// <summary>What a file has in place of the value, such as an identifier.</summary>
    public string? InFile { get; init; }

    /// <summary>A longer text with the interval. Where there is no room for it, it shows on hover.</summary>
    public string? Detail { get; init; }

    /// <summary>If the value has no end, a chart writes this on a bar of full length.</summary>
    public string? EndlessText { get; init; } = double.IsPositiveInfinity(Value) ? Text : null;

    public static EstimateCell Of(string text, string? identifier = null) => new(text) { InFile = identifier ?? text };

    public static EstimateCell Of(ProtocolVersion version) => Of(version.Label, version.Name);

    public static EstimateCell Of(double value, Func<double, string> format) => new(format(value), value);

    public static EstimateCell Of(Measured estimate, Func<double, string> format) => new(format(estimate.Value), estimate.Value)
    {
        Interval = estimate.Interval,
        Detail = double.IsNaN(estimate.Interval.HalfWidth) ? null : estimate.Interval.Around(estimate.Value, format),
    };

    public static EstimateCell Count(long count) => new(NumberText.Count(count), count);

    public static EstimateCell Percent(double share) => Of(share, NumberText.Percent);
}
