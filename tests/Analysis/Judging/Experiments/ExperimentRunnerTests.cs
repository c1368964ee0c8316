using WalSweep.Analysis.Experiments;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Experiments;

public sealed class ExperimentRunnerTests
{
    private static readonly SweepConfig _sweep =
        Configs.Parse("""{ "name": "x", "count": 1, "weather": { "outage": { "log_uniform": ["1s", "1h"] } } }""");

    private static readonly Experiment _experiment = new(ProtocolVersion.V2, new(_sweep, 700), [Measure.Sent, Measure.FirstMean]);

    [Fact]
    public void A_result_adds_up_the_single_trials_and_keeps_them_only_for_pairs()
    {
        var runner = new ExperimentRunner(CancellationToken.None);
        var results = runner.SimulateAll([_experiment, _experiment.Paired()]);

        var drawn = new ScenarioBuffer(_sweep.CreateSource());
        var outcomes = Enumerable.Range(0, 700).Select(index => Simulation.Run(ProtocolVersion.V2, drawn.Draw(index).Scenario)).ToList();
        Assert.Equal(outcomes.Average(outcome => outcome.TransferredBytes), results[0][Measure.Sent], tolerance: 0.5);
        Assert.Null(results[0].Trials);
        Assert.Equal(outcomes.Select(outcome => outcome.RecoveryS), results[1].Trials!.ValuesOf(Measure.FirstMean));
        Assert.Equal(1, runner.DoneShare);
    }

    [Fact]
    public void A_design_runs_once_on_each_set_whatever_its_name()
    {
        var runs = 0;
        var runner = new ExperimentRunner(default) { OnSimulated = () => runs++ };
        ScenarioSet[] sets = [_experiment.Scenarios, _experiment.Scenarios.HeldOut(), _experiment.Scenarios.WithFailingPrimary()];
        double[] MeansOf(ProtocolVersion version) => Array.ConvertAll(sets, set => runner.Run(version, set)[Measure.FirstMean]);

        Assert.Distinct(MeansOf(ProtocolVersion.V2));
        Assert.Equal(MeansOf(ProtocolVersion.V2), MeansOf(Design.Of(ProtocolVersion.V2).AsVariant()));
        Assert.Equal(sets.Length, runs);
    }

    [Fact]
    public void It_reports_progress_and_stops_in_the_middle_of_an_experiment()
    {
        using var stop = new CancellationTokenSource();
        var runner = new ExperimentRunner(stop.Token);
        bool StopOnProgress(FinishedTrial _)
        {
            if (runner.DoneShare > 0)
            {
                stop.Cancel();
            }

            return false;
        }

        var stopping = _experiment with { Measures = [Measure.Share("stop", "stop", TrialValue.Simulated(StopOnProgress))] };
        Assert.ThrowsAny<OperationCanceledException>(() => runner.SimulateAll([stopping]));
        Assert.InRange(runner.DoneShare, 0.1, 0.9);
    }
}
