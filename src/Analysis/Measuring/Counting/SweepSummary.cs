using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>The totals of a sweep, with one line for each protocol in the order of the sweep.</summary>
/// <param name="Protocols">The lines.</param>
/// <param name="HasFailover">Whether primaries can be lost in the sweep.</param>
internal sealed record SweepSummary(IReadOnlyList<ProtocolSummary> Protocols, bool HasFailover = false)
{
    /// <summary>Whether to show lost and leaked entries: if primaries can be lost, or if there are any.</summary>
    public bool TellsSafety => HasFailover || Protocols.Any(protocol => protocol.LossCount > 0 || protocol.LeakCount > 0);
}

/// <summary>The totals of one protocol. Times are of the first recovery, in seconds; NaN if no trial has one.</summary>
/// <param name="Protocol">Which protocol.</param>
/// <param name="TrialCount">Trials.</param>
/// <param name="Outcomes">Trials by outcome.</param>
/// <param name="ExplicitCount">Trials in which every step followed a rule.</param>
/// <param name="NeedlessRebuildCount">Trials that were rebuilt although catching up was faster.</param>
/// <param name="LossCount">Trials that lost acknowledged entries.</param>
/// <param name="LostEntries">How many entries were lost.</param>
/// <param name="LeakCount">Trials in which entries came back that a later term had excluded.</param>
/// <param name="LeakedEntries">How many entries came back.</param>
/// <param name="RecoveryCount">Trials that have a recovery time.</param>
/// <param name="RecoveryMedianS">Median, within <see cref="Statistics.LogHistogram.RelativeError"/>.</param>
/// <param name="RecoveryP99S">99th percentile, within the same error.</param>
/// <param name="RecoveryMaxS">The longest, exact.</param>
internal sealed record ProtocolSummary(
    ProtocolVersion Protocol,
    long TrialCount,
    OutcomeCounts Outcomes,
    long ExplicitCount,
    long NeedlessRebuildCount,
    long LossCount,
    long LostEntries,
    long LeakCount,
    long LeakedEntries,
    long RecoveryCount,
    double RecoveryMedianS,
    double RecoveryP99S,
    double RecoveryMaxS)
{
    /// <summary>The three times including unrecovered trials, as displayed; ∞ means never.</summary>
    internal (double MedianS, double P99S, double MaxS) OfAll { get; init; } = (RecoveryMedianS, RecoveryP99S, RecoveryMaxS);

    /// <summary>Share of trials with an outcome, 0…1; NaN without trials.</summary>
    public double ShareOf(OutcomeKind kind) => ShareOf(Outcomes[kind]);

    /// <summary>A count of trials as a share of all, 0…1; NaN without trials.</summary>
    public double ShareOf(long count) => TrialCount == 0 ? double.NaN : (double)count / TrialCount;

    internal static ProtocolSummary Of(ProtocolVersion protocol, ProtocolTotals totals) => new(
        protocol,
        totals.TrialCount,
        new OutcomeCounts(
            totals.CountOf(OutcomeKind.CaughtUp),
            totals.CountOf(OutcomeKind.RebuiltByDecision),
            totals.CountOf(OutcomeKind.RebuiltByAccident),
            totals.CountOf(OutcomeKind.NotRecovered)),
        totals.ExplicitCount,
        totals.NeedlessRebuildCount,
        totals.LossCount,
        totals.LostEntries,
        totals.LeakCount,
        totals.LeakedEntries,
        totals.RecoveryS.Count,
        totals.RecoveryS.Quantile(500),
        totals.RecoveryS.Quantile(990),
        totals.RecoveryS.Max)
    {
        OfAll = (totals.RecoveryOrNeverS(500), totals.RecoveryOrNeverS(990), totals.RecoveryOrNeverS(1000)),
    };
}
