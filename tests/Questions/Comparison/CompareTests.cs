using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Replay;
using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Questions.Comparison;

/// <summary><c>walsweep compare</c>: its arguments, output and errors.</summary>
public sealed class CompareTests
{
    private static readonly string _shipped = Golden.PathOf(Scripts.Folder);

    [Fact]
    [Heavy]
    public void The_tables_match_their_golden_files()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, output, errors) = Run("compare", _shipped, "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        Golden.Check("tests/Sweep/Scenarios/golden/compare.txt", output);
        Golden.Check("tests/Sweep/Scenarios/compare.md", File.ReadAllText(folder["out/compare.md"]));
        Assert.Equal([$"wrote {folder["out/compare.md"]}", $"wrote {folder["out/compare.csv"]}"], errors.TrimEnd().Split('\n'));

        string[] lines = File.ReadAllLines(folder["out/compare.csv"]);
        Assert.Equal("scenario,protocol,column,unit,value,expected,holds", lines[0]);
        Assert.Contains("brief_disconnect,v2,path,,catchup,catchup,true", lines);
        Assert.Contains("brief_disconnect,v1,events,,7,7,true", lines);
        Assert.Contains("endless_chase,v1,recovery_s,s,NULL,NULL,true", lines);
        Assert.All(lines, line => Assert.Equal(7, line.Split(',').Length));
    }

    [Theory]
    [InlineData("catchup", ExitCode.Done)]
    [InlineData("rebuild", ExitCode.Unequal)]
    public void A_scenario_that_names_V22_shows_it_beside_the_others(string path, int expected)
    {
        using var folder = new TemporaryFolder();
        var expect = $$""" "v2_1": { "path": "rebuild" }, "v2_2": { "path": "{{path}}" } """;
        var (exitCode, output, _) = RunAt(120, "compare", PacingScripts.Write(folder, PacingScripts.SlowReplay, 10, expect));

        Assert.Equal(expected, exitCode);
        Assert.Matches(@"(?m)^ +V1 +V1\.5 +V2 +V2\.1 +V2\.2$", output);
        Assert.All(output.Split('\n'), line => Assert.InRange(line.Length, 0, 120));
    }

    [Fact]
    public void A_rebuild_after_a_catch_up_is_in_the_first_line_and_the_outcome()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["twice.json"], """
            {
              "title": "Two outages", "durability": "best_effort", "protocols": ["v2"],
              "parameters": { "replicas": 1, "write_rate": "2MB/s", "retention_bytes": "64MiB" },
              "timeline": [
                { "time": "2s", "fault": "link_down", "node": 1 }, { "time": "9s", "fault": "link_up", "node": 1 },
                { "time": "60s", "fault": "link_down", "node": 1 }, { "time": "900s", "fault": "link_up", "node": 1 }
              ],
              "expect": { "v2": { "path": "catchup", "rebuilds": 1 } }
            }
            """);
        string output = Expect(ExitCode.Done, "compare", folder["twice.json"]).Output;
        MessageAssert.Fits("V2 caught up in …, but also needed a rebuild.", output.Split('\n')[1]);
        Assert.Matches("Outcome +caught up and rebuilt", output);
    }

    [Fact]
    public void An_expectation_that_fails_is_named_and_gives_exit_code_4()
    {
        using var folder = new TemporaryFolder();
        string path = folder["brief_disconnect.json"];
        string shipped = Golden.Read(Scripts.PathOf("brief_disconnect"));
        int lastPath = shipped.LastIndexOf("\"path\": \"catchup\"", StringComparison.Ordinal);
        File.WriteAllText(path, shipped[..lastPath] + "\"path\": \"rebuild\"" + shipped[(lastPath + "\"path\": \"catchup\"".Length)..]);

        var (exitCode, output, errors) = Run("compare", path, "--out", folder["out"]);
        Assert.Equal(ExitCode.Unequal, exitCode);
        MessageAssert.InOrder(output, "✗ brief_disconnect", "v2", "path", "expected rebuild", "found catchup");
        Assert.Matches(@"  path: [a-z ]+ rebuild ✓ +catchup ✓ +catchup ✗\n", output);
        Assert.Matches(@"\n1 of \d+ expectations fails \(1 scenario, 3 trials\)\.", output);
        Assert.Equal(2, errors.TrimEnd().Split('\n').Length);
        MessageAssert.InOrder(
            File.ReadAllText(folder["out/compare.md"]), "**Failed**", "brief_disconnect under v2", "expected rebuild", "found catchup");
        Assert.Contains(
            "brief_disconnect,v2,path,,catchup,rebuild,false\n", File.ReadAllText(folder["out/compare.csv"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Versions_and_columns_without_expectations_are_reported()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["calm.json"], Scripts.With("", expect: "{\"v1\": {\"ended\": \"completed\"}}"));
        var (exitCode, output, _) = Run("compare", folder["calm.json"]);
        Assert.Equal(ExitCode.Done, exitCode);
        MessageAssert.InOrder(output, "v1:", "1 of 29 columns", "v1_5, v2: no expectations");
        MessageAssert.InOrder(output, "only expectation holds", "1 scenario", "3 trials");
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("{\"v2\": {}}")]
    public void A_file_that_expects_nothing_passes_and_says_so(string expect)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["calm.json"], Scripts.With("", expect: expect));
        var (exitCode, output, _) = Run("compare", folder["calm.json"], "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains("\nv1, v1_5, v2: no expectations\n", output, StringComparison.Ordinal);
        MessageAssert.InOrder(output, "No expectations", "1 scenario", "3 trials");
        Assert.Contains("\n- v1, v1_5, v2: no expectations\n", File.ReadAllText(folder["out/compare.md"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_requested_versions_run_and_skipped_expectations_are_reported()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, output, _) = Run(
            "compare", Golden.PathOf(Scripts.PathOf("brief_disconnect")), "--protocols", "v2_no_promotion_hold,v2", "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Matches(@"\n +V2 +V2 no hold\n", output);
        Assert.Matches(@"  hold_s: [A-Za-z ]+ 1.s ✓ +0.s\n", output);
        Assert.Contains("\nv2_no_promotion_hold: no expectations\n", output, StringComparison.Ordinal);
        const string NotRun = "v1, v1_5: expectations not checked";
        Assert.Contains("\n" + NotRun, output, StringComparison.Ordinal);
        Assert.Contains("- " + NotRun, File.ReadAllText(folder["out/compare.md"]), StringComparison.Ordinal);
        Assert.Contains("| | V2 | V2 no hold |\n", File.ReadAllText(folder["out/compare.md"]), StringComparison.Ordinal);
        string[] protocols = [.. File.ReadAllLines(folder["out/compare.csv"]).Skip(1).Select(line => line.Split(',')[1]).Distinct()];
        Assert.Equal(["v2", "v2_no_promotion_hold"], protocols);
    }

    [Fact]
    public void A_version_with_expectations_is_run_automatically()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["calm.json"], Scripts.With("", expect: "{\"v2_no_lineage_promotion\": {\"ended\": \"failed\"}}"));
        var (exitCode, output, _) = Run("compare", folder["calm.json"]);
        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Matches(@"\n +V1 +V1\.5 +V2 +V2 no lineage\n", output);
        MessageAssert.InOrder(output, "✗ calm", "v2_no_lineage_promotion", "ended", "expected failed", "found completed");
    }

    [Fact]
    public void A_version_given_as_a_scenario_suggests_the_protocols_option()
    {
        var (exitCode, output, errors) = Run("compare", Golden.PathOf(Scripts.PathOf("brief_disconnect")), "v1_5");
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.InOrder(errors, "SCENARIO", "v1_5", "--protocols v1_5");
    }

    [Theory]
    [InlineData("v3")]
    [InlineData("")]
    [InlineData("v2,")]
    [InlineData("V2.9")]
    public void An_unknown_version_is_rejected_with_the_list_of_known_ones(string given)
    {
        var (exitCode, output, errors) = Run("compare", Golden.PathOf(Scripts.PathOf("brief_disconnect")), "--protocols", given);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        string known = string.Join(", ", ProtocolVersion.All);
        MessageAssert.InOrder(errors, "--protocols", known, $"\"{given.Replace("v2,", "", StringComparison.Ordinal)}\"");
    }

    [Fact]
    public void Errors_in_all_files_are_reported_together_and_nothing_runs()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["a.json"], "{}");
        File.WriteAllText(folder["b.json"], Scripts.With("\"parameters\": {\"latency\": 1}"));
        var (exitCode, output, errors) = Run("compare", folder["a.json"], folder["b.json"], "brief_disconect", "--out", folder["out"]);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.InOrder(errors, $"{folder["a.json"]}:1:1:", "\"title\"", "missing");
        Assert.Contains($"{folder["b.json"]}:1:", errors, StringComparison.Ordinal);
        MessageAssert.InOrder(errors, "brief_disconect:", "\"brief_disconnect\"");
        Assert.False(Directory.Exists(folder["out"]));
    }

    [Fact]
    public void Terminal_output_has_the_same_text_as_piped_output()
    {
        string[] asked = ["compare", Golden.PathOf(Scripts.PathOf("flapping"))];
        string[] plain = Lines(Run(asked).Output);
        string[] ruled = Lines(RunWith(streams => streams with { OutputIsTerminal = true, NoColour = false }, asked).Output);
        Assert.All(plain.Where(line => line.Length > 0), line => Assert.Contains(line, ruled));
    }

    [Fact]
    public void Control_characters_and_markup_in_a_title_are_escaped()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], "{\"title\": \"a\\u001b[31m|<b>\", \"timeline\": [], \"expect\": {}}");
        var (_, output, _) = Run("compare", folder["x.json"], "--out", folder["out"]);
        Assert.DoesNotContain('\u001b', output);
        Assert.Contains("\\[31m\\|\\<b\\>", File.ReadAllText(folder["out/compare.md"]), StringComparison.Ordinal);
    }

    [Fact]
    public void An_output_folder_that_is_a_file_is_reported()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["file"], "");
        var (exitCode, _, errors) = Run("compare", Golden.PathOf(Scripts.PathOf("flapping")), "--out", folder["file"]);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.InOrder(errors, Path.Combine(folder["file"], "compare.md"), "not a folder");
    }

    /// <summary>The suggested command must work. It shows the events up to the failure, or all of them if nothing fails, as here.</summary>
    [Fact]
    [Heavy]
    public void A_simulator_failure_is_an_internal_error_with_a_replay_command()
    {
        using var folder = new TemporaryFolder();
        string path = folder["calm.json"];
        File.WriteAllText(path, Scripts.With(""));
        var failure = new ScenarioFailedException(
            ScenarioReader.Load(path), ProtocolVersion.Find("v2_no_promotion_hold")!, new ModelViolationException("time went back"));
        AssertInternalError(
            failure, "calm", "v2_no_promotion_hold", "time went back", $"walsweep replay {path} --protocol v2_no_promotion_hold\n");
        var (exitCode, output, _) = Run("replay", path, "--protocol", "v2_no_promotion_hold");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains("\nscenario calm under v2_no_promotion_hold: t\n", output, StringComparison.Ordinal);

        var elsewhere = new ScenarioFailedException(
            Scripts.Parse(Scripts.With(""), "my files/calm.json"), ProtocolVersion.V1, new ModelViolationException("time went back"));
        Assert.EndsWith("walsweep replay 'my files/calm.json' --protocol v1\n", Explain(elsewhere).Errors, StringComparison.Ordinal);
    }

    /// <summary>An outcome can pass the simulator's own checks and still not fit a row, for example with an infinite count.</summary>
    [Fact]
    public void An_outcome_that_cannot_be_stored_names_its_scenario_and_version()
    {
        var scenario = Scripts.Parse(Scripts.With(""), "calm.json");
        var failure = Assert.Throws<ScenarioFailedException>(() => ScenarioComparison.RowsOf(
            scenario, ProtocolVersion.Generations,
            (_, version) => new Outcome { LeakedEntries = version == ProtocolVersion.V15 ? double.PositiveInfinity : 0 }));
        AssertInternalError(failure, "calm", "v1_5", "leaked_entries", "Infinity", "walsweep replay calm.json --protocol v1_5\n");
    }

    private static void AssertInternalError(Exception failure, params string[] facts)
    {
        var (exitCode, errors) = Explain(failure);
        Assert.Equal(ExitCode.Internal, exitCode);
        MessageAssert.InOrder(errors, facts);
    }

    private static (int ExitCode, string Errors) Explain(Exception failure)
    {
        using var errors = new StringWriter { NewLine = "\n" };
        return (CommandLine.Explain(failure, new CompareVerb(), errors), errors.ToString());
    }

    private static string[] Lines(string text) =>
        [
            .. Regex.Replace(text, @"\x1b\[[0-9;]*m", "").Split('\n')
                .Select(line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries))),
        ];
}
