using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>A sweep of all versions, from its config to its rows, table, maps and replays.</summary>
public sealed class AblationSweepTests
{
    private const int Count = 300;

    private static string Names => string.Join(", ", ProtocolVersion.All.Select(version => $"\"{version.Name}\""));

    /// <summary>Here the report's search finds V2's loss, but misses it without the budget. A full check finds both.</summary>
    [Theory]
    [Nightly]
    [InlineData(""" "v1_5", "v2", "v2_no_convergence_budget" """)]
    [InlineData(""" "v2", { "name": "mine", "of": "v2", "rules": { "convergence": "v1_5" } } """)]
    [InlineData(""" "v2", { "name": "mine", "of": "v2_in_turn", "rules": { "convergence": "v1_5" } } """)]
    public void V2_without_its_budget_is_not_chosen_for_its_safety(string versions)
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder.Path);
        string config = Golden.Read("tests/configs/slow-replay.json");
        File.WriteAllText(folder["two.json"], Regex.Replace(config, "\"protocols\": .*", $"\"protocols\": [{versions}],"));
        var (exitCode, answer, _) = RunAt(400, "run", "--no-slides", folder["two.json"], "--count", $"{Count}", "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Matches(@"V2 and (V2 no budget|mine) can .*only if\sa\sdisk\sdies", answer);
        Assert.DoesNotMatch("build (V2 no budget|mine)", File.ReadAllText(folder["out/report/verdict.json"]));

        using var sweep = new JudgedSweep(folder["two.json"], "--count", $"{Count}");
        Assert.DoesNotMatch("(budget|mine) over .* for safety", sweep.Decision);
    }

    [Fact]
    [Nightly]
    public void All_versions_can_run_in_one_sweep()
    {
        using var folder = new TemporaryFolder();
        string config = Golden.Read("tests/configs/slow-replay.json");
        string fewer = config.Replace("\"count\": 200000", $"\"count\": {Count}", StringComparison.Ordinal);
        File.WriteAllText(folder["all.json"], Regex.Replace(fewer, "\"protocols\": .*", $"\"protocols\": [{Names}],"));
        var (exitCode, table, _) = RunAt(400, "run", "--no-slides", folder["all.json"], "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);

        // Every version that the config lists has a row in the terminal and a column on the page.
        var shown = ProtocolVersion.All;
        var narrow = RunAt(80, "run", "--no-slides", folder["all.json"], "--out", folder["out"]).Output;
        foreach (var output in new[] { table, narrow })
        {
            Assert.All(shown, version => Assert.Single(Regex.Matches(output, $@"(?m)^{Regex.Escape(version.Label)}(  +\d|$)")));
        }

        // The report's search misses this version's loss, which `check` finds.
        var safe = Regex.Match(table.Replace('\n', ' '), @"\. ((?:(?!\. ).)+) keeps? them if at most one disk").Groups[1].Value;
        Assert.Contains(ProtocolVersion.V2Recommended.Label, safe, StringComparison.Ordinal);
        Assert.DoesNotContain(ProtocolVersion.V2WithoutConvergenceBudget.Label, safe, StringComparison.Ordinal);

        string headings = Regex.Match(File.ReadAllText(folder["out/report/index.html"]), "(?s)<th[^>]*data-versions.*?</thead>").Value;
        Assert.Equal(
            shown.Select(version => version.Name),
            Regex.Matches(headings, "(?<=data-versions=\")[^\"]+").Select(name => name.Value));
        AssertRows(folder["out"]);
        AssertLock(folder["out/config.lock.json"]);

        Assert.Equal(1 + ProtocolVersion.All.Count, File.ReadAllLines(folder["out/report/summary.csv"]).Length);
        Assert.Contains(">V2 ", File.ReadAllText(folder["out/report/regions.svg"]), StringComparison.Ordinal);

        foreach (var version in ProtocolVersion.All)
        {
            var (code, trace, _) = RunAt(200, "replay", folder["out"], "--scenario", "7", "--protocol", version.Name);
            Assert.Equal(ExitCode.Done, code);
            Assert.Contains($"\n\nscenario 7 under {version}\n", trace, StringComparison.Ordinal);
            Assert.Contains("Equal to the stored row.", trace, StringComparison.Ordinal);
        }
    }

    /// <summary>Rows are grouped by scenario, in the order of the versions.</summary>
    private static void AssertRows(string folder)
    {
        string path = Assert.Single(Directory.GetFiles(Path.Combine(folder, "rows"), "*.parquet", SearchOption.AllDirectories));
        using var reader = RowReader.Open(path);
        Assert.Equal(ProtocolVersion.All.Select(version => version.Name), reader.Schema.Protocols);
        Assert.Null(reader.FindOutOfRange());
        var cursor = reader.Read([RowColumns.Scenario, reader.Schema.Protocol]);
        long rows = 0;
        while (cursor.MoveNext())
        {
            for (int row = 0; row < cursor.RowCount; row++, rows++)
            {
                (long scenario, long version) = Math.DivRem(rows, ProtocolVersion.All.Count);
                Assert.Equal((scenario, version), (cursor.Number(0, row), cursor.Number(1, row)));
            }
        }

        Assert.Equal(Count * ProtocolVersion.All.Count, rows);
    }

    private static void AssertLock(string path) =>
        Assert.Contains(Names, Regex.Replace(File.ReadAllText(path), @"\s+", " "), StringComparison.Ordinal);
}
