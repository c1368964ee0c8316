using WalSweep.Analysis.Counting;

namespace WalSweep.Questions.Comparison;

/// <summary>A failure that one side counted more often than the other, in the same scenarios. Counts include those without rows.</summary>
/// <param name="Mark">The kind of failure.</param>
/// <param name="Before">The scenarios that had it.</param>
/// <param name="After">The scenarios that have it now.</param>
/// <param name="Example">A scenario that surely has it only now; null if the counts name none.</param>
internal sealed record RisenTotal(Marks Mark, long Before, long After, long? Example)
{
    private static readonly (Marks Mark, RareFailure Failure, Func<ProtocolTotals, long> Count)[] _kinds =
    [
        (Marks.LostWrites, RareFailure.LostWrites, totals => totals.LossCount),
        (Marks.ReturnedWrites, RareFailure.ReturnedWrites, totals => totals.LeakCount),
        (Marks.NotRecovered, RareFailure.NoRecovery, totals => totals.CountOf(OutcomeKind.NotRecovered)),
    ];

    public static IEnumerable<RisenTotal> Find(SweepAccumulator before, int oldVersion, SweepAccumulator after, int newVersion)
    {
        foreach (var (mark, failure, count) in _kinds)
        {
            FailureCases? CasesIn(SweepAccumulator counts, int version) =>
                counts.Find<RareCounts>()?.FailuresOf(version, Enum.GetValues<Durability>())[failure];
            var was = count(before.TotalsOf(oldVersion));
            var now = count(after.TotalsOf(newVersion));
            if (now > was)
            {
                yield return new(mark, was, now, NewExample(was, CasesIn(before, oldVersion)?.First ?? [], CasesIn(after, newVersion)));
            }
        }
    }

    /// <summary>The counts name only the first few cases. So beyond the last of those, a scenario may have failed before too.</summary>
    private static long? NewExample(long countBefore, List<long> firstBefore, FailureCases? now)
    {
        var knownUpTo = firstBefore.Count == countBefore ? long.MaxValue : firstBefore.DefaultIfEmpty(-1).Max();
        return now?.Examples.Except(firstBefore).Where(scenario => scenario < knownUpTo).Cast<long?>().FirstOrDefault();
    }
}
