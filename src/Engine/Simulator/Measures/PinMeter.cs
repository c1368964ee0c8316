using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Integrates the WAL that pins keep beyond the window, and tracks the peak (spec/model.md §7). Between two calls each pin's lag is a line,
/// so their maximum can be integrated exactly. Each call at a new time rounds, so a further one would change released rows.
/// </summary>
internal struct PinMeter
{
    private double _untilS;

    public double PeakEntries { get; private set; }

    public double EntryS { get; private set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Begin(double windowEntries) => (_untilS, PeakEntries, EntryS) = (0, windowEntries, 0);

    public void RaisePeak(double entries) => PeakEntries = Branchless.Max(PeakEntries, entries);

    /// <summary>Adds the time since the last call, in which these pins were in place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Advance<TScope>(in TrialState trial, int pins)
        where TScope : struct, IScope
    {
        if (Scopes.Measures<TScope>() && pins != 0 && trial.NowS > _untilS)
        {
            Add<TScope>(in trial, pins);
        }

        _untilS = trial.NowS;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Add<TScope>(in TrialState trial, int pins)
        where TScope : struct, IScope
    {
        var lengthS = trial.NowS - _untilS;
        if (TScope.OneFaultyReplica)
        {
            AddOne(in trial, in trial.Replicas[1], lengthS);
            return;
        }

        // Commits seldom stall long enough for their pin to keep extra WAL.
        var isCommitInWindow =
            pins >> Replicas.Commit != 0 && trial.HeadEntries - trial.Replicas[Replicas.Commit].Position.Value <= trial.AlwaysKept;
        var keeping = isCommitInWindow ? pins & ~(1 << Replicas.Commit) : pins;
        if ((keeping & (keeping - 1)) == 0)
        {
            if (keeping != 0)
            {
                AddOne(in trial, in FirstOf(in trial, keeping), lengthS);
            }
        }
        else if (!TryAddFurthest(in trial, keeping, lengthS))
        {
            Walk(in trial, pins, lengthS);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddOne(in TrialState trial, in Replica replica, double lengthS)
    {
        var (excess, growsPerS) = ExcessOf(in trial, in replica);
        var excessAfter = excess + (growsPerS * lengthS);

        // Only the time above 0 counts: after the zero crossing, before it, or all of it. A pin that stays below 0 adds nothing.
        var untilZeroS = -(excess / growsPerS);
        var positiveS = Branchless.IfLess(excess, 0, lengthS - untilZeroS, Branchless.IfLess(excessAfter, 0, untilZeroS, lengthS));
        (excess, excessAfter) = (Branchless.Max(excess, 0), Branchless.Max(excessAfter, 0));
        AddExcess(trial.AlwaysKept, excess, excessAfter, Branchless.IfLess(0, excess + excessAfter, positiveS, 0));
    }

    /// <summary>Integrates the pin that is furthest behind throughout; false if the pins cross.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryAddFurthest(in TrialState trial, int pins, double lengthS)
    {
        var (excess, excessAfter) = (0.0, 0.0);
        for (; pins != 0; pins &= pins - 1)
        {
            var (other, growsPerS) = ExcessOf(in trial, in FirstOf(in trial, pins));
            var otherAfter = other + (growsPerS * lengthS);
            if (other >= excess && otherAfter >= excessAfter)
            {
                (excess, excessAfter) = (other, otherAfter);
            }
            else if (other > excess || otherAfter > excessAfter)
            {
                return false;
            }
        }

        AddExcess(trial.AlwaysKept, excess, excessAfter, lengthS);
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddExcess(double windowEntries, double excess, double excessAfter, double lengthS)
    {
        EntryS += (excess + excessAfter) * lengthS * 0.5;
        PeakEntries = Branchless.Max(PeakEntries, windowEntries + Branchless.Max(excess, excessAfter));
    }

    /// <summary>Follows the pin that is furthest behind, from one crossing to the next.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Walk(in TrialState trial, int pins, double lengthS)
    {
        var atS = 0.0;
        while (atS < lengthS)
        {
            var (excess, growsPerS) = HighestExcess(in trial, pins, atS);
            var untilS = NextHigherS(in trial, pins, atS, lengthS, excess, growsPerS);
            AddExcess(trial.AlwaysKept, excess, excess + (growsPerS * (untilS - atS)), untilS - atS);
            atS = untilS;
        }
    }

    /// <summary>The most that a pin keeps beyond the window after <paramref name="inS"/>, at least 0, and how fast that grows.</summary>
    private readonly (double Excess, double GrowsPerS) HighestExcess(in TrialState trial, int pins, double inS)
    {
        var (highest, growsPerS) = (0.0, 0.0);
        for (; pins != 0; pins &= pins - 1)
        {
            var (excess, rate) = ExcessOf(in trial, in FirstOf(in trial, pins));
            excess += rate * inS;
            if (excess > highest || (excess == highest && rate > growsPerS))
            {
                (highest, growsPerS) = (excess, rate);
            }
        }

        return (highest, growsPerS);
    }

    private readonly double NextHigherS(in TrialState trial, int pins, double atS, double untilS, double excess, double growsPerS)
    {
        if (growsPerS < 0 && excess + (growsPerS * (untilS - atS)) < 0)
        {
            // The excess falls to 0.
            untilS = Earlier(atS, untilS, excess / -growsPerS);
        }

        for (; pins != 0; pins &= pins - 1)
        {
            var (other, otherPerS) = ExcessOf(in trial, in FirstOf(in trial, pins));
            other += otherPerS * atS;
            if (otherPerS > growsPerS && other + (otherPerS * (untilS - atS)) > excess + (growsPerS * (untilS - atS)))
            {
                untilS = Earlier(atS, untilS, (excess - other) / (otherPerS - growsPerS));
            }
        }

        return untilS;
    }

    // Skips a step too small to change the time, so that the walk always advances.
    private static double Earlier(double atS, double untilS, double inS) => atS + inS > atS ? Branchless.Min(untilS, atS + inS) : untilS;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref readonly Replica FirstOf(in TrialState trial, int pins) =>
        ref trial.Replicas.Unchecked(BitOperations.TrailingZeroCount(pins));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly (double Excess, double GrowsPerS) ExcessOf(in TrialState trial, in Replica replica)
    {
        var lag = trial.HeadMotion.At(_untilS) - replica.Position.At(_untilS);
        return (lag - trial.AlwaysKept, trial.HeadMotion.RatePerS - replica.Position.RatePerS);
    }
}
