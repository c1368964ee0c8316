using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Comparison;

/// <summary>DuckDB joins two generated sweeps by the definitions in docs/replay.md, and must find what <c>diff</c> prints.</summary>
[Heavy]
[Sampled]
public sealed class ChangeRecountTests(ITestOutputHelper output)
{
    private const string _marks = """
        scenario, lost_entries > 0 as lost, leaked_entries > 0 as back, ended <> 'completed' or path = 'none' as failed,
        not failed and path not in ('no_gap', 'catchup') as rebuilt, not explicit as accident,
        [lost, back, failed, rebuilt, accident] as marks
        """;

    private static readonly (string Worse, string Better, string Column, string Among)[] _kinds =
    [
        ("safe → loses writes", "loses writes → safe", "lost", "true"),
        ("discarded writes stay out → return", "discarded writes return → stay out", "back", "true"),
        ("recovered → not recovered", "not recovered → recovered", "failed", "true"),
        ("caught up → rebuilt", "rebuilt → caught up", "rebuilt", "not a.failed and not b.failed"),
        ("explicit → accidental", "accidental → explicit", "accident", "true"),
    ];

    [NodeFact]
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
        Assert.Equal(JsonSerializer.Deserialize<string[][][]>(text)!.Select(rows => rows[1]), ours);

        // Every count is above 0 in some sweep.
        Assert.All(Enumerable.Range(0, ours[0].Length), place => Assert.Contains(ours, answer => answer[place] != "0"));
    }

    private static string QueryFor(int seed)
    {
        string[] conditions =
        [
            "true", "b.marks > a.marks", "b.marks < a.marks",
            .. _kinds.SelectMany(kind => "<>".Select(sign => $"a.{kind.Column} {sign} b.{kind.Column} and {kind.Among}")),
        ];
        return $"""
            select {string.Join(", ", conditions.Select(condition => $"(count(*) filter ({condition}))::varchar"))},
              coalesce(string_agg(scenario || if(b.marks > a.marks, 'worse', 'better'), ' ' order by scenario)
                filter (a.marks <> b.marks), '')
            from (select {_marks} from 'a{seed}/rows/*/*.parquet' where protocol <> 'v2_3') a
            join (select {_marks} from 'b{seed}/rows/*/*.parquet' where protocol <> 'v2_3') b using (scenario)
            """;
    }

    /// <summary>The numbers that <c>diff</c> prints, and then the scenarios that it lists.</summary>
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
            ["of # scenarios", "# got worse", "# better,", .. _kinds.SelectMany(kind => new[] { $"{kind.Worse} +#", $"{kind.Better} +#" })];
        var numbers = patterns.Select(pattern => Regex.Match(printed, pattern.Replace("#", @"(\d[\d,]*)", StringComparison.Ordinal)))
            .Select(match => match.Success ? string.Concat(match.Groups[1].Value.Split(',')) : "0");
        var listed = File.ReadLines(folder["list.csv"]).Skip(1).Select(line => line.Split(',')).Select(fields => fields[0] + fields[3]);
        return [.. numbers, string.Join(' ', listed)];
    }
}
