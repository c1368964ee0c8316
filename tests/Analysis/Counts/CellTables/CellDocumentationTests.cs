using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.CellTables;

/// <summary>What docs/results.md says about the columns of the cell files follows from their declarations.</summary>
[Collection(RowDocumentationTests.Page)]
public sealed class CellDocumentationTests
{
    internal const string Page = "docs/results.md";

    /// <summary>A column that an earlier file has too is not described again. The text above the table names it as a join key.</summary>
    [Fact]
    public void The_documented_columns_match_the_declared_ones()
    {
        var config = SmallSweep.Config(1);
        var counts = SweepTally.CountsOf(config);
        var map = counts.Maps[0];
        HashSet<string> described = [];
        foreach (var (suffix, table) in CellFiles.TablesOf(config, counts, map))
        {
            string heading = $"### `cells/MAP{suffix}.parquet`";
            var shared = table.Columns.Where(column => described.Contains(Line(column, map.Map))).ToList();
            string[] lines = [.. table.Columns.Select(column => Line(column, map.Map)).Where(described.Add)];
            DerivedTable.Check(Page, heading, ["| column | type | meaning |", "|---|---|---|", .. lines]);
            string introduction = Golden.Read(Page).Split(heading)[1].Split("\n|")[0];
            Assert.Equal(shared.Select(column => column.Name), introduction.Split('`').Where((_, index) => index % 2 == 1));
            Assert.All(table.Columns.Where(column => !IsEdge(column, map.Map)), RowDocumentationTests.CheckUnitAndType);
        }
    }

    /// <summary>The page states the ranges of recovery times in words.</summary>
    [Fact]
    public void The_documented_time_ranges_match_the_code()
    {
        Assert.Equal((Math.ScaleB(1, -7), Math.ScaleB(1, 29)), (CellTimes.LowestS, CellTimes.HighestS));
        Assert.Equal([1, 1.25, 1.5, 1.75],
            Enumerable.Range(0, CellTimes.SlotCount).Select(CellTimes.SlotBeginS).Where(begin => begin is >= 1 and < 2));
        MessageAssert.InOrder(Golden.Read(Page), "2⁻⁷ s to 2²⁹ s", "four ranges");
    }

    private static bool IsEdge(RowColumn column, SweepMap map) =>
        column.Name.Split('_', 2) is ["from" or "to", var axis] && (axis == map.X.Axis.Column || axis == map.Y.Axis.Column);

    /// <summary>Both axes share their lines, and the outcomes share one.</summary>
    private static string Line(RowColumn column, SweepMap map)
    {
        string[] outcomes = [.. OutcomeKinds.All.Select(OutcomeKinds.Column)];
        string type = RowDocumentationTests.TypeOf(column);
        return outcomes.Contains(column.Name)
            ? $"| `{string.Join("`, `", outcomes)}` | {type} | Trials with this [outcome](glossary.md#outcomes). |"
            : $"| `{(IsEdge(column, map) ? column.Name.Split('_')[0] + "_AXIS" : column.Name)}` | {type} | {column.Meaning} |";
    }
}
