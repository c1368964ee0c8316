using System.Reflection;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The page's commands for reproducing it must work as described.</summary>
[Heavy]
public sealed class ReproduceSectionTests
{
    [Fact]
    [Sampled]
    public void The_figure_option_prints_a_figure_by_name()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 2000), "--out", folder["out"]);
        string[] figures =
            [.. Directory.GetFiles(Path.Combine(folder["out"], "report"), "*.svg").Select(path => Path.GetFileNameWithoutExtension(path)!)];
        Assert.Equal(14, figures.Length);
        Assert.All(
            TestSample.Cases(figures, figure => figure is "regions"),
            figure => AssertGives(folder["out"], $"{figure}.svg", "report", folder["out"], "--figure", figure));

        // It prints the figure and writes no files.
        Directory.Delete(Path.Combine(folder["out"], "report"), recursive: true);
        Directory.Delete(Path.Combine(folder["out"], "cells"), recursive: true);
        Expect(ExitCode.Done, "report", folder["out"], "--figure", "regions");
        Assert.False(Directory.Exists(Path.Combine(folder["out"], "report")) || Directory.Exists(Path.Combine(folder["out"], "cells")));
    }

    [Fact]
    public void Every_command_on_the_page_parses()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 50), "--out", folder["out"], "--no-report");
        using var silence = new StringWriter();
        foreach (var command in SectionOf(folder["out"]).Commands)
        {
            string[] words = [.. command.Line.Split(' ').Skip(1).TakeWhile(word => word != ">")];
            Assert.Empty(CommandLine.Build(new Streams(silence, silence, false, false, 80, true)).Parse(words).Errors);
        }
    }

    [Fact]
    public void An_unknown_figure_is_rejected_with_the_list_of_known_ones()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 500), "--out", folder["out"], "--no-report");
        var (output, errors) = Expect(ExitCode.Usage, "report", folder["out"], "--figure", "region");
        Assert.Equal("", output);
        MessageAssert.InOrder(errors, "--figure", "regions,", "recovery,", "\"region\"");
        Assert.Contains("not with --figure", Expect(ExitCode.Usage, "report", folder["out"], "--figure", "regions", "--png").Errors,
            StringComparison.Ordinal);
        Expect(ExitCode.Done, "run", ConfigFiles.Calm(folder, 50), "--protocols", "v2_3", "--out", folder["calm"], "--no-report");
        MessageAssert.Names(Expect(ExitCode.Usage, "report", folder["calm"], "--figure", "regions").Errors, "expected one of losses,");
    }

    [Fact]
    public void A_figure_of_an_unfinished_sweep_says_how_many_scenarios_it_covers()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 66_000), "--out", folder["out"], "--no-report");
        File.Delete(new ResultsLayout(folder["out"]).RowsPath(0));
        var (output, errors) = Expect(ExitCode.Incomplete, "report", folder["out"], "--figure", "recovery");
        Assert.Contains("464 scenarios", output, StringComparison.Ordinal);
        MessageAssert.InOrder(errors, "figure", "464 of 66,000");
    }

    [Fact]
    public void The_report_records_the_config_digest_seed_schema_and_program_version()
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", ConfigFiles.Stormy(folder, 50), "--out", folder["out"]);
        var config = ConfigReader.Load(new ResultsLayout(folder["out"]).ConfigLockPath);
        var facts = RepeatSection.Of(RareSectionTests.FindingsIn(folder["out"])).Tables[0];
        string[] lines = [.. facts.Rows.Select(row => $"{row.Cells[0].Value},{row.Cells[1].Value}")];
        Assert.Contains($"config_sha256,{ConfigLock.Digest(config)}", lines);
        Assert.Contains($"seed,{config.Seed}", lines);
        Assert.Contains($"schema_version,{RowColumns.SchemaVersion}", lines);
        Assert.Contains($"program_version,{HostFacts.ProgramVersion}", lines);
        Assert.Matches(@"^\d+\.\d+\.(0|\d+\+[0-9a-f]{40})$", HostFacts.ProgramVersion);
        Assert.Equal(HostFacts.ProgramVersion, typeof(CommandLine).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion);
    }

    private static ReportSection SectionOf(string root)
    {
        var config = ConfigReader.Load(new ResultsLayout(root).ConfigLockPath);
        var counted = new ReceiptCounts(config, new ResultsLayout(root));
        FolderAudit.Of(new ResultsLayout(root), new PartPlan(config.Count, config.RowsEvery),
            SweepIdentity.Of(config, SweepTally.FormatOf(config)), config.Protocols.Count, counted.Add);
        return TestReport.Of(config, counted.Scenarios, counted.Counts).Page().Sections[^1];
    }

    private static void AssertGives(string root, string file, params string[] arguments) =>
        Assert.Equal(File.ReadAllBytes(Path.Combine(root, "report", file)),
            Encoding.UTF8.GetBytes(Expect(ExitCode.Done, arguments).Output));
}
