using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Xunit.Abstractions;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>Follows the advice as a user would, with variants and <c>--set</c>, and measures its effect in the stored rows.</summary>
public sealed class FollowedAdviceTests(ITestOutputHelper output)
{
    /// <summary>There are about a thousand comparisons, and each has the error of two samples.</summary>
    private const double _mostErrors = 4.5 * 1.42;

    private const string _lifted = """
        ["v2",
          { "name": "retention_bytes", "of": "v2", "rules": { "retention": "v1_5" },
            "parameters": { "retention_bytes": "64TiB", "retention_time": "none" } },
          { "name": "max_rounds", "of": "v2", "parameters": { "max_rounds": "none" } },
          { "name": "no_progress_rounds", "of": "v2", "parameters": { "max_rounds": "none", "no_progress_rounds": "none" } },
          { "name": "reservation_ttl", "of": "v2", "parameters": { "reservation_ttl": "none" } },
          { "name": "rebuild_grant", "of": "v2", "rules": { "rebuild_grant": "v1_5" } }]
        """;

    private static readonly string[] _course = ["ended", "rebuilds", "aborts"];

    private static readonly string[] _columns =
    [
        .. _course, "scenario", "protocol", "lost_entries", "blocked_s", "unavailable_s", "worst_recovery_s", "transferred_bytes",
        "wal_peak_bytes",
    ];

    [Fact]
    [Heavy]
    public void The_stated_effects_are_found_on_200_generated_configs()
    {
        var (faults, seen) = (new List<string>(), new List<string>());
        foreach (var seed in Enumerable.Range(0, 200))
        {
            var config = new PlausibleConfigs(seed).Next(count: 2_000);
            config["protocols"] = new JsonArray("v2");
            var study = LimitStudy.Of(Configs.Parse(config.ToJsonString()), new(), default)!;
            var remedies = study.Limits.Select(found => found.Remedy).Append(study.Cure).OfType<Remedy>();
            faults.AddRange(OfLimits(config, study).Concat(OfRemedies(config, [.. remedies])).Select(fault => $"seed {seed}: {fault}"));
            seen.AddRange(study.Limits.Select(found => $"{found.Advice}").Append(study.Cure is null ? "no cure" : "cure"));
        }

        output.WriteLine(string.Join(' ', seen.CountBy(advice => advice)));
        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.All(["Keep", "Raise", "TradeOff", "cure"], advice => Assert.InRange(seen.Count(advice.Equals), 5, 1000));
    }

    private static IEnumerable<string> OfLimits(JsonObject config, LimitStudy study)
    {
        var reached = study.Limits.FindAll(found => found.Advice != LimitAdvice.NotReached);
        var lifted = config.DeepClone();
        lifted["protocols"] = JsonNode.Parse(_lifted);
        var rows = (reached.Count == 0 ? [] : Run(lifted)).ToLookup(row => row["protocol"]);

        // V1.5's pins also change scenarios in which V2 had all the WAL that it needed. Rows do not tell those apart, but the engine does.
        var trials = new VersionTrials(study.Config, ProtocolVersion.V2, default);
        bool MissesWal(Row row) => (trials.Run((long)row.Number("scenario")).CausesSeen >> (int)Cause.NotRetained & 1) != 0;

        return from found in reached
               let pairs = rows[found.Limit.Name == "no_progress_rounds" ? "max_rounds" : "v2"].Zip(rows[found.Limit.Name])
               let decided = pairs.Where(pair => _course.Any(column => pair.First[column] != pair.Second[column]))
                   .Where(pair => found.Limit.Name != "retention_bytes" || MissesWal(pair.First))
               from measure in new[] { found.Buys, found.Costs }.OfType<LimitMeasure>()
               from fault in Faults(measure, found.Decided, decided)
               select $"without {found.Limit.Name}, {fault}";
    }

    /// <summary>These run on another seed than the one that chose and confirmed them.</summary>
    private static IEnumerable<string> OfRemedies(JsonObject config, List<Remedy> remedies)
    {
        string[] seed = ["--set", "seed=987654"];
        var before = remedies.Count == 0 ? [] : Run(config, seed);
        return from remedy in remedies
               let changes = remedy.Moves.Select(move => $"parameters.{move.Setting.Key}={Units.Format(move.Value, move.Setting.Unit)}")
               let after = Run(config, [.. seed, .. changes.SelectMany(change => new[] { "--set", change })])
               from fault in Faults(remedy.Measure, remedy.Confirmed, before.Zip(after))
               select $"with {string.Join(' ', changes)}, {fault}";
    }

    private static IEnumerable<string> Faults(LimitMeasure measure, PairedMeans said, IEnumerable<(Row Before, Row After)> pairs)
    {
        var changes = pairs.Select(pair => ValueOf(measure.Name, pair.After) - ValueOf(measure.Name, pair.Before))
            .Where(double.IsFinite).ToList();
        var (before, after, found) = (said.Before(measure).Value, said.After(measure).Value, changes.Average());
        var stated = measure.Name == "recovery_s_geomean" ? Math.Log(after / before) : after - before;
        var error = Math.Sqrt(changes.Sum(change => Math.Pow(change - found, 2))) / changes.Count;
        return stated * found > 0 && Math.Abs(stated - found) <= (_mostErrors * error) + (0.005 * Math.Abs(stated))
            ? []
            : [$"{measure.Name} changes by {found} ± {error}, not by {stated}"];
    }

    private static double ValueOf(string measure, Row row) => (measure, row["ended"]) switch
    {
        ("loss_share", _) => Math.Sign(row.Number("lost_entries")),
        ("not_recovered_share", var ended) => ended == "completed" ? 0 : 1,
        ("without_writes_s_mean", _) => row.Number("blocked_s") + row.Number("unavailable_s"),
        ("recovery_s_geomean", "completed") when row["worst_recovery_s"] != "NULL" => Math.Log(row.Number("worst_recovery_s")),
        ("recovery_s_geomean", _) => double.NaN,
        _ => row.Number(measure[..^"_mean".Length]),
    };

    private static List<Row> Run(JsonNode config, params string[] options)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["config.json"], config.ToJsonString());
        TestCli.Expect(ExitCode.Done, ["run", folder["config.json"], "--out", folder["out"], "--no-report", .. options]);
        return StoredRows.Of(folder["out"], _columns);
    }
}
