using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>Two versions compared on the same scenarios. Differences are <c>Second</c> minus <c>First</c>.</summary>
internal sealed record ComparedPair(int Index, ProtocolVersion First, ProtocolVersion Second, PairCounts Counts)
{
    /// <summary>What its maps count: changes of time, or of outcome if the folder's counts lack those.</summary>
    internal required Changes Changes { get; init; }

    /// <summary>How often <c>Second</c> recovers clearly sooner and clearly later; null if the folder's counts lack that.</summary>
    internal (long Sooner, long Later)? Clearly => Changes.AreOfTimes ? (Changes.Gains, Changes.Losses) : null;

    /// <summary>Both names, in the form that the page's version switches need.</summary>
    internal string Versions => $"{First.Name} {Second.Name}";

    private bool IsAblation => Second == ProtocolVersion.V2 && !ProtocolVersion.Generations.Contains(First) && !First.IsVariant;

    /// <summary>The pairs that are not ablations.</summary>
    internal static List<ComparedPair> Others(SweepFindings findings) => findings.Pairs.FindAll(pair => !pair.IsAblation);

    internal static List<ComparedPair> Ablations(SweepFindings findings) => findings.Pairs.FindAll(pair => pair.IsAblation);

    internal static List<ComparedPair> All(SweepFindings findings)
    {
        var (versions, timings) = (findings.Config.Protocols, findings.Counts.Find<TimingCounts>());
        return
        [
            .. findings.Counts.Pairs.Select((pair, index) =>
                new ComparedPair(index, versions[pair.First], versions[pair.Second], findings.Counts.CountsOf(index))
                {
                    Changes = Changes.Of(findings.Counts.CountsOf(index).OutcomesOf, timings?.TotalOf(index)),
                }),
        ];
    }
}

/// <summary>A yes-or-no question about a scenario under each version.</summary>
/// <param name="Name">Its label in figures and tables.</param>
/// <param name="Column">Its name in files.</param>
/// <param name="Better">1 if yes is better, −1 if no is, 0 if that depends on the alternative.</param>
/// <param name="CountOf">Counts a pair's scenarios by their answers under the first and the second version.</param>
internal sealed record PairQuestion(string Name, string Column, int Better, Func<PairCounts, bool, bool, long> CountOf)
{
    /// <summary>The questions that the outcome does not answer.</summary>
    internal static PairQuestion[] Verdicts { get; } =
    [
        new("every step by a rule", "explicit", 1, (counts, first, second) => counts.ExplicitOf(first, second)),
        new("safe", "safe", 1, (counts, first, second) => counts.SafeOf(first, second)),
    ];

    /// <summary>All questions, in the order of tables.</summary>
    internal static PairQuestion[] All { get; } =
        [
            OfOutcome(OutcomeKind.CaughtUp, 1), OfOutcome(OutcomeKind.RebuiltByDecision, 0),
            OfOutcome(OutcomeKind.RebuiltByAccident, -1), OfOutcome(OutcomeKind.NotRecovered, -1),
            .. Verdicts,
        ];

    /// <summary>The share of yes under the second version minus that under the first.</summary>
    internal ForestLine LineOf(ComparedPair pair, long scenarios)
    {
        var (onlyFirst, onlySecond) = (CountOf(pair.Counts, true, false), CountOf(pair.Counts, false, true));
        return new ForestLine(pair.First, scenarios, onlyFirst + onlySecond, (double)(onlySecond - onlyFirst) / scenarios,
            McNemar.Difference(onlySecond, onlyFirst, scenarios));
    }

    private static PairQuestion OfOutcome(OutcomeKind outcome, int better) => new(
        OutcomeKinds.Label(outcome), OutcomeKinds.Column(outcome), better,
        (counts, first, second) => (from one in OutcomeKinds.All
                                    from other in OutcomeKinds.All
                                    where (one == outcome) == first && (other == outcome) == second
                                    select counts.OutcomesOf(one, other)).Sum());
}
