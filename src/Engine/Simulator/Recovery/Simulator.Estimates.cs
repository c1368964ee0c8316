using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §21: the rates that hooks see, until a replay or a copy has shown the true ones.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>How long replays or copies must go on before their rate is known, in seconds.</summary>
    private const double _watchS = 1;

    /// <summary>The parameters that hooks see.</summary>
    [UnscopedRef]
    private ref readonly ScenarioParameters Beliefs
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ref _s.Estimates ? ref _s.Believed : ref _s.Parameters;
    }

    /// <summary>One bit for replays and one for copies.</summary>
    private readonly int Work
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => (_s.Replaying != 0 ? 1 : 0) + (_s.Copying != 0 ? 2 : 0);
    }

    /// <summary>What hooks take a true rate of a replica to be.</summary>
    private readonly double BelievedPerS(double replayPerS) => replayPerS * _s.ReplayEstimate;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginEstimates()
    {
        _s.ReplayEstimate = _s.Parameters.RateEstimate;
        _s.Estimates = _s.Parameters.RateEstimate != 1;
        _s.RateKnownAtS = double.PositiveInfinity;
        if (_s.Estimates)
        {
            BeginWrongEstimates();
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void BeginWrongEstimates()
    {
        _s.CopyEstimate = _s.Parameters.RateEstimate;
        _s.ReplayKnownAtS = _s.CopyKnownAtS = double.PositiveInfinity;
        _s.WatchedWork = 0;
        _s.Believed = _s.Parameters;
        _s.Believed.RateEstimate = 1;
        UpdateBeliefs();
    }

    /// <summary>To be called when a true rate or an estimate has changed.</summary>
    private void UpdateBeliefs()
    {
        if (_s.Estimates)
        {
            _s.Believed.CatchupRatePerS = BelievedPerS(_s.Parameters.CatchupRatePerS);
            _s.Believed.RebuildRateBytesPerS = _s.Parameters.RebuildRateBytesPerS * _s.CopyEstimate;
            if (SharesLink)
            {
                (_s.Believed.LinkBytesPerS, _s.Believed.CopyEstimate) = (_s.Parameters.LinkBytesPerS, _s.CopyEstimate);
            }
        }
    }

    /// <summary>Starts the clock for a rate when its work begins, and cancels it when no such work is left.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void WatchProgress()
    {
        _s.WatchedWork = Work;
        _s.ReplayKnownAtS = KnownAtS(_s.Replaying, _s.ReplayEstimate, _s.ReplayKnownAtS);
        _s.CopyKnownAtS = KnownAtS(_s.Copying, _s.CopyEstimate, _s.CopyKnownAtS);
        var atS = Branchless.Min(_s.ReplayKnownAtS, _s.CopyKnownAtS);
        _s.VolumeDirty |= atS != _s.RateKnownAtS;
        _s.RateKnownAtS = atS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double KnownAtS(int sessions, double estimate, double plannedS) =>
        sessions != 0 && estimate != 1 ? Branchless.Min(plannedS, _s.NowS + _watchS) : double.PositiveInfinity;

    private void LearnRates(bool ofReplay, bool ofCopy)
    {
        if (!_s.Estimates || !((ofReplay && _s.ReplayEstimate != 1) || (ofCopy && _s.CopyEstimate != 1)))
        {
            return;
        }

        (_s.ReplayEstimate, _s.CopyEstimate) = (ofReplay ? 1 : _s.ReplayEstimate, ofCopy ? 1 : _s.CopyEstimate);
        _s.WatchedWork = -1;
        UpdateBeliefs();
        AskAllAgain();
        for (var node = FirstNode; node <= LastNode && Rules.JudgesByGain; node++)
        {
            // No rate equals NaN, so hook 2 is asked again.
            ReplicaAt(node).AskedHeadPerS = double.NaN;
            Touch(IsReplaying(in ReplicaAt(node)) ? Only(node) : 0);
        }
    }
}
