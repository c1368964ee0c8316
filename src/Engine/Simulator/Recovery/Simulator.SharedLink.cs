using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §26: copies that share their link with the live writes. Few trials do, so none of this work is inlined.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly bool SharesLink
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && _s.Parameters.SharesLink;
    }

    /// <summary>From here on, a shared link looks like a streamed tail with the rate that the usual writes leave.</summary>
    private void BeginCopyRate(ReadOnlySpan<Fault> timeline)
    {
        ref var p = ref _s.Parameters;
        _s.SharedBytesPerS = p.SharedBytesPerS;
        _s.HighestRebuildBytesPerS = HighestRate(FaultKind.RebuildRate, p.RebuildRateBytesPerS, timeline);
        if (p.RebuildTail != RebuildTail.Shared)
        {
            return;
        }

        if (p.IsUncorrected || p.HasUncorrectedLink)
        {
            _s.HighestRebuildBytesPerS = ScenarioParameters.LeftForCopies(_s.HighestRebuildBytesPerS, _s.SharedBytesPerS);
        }
        else
        {
            (p.SharesLink, p.LinkBytesPerS, p.CopyEstimate) = (true, p.RebuildRateBytesPerS, 1);
        }

        (p.RebuildRateBytesPerS, p.RebuildTail) = (p.CopyBytesPerS, RebuildTail.Streamed);
    }

    /// <summary>To be called when the link's rate or the number of copies has changed.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ShareLink()
    {
        RetimeCopies();
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (replica.Stage == SessionStage.Copy)
            {
                ForgetPace(ref replica);
            }
            else if (IsReplaying(in replica) && (MustAskAgain(in replica) || DueOf(node).AtS <= _s.NowS))
            {
                // If the replay is due now, an earlier change at this moment may have scheduled a decision that is no longer needed.
                Touch(Only(node));
            }
        }
    }

    /// <summary>Gives every copy what the admitted writes leave of its share of the link. That can be less than nothing.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RetimeCopies()
    {
        var shareBytesPerS = _s.Parameters.LinkBytesPerS / _s.Copying;
        var leftBytesPerS = _s.Parameters.LeftOf(shareBytesPerS, HeadRatePerS);
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (replica.Stage == SessionStage.Copy)
            {
                var progressBytes = replica.Copied.At(_s.NowS);
                _s.SharedCopies.NoteProgress(node, progressBytes);

                // A copy that ends at this very moment needs a positive rate, or its event would be withdrawn.
                replica.Copied.ChangeRate(_s.NowS, progressBytes >= replica.CopyBytes ? shareBytesPerS : leftBytesPerS);
                Touch(Only(node));
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void LeaveLink(int node, in Replica replica)
    {
        _s.Outcome.TransferredBytes += Branchless.Min(replica.CopyBytes, _s.SharedCopies.NoteProgress(node, replica.Copied.At(_s.NowS)));
        _s.Copying--;
        Touch(Rules.RecoversInTurn ? AllReplicas : 0);
        ShareLink();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool AnotherCopyWouldAdvance() => _s.Parameters.LeftOf(_s.Parameters.LinkBytesPerS / (_s.Copying + 1), UnpacedPerS) > 0;

    /// <summary>The write rate that uses up a budget just as the copy ends. The link must carry both until then.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private readonly double BudgetOnLinkPerS(double entriesLeft, double bytesLeft) =>
        entriesLeft * (_s.Parameters.LinkBytesPerS / _s.Copying) / (bytesLeft + (entriesLeft * _s.Parameters.EntryBytes));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RetimeBestCopy(double admittedPerS)
    {
        var bytesPerS = _s.Parameters.LeftOf(_s.HighestRebuildBytesPerS, admittedPerS);
        _s.Best.EndCopyAt(_s.SharedCopies.RetimeBest(_s.Best.FollowedS, bytesPerS));
    }
}
