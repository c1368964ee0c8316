using System.Net;
using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>A report's command works on its own sweep, or fails. Here the default folder holds another sweep of the same name.</summary>
[Heavy]
public sealed class PastedCommandTests(Browser browser, PastedCommandTests.TwoSweeps sweeps)
    : IClassFixture<Browser>, IClassFixture<PastedCommandTests.TwoSweeps>
{
    /// <summary>Only the report's own sweep has volumes of this size.</summary>
    private const long _ownVolumeBytes = 77L << 30;

    [BrowserFact]
    [Nightly]
    [Sampled]
    public async Task Each_command_of_an_opened_page_works_on_its_own_sweep_after_a_move()
    {
        using var folder = new TemporaryFolder();
        var moved = folder["R&D's  größe $(echo X) #1 100%"];
        Copy(sweeps.Own, moved);

        var commands = (await CommandsOfPageAsync(moved)).Select(line => QuotingTests.WordsOf(line)).ToList();

        Assert.All(commands, words => Assert.StartsWith(moved, words[1], StringComparison.Ordinal));

        var kinds = commands.DistinctBy(KindOf).ToList();
        Assert.Equal(
            [
                "analyze", "check config.lock.json --out", "check v2-choices.json --protocols", "plot", "replay --at", "replay --scenario",
                "replay safety-test.json --scenario", "report --across", "report --png", "rules config.lock.json --out",
                "run config.lock.json --out", "run config.lock.json --protocols", "run config.lock.json --set",
                "run dead-disk-test.json --out", "run steps.json --out",
            ],
            kinds.Select(KindOf).Order(StringComparer.Ordinal));

        // These take tens of seconds.
        var slow = TestSample.IsFull ? [] : kinds.Where(words => words[0] == "rules" || words[^1] == "--png");
        Assert.All(kinds.Except(slow), AssertWorksOnOwnSweep);
    }

    [PosixFact]
    [Sampled]
    public void Every_command_on_the_pages_of_shipped_sweeps_a_goal_and_a_fleet_runs()
    {
        (string Command, string Page)[] pages =
        [
            ("run boundaries --no-slides", "report/index.html"), ("run regions --no-slides", "report/index.html"),
            ("run my-cluster --no-slides --compare rebuild_rate --goal recovery_p99<2h", "comparison/index.html"),
            ("fleet my-fleet", "index.html"),
        ];
        HashSet<string> verbs = [];
        foreach (var (command, page) in TestSample.Cases(pages, one => one == pages[0]))
        {
            using var folder = new TemporaryFolder();
            var root = folder[$"results/{command.Split(' ')[1]}"];
            Expect(ExitCode.Done, [.. command.Split(' '), "--count", "4096", "--out", root]);
            foreach (var line in CommandsIn(Path.Combine(root, page)).Distinct())
            {
                var words = QuotingTests.WordsOf(line.Replace(" results/", $" {folder["results"]}/", StringComparison.Ordinal));

                // Other sweeps would be large, and write to the current folder.
                var isOfNewSweep = !words.Contains(SweepId.Option) && words[0] != "replay";
                string[] small = isOfNewSweep ? ["--count", "256", "--out", folder[Path.GetRandomFileName()]] : [];
                var isSampled = verbs.Add(words[0]) && words[0] is not ("rules" or "report");
                if (isSampled || TestSample.IsFull)
                {
                    RunQuickly([.. words, .. small]);
                }
            }
        }

        Assert.Equal(["analyze", "check", "plot", "replay", "report", "rules", "run", "why"], verbs.Order(StringComparer.Ordinal));
    }

    [BrowserFact]
    public async Task The_page_of_an_advised_sweep_names_its_own_folder()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["x"]);
        var advice = QuotingTests.WordsOf(AdviceIn(sweeps.OwnAnswer).Replace(sweeps.Own, folder["x"], StringComparison.Ordinal));
        Expect(ExitCode.Done, [.. advice, "--no-slides"]);

        var commands = (await CommandsOfPageAsync(advice[^1])).ConvertAll(line => QuotingTests.WordsOf(line));

        Assert.All(commands, words => Assert.StartsWith(advice[^1], words[1], StringComparison.Ordinal));
        AssertWorksOnOwnSweep(commands[0]);
    }

    [BrowserFact]
    public async Task A_page_outside_its_results_folder_keeps_the_default_folder()
    {
        using var folder = new TemporaryFolder();
        File.Copy(PageOf(sweeps.Own), folder["index.html"]);
        await using var opened = await browser.OpenAsync(folder["index.html"]);
        Assert.Contains($"walsweep analyze results/x --sweep-id {sweeps.OwnId}", await opened.Page.Locator("code").AllTextContentsAsync());
    }

    [PosixFact]
    public void Each_stored_command_refuses_another_sweep_and_suggests_its_own()
    {
        var before = TemporaryFolder.HashesOf(sweeps.Parent);
        var lines = StoredCommandsOf(sweeps.Own);
        Assert.InRange(lines.Count, 12, 100);
        foreach (var line in lines)
        {
            var words = QuotingTests.WordsOf(line.Replace("results/x", sweeps.Other, StringComparison.Ordinal));
            var (output, errors) = Expect(ExitCode.OtherSweep, words);
            Assert.Equal("", output);
            MessageAssert.InOrder(errors, sweeps.OwnId, sweeps.Other, "another sweep");
            var meant = QuotingTests.WordsOf(line.Replace("results/x", sweeps.Own, StringComparison.Ordinal));
            Assert.Equal(meant, QuotingTests.WordsOf(errors.Split("Did you mean this?\n")[1]));
        }

        Assert.Equal(before, TemporaryFolder.HashesOf(sweeps.Parent));
    }

    [Fact]
    public void The_commands_of_two_sweeps_never_write_to_one_folder()
    {
        static List<string> OutputsOf(string root) =>
            [.. StoredCommandsOf(root).SelectMany(line => line.Split(" --out ").Skip(1))];
        Assert.Contains(OutputsOf(sweeps.Own), output => output.StartsWith("results/x-found-", StringComparison.Ordinal));
        Assert.Empty(OutputsOf(sweeps.Own).Intersect(OutputsOf(sweeps.Other)));
    }

    [Fact]
    public void The_id_of_an_unfinished_sweep_counts_its_finished_scenarios()
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf("bursty"));
        var findings = new SimulatedFindings(config, 50).Findings;
        Assert.EndsWith($"--sweep-id {SweepId.Of(config.EndingAt(50))}", findings.Commands.Replay, StringComparison.Ordinal);
    }

    [PosixFact]
    public void A_suggestion_changes_the_folder_and_not_an_equal_word()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["moved"]);
        using var refused = Walsweep.StartInFolder(folder.Path, ["replay", "--sweep-id", sweeps.OwnId, "--scenario", "5", "5"]);
        Assert.Equal(ExitCode.Usage, refused.WaitForExit());
        MessageAssert.InOrder(refused.Errors, "--scenario 5 moved");
    }

    [PosixFact]
    public void The_terminals_command_finds_a_moved_folder_from_the_current_one()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["results/moved"]);
        var advice = QuotingTests.WordsOf(AdviceIn(sweeps.OwnAnswer).Replace(sweeps.Own, "gone", StringComparison.Ordinal));

        using var refused = Walsweep.StartInFolder(folder.Path, advice);

        Assert.Equal(ExitCode.Usage, refused.WaitForExit());
        MessageAssert.InOrder(
            refused.Errors, "gone does not exist", "run results/moved/config.lock.json --sweep-id", "--out results/moved-changed-");
    }

    [PosixFact]
    public void Changed_advice_gets_a_new_folder_and_the_same_advice_resumes()
    {
        using var folder = new TemporaryFolder();
        string[] AdviceFor(string sweep, string answer)
        {
            Copy(sweep, folder["x"]);
            return [.. QuotingTests.WordsOf(AdviceIn(answer).Replace(sweep, folder["x"], StringComparison.Ordinal)), "--no-report"];
        }

        var first = AdviceFor(sweeps.Other, sweeps.OtherAnswer);
        Expect(ExitCode.Done, first);
        Directory.Delete(folder["x"], recursive: true);
        var second = AdviceFor(sweeps.Own, sweeps.OwnAnswer);

        Expect(ExitCode.OtherSweep, first);
        Expect(ExitCode.Done, second);
        MessageAssert.InOrder(Expect(ExitCode.Done, second).Errors, "Nothing to simulate");
    }

    [Fact]
    public void The_id_of_a_sweep_survives_more_scenarios_and_another_name()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["x"]);
        string[] changes = ["--count", "700", "--set", "name=y"];
        Expect(ExitCode.Done, ["run", folder["x/config.lock.json"], .. changes, "--out", folder["x"], "--no-report"]);
        Expect(ExitCode.Done, "replay", folder["x"], "--sweep-id", sweeps.OwnId, "--scenario", "699");
    }

    [Theory]
    [InlineData("count=100", "has only 100 of its scenarios")]
    [InlineData("map.at.volume_bytes=1GiB", "holds another sweep")]
    [InlineData("map.at.volume_bytes=1GiB", "with new commands: walsweep report")]
    public void A_folder_with_fewer_scenarios_or_another_map_is_refused(string change, string message)
    {
        using var folder = new TemporaryFolder();
        Expect(ExitCode.Done, "run", new ResultsLayout(sweeps.Own).ConfigLockPath, "--set", change, "--out", folder["x"], "--no-report");
        MessageAssert.InOrder(Expect(ExitCode.OtherSweep, "analyze", folder["x"], "--sweep-id", sweeps.OwnId).Errors, message);
    }

    [Fact]
    public void A_report_over_other_axes_keeps_the_id_of_its_folder()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["x"]);
        Expect(ExitCode.Done, "report", folder["x"], "--no-slides", "--at", "volume_bytes=1GiB");
        Assert.All(StoredCommandsOf(folder["x"]), line => MessageAssert.InOrder(line, $"--sweep-id {sweeps.OwnId}"));
    }

    [Fact]
    public void A_folder_that_lacks_the_commands_file_is_not_suggested()
    {
        using var folder = new TemporaryFolder();
        Copy(sweeps.Own, folder["a"]);
        Copy(sweeps.Own, folder["b"]);
        File.Delete(folder["a/report/steps.json"]);
        var errors = Expect(ExitCode.Usage, "run", folder["gone/report/steps.json"], "--sweep-id", sweeps.OwnId).Errors;
        MessageAssert.InOrder(errors, $"Did you mean this?\nwalsweep run {ShellText.Quote($"{folder["b"]}/report/steps.json")}");
    }

    [Theory]
    [InlineData("check --sweep-id 01234567-9", "names no results folder")]
    [InlineData("run regions --sweep-id 01234567-9", "names no results folder")]
    [InlineData("run mine.json --sweep-id 01234567-9", "names no results folder")]
    [InlineData("analyze nowhere --sweep-id 01234567-9", "replace nowhere with")]
    [InlineData("analyze nowhere --sweep-id 0123", "the id from a report's command")]
    public void An_id_that_cannot_be_checked_is_a_usage_error(string command, string message) =>
        MessageAssert.InOrder(Expect(ExitCode.Usage, command.Split(' ')).Errors, message);

    private static string PageOf(string root) => Path.Combine(root, "report", "index.html");

    private static string AdviceIn(string answer) => answer.Split("To try the advice: ")[1].Split('\n')[0];

    /// <summary>The verb, the file if it names one, and the first option after the id.</summary>
    private static string KindOf(string[] words)
    {
        var file = words[1].EndsWith(".json", StringComparison.Ordinal) ? Path.GetFileName(words[1]) : null;
        return string.Join(' ', new[] { words[0], file, words.ElementAtOrDefault(4) }.OfType<string>());
    }

    /// <summary>The commands as a reader without JavaScript sees them.</summary>
    private static IEnumerable<string> CommandsIn(string page) =>
        Regex.Matches(File.ReadAllText(page), "<code>(walsweep [^<]*)</code>").Select(one => WebUtility.HtmlDecode(one.Groups[1].Value));

    /// <summary>A report's commands, except those that run a shipped sweep.</summary>
    private static List<string> StoredCommandsOf(string root) =>
        [.. CommandsIn(PageOf(root)).Where(line => line.Contains("results/", StringComparison.Ordinal))];

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    /// <summary>Checks the exit code, and returns the output.</summary>
    private static string RunQuickly(string[] words)
    {
        // The shortest searches are enough.
        words = Array.ConvertAll(words, word => word == "400k" ? "1" : word);
        string[] quickly = words[0] switch
        {
            "run" => ["--no-report"],
            "report" => ["--no-slides"],
            "check" => ["--faults", "1"],
            "rules" => ["--faults", "3"],
            _ => [],
        };

        // Without --protocols, a check includes V1, which is unsafe.
        var isUnsafe = words[0] == "check" && !words.Contains("--protocols");
        return Expect(isUnsafe ? ExitCode.Unequal : ExitCode.Done, [.. words, .. quickly]).Output;
    }

    private static void AssertWorksOnOwnSweep(string[] words)
    {
        var output = RunQuickly(words);
        if (words[0] == "run")
        {
            var made = ConfigReader.Load(new ResultsLayout(words[^1]).ConfigLockPath);
            Assert.Equal(_ownVolumeBytes, made.Specs.Support(RecoveryParameters.VolumeBytes).Max);
        }
        else if (KindOf(words) == "replay --scenario")
        {
            MessageAssert.InOrder(output, "Equal to the stored row");
        }
    }

    /// <summary>Those in the text, and those that appear when the pointer is on each kind of map.</summary>
    private async Task<List<string>> CommandsOfPageAsync(string root)
    {
        await using var opened = await browser.OpenAsync(PageOf(root));
        await opened.UnfoldAsync();
        List<string> lines = [.. await opened.Page.Locator("code").AllInnerTextsAsync()];
        await opened.Page.Locator("#regions-figure .grid").First.ClickAsync();
        lines.Insert(0, await opened.Page.InnerTextAsync("#tip code"));
        await opened.Page.Keyboard.PressAsync("Escape");
        await opened.Page.Locator("figure:has(script.points) .panel > .frame:visible").First.ClickAsync();
        lines.Add(await opened.Page.InnerTextAsync(".card code"));
        Assert.True(await opened.Page.IsVisibleAsync(".card code + .copy"));
        return lines.FindAll(line => !line.StartsWith("walsweep run configs/", StringComparison.Ordinal));
    }

    /// <summary>Two sweeps of one config. The second was run with <c>--set</c> and <c>--out</c>.</summary>
    public sealed class TwoSweeps : IDisposable
    {
        private const string _config = """
            {
              "name": "x", "count": 600, "protocols": ["v1_5", "v2"],
              "parameters": {
                "write_rate": { "log_uniform": ["100/s", "20k/s"] }, "retention_bytes": "64MiB", "volume_bytes": "200GiB",
                "catchup_rate": "400MiB/s", "rebuild_rate": "100MiB/s"
              },
              "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "correlated_probability": 0.5 }
            }
            """;

        private readonly TemporaryFolder _folder = new();

        public TwoSweeps()
        {
            string[] run = ["run", ConfigFiles.Write(_folder, _config), "--no-slides"];
            OtherAnswer = Expect(ExitCode.Done, [.. run, "--out", Other]).Output;
            string[] changes = ["--set", $"parameters.volume_bytes={_ownVolumeBytes}B", "--set", "name=x"];
            OwnAnswer = Expect(ExitCode.Done, [.. run, .. changes, "--out", Own]).Output;
        }

        public string Parent => _folder["results"];

        public string Other => _folder["results/x"];

        public string Own => _folder["results/own"];

        public string OtherAnswer { get; }

        public string OwnAnswer { get; }

        public string OwnId => $"{SweepId.Of(ConfigReader.Load(new ResultsLayout(Own).ConfigLockPath))}";

        public void Dispose() => _folder.Dispose();
    }
}
