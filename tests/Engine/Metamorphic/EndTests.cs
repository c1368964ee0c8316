namespace WalSweep.Tests.Engine.Metamorphic;

/// <summary>Faults after the end of a trial, or of a recovery, do not change what was measured before.</summary>
[Heavy]
[Sampled]
public class EndTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261204;

    /// <summary>Trials in which primaries are lost take longer.</summary>
    private static int ScenariosOf(ScenarioFamily family) =>
        TestSample.Size(small: 2_000, full: 10_000, longest: 500_000) / (family == ScenarioFamily.Replicas ? 1 : 2);

    /// <summary>A trial that ran out of time or events never reaches a later fault.</summary>
    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void An_outage_after_the_horizon_or_the_event_budget_changes_nothing(ScenarioFamily family)
    {
        var compared = 0;
        ForEach(family, (scenario, version, outcome, replica, at) =>
        {
            if (outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable or Ending.EventBudget)
            {
                compared++;
                var beyondS = Math.Max(outcome.Ended == Ending.EventBudget ? outcome.EndS : scenario.Parameters.HorizonS,
                    scenario.Timeline[^1].TimeS) * (1 + at) * (1 + 1e-9);
                AssertEqual(outcome, WithOutage(scenario, replica, beyondS, 30).Run(version), $"{version}");
            }
        });
        Assert.True(compared > ScenariosOf(family) / 50, $"seed {_seed}: only {compared} trials ran out");
    }

    /// <summary>
    /// The trial now waits for the extra outage until the horizon, so it does not complete (spec/model.md §10). Nothing else changes,
    /// with one exception: a replica that is in sync without its payloads still does not count as a copy, so exposure and loss may
    /// grow.
    /// </summary>
    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void An_outage_beyond_the_horizon_of_a_completed_trial_changes_only_how_it_ends(ScenarioFamily family)
    {
        var compared = 0;
        ForEach(family, (scenario, version, outcome, replica, at) =>
        {
            if (outcome.Ended == Ending.Completed)
            {
                compared++;
                var horizonS = scenario.Parameters.HorizonS;
                var longer = WithOutage(scenario, replica, horizonS * (1 + at) * (1 + 1e-9), 30).Run(version);
                var expected = outcome with { Ended = Ending.Stalled, Explicit = false, EndS = horizonS };
                if (version.Retention >= RetentionRule.WindowAndReservations)
                {
                    // The recent window is kept until then.
                    Assert.Equal(outcome.WalPinnedByteS + (WindowBytes(scenario.Parameters, version) * (horizonS - outcome.EndS)),
                        longer.WalPinnedByteS, 1e-6 * (1 + longer.WalPinnedByteS));
                    expected.WalPinnedByteS = longer.WalPinnedByteS;
                }

                if (MayBeHollow(scenario))
                {
                    Assert.True(longer.ExposedS >= outcome.ExposedS && longer.LostEntries >= outcome.LostEntries, $"{version}");
                    (expected.ExposedS, expected.LostEntries) = (longer.ExposedS, longer.LostEntries);
                }

                // When a trial completes, the WAL in flight can still be growing towards a round trip of writes.
                var mostBytes = Math.Max(outcome.WalPeakBytes, MostBytesInFlight(scenario));
                Assert.InRange(longer.WalPeakBytes, outcome.WalPeakBytes * (1 - 1e-9), mostBytes * (1 + 1e-9));
                expected.WalPeakBytes = longer.WalPeakBytes;

                if (InFlight.CanFill(scenario.Scenario))
                {
                    // Writes that do not fit the device are held back until then.
                    Assert.InRange(longer.BlockedS - outcome.BlockedS, -1e-6, horizonS - outcome.EndS + 1e-6);
                    (expected.BlockedS, expected.Events) = (longer.BlockedS, Math.Max(outcome.Events, longer.Events));
                }

                AssertEqual(expected, longer, $"{version}");
            }
        });
        Assert.True(compared > ScenariosOf(family), $"seed {_seed}: only {compared} trials completed");
    }

    /// <summary>The extra outage falls between the end of a completed trial and its horizon. Counts and totals can only grow.</summary>
    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void An_outage_after_all_replicas_are_back_in_sync_does_not_change_the_first_recovery(ScenarioFamily family)
    {
        var compared = 0;
        ForEach(family, (scenario, version, outcome, replica, at) =>
        {
            if (outcome.Ended != Ending.Completed || double.IsNaN(outcome.RecoveryS))
            {
                return;
            }

            compared++;
            var startS = outcome.EndS + ((scenario.Parameters.HorizonS - outcome.EndS) * at);
            var longer = WithOutage(scenario, replica, startS, 1 + (100 * at)).Run(version);

            // A best recovery that outlasts the real one depends on the writes admitted later.
            var best = outcome.BestRecoveryS <= outcome.RecoveryS ? longer.BestRecoveryS : outcome.BestRecoveryS;
            Assert.Equal(
                (outcome.Path, outcome.Reason, outcome.BacklogEntries, outcome.RecoveryS, outcome.HoldS, outcome.NeedlessRebuild,
                    outcome.BestRecoveryS),
                (longer.Path, longer.Reason, longer.BacklogEntries, longer.RecoveryS, longer.HoldS, longer.NeedlessRebuild, best));
            Assert.True(longer.Catchups >= outcome.Catchups && longer.Rebuilds >= outcome.Rebuilds && longer.Aborts >= outcome.Aborts
                && longer.Events > outcome.Events, $"{version}");
            Assert.Equal((outcome.Promotions, outcome.UnavailableS), (longer.Promotions, longer.UnavailableS));
            Assert.True(longer.ExposedS >= outcome.ExposedS && longer.BlockedS >= outcome.BlockedS
                && longer.WorstRecoveryS >= outcome.WorstRecoveryS, $"{version}");
            Assert.True(longer.WalPeakBytes >= outcome.WalPeakBytes && longer.TransferredBytes >= outcome.TransferredBytes, $"{version}");
        });
        Assert.True(compared > ScenariosOf(family), $"seed {_seed}: only {compared} recoveries compared");
    }

    /// <summary>What V2 always keeps beyond the checkpoint window.</summary>
    internal static double WindowBytes(in ScenarioParameters p, ProtocolVersion version)
    {
        var retentionBytes = version == ProtocolVersion.V2Recommended ? 64 << 20 : p.RetentionBytes;
        return Math.Min(Math.Max(p.CheckpointWindowBytes, retentionBytes), p.WalCapacityBytes) - p.CheckpointWindowBytes;
    }

    private static bool MayBeHollow(TestScenario scenario) =>
        scenario.Parameters.ExtentFraction > 0 && scenario.Timeline.Any(fault => fault.Kind == FaultKind.PayloadLoss);

    private delegate void Check(TestScenario scenario, ProtocolVersion version, Outcome outcome, int replica, double at);

    private void ForEach(ScenarioFamily family, Check check)
    {
        output.WriteLine($"seed {_seed}, {ScenariosOf(family)} scenarios");
        var random = new Random(_seed);
        var next = family.Drawing(_seed);
        var state = new TrialState();
        for (var index = 0; index < ScenariosOf(family); index++)
        {
            var scenario = next();
            var at = random.NextDouble();
            foreach (var version in ProtocolVersion.All)
            {
                var outcome = Simulation.Run(version, scenario.Scenario, ref state);
                check(scenario, version, outcome,
                    scenario.Parameters.Replicas - (state.PrimaryNode == scenario.Parameters.Replicas ? 1 : 0), at);
            }
        }
    }

    /// <summary>
    /// Adds an outage of a node that is a replica when the trial ends. An outage of the primary would cause another failover.
    /// </summary>
    private static TestScenario WithOutage(TestScenario scenario, int replica, double startS, double lengthS) =>
        new(scenario.Parameters,
            [.. scenario.Timeline, new(startS, FaultKind.LinkDown, replica), new(startS + lengthS, FaultKind.LinkUp, replica)]);

    private static void AssertEqual(in Outcome expected, in Outcome actual, string what)
    {
        var (wanted, found) = (OutcomeText.Of(expected), OutcomeText.Of(actual));
        Assert.True(wanted == found, $"{what}\n{wanted}\n{found}");
    }

    private static double MostBytesInFlight(TestScenario scenario)
    {
        var p = scenario.Parameters;
        double Most(FaultKind kind, double usual) =>
            scenario.Timeline.Where(fault => fault.Kind == kind).Select(fault => fault.Value).Append(usual).Max();

        var roundTripS = (2 * (p.LatencyS + Most(FaultKind.SpikeStart, 0))) + p.FsyncS;
        return Most(FaultKind.WriteRate, p.WriteRatePerS) * roundTripS * p.EntryBytes;
    }
}
