using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Experiments;

public sealed class ExperimentRunnerTests
{
    private static readonly SweepConfig _sweep =
        Configs.Parse("""{ "name": "x", "count": 1, "weather": { "outage": { "log_uniform": ["1s", "1h"] } } }""");

    private static readonly Experiment _experiment = new(ProtocolVersion.V2, new(_sweep, 700), [Measure.Sent]);

    [Fact]
    public void A_result_adds_up_the_single_trials_and_keeps_them_only_for_pairs()
    {
        var runner = new ExperimentRunner(CancellationToken.None);
        var results = runner.Run([_experiment, _experiment with { IsPaired = true }]);

        var drawn = new ScenarioBuffer(_sweep.CreateSource());
        var outcomes = Enumerable.Range(0, 700).Select(index => Simulation.Run(ProtocolVersion.V2, drawn.Draw(index).Scenario)).ToList();
        Assert.Equal(outcomes.Average(outcome => outcome.TransferredBytes), results[0][Measure.Sent]);
        Assert.Null(results[0].Pairs);
        Assert.Equal(outcomes.Select(outcome => outcome.RecoveryS), results[1].Pairs!.RecoveryS);
        Assert.Equal(1, runner.DoneShare);
    }

    [Fact]
    public void It_reports_progress_and_stops_in_the_middle_of_an_experiment()
    {
        using var stop = new CancellationTokenSource();
        var runner = new ExperimentRunner(stop.Token);
        double StopOnProgress(FinishedTrial _)
        {
            if (runner.DoneShare > 0)
            {
                stop.Cancel();
            }

            return 0;
        }

        var stopping = _experiment with { Measures = [Measure.Unweighed("stop", StopOnProgress)] };
        Assert.ThrowsAny<OperationCanceledException>(() => runner.Run([stopping]));
        Assert.InRange(runner.DoneShare, 0.1, 0.9);
    }
}
