using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Folders of Release 2 open, resume, extend and merge (tests/Sweep/Results/Released).</summary>
public sealed class SecondReleaseTests
{
    private const string Single = "counts-9";
    private const string Bundled = "bundled";

    /// <summary>The bundled sweep varies only the outage, so its first figure is a curve instead of a map.</summary>
    [Theory]
    [Heavy]
    [InlineData(Single, "600")]
    [NightlyData(Bundled, "67109864")]
    [Sampled]
    public void The_report_on_a_Release_2_folder_covers_all_scenarios_and_says_what_is_missing(string name, string scenarios)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        Assert.Equal(ExitCode.Done, TestCli.Run("report", folder.Path, "--no-slides").ExitCode);
        Assert.Contains($"\nv2,{scenarios},", File.ReadAllText(folder["report/summary.csv"]), StringComparison.Ordinal);
        MessageAssert.Names(File.ReadAllText(folder["report/index.html"]), "lacks the causes of");
        MessageAssert.Names(File.ReadAllText(folder["report/regions.svg"]), "A map over");
    }

    [Theory]
    [InlineData(Single, 0)]
    [InlineData(Bundled, 64)]
    public void A_missing_part_is_rebuilt_with_the_rows_and_counts_of_Release_2(string name, int part)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var layout = new ResultsLayout(folder.Path);
        File.Delete(layout.RowsPath(part));
        Assert.Equal(ExitCode.Incomplete, TestCli.Run("status", folder.Path).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("run", StoredFolder.ConfigOf(name), "--out", folder.Path, "--no-report").ExitCode);
        StoredFolder.AssertSameParts(name, folder.Path);
    }

    [Theory]
    [Nightly]
    [InlineData(Single, "700")]
    [InlineData(Bundled, "67110000")]
    public void A_larger_count_extends_a_Release_2_folder(string name, string count)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var (exitCode, _, errors) =
            TestCli.Run("run", StoredFolder.ConfigOf(name), "--count", count, "--out", folder.Path, "--no-slides");
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Contains($"\nv2,{count},", File.ReadAllText(folder["report/summary.csv"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Single)]
    [InlineData(Bundled)]
    public void A_Release_2_folder_merges_into_a_new_folder(string name)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder["old"]);
        var (exitCode, _, errors) = TestCli.Run("merge", folder["new"], folder["old"], "--no-report");
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Equal(TemporaryFolder.HashesOf(folder["old/receipts"]), TemporaryFolder.HashesOf(folder["new/receipts"]));
    }

    [Fact]
    public void Merging_a_Release_2_folder_with_one_of_other_cells_is_refused_and_names_the_old_one()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(Single, folder["old"]);
        TestCli.Run("run", StoredFolder.ConfigOf(Single), "--out", folder["new"], "--no-report");
        var (exitCode, _, errors) = TestCli.Run("merge", folder["old"], folder["new"]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.StartsWith($"{folder["old"]} ", errors, StringComparison.Ordinal);
        MessageAssert.Names(errors, "earlier version");
    }

    /// <summary>Such a program knows only its config file, not the folder's cells.</summary>
    [Fact]
    public void A_program_written_for_Release_2_can_extend_its_folder()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(Bundled, folder.Path);
        var config = ConfigReader.LoadChanged(StoredFolder.ConfigOf(Bundled), [new("--count", ConfigKeys.Count, "67110000")]);
        using (var opened = SweepFolder.Open(folder.Path, config))
        {
            var runner = new SweepRunner(opened, SmallSweep.Options(1, config));
            Assert.Equal(1, runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None).Parts);
        }

        var (layout, identity) = (new ResultsLayout(folder.Path), SweepIdentity.Of(config, SweepTally.FormatOf(config)));
        var counted = new ReceiptCounts(config, layout);
        Assert.True(FolderAudit.Of(layout, new PartPlan(config.Count, config.RowsEvery), identity, 1, counted.Add).IsComplete);
        Assert.Equal(config.Count, counted.Counts.TotalsOf(0).TrialCount);
    }
}
