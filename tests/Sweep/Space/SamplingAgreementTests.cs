using MathNet.Numerics.Statistics;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Space;

/// <summary>Holds even sampling against random sampling, over 200 seeds of each of some shipped and drawn configs.</summary>
public sealed class SamplingAgreementTests(ITestOutputHelper output)
{
    private const int _seeds = 200, _scenarios = 1024, _drawnConfigs = 9, _rowsEvery = 100;

    /// <summary>There are over a hundred comparisons, and none should fail by chance.</summary>
    private const double _standardErrors = 4;

    private const double _leastCoverage = 0.93;

    private static readonly Measure[] _measures =
        [Measure.NoRebuild, Measure.NotRecovered, Measure.WriteStall, Measure.Lost, Measure.CompletedRecovery, Measure.MeanPeakWal];

    [Fact]
    [Nightly]
    public void Means_agree_no_variance_is_worse_and_intervals_cover()
    {
        List<(Measure Measure, string Rows, bool Covers)> intervals = [];
        foreach (var (number, config) in ConfigsToTry().Index())
        {
            var version = number % 2 == 0 ? ProtocolVersion.V2 : ProtocolVersion.V15;
            var random = OverSeeds(config, version, Sampler.Random, step: 1);
            var byRows = new Dictionary<string, Tally[]>
            {
                ["all rows"] = OverSeeds(config, version, Sampler.Sobol, step: 1),
                ["every 100th"] = OverSeeds(config, version, Sampler.Sobol, _rowsEvery),
            };
            foreach (var (measure, rows) in _measures.SelectMany(measure => byRows.Keys.Select(rows => (measure, rows))))
            {
                var (even, ofRandom) = (EstimatesOf(byRows[rows], measure), EstimatesOf(random, measure));
                var (values, rivals) = (even.ConvertAll(one => one.Value), ofRandom.ConvertAll(one => one.Value));
                var name = $"config {number}, {measure.Key}, {rows}";
                if (values.Concat(rivals).All(double.IsFinite) && rivals.Variance() > 0)
                {
                    AssertNoLarger(values, rivals, $"{name}: the mean is higher");
                    AssertNoLarger(rivals, values, $"{name}: the mean is lower");
                    AssertNoLarger(SquaredErrors(values), SquaredErrors(rivals), $"{name}: the variance is worse");
                    output.WriteLine($"{name}: the variance falls {rivals.Variance() / values.Variance():F1} times");

                    // A mean with a heavy tail has no reliable interval under either sampling.
                    var truth = values.Concat(rivals).Average();
                    bool Covers(Measured estimate) => estimate.Interval.Low <= truth && truth <= estimate.Interval.High;
                    var isReliable = measure.IsShare || ofRandom.Count(Covers) >= _leastCoverage * _seeds;
                    intervals.AddRange(even.Where(_ => isReliable).Select(estimate => (measure, rows, Covers(estimate))));
                }
            }
        }

        var groups = intervals.GroupBy(one => $"{one.Measure.Key}, {one.Rows}").ToList();
        Assert.Equal(2 * _measures.Length, groups.Count);
        foreach (var group in groups)
        {
            var coverage = group.Average(one => one.Covers ? 1.0 : 0);
            output.WriteLine($"{group.Key}: {coverage:P1} of {group.Count()} intervals cover");
            Assert.True(coverage >= _leastCoverage, $"{group.Key}: only {coverage:P1} of the intervals cover");
        }
    }

    private static IEnumerable<SweepConfig> ConfigsToTry()
    {
        string[] shipped = ["regions", "boundaries", "failover"];
        var generator = new RandomConfig(seed: 162);
        var valid = Enumerable.InfiniteSequence(0, 1).Select(_ => generator.Next()).Where(text => Configs.ErrorsOf(text).Length == 0);

        // Long trials would make the test take hours.
        const long MostEvents = 600 * _scenarios;
        bool IsQuick(SweepConfig config) => WorkBudget.ScenariosOf(config.EndingAt(_scenarios), _scenarios, MostEvents) == _scenarios;
        var drawn = valid.Select(text => Configs.Parse(text)).Where(config => config.Specs.Varied.Count >= 4 && IsQuick(config));
        return shipped.Select(name => ConfigReader.Load(Golden.PathOf($"configs/{name}.json"))).Concat(drawn.Take(_drawnConfigs));
    }

    private static Tally[] OverSeeds(SweepConfig config, ProtocolVersion version, Sampler sampler, int step)
    {
        Tally Simulate(int seed)
        {
            var trials = new VersionTrials(new ScenarioSource(config.Specs, config.Durability, (ulong)seed, sampler), version, default);
            var tally = new Tally(_measures, trials: _scenarios);
            foreach (var block in SimulatedBlock.Of(Enumerable.Range(0, _scenarios).Select(row => trials.Finish((long)row * step))))
            {
                tally.Add(block);
            }

            return tally;
        }

        // Draws without a dimension are the same under both, so each side has its own seeds.
        var first = sampler == Sampler.Random ? 1_000 : 2_000;
        return InParallel.Map([.. Enumerable.Range(first, _seeds)], Simulate);
    }

    private static List<Measured> EstimatesOf(Tally[] tallies, Measure measure) =>
        [.. tallies.Select(tally => tally[measure].TotalOf().Estimate)];

    private static List<double> SquaredErrors(List<double> values)
    {
        var mean = values.Average();
        return values.ConvertAll(value => (value - mean) * (value - mean));
    }

    private static void AssertNoLarger(List<double> values, List<double> rivals, string failure)
    {
        var standardError = Math.Sqrt((values.Variance() + rivals.Variance()) / _seeds);
        Assert.True(values.Average() - rivals.Average() <= _standardErrors * standardError, failure);
    }
}
