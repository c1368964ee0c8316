using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Questions.Alternatives;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Comparison;

/// <summary>DuckDB joins two generated sweeps by the definitions in docs/replay.md, and must find what <c>diff</c> prints.</summary>
[Heavy]
[Sampled]
public sealed class ChangeRecountTests(ITestOutputHelper output)
{
    private const string _marks = """
        scenario, lost_entries > 0 as lost, leaked_entries > 0 as back, ended <> 'completed' or path = 'none' as failed,
        not failed and path not in ('no_gap', 'catchup') as rebuilt, not explicit as accident,
        [lost, back, failed, rebuilt, accident] as marks, blocked_s + unavailable_s as pause, coalesce(worst_recovery_s, 0) as slowest,
        rebuilds, promotions, transferred_bytes, wal_peak_bytes, lost_entries,
        ended in ('unavailable', 'event_budget') or (ended in ('stalled', 'degraded') and pause > 600) as stuck
        """;

    private const string _bothRecover = "not a.failed and not b.failed";

    private static readonly (string Worse, string Better, string Column)[] _times =
    [
        ("writes stop clearly longer", "writes resume clearly sooner", "pause"),
        ("slowest replica recovers clearly later", "slowest replica recovers clearly sooner", "slowest"),
    ];

    /// <summary>The measures of <c>--compare</c> after the change, in their order.</summary>
    private static readonly string[] _totals =
    [
        "avg(b.lost::int)", "avg(b.failed::int)", "avg((b.rebuilds > 0)::int)", "avg((b.promotions > 0)::int)",
        $"avg(b.pause) filter ({_bothRecover})", $"avg(b.slowest) filter ({_bothRecover})",
        "quantile_disc(if(b.failed, 'inf'::double, b.slowest), 0.99)",
        $"avg(b.transferred_bytes) filter ({_bothRecover})", "max(b.wal_peak_bytes)",
    ];

    private static readonly (string Worse, string Better, string Column, string Among)[] _kinds =
    [
        ("safe → loses writes", "loses writes → safe", "lost", "true"),
        ("discarded writes stay out → return", "discarded writes return → stay out", "back", "true"),
        ("recovered → not recovered", "not recovered → recovered", "failed", "true"),
        ("caught up → rebuilt", "rebuilt → caught up", "rebuilt", $"{_bothRecover} and not {IsCheap()}"),
        ("explicit → accidental", "accidental → explicit", "accident", $"not {IsCheap()}"),
    ];

    [NodeFact]
    [Nightly]
    public void The_counts_and_the_list_equal_a_join_with_other_counts_and_part_sizes()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the rows are counted again");
        using var folder = new TemporaryFolder();
        var seeds = Enumerable.Range(TestSample.Seed, TestSample.Size(small: 6, full: 100)).ToList();
        var ours = seeds.ConvertAll(seed => RunAndCompare(folder, seed));

        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(seeds.Select(QueryFor)));
        Node.Install(output);
        var (exitCode, text) = Node.Run(output, "node", "queries.mjs", folder.Path, folder["queries.json"]);
        Assert.True(exitCode == 0, text);
        var answers = JsonSerializer.Deserialize<string[][][]>(text)!.Select(rows => rows[1]).ToList();
        Assert.Equal(answers.Select(answer => answer[_totals.Length..]), ours);
        Assert.All(seeds.Zip(answers), both => AssertTotals(folder, both.First, both.Second));

        // Every count is above 0 in some sweep.
        Assert.All(Enumerable.Range(0, ours[0].Length), place => Assert.Contains(ours, answer => answer[place] != "0"));
    }

    private static void AssertTotals(TemporaryFolder folder, int seed, string[] answer)
    {
        StoredParts PartsOf(string side)
        {
            var sweep = StoredSweep.Find(new(folder[$"{side}{seed}"]));
            return new(sweep.Layout, sweep.Config, sweep.Audit.Finished);
        }

        var (before, after) = (PartsOf("a"), PartsOf("b"));
        var totals = SweepPairs.Count(before, after, SweepPairs.VersionsOf(before.Config, after.Config), null, default)[0].MeasuresAfter;
        foreach (var (measure, text) in ComparedColumn.All.Zip(answer))
        {
            var expected = text == "null" ? double.NaN : double.Parse(text, CultureInfo.InvariantCulture);
            var tolerance = measure.Name switch
            {
                "slowest_s_p99" when double.IsFinite(expected) => LogHistogram.RelativeError * expected,
                "sent_bytes_mean" => 1,
                _ => 1e-6,
            };
            Assert.Equal(expected, totals[measure.Shown], tolerance);
        }
    }

    private static string IsLonger(string column, char side, char other)
    {
        var isComparable = column == "pause" ? $"not {other}.stuck" : _bothRecover;
        return $"({isComparable} and {side}.{column} > 1.1 * {other}.{column} + 2)";
    }

    private static string IsCheap() =>
        $"(a.rebuilt <> b.rebuilt and if(a.rebuilt, {IsLonger("slowest", 'b', 'a')}, {IsLonger("slowest", 'a', 'b')}))";

    private static string AllMarks(char side, char other) => $"""
        (if({IsCheap()}, {side}.marks[1:3], {side}.marks) || [{IsLonger("pause", side, other)}, {IsLonger("slowest", side, other)}])
        """;

    private static string ListOf(string isWorse, string isListed) =>
        $"coalesce(string_agg(scenario || if({isWorse}, 'worse', 'better'), ' ' order by scenario) filter ({isListed}), '')";

    private static string QueryFor(int seed)
    {
        var (before, after) = (AllMarks('a', 'b'), AllMarks('b', 'a'));
        string[] conditions =
        [
            "true", $"{after} > {before}", $"{after} < {before}", _bothRecover,
            $"{_bothRecover} and b.rebuilds > a.rebuilds and b.rebuilt <= a.rebuilt and not {IsLonger("slowest", 'a', 'b')}",
            "a.lost and b.lost_entries > 1.1 * a.lost_entries",
            .. _kinds.SelectMany(kind => "<>".Select(sign => $"a.{kind.Column} {sign} b.{kind.Column} and {kind.Among}")),
            .. _times.SelectMany(time => new[] { IsLonger(time.Column, 'b', 'a'), IsLonger(time.Column, 'a', 'b') }),
        ];
        return $"""
            select {string.Join(", ", _totals)},
              {string.Join(", ", conditions.Select(condition => $"(count(*) filter ({condition}))::varchar"))},
              {ListOf($"{after} > {before}", "a.marks <> b.marks")}, {ListOf($"{after} > {before}", $"{before} <> {after}")}
            from (select {_marks} from 'a{seed}/rows/*/*.parquet' where protocol <> 'v2_3') a
            join (select {_marks} from 'b{seed}/rows/*/*.parquet' where protocol <> 'v2_3') b using (scenario)
            """;
    }

    /// <summary>The numbers that <c>diff</c> prints, and then the scenarios that it lists without and with times.</summary>
    private static string[] RunAndCompare(TemporaryFolder folder, int seed)
    {
        var random = new Random(seed);

        // Few generated configs lose writes, so every third is the shipped sweep of failovers.
        var failovers = ConfigLock.Write(ConfigReader.Load(Golden.PathOf("configs/failover.json")));
        var config = seed % 3 == 0 ? JsonNode.Parse(failovers)! : new PlausibleConfigs(seed).Next(count: 1);
        config["seed"] = seed;
        config["rows"] = new JsonObject { ["every"] = 1 + (seed % 3) };
        string[] versions = [seed % 4 < 2 ? "v1" : "v1_5", "v2"];
        foreach (var (index, side) in "ab".Index())
        {
            config["protocols"] = new JsonArray(versions[(seed + index) % 2], "v2_3");
            config["count"] = random.Next(1_300, 2_500);
            var sweep = Configs.Parse(config.ToJsonString());
            using var results = SweepFolder.OpenUnchanged(folder[$"{side}{seed}"], sweep, scenariosPerFullPart: random.Next(100, 300));
            var runner = new SweepRunner(results, SmallSweep.Options(1, sweep));
            runner.Run(runner.Audit(), new SmallSweep.Silence(), default);
        }

        var (printed, _) = TestCli.Expect(ExitCode.Done, "diff", folder[$"a{seed}"], folder[$"b{seed}"], "--csv", folder["list.csv"]);
        Assert.Contains("V2.3: identical", printed, StringComparison.Ordinal);
        string[] patterns =
        [
            "of # scenarios", "# got worse", "# better,", "Means cover the #|There are no means",
            "more rebuilds in #", "more lost writes in #",
            .. _kinds.SelectMany(kind => new[] { $"{kind.Worse} +#", $"{kind.Better} +#" }),
            .. _times.SelectMany(time => new[] { $"{time.Worse} +#", $"{time.Better} +#" }),
        ];
        var numbers = patterns.Select(pattern => Regex.Match(printed, pattern.Replace("#", @"(\d[\d,]*)", StringComparison.Ordinal)))
            .Select(match => match.Groups[1].Success ? string.Concat(match.Groups[1].Value.Split(',')) : "0");
        TestCli.Run("diff", folder[$"a{seed}"], folder[$"b{seed}"], "--fail-on", "any", "--csv", folder["all.csv"]);
        return [.. numbers, Listed(folder["list.csv"]), Listed(folder["all.csv"])];
    }

    private static string Listed(string path) =>
        string.Join(' ', File.ReadLines(path).Skip(1).Select(line => line.Split(',')).Select(fields => fields[0] + fields[3]));
}
