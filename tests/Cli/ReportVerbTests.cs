using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary><c>report</c>: the files that it writes, and how it handles unfinished or damaged folders.</summary>
public sealed class ReportVerbTests
{
    private static readonly string[] _files =
    [
        "boundary-examples.svg", "boundary-progress.svg", "boundary-replay-time.svg", "boundary-retention.svg", "causes.csv",
        "cluster-map.svg", "dead-disk-test.json",
        "deciding.csv", "index.html", "limits.csv", "limits.svg", "losses.csv", "losses.svg", "lost-writes.svg", "outcomes.svg",
        "questions.csv", "questions.svg", "rare.csv", "recovery.svg", "regions.svg", "review.pdf", "right-choice.svg",
        "safety-test.csv", "safety-test.json", "scorecard.csv",
        "slide-boundary-progress.png", "slide-boundary-replay-time.png", "slide-boundary-retention.png", "slide-build.png",
        "slide-decision.png", "slide-lost-writes.png",
        "slide-questions.png", "slide-regions.png", "slide-setup.png", "steps.csv", "steps.json", "steps.svg", "summary.csv",
        "v2-chart-points.csv", "v2-choices.json", "verdict.json",
    ];

    [Fact]
    [Heavy]
    public void Report_writes_the_same_bytes_as_run_in_any_folder()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 3000);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["a"], "--threads", "2").ExitCode);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["b"], "--threads", "1", "--no-report").ExitCode);
        Assert.Empty(Directory.GetFiles(ReportOf(folder["b"])));
        Directory.Delete(ReportOf(folder["b"]));
        var (exitCode, output, errors) = Run("report", folder["b"]);
        Assert.Equal((ExitCode.Done, ""), (exitCode, output));
        Assert.Matches("^Drawing the report\nV(.*\n)*.* no rebuild (.*\n)+If the primary fails(.*\n)+Report: ", errors);
        Assert.EndsWith(
            $"\nReport: {Path.Combine(ReportOf(folder["b"]), "index.html")}, with the slides in review.pdf\n", errors,
            StringComparison.Ordinal);
        var first = TemporaryFolder.HashesOf(ReportOf(folder["a"]));
        Assert.Equal([OwnFiles.ListName, .. _files], first.Keys);
        Assert.Equal(first, TemporaryFolder.HashesOf(ReportOf(folder["b"])));

        // A second report overwrites its own files and keeps the user's.
        File.WriteAllText(Path.Combine(ReportOf(folder["b"]), "mine.txt"), "mine");
        File.WriteAllText(Path.Combine(ReportOf(folder["b"]), "index.html"), "old");
        Assert.Equal(ExitCode.Done, Run("report", folder["b"]).ExitCode);
        var again = TemporaryFolder.HashesOf(ReportOf(folder["b"]));
        Assert.True(again.Remove("mine.txt"));
        Assert.Equal(first, again);
    }

    [Fact]
    [Heavy]
    public void The_verbose_option_lists_every_file_written()
    {
        using var folder = new TemporaryFolder();
        string[] run = ["run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--verbose"];
        string[] listed = Listed(run);
        string[] written =
            [.. Directory.GetFiles(ReportOf(folder["out"])), .. Directory.GetFiles(new ResultsLayout(folder["out"]).CellsFolder)];
        Assert.Equal(written.Where(path => Path.GetFileName(path) != OwnFiles.ListName).Order(StringComparer.Ordinal),
            listed.Order(StringComparer.Ordinal));
        Assert.Equal(listed, Listed("report", folder["out"], "--verbose"));
        Assert.Empty(Listed(run[..^1]));
        Assert.Empty(Listed("report", folder["out"]));

        string[] Listed(params string[] arguments) =>
            [
                .. Run(arguments).Errors.Split('\n').Where(line => line.StartsWith("wrote ", StringComparison.Ordinal))
                    .Select(line => line["wrote ".Length..]),
            ];
    }

    [Fact]
    [Heavy]
    public void The_suggested_command_resumes_an_unfinished_sweep()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 100_000), "--out", folder["out"], "--no-report").ExitCode);
        foreach (string verb in (string[])["report", "status", "analyze"])
        {
            File.Delete(RowsOf(folder["out"], 1));
            var (exitCode, _, errors) = Run(verb, folder["out"]);
            Assert.Equal(ExitCode.Incomplete, exitCode);
            const string Resume = "Resume it with: walsweep ";
            string command = errors.Split('\n').Single(line => line.StartsWith(Resume, StringComparison.Ordinal))[Resume.Length..];
            var resumed = Run(command.Split(' '));
            Assert.True(resumed.ExitCode == ExitCode.Done, resumed.Errors);
            MessageAssert.Names(resumed.Errors, "Resuming: 65,536 ");
            Assert.Equal(ExitCode.Done, Run("status", folder["out"]).ExitCode);
        }
    }

    [Fact]
    [Heavy]
    public void The_documented_folder_tree_lists_what_a_run_writes()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 3000), "--out", folder["out"]).ExitCode);
        string tree = Golden.Read("docs/results.md");
        string[] there =
        [
            .. Directory.EnumerateFileSystemEntries(folder["out"]),
            .. Directory.EnumerateFiles(folder["out"], OwnFiles.ListName, SearchOption.AllDirectories),
        ];
        Assert.Equal(2, there.Count(path => Path.GetFileName(path) == OwnFiles.ListName));
        Assert.All(
            there,
            path => Assert.Contains($"\n      {Path.GetRelativePath(folder["out"], path)}{(Directory.Exists(path) ? "/" : "")}", tree,
                StringComparison.Ordinal));
    }

    [Fact]
    [Heavy]
    public void The_report_of_an_unfinished_sweep_says_how_much_it_covers()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 200_000), "--out", folder["out"], "--no-report").ExitCode);
        File.Delete(RowsOf(folder["out"], 1));
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        MessageAssert.Names(errors, folder["out"], "not finished", "134,464 of 200,000");
        string page = PageOf(folder["out"]);
        MessageAssert.Names(page, "not finished", "134,464 of 200,000");
        Assert.Contains("No replica falls behind under V2.", page, StringComparison.Ordinal);

        // One version needs no switch. Without outages there is no map, so the page suggests a sweep that has one.
        Assert.DoesNotContain("name=\"version\"", page, StringComparison.Ordinal);
        var figures = Regex.Matches(page, "(?<=href=\")[^\"]+\\.svg").Select(link => link.Value);
        Assert.Equal(["losses.svg", "limits.svg", "lost-writes.svg"], figures);
        Assert.Contains("walsweep run regions", page, StringComparison.Ordinal);
        Assert.Contains("nothing recovers here", page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sweep_without_finished_parts_gets_a_page_without_results()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        File.Delete(RowsOf(folder["out"], 0));
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        MessageAssert.Names(errors, " 0 of 100 ");
        Assert.Contains("No results yet", PageOf(folder["out"]), StringComparison.Ordinal);
        Assert.Equal([OwnFiles.ListName, "index.html", "verdict.json"],
            TemporaryFolder.HashesOf(ReportOf(folder["out"])).Keys);
    }

    [Fact]
    [Heavy]
    public void Report_removes_its_stale_files_and_keeps_user_files()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]).ExitCode);
        Assert.True(File.Exists(Path.Combine(ReportOf(folder["out"]), "regions.svg")));
        File.WriteAllText(Path.Combine(ReportOf(folder["out"]), "regions-retention.svg"), "mine");
        File.WriteAllText(Path.Combine(ReportOf(folder["out"]), "regions.png"), "mine");
        File.Delete(RowsOf(folder["out"], 0));
        Assert.Equal(ExitCode.Incomplete, Run("report", folder["out"]).ExitCode);
        Assert.Equal([OwnFiles.ListName, "index.html", "regions-retention.svg", "regions.png", "verdict.json"],
            TemporaryFolder.HashesOf(ReportOf(folder["out"])).Keys);
    }

    /// <summary>Results on a separate disk are often reached through links.</summary>
    [PosixFact]
    [Heavy]
    public void Report_follows_folders_that_are_symbolic_links()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-slides").ExitCode);
        foreach (string name in (string[])["report", "cells"])
        {
            var expected = TemporaryFolder.HashesOf(Path.Combine(folder["out"], name));
            Directory.Delete(Path.Combine(folder["out"], name), recursive: true);
            Directory.CreateDirectory(folder[name]);
            Directory.CreateSymbolicLink(Path.Combine(folder["out"], name), folder[name]);
            Assert.Equal(ExitCode.Done, Run("report", folder["out"], "--no-slides").ExitCode);
            Assert.Equal(folder[name], new DirectoryInfo(Path.Combine(folder["out"], name)).LinkTarget);
            Assert.Equal(expected, TemporaryFolder.HashesOf(folder[name]));
        }
    }

    [Fact]
    [Heavy]
    public void A_sweep_of_one_scenario_gets_a_report()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 1), "--out", folder["out"]).ExitCode);
        Assert.Contains("stormy · 1 scenario, each under every version", PageOf(folder["out"]), StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_part_with_a_damaged_receipt_is_named_and_left_out()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 100_000), "--out", folder["out"], "--no-report").ExitCode);
        File.WriteAllText(ReceiptOf(folder["out"], 0), "{");
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        MessageAssert.Names(errors, ReceiptOf(folder["out"], 0), "not a receipt", "left out");
        MessageAssert.Names(PageOf(folder["out"]), "34,464 of 100,000");
    }

    [Fact]
    public void No_report_is_written_from_damaged_counts()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        ChangeReceipt(folder["out"], receipt => receipt["tally"] = "AAAA");
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Contains($"\n{ReceiptOf(folder["out"], 0)}: ", errors, StringComparison.Ordinal);
        MessageAssert.Names(errors, "Remove", "again");
        Assert.Empty(Directory.GetFiles(ReportOf(folder["out"])));
    }

    [Fact]
    public void Report_refuses_parts_with_another_schema_version()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        ChangeReceipt(folder["out"], receipt => receipt["sweep"]!["schema_version"] = 1);
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.Matches("has schema version 1, and this program has [0-9]+\n", errors);
        MessageAssert.Names(errors, "that version");
    }

    [Theory]
    [InlineData("report")]
    [InlineData("report/index.html")]
    [InlineData(".report.lock")]
    [Heavy]
    public void A_path_that_blocks_the_report_is_named(string inTheWay)
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        string path = Path.Combine(folder["out"], inTheWay);
        if (inTheWay == "report")
        {
            Directory.Delete(path);
            File.WriteAllText(path, "");
        }
        else
        {
            File.Delete(path);
            Directory.CreateDirectory(path);
        }

        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(path, errors, StringComparison.Ordinal);
    }

    private static string ReportOf(string root) => Path.Combine(root, "report");

    private static string PageOf(string root) => File.ReadAllText(Path.Combine(ReportOf(root), "index.html"));

    private static string RowsOf(string root, int part) => Path.Combine(root, "rows", "shard=00000", $"part-{part:D5}.parquet");

    private static string ReceiptOf(string root, int part) => Path.Combine(root, "receipts", "shard=00000", $"part-{part:D5}.json");

    private static void ChangeReceipt(string root, Action<JsonNode> change)
    {
        string path = ReceiptOf(root, 0);
        JsonNode receipt = JsonNode.Parse(File.ReadAllText(path))!;
        change(receipt);
        File.WriteAllText(path, receipt.ToJsonString());
    }
}
