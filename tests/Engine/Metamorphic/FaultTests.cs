using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine.Metamorphic;

/// <summary>How outcomes change with the faults and the retention.</summary>
[Sampled]
public class FaultTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261205;

    private static int Scenarios => TestSample.Size(small: 4_000, full: 20_000, longest: 500_000);

    [Fact]
    [Heavy]
    public void A_trial_without_faults_has_no_recovery()
    {
        output.WriteLine($"seed {_seed}, {Scenarios} scenarios");
        var scenarios = new RandomScenarios(_seed);
        for (var index = 0; index < Scenarios; index++)
        {
            var calm = new TestScenario(scenarios.Next().Parameters, []);
            foreach (var version in ProtocolVersion.All)
            {
                var outcome = calm.Run(version);
                AssertNoRecovery(in outcome, $"scenario {index}, {version}");
                Assert.Equal(0, outcome.WalPinnedByteS);
                Assert.Equal((0, 0.0), (outcome.Events, outcome.EndS));
            }
        }
    }

    /// <summary>The load, the control plane and delays within the time-out leave every replica in sync.</summary>
    [Fact]
    [Heavy]
    public void Faults_that_cause_no_acknowledgement_timeout_start_no_recovery()
    {
        output.WriteLine($"seed {_seed + 1}, {Scenarios} scenarios");
        var random = new Random(_seed + 1);
        var scenarios = new RandomScenarios(_seed + 1);
        var faults = 0;
        for (var index = 0; index < Scenarios; index++)
        {
            var scenario = scenarios.Next();

            // LeaseTests has what an outage of the control plane does to a lease.
            var p = scenario.Parameters with { LeaseRenewal = LeaseRenewal.Assumed };
            var roomS = (p.BarrierTimeoutS - (2 * p.LatencyS) - p.FsyncS) / 2;
            var timeline = scenario.Timeline
                .Where(fault => fault.Kind is FaultKind.WriteRate or FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp
                    or FaultKind.SpikeStart or FaultKind.SpikeEnd)
                .Select(fault => fault.Kind == FaultKind.SpikeStart
                    ? fault with { Value = roomS * (1 - (1e-9 / roomS)) * (1 - (random.NextDouble() * 0.9)) }
                    : fault)
                .ToArray();
            faults += timeline.Length;
            foreach (var version in ProtocolVersion.All)
            {
                var outcome = new TestScenario(p, timeline).Run(version);
                if (InFlight.CanFill(new Scenario(in p, timeline)))
                {
                    // Writes that do not fit the device wait, which takes events. Nothing else may happen.
                    Assert.InRange(outcome.BlockedS, 0, outcome.EndS);
                    (outcome.BlockedS, outcome.Events) = (0, Math.Min(outcome.Events, timeline.Length));
                }

                AssertNoRecovery(in outcome, $"seed {_seed + 1}, scenario {index}, {version}");
                Assert.Equal(timeline.Length, outcome.Events);
                var keepsWindow = version.Retention >= RetentionRule.WindowAndReservations;
                var windowByteS = keepsWindow ? EndTests.WindowBytes(in p, version) * outcome.EndS : 0;
                Assert.Equal(windowByteS, outcome.WalPinnedByteS, 1e-9 * windowByteS);
            }
        }

        Assert.True(faults > Scenarios, $"only {faults} faults");
    }

    /// <summary>
    /// This holds for one outage of one replica, under any load and control-plane faults. It does not hold for several replicas: one
    /// that now catches up takes a share of the catch-up rate, and another may then exceed its budgets.
    /// </summary>
    [Fact]
    public void A_longer_retention_never_turns_catch_up_into_rebuild_under_V2_with_one_outage()
    {
        output.WriteLine($"seed {_seed + 2}, {Scenarios} scenarios");
        var random = new Random(_seed + 2);
        var scenarios = new RandomScenarios(_seed + 2);
        var (kept, saved) = (0, 0);
        for (var index = 0; index < Scenarios; index++)
        {
            var scenario = WithOneOutage(scenarios.Next());
            var p = scenario.Parameters;
            var longer = new TestScenario(
                p with { RetentionBytes = p.RetentionBytes * Math.Exp(random.NextDouble() * Math.Log(100)) }, scenario.Timeline);
            var (before, after) = (scenario.Run(ProtocolVersion.V2), longer.Run(ProtocolVersion.V2));

            // A replica whose copy was refused did not catch up either.
            var wasRefused = before is { Ended: Ending.Stalled, Path: RecoveryPath.None, Reason: Cause.ReservationRefused };
            Assert.True(before.Rebuilds > 0 || wasRefused || after.Rebuilds == 0,
                $"seed {_seed + 2}, scenario {index}\n{OutcomeText.Of(before)}\n{OutcomeText.Of(after)}");
            kept += before.Path == RecoveryPath.Catchup && after.Path == RecoveryPath.Catchup ? 1 : 0;
            saved += before.Rebuilds > 0 && after.Path == RecoveryPath.Catchup ? 1 : 0;
        }

        Assert.True(kept > Scenarios / 10 && saved > Scenarios / 100,
            $"seed {_seed + 2}: only {kept} catch-ups stayed catch-ups and only {saved} rebuilds became catch-ups");
    }

    /// <summary>The first outage of replica 1, with the load and the control plane as they were.</summary>
    private static TestScenario WithOneOutage(TestScenario scenario)
    {
        var down = scenario.Timeline.First(fault => fault.Node == 1 && fault.Kind is FaultKind.LinkDown or FaultKind.Crash);
        var up = scenario.Timeline.First(fault => fault.Node == 1 && fault.TimeS >= down.TimeS && (down.Kind == FaultKind.LinkDown
            ? fault.Kind is FaultKind.LinkUp
            : fault.Kind is FaultKind.RestartSameAddress or FaultKind.RestartNewAddress));
        return new TestScenario(
            scenario.Parameters, [.. scenario.Timeline.Where(fault => fault.Node == 0 || fault == down || fault == up)]);
    }

    private static void AssertNoRecovery(in Outcome o, string what)
    {
        var nothing =
            GoldenTrial.Quiet with { WalPeakBytes = o.WalPeakBytes, WalPinnedByteS = o.WalPinnedByteS, Events = o.Events, EndS = o.EndS };
        Assert.True(OutcomeText.Of(nothing) == OutcomeText.Of(o), $"{what}\n{OutcomeText.Of(o)}");
    }
}
