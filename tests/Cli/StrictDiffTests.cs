using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary><c>diff</c> as a regression test of a protocol.</summary>
public sealed class StrictDiffTests : IDisposable
{
    private const string _cluster = """
        "parameters": { "replicas": 4 },
        "weather": { "outage": { "log_uniform": ["1s", "5min"] }, "correlated_probability": 0.2, "correlated_delay": "10s",
          "primary_losses": 1, "primary_loss_delay": { "uniform": ["0s", "1min"] }, "primary_loss": "5min", "isolation_probability": 0.5 }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Nightly]
    public void Three_planted_flaws_each_fail_and_an_unchanged_build_passes()
    {
        var before = RunOwn<Unchanged>("before");
        MessageAssert.InOrder(Expect(ExitCode.Done, "diff", before, RunOwn<Unchanged>("same"), "--strict").Output, "Own: identical");
        (string Folder, string Kind, string Column, string Word)[] flaws =
        [
            (RunOwn<PromotesAnyone>("promotes"), "safe → loses writes", "lost_entries", "lost_writes"),
            (RunOwn<KeepsDivergentTail>("keeps"), "discarded writes stay out → return", "leaked_entries", "returned_writes"),
            (RunOwn<RefusesEveryCopy>("refuses"), "recovered → not recovered", "ended", "not_recovered"),
        ];
        foreach (var (after, kind, column, word) in flaws)
        {
            var (printed, _) = Expect(ExitCode.Unequal, "diff", before, after, "--strict");
            Assert.Equal(printed, Expect(ExitCode.Done, "diff", before, after).Output);
            MessageAssert.InOrder(Expect(ExitCode.Unequal, "diff", before, after, "--fail-on", word).Errors, $"--fail-on {word}: Own");
            MessageAssert.InOrder(Expect(ExitCode.Unequal, "diff", before, after, "--strict", "--fail-on", "rebuilt").Errors, "--strict: ");
            MessageAssert.InOrder(RunExample(printed, kind), "The rows differ", $"\n{column}");
        }
    }

    [Fact]
    public void Two_versions_give_the_same_changes_in_one_sweep_as_in_two()
    {
        var (both, older, newer) = (Run("v1_5,v2"), Run("v1_5"), Run("v2"));
        var (inOne, _) = Expect(ExitCode.Unequal, "diff", both, "v2", "V1.5", "--strict", "--csv", _folder["one.csv"]);
        var (inTwo, _) = Expect(ExitCode.Unequal, "diff", newer, older, "--strict", "--csv", _folder["two.csv"]);

        MessageAssert.Fits("V2 → V1.5: of 300 scenarios, … got worse, … better, and … neither.", inOne.Split('\n')[0]);
        Assert.Equal(inOne.Split("Example")[0], inTwo.Split("Example")[0]);
        Assert.Equal(File.ReadAllText(_folder["one.csv"]), File.ReadAllText(_folder["two.csv"]));
        Assert.Matches(@"^scenario,before,after,(?s:.*)\n\d+,\w+,lost_writes\+.*,worse,v2,v1_5\n", File.ReadAllText(_folder["one.csv"]));
        Assert.All([inOne, inTwo], (string printed) =>
            MessageAssert.InOrder(RunExample(printed, "safe → loses writes"), "The versions differ from", "lost_entries"));
    }

    [Fact]
    public void More_rebuilds_pass_and_only_stored_rows_are_compared()
    {
        var roomy = Run("v2", "--set", "rows.every=3", "--set", "parameters.retention_bytes=4GiB");
        var (printed, _) = Expect(ExitCode.Done, "diff", roomy, Run("v2", "--set", "rows.every=3"), "--strict");
        MessageAssert.InOrder(printed, "of 100 scenarios", "Only 100 of 300 scenarios were compared", "caught up → rebuilt");
        MessageAssert.InOrder(RunExample(printed, "caught up → rebuilt"), "The versions differ from", "\npath");
    }

    [Fact]
    public void Options_that_cannot_be_answered_are_refused()
    {
        var (one, other) = (Run("v2"), Run("v2", "--set", "seed=2"));
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", one, other, "--strict").Errors, "--strict", "differ in seed");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", one, other, "--fail-on", "any").Errors, "--fail-on", "differ in seed");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", one, other, "--csv", _folder["x.csv"]).Errors, "--csv", "differ in seed");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", one, one, "--strict", "--scenario", "1").Errors, "leave --scenario out");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", "flapping", "v1", "v2", "--strict").Errors, "not a results folder");
        Assert.False(File.Exists(_folder["x.csv"]));
    }

    [Fact]
    public void A_setting_on_which_a_fault_depends_unpairs_the_sweeps()
    {
        string[] outage = ["--set", "weather.outage={'of':'retention_time','times':0.5}"];
        var (one, other) = (Run("v1_5", outage), Run("v1_5", [.. outage, "--set", "parameters.retention_time=10s"]));
        MessageAssert.InOrder(Expect(ExitCode.Done, "diff", one, other).Output, "Not paired", "parameters.retention_time");
    }

    [Fact]
    public void A_new_variant_must_be_compared_for_a_strict_pass()
    {
        const string Versions = "protocols=['v2',{'name':'lax','of':'v2','rules':{'promotion':'v1'}}]";
        var (before, after) = (Run("v2"), _folder["after"]);
        Expect(ExitCode.Done, "run", Config("v2"), "--set", Versions, "--out", after, "--no-report");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", before, after, "--strict").Errors, "has lax", "v2 lax --strict");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", before, after, "--fail-on", "any").Errors, "has lax", "v2 lax --fail-on any");
        var (printed, _) = Expect(ExitCode.Unequal, "diff", before, after, "v2", "lax", "--strict");
        Assert.DoesNotContain("Not compared", printed, StringComparison.Ordinal);
    }

    [Fact]
    public void A_gate_does_not_pass_without_the_last_version_of_the_first_sweep()
    {
        var (all, older, newer) = (Run("v1,v1_5,v2"), Run("v1,v1_5"), Run("v1_5,v2"));
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", all, older, "--strict").Errors, "V2 was not compared", "v1_5 v1_5 --strict");
        MessageAssert.InOrder(Expect(ExitCode.Usage, "diff", all, older, "--fail-on", "rebuilt").Errors, "--fail-on: V2 was not");
        Expect(ExitCode.Done, "diff", all, older);
        Expect(ExitCode.Done, "diff", all, older, "v1_5", "v1_5", "--strict");
        Expect(ExitCode.Done, "diff", all, newer, "--strict");
        Expect(ExitCode.Unequal, "diff", all, Run("v1_5", "--set", "parameters.retention_time=1s"), "--fail-on", "rebuilt");
    }

    internal static string RunExample(string printed, string kind)
    {
        var command = printed.Split($"Example of \"{kind}\": ")[1].Split('\n')[0];
        return Expect(ExitCode.Done, [.. command.Split(' ').SkipWhile(word => word != "diff").Select(word => word.Trim('"', '\''))]).Output;
    }

    private string Config(string version)
    {
        File.WriteAllText(_folder["c.json"], $$"""{ "name": "c", "count": 300, "protocols": ["{{version}}"], {{_cluster}} }""");
        return _folder["c.json"];
    }

    private string Run(string versions, params string[] options)
    {
        var root = _folder[$"out{Directory.GetDirectories(_folder.Path).Length}"];
        Expect(ExitCode.Done, ["run", Config("v2"), "--protocols", versions, "--out", root, "--no-report", .. options]);
        return root;
    }

    private string RunOwn<TProtocol>(string name)
        where TProtocol : struct, IProtocol
    {
        SmallSweep.Run(_folder[name], ConfigReader.Load(Config("own"), ProtocolVersion.Create<TProtocol>("own", "Own")), threads: 1);
        return _folder[name];
    }

    private readonly struct Unchanged : IVariantOfV2;

    private readonly struct PromotesAnyone : IVariantOfV2
    {
        public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
            ProtocolV1.PromotionPolicy(reports, in view);
    }

    private readonly struct KeepsDivergentTail : IVariantOfV2
    {
        public static bool TruncatesDivergentTail => false;

        public static bool ObeysWhoeverWrites => true;
    }

    private readonly struct RefusesEveryCopy : IVariantOfV2
    {
        public static RebuildVerdict GrantsRebuild(in RebuildView view) => new(false, Cause.ReservationRefused);
    }
}
