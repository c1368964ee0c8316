using System.Collections.Concurrent;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Experiments;

public sealed class LabTests
{
    private static readonly SweepConfig _sweep =
        Configs.Parse("""{ "name": "x", "count": 1, "weather": { "outage": { "log_uniform": ["1s", "1h"] } } }""");

    private static readonly Experiment _experiment = new(ProtocolVersion.V2, new(_sweep, 700), [Measure.Sent, Measure.FirstMean]);

    [Fact]
    public void A_result_adds_up_the_single_trials_and_keeps_them_only_for_pairs()
    {
        var lab = new Lab(CancellationToken.None);
        var results = lab.SimulateAll([_experiment, _experiment.Paired()]);

        var drawn = new ScenarioBuffer(_sweep.CreateSource());
        var outcomes = Enumerable.Range(0, 700).Select(index => Simulation.Run(ProtocolVersion.V2, drawn.Draw(index).Scenario)).ToList();
        Assert.Equal(outcomes.Average(outcome => outcome.TransferredBytes), results[0][Measure.Sent], tolerance: 0.5);
        Assert.Null(results[0].Trials);
        Assert.Equal(outcomes.Select(outcome => outcome.RecoveryS), results[1].Trials!.ValuesOf(Measure.FirstMean));
        Assert.Equal(1, lab.Progress.DoneShare);
    }

    [Fact]
    public void A_design_runs_once_on_each_set_whatever_its_name()
    {
        var runs = 0;
        var lab = new Lab(default);
        lab.Progress.OnExperiment = () => runs++;
        ScenarioSet[] sets = [_experiment.Scenarios, _experiment.Scenarios.HeldOut(), _experiment.Scenarios.WithFailingPrimary()];
        double[] MeansOf(ProtocolVersion version) => Array.ConvertAll(sets, set => lab.ResultOf(version, set)[Measure.FirstMean]);

        Assert.Distinct(MeansOf(ProtocolVersion.V2));
        Assert.Equal(MeansOf(ProtocolVersion.V2), MeansOf(Design.Of(ProtocolVersion.V2).AsVariant()));
        Assert.Equal(sets.Length, runs);
    }

    [Fact]
    public void It_reports_progress_and_stops_in_the_middle_of_an_experiment()
    {
        using var stop = new CancellationTokenSource();
        var lab = new Lab(stop.Token);
        bool StopOnProgress(FinishedTrial _)
        {
            if (lab.Progress.DoneShare > 0)
            {
                stop.Cancel();
            }

            return false;
        }

        var stopping = _experiment with { Measures = [Measure.Share("stop", "stop", TrialValue.Simulated(StopOnProgress))] };
        Assert.ThrowsAny<OperationCanceledException>(() => lab.SimulateAll([stopping]));
        Assert.InRange(lab.Progress.DoneShare, 0.1, 0.9);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(64)]
    public async Task Studies_that_need_each_other_run_once_each_on_any_number_of_threads(int threads)
    {
        var runs = new ConcurrentBag<int>();
        var lab = new Lab(default);
        Fibonacci[] studies = [new(20, runs), new(19, runs), new(12, runs)];

        var begun = Task.Run(() => InParallel.Within(threads, () => lab.Begin(studies)), TestContext.Current.CancellationToken);
        await begun.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);

        Assert.Equal([6765], lab.Get(studies[0]));
        Assert.Equal(Enumerable.Range(0, 21), runs.Order());
    }

    [Fact]
    public async Task A_study_that_failed_in_the_head_start_fails_again_for_whoever_asks()
    {
        var runs = new ConcurrentBag<int>();
        var lab = new Lab(default);
        var impossible = new Fibonacci(-1, runs);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => lab.Begin(impossible));

        Assert.Throws<ArgumentOutOfRangeException>(() => lab.Get(impossible));
        Assert.Single(runs);
    }

    [Fact]
    public void Every_input_of_a_saved_study_is_in_its_key()
    {
        var set = _experiment.Scenarios;
        var longerLease = Design.Of(ProtocolVersion.V2).With(new SettingChange(RecoveryParameters.LeaseTimeout, 77)).AsVariant();
        Experiment[] others =
        [
            _experiment, _experiment.Paired(), _experiment with { SpreadOf = Measure.FirstMedian },
            _experiment with { Version = ProtocolVersion.V15 }, _experiment with { Version = longerLease },
            _experiment with { Measures = [Measure.Sent] }, _experiment with { Scenarios = set.Take(10) },
            _experiment with { Scenarios = set.HeldOut() }, _experiment with { Scenarios = set.WithFailingPrimary() },
            _experiment with { Scenarios = set with { SkipsBestEffort = true } },
            _experiment with { Scenarios = set with { Config = Change.SetAll(_sweep, [new DurabilityChange(Durability.SyncAll)]) } },
        ];
        Assert.Distinct(others.Select(StudyKey.Of));

        var ofLongerSweep = _experiment with { Scenarios = set with { Config = _sweep.EndingAt(1_000_000) } };
        Assert.Equal(StudyKey.Of(_experiment), StudyKey.Of(ofLongerSweep));
    }

    /// <summary>Under sync_all, every outage stalls writes. Under the default quorum, few do.</summary>
    [Fact]
    public void A_design_runs_under_its_own_durability()
    {
        var lab = new Lab(default);
        var v2 = Design.Of(ProtocolVersion.V2);
        var syncAll = Change.SetAll(_sweep, [new DurabilityChange(Durability.SyncAll)]);

        var changed = lab.ResultOf(v2.With(new DurabilityChange(Durability.SyncAll)), _experiment.Scenarios);

        Assert.Equal(lab.ResultOf(ProtocolVersion.V2, new(syncAll, 700)).Totals, changed.Totals);
        Assert.True(changed[Measure.WriteStall] > 2 * lab.ResultOf(v2, _experiment.Scenarios)[Measure.WriteStall]);
    }

    /// <summary>It asks for the two numbers before it in parallel. Its result is a list, because only objects can be begun.</summary>
    private sealed record Fibonacci(int Place, ConcurrentBag<int> Runs) : IStudy<List<int>>
    {
        public List<int> Run(Lab lab)
        {
            Runs.Add(Place);
            ArgumentOutOfRangeException.ThrowIfNegative(Place);
            return Place < 2 ? [Place] : [lab.Map([Place - 1, Place - 2], before => lab.Get(this with { Place = before })[0]).Sum()];
        }
    }
}
