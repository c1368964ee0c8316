namespace WalSweep.Tests.Sweep.Rows;

/// <summary>What docs/columns.md says about the columns of the rows follows from their declarations.</summary>
[Collection(Page)]
public sealed class RowDocumentationTests
{
    /// <summary>The page. It also names the collection of the tests that check the pages about results, so they run in turn.</summary>
    internal const string Page = "docs/columns.md";

    private static readonly RowSchema _schema = new([.. ProtocolVersion.All.Select(version => version.Name)], []);

    [Fact]
    public void The_columns_page_matches_the_declared_columns() => DerivedTable.Check(
        Page,
        "## Columns of the rows",
        ["| column | type | meaning |", "|---|---|---|", .. _schema.Columns.Select(Line)]);

    /// <summary>The values of <c>protocol</c> are in docs/parameters.md, which <c>ConfigReferenceTests</c> checks.</summary>
    [Fact]
    public void The_columns_page_explains_every_enumeration_value()
    {
        foreach (var column in _schema.Columns.Where(column => column.Names is not null && column.Name != "protocol"))
        {
            var rows = DerivedTable.Read(Page, $"### Values of `{column.Name}`");
            Assert.Equal(column.Names!, rows.Select(row => row[0]));
            Assert.All(rows, row => Assert.NotEmpty(row[1]));
        }
    }

    [Fact]
    public void Every_column_has_a_minimum_of_zero() => Assert.All(_schema.Columns, column => Assert.Equal(0, column.Min));

    [Fact]
    public void Names_end_in_their_unit_and_only_times_and_bytes_are_doubles() => Assert.All(_schema.Columns, CheckUnitAndType);

    /// <summary>The pages state units as a rule, instead of listing them for each column.</summary>
    internal static void CheckUnitAndType(RowColumn column)
    {
        string unit = column.Name.Split('_') switch
        {
            [.., "byte", "s"] => "byte·s",
            [.., var last] when last is "s" or "bytes" or "entries" => last,
            _ => "",
        };
        Assert.Equal(unit, column.Unit);
        Assert.Equal(unit is "s" or "bytes" or "byte·s", column.Type == ColumnType.Double);
    }

    internal static string TypeOf(RowColumn column) =>
        column.Type == ColumnType.Enumeration ? "STRING" : column.Type.ToString().ToUpperInvariant();

    private static string Line(RowColumn column) =>
        $"| `{column.Name}` | {TypeOf(column)} | {column.Meaning}{(column.NullMeans is null ? "" : $" NULL if {column.NullMeans}.")} |";
}
