using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Steps;

/// <summary>How long writes and reads wait, in the trials in which a primary fails. Several threads may add trials, in any order.</summary>
internal sealed class PauseTimes
{
    private const int _medianPerMille = 500;

    private readonly LogHistogram _writesS = new(), _readsS = new();
    private readonly Lock _lock = new();

    /// <summary>For writes, and then for reads.</summary>
    public Measured[] Medians => [MedianOf(_writesS), MedianOf(_readsS)];

    public void Add(FinishedTrial trial)
    {
        if (!trial.LosesPrimary)
        {
            return;
        }

        // A wait that has not ended would grow with the horizon, so it counts as endless.
        var writesS = trial.HeldBackAtEnd > 0 ? double.PositiveInfinity : trial.WithoutWritesS;
        var readsS = trial.StrandedBy == Stranding.NoPrimary ? double.PositiveInfinity : trial.Outcome.UnavailableS;
        lock (_lock)
        {
            _writesS.AddEvery(1, [writesS]);
            _readsS.AddEvery(1, [readsS]);
        }
    }

    private static Measured MedianOf(LogHistogram times) => new(times.Quantile(_medianPerMille), times.QuantileInterval(_medianPerMille));
}
