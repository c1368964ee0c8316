using System.Text.Json.Nodes;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Advice;

/// <summary>Follows the advice as a user would, with <c>--set</c>, and measures its effect in the stored rows of another seed.</summary>
[Sampled]
public sealed class FollowedAdviceTests(Xunit.Abstractions.ITestOutputHelper output)
{
    /// <summary>There are about a thousand comparisons, and each has the error of two samples.</summary>
    private const double _mostErrors = 4.5 * 1.42;

    private static readonly Measure[] _measures =
        [Measure.Lost, Measure.NotRecovered, Measure.Blocked, Measure.Mean, Measure.CaughtUp, Measure.WalKept];

    [Fact]
    [Heavy]
    public void On_generated_configs_the_advice_does_no_harm_comes_close_to_the_best_case_and_is_final()
    {
        var results = InParallel.Map([.. Enumerable.Range(0, TestSample.Size(small: 20, full: 200))], Follow);
        var far = results.Where(result => !IsCloseToBestCase(result.Study)).Select(result => result.Study.Config.Seed).ToList();
        var summary = $"{results.Count(result => result.Study.SettingChanges.Count > 0)} of {results.Length} get changes. "
            + $"Far from the best case: {far.Count} ({string.Join(", ", far)})";
        output.WriteLine(summary);
        var faults = results.SelectMany(result => result.Faults).ToList();
        Assert.True(faults.Count == 0, string.Join('\n', faults.Prepend(summary)));
        Assert.True(far.Count <= 0.05 * results.Length, summary);

        var seen = results.SelectMany(result => result.Study.Findings).ToLookup(found => found.Advice);
        Assert.NotEmpty(seen[LimitAdvice.Raise]);
        if (TestSample.IsFull)
        {
            Assert.All(Enum.GetValues<LimitAdvice>(), advice => Assert.True(seen[advice].Count() >= 5, $"{advice}"));
        }
    }

    /// <summary>New hardware saves replicas that the best case strands, so their means cannot be compared.</summary>
    private static bool IsCloseToBestCase(LimitStudy study) => new[] { Measure.NotRecovered, Measure.Blocked, Measure.Mean }
        .Where(measure => measure == Measure.NotRecovered || !study.AdvisesHardware)
        .All(measure => !(study.Confirmed!.Advised[measure] > (1.3 * study.Confirmed!.BestCase[measure]) + LimitCost.FloorOf(measure)));

    private static (LimitStudy Study, List<string> Faults) Follow(int seed)
    {
        var config = new PlausibleConfigs(seed).Next(count: 2_000);
        config["protocols"] = new JsonArray("v2");
        var study = StudyOf(config);
        Assert.Distinct(study.SettingChanges.Select(settingChange => settingChange.Setting));
        var faults = study.SettingChanges.Count == 0 ? [] : Faults(config, study).Concat(FurtherRaises(config, study));
        return (study, [.. faults.Select(fault => $"seed {seed}, {string.Join(' ', study.SettingChanges)}: {fault}")]);
    }

    private static LimitStudy StudyOf(JsonNode config) => LimitStudy.For(Configs.Parse(config.ToJsonString()), new(), default)!;

    private static IEnumerable<string> FurtherRaises(JsonObject config, LimitStudy study)
    {
        var advised = config.DeepClone();
        study.SettingChanges.ForEach(settingChange => advised["parameters"]![settingChange.Setting.Key] =
            Units.Format(settingChange.Value, settingChange.Setting.Unit));

        // Once the limits are right, the next advice may be new hardware, with the limits that suit it.
        var next = StudyOf(advised);
        var isNextStage = next.AdvisesHardware && !study.AdvisesHardware;
        return next.Findings.Where(found => found.Advice == LimitAdvice.Raise && !isNextStage)
            .Select(found => $"then advises {found.SettingChange}");
    }

    private static IEnumerable<string> Faults(JsonObject config, LimitStudy study)
    {
        var (before, after) = (Run(config, []), Run(config, study.SettingChanges));
        var isBestEffort = (string?)config["durability"] == "best_effort";
        foreach (var measure in _measures.Where(measure => !(isBestEffort && measure == Measure.Lost)))
        {
            List<double> Values(List<Row> rows) => rows.ConvertAll(row => measure.Shown(ChartPointTests.ValueOf(measure.Name, row)));
            var (now, advised) = (Values(before), Values(after));
            var (mean, meanError) = MeanOf(advised);
            var stated = study.Confirmed!.Advised.Estimate(measure);
            if (Math.Abs(stated.Value - mean) > Math.Max(meanError, _mostErrors * stated.Interval.HalfWidth / 2) + (0.005 * mean))
            {
                yield return $"{measure.Name} is {mean}, not {stated.Value}";
            }

            // A replica that now recovers had no time before, so the difference leaves it out.
            var (change, error) = MeanOf([.. advised.Zip(now, (next, previous) => next - previous)]);
            var allowed = measure.Topic is Topic.Safety or Topic.Recovery ? 0 : (0.15 * MeanOf(now).Mean) + LimitCost.FloorOf(measure);

            // Less retention is advised because a copy is faster than a replay. Fewer catch-ups are then its very purpose.
            var isLowered = study.Findings[0].SettingChange?.Value < study.Findings[0].Curve?.Own.Max;
            var isMeant = measure == Measure.WalKept || (measure == Measure.CaughtUp && isLowered);
            if (!isMeant && change > allowed + error)
            {
                yield return $"{measure.Name} gets worse by {change}";
            }
        }
    }

    /// <summary>The mean of the values that exist, and how far chance can change it. The error is at least that of three events.</summary>
    private static (double Mean, double Error) MeanOf(List<double> all)
    {
        var values = all.FindAll(double.IsFinite);
        var mean = values.Sum() / values.Count;
        return (mean, _mostErrors * Math.Sqrt(3 + values.Sum(value => Math.Pow(value - mean, 2))) / values.Count);
    }

    private static List<Row> Run(JsonNode config, List<SettingChange> changes)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["config.json"], config.ToJsonString());
        return ChartPointTests.RowsOf(
            folder["config.json"], ["seed=987654", .. changes.Select(settingChange => $"parameters.{settingChange}")], []);
    }
}
