using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The shares that a headline can be about. Unlike a mean time, none grows with the horizon.</summary>
internal static class Harms
{
    /// <summary>If first recoveries hide this share of rebuilds, the answer counts later ones too.</summary>
    private const double _notableLaterShare = 0.01;

    /// <summary>The worst first.</summary>
    internal static Measure[] In(SweepFindings findings) =>
    [
        StepMeasures.Lost, Measure.NotRecovered, StepMeasures.LongStop,
        HasLaterRebuilds(findings) ? StepMeasures.NoRebuild : Measure.CaughtUp,
    ];

    /// <summary>The share of the sweep's scenarios that have a harm; NaN if it is unknown.</summary>
    internal static double ShareOf(SweepFindings findings, Measure harm, ProtocolVersion version)
    {
        if (harm == StepMeasures.LongStop)
        {
            // Stored counts have the time without a primary apart from blocked writes, so they cannot give the sum.
            return findings.Summary.TellsSafety ? findings.FirstTrials.AsSwept(version)[harm] : BlockedLongShare(findings, version);
        }

        return harm == StepMeasures.NoRebuild
            ? VersionMeasure.Of(findings, Measure.CaughtUp, version).Value + RebuiltLaterShare(findings, version)
            : VersionMeasure.Of(findings, harm == StepMeasures.Lost ? Measure.Lost : harm, version).Value;
    }

    internal static bool HasLaterRebuilds(SweepFindings findings) =>
        findings.Versions.Exists(version => RebuiltLaterShare(findings, version) >= _notableLaterShare);

    private static double BlockedLongShare(SweepFindings findings, ProtocolVersion version)
    {
        var slots = findings.TotalsOf(version).BlockedS.Walk().Where(slot => slot.Start >= StepMeasures.LongStopS);
        return (double)slots.Sum(slot => slot.Count) / findings.Scenarios;
    }

    /// <summary>The scenarios that catch up at first, and have a rebuild later. The first scenarios stand for all.</summary>
    private static double RebuiltLaterShare(SweepFindings findings, ProtocolVersion version)
    {
        var first = findings.FirstTrials.AsSwept(version);
        var (notCaughtUp, scenarios) = first.CountOf(Measure.CaughtUp);
        var rebuiltLater = first.CountOf(StepMeasures.NoRebuild).Count - notCaughtUp;
        var caughtUpShare = (double)findings.TotalsOf(version).CountOf(Fate.CaughtUp) / findings.Scenarios;
        return caughtUpShare * rebuiltLater / Math.Max(1, scenarios - notCaughtUp);
    }
}
