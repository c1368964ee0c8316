using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Experiments;

/// <summary>Simulates experiments in parallel. Each adds up its trials in order, so no result depends on the threads.</summary>
internal sealed class ExperimentRunner(CancellationToken stop)
{
    private const int _trialsPerProgress = 256;

    private long _planned, _done;

    /// <summary>The share of the requested trials that are done. Any thread may read it.</summary>
    public double DoneShare => (double)Interlocked.Read(ref _done) / Math.Max(1, Interlocked.Read(ref _planned));

    /// <summary>A result for each experiment, in the same order.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public ExperimentResult[] Run(IReadOnlyList<Experiment> experiments)
    {
        Interlocked.Add(ref _planned, experiments.Sum(experiment => (long)experiment.Scenarios.Count));
        return InParallel.Map(experiments, Simulate, stop);
    }

    private ExperimentResult Simulate(Experiment experiment)
    {
        var (config, count) = experiment.Scenarios;
        var result = new ExperimentResult(experiment);
        foreach (var trial in new VersionTrials(config, experiment.Version, stop).FinishRange(0, count))
        {
            result.Add(trial);
            if (result.Count % _trialsPerProgress == 0)
            {
                Interlocked.Add(ref _done, _trialsPerProgress);
            }
        }

        Interlocked.Add(ref _done, count % _trialsPerProgress);
        return result;
    }
}
