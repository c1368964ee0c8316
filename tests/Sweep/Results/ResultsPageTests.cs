using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Checks the format versions in docs/releases.md, and the queries in docs/columns.md and the guide.</summary>
[Collection(RowDocumentationTests.Page)]
[Heavy]
public sealed partial class ResultsPageTests(ITestOutputHelper output, NotebookSweep sweep)
{
    private const string Page = "docs/releases.md";

    /// <summary>
    /// The oldest supported versions are those in tests/Sweep/Results/Released, which <see cref="StoredFolderTests"/> opens.
    /// </summary>
    [Fact]
    public void The_documented_format_versions_match_the_code()
    {
        var counts = SweepTally.FormatOf(SmallSweep.Config(1)).Split(',')[0];
        var stored = JsonNode.Parse(File.ReadAllText(new ResultsLayout(StoredFolder.PathOf("all-rows")).ManifestPath))!["sweep"]!;
        var oldestCounts = stored["tally_format"]!.ToString().Split(' ', ',')[1];
        string[] oldest = [stored["schema_version"]!.ToString(), oldestCounts, Text(StoredFolder.Model)];
        string[] current =
            [Text(RowColumns.SchemaVersion), counts["counts ".Length..], Text(Simulation.ModelVersion), Text(CellFiles.Version)];
        var releases = DerivedTable.Read(Page, "## Format versions");
        Assert.Equal(oldest, releases[0][3..6]);
        Assert.Equal(current, releases[^1][3..7]);
        var models = Enumerable.Range(StoredFolder.Model, Simulation.ModelVersion - StoredFolder.Model + 1).Select(Text);
        Assert.Equal(models, DerivedTable.Read(Page, "## Folders of another model").Select(row => row[0]));
    }

    /// <summary>The tables below the queries are what DuckDB answers on the results of the sweep regions.</summary>
    [NodeFact]
    public void The_documented_queries_give_the_answers_shown()
    {
        var pages = Golden.Read(RowDocumentationTests.Page) + Golden.Read("docs/guide/4-rows.md");
        var examples = Examples().Matches(pages);
        Assert.NotEmpty(examples);
        Assert.Equal(Regex.Count(pages, "```sql"), examples.Count);
        var results = Path.Combine(sweep.Root, "results/regions");
        Assert.Equal(ExitCode.Done, TestCli.Run("run", Golden.PathOf("configs/regions.json"), "--out", results, "--no-report").ExitCode);
        foreach (var (answer, example) in Ask(examples.Select(example => example.Groups["query"].Value)).Zip(examples))
        {
            var lines = example.Groups["answer"].Value.TrimEnd().Split('\n');
            Assert.Equal(answer, lines.Where((_, index) => index != 1).Select(DerivedTable.Cells));
        }
    }

    [NodeFact]
    public void The_documented_outcome_query_gives_the_counts_of_the_report_for_every_version()
    {
        // Unlike regions, this sweep has all four outcomes.
        var results = Path.Combine(sweep.Root, "results/outcomes");
        TestCli.Expect(ExitCode.Done, "run", "boundaries", "--count", "2000", "--set", "rows=all", "--out", results, "--no-report");
        var query = Examples().Match(Golden.Read(RowDocumentationTests.Page)).Groups["query"].Value
            .Replace("results/regions", "results/outcomes", StringComparison.Ordinal);
        var summary = TestCli.Run("analyze", results, "--table", "summary", "--format", "csv").Output;
        string[][] lines = [.. summary.TrimEnd().Split('\n').Select(line => line.Split(','))];
        var versions = lines[1..];
        var answers = Ask(versions.Select(version => query.Replace("'v1_5'", $"'{version[0]}'", StringComparison.Ordinal)));
        foreach (var (version, answer) in versions.Zip(answers))
        {
            var counts = OutcomeKinds.All.Select(
                kind => $"{OutcomeKinds.Label(kind)}: {version[Array.IndexOf(lines[0], OutcomeKinds.Column(kind))]}");
            Assert.Equal(
                counts.Where(count => !count.EndsWith(": 0", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
                answer.Skip(1).Select(row => $"{row[0]}: {row[1]}"));
        }

        Assert.Equal(OutcomeKinds.Count, answers.SelectMany(answer => answer.Skip(1)).DistinctBy(row => row[0]).Count());
    }

    /// <summary>DuckDB's answer to each query: the names of the columns, then the rows.</summary>
    private string[][][] Ask(IEnumerable<string> queries)
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the queries are run");
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(queries));
        Node.Install(output);
        var (exitCode, printed) = Node.Run(output, "node", "queries.mjs", sweep.Root, folder["queries.json"]);
        Assert.True(exitCode == 0, printed);
        return JsonSerializer.Deserialize<string[][][]>(printed)!;
    }

    /// <summary>A query and the table after it.</summary>
    [GeneratedRegex("```sql\n(?<query>[^`]*)```\n\n(?<answer>(\\|[^\n]*\n)+)")]
    private static partial Regex Examples();

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
