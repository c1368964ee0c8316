using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Searches for faults that break each version's promises, and explains the losses in the sweep and its safety test.</summary>
internal sealed record SafetyStudy(SweepFindings Findings) : IStudy<SafetyCase>
{
    public SafetyCase Run(Lab lab)
    {
        var config = Findings.Config;
        var versions = Findings.Versions.FindAll(version => version.Record is null);
        if (versions.Count == 0)
        {
            return new SafetyCase { Obstacle = "only the program that ran the sweep can simulate it" }.WithKnownLosses(config);
        }

        if (config.ModelVersion != Simulation.ModelVersion)
        {
            return new SafetyCase { Obstacle = "the sweep was simulated with another model version" }.WithKnownLosses(config);
        }

        var mode = SequenceStudy.ModeAmong(VersionMeasure.ModesOf(Findings));
        SafetyCase Check(List<ProtocolVersion> some) =>
            new SampledLosses(Findings, lab).AddTo(lab.Get(new SequenceStudy(config, some, mode)));
        try
        {
            return Check(versions).WithKnownLosses(config);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException)
            && versions.Exists(version => !version.IsBuiltIn))
        {
            // A user's protocol may fail on faults that its sweep lacks. If the failure is ours, it happens again without that protocol.
            if (versions.FindAll(version => version.IsBuiltIn) is [_, ..] ours)
            {
                Check(ours);
            }

            var failed = new SafetyCase { Obstacle = $"a trial failed: {failure.GetBaseException().Message.TrimEnd('.')}" };
            return failed.WithKnownLosses(config.With([.. config.Protocols.Where(version => version.IsBuiltIn)]));
        }
    }
}

internal static class SafetyFindings
{
    extension(SweepFindings findings)
    {
        internal SafetyCase Safety => findings.Get(new SafetyStudy(findings));

        /// <summary>For a version that this program cannot check, only a harm in the sweep itself decides.</summary>
        internal Kept Keeps(ProtocolVersion version, Promise promise)
        {
            if (findings.Safety.Check?.ResultOf(version) is { } found)
            {
                return found.Keeps(promise);
            }

            var isHarmed = Promises.Has(Promises.OfWrites, promise)
                && VersionMeasure.Of(findings, Measure.For(promise)!, version).Value > 0;
            return isHarmed ? Kept.No : Kept.Undecided;
        }

        /// <summary>Whether a version is known to lose writes, although no search could tell if it needs a dead disk for that.</summary>
        internal bool HasOnlyKnownLoss(ProtocolVersion version) =>
            findings.Keeps(version, Promise.Lost) == Kept.Undecided && findings.Safety.KnownLossesOf(version).Count > 0;
    }
}
