namespace WalSweep.Tests.Engine.Naive;

/// <summary>The rates that decisions believe in, and how the true ones are learned (spec/model.md §21).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>A rate is learned once it has been watched for this long without a break.</summary>
    private const double _watchedS = 1;

    private bool _replayRateLearned;
    private bool _copyRateLearned;
    private long _replayWatchedTicks;
    private long _copyWatchedTicks;

    private bool KnowsReplayRate => _p.RateEstimate == 1 || _replayRateLearned;

    private bool KnowsCopyRate => _p.RateEstimate == 1 || _copyRateLearned;

    /// <summary>Bytes per tick that a decision expects of a copy.</summary>
    private double BelievedRebuildRate => KnowsCopyRate ? _rebuildRate : _p.RateEstimate * _rebuildRate;

    private bool ReplayWatchIsOver => !KnowsReplayRate && _replayWatchedTicks * _grid.DtS >= _watchedS;

    private bool CopyWatchIsOver => !KnowsCopyRate && _copyWatchedTicks * _grid.DtS >= _watchedS;

    private double BelievedReplayRate(Replica r) => KnowsReplayRate ? ReplayRate(r) : _p.RateEstimate * ReplayRate(r);

    /// <summary>Counts the ticks that pass; after an event, which takes none, it only notices a break.</summary>
    private void Watch(long ticks)
    {
        var (replays, copies) = (_replicas.Any(r => r.Replaying), _replicas.Any(r => r.Copying));
        Note(!KnowsReplayRate && !replays && _replayWatchedTicks > 0, "replay too short to learn from");
        Note(!KnowsCopyRate && !copies && _copyWatchedTicks > 0, "copy too short to learn from");
        _replayWatchedTicks = replays ? _replayWatchedTicks + ticks : 0;
        _copyWatchedTicks = copies ? _copyWatchedTicks + ticks : 0;
    }

    private void LearnByWatching()
    {
        Note(ReplayWatchIsOver && CopyWatchIsOver, "both rates learned at once");
        Learn(ReplayWatchIsOver, CopyWatchIsOver, "watching");
    }

    private void Learn(bool replayRate, bool copyRate, string how)
    {
        var (newReplayRate, newCopyRate) = (replayRate && !KnowsReplayRate, copyRate && !KnowsCopyRate);
        if (!newReplayRate && !newCopyRate)
        {
            return;
        }

        Note(newReplayRate, $"replay rate learned by {how}");
        Note(newCopyRate, $"copy rate learned by {how}");
        Note(_replicas.Any(r => r.LastOrderRefused && r.AskAgainAt == Grid.Never), "rate learned after a refusal");
        Note(_p.AsksWhetherToGoOn && _replicas.Any(r => r.Replaying), "rate learned during a replay");
        _replayRateLearned |= newReplayRate;
        _copyRateLearned |= newCopyRate;
        AskAgainForRefusedOrders();
    }
}
