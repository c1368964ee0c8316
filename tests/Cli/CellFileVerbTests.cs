using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>How <c>run</c> and <c>report</c> write cells/*.parquet, and how they report failures.</summary>
public sealed class CellFileVerbTests
{
    /// <summary>Smaller than the largest cell file.</summary>
    private const int LimitKiB = 8;

    private static readonly string[] _files =
        ["outage-write-rate-pairs.parquet", "outage-write-rate-recovery.parquet", "outage-write-rate.parquet"];

    [Fact]
    [Nightly]
    public void Run_and_report_write_identical_cell_files()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Stormy(folder, 3000);
        string written = Expect(ExitCode.Done, "run", config, "--out", folder["a"], "--threads", "1", "--verbose", "--no-slides").Errors;
        Assert.All(
            _files, file => Assert.Contains($"wrote {Path.Combine(CellsOf(folder["a"]), file)}\n", written, StringComparison.Ordinal));
        Expect(ExitCode.Done, "run", config, "--out", folder["b"], "--threads", "3", "--no-report");
        Assert.False(Path.Exists(Path.Combine(folder["b"], "report", "index.html")));
        var first = TemporaryFolder.HashesOf(CellsOf(folder["a"]));
        Assert.Equal([OwnFiles.ListName, .. _files], first.Keys);
        Assert.Equal(first, TemporaryFolder.HashesOf(CellsOf(folder["b"])));

        // First without a cells folder, then over a damaged file and next to a user's file.
        Directory.Delete(CellsOf(folder["b"]), recursive: true);
        Expect(ExitCode.Done, "report", folder["b"], "--no-slides");
        Assert.Equal(first, TemporaryFolder.HashesOf(CellsOf(folder["b"])));
        File.WriteAllText(Path.Combine(CellsOf(folder["b"]), _files[0]), "old");
        File.WriteAllText(Path.Combine(CellsOf(folder["b"]), "mine.txt"), "mine");
        MessageAssert.Names(Expect(ExitCode.Done, "run", config, "--out", folder["b"], "--no-report").Errors, "Nothing to simulate");
        var again = TemporaryFolder.HashesOf(CellsOf(folder["b"]));
        Assert.True(again.Remove("mine.txt"));
        Assert.Equal(first, again);

        // Cell files are not mistaken for rows.
        Expect(ExitCode.Done, "status", folder["b"]);
        Expect(ExitCode.Done, "analyze", folder["b"], "--rows", "--table", "summary");
    }

    [Fact]
    [Heavy]
    public void Cell_files_of_an_unfinished_sweep_are_marked_incomplete()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 70_000), "--out", folder["out"], "--no-report");
        Assert.Equal(("70000", "70000", "true"), CoverageOf(folder["out"]));
        File.Delete(new ResultsLayout(folder["out"]).RowsPath(0));
        MessageAssert.Names(Expect(ExitCode.Incomplete, "report", folder["out"]).Errors, folder["out"], "not finished", "4,464 of 70,000");
        Assert.Equal(("4464", "70000", "false"), CoverageOf(folder["out"]));
    }

    [Theory]
    [Heavy]
    [InlineData("cells", ExitCode.Usage, ExitCode.Usage)]
    [InlineData("cells/outage-write-rate.parquet", ExitCode.Incomplete, ExitCode.Usage)]
    public void A_path_that_blocks_the_cell_files_is_named(string inTheWay, int runExitCode, int reportExitCode)
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Stormy(folder, 100);
        Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--no-slides");
        var path = Path.Combine(folder["out"], inTheWay);
        if (inTheWay == "cells")
        {
            Directory.Delete(path, recursive: true);
            File.WriteAllText(path, "");
        }
        else
        {
            File.Delete(path);
            Directory.CreateDirectory(path);
        }

        var page = Path.Combine(folder["out"], "report", "index.html");
        File.Delete(page);
        Assert.Contains(path, Expect(runExitCode, "run", config, "--out", folder["out"], "--no-slides").Errors, StringComparison.Ordinal);
        Assert.Contains(path, Expect(reportExitCode, "report", folder["out"], "--no-slides").Errors, StringComparison.Ordinal);
        Assert.False(File.Exists(page));
    }

    /// <summary>A file size limit makes writes fail like a full disk, and needs no privileges.</summary>
    [PosixFact]
    [Heavy]
    public void A_failed_write_names_the_cell_file_and_keeps_its_old_content()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Stormy(folder, 3000);
        Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--no-slides");
        var (rows, cells) = (TemporaryFolder.StampsOf(folder["out"]), TemporaryFolder.HashesOf(CellsOf(folder["out"])));
        var recovery = Path.Combine(CellsOf(folder["out"]), _files[1]);
        Assert.True(new FileInfo(recovery).Length > LimitKiB << 10);
        File.WriteAllText(recovery, "old");
        foreach (var (call, exitCode) in (ReadOnlySpan<(string[], int)>)
        [
            (["report", folder["out"], "--no-slides"], ExitCode.Incomplete),
            (["run", config, "--out", folder["out"], "--no-report"], ExitCode.Incomplete),
        ])
        {
            using var verb = Walsweep.StartIn($"export DOTNET_EnableWriteXorExecute=0; ulimit -f {LimitKiB}", call);
            Assert.Equal(exitCode, verb.WaitForExit());
            Assert.Contains($"{_files[1]}: ", verb.Errors, StringComparison.Ordinal);
            MessageAssert.Names(verb.Errors, "same command");
            Assert.Equal("old", File.ReadAllText(recovery));
            Assert.Equal([OwnFiles.ListName, .. _files], TemporaryFolder.HashesOf(CellsOf(folder["out"])).Keys);
        }

        Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--no-slides");
        Assert.Equal(rows, TemporaryFolder.StampsOf(folder["out"]));
        Assert.Equal(cells, TemporaryFolder.HashesOf(CellsOf(folder["out"])));
    }

    [Fact]
    public void Replay_refuses_to_write_a_picture_into_the_cells_folder()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report");
        var errors = Expect(ExitCode.Usage, "replay", folder["out"], "--scenario", "0", "--protocol", "v2", "--svg",
            Path.Combine(CellsOf(folder["out"]), "a.svg")).Errors;
        MessageAssert.Names(errors, "part of the results");
    }

    private static (string? Scenarios, string? Count, string? Complete) CoverageOf(string root)
    {
        using var reader = TableReader.Open(Path.Combine(CellsOf(root), _files[1]));
        return (reader.File["walsweep.scenarios"], reader.File["walsweep.count"], reader.File["walsweep.complete"]);
    }

    private static string CellsOf(string root) => new ResultsLayout(root).CellsFolder;
}
