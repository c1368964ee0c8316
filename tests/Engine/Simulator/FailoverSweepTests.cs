namespace WalSweep.Tests.Engine;

/// <summary>
/// Checks the invariants on a wide range of random failovers. They are drawn in parts with a seed each, so that parts can run in
/// parallel. With <see cref="RandomSweepTests"/> there are a million trials, and a hundred million in the long tier.
/// </summary>
[Sampled]
public class FailoverSweepTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261126;
    private const int _scenariosPerPart = 10_000;

    /// <summary>
    /// The versions that can lose synchronously acknowledged writes. Three promote without checking lineage, and one does not check
    /// that the payloads for a replay stay readable.
    /// </summary>
    private static readonly ProtocolVersion[] _unsafe =
    [
        ProtocolVersion.V1, ProtocolVersion.V15, ProtocolVersion.Find("v2_no_lineage_promotion")!,
        ProtocolVersion.Find("v2_no_reservation")!,
    ];

    private static int Parts => TestSample.Size(small: 6, full: 24, longest: 3_400);

    [Fact]
    public void Invariants_hold_in_a_small_sample_of_random_failovers() => Assert.Empty(Sweep(_seed, _scenariosPerPart / 4).Failures);

    /// <summary>The new primary was promoted halfway through its own rebuild, so it has no WAL older than its term.</summary>
    [Fact]
    public void A_copy_from_a_new_primarys_tail_can_beat_the_best_recovery()
    {
        var scenarios = new RandomFailovers(503_174_714);
        var scenario = Enumerable.Range(0, 433).Select(_ => scenarios.Next()).ToList()[^1];
        var version = ProtocolVersion.Find("v2_no_lineage_promotion")!;
        var outcome = scenario.Run(version);
        Assert.True(BestRecoveryBound.IsBeaten(in outcome, scenario, version));
        BestRecoveryBound.Check(in outcome, scenario, version);
    }

    [Fact]
    [Heavy]
    public void Invariants_hold_in_random_failovers_and_V2_never_loses_or_leaks_synchronous_writes()
    {
        var parts = new Part[Parts];
        // One thread per core. Otherwise the pool would start hundreds while it waits for these long tasks.
        Parallel.For(0, parts.Length, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            number => parts[number] = Sweep(_seed + number, _scenariosPerPart));
        Assert.Empty(parts.SelectMany(part => part.Failures).Take(3));

        foreach (var version in ProtocolVersion.All)
        {
            var all = parts.Select(part => part.Tallies[version]).ToArray();
            var (synchronous, lossy, leaky) = (all.Sum(one => one.Synchronous), all.Sum(one => one.Lossy), all.Sum(one => one.Leaky));
            output.WriteLine($"seeds {_seed} to {_seed + parts.Length - 1}, {version}: {all.Sum(one => one.Trials)} trials, "
                + $"{all.Sum(one => one.Promotions)} promotions; of {synchronous} synchronous trials {lossy} lose and {leaky} leak");
            Assert.True(all.Sum(one => one.Promotions) > all.Sum(one => one.Trials) / 10);

            // Without a reservation, a loss is so rare that new seeds can miss it.
            var mayMissLoss = version.Name == "v2_no_reservation" && !TestSample.HasFixedSeeds;
            Assert.True(mayMissLoss || _unsafe.Contains(version) == (lossy + leaky > 0), $"{version}: {lossy} lose, {leaky} leak");
        }
    }

    private static Part Sweep(int seed, int count)
    {
        var part = new Part(ProtocolVersion.All.ToDictionary(version => version, _ => new Tally()), []);
        var scenarios = new RandomFailovers(seed);
        var state = new TrialState();
        for (var index = 0; index < count && part.Failures.Count == 0; index++)
        {
            var scenario = scenarios.Next();
            foreach (var version in index % 8 == 0 ? ProtocolVersion.All : ProtocolVersion.Generations)
            {
                try
                {
                    var outcome = RandomSweepTests.Watch(scenario, version, ref state);
                    RandomSweepTests.CheckOutcome(in outcome, in scenario.Parameters);
                    CheckSafety(in outcome, version, scenario.Parameters.Durability);
                    BestRecoveryBound.Check(in outcome, scenario, version);
                    part.Tallies[version].Count(in outcome, scenario.Parameters.Durability);
                }
                catch (Exception violation) when (violation is ModelViolationException or Xunit.Sdk.XunitException)
                {
                    part.Failures.Add(
                        $"seed {seed}, scenario {index}, {version}: {violation.Message}\n{RandomSweepTests.Trace(scenario, version)}");
                }
            }
        }

        return part;
    }

    private static void CheckSafety(in Outcome outcome, ProtocolVersion version, Durability durability)
    {
        Assert.True(outcome.LostEntries >= 0 && outcome.LeakedEntries >= 0 && outcome.UnavailableS >= 0, "a measure is negative");
        Assert.True(double.IsFinite(outcome.LostEntries) && double.IsFinite(outcome.LeakedEntries), "infinitely many entries");
        Assert.True(!outcome.Explicit || Causes.IsExplicit(outcome.Reason), $"explicit by {outcome.Reason}");
        Assert.True(outcome.UnavailableS <= outcome.EndS * (1 + 1e-9), "unavailable for longer than the trial");
        if (!_unsafe.Contains(version) && durability != Durability.BestEffort)
        {
            Assert.True(outcome.LostEntries == 0, $"{version} lost {outcome.LostEntries} entries");
            Assert.True(outcome.LeakedEntries == 0, $"{version} leaked {outcome.LeakedEntries} entries");
        }
    }

    private sealed record Part(Dictionary<ProtocolVersion, Tally> Tallies, List<string> Failures);

    private sealed class Tally
    {
        public long Trials { get; private set; }

        public long Promotions { get; private set; }

        public long Synchronous { get; private set; }

        public long Lossy { get; private set; }

        public long Leaky { get; private set; }

        public void Count(in Outcome outcome, Durability durability)
        {
            Trials++;
            Promotions += outcome.Promotions;
            if (durability != Durability.BestEffort)
            {
                Synchronous++;
                Lossy += outcome.LostEntries > 0 ? 1 : 0;
                Leaky += outcome.LeakedEntries > 0 ? 1 : 0;
            }
        }
    }
}
