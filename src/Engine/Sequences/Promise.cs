using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What a protocol should guarantee. Each is named after the way in which it is broken.</summary>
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

    /// <summary>A replaced primary stops serving before its successor starts.</summary>
    TwoPrimaries,
}

/// <summary>Judges a finished trial, for every command. In a set of promises, bit n is the promise with the value n.</summary>
internal static class Promises
{
    public const int Count = 5, All = (1 << Count) - 1;

    /// <summary>No write is lost, and none comes back.</summary>
    public const int OfWrites = (1 << (int)Promise.Lost) | (1 << (int)Promise.CameBack);

    /// <summary>Clients never see wrong data.</summary>
    public const int OfData = OfWrites | (1 << (int)Promise.TwoPrimaries);

    /// <summary>What a design must keep to be called safe.</summary>
    public const int OfSafety = OfData | (1 << (int)Promise.NoPrimary);

    /// <summary>Added to a set: the other promises are undecided, because the trial ran out of events or terms, or of time.</summary>
    public const int OutOfEvents = 1 << Count, OutOfTime = 2 << Count;

    /// <summary>Ten years, the longest horizon. A copy with no bandwidth left would finish even later, and so never ends.</summary>
    private const double _neverS = 3650 * 86_400.0;

    /// <summary>The order in which people read them: the gravest first.</summary>
    public static IReadOnlyList<Promise> InOrder { get; } =
        [Promise.Lost, Promise.CameBack, Promise.TwoPrimaries, Promise.NoPrimary, Promise.NotRecovered];

    public static IEnumerable<Promise> In(int set) => InOrder.Where(promise => Has(set, promise));

    public static bool Has(int set, Promise promise) => (set & Only(promise)) != 0;

    public static int Only(Promise promise) => 1 << (int)promise;

    public static bool IsUndecided(int broken) => broken > All;

    /// <summary>The promises that a trial broke. Harm to data counts even if the trial was cut short.</summary>
    public static int BrokenIn(in TrialState state)
    {
        ref readonly var outcome = ref state.Outcome;
        var harms = (LostEntriesIn(in state) > 0 ? Only(Promise.Lost) : 0)
            | (outcome.LeakedEntries > 0 ? Only(Promise.CameBack) : 0)
            | (state.HadTwoPrimaries ? Only(Promise.TwoPrimaries) : 0);

        // At the horizon, a trial is stuck for good only if nothing is due after it.
        var isAtHorizon = outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable;
        var isAnythingDue = state.NextFaultS < double.PositiveInfinity || state.NextEventS < state.Parameters.HorizonS + _neverS;
        if (outcome.Ended == Ending.EventBudget || (isAtHorizon && isAnythingDue))
        {
            return harms | (isAtHorizon ? OutOfTime : OutOfEvents);
        }

        return harms
            | (outcome.Ended == Ending.Unavailable && FewestMissingPayloads(in state) == 0 ? Only(Promise.NoPrimary) : 0)
            | (outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Failed ? Only(Promise.NotRecovered) : 0);
    }

    /// <summary>
    /// The outcome's lost entries, or else the payloads that even the best log lacks. A sweep's rows count missing payloads only on a
    /// primary that serves, and released rows cannot change.
    /// </summary>
    public static double LostEntriesIn(in TrialState state) =>
        state.Outcome is { LostEntries: 0, Ended: Ending.Unavailable } ? FewestMissingPayloads(in state) ?? 0 : state.Outcome.LostEntries;

    /// <summary>Of the nodes whose log has every acknowledged entry; null if there is none.</summary>
    private static double? FewestMissingPayloads(in TrialState state)
    {
        if (state.TermCount == 1 && !state.Replicas[state.Primary].Blank)
        {
            // Logs are not recorded in this case, since the first primary still has all that it acknowledged.
            return 0;
        }

        double? fewest = null;
        for (var node = 0; node <= state.ReplicaCount; node++)
        {
            var missing = 0.0;
            for (var term = 0; term < state.TermCount; term++)
            {
                missing += state.Terms[term].AcknowledgedOutside(state.OwnEntriesOf(node, term), double.NegativeInfinity);
            }

            if (missing == 0 && state.Contents[node].Count > 0)
            {
                var hollow = state.Replicas[node].Hollow;
                var entries = Math.Max(0, Math.Min(hollow.LastLsn, state.Commit.Lsn) - hollow.AfterLsn);
                fewest = Math.Min(fewest ?? double.PositiveInfinity, Math.Ceiling(state.Parameters.ExtentFraction * entries));
            }
        }

        return fewest;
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
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(int broken)
    {
        Sequences++;
        OutOfEvents += (broken & Promises.OutOfEvents) != 0 ? 1 : 0;
        OutOfTime += (broken & Promises.OutOfTime) != 0 ? 1 : 0;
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
