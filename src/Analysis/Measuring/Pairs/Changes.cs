using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Pairs;

/// <summary>How a scenario's first recovery changes from the first version of a pair to the second, in legend order.</summary>
internal enum TimeChange : byte
{
    /// <summary>Clearly sooner, by catching up or by a rebuild.</summary>
    Sooner = 0,

    /// <summary>Clearly sooner, and only the second version ends recovered.</summary>
    RecoversInstead = 1,

    /// <summary>Clearly later.</summary>
    Later = 2,

    /// <summary>Clearly later, and only the first version ends recovered.</summary>
    DoesNotRecover = 3,

    AboutTheSame = 4,
}

/// <summary>
/// A set of scenarios, counted by what changes from the first version of a pair to the second. There are five kinds: two gains, two
/// losses, and no change. They are those of <see cref="TimeChange"/> if <paramref name="AreOfTimes"/>, else those of
/// <see cref="OutcomeChange"/>.
/// </summary>
internal sealed record Changes(IReadOnlyList<long> Counts, bool AreOfTimes)
{
    /// <summary>The kind without a change. It is the last.</summary>
    internal const int None = 4;

    internal long Gains => Counts[0] + Counts[1];

    internal long Losses => Counts[2] + Counts[3];

    private static TimeChange TimeChangeOf(Timing timing, OutcomeKind first, OutcomeKind second) => timing switch
    {
        Timing.ClearlySooner => first == OutcomeKind.NotRecovered && second != first ? TimeChange.RecoversInstead : TimeChange.Sooner,
        Timing.ClearlyLater => second == OutcomeKind.NotRecovered && second != first ? TimeChange.DoesNotRecover : TimeChange.Later,
        _ => TimeChange.AboutTheSame,
    };

    /// <summary>Counts by time if <paramref name="timingsOf"/> has the clear differences, else by outcome.</summary>
    /// <param name="fatesOf">Scenarios with one outcome under the first version and another under the second.</param>
    /// <param name="timingsOf">Those of them that are clearly sooner, or clearly later.</param>
    internal static Changes Of(Func<OutcomeKind, OutcomeKind, long> fatesOf, Func<Timing, OutcomeKind, OutcomeKind, long>? timingsOf)
    {
        var counts = new long[None + 1];
        foreach (var first in OutcomeKinds.All)
        {
            foreach (var second in OutcomeKinds.All)
            {
                if (timingsOf is null)
                {
                    counts[(int)OutcomeChanges.Of(first, second)] += fatesOf(first, second);
                    continue;
                }

                var (sooner, later) = (timingsOf(Timing.ClearlySooner, first, second), timingsOf(Timing.ClearlyLater, first, second));
                counts[(int)TimeChangeOf(Timing.ClearlySooner, first, second)] += sooner;
                counts[(int)TimeChangeOf(Timing.ClearlyLater, first, second)] += later;
                counts[None] += fatesOf(first, second) - sooner - later;
            }
        }

        return new Changes(counts, timingsOf is not null);
    }
}
