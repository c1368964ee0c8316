using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// What a <see cref="Lead"/> can be about: lost writes, unrecovered replicas, long write stops and rebuilds. Each is the share of scenarios
/// that have the harm. Unlike a mean time, none grows with the horizon.
/// </summary>
internal static class Harms
{
    /// <summary>If first recoveries hide this share of rebuilds, the answer counts later ones too.</summary>
    private const double _notableLaterShare = 0.01;

    /// <summary>
    /// The worst first. Lost writes are those of the sweep itself, not of its safety test. The last harm is named after the success, but
    /// like the others it counts the failures.
    /// </summary>
    internal static Measure[] In(SweepFindings findings)
    {
        var hasLaterRebuilds = HasLaterRebuilds(findings);
        var rebuilds = hasLaterRebuilds ? StepMeasures.NoRebuild : Measure.CaughtUp;
        return [StepMeasures.Lost, Measure.NotRecovered, StepMeasures.LongStop, rebuilds];
    }

    /// <summary>The share of the sweep's scenarios that have a harm; NaN if it is unknown.</summary>
    internal static double ShareOf(SweepFindings findings, Measure harm, ProtocolVersion version)
    {
        if (harm == StepMeasures.Lost)
        {
            return VersionMeasure.Of(findings, Measure.Lost, version).Value;
        }

        if (harm == StepMeasures.LongStop && findings.Summary.TellsSafety)
        {
            // Stored counts have the time without a primary apart from blocked writes, so they cannot give the sum.
            return findings.FirstTrials.AsSwept(version)[harm];
        }

        if (harm == StepMeasures.LongStop)
        {
            return BlockedLongShare(findings, version);
        }

        if (harm == StepMeasures.NoRebuild)
        {
            var notCaughtUpShare = VersionMeasure.Of(findings, Measure.CaughtUp, version).Value;
            return notCaughtUpShare + RebuiltLaterShare(findings, version);
        }

        return VersionMeasure.Of(findings, harm, version).Value;
    }

    internal static bool HasLaterRebuilds(SweepFindings findings) =>
        findings.Versions.Exists(version => RebuiltLaterShare(findings, version) >= _notableLaterShare);

    private static double BlockedLongShare(SweepFindings findings, ProtocolVersion version)
    {
        var longSlots = findings.TotalsOf(version).BlockedS.Walk().Where(slot => slot.Start >= StepMeasures.LongStopS);
        return (double)longSlots.Sum(slot => slot.Count) / findings.Scenarios;
    }

    /// <summary>The share of scenarios that catch up at first, and have a rebuild later. The first scenarios stand for all.</summary>
    private static double RebuiltLaterShare(SweepFindings findings, ProtocolVersion version)
    {
        var sample = findings.FirstTrials.AsSwept(version);
        var (notCaughtUpInSample, sampled) = sample.CountOf(Measure.CaughtUp);
        var caughtUpInSample = sampled - notCaughtUpInSample;
        var rebuiltLaterInSample = sample.CountOf(StepMeasures.NoRebuild).Count - notCaughtUpInSample;
        var caughtUpShare = (double)findings.TotalsOf(version).CountOf(Fate.CaughtUp) / findings.Scenarios;
        return caughtUpShare * rebuiltLaterInSample / Math.Max(1, caughtUpInSample);
    }
}
