using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// What a <see cref="HeadlinePair"/> can be about: lost writes, unrecovered replicas, long write stops or rebuilds. Each is the share of
/// scenarios that have the harm. Unlike a mean time, none grows with the horizon.
/// </summary>
/// <param name="Measure">Counts it in a sample of trials.</param>
/// <param name="Verb">What a version does, such as "loses writes".</param>
/// <param name="ShareOf">The share of the sweep's scenarios that have it under a version; NaN if that is unknown.</param>
internal sealed record Harm(Measure Measure, string Verb, Func<ProtocolVersion, double> ShareOf)
{
    /// <summary>From this share on, the answer mentions later rebuilds, and write stops that begin after the horizon.</summary>
    private const double _notableLaterShare = 0.01;

    /// <summary>Whether the second version's excess over the first is more than chance, and large enough to report.</summary>
    internal required Func<ProtocolVersion, ProtocolVersion, bool> IsClearGap { get; init; }

    /// <summary>Whether it is the mildest harm, a rebuild.</summary>
    internal bool IsOfRebuilds => Measure == Measure.CaughtUp || Measure == TrialMeasures.NoRebuild;

    /// <summary>Whether the verb describes the scenarios that do not have the harm.</summary>
    private bool NamesSuccess { get; init; }

    private Func<double, string> Percent { get; init; } = NumberText.Percent;

    /// <summary>How a sentence begins if the harm covers only some scenarios.</summary>
    private string Scope { get; init; } = "";

    /// <summary>The worst first.</summary>
    internal static Harm[] In(SweepFindings findings) =>
        [LostWrites(findings), Stranding(findings), LongStops(findings), Rebuilds(findings)];

    internal bool Separates(ProtocolVersion one, ProtocolVersion other) => IsClearGap(one, other) || IsClearGap(other, one);

    /// <summary>The larger share comes first, as in "V2 catches up in 60 % of scenarios, and V1.5 in 40 %."</summary>
    internal string SayShares(ProtocolVersion one, ProtocolVersion other)
    {
        double Shown(ProtocolVersion version) => NamesSuccess ? 1 - ShareOf(version) : ShareOf(version);
        var (first, second) = Shown(other) > Shown(one) ? (other, one) : (one, other);
        return $"{Scope}{first.Label} {Verb} in {Percent(Shown(first))} of scenarios, and {second.Label} in {Percent(Shown(second))}.";
    }

    internal static Harm LongStops(SweepFindings findings)
    {
        // Stored counts have the time without a primary apart from blocked writes, so they cannot give the sum.
        double BeforeHorizon(ProtocolVersion version) => findings.Summary.TellsSafety
            ? findings.Sampled[version].AsSwept[TrialMeasures.LongStop]
            : BlockedLongShare(findings, version);
        double Share(ProtocolVersion version) => BeforeHorizon(version) + findings.ShareStoppingLater(version);

        // Stops may differ by only a few seconds around the minute. The gap counts only if the longer stops do not contradict it.
        double Longer(ProtocolVersion version) => findings.Sampled[version].AsSwept[TrialMeasures.LongerStop];
        return new(TrialMeasures.LongStop, "blocks writes for over a minute", Share)
        {
            IsClearGap = (better, worse) => !(Longer(worse) <= Longer(better)) && IsClear(findings, Share(better), Share(worse)),
        };
    }

    /// <summary>Explains why the answer has more long stops than the rows and the other tables. Null if it has hardly any more.</summary>
    internal static string? SayLaterStops(SweepFindings findings)
    {
        var versions = findings.Versions.FindAll(version => findings.ShareStoppingLater(version) >= _notableLaterShare);
        var shares = versions.Select(version => $"{NumberText.Percent(findings.ShareStoppingLater(version))} under {version.Label}");
        return versions.Count == 0 ? null : $"The table counts write stops that begin after the horizon: {DisplayText.Listed(shares)}.";
    }

    internal static Harm Rebuilds(SweepFindings findings) => Rebuilds(findings, countsLater: HasLaterRebuilds(findings));

    internal static Harm Rebuilds(SweepFindings findings, bool countsLater)
    {
        double Share(ProtocolVersion version) =>
            VersionMeasure.Of(findings, Measure.CaughtUp, version).Value + (countsLater ? RebuiltLaterShare(findings, version) : 0);
        var verb = countsLater ? "catches up with no later rebuild" : "catches up";
        return new(countsLater ? TrialMeasures.NoRebuild : Measure.CaughtUp, verb, Share)
        {
            NamesSuccess = true,
            IsClearGap = (better, worse) => IsClear(findings, Share(better), Share(worse), Margins.InHeadline.WideGap),
        };
    }

    internal static bool HasLaterRebuilds(SweepFindings findings) =>
        findings.Versions.Exists(version => RebuiltLaterShare(findings, version) >= _notableLaterShare);

    /// <summary>In the sweep itself, not in its safety test. A rare loss matters too, so losses are weighed as in a verdict.</summary>
    private static Harm LostWrites(SweepFindings findings) =>
        new(TrialMeasures.Lost, "loses writes", version => VersionMeasure.Of(findings, Measure.Lost, version).Value)
        {
            IsClearGap = (better, worse) => VersionMeasure.Compare(findings, Measure.Lost, better, worse).Weight > Weight.None,
            Percent = NumberText.RarePercent,
            Scope = VersionMeasure.LeavesOutBestEffort(findings) ? $"Under {VersionMeasure.ModesText(findings)}, " : "",
        };

    private static Harm Stranding(SweepFindings findings)
    {
        double Share(ProtocolVersion version) => VersionMeasure.Of(findings, Measure.NotRecovered, version).Value;
        return new(Measure.NotRecovered, "recovers its replicas", Share)
        {
            NamesSuccess = true,

            // Trials that the simulator cut off might have recovered.
            IsClearGap = (better, worse) => IsClear(findings, Share(better), Share(worse) - findings.ShareCutOff(worse)),
        };
    }

    private static bool IsClear(SweepFindings findings, double low, double high, double? leastGap = null)
    {
        var scenarios = Math.Min(findings.Scenarios, WorkBudget.Scenarios);
        var standardError = Math.Sqrt(((low * (1 - low)) + (high * (1 - high))) / scenarios);
        return high - low >= Math.Max(
            Margins.InHeadline.LeastStandardErrors * standardError, leastGap ?? Margins.InHeadline.LeastGap(low, high));
    }

    private static double BlockedLongShare(SweepFindings findings, ProtocolVersion version)
    {
        var longSlots = findings.TotalsOf(version).BlockedS.Walk().Where(slot => slot.Start >= FinishedTrial.LongStopS);
        return (double)longSlots.Sum(slot => slot.Count) / findings.Scenarios;
    }

    /// <summary>The share of scenarios that catch up at first, and have a rebuild later. The first scenarios stand for all.</summary>
    private static double RebuiltLaterShare(SweepFindings findings, ProtocolVersion version)
    {
        var sample = findings.Sampled[version].AsSwept;
        var (notCaughtUpInSample, sampled) = sample.CountOf(Measure.CaughtUp);
        var caughtUpInSample = sampled - notCaughtUpInSample;
        var rebuiltLaterInSample = sample.CountOf(TrialMeasures.NoRebuild).Count - notCaughtUpInSample;
        var caughtUpShare = (double)findings.TotalsOf(version).CountOf(OutcomeKind.CaughtUp) / findings.Scenarios;
        return caughtUpShare * rebuiltLaterInSample / Math.Max(1, caughtUpInSample);
    }
}
