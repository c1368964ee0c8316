using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>
/// A trial that gets its faults one by one, with random pauses, has the outcome of <see cref="Simulation"/> to the last bit. It
/// cannot see later faults. So best_recovery_s and needless_rebuild may differ if a fault raises a rate above the starting one.
/// </summary>
[Sampled]
public sealed class PausingTrialTests
{
    private static readonly int _seed = TestSample.Seed + 20261226;

    private static int Scenarios => TestSample.Size(small: 500, full: 1_500, longest: 100_000);

    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    [InlineData(ScenarioFamily.Throttles)]
    [Heavy]
    public void Pausing_a_trial_does_not_change_its_outcome(ScenarioFamily family) => Compare(family.Drawing(_seed), Scenarios);

    /// <summary>These scenarios have many events at the same time, small event budgets and all the optional settings.</summary>
    [Theory]
    [InlineData("v2")]
    [InlineData("v2_recommended")]
    public void Pausing_a_trial_does_not_change_its_outcome_in_grid_scenarios(string madeFor)
    {
        var seed = 0UL;
        Compare(Next, Scenarios);

        TestScenario Next()
        {
            var drawn = RebuildRateAgreementTests.Draw(seed++, ProtocolVersion.Find(madeFor));
            return new TestScenario(drawn.Parameters, [.. drawn.Timeline]);
        }
    }

    [Fact]
    public void A_paused_trial_runs_out_of_terms_at_the_same_time_as_an_unpaused_one()
    {
        Fault[] restarts = [.. Enumerable.Range(1, 200).SelectMany(Restart)];
        var scenario = new TestScenario(GoldenTrial.Base with { HorizonS = 30_000 }, restarts);
        Assert.Equal(Ending.EventBudget, scenario.Run(ProtocolVersion.V2).Ended);
        Compare(() => scenario, 10);

        static Fault[] Restart(int turn) => [new(100 * turn, FaultKind.Crash), new((100 * turn) + 1, FaultKind.RestartSameAddress)];
    }

    private static void Compare(Func<TestScenario> next, int count)
    {
        var (random, trial) = (new Random(_seed), new PausingTrial());
        for (var index = 0; index < count; index++)
        {
            var scenario = next();
            foreach (var version in ProtocolVersion.All)
            {
                var (whole, paused) = (scenario.Run(version), RunWithPauses(trial, scenario, version, random));
                if (RaisesARate(scenario))
                {
                    (paused.BestRecoveryS, paused.NeedlessRebuild) = (whole.BestRecoveryS, whole.NeedlessRebuild);
                }

                if (!NaiveAgreementTests.AreEqual(in whole, in paused))
                {
                    Assert.Fail($"seed {_seed}, scenario {index}, {version}\n{OutcomeText.Of(paused)}\n{OutcomeText.Of(whole)}");
                }
            }
        }
    }

    private static bool RaisesARate(TestScenario scenario) => scenario.Timeline.Any(fault =>
        (fault.Kind == FaultKind.CatchupRate && fault.Value > scenario.Parameters.CatchupRatePerS)
        || (fault.Kind == FaultKind.RebuildRate && fault.Value > scenario.Parameters.RebuildRateBytesPerS));

    private static Outcome RunWithPauses(PausingTrial trial, TestScenario scenario, ProtocolVersion version, Random random)
    {
        trial.Start(version, in scenario.Parameters);
        var faults = scenario.Timeline;
        var nowS = 0.0;
        for (var next = 0; next <= faults.Length; next++)
        {
            // Faults come first among simultaneous events, so a pause must be before the next one. The last may pass the horizon.
            var lastS = next < faults.Length ? Math.BitDecrement(faults[next].TimeS) : 2 * scenario.Parameters.HorizonS;
            ReadOnlySpan<Fault> given = next == 0 ? [] : faults.AsSpan(next - 1, 1);
            for (var pauses = random.Next(1, 5); pauses > 0; pauses--)
            {
                var wantedS = random.Next(4) switch
                {
                    0 => nowS,
                    1 => Math.Max(nowS, trial.NextEventS),
                    _ => nowS + (random.NextDouble() * Math.Max(0, lastS - nowS)),
                };
                var throughS = Math.Min(wantedS, lastS);
                trial.Continue(given, throughS);
                Assert.True(trial.IsOver || trial.NextEventS > throughS, "an event is left before the pause");
                given = [];
                nowS = Math.Max(nowS, throughS);
            }

            nowS = next < faults.Length ? faults[next].TimeS : nowS;
        }

        trial.Continue([], double.PositiveInfinity);
        Assert.True(trial.IsOver);
        return trial.State.Result;
    }
}
