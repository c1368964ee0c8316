using System.Xml.Linq;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>settings</c>: what it writes, and what it refuses before it simulates anything.</summary>
public sealed class SettingsVerbTests
{
    private const string _probing = "\"reconnect_interval\": {\"choice\": [\"5s\", \"1s\"]}";

    [Fact]
    public void Any_thread_count_gives_the_same_table_and_files()
    {
        using var folder = new TemporaryFolder();
        string config = Config(folder, _probing);
        var outputs = new HashSet<string>();
        foreach (string threads in (string[])["1", "3"])
        {
            var (exitCode, output, errors) =
                TestCli.Run("settings", config, "--svg", folder["x.svg"], "--csv", folder["x.csv"], "--threads", threads);
            Assert.Equal((ExitCode.Done, $"wrote {folder["x.svg"]}\nwrote {folder["x.csv"]}\n"), (exitCode, errors));
            Assert.Contains("against 1 s", output, StringComparison.Ordinal);
            outputs.Add(output + File.ReadAllText(folder["x.svg"]) + File.ReadAllText(folder["x.csv"]));
        }

        Assert.Single(outputs);
    }

    [Fact]
    public void Values_are_shown_in_the_units_of_the_config()
    {
        using var folder = new TemporaryFolder();
        string table = TestCli.Run(
            "settings",
            Config(folder,
                "\"retention_bytes\": {\"choice\": [\"1GB\", \"512MiB\"]}, \"write_rate\": {\"choice\": [\"90/s\", \"2.5k/s\"]}")).Output;
        Assert.All(
            (string[])[" 1 GB ", " 512 MiB ", " 90/s ", " 2.5k/s "], value => Assert.Contains(value, table, StringComparison.Ordinal));
    }

    [Fact]
    public void Lost_writes_are_stated_with_their_mode()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["lossy.json"], """
            { "name": "lossy", "count": 400, "protocols": ["v1_5"], "durability": "best_effort",
              "parameters": { "lease_timeout": { "choice": ["5s", "10min"] } },
              "weather": { "primary_losses": 1, "primary_loss": "2min", "isolation_probability": 1 } }
            """);
        string output = TestCli.Expect(ExitCode.Done, "settings", folder["lossy.json"]).Output;
        MessageAssert.InOrder(output, "loses acknowledged writes", "under best_effort", "(best_effort)");
    }

    /// <summary>V2 cannot finish a rebuild if the writes during the copy overflow the WAL device.</summary>
    [Fact]
    public void Settings_warns_if_some_replicas_never_recover()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, _, errors) = TestCli.Run(
            "settings", Config(folder, "\"volume_bytes\": \"1TiB\", \"wal_capacity_bytes\": {\"choice\": [\"1GiB\", \"2GiB\"]}"));
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains("\nNot all replicas recover.", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "\"reconnect_interval\": \"1s\"", "nothing to compare…\"choice\"")]
    [InlineData("\"reconnect_interval\": {\"choice\": [\"1s\"]}", "nothing to compare")]
    [InlineData("\"reconect_interval\": {\"choice\": [\"1s\", \"5s\"]}", "did you mean \"reconnect_interval\"?")]
    public void A_config_without_a_choice_is_refused(string parameter, string expected)
    {
        using var folder = new TemporaryFolder();
        var (exitCode, output, errors) = TestCli.Run("settings", Config(folder, parameter));
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Has(expected, errors);
    }

    [Fact]
    public void Settings_prefers_the_question_to_the_sweep_of_the_same_name()
    {
        string table = TestCli.Expect(ExitCode.Done, "settings", "retention", "--count", "20").Output;
        Assert.Equal(TestCli.Expect(ExitCode.Done, "settings", "questions/retention", "--count", "20").Output, table);
        Assert.Equal(Golden.Read("configs/retention.json"), File.ReadAllText(ShippedConfigs.FindFile("retention")!));
    }

    [Fact]
    [Heavy]
    public void A_user_config_takes_precedence_over_the_shipped_question()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["configs"]);
        File.Move(Config(folder, _probing), Path.Combine(folder["configs"], "retention.json"));
        using var run = Walsweep.StartInFolder(folder.Path, "settings", "retention");
        Assert.Equal(ExitCode.Done, run.WaitForExit());
        Assert.Contains("reconnect", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [Heavy]
    [InlineData("knobs")]
    [InlineData("configs/retention")]
    public void A_shipped_sweep_without_a_choice_is_refused_by_name_and_the_questions_are_listed(string name)
    {
        string errors = ErrorsInEmptyFolder("settings", name);
        Assert.StartsWith($"{name}: nothing to compare", errors, StringComparison.Ordinal);
        MessageAssert.Names(errors, "probing", "write_share");
    }

    [Fact]
    [Heavy]
    public void A_shipped_config_with_too_many_scenarios_is_not_treated_as_a_typo()
    {
        string errors = ErrorsInEmptyFolder("settings", "retention", "--count", "100M");
        Assert.StartsWith("retention: count", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("Did you mean", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_question_typed_without_a_command_suggests_settings() =>
        Assert.Equal(["settings", "probing"], PathSuggestion.CommandFor("probing")!);

    /// <summary>A map has at most 256 columns. With more values, the figure has a row of bars for each.</summary>
    [Theory]
    [InlineData(257, false)]
    [InlineData(256, true)]
    [InlineData(257, true)]
    public void Axis_labels_do_not_overlap_with_many_values(int count, bool isOverOutages)
    {
        using var folder = new TemporaryFolder();
        string choice = $$"""{"choice": [{{string.Join(", ", Enumerable.Range(1, count).Select(time => $"\"{time}ms\""))}}]}""";
        string settings = isOverOutages
            ? $$""" "parameters": { {{_probing}} }, "weather": {"outage": {{choice}} } """
            : $$""" "parameters": {"reconnect_interval": {{choice}} } """;
        string config = ConfigFiles.Write(folder, $$"""{"name": "many", "count": 5, "protocols": ["v2"], {{settings}} }""");
        var (exitCode, _, errors) = TestCli.Run("settings", config, "--svg", folder["x.svg"]);
        Assert.True(exitCode == ExitCode.Done, errors);

        if (count > Axis.MaxCellCount)
        {
            var texts = XDocument.Load(folder["x.svg"]).Descendants().Where(element => (string?)element.Attribute("class") == "detail");
            var rows = texts.Select(text => (double)text.Attribute("y")!).Distinct().Order().ToList();
            Assert.InRange(rows.Count, count, 2 * count);
            Assert.All(rows.Zip(rows.Skip(1)), pair => Assert.True(pair.Second - pair.First > Theme.DetailSizePx));
            return;
        }

        var labels = XDocument.Load(folder["x.svg"]).Descendants().Where(element => (string?)element.Attribute("class") == "tick")
            .GroupBy(label => (double)label.Attribute("y")!).MaxBy(row => row.Key)!
            .Select(label => (X: (double)label.Attribute("x")!, Width: DisplayText.WidthPx(label.Value, Theme.NoteSizePx))).ToList();
        Assert.InRange(labels.Count, 5, 30);
        var gaps = labels.Zip(labels.Skip(1), (left, right) => right.X - left.X - ((left.Width + right.Width) / 2));
        Assert.All(gaps, gap => Assert.True(gap > 0));
    }

    /// <summary>The number of combinations overflows a 64-bit integer.</summary>
    [Fact]
    public void Too_many_combinations_are_refused()
    {
        using var folder = new TemporaryFolder();
        string values = string.Join(", ", Enumerable.Range(1, 256).Select(second => $"\"{second}s\""));
        string[] settings =
        [
            "reconnect_interval", "max_catchup_time", "plan_delay", "lease_timeout", "registration_delay", "promotion_hold",
            "reservation_ttl", "retention_time",
        ];
        var (exitCode, output, errors) = TestCli.Run(
            "settings", Config(folder, string.Join(", ", settings.Select(setting => $"\"{setting}\": {{\"choice\": [{values}]}}"))));
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Contains("256 × 256", errors, StringComparison.Ordinal);
        MessageAssert.Names(errors, "10,000");
    }

    [Fact]
    public void Unwritable_output_files_are_refused_before_simulating()
    {
        using var folder = new TemporaryFolder();
        string config = Config(folder, _probing);
        string before = File.ReadAllText(config);
        AssertRefused("expected another file", "--svg", config);
        AssertRefused("expected another file", "--svg", folder["x"], "--csv", folder["x"]);
        AssertRefused($"there is no folder {folder["none"]}", "--csv", Path.Combine(folder["none"], "x.csv"));
        AssertRefused("found a folder", "--svg", folder.Path);
        AssertRefused("--svg: expected a file to write, found \"\"", "--svg", "");
        Assert.Equal(before, File.ReadAllText(config));

        void AssertRefused(string expected, params string[] options)
        {
            var (exitCode, output, errors) = TestCli.Run(["settings", config, .. options]);
            Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
            MessageAssert.Has(expected, errors);
        }
    }

    /// <summary>The tests' own working folder has a copy of the shipped configs, which would count as the user's.</summary>
    private static string ErrorsInEmptyFolder(params string[] arguments)
    {
        using var folder = new TemporaryFolder();
        using var run = Walsweep.StartInFolder(folder.Path, arguments);
        Assert.Equal(ExitCode.Usage, run.WaitForExit());
        return run.Errors;
    }

    private static string Config(TemporaryFolder folder, string parameters) => ConfigFiles.Write(
        folder,
        $$$"""
        {"name": "small", "count": 50, "protocols": ["v2"], "parameters": { {{{parameters}}} },
          "weather": {"outage": {"log_uniform": ["1s", "1h"]} } }
        """);
}
