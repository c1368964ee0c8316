using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Pairs;

/// <summary>
/// Compares "versions" that do not differ: V2 under two seeds, paired at random, and V2 with itself. Seeds are fixed and printed.
/// Correct code fails a bound with a binomial probability of 10⁻⁶.
/// </summary>
public sealed class PairNullTests(ITestOutputHelper output)
{
    private const int FirstSeed = 20_261_141;
    private const int SecondSeed = 20_261_142;
    private const int Replications = 1_000;
    private const int PairsEach = 200;
    private const double Level = 0.05;
    private const double ErrorRate = 1e-6;

    /// <summary>
    /// Loses primaries and payloads in every mode, so that V2 has all the compared events: catch-ups, rebuilds, losses, blocked writes
    /// and missing copies.
    /// </summary>
    private static readonly SweepConfig _config = Configs.Parse("""
        {
          "name": "null", "count": 1, "protocols": ["v2"], "durability": { "choice": ["best_effort", "sync_quorum", "sync_all"] },
          "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "latency": { "log_uniform": ["100us", "10ms"] },
            "fsync": { "log_uniform": ["100us", "10ms"] }, "extent_fraction": 1 },
          "weather": {
            "outage": { "log_uniform": ["1s", "10min"] }, "restart_probability": 0.5, "primary_losses": { "choice": [0, 1] },
            "primary_loss": { "log_uniform": ["1s", "10min"] },
            "primary_loss_delay": { "of": "outage", "times": { "uniform": [0, 1.5] } }, "payload_loss_probability": 1,
            "payload_loss_delay": { "of": "outage", "times": { "uniform": [0, 1] } }
          }
        }
        """);

    [Fact]
    [Heavy]
    public void Two_samples_of_one_version_differ_significantly_only_at_the_stated_rate()
    {
        var (first, second) = (Outcomes(FirstSeed, Replications * PairsEach), Outcomes(SecondSeed, Replications * PairsEach));
        var (significant, missed) = (0, 0);
        var counts = new PairCounts();
        for (var replication = 0; replication < Replications; replication++)
        {
            counts.Clear();
            foreach (var at in Enumerable.Range(replication * PairsEach, PairsEach))
            {
                Add(counts, in first[at], in second[at]);
            }

            significant += McNemar.PValue(Only(counts, isFirst: true), Only(counts, isFirst: false)) <= Level ? 1 : 0;
            missed += counts.BlockedS.MeanS.Interval.Contains(0) ? 0 : 1;
        }

        output.WriteLine($"seeds {FirstSeed} and {SecondSeed}, {Replications} replications of {PairsEach} pairs, 5 %: "
            + $"caught up significant {significant}, mean of blocked time missed {missed}");
        AssertRate(significant, 0.02, Level);
        AssertRate(missed, 0.03, 0.06);
    }

    [Fact]
    public void A_version_does_not_differ_from_itself()
    {
        var counts = new PairCounts();
        foreach (ref readonly var outcome in Outcomes(FirstSeed, 5_000).AsSpan())
        {
            Add(counts, in outcome, in outcome);
        }

        Assert.All(
            OutcomeKinds.All.SelectMany(first => OutcomeKinds.All.Where(second => second != first).Select(second => (first, second))),
            pair =>
            Assert.Equal(0, counts.OutcomesOf(pair.first, pair.second)));
        Assert.Equal(1, McNemar.PValue(Only(counts, isFirst: true), Only(counts, isFirst: false)));
        Assert.Equal((0, new Interval(0, 0)), (counts.BlockedS.MeanS.Value, counts.BlockedS.MeanS.Interval));
        Assert.Equal((5_000, 5_000), (counts.BlockedS.Count, counts.BlockedS.Equal));
    }

    /// <summary>Checks that the count is plausible for some rate between the two bounds.</summary>
    private static void AssertRate(int count, double lowest, double highest)
    {
        var tooMany = Math.Exp(BinomialTails.LogAtLeast(count, Replications, highest));
        var tooFew = Math.Exp(BinomialTails.LogAtMost(count, Replications, lowest));
        Assert.True(tooMany > ErrorRate && tooFew > ErrorRate,
            $"seeds {FirstSeed} and {SecondSeed}: {count} of {Replications}, expected {lowest:P0} to {highest:P0}");
    }

    private static Outcome[] Outcomes(ulong seed, int count)
    {
        var source = new ScenarioSource(_config.Specs, _config.Durability, seed, Sampler.Random);
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        var outcomes = new Outcome[count];
        for (var index = 0; index < outcomes.Length; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            outcomes[index] = Simulation.Run(ProtocolVersion.V2, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
        }

        return outcomes;
    }

    private static void Add(PairCounts counts, in Outcome first, in Outcome second) =>
        counts.Add(SingleScenarios.Batch([], 0, Durability.SyncQuorum, [first, second]), new ProtocolPair(0, 1));

    private static long Only(PairCounts counts, bool isFirst) =>
        OutcomeKinds.All.Where(kind => kind != OutcomeKind.CaughtUp)
            .Sum(other => isFirst ? counts.OutcomesOf(OutcomeKind.CaughtUp, other) : counts.OutcomesOf(other, OutcomeKind.CaughtUp));
}
