using WalSweep.Tests.Questions.Goals;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>--goal</c>: its exit codes, its files, and what it refuses.</summary>
public sealed class GoalOptionTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string[] Run => ["run", ConfigFiles.Write(_folder, GoalAnswerTests.Cluster), "--out", _folder["out"], "--protocols", "v2"];

    private string Csv => File.ReadAllText(_folder["out/comparison/comparison.csv"]);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("outage", "no_rebuild", "in quotes, or the shell takes < and > for a file: --goal \"no_rebuild>90%\"")]
    [InlineData("outage", "recovery_p98<2h", "Did you mean recovery_p99?")]
    [InlineData("outage", "<2h", "expected one of no_rebuild, ")]
    [InlineData("outage", "recovery_p99<2", "expected a limit as in \"recovery_p99<10min\"")]
    [InlineData("outage", "peak_wal<", "expected a limit as in \"peak_wal<20GiB\"")]
    [InlineData("outage", "rebuilt<1", "expected a limit as in \"rebuilt<1%\"")]
    [InlineData("outage", "rebuilt<101%", "expected a limit")]
    [InlineData("outage", "write_stall<5s", "use write_stall_max")]
    [InlineData("outage", "recovery_p99>2h", "recovery_p99 takes < or <=")]
    [InlineData("outage", "no_rebuild=90%", "no_rebuild takes > or >=")]
    [InlineData("outage", "lost_writes<0%", "Did you mean \"lost_writes=0%\"?")]
    [InlineData("outage", "rebuilt<5% no_rebuild>90%", "no rebuild has two goals")]
    [InlineData("outage", "write_stall<0.00001%", "Allow a larger share, or run with --count 30M")]
    [InlineData("", "rebuilt<5%", "name the key to search")]
    [InlineData("protocol", "rebuilt<5%", "answers for each version anyway")]
    [InlineData("outage replicas", "rebuilt<5%", "one key at a time")]
    [InlineData("durability", "rebuilt<5%", "durability takes words")]
    [InlineData("rebuild_tail", "rebuilt<5%", "rebuild_tail takes words")]
    [InlineData("outage=1s,2s", "rebuilt<5%", "write --compare outage alone")]
    public void A_mistake_is_refused_before_anything_is_written(string keys, string goals, string message)
    {
        static IEnumerable<string> Each(string option, string words) =>
            words.Split(' ', StringSplitOptions.RemoveEmptyEntries).SelectMany(word => new[] { option, word });
        var (_, errors) = TestCli.Expect(ExitCode.Usage, [.. Run, .. Each("--compare", keys), .. Each("--goal", goals)]);

        MessageAssert.InOrder(errors, "--goal: ", message);
        Assert.False(Path.Exists(_folder["out"]));
    }

    /// <summary>A lease that is a multiple of the time without a primary is invalid in the safety test.</summary>
    [Fact]
    public void A_goal_on_lost_writes_is_refused_if_they_cannot_be_tested()
    {
        const string Lease = """lease_timeout={ "of": "primary_loss", "times": 10 }""";
        var (_, errors) = TestCli.Expect(ExitCode.Usage, [.. Run, "--set", Lease, "--compare", "outage", "--goal", "lost_writes=0"]);
        MessageAssert.InOrder(errors, "--goal: ", "lost writes cannot be tested", "lease_timeout");
    }

    [Fact]
    [Heavy]
    public void A_met_goal_writes_the_tried_values_and_a_page_with_its_curve()
    {
        string[] goal = ["--compare", "rebuild_rate", "--goal", "p99 recovery < 2 h"];
        var (table, _) = TestCli.Expect(ExitCode.Done, [.. Run, .. goal]);

        Assert.Matches(@"\nv2,56MiB/s,16384,[^\n]*,,false,[^\n]*\nv2,57MiB/s,16384,[^\n]*,,true,", Csv);
        Assert.Matches(@"\nv2,87MiB/s,16384,[^\n]*,rebuild_tail=shared,true,", Csv);
        var page = File.ReadAllText(_folder["out/comparison/index.html"]);
        MessageAssert.Names(page, "class=\"indent2\">on a shared link", "<img", "class=\"narrow\"", "write_rate 30MiB/s");
        Assert.Matches(@"goal: 2\sh", File.ReadAllText(_folder["out/comparison/comparison.svg"]));

        var csv = Csv;
        Assert.Equal(table, TestCli.Expect(ExitCode.Done, ["report", _folder["out"], "--no-slides", "--threads", "1", .. goal]).Output);
        Assert.Equal(csv, Csv);
        Assert.Equal(table, TestCli.Expect(ExitCode.Done, ["merge", _folder["out"], "--no-slides", .. goal]).Output);
    }

    [Fact]
    [Heavy]
    public void It_exits_with_4_only_if_no_version_meets_the_goal()
    {
        string[] goal = ["--compare", "rebuild_rate", "--goal", "no_rebuild>90%", "--no-slides"];

        MessageAssert.Names(TestCli.Expect(ExitCode.Unequal, [.. Run, .. goal]).Output, "no value");
        TestCli.Expect(ExitCode.Done, ["report", _folder["out"], .. goal, "--compare", "protocol=v2,v2_recommended"]);
    }

    [Fact]
    [Heavy]
    public void A_goal_on_lost_writes_adds_no_version_and_calls_no_key_of_the_safety_test_idle()
    {
        string[] goal = ["--compare", "lease_timeout", "--goal", "lost_writes<5%", "--no-slides"];
        string[] run = ["run", "regions", "--count", "300", "--protocols", "v1_5", "--out", _folder["out"]];
        var output = TestCli.Expect(ExitCode.Done, [.. run, .. goal]).Output;

        Assert.Single(output.Split('\n'), line => line.StartsWith("V1.5 ", StringComparison.Ordinal));
        Assert.DoesNotContain("changes nothing", output, StringComparison.Ordinal);
    }
}
