using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>report</c>: what it writes, and what it says of folders of which it cannot write all.</summary>
public sealed class ReportVerbTests
{
    private static readonly string[] _files =
    [
        "answers.csv", "boundaries-outage-write-rate.csv", "boundary-rows-outage-write-rate.csv", "causes.csv", "costs.csv",
        "differences-narrow.svg", "differences.svg", "fates.csv", "index.html",
        "pair-times-narrow.svg", "pair-times.csv", "pair-times.svg", "pair-timing.csv", "pairs.csv",
        "recovery-ccdf.csv", "recovery-limit.csv", "recovery-narrow.svg", "recovery.svg", "regions-detail-narrow.svg", "regions-detail.svg",
        "regions-narrow.svg", "regions.svg", "slide-boundary-retention.png", "slide-recovery.png", "slide-regions.png", "summary.csv",
        "sweep.csv", "v2-boundaries-narrow.svg", "v2-boundaries.csv", "v2-boundaries.svg", "v2-boundary-verdicts.csv",
    ];

    [Fact]
    [Heavy]
    public void ItWritesWhatTheRunWroteByteForByteWhereverTheResultsAre()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 3000);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["a"], "--threads", "2").ExitCode);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["b"], "--threads", "1", "--no-report").ExitCode);
        Assert.Empty(Directory.GetFiles(ReportOf(folder["b"])));
        Directory.Delete(ReportOf(folder["b"]));
        var (exitCode, output, errors) = Run("report", folder["b"]);
        Assert.Equal((ExitCode.Done, ""), (exitCode, output));
        Assert.Matches("^Drawing the report\n(Of V.+, build V|No clear winner).*\nReport: ", errors);
        Assert.EndsWith(
            $"\nReport: {Path.Combine(ReportOf(folder["b"]), "index.html")} ({_files.Length} files)\n", errors, StringComparison.Ordinal);
        var first = TemporaryFolder.BytesOf(ReportOf(folder["a"]));
        Assert.Equal([OwnFiles.ListName, .. _files], first.Keys);
        Assert.Equal(first, TemporaryFolder.BytesOf(ReportOf(folder["b"])));

        // Again, over what is there; what somebody else put beside it stays.
        File.WriteAllText(Path.Combine(ReportOf(folder["b"]), "mine.txt"), "mine");
        File.WriteAllText(Path.Combine(ReportOf(folder["b"]), "index.html"), "old");
        Assert.Equal(ExitCode.Done, Run("report", folder["b"]).ExitCode);
        var again = TemporaryFolder.BytesOf(ReportOf(folder["b"]));
        Assert.True(again.Remove("mine.txt"));
        Assert.Equal(first, again);
    }

    [Fact]
    public void VerboseNamesEachFileThatIsWritten()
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

    /// <summary>The command that it names finishes the sweep.</summary>
    [Fact]
    public void AnUnfinishedSweepIsResumedWithTheCommandThatIsNamed()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 100_000), "--out", folder["out"], "--no-report").ExitCode);
        foreach (string verb in (string[])["report", "status", "analyze"])
        {
            File.Delete(RowsOf(folder["out"], 1));
            var (exitCode, _, errors) = Run(verb, folder["out"]);
            Assert.Equal(ExitCode.Incomplete, exitCode);
            const string Resume = "Unless a run is going on, resume it with: walsweep ";
            string command = errors.Split('\n').Single(line => line.StartsWith(Resume, StringComparison.Ordinal))[Resume.Length..];
            var resumed = Run(command.Split(' '));
            Assert.True(resumed.ExitCode == ExitCode.Done, resumed.Errors);
            Assert.Contains("Resuming: 65,536 scenarios done already\n", resumed.Errors, StringComparison.Ordinal);
            Assert.Equal(ExitCode.Done, Run("status", folder["out"]).ExitCode);
        }
    }

    [Fact]
    public void TheDocumentedTreeHasWhatARunLeavesBehind()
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
    public void AHalfFinishedSweepIsReportedAsFarAsItIsAndSaysSo()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 200_000), "--out", folder["out"], "--no-report").ExitCode);
        File.Delete(RowsOf(folder["out"], 1));
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        Assert.Contains($"The sweep in {folder["out"]} is not finished: the report covers 134,464 of 200,000 scenarios.\n", errors,
            StringComparison.Ordinal);
        string page = PageOf(folder["out"]);
        Assert.Contains("This sweep is not finished. The report covers 134,464 of 200,000 scenarios.", page, StringComparison.Ordinal);
        Assert.Contains("Under V2 no replica falls behind.", page, StringComparison.Ordinal);

        // With one version there is nothing to switch; calm weather has no map, and says what would have.
        Assert.DoesNotContain("name=\"version\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<figure", page, StringComparison.Ordinal);
        Assert.Contains("walsweep run configs/quickstart.json", page, StringComparison.Ordinal);
        Assert.Contains("nothing recovers here", page, StringComparison.Ordinal);
    }

    [Fact]
    public void OfASweepThatHasOnlyBeenBegunThePageSaysNoMore()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        File.Delete(RowsOf(folder["out"], 0));
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        Assert.Contains("the report covers 0 of 100 scenarios", errors, StringComparison.Ordinal);
        Assert.Contains("No results yet", PageOf(folder["out"]), StringComparison.Ordinal);
        Assert.Equal([OwnFiles.ListName, "index.html", "sweep.csv"], TemporaryFolder.BytesOf(ReportOf(folder["out"])).Keys);
    }

    [Fact]
    public void WhatAFullerReportLeftGoesAndWhatSomebodyElsePutThereStays()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]).ExitCode);
        Assert.True(File.Exists(Path.Combine(ReportOf(folder["out"]), "regions.svg")));
        File.WriteAllText(Path.Combine(ReportOf(folder["out"]), "regions-retention.svg"), "mine");
        File.WriteAllText(Path.Combine(ReportOf(folder["out"]), "regions.png"), "mine");
        File.Delete(RowsOf(folder["out"], 0));
        Assert.Equal(ExitCode.Incomplete, Run("report", folder["out"]).ExitCode);
        Assert.Equal([OwnFiles.ListName, "index.html", "regions-retention.svg", "regions.png", "sweep.csv"],
            TemporaryFolder.BytesOf(ReportOf(folder["out"])).Keys);
    }

    /// <summary>Where results are kept on a disk of their own, a folder is often a link.</summary>
    [PosixFact]
    [Heavy]
    public void FoldersThatAreLinksAreFollowed()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]).ExitCode);
        foreach (string name in (string[])["report", "cells"])
        {
            var expected = TemporaryFolder.BytesOf(Path.Combine(folder["out"], name));
            Directory.Delete(Path.Combine(folder["out"], name), recursive: true);
            Directory.CreateDirectory(folder[name]);
            Directory.CreateSymbolicLink(Path.Combine(folder["out"], name), folder[name]);
            Assert.Equal(ExitCode.Done, Run("report", folder["out"]).ExitCode);
            Assert.Equal(folder[name], new DirectoryInfo(Path.Combine(folder["out"], name)).LinkTarget);
            Assert.Equal(expected, TemporaryFolder.BytesOf(folder[name]));
        }
    }

    [Fact]
    public void OneScenarioIsASweep()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 1), "--out", folder["out"]).ExitCode);
        Assert.Contains("stormy · 1 scenario, each under every version", PageOf(folder["out"]), StringComparison.Ordinal);
    }

    [Fact]
    public void APartWhoseReceiptIsDamagedIsLeftOutAndNamed()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 100_000), "--out", folder["out"], "--no-report").ExitCode);
        File.WriteAllText(ReceiptOf(folder["out"], 0), "{");
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        Assert.Contains($"{ReceiptOf(folder["out"], 0)} is not a receipt; this part is left out", errors, StringComparison.Ordinal);
        Assert.Contains("The report covers 34,464 of 100,000 scenarios.", PageOf(folder["out"]), StringComparison.Ordinal);
    }

    [Fact]
    public void CountsThatAreDamagedAreNoBasisForAReport()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        ChangeReceipt(folder["out"], receipt => receipt["tally"] = "AAAA");
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Contains($"\n{ReceiptOf(folder["out"], 0)}: ", errors, StringComparison.Ordinal);
        Assert.Contains("Remove that file and run the sweep again", errors, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(ReportOf(folder["out"])));
    }

    [Fact]
    public void PartsOfAnotherSweepAreRefused()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        ChangeReceipt(folder["out"], receipt => receipt["sweep"]!["schema_version"] = 1);
        var (exitCode, _, errors) = Run("report", folder["out"]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.Matches("has schema version 1, and this program has [0-9]+\n", errors);
        Assert.Contains("Use that version to report them", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("report")]
    [InlineData("report/index.html")]
    [InlineData(".report.lock")]
    [Heavy]
    public void WhatStandsInItsWayIsNamed(string inTheWay)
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

    private static (int ExitCode, string Output, string Errors) Run(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        int exitCode = CommandLine.Run(arguments, new Streams(output, errors, false, false, 80, true));
        return (exitCode, output.ToString(), errors.ToString());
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
