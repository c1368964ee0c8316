namespace WalSweep.Analysis.Pages;

/// <summary>A table of a page, which is also a CSV file. The file has every column as raw values; the page shows formatted text.</summary>
/// <param name="Name">The unique file name: lower-case letters, digits, hyphens.</param>
/// <param name="Caption">What it is.</param>
/// <param name="Columns">Its columns. The first one names the row.</param>
/// <param name="Rows">Its rows.</param>
internal sealed record ReportTable(string Name, string Caption, IReadOnlyList<ReportColumn> Columns, IReadOnlyList<ReportRow> Rows)
{
    public string Name { get; } = PlainName.Require(Name, "A table's name");

    public string FileName => $"{Name}.csv";

    /// <summary>Whether the page transposes it, which reads better for few rows of many values.</summary>
    public bool IsTurned { get; init; }

    /// <summary>Whether it holds the numbers of what its section shows in another form, so that the page only links to its file.</summary>
    public bool IsFileOnly { get; init; }

    /// <summary>Whether it has no file, like the key numbers at the top of the page.</summary>
    public bool IsOfPageOnly { get; init; }

    /// <summary>Whether a narrow page lists each row's values below each other, so that none is scrolled out of sight.</summary>
    internal bool IsStackedOnPhones { get; init; }

    /// <summary>Writes it as CSV (RFC 4180, but with \n).</summary>
    /// <exception cref="InvalidOperationException">A row has more or fewer cells than there are columns.</exception>
    public void WriteCsv(TextWriter output)
    {
        RequireRectangle();
        output.Write(CsvText.Line(Columns.Select(column => column.Name)));
        var values = new string[Columns.Count];
        foreach (var row in Rows)
        {
            for (var column = 0; column < values.Length; column++)
            {
                values[column] = row.Cells[column].Value;
            }

            output.Write(CsvText.Line(values));
        }
    }

    /// <summary>The indexes of the visible columns, in display order.</summary>
    internal int[] ShownColumns()
    {
        List<ReportColumn> columns = [.. Columns];
        int PlaceOf(int column)
        {
            var before = columns.FindIndex(other => other.Name == columns[column].ShownAfter);
            return before >= 0 ? before : column;
        }

        return [.. Enumerable.Range(0, columns.Count).Where(column => columns[column].Heading is not null).OrderBy(PlaceOf)];
    }

    internal void RequireRectangle()
    {
        if (Rows.FirstOrDefault(row => row.Cells.Count != Columns.Count) is { } odd)
        {
            throw new InvalidOperationException($"Table {Name}: expected {Columns.Count} cells in every row, found {odd.Cells.Count}.");
        }
    }
}

/// <summary>A column of a table.</summary>
/// <param name="Name">Its name in the file, with the unit, such as recovery_s_median.</param>
/// <param name="Heading">Its heading in the page; null if the page does not show it.</param>
/// <param name="IsNumber">Whether its values are numbers, which are aligned right.</param>
/// <param name="BeginsGroup">Whether it is set apart from the one before.</param>
/// <param name="Version">The name of its version, with which the page hides it; null for none.</param>
internal sealed record ReportColumn(string Name, string? Heading, bool IsNumber = true, bool BeginsGroup = false, string? Version = null)
{
    /// <summary>The outcome that it counts, which gives its colour; null for none.</summary>
    public OutcomeKind? OutcomeKind { get; init; }

    /// <summary>Whether a value in it is not as expected. A terminal shows it in red.</summary>
    internal bool HasFailure { get; init; }

    /// <summary>The column after which it is displayed.</summary>
    internal string? ShownAfter { get; init; }
}

/// <summary>A row of a table.</summary>
/// <param name="Cells">One for each column.</param>
/// <param name="Version">The name of its version, with which the page hides it; null for none.</param>
internal sealed record ReportRow(IReadOnlyList<ReportCell> Cells, string? Version = null);

/// <summary>A cell of a table.</summary>
/// <param name="Text">What the page shows.</param>
/// <param name="Value">What the file has: all digits, no units; empty where there is no value.</param>
internal readonly record struct ReportCell(string Text, string Value)
{
    /// <summary>The interval or count behind the text, shown on hover; null for none.</summary>
    public string? Detail { get; init; }

    /// <summary>Whether it says that a promise is broken, so that it stands out.</summary>
    internal bool IsBroken { get; init; }

    /// <summary>What a page shows in place of the text: lines that are indented by 0, 2 or 4 spaces. Null for none.</summary>
    internal IReadOnlyList<string>? Lines { get; init; }

    /// <summary>A cell that is the same for people and programs.</summary>
    public static ReportCell Of(string text) => new(text, text);
}
