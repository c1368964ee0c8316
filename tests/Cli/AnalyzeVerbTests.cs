using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

[Heavy]
public sealed class AnalyzeVerbTests
{
    [Fact]
    public void Analyze_prints_the_same_tables_in_every_format_and_from_the_rows()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 3000), "--out", folder["out"], "--no-report");
        var text = Expect(ExitCode.Done, "analyze", folder["out"]).Output;
        Assert.Contains(".\n\nEach version and change, on the same scenarios", text, StringComparison.Ordinal);
        Assert.Contains("\nOutcomes and recovery times by version\n", text, StringComparison.Ordinal);

        // The report saves its simulations, so the commands below need not repeat them.
        Expect(ExitCode.Done, "report", folder["out"], "--no-slides");
        Assert.Equal(text, Expect(ExitCode.Done, "analyze", folder["out"], "--rows", "--threads", "2").Output);
        Assert.Contains("\n## What decided the first recovery (number of scenarios)\n\n| cause | V1 |",
            Expect(ExitCode.Done, "analyze", folder["out"], "--format", "md").Output, StringComparison.Ordinal);

        // Each table once as CSV after its name, and a line of JSON for each of its rows.
        var csv = Expect(ExitCode.Done, "analyze", folder["out"], "--format", "csv").Output.Split("\n\n").ToDictionary(
            table => table.Split('\n')[0][2..], table => table.TrimEnd('\n').Split('\n')[1..]);

        Assert.Equal(
            [
                "deciding", "questions", "scorecard", "losses", "limits", "steps", "rare", "summary", "causes", "safety-test",
                "v2-chart-points",
            ],
            csv.Keys);
        var json = Expect(ExitCode.Done, "analyze", folder["out"], "--format", "json").Output.TrimEnd('\n').Split('\n')
            .Select(line => JsonDocument.Parse(line).RootElement).ToLookup(row => row.GetProperty("table").GetString()!);
        Assert.Equal(csv.Keys.Order(), json.Select(table => table.Key).Order());
        Assert.All(json, table => Assert.Equal(csv[table.Key].Length - 1, table.Count()));
        var summary = json["summary"].Single(row => row.GetProperty("protocol").GetString() == "v2");
        Assert.Equal(3000, summary.GetProperty("trials").GetInt64());
        Assert.Equal(File.ReadAllText(Path.Combine(folder["out"], "report", "summary.csv")).TrimEnd('\n').Split('\n'), csv["summary"]);
    }

    [Fact]
    public void The_table_option_lists_the_tables_or_prints_only_the_named_one()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 300), "--out", folder["out"], "--no-slides");
        string[] names =
            [.. Expect(ExitCode.Done, "analyze", folder["out"], "--table").Output.TrimEnd('\n').Split('\n').Select(line =>
                line.Split(' ')[0])];
        Assert.Equal(
            Directory.EnumerateFiles(Path.Combine(folder["out"], "report"), "*.csv").Select(path => Path.GetFileNameWithoutExtension(path))
                .Order(StringComparer.Ordinal), names.Order(StringComparer.Ordinal));
        foreach (string name in (string[])["summary", "steps"])
        {
            Assert.Equal(File.ReadAllText(Path.Combine(folder["out"], "report", $"{name}.csv")),
                Expect(ExitCode.Done, "analyze", folder["out"], "--table", name, "--format", "csv").Output);
        }

        Assert.StartsWith("Outcomes and recovery times by version\n",
            Expect(ExitCode.Done, "analyze", folder["out"], "--table", "summary").Output,
            StringComparison.Ordinal);
        var (exitCode, output, errors) = Run("analyze", folder["out"], "--table", "sumary");
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Names(errors, "--table: ", "summary");
        MessageAssert.Names(Run("analyze", "--table", folder["out"]).Errors, $"walsweep analyze {folder["out"]} --table\n");
        MessageAssert.Names(Run("analyze", folder["out"], "--table", "summary", "--map", "outage-write-rate").Errors, "--table: ", "--map");
    }

    [Fact]
    public void Stored_counts_that_differ_from_the_rows_are_detected()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Stormy(folder, 200);
        Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--no-report");
        var layout = new ResultsLayout(folder["out"]);
        var receipt = JsonNode.Parse(File.ReadAllText(layout.ReceiptPath(0)))!;
        var counts = SweepTally.CountsOf(ConfigReader.Load(config));
        counts.AddSaved(Convert.FromBase64String(receipt["tally"]!.GetValue<string>()));
        counts.TotalsOf(0).BlockedS.Add(1);
        receipt["tally"] = Convert.ToBase64String(counts.Save());
        File.WriteAllText(layout.ReceiptPath(0), receipt.ToJsonString());
        Assert.Equal(ExitCode.Done, Run("analyze", folder["out"], "--table", "summary").ExitCode);
        var (exitCode, _, errors) = Run("analyze", folder["out"], "--rows", "--table", "summary");
        Assert.Equal(ExitCode.Unequal, exitCode);
        MessageAssert.Names(errors, "do not match", "counts");
    }

    [Fact]
    public void A_tally_with_one_changed_character_is_reported_and_no_table_is_printed()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 200), "--out", folder["out"], "--no-report");
        var path = new ResultsLayout(folder["out"]).ReceiptPath(0);
        var receipt = JsonNode.Parse(File.ReadAllText(path))!;
        var tally = receipt["tally"]!.GetValue<string>();
        foreach (var at in Enumerable.Range(0, 16).Select(step => step * (tally.Length - 4) / 16))
        {
            receipt["tally"] = $"{tally[..at]}{(tally[at] == 'C' ? 'E' : 'C')}{tally[(at + 1)..]}";
            File.WriteAllText(path, receipt.ToJsonString());
            var (exitCode, output, errors) = Run("analyze", folder["out"]);
            Assert.Equal((ExitCode.Unequal, ""), (exitCode, output));
            Assert.Contains(Path.GetFileName(path), errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_map_is_the_same_from_stored_counts_and_from_rows()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 3000), "--out", folder["out"], "--no-report");
        foreach (var map in new MapPlan(StoredSweep.ConfigOf(new ResultsLayout(folder["out"]))).Maps)
        {
            var fromCounts = Expect(ExitCode.Done, "analyze", folder["out"], "--map", map.Name, "--format", "csv").Output;
            Assert.Equal(fromCounts,
                Expect(ExitCode.Done, "analyze", folder["out"], "--map", map.Name, "--format", "csv", "--rows").Output);
            Assert.StartsWith($"# cells-{map.Name}\n", fromCounts, StringComparison.Ordinal);
        }

        var (exitCode, output, errors) = Run("analyze", folder["out"], "--map", "nowhere");
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Names(errors, "--map: ", "outage-write-rate");
    }

    /// <summary>The counts are most of a receipt. With many parts, adding them up takes longer than reading the columns.</summary>
    [Fact]
    public void A_map_from_rows_does_not_read_the_stored_counts()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 200), "--out", folder["out"], "--no-report");
        string[] fromRows = ["analyze", folder["out"], "--map", "outage-write-rate", "--rows"];
        var expected = Expect(ExitCode.Done, fromRows).Output;
        var receipt = new ResultsLayout(folder["out"]).ReceiptPath(0);
        var changed = JsonNode.Parse(File.ReadAllText(receipt))!;
        changed["tally"] = "AAAA";
        File.WriteAllText(receipt, changed.ToJsonString());
        Assert.Equal(expected, Expect(ExitCode.Done, fromRows).Output);
        Expect(ExitCode.Unequal, fromRows[..^1]);
    }

    [Fact]
    public void A_damaged_row_file_is_reported_and_no_table_is_printed()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 200), "--out", folder["out"], "--no-report");
        var path = new ResultsLayout(folder["out"]).RowsPath(0);
        var bytes = File.ReadAllBytes(path);
        bytes[40] ^= 0x40; // In the first column, the scenarios, which every scan reads.
        File.WriteAllBytes(path, bytes);
        var (exitCode, output, errors) = Run("analyze", folder["out"], "--rows");
        Assert.Equal((ExitCode.Unequal, ""), (exitCode, output));
        Assert.Contains("part-00000.parquet", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_format_and_a_missing_folder_are_refused()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, _, errors) = Run("analyze", folder["out"], "--format", "xml");
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, "--format: ", "text, md, csv, json", "\"xml\"");
        Assert.Equal(ExitCode.Usage, Run("analyze", folder["nothing"]).ExitCode);
    }

    [Fact]
    public void Analyze_covers_the_finished_parts_of_an_unfinished_sweep()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Calm(folder, 100_000), "--out", folder["out"], "--no-report");
        File.Delete(new ResultsLayout(folder["out"]).RowsPath(0));
        var (exitCode, output, errors) = Run("analyze", folder["out"], "--rows");
        Assert.Equal(ExitCode.Incomplete, exitCode);
        MessageAssert.Names(errors, "34,464 of 100,000");
        Assert.Contains("34,464", output, StringComparison.Ordinal);
    }
}
