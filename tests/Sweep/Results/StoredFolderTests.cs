using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Today's program opens the results folders that earlier releases wrote (tests/Sweep/Results/Released).</summary>
public sealed class StoredFolderTests
{
    private const string AllRows = "all-rows";
    private const string Every10th = "every-10th";
    private const string Choices = "choices";

    [Theory]
    [InlineData(AllRows, "200 scenarios × v1, v1_5, v2", "600")]
    [InlineData(Every10th, "400 scenarios × v1_5, v2", "80")]
    [InlineData(Choices, "400 scenarios × v2", "400")]
    public void Status_finds_an_old_folder_complete_and_changes_nothing(string name, string size, string rows)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var before = TemporaryFolder.HashesOf(folder.Path);
        var (exitCode, output, errors) = TestCli.Run("status", folder.Path);
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        Assert.Contains($"{name}, {size}, seed 752791\n", output, StringComparison.Ordinal);
        Assert.Contains($"rows        {rows}, ", output, StringComparison.Ordinal);
        Assert.EndsWith("missing     nothing\n", output, StringComparison.Ordinal);
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    /// <summary>The counts are those that the old program reported.</summary>
    [Theory]
    [Heavy]
    [NightlyData(AllRows, "v1_5,200,31,40,122,7,49,42,3,419725,0,0,198,86.5,251,")]
    [InlineData(AllRows, "v2,200,48,146,0,6,200,0,0,0,0,0,198,72.5,233,")]
    [NightlyData(Every10th, "v2,400,147,106,0,147,400,55,0,0,0,0,253,8.0625,67.25339686620157,")]
    [NightlyData(Choices, "v2,400,127,91,0,182,400,114,0,0,0,0,218,11.0625,66.10636000000002,")]
    [Sampled]
    public void The_report_and_tables_of_an_old_folder_keep_its_original_counts(string name, string line)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var (exitCode, output, _) = TestCli.Run("analyze", folder.Path, "--format", "csv");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains($"\n{line}", output, StringComparison.Ordinal);

        Assert.Equal(ExitCode.Done, TestCli.Run("report", folder.Path).ExitCode);
        string report = new ResultsLayout(folder.Path).ReportFolder;
        Assert.True(File.Exists(Path.Combine(report, "index.html")));

        // In that folder, every cell strands over a fifth. A map of one colour is left out.
        var (picture, words) = name == Choices ? ("outcomes", "catches up: V2 32") : ("regions", "A map over");
        MessageAssert.Names(File.ReadAllText(folder[$"report/{picture}.svg"]), words);
        Assert.Contains($"\n{line}", File.ReadAllText(Path.Combine(report, "summary.csv")), StringComparison.Ordinal);
    }

    /// <summary>If all rows are stored, they must give the same counts as the receipts, or the command fails.</summary>
    [Theory]
    [Heavy]
    [InlineData(AllRows, "\nv2,200,48,146,0,6,200,")]
    [InlineData(Every10th, "\nv2,40,")]
    [InlineData(Choices, "\nv2,400,127,91,0,182,400,")]
    public void The_rows_of_an_old_folder_can_be_counted(string name, string line)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var (exitCode, output, errors) = TestCli.Run("analyze", folder.Path, "--rows", "--table", "summary", "--format", "csv");
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Contains(line, output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AllRows, "199")]
    [InlineData(Every10th, "390")]
    [InlineData(Choices, "399")]
    public void The_rows_of_an_old_folder_can_be_replayed(string name, string scenario)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        var (exitCode, output, errors) = TestCli.Run("replay", folder.Path, "--scenario", scenario, "--protocol", "v2");
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Matches($"\nEqual to the stored row\\.\n$|\nThe stored row is from model version {StoredFolder.Model}, ", output);
    }

    /// <summary>Machines of a cluster, and a sweep that is resumed after an update, rely on equal bytes.</summary>
    [Theory]
    [InlineData("model-4")]
    [InlineData("counts-10")]
    [InlineData("counts-14")]
    public void Rows_and_counts_of_model_4_are_still_reproduced_exactly(string name)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        Assert.Equal(ExitCode.Done, TestCli.Run("verify", folder.Path).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("analyze", folder.Path, "--rows", "--table", "summary").ExitCode);
    }

    /// <summary>The folder has every block of the first counts 14. One that this program skipped would not be saved again.</summary>
    [Fact]
    public void Every_stored_block_is_still_read_under_its_name()
    {
        string root = StoredFolder.PathOf("counts-14");
        var counts = StoredFolder.CountsOf(root);
        Assert.Equal(ReceiptFile.Read(new ResultsLayout(root), 0, withTally: true)!.Tally, counts.Save());
        Assert.Equal((100, 131), (counts.TotalsOf(2).TrialCount, counts.TotalsOf(2).LostEntries));
    }

    [Fact]
    public void The_panels_of_Release_16_are_still_read()
    {
        string root = StoredFolder.PathOf("release-16/boundaries");
        var counts = StoredFolder.CountsOf(root);
        Assert.NotNull(counts.Find<PanelMaps>());
        Assert.Equal(ReceiptFile.Read(new ResultsLayout(root), 0, withTally: true)!.Tally, counts.Save());
    }

    /// <summary>Unless the model has changed: then see <see cref="RefusedRunTests"/>.</summary>
    [Theory]
    [Heavy]
    [InlineData(AllRows)]
    [NightlyData(Every10th)]
    [Sampled]
    public void Run_finds_an_old_folder_complete_and_can_extend_it(string name)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder["out"], Simulation.ModelVersion);
        string config = StoredFolder.ConfigOf(name);
        var before = TemporaryFolder.StampsOf(folder["out"]);
        Assert.Equal(ExitCode.Done, TestCli.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        Assert.Equal(before, TemporaryFolder.StampsOf(folder["out"]));

        string text = File.ReadAllText(config);
        File.WriteAllText(folder["more.json"], text.Replace("00,\n", "50,\n", StringComparison.Ordinal));
        var (exitCode, _, errors) = TestCli.Run("run", folder["more.json"], "--out", folder["out"], "--no-report");
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.Contains("50 scenarios", TestCli.Run("status", folder["out"]).Output, StringComparison.Ordinal);

        // An extended folder has the same rows as a new one, but keeps the cells of its release.
        Assert.Equal(ExitCode.Done, TestCli.Run("run", folder["more.json"], "--out", folder["new"], "--no-report").ExitCode);
        Assert.Equal(TemporaryFolder.HashesOf(folder["new/rows"]), TemporaryFolder.HashesOf(folder["out/rows"]));
        string Table(string root, string table) => TestCli.Run("analyze", root, "--table", table, "--format", "csv").Output;
        Assert.Equal(Table(folder["new"], "causes"), Table(folder["out"], "causes"));
    }

    /// <summary>Old counts belong to ranges of values, even where later releases count each choice separately.</summary>
    [Theory]
    [Heavy]
    [NightlyData(AllRows)]
    [InlineData(Every10th)]
    [InlineData(Choices)]
    [Sampled]
    public void The_report_rewrites_the_cell_files_of_an_old_folder_with_the_same_data(string name)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(name, folder.Path);
        string cells = new ResultsLayout(folder.Path).CellsFolder;
        Dictionary<string, string> Data() => Directory.GetFiles(cells).ToDictionary(path => path, path =>
            Path.GetExtension(path) == ".parquet" ? string.Join('\n', Parquet.TestTable.LinesOf(path)) : File.ReadAllText(path));
        var before = Data();
        Assert.Equal(ExitCode.Done, TestCli.Run("report", folder.Path, "--no-slides").ExitCode);
        Assert.Equal(before, Data());
    }

    /// <summary>A new folder counts each value separately.</summary>
    [Fact]
    [Heavy]
    public void The_report_says_when_an_old_folder_counted_choices_in_ranges()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(Choices, folder.Path);
        Assert.Equal(ExitCode.Done, TestCli.Run("report", folder.Path, "--no-slides").ExitCode);
        const string Notice = "An earlier release counted this sweep";
        Assert.Contains(
            Notice, File.ReadAllText(Path.Combine(new ResultsLayout(folder.Path).ReportFolder, "index.html")), StringComparison.Ordinal);

        TestCli.Expect(ExitCode.Done, "run", StoredFolder.ConfigOf(Choices), "--out", folder["new"], "--no-slides");
        Assert.DoesNotContain(
            Notice, File.ReadAllText(Path.Combine(new ResultsLayout(folder["new"]).ReportFolder, "index.html")), StringComparison.Ordinal);
    }

    /// <summary>Otherwise old and new counts could not be added up.</summary>
    [Fact]
    public void Parts_added_to_an_old_folder_use_its_cells()
    {
        using var folder = new TemporaryFolder();
        string text = File.ReadAllText(StoredFolder.ConfigOf(Choices));
        var few = Configs.Parse(text.Replace("400,\n", "1024,\n", StringComparison.Ordinal));
        var more = Configs.Parse(text.Replace("400,\n", "2000,\n", StringComparison.Ordinal));
        string ranges = FolderAudit.FindIdentity(new ResultsLayout(StoredFolder.PathOf(Choices)))!.TallyFormat;
        SmallSweep.Run(folder["old"], few, 2, options => options with { CreateTally = () => new SweepTally(few.CountedAs(ranges)) });
        using (var opened = SweepFolder.OpenUnchanged(folder["old"], more, SmallSweep.ScenariosPerPart))
        {
            var runner = new SweepRunner(opened, SmallSweep.Options(2, opened.Config));
            runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None);
        }

        var layout = new ResultsLayout(folder["old"]);
        var config = SweepFolder.ReadLocked(layout)!;
        var counted = new ReceiptCounts(config, layout);
        var plan = new PartPlan(config.Count, config.RowsEvery, SmallSweep.ScenariosPerPart);
        Assert.True(FolderAudit.Of(
            layout, plan, SweepIdentity.Of(config, SweepTally.FormatOf(config)), config.Protocols.Count, counted.Add).IsComplete);
        Assert.True(CountsFormat.AddUp(ranges, SweepTally.FormatOf(config)));
        Assert.False(CountsFormat.AddUp(ranges, SweepTally.FormatOf(more)));
        Assert.Equal(2000, counted.Counts.TotalsOf(0).TrialCount);
    }

    /// <summary>A later release may add parameters. Leaving them at their defaults keeps the sweep the same.</summary>
    [Fact]
    public void A_parameter_missing_from_the_locked_config_gets_its_default()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy(AllRows, folder["out"], Simulation.ModelVersion);
        string path = new ResultsLayout(folder["out"]).ConfigLockPath;
        var config = JsonNode.Parse(File.ReadAllText(path))!;
        Assert.True(config["parameters"]!.AsObject().Remove("promotion_hold"));
        Assert.True(config["weather"]!.AsObject().Remove("payload_loss_probability"));
        File.WriteAllText(path, config.ToJsonString());

        Assert.Equal(ExitCode.Done, TestCli.Run("status", folder["out"]).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("analyze", folder["out"], "--rows", "--table", "summary").ExitCode);
        Assert.Equal(
            ExitCode.Done, TestCli.Run("run", StoredFolder.ConfigOf(AllRows), "--out", folder["out"], "--no-report").ExitCode);
        Assert.Contains("\"promotion_hold\": ", File.ReadAllText(path), StringComparison.Ordinal);
    }

    /// <summary>
    /// The original parameters always count towards a sweep's identity. Later ones count only if they differ from their defaults.
    /// </summary>
    [Fact]
    public void Exactly_the_parameters_missing_from_the_oldest_folder_are_marked_as_new()
    {
        var config = JsonNode.Parse(File.ReadAllText(new ResultsLayout(StoredFolder.PathOf(AllRows)).ConfigLockPath))!;
        var keys = config["parameters"]!.AsObject().Concat(config["weather"]!.AsObject()).Select(pair => pair.Key);
        Assert.Equal(keys.Order(StringComparer.Ordinal),
            ParameterSpace.All.Where(definition => !definition.IsNew).Select(definition => definition.Key).Order(StringComparer.Ordinal));
    }
}
