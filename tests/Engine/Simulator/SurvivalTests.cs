namespace WalSweep.Tests.Engine;

/// <summary>
/// V1.5 keeps synchronously acknowledged writes, except in four situations that it has no rule for. The test groups random failovers by
/// those situations.
/// </summary>
[Sampled]
public class SurvivalTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261127;

    private static int Scenarios => TestSample.IsLong ? 2_000_000 : 40_000;

    [Fact]
    [Heavy]
    public void V15_loses_synchronous_writes_only_in_four_known_situations()
    {
        output.WriteLine($"seed {_seed}, {Scenarios} scenarios");
        var scenarios = new RandomFailovers(_seed);
        var state = new TrialState();
        var watch = new SurvivalWatch();
        var trials = new Dictionary<string, (int Trials, int Losses)>();
        for (var index = 0; index < Scenarios; index++)
        {
            var scenario = scenarios.Next();
            if (scenario.Parameters.Durability == Durability.BestEffort)
            {
                continue;
            }

            watch.Reset();
            var outcome = watch.Run(ProtocolVersion.V15, scenario.Scenario, ref state);
            var why = WhyItMayLose(watch, scenario);
            if (why.Length == 0 && outcome.LostEntries != 0)
            {
                var trace = RandomSweepTests.Trace(scenario, ProtocolVersion.V15);
                Assert.Fail($"seed {_seed}, scenario {index}: V1.5 lost {outcome.LostEntries} entries\n{trace}");
            }

            var (count, losses) = trials.GetValueOrDefault(why);
            trials[why] = (count + 1, losses + (outcome.LostEntries > 0 ? 1 : 0));
        }

        foreach (var (why, (count, losses)) in trials.OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            output.WriteLine($"{(why.Length == 0 ? "a quorum survived, and nothing else" : why)}: {count} trials, {losses} with a loss");
        }

        if (!TestSample.HasFixedSeeds)
        {
            return;
        }

        // Each situation must really cause a loss in some trials.
        Assert.Equal(
            ["", "a node was promoted that had nothing valid", "entries of a lost tail stayed on replicas", "no quorum survived",
                "payloads were lost"], trials.Keys.Order(StringComparer.Ordinal));
        Assert.All(trials.Where(one => one.Key.Length > 0), one => Assert.True(one.Value.Losses > 0, one.Key));
    }

    /// <summary>
    /// The first of the four situations that occurred, or an empty string. V1.5 goes by the LSN that a node claims, so it can promote one
    /// without a valid disk. It keeps the epoch on a restart, so after a slow fsync replicas can keep entries that the primary lost.
    /// </summary>
    private static string WhyItMayLose(SurvivalWatch watch, TestScenario scenario)
    {
        ref readonly var p = ref scenario.Parameters;
        return !watch.QuorumSurvived ? "no quorum survived"
            : watch.PromotedNothingValid ? "a node was promoted that had nothing valid"
            : watch.RestartedInPlace && p.FsyncS > p.LatencyS ? "entries of a lost tail stayed on replicas"
            : p.ExtentFraction > 0 && scenario.Timeline.Any(fault => fault.Kind == FaultKind.PayloadLoss) ? "payloads were lost"
            : string.Empty;
    }

    /// <summary>Records the events that decide whether acknowledged entries can survive.</summary>
    private sealed class SurvivalWatch : TrialWatcher
    {
        /// <summary>Whether, at each promotion, the responding nodes with valid disks overlapped every possible write quorum.</summary>
        public bool QuorumSurvived { get; private set; }

        public bool PromotedNothingValid { get; private set; }

        public bool RestartedInPlace { get; private set; }

        public void Reset() => (QuorumSurvived, PromotedNothingValid, RestartedInPlace) = (true, false, false);

        protected override void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen)
        {
            if (chosen < 0)
            {
                return;
            }

            var valid = 0;
            foreach (ref readonly var report in reports)
            {
                valid += double.IsFinite(report.RecoverablePrefixLsn) ? 1 : 0;
            }

            QuorumSurvived &= valid >= (view.Durability == Durability.SyncAll ? 1 : view.Nodes - (view.Nodes / 2));
            PromotedNothingValid |= !double.IsFinite(reports[chosen].RecoverablePrefixLsn);
        }

        protected override void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault) =>
            RestartedInPlace |= kind == EventKind.Fault && node == state.Primary
                && fault.Kind is FaultKind.RestartSameAddress or FaultKind.RestartNewAddress;
    }
}
