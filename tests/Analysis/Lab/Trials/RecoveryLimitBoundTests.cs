using WalSweep.Analysis.Why;
using WalSweep.Tests.Engine;

namespace WalSweep.Tests.Analysis.Trials;

/// <summary>The limit against the simulator: no trial that leaves writes alone beats it, and a prompt protocol comes close.</summary>
[Heavy]
[Sampled]
public sealed class RecoveryLimitBoundTests(ITestOutputHelper output)
{
    private const double ToleranceS = 1e-6;

    [Theory]
    [InlineData("fleet")]
    [InlineData("extremes")]
    [InlineData("bursty")]
    [InlineData("seaweedfs")]
    [InlineData("retention")]
    [InlineData("ablations")]
    [InlineData("ablations-failover")]
    [InlineData("failover")]
    [InlineData("disks")]
    public void No_trial_of_a_shipped_sweep_beats_the_limit(string name)
    {
        var source = ConfigReader.Load(ShippedConfigs.PathOf(name)).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        Check(Enumerable.Range(0, Scale * 3000).Select(number =>
        {
            // The sweeps of failovers have a limit only without their lost primaries.
            var faults = timeline[..source.Draw(number, out var parameters, timeline, varied, out var weather)];
            return new TestScenario(parameters, weather.PrimaryLosses == 0 ? faults : OneOutageOf(faults));
        }));
    }

    [Fact]
    public void No_trial_of_a_random_cluster_beats_the_limit() =>
        Check(RandomClusters(TestSample.Seed + 42, Scale * TestSample.Size(small: 5_000, full: 20_000)));

    /// <summary>With steady writes, known rates and no delays, V2.1 misses the limit only where it chooses the slower way.</summary>
    [Fact]
    public void A_protocol_without_delays_reaches_the_limit()
    {
        var (state, finite, reached) = (default(TrialState), 0, 0);
        foreach (var drawn in RandomClusters(seed: 43, 3000))
        {
            var prompt = drawn.Parameters with
            {
                RetentionBytes = drawn.Parameters.WalCapacityBytes,
                RebuildReservationBytes = drawn.Parameters.WalCapacityBytes,
                RebuildReservationTtlS = double.PositiveInfinity,
                WalSlowBytes = double.PositiveInfinity,
                ReconnectIntervalS = 1e-6,
                RegistrationDelayS = 0,
                PlanDelayS = 0,
                RateEstimate = 1,
                PromotionHoldS = 0,
                LatencyS = 1e-6,
                FsyncS = 0,
            };
            var scenario = new TestScenario(prompt, [.. drawn.Timeline.Where(fault => fault.NamesNode)]).Scenario;
            if (RecoveryLimit.Of(scenario) is { LagS: < double.PositiveInfinity } limit)
            {
                finite++;
                reached += LagOf(limit, Simulation.Run(ProtocolVersion.V21, scenario, ref state)) <= (1.01 * limit.LagS) + 0.1 ? 1 : 0;
            }
        }

        output.WriteLine($"{reached} of {finite}");
        Assert.True(finite > 500 && reached > 0.99 * finite, $"{reached} of {finite}");
    }

    private static int Scale => TestSample.IsLong ? 30 : 1;

    private static double LagOf(RecoveryLimit limit, in Outcome outcome) =>
        limit.LagOf(OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit), outcome.RecoveryS - outcome.HoldS);

    /// <summary>The first outage of replica 1, with the bursts and the outages of the control plane.</summary>
    private static Fault[] OneOutageOf(Fault[] timeline)
    {
        var down = Array.Find(timeline, fault => fault is { Node: 1, Kind: FaultKind.LinkDown or FaultKind.Crash });
        var back = Array.Find(timeline, fault => fault.Node == 1 && (down.Kind == FaultKind.LinkDown
            ? fault.Kind == FaultKind.LinkUp
            : fault.Kind is FaultKind.RestartSameAddress or FaultKind.RestartNewAddress));
        return
        [
            .. timeline.Where(fault => (down.Node == 1 && (fault == down || fault == back))
                || fault.Kind is FaultKind.WriteRate or FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp),
        ];
    }

    /// <summary>Also with what no shipped sweep varies: kinds of copy, slowed writes, and a burst that starts on an idle volume.</summary>
    private static IEnumerable<TestScenario> RandomClusters(int seed, int count)
    {
        var (scenarios, random) = (new RandomScenarios(seed), new Random(seed));
        for (var index = 0; index < count; index++)
        {
            var drawn = scenarios.Next();
            var p = drawn.Parameters;
            p.RebuildTail = (RebuildTail)random.Next(4);
            p.ChangedFraction = random.Next(3) == 0 ? Math.Pow(10, -3 * random.NextDouble()) : double.PositiveInfinity;
            p.WalSlowBytes = random.Next(3) == 0 ? p.WalCapacityBytes * Math.Pow(10, -3 * random.NextDouble()) : double.PositiveInfinity;
            p.WalSlowRatePerS = p.WriteRatePerS * (0.1 + (2 * random.NextDouble()));
            p.SyncIntervalS = random.Next(10) == 0 ? 1 + random.Next(60) : 0;
            p.WriteRatePerS = random.Next(10) == 0 ? 0 : p.WriteRatePerS;
            yield return new TestScenario(p, OneOutageOf(drawn.Timeline));
        }
    }

    /// <summary>Also checks that the time from the columns is the one that <c>walsweep why</c> observes.</summary>
    private void Check(IEnumerable<TestScenario> scenarios)
    {
        var (state, compared, unrecoverable) = (default(TrialState), 0, 0);
        foreach (var (number, drawn) in scenarios.Index())
        {
            if (RecoveryLimit.Of(drawn.Scenario) is not { } limit)
            {
                continue;
            }

            unrecoverable += double.IsPositiveInfinity(limit.LagS) ? 1 : 0;
            RandomProtocol.Seed = (ulong)number;
            foreach (var version in ProtocolVersion.All.Append(RandomProtocol.Version))
            {
                limit = RecoveryLimit.Of(drawn.Scenario, version)!.Value;
                var watched = WatchedTrial.Run(version, drawn.Scenario, ref state);
                var (outcome, watchedS) = (watched.Outcome, watched.LagS);
                var lagS = LagOf(limit, outcome);

                // Only a registration can take a replica out of sync before its acknowledgement is overdue.
                var earlyS = drawn.Timeline.Any(fault => fault.Kind == FaultKind.Crash) ? limit.UnnoticedS : 0;

                // If writes stand still at the break, the message that becomes overdue is the next barrier.
                var lateS = outcome.BlockedS > 0 ? drawn.Parameters.BarrierIntervalS : 0;
                var agrees = watchedS >= lagS - lateS - ToleranceS && watchedS <= lagS + earlyS + ToleranceS;
                if (!agrees || (outcome.BlockedS == 0 && lagS < (limit.LagS * (1 - 1e-9)) - ToleranceS))
                {
                    Assert.Fail($"scenario {number} under {version.Name}: {lagS} s, observed {watchedS} s, {limit}\n"
                        + RandomSweepTests.Trace(drawn, version));
                }

                compared += outcome.BlockedS == 0 && double.IsFinite(lagS) ? 1 : 0;
            }
        }

        output.WriteLine($"{compared} recoveries compared, {unrecoverable} scenarios unrecoverable");
        Assert.True(compared > 1000, $"only {compared} recoveries compared");
    }
}
