using WalSweep.Tests.Questions.Alternatives;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>--compare</c>: what it stores, what it leaves alone, and what it refuses.</summary>
public sealed class CompareOptionTests : IDisposable
{
    private const string _rates = "catchup_rate=50MB/s,7.5MB/s";

    private readonly TemporaryFolder _folder = new();

    private string[] Run => ["run", ConfigFiles.Write(_folder, ValueComparisonTests.Cluster), "--out", _folder["out"]];

    private string Csv => File.ReadAllText(_folder["out/comparison/comparison.csv"]);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("catchup_rat=1k/s,2k/s", "did you mean \"catchup_rate\"")]
    [InlineData("retention=1GiB,2GiB", "did you mean \"retention_bytes\" or \"retention_time\"? \"retention\" itself is a rule")]
    [InlineData("catchup_rate=50,100MB/s", "found 50 without a unit")]
    [InlineData("outage=1GiB,2GiB", "expected a duration")]
    [InlineData("outage=60s,1min", "60s and 1min are the same value")]
    [InlineData("outage=1s", "at least two values")]
    [InlineData("outage=1s,2s,replicas=1,2", "give each key separately")]
    [InlineData("outage outage", "given twice")]
    [InlineData("replicas", "replicas is always 2")]
    [InlineData("replicas=2,5", "cannot run with replicas 5: replicas must lie between 1 and 4")]
    [InlineData("latency=1ms,1s", "barrier_timeout must exceed a round trip")]
    [InlineData("durability=all,quorum", "sync_quorum")]
    [InlineData("v1_5,v2", "write protocol=")]
    [InlineData("protocol=v2,v9", "found \"v9\"")]
    [InlineData("protocol=v1_5,V1.5", "v1_5 is listed twice")]
    [InlineData("outage durability rebuild_tail", "one or two keys, found 3")]
    [InlineData("entry_bytes=1KiB,8KiB " + _rates, "need a fixed entry_bytes")]
    [InlineData("outages=0,1,2,3,4,5,6,7,8,9,10 max_rounds=1,2,3,4,5,6,7,8,9,10", "220 rows, and the limit is 200")]
    public void A_mistake_is_refused_before_anything_is_written(string words, string message)
    {
        var (_, errors) = TestCli.Expect(ExitCode.Usage, [.. Run, .. words.Split(' ').SelectMany(word => new[] { "--compare", word })]);
        MessageAssert.InOrder(errors, "--compare: ", message);
        Assert.False(Path.Exists(_folder["out"]));
    }

    [Fact]
    [Heavy]
    public void Listed_versions_are_compared_by_run_and_by_report()
    {
        string[] run = ["run", ConfigFiles.Calm(_folder, 20), "--out", _folder["out"], "--no-slides"];
        IEnumerable<string> Compared() => Csv.Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1).Select(row => row.Split(',')[0]);

        TestCli.Expect(ExitCode.Done, [.. run, "--compare", "protocol=v2,V1.5"]);
        var listed = Csv;
        Assert.Equal(["v1_5", "v2"], Compared());

        var (_, errors) = TestCli.Expect(ExitCode.Done, [.. run, "--protocols", "v2,v1_5", "--compare", "protocol"]);
        MessageAssert.Names(errors, "Nothing to simulate");
        Assert.Equal(listed, Csv);

        TestCli.Expect(ExitCode.Done, "report", _folder["out"], "--no-slides", "--compare", "protocol=v1,v2");
        Assert.Equal(["v1", "v2"], Compared());
    }

    [Fact]
    public void Separate_runs_keep_the_listed_versions()
    {
        string[] options = ["--compare", "entry_bytes=1KiB,8KiB", "--compare", _rates, "--compare", "protocol=v1_5,v2"];
        var (_, errors) = TestCli.Expect(ExitCode.Usage, [.. Run, .. options]);
        MessageAssert.InOrder(errors, "entry_bytes=1KiB", "protocol=v1_5,v2", "entry_bytes=8KiB", "protocol=v1_5,v2");
    }

    [Fact]
    public void A_key_cannot_be_both_set_and_listed() => MessageAssert.Names(
        TestCli.Expect(ExitCode.Usage, [.. Run, "--compare", "replicas=1,2", "--set", "parameters.replicas=3"]).Errors, "from --set");

    [Fact]
    [Heavy]
    public void A_shard_passes_the_question_on_to_merge_which_warns_for_each_value()
    {
        const string Question = "catchup_rate=500/s,9k/s";
        var (_, hint) = TestCli.Expect(ExitCode.Done,
            [.. Run, "--set", "rebuild_tail=held", "--compare", "rebuild_tail", "--shard", "0/1"]);
        var (_, warnings) = TestCli.Expect(ExitCode.Done, "merge", _folder["out"], "--compare", Question);

        const string Warning = "catchup_rate 500/s: In all of the scenarios, replay is no faster than writes";
        MessageAssert.InOrder(hint, "merge", "--compare rebuild_tail");
        MessageAssert.Names(warnings, Warning);
        MessageAssert.Names(File.ReadAllText(_folder["out/comparison/index.html"]), Warning);
    }

    [Fact]
    public void The_help_of_the_command_compare_points_to_the_flag() =>
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "compare", "--help").Output, "--compare");

    [Fact]
    [Heavy]
    public void Listed_values_are_stored_as_a_choice_and_the_folder_remembers_the_question()
    {
        var (table, _) = TestCli.Expect(ExitCode.Done, [.. Run, "--compare", _rates]);
        var stored = StoredSweep.ConfigOf(new(_folder["out"]));
        var withChoice = ValueComparisonTests.Changed("parameters.catchup_rate={'choice': ['50MB/s', '7.5MB/s']}");
        var files = Directory.GetFiles(_folder["out/comparison"]).ToDictionary(path => path, File.ReadAllBytes);

        MessageAssert.InOrder(table, "What changes with catchup_rate?", "V1.5", "50MB/s", "7.5MB/s", "V2");
        Assert.Equal("site-catchup_rate-50mb-7_5mb", stored.Name);
        Assert.Equal(ConfigLock.Digest(withChoice), ConfigLock.Digest(stored));
        Assert.Empty(Directory.GetFiles(_folder["out/report"]));
        Assert.Equal(
            [AnswerFolder.ListName, "comparison.csv", "comparison.png", "comparison.svg", "index.html"],
            files.Keys.Select(Path.GetFileName).Order(StringComparer.Ordinal));

        Assert.Equal(table, TestCli.Expect(ExitCode.Done, "report", _folder["out"], "--threads", "1").Output);
        Assert.All(files, file => Assert.Equal(file.Value, File.ReadAllBytes(file.Key)));
        Assert.Equal(table, TestCli.Expect(ExitCode.Done, "merge", _folder["out"]).Output);
    }

    [Fact]
    [Heavy]
    public void A_key_alone_changes_neither_the_sweep_nor_its_report_nor_the_files_of_the_user()
    {
        TestCli.Expect(ExitCode.Done, [.. Run, "--no-report"]);
        var locked = File.ReadAllText(_folder["out/config.lock.json"]);
        Directory.CreateDirectory(_folder["out/comparison"]);
        File.WriteAllText(_folder["out/comparison/comparison.csv"], "mine");
        File.WriteAllText(_folder["out/report/index.html"], "earlier");

        MessageAssert.Names(TestCli.Expect(ExitCode.Done, [.. Run, "--compare", "outage"]).Errors, "Nothing to simulate");
        Assert.StartsWith("protocol,outage,scenarios,lost_writes,", Csv, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Done, "report", _folder["out"], "--compare", _rates, "--no-slides");

        MessageAssert.Names(Csv, "\nv2,7.5MB/s,300,");
        Assert.False(File.Exists(_folder["out/comparison/comparison.png"]));
        Assert.Equal(locked, File.ReadAllText(_folder["out/config.lock.json"]));
        Assert.Equal("earlier", File.ReadAllText(_folder["out/report/index.html"]));
        Assert.Equal("mine", File.ReadAllText(_folder["out/comparison/comparison.csv.kept-1"]));
    }

    /// <summary>A folder in the place of the page's temporary file fails the last write, as a full disk would.</summary>
    [Fact]
    [Heavy]
    public void A_comparison_that_cannot_be_written_leaves_the_earlier_one_whole()
    {
        TestCli.Expect(ExitCode.Done, [.. Run, "--compare", "outage"]);
        string[] Files() => [.. Directory.GetFiles(_folder["out/comparison"]).Where(path => Path.GetFileName(path) != AnswerFolder.ListName)
            .Order(StringComparer.Ordinal).Select(SharedFile.Sha256Of)];
        var before = Files();
        Directory.CreateDirectory(_folder["out/comparison/.index.html.tmp"]);

        TestCli.Expect(ExitCode.Usage, "report", _folder["out"], "--compare", _rates);
        Assert.Equal(4, before.Length);
        Assert.Equal(before, Files());
    }

    [Fact]
    [Heavy]
    public void Plan_includes_the_time_of_the_comparison() => Assert.Matches(
        @"compare +about \d+ s of that time", TestCli.Expect(ExitCode.Done, ["plan", .. Run[1..], "--compare", _rates]).Output);
}
