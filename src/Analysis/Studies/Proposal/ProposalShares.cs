using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>How many scenarios have a failure.</summary>
/// <param name="Count">Those that have it.</param>
/// <param name="Scenarios">All of them.</param>
/// <param name="IsBeyondSample">Whether these are the whole sweep's, because the sample has no such failure.</param>
internal readonly record struct FailureShare(long Count, long Scenarios, bool IsBeyondSample)
{
    internal double Value => (double)Count / Scenarios;
}

/// <summary>The shares that answer the proposal's questions on recovery, for the slide and for the page's table.</summary>
internal static class ProposalShares
{
    /// <summary>If the sample has no such failure, it takes the whole sweep's share, and so hides none.</summary>
    internal static FailureShare Of(SweepFindings findings, ProtocolVersion version, Measure failure)
    {
        var sampled = findings.Deciding?.ResultOf(version)?.TotalOf(failure);
        var swept = findings.Versions.Contains(version) ? CountIn(findings.TotalsOf(version), failure) : 0;
        return sampled is { } total && (total.Count > 0 || swept == 0)
            ? new(total.Count, total.Trials, IsBeyondSample: false)
            : new(swept, findings.Scenarios, IsBeyondSample: sampled is not null);
    }

    private static long CountIn(ProtocolTotals totals, Measure failure) => failure switch
    {
        _ when failure == Measure.NotRecovered => totals.CountOf(OutcomeKind.NotRecovered),
        _ when failure == Measure.CaughtUp => totals.TrialCount - totals.CountOf(OutcomeKind.CaughtUp),
        _ when failure == Measure.ByAccident => totals.CountOf(OutcomeKind.RebuiltByAccident),
        _ when failure == Measure.NotExplicit => totals.TrialCount - totals.ExplicitCount,
        _ => throw new ArgumentException($"the proposal does not ask for {failure.Key}", nameof(failure)),
    };
}
