using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>Commands and their messages, run in this process.</summary>
public sealed class CommandLineTests
{
    [Fact]
    public void The_version_stands_alone_for_scripts_and_a_message_names_the_last_release()
    {
        var (output, errors) = TestCli.Expect(ExitCode.Done, "--version");
        Assert.Equal($"{HostFacts.ProgramVersion}\n", output);
        MessageAssert.Names(errors, $"newer than Release {ProgramVersion.LastRelease}.");
        string releases = Golden.Read("docs/releases.md");
        Assert.Contains($"| Release {ProgramVersion.LastRelease} |", releases, StringComparison.Ordinal);
        Assert.DoesNotContain($"| Release {ProgramVersion.LastRelease + 1} |", releases, StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_run_announces_the_sweep_before_it_writes_results()
    {
        using var folder = new TemporaryFolder();
        string[]? filesAtFirstMessage = null;
        using var errors = new WatchedWriter(() => filesAtFirstMessage ??=
            [.. Directory.EnumerateFiles(folder["out"], "*", SearchOption.AllDirectories).Select(path => Path.GetFileName(path))]);
        Assert.Equal(
            ExitCode.Done,
            CommandLine.Run(["run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]],
                new Streams(TextWriter.Null, errors, false, false, 80, true)));
        Assert.Equal([".lock"], filesAtFirstMessage!.Order(StringComparer.Ordinal));
        string[] lines = errors.ToString().TrimEnd().Split('\n');
        Assert.Equal(["Sweep stormy: 100 scenarios under V1, V1.5, V2, on 1 thread", $"Results folder: {folder["out"]}"], lines[..2]);
        Assert.StartsWith("Simulated 100 scenarios in ", lines[2], StringComparison.Ordinal);
        Assert.Contains(" trials/s, while also working on the report): ", lines[2], StringComparison.Ordinal);
        Assert.Equal("Drawing the report", lines[3]);
        Assert.Equal($"Report: {Path.Combine(folder["out"], "report", "index.html")}, with the slides in review.pdf", lines[4]);
        Assert.Equal(5, lines.Length);
    }

    /// <summary>Calls an action before each line.</summary>
    private sealed class WatchedWriter(Action watch) : StringWriter
    {
        public override void WriteLine(string? value)
        {
            watch();
            Write($"{value}\n");
        }
    }

    [Fact]
    public void Every_config_error_is_reported_with_its_line()
    {
        using var folder = new TemporaryFolder();
        string path = ConfigFiles.Write(folder, "{\n  \"name\": \"x\",\n  \"count\": 0,\n  \"colour\": 1\n}");
        var (exitCode, output, errors) = Run("run", path, "--out", folder["out"]);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Contains($"{path}:3:", errors, StringComparison.Ordinal);
        Assert.Contains($"{path}:4:", errors, StringComparison.Ordinal);
        Assert.False(Directory.Exists(folder["out"]));
    }

    [Fact]
    [Heavy]
    public void A_run_prints_its_table_and_draws_its_map_and_a_rerun_simulates_nothing()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 3000);
        var first = Run("run", "--no-slides", config, "--out", folder["out"], "--threads", "2");
        Assert.Equal(ExitCode.Done, first.ExitCode);
        Assert.Matches(@" no rebuild .*\nV1 +\S+ % .*\nV1\.5 +\S+ % (.+\n)+V2 +\S+ % (.+\n)+V2 recommended +\S+ % ", first.Output);
        Assert.Contains("Simulated 3,000 scenarios in ", first.Errors, StringComparison.Ordinal);
        Assert.Contains("<svg", File.ReadAllText(Path.Combine(folder["out"], "report", "regions.svg")), StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(Path.Combine(folder["out"], "runs"), "*.json"));

        var before = TemporaryFolder.StampsOf(folder["out"]);
        var second = Run("run", "--no-slides", config, "--out", folder["out"], "--threads", "1");
        Assert.Equal((ExitCode.Done, first.Output), (second.ExitCode, second.Output));
        Assert.Contains("Nothing to simulate", second.Errors, StringComparison.Ordinal);
        Assert.Equal(before, TemporaryFolder.StampsOf(folder["out"]));

        var status = Run("status", folder["out"]);
        Assert.Equal(ExitCode.Done, status.ExitCode);
        Assert.Contains("done        3,000 scenarios (100.0 %), 1 of 1 part", status.Output, StringComparison.Ordinal);
        Assert.Contains("missing     nothing", status.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Status_lists_the_missing_scenarios()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 200_000);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        File.Delete(Path.Combine(folder["out"], "rows", "shard=00000", "part-00001.parquet"));
        var (exitCode, output, _) = Run("status", folder["out"]);
        Assert.Equal(ExitCode.Incomplete, exitCode);
        Assert.Contains("done        134,464 scenarios (67.2 %), 3 of 4 parts", output, StringComparison.Ordinal);
        Assert.Contains("missing     scenarios 65536–131071\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_with_another_sweep_is_refused_with_its_own_exit_code()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        var (exitCode, _, errors) = Run("run", ConfigFiles.Calm(folder, 100), "--out", folder["out"]);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        MessageAssert.Names(errors, "another folder", "--out");
        Assert.Contains("protocols was v1, v1_5, v2 and is now v2", errors, StringComparison.Ordinal);
        Assert.Contains("weather.outages was 1 and is now 0", errors, StringComparison.Ordinal);
        Assert.Equal(ExitCode.OtherSweep, Run("run", ConfigFiles.Stormy(folder, 99), "--out", folder["out"]).ExitCode);
    }

    [Fact]
    [Heavy]
    public void Plan_uses_every_thread_for_a_single_part()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 1_000_000, "{\"every\": 100}");
        var (exitCode, output, _) = Run("plan", config, "--out", folder["out"], "--threads", "2");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains("rows        30,000 in 1 part\n", output, StringComparison.Ordinal);
        Assert.Contains(" on 2 threads, ", output, StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_sweep_too_large_for_the_disk_does_not_start()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 900_000_000_000);
        var plan = Run("plan", config, "--out", folder["out"], "--threads", "1");
        Assert.Equal(ExitCode.Done, plan.ExitCode);
        Assert.Contains("rows        2,700,000,000,000", plan.Output, StringComparison.Ordinal);
        Assert.Contains("The disk is too small", plan.Output, StringComparison.Ordinal);
        var run = Run("run", config, "--out", folder["out"]);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        MessageAssert.Names(run.Errors, "iB free", "--out");
        Assert.Matches("take about [0-9.]+ TiB, but", run.Errors);
        Assert.False(Path.Exists(folder["out"]));

        Directory.CreateDirectory(folder["out"]);
        Assert.Equal(ExitCode.Usage, Run("run", config, "--out", folder["out"]).ExitCode);
        Assert.True(Directory.Exists(folder["out"]));
    }

    [Fact]
    public void Control_characters_from_files_and_arguments_are_escaped_in_errors()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["log.csv"], "\u001b[2Jlength\nx\n");
        string config = ConfigFiles.Write(folder, """
            {"name": "x", "count": 1, "weather": {"outage": {"empirical": {"file": "log.csv", "column": "\u001b[2Jlength", "unit": "s"}}}}
            """);
        string errors = Run("run", config).Errors;
        Assert.StartsWith($"{folder["log.csv"]}:2: \\u001b[2Jlength: expected ", errors, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', errors);
        Assert.StartsWith(
            "no\\u0007\\u009b31m\\u202e.json: cannot be read: ", Run("run", "no\a\u009b31m\u202e.json").Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("plain, 3\u00a0s × ü 😀", "plain, 3 s × ü 😀")]
    [InlineData("two\r\nlines\n", "two\nlines\n")]
    [InlineData("\t\r\u001b\u007f\u0085\u009b", "\\u0009\\u000d\\u001b\\u007f\\u0085\\u009b")]
    [InlineData("\u200e\u202e\u2066\u2028\ufeff", "\\u200e\\u202e\\u2066\\u2028\\ufeff")]
    public void Terminal_text_escapes_control_characters_and_keeps_printable_ones(string text, string expected) =>
        Assert.Equal(expected, TerminalText.Plain(text));

    [Fact]
    public void A_lone_surrogate_is_escaped() => Assert.Equal("half \\ud800 of", TerminalText.Plain("half \ud800 of"));

    [Fact]
    [Heavy]
    public void A_failing_standard_error_does_not_change_the_result()
    {
        using var folder = new TemporaryFolder();
        using var output = new StringWriter();
        using var full = new FullWriter();
        var streams = new Streams(output, full, false, false, 120, true);
        Assert.Equal(ExitCode.Done, CommandLine.Run(["run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]], streams));
        Assert.Contains("no rebuild", output.ToString(), StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, CommandLine.Run(["rum"], streams));
    }

    [Fact]
    [Heavy]
    public void A_failing_standard_output_is_reported_in_one_line()
    {
        using var folder = new TemporaryFolder();
        using var errors = new StringWriter { NewLine = "\n" };
        using var full = new FullWriter();
        using var output = new OutputWriter(full);
        var streams = new Streams(output, errors, false, false, 80, true);
        Assert.Equal(ExitCode.Usage, CommandLine.Run(["run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"]], streams));
        Assert.Matches("\nReport: .+\nCannot write to standard output: No space left on device\n$", errors.ToString());
        Assert.True(File.Exists(Path.Combine(folder["out"], "report", "regions.svg")));
        Assert.Equal(ExitCode.Done, Run("status", folder["out"]).ExitCode);
        Assert.Equal(ExitCode.Usage, CommandLine.Run(["--help"], streams));
    }

    private sealed class FullWriter : StringWriter
    {
        public override void Write(char value) => throw new IOException("No space left on device");

        public override void Write(string? value) => Write(' ');

        public override void WriteLine(string? value) => Write(' ');
    }

    [Fact]
    public void Replay_shows_the_trace_and_checks_it_against_the_stored_row()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 700, "{\"every\": 7}");
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["out"], "--no-report").ExitCode);

        var stored = Run("replay", folder["out"], "--scenario", "77");
        Assert.Equal((ExitCode.Done, ""), (stored.ExitCode, stored.Errors));
        Assert.Equal(3, stored.Output.Split("Equal to the stored row.").Length - 1);
        Assert.Matches(@"scenario +77\nprotocol +v1_5\n", stored.Output);
        Assert.Contains("link_down node 1", stored.Output, StringComparison.Ordinal);

        var one = Run("replay", folder["out"], "--scenario", "78", "--protocol", "v2");
        Assert.Equal(ExitCode.Done, one.ExitCode);
        Assert.Matches("^V2 caught up in 4.24 s.*\n\nscenario 78 under v2\n", one.Output);
        Assert.Contains("has no row of this trial", one.Output, StringComparison.Ordinal);
        Assert.Equal(one.Output[..one.Output.IndexOf(folder["out"], StringComparison.Ordinal)],
            Run("replay", config, "--scenario", "78", "--protocol", "v2").Output);
    }

    [Fact]
    public void A_replay_that_differs_from_the_stored_row_names_the_columns()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 100);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        string locked = Path.Combine(folder["out"], "config.lock.json");
        File.WriteAllText(locked, File.ReadAllText(locked).Replace("\"seed\": 1,", "\"seed\": 2,", StringComparison.Ordinal));
        var (exitCode, output, errors) = Run("replay", folder["out"], "--scenario", "5", "--protocol", "v1");
        Assert.StartsWith("If the stored row is wrong, remove ", errors, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Matches(@"Differs from the stored row:\n  write_rate_per_s: stored [0-9.]+, replayed [0-9.]+\n", output);

        string rows = Path.Combine(folder["out"], "rows", "shard=00000", "part-00000.parquet");
        File.WriteAllBytes(rows, File.ReadAllBytes(rows)[..^8]);
        var damaged = Run("replay", folder["out"], "--scenario", "5");
        Assert.Equal(ExitCode.Unequal, damaged.ExitCode);
        MessageAssert.Names(damaged.Errors, rows, "Remove", "again");
        File.WriteAllBytes(rows, []);
        Assert.Equal(ExitCode.Unequal, Run("replay", folder["out"], "--scenario", "5").ExitCode);
    }

    [Theory]
    [InlineData("--scenario: …whole number… 0 to 99…found \"100\"", "100", "v1")]
    [InlineData("--scenario: …whole number… 0 to 99…found \"-1\"", "-1", "v1")]
    [InlineData("--protocol: …v1, v1_5, v2…found \"v3\"", "5", "v3")]
    public void Replay_refuses_a_scenario_or_version_outside_the_sweep(string expected, string scenario, string protocol)
    {
        using var folder = new TemporaryFolder();
        var (exitCode, _, errors) = Run("replay", ConfigFiles.Stormy(folder, 100), "--scenario", scenario, "--protocol", protocol);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Fits(expected, errors.TrimEnd());
    }

    [Fact]
    public void A_locked_row_file_is_reported_without_advice_to_rerun()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Stormy(folder, 100), "--out", folder["out"], "--no-report").ExitCode);
        string rows = Path.Combine(folder["out"], "rows", "shard=00000", "part-00000.parquet");
        using var held = new FileStream(rows, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
        var (exitCode, _, errors) = Run("replay", folder["out"], "--scenario", "5", "--protocol", "v2");
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.StartsWith($"{rows}: ", errors, StringComparison.Ordinal);
        Assert.Single(errors.TrimEnd().Split('\n'));
    }

    [Fact]
    public void A_failed_trial_is_reported_with_the_command_that_replays_it()
    {
        using var errors = new StringWriter { NewLine = "\n" };
        var failure = new TrialFailedException("my results/x", 7, 4711, "v1_5", new ModelViolationException("time went back"));
        Assert.Equal(ExitCode.Internal, CommandLine.Explain(failure, new RunVerb(), errors));
        string folder = OperatingSystem.IsWindows() ? "\"my results/x\"" : "'my results/x'";
        MessageAssert.Fits(
            "…scenario 4711…v1_5…seed 7…time went back\n"
            + $"…walsweep replay {folder} --scenario 4711 --protocol v1_5\n",
            errors.ToString());
    }

    [Fact]
    public void An_unexpected_exception_is_an_internal_error()
    {
        using var errors = new StringWriter();
        Assert.Equal(ExitCode.Internal, CommandLine.Explain(new InvalidDataException("odd"), new RunVerb(), errors));
        Assert.StartsWith("internal error: System.IO.InvalidDataException: odd", errors.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_damaged_tally_is_reported_and_removing_its_receipt_fixes_it()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 100);
        var first = Run("run", "--no-slides", config, "--out", folder["out"]);
        string receipt = Path.Combine(folder["out"], "receipts", "shard=00000", "part-00000.json");
        File.WriteAllText(receipt,
            System.Text.RegularExpressions.Regex.Replace(File.ReadAllText(receipt), "\"tally\": \"[^\"]*\"", "\"tally\": \"AAEB\""));
        var (exitCode, _, errors) = Run("run", "--no-slides", config, "--out", folder["out"]);
        Assert.Equal(ExitCode.Unequal, exitCode);
        MessageAssert.Names(errors, $"{receipt}: ", "damaged", "Remove", "same command");
        File.Delete(receipt);
        Assert.Equal(first.Output, Run("run", "--no-slides", config, "--out", folder["out"]).Output);
    }
}
