using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What a protocol should guarantee once every fault is repaired. Each is named after the way in which it is broken.</summary>
public enum Promise
{
    /// <summary>No acknowledged write is lost.</summary>
    Lost,

    /// <summary>No discarded write comes back.</summary>
    CameBack,

    /// <summary>A primary serves again, if a node has every acknowledged write.</summary>
    NoPrimary,

    /// <summary>Every replica recovers, if a primary serves.</summary>
    NotRecovered,
}

/// <summary>Judges a finished trial by the promises. In a set of promises, bit n is the promise with the value n.</summary>
internal static class Promises
{
    public const int Count = 4, All = (1 << Count) - 1;

    /// <summary>In place of a set: the trial is undecided, because it ran out of events or terms, or of time.</summary>
    public const int OutOfEvents = 1 << Count, OutOfTime = 2 << Count;

    public static int Only(Promise promise) => 1 << (int)promise;

    public static bool IsUndecided(int broken) => broken is OutOfEvents or OutOfTime;

    /// <summary>The promises that a trial broke, or why it is undecided.</summary>
    public static int BrokenIn(in TrialState state)
    {
        ref readonly var outcome = ref state.Outcome;

        // At the horizon, a trial is stuck for good only if nothing is due after it.
        var isAtHorizon = outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable;
        if (outcome.Ended == Ending.EventBudget || (isAtHorizon && Math.Min(state.NextFaultS, state.NextEventS) < double.PositiveInfinity))
        {
            return isAtHorizon ? OutOfTime : OutOfEvents;
        }

        return (outcome.LostEntries > 0 ? Only(Promise.Lost) : 0)
            | (outcome.LeakedEntries > 0 ? Only(Promise.CameBack) : 0)
            | (outcome.Ended == Ending.Unavailable && AnyNodeHasAllWrites(in state) ? Only(Promise.NoPrimary) : 0)
            | (outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Failed ? Only(Promise.NotRecovered) : 0);
    }

    private static bool AnyNodeHasAllWrites(in TrialState state)
    {
        if (state.TermCount == 1 && !state.Replicas[state.Primary].Blank)
        {
            // Logs are not recorded in this case, since the first primary still has all that it acknowledged.
            return true;
        }

        for (var node = 0; node <= state.ReplicaCount; node++)
        {
            var missing = 0.0;
            for (var term = 0; term < state.TermCount; term++)
            {
                missing += state.Terms[term].AcknowledgedOutside(state.OwnEntriesOf(node, term), double.NegativeInfinity);
            }

            if (missing == 0 && state.Contents[node].Count > 0)
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>How many sequences were tried, and how they ended.</summary>
internal struct SequenceCounts
{
    public long Sequences;

    /// <summary>The undecided ones, by their limit.</summary>
    public long OutOfEvents, OutOfTime;

    /// <summary>The sequences that broke each promise.</summary>
    public PerPromise Broken;

    public readonly long Undecided => OutOfEvents + OutOfTime;

    /// <summary>The promises that any sequence broke.</summary>
    public readonly int BrokenPromises
    {
        get
        {
            var broken = 0;
            for (var promise = 0; promise < Promises.Count; promise++)
            {
                broken |= Broken[promise] > 0 ? 1 << promise : 0;
            }

            return broken;
        }
    }

    /// <summary>Counts one sequence, given what <see cref="Promises.BrokenIn"/> says of it.</summary>
    public void Add(int broken)
    {
        Sequences++;
        OutOfEvents += broken == Promises.OutOfEvents ? 1 : 0;
        OutOfTime += broken == Promises.OutOfTime ? 1 : 0;
        for (var promise = 0; promise < Promises.Count; promise++)
        {
            Broken[promise] += broken >> promise & 1;
        }
    }

    public void Add(in SequenceCounts other)
    {
        Sequences += other.Sequences;
        OutOfEvents += other.OutOfEvents;
        OutOfTime += other.OutOfTime;
        for (var promise = 0; promise < Promises.Count; promise++)
        {
            Broken[promise] += other.Broken[promise];
        }
    }

    [InlineArray(Promises.Count)]
    public struct PerPromise
    {
        private long _first;
    }
}
