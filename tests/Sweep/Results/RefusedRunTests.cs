using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>
/// A refused <c>run</c> changes no file in its folder. If another program version wrote the folder, the run explains what to do or
/// moves the folder aside.
/// </summary>
public sealed class RefusedRunTests
{
    private const string AllRows = "all-rows";

    private static readonly string _models = $"has model version {StoredFolder.OtherModel}, and this program has {Simulation.ModelVersion}";

    [Theory]
    [InlineData("200", true, ExitCode.OtherSweep, "--out")]
    [InlineData("300", true, ExitCode.OtherSweep, "--out")]
    [InlineData("199", false, ExitCode.OtherSweep, "count", " 200 ", " 199")]
    [InlineData("1000000000000", false, ExitCode.Usage, "disk")]
    public void A_refused_run_changes_no_file(string count, bool isOtherModel, int expected, params string[] facts)
    {
        using var folder = new TemporaryFolder();
        string root = folder["out"];
        StoredFolder.Copy(AllRows, root, isOtherModel ? StoredFolder.OtherModel : Simulation.ModelVersion);

        // Leftovers of an interrupted run stay too, and no lock file appears where there was none.
        File.WriteAllText(Path.Combine(new ResultsLayout(root).RowsFolder, ".part-00001.parquet.tmp"), "half a part");
        File.Delete(new ResultsLayout(root).WriterLockPath);
        var before = StoredFolder.Everything(root);
        var (exitCode, _, errors) = TestCli.Run("run", "--no-slides", ConfigOf(folder, count, title: "Another title"), "--out", root);
        Assert.Equal(expected, exitCode);
        MessageAssert.Names(errors, facts);
        Assert.Equal(isOtherModel, errors.Contains(_models, StringComparison.Ordinal));
        Assert.Equal(before, StoredFolder.Everything(root));
    }

    [Fact]
    public void No_folder_is_created_when_the_disk_is_too_small()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Usage, TestCli.Run("run", "--no-slides", ConfigOf(folder, "1000000000000"), "--out", folder["new"]).ExitCode);
        Assert.False(Path.Exists(folder["new"]));
    }

    /// <summary>Every command except <c>run</c> reads results of another model version, and names that version where it matters.</summary>
    [Fact]
    [Heavy]
    public void Results_of_another_model_can_be_read_and_its_version_is_reported()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(AllRows, folder.Path, StoredFolder.OtherModel);
        var layout = new ResultsLayout(folder.Path);
        Assert.Equal(ExitCode.Done, TestCli.Run("status", folder.Path).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("analyze", folder.Path, "--rows", "--table", "summary").ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("report", "--no-slides", folder.Path).ExitCode);
        Assert.Matches($@"model version</th>\s*<td>{StoredFolder.OtherModel}<", File.ReadAllText(folder["report/index.html"]));

        File.Delete(layout.RowsPath(0));
        var (exitCode, _, errors) = TestCli.Run("status", folder.Path);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        Assert.Contains($"it {_models}", errors, StringComparison.Ordinal);
    }

    /// <summary>The program either has the config or reads it from the folder.</summary>
    [Theory]
    [InlineData(AllRows, 200, true)]
    [InlineData(AllRows, 200, false)]
    [InlineData("choices", 400, true)]
    [InlineData("choices", 400, false)]
    public void The_library_reads_results_of_another_model_but_does_not_extend_them(string name, int count, bool isFromFolder)
    {
        using var folder = new TemporaryFolder();
        string root = folder["out"];
        StoredFolder.Copy(name, root, StoredFolder.OtherModel);
        var layout = new ResultsLayout(root);
        var config = isFromFolder ? SweepFolder.ReadLocked(layout)! : ConfigReader.Load(StoredFolder.ConfigOf(name));
        var counted = new ReceiptCounts(config, layout);
        var plan = new PartPlan(config.Count, config.RowsEvery);
        Assert.True(FolderAudit.Of(
            layout, plan, SweepIdentity.Of(config, SweepTally.FormatOf(config)), config.Protocols.Count, counted.Add).IsComplete);
        Assert.Equal(count, counted.Counts.TotalsOf(0).TrialCount);
        Assert.Throws<OtherSweepException>(() => FolderAudit.Of(layout, plan, SweepIdentity.Of(config, "none"), config.Protocols.Count));

        var before = StoredFolder.Everything(root);
        Assert.Throws<OtherSweepException>(() => SweepFolder.Open(root, config));
        string more = folder["more.json"];
        File.Copy(StoredFolder.ConfigOf(name), more);
        StoredFolder.Replace(more, $"\"count\": {count}", $"\"count\": {count + 100}");
        var refusal = Assert.Throws<OtherSweepException>(() => SweepFolder.Open(root, ConfigReader.Load(more)));
        Assert.EndsWith(_models, Assert.Single(refusal.Changes), StringComparison.Ordinal);
        Assert.Equal(before, StoredFolder.Everything(root));

        using var another = SweepFolder.Open(folder["new"], config);
        Assert.Equal(Simulation.ModelVersion, another.Config.ModelVersion);
    }

    /// <summary>Changing the seed makes the replayed scenario differ from the stored one.</summary>
    [Fact]
    public void A_differing_row_from_another_model_is_not_reported_as_damaged()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(AllRows, folder["other"], StoredFolder.OtherModel);
        StoredFolder.Copy(AllRows, folder["same"], Simulation.ModelVersion);
        foreach (string name in (string[])["other", "same"])
        {
            StoredFolder.Replace(new ResultsLayout(folder[name]).ConfigLockPath, "\"seed\": 752791", "\"seed\": 1");
        }

        var (exitCode, output, errors) = TestCli.Run("replay", folder["other"], "--scenario", "7", "--protocol", "v2");
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        MessageAssert.Names(output, $"model version {StoredFolder.OtherModel},", $"has {Simulation.ModelVersion}.", "may differ:\n  ");
        var json = TestCli.Run("replay", folder["other"], "--scenario", "7", "--protocol", "v2", "--json");
        Assert.Equal(ExitCode.Done, json.ExitCode);
        Assert.Contains("{\"line\":\"comparison\",\"stored\":\"other_model\",", json.Output, StringComparison.Ordinal);

        Assert.Equal(ExitCode.Unequal, TestCli.Run("replay", folder["same"], "--scenario", "7", "--protocol", "v2").ExitCode);
    }

    /// <summary>The README's command has no --out. It works in a checkout where an earlier version ran it.</summary>
    [Theory]
    [InlineData(true, "250")]
    [NightlyData(true, "150")]
    [NightlyData(false, "150")]
    [Heavy]
    [Sampled]
    public void A_default_folder_from_an_earlier_version_is_renamed_and_kept(bool isOtherModel, string count)
    {
        using var folder = new TemporaryFolder();
        string root = folder["results/all-rows"];
        StoredFolder.Copy(AllRows, root, isOtherModel ? StoredFolder.OtherModel : Simulation.ModelVersion);
        Directory.CreateDirectory(folder["results/all-rows-1"]);
        var before = StoredFolder.Everything(root);
        string config = ConfigOf(folder, count);
        if (!isOtherModel)
        {
            StoredFolder.Replace(config, "\"seed\": 752791", "\"seed\": 1");
        }

        // The report takes most of the time, and comes after the renaming.
        string[] report = TestSample.IsFull ? [] : ["--no-report"];
        var (exitCode, errors) = RunIn(folder, ["run", config, .. report]);
        Assert.True(exitCode == ExitCode.Done, errors);
        string kept = Path.Combine("results", "all-rows-2");
        MessageAssert.Names(errors, $"{Path.Combine("results", "all-rows")} ", "earlier version", kept);
        Assert.Equal(before, StoredFolder.Everything(folder[kept]));
        Assert.Contains($"{count} scenarios", TestCli.Run("status", root).Output, StringComparison.Ordinal);

        // A folder is not renamed if this version wrote it, or if --out names it.
        Assert.Equal(ExitCode.OtherSweep, RunIn(folder, "run", ConfigOf(folder, "100")).ExitCode);
        Assert.Equal(ExitCode.OtherSweep, RunIn(folder, "run", ConfigOf(folder, "100"), "--out", kept).ExitCode);
        Assert.Equal(3, Directory.GetDirectories(folder["results"]).Length);
    }

    /// <summary>Another commit with the same model wrote the folder. It would refuse this run too.</summary>
    [Theory]
    [InlineData("150", false, "count", " 200 ", " 150")]
    [InlineData("200", true, "receipt", "by mistake")]
    [Heavy]
    public void A_user_mistake_does_not_rename_a_folder_written_by_another_commit(string count, bool hasStrayReceipt, params string[] facts)
    {
        using var folder = new TemporaryFolder();
        string root = folder["results/all-rows"];
        StoredFolder.Copy(AllRows, root, Simulation.ModelVersion);
        if (hasStrayReceipt)
        {
            StoredFolder.Replace(new ResultsLayout(root).ReceiptPath(0), "\"seed\": 752791", "\"seed\": 1");
        }

        var before = StoredFolder.Everything(folder["results"]);
        var (exitCode, errors) = RunIn(folder, "run", StoredFolder.ConfigOf(AllRows), "--count", count);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        MessageAssert.Names(errors, facts);
        Assert.Equal(before, StoredFolder.Everything(folder["results"]));
    }

    private static (int ExitCode, string Errors) RunIn(TemporaryFolder folder, params string[] arguments)
    {
        using var run = Walsweep.StartInFolder(folder.Path, arguments);
        return (run.WaitForExit(), run.Errors);
    }

    private static string ConfigOf(TemporaryFolder folder, string count, string title = "Every scenario has rows")
    {
        string path = folder[$"{count}.json"];
        File.Copy(StoredFolder.ConfigOf(AllRows), path, overwrite: true);
        StoredFolder.Replace(path, "\"count\": 200", $"\"count\": {count}");
        StoredFolder.Replace(path, "Every scenario has rows", title);
        return path;
    }
}
