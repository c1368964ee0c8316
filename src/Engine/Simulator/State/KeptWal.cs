using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Which WAL the primary keeps (spec/model.md §6): the pins, the tail that follows from them, and how much they have kept so far.
/// <para>That amount is an integral over lines, so it must be brought up to date before a pin or the head changes its line. Therefore only
/// this type sets the motion of the head or of a node. <c>EngineSourceTests</c> looks for other files that do.</para>
/// </summary>
internal struct KeptWal
{
    /// <summary>For whom WAL is kept: bit i is replica i, and the last one the commit (<see cref="Replicas.Commit"/>).</summary>
    public int Pins { get; private set; }

    private PinMeter _meter;

    /// <summary>The tail is never before this. Only a new pin, a crash or a new term lowers it.</summary>
    public double FloorLsn { get; private set; }

    /// <summary>The peak so far. It may lack what the pins have kept since they last changed.</summary>
    public readonly double PeakEntries => _meter.PeakEntries;

    /// <summary>Counts WAL that takes up the device without a pin.</summary>
    public void RaisePeak(double entries) => _meter.RaisePeak(entries);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Begin(ref TrialState trial, double ratePerS)
    {
        trial.HeadMotion = new Motion { RatePerS = ratePerS };
        trial.Head.Begin(ratePerS);
        FloorLsn = -trial.AlwaysKept;
        Pins = 0;
        _meter.Begin(trial.AlwaysKept);
    }

    /// <summary>Entries after this position are kept.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly double TailIn<TScope>(in TrialState trial)
        where TScope : struct, IScope
    {
        var tail = trial.HeadEntries - trial.AlwaysKept;
        for (var pinned = Pins; pinned != 0; pinned = TScope.OneFaultyReplica ? 0 : pinned & (pinned - 1))
        {
            ref readonly var replica =
                ref TScope.OneFaultyReplica ? ref trial.Replicas[1] : ref trial.Replicas[BitOperations.TrailingZeroCount(pinned)];
            tail = Branchless.Min(tail, replica.Position.At(trial.NowS));
        }

        return Branchless.Max(tail, FloorLsn);
    }

    /// <summary>Keeps WAL from a replica's position on. If the tail has passed that, it goes back.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Pin<TScope>(in TrialState trial, int node, ref Replica replica)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        FloorLsn = Branchless.Min(TailIn<TScope>(in trial), replica.Position.Value);
        replica.Pinned = true;
        Pins |= 1 << node;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Unpin<TScope>(in TrialState trial, int node, ref Replica replica)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        FloorLsn = TailIn<TScope>(in trial);
        replica.Pinned = false;
        Pins &= ~(1 << node);
    }

    /// <summary>Moves, begins or ends the pin of the uncommitted WAL.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void PinCommit<TScope>(ref TrialState trial, double lsn, bool isPinned)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        FloorLsn = Branchless.Min(TailIn<TScope>(in trial), lsn);
        trial.Replicas[Replicas.Commit].Position = Motion.Still(lsn, trial.NowS);
        Pins = isPinned ? Pins | (1 << Replicas.Commit) : Pins & ~(1 << Replicas.Commit);
    }

    /// <summary>A new term begins with the WAL after an LSN.</summary>
    public void KeepOnlyAfter(double lsn) => FloorLsn = lsn;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void ChangeHeadRate<TScope>(ref TrialState trial, double ratePerS)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        trial.Head.Add(trial.NowS, trial.HeadEntries, ratePerS);
        trial.HeadMotion = new Motion { Value = trial.HeadEntries, SinceS = trial.NowS, RatePerS = ratePerS };
    }

    /// <summary>The head of a new term, which has always stood at an LSN.</summary>
    public void RestartHead<TScope>(ref TrialState trial, double lsn)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        trial.HeadEntries = lsn;
        trial.HeadMotion = Motion.Still(lsn, trial.NowS);
        trial.Head.BeginStill(lsn, trial.NowS);
    }

    /// <summary>Sets the position of a node that has no pin, and so keeps nothing.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Place(ref Replica replica, double lsn, double atS) => replica.Position = Motion.Still(lsn, atS);

    /// <summary>Moves a replay to an LSN, and lets it go on at a rate.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Move<TScope>(in TrialState trial, ref Replica replica, double lsn, double ratePerS = 0)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        replica.Position = new Motion { Value = lsn, SinceS = trial.NowS, RatePerS = ratePerS };
    }

    /// <summary>Lets the caller change the rates of several replays now.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Rates RatesNow<TScope>(in TrialState trial)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        return new(trial.NowS);
    }

    /// <summary>A replay has reached its target. Its line stays the same but for rounding, so nothing needs measuring.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Arrive(ref Replica replica, double lsn, double atS)
    {
        replica.Position.Value = lsn;
        replica.Position.SinceS = atS;
    }

    /// <summary>A crash takes back entries that the stream still has, so a pin takes the tail back with it.</summary>
    public void TakeBack<TScope>(in TrialState trial, ref Replica replica, double lsn)
        where TScope : struct, IScope
    {
        Move<TScope>(in trial, ref replica, lsn);
        FloorLsn = replica.Pinned ? Branchless.Min(FloorLsn, lsn) : FloorLsn;
    }

    /// <summary>A replica drops entries. Its pin moves back, but that brings back no WAL.</summary>
    public void Truncate<TScope>(in TrialState trial, ref Replica replica, double lsn)
        where TScope : struct, IScope
    {
        FloorLsn = TailIn<TScope>(in trial);
        Move<TScope>(in trial, ref replica, lsn);
    }

    /// <summary>The most entries that were kept at once, and the integral of those beyond the window, up to now.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public (double PeakEntries, double PinnedEntryS) Totals<TScope>(in TrialState trial)
        where TScope : struct, IScope
    {
        _meter.Advance<TScope>(in trial, Pins);
        return (_meter.PeakEntries, _meter.EntryS);
    }

    /// <summary>Changes the rates of replays, once the pins are measured.</summary>
    public readonly struct Rates(double nowS)
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Change(ref Replica replica, double ratePerS) => replica.Position.ChangeRate(nowS, ratePerS);
    }
}
