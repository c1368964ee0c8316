using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The fastest recovery with the WAL that the version keeps (spec/model.md §11). Two hypothetical recoveries chase the trial's head: a
/// catch-up at full rate from when the replica is reachable again, and a rebuild begun at the best moment after that. The first to get
/// within one barrier of the head counts.
/// </summary>
/// <remarks>
/// The rebuild's position at t is the largest of head(s) − lag + c·(t − s − copy) over all moments s at which it could
/// have begun. It moves at c, and is raised to what a rebuild begun just now would reach, which happens only while the
/// head is faster than c. It counts once the copy's time has passed.
/// </remarks>
internal struct BestRecovery
{
    private double _startS;
    private double _followedS;
    private double _catchup;
    private double _rebuild;
    private double _copiedS;
    private double _behind;
    private double _ratePerS;
    private bool _open;
    private bool _canCatchUp;

    /// <summary>Excludes the last round trip. NaN until one of the two has finished.</summary>
    public double DurationS { get; private set; }

    /// <summary>Whether the two are still chasing the head.</summary>
    public readonly bool Open => _open;

    /// <summary>The time up to which they have been advanced.</summary>
    public readonly double FollowedS => _followedS;

    public void Reset()
    {
        _open = false;
        DurationS = double.NaN;
    }

    /// <summary>
    /// Starts both recoveries. <paramref name="behindEntries"/> is how far a replay begun together with the copy would trail the head when
    /// the copy is done; −∞ if nothing is left to replay.
    /// </summary>
    public void Begin(
        double startS, double headEntries, double positionEntries, bool canCatchUp, double catchupPerS, double copyS, double behindEntries)
    {
        _open = true;
        _startS = _followedS = startS;
        _canCatchUp = canCatchUp;
        _catchup = positionEntries;
        _ratePerS = catchupPerS;
        _copiedS = startS + copyS;
        _behind = behindEntries;
        _rebuild = headEntries - behindEntries;
        DurationS = double.NaN;
    }

    /// <summary>Advances both recoveries to a time. The head must have had this one motion since the previous call.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Follow(double untilS, in Motion head, double barrierEntries)
    {
        var fromS = _followedS;
        var bestS = _canCatchUp ? MeetsAtS(_catchup, in head, barrierEntries, fromS) : double.PositiveInfinity;

        // A rebuild ends with its copy if the copy is within one barrier of the head. Otherwise it must replay the rest.
        var copiedS = Branchless.Max(fromS, _copiedS);
        var replayedS = MeetsAtS(_rebuild, in head, barrierEntries, copiedS);
        bestS = Branchless.Min(bestS, Branchless.IfLess(barrierEntries, _behind, replayedS, copiedS));
        if (bestS <= untilS)
        {
            DurationS = bestS - _startS;
            _open = false;
            return;
        }

        var replayed = _ratePerS * (untilS - fromS);
        _catchup += replayed;
        _rebuild = Branchless.Max(_rebuild + replayed, head.At(untilS) - _behind);
        _followedS = untilS;
    }

    /// <summary>A new primary's head starts here, and a rebuild could start from its base too.</summary>
    public void MeetNewHead(double headEntries) => _rebuild = Branchless.Max(_rebuild, headEntries - _behind);

    /// <summary>On a shared link, the end of the copy moves whenever the head's rate changes.</summary>
    public void EndCopyAt(double copiedS) => _copiedS = copiedS;

    public void AllowCatchUp(bool isPossible) => _canCatchUp |= isPossible;

    /// <summary>
    /// The first time from <paramref name="fromS"/> on at which a position, as of <see cref="_followedS"/>, is within one barrier of the
    /// head.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double MeetsAtS(double position, in Motion head, double barrierEntries, double fromS)
    {
        var ahead = head.At(fromS) - barrierEntries - (position + (_ratePerS * (fromS - _followedS)));
        var closingPerS = _ratePerS - head.RatePerS;
        var meetsS = Branchless.IfLess(0, closingPerS, fromS + (ahead / closingPerS), double.PositiveInfinity);
        return Branchless.IfLess(0, ahead, meetsS, fromS);
    }
}
