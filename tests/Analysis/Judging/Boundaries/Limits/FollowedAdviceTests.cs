using System.Text.Json.Nodes;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>Follows the advice as a user would, with <c>--set</c>, and measures its effect in the stored rows of another seed.</summary>
[Sampled]
public sealed class FollowedAdviceTests
{
    /// <summary>There are several hundred comparisons, and each has the error of two samples.</summary>
    private const double _mostErrors = 4.5 * 1.42;

    [Fact]
    [Heavy]
    public void The_stated_effects_are_found_on_generated_configs()
    {
        var results = InParallel.Map([.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 12, full: 200))], Follow);
        var faults = results.SelectMany(result => result.Faults).ToList();
        Assert.True(faults.Count == 0, string.Join('\n', faults));

        var seen = results.SelectMany(result => result.Study.Limits).ToLookup(found => found.Advice);
        Assert.Contains(results, result => result.Study.Moves.Count > 0);
        if (TestSample.IsFull)
        {
            Assert.All(Enum.GetValues<LimitAdvice>(), advice => Assert.True(seen[advice].Count() >= 5, $"{advice}"));
        }
    }

    private static (LimitStudy Study, List<string> Faults) Follow(int seed)
    {
        var config = new PlausibleConfigs(seed).Next(count: 2_000);
        config["protocols"] = new JsonArray("v2");
        var study = LimitStudy.Of(Configs.Parse(config.ToJsonString()), new(), default)!;
        Assert.Distinct(study.Moves.Select(move => move.Setting));
        return (study, [.. Faults(config, study).Select(fault => $"seed {seed}, {string.Join(' ', study.Moves)}: {fault}")]);
    }

    private static IEnumerable<string> Faults(JsonObject config, LimitStudy study)
    {
        if (study.Confirmed is not [var before, var after])
        {
            yield break;
        }

        var pairs = Run(config, []).Zip(Run(config, study.Moves)).ToList();
        foreach (var measure in new[] { Measure.Lost, Measure.NotRecovered, Measure.CaughtUp, Measure.WalKept })
        {
            double ValueOf(Row row) => measure.Shown(ChartPointTests.ValueOf(measure.Name, row));
            var changes = pairs.ConvertAll(pair => ValueOf(pair.Second) - ValueOf(pair.First));
            var (stated, found) = (after[measure] - before[measure], changes.Average());

            // A share's error is at least that of three events.
            var error = Math.Sqrt(3 + changes.Sum(change => Math.Pow(change - found, 2))) / changes.Count;
            if (Math.Abs(stated - found) > (_mostErrors * error) + (0.005 * Math.Abs(stated)))
            {
                yield return $"{measure.Name} changes by {found} ± {error}, not by {stated}";
            }

            if (measure.Topic is Topic.Safety or Topic.Recovery && found > _mostErrors * error)
            {
                yield return $"{measure.Name} rises by {found}";
            }
        }
    }

    private static List<Row> Run(JsonNode config, List<Move> moves)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["config.json"], config.ToJsonString());
        return ChartPointTests.RowsOf(folder["config.json"], ["seed=987654", .. moves.Select(move => $"parameters.{move}")], []);
    }
}
