using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>What a report finds out about safety by trying short sequences of faults, under one durability mode.</summary>
internal sealed record SafetyCase
{
    /// <summary>Null if there is an <see cref="Obstacle"/>.</summary>
    internal ShallowCheck? Check { get; init; }

    /// <summary>Why nothing was checked, as the end of a sentence.</summary>
    internal string? Obstacle { get; private init; }

    /// <summary>Null if no version lost a write.</summary>
    internal LossStory? Loss { get; private init; }

    internal static SafetyCase Of(SweepFindings findings)
    {
        var (config, modes) = (findings.Config, VersionMeasure.ModesOf(findings));
        var versions = findings.Versions.FindAll(version => version.Record is null);
        if (versions.Count == 0)
        {
            return new() { Obstacle = "only the program that ran the sweep can simulate it" };
        }

        if (config.ModelVersion != Simulation.ModelVersion)
        {
            return new() { Obstacle = "the sweep was simulated with another model version" };
        }

        var (mode, options, saved) = (ModeAmong(modes), OptionsOf(findings.Extra.Stop), findings.Extra.Saved);
        try
        {
            var check = ShallowCheck.Run(config, versions, mode, options, saved);
            check = check with { BrokenInSample = BrokenIn(findings, check).ToDictionary() };
            var loss = LossStory.Of(check.Result);
            var v15 = ProtocolVersion.V15;
            if (loss is null || (loss.Loser.Version != v15 && check.BrokenInSample.ContainsKey((v15, Promise.Lost))))
            {
                loss = LossStory.Of(check.Result, check.LongerLosses(config, options, saved));
            }

            options.CancellationToken.ThrowIfCancellationRequested();
            return new() { Check = check, Loss = loss };
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // These faults are not the sweep's, so another program's protocol may fail in them. The rest of the report still holds.
            return new() { Obstacle = $"a trial failed: {failure.GetBaseException().Message.TrimEnd('.')}" };
        }
    }

    /// <summary>Simulates what <see cref="Of"/> will most likely ask for, before the sweep has counts.</summary>
    internal static ShallowCheck Prepare(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        List<ProtocolVersion> versions = [.. config.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];
        var mode = ModeAmong([.. config.Durability.Modes.OrderBy(mode => mode == Durability.BestEffort)]);
        return ShallowCheck.Run(config, versions, mode, OptionsOf(stop), saved);
    }

    private static Durability ModeAmong(IReadOnlyList<Durability> modes) =>
        modes.Contains(Durability.SyncQuorum) ? Durability.SyncQuorum : modes[0];

    private static ParallelOptions OptionsOf(CancellationToken stop) =>
        new() { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop };

    /// <summary>The promises that the sweep's own scenarios break, or those of its safety test.</summary>
    private static IEnumerable<((ProtocolVersion, Promise), Kept)> BrokenIn(SweepFindings findings, ShallowCheck check) =>
        from found in check.Result.Versions
        from promise in Promises.In(Promises.OfWrites)
        where VersionMeasure.Of(findings, Measure.Of(promise, isInSafetyTest: !findings.Summary.TellsSafety)!, found.Version).Value > 0
        let needsDisk = check.Keeps(found, promise) != Kept.No && NeedsLostDisk(findings, found.Version, promise)
        select ((found.Version, promise), needsDisk ? Kept.UnlessDiskDies : Kept.No);

    /// <summary>Whether only scenarios that lose a disk break a promise. Counts do not tell, so the first scenarios run again.</summary>
    private static bool NeedsLostDisk(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        var (config, modes) = (findings.SafetyTest?.Config ?? findings.Config, VersionMeasure.ModesOf(findings));
        var trials = new VersionTrials(config, version, findings.Extra.Stop);
        bool BreaksWithAllDisks(int scenario)
        {
            var outcome = trials.Run(scenario).Result;
            var entries = promise == Promise.Lost ? outcome.LostEntries : outcome.LeakedEntries;
            return entries > 0 && modes.Contains(trials.Parameters.Durability) && !trials.LosesDisk;
        }

        var scenarios = WorkBudget.ScenariosOf(config, SafetyTest.MostScenarios, stop: findings.Extra.Stop);
        return SweepTally.CanLoseDisk(config) && !Enumerable.Range(0, scenarios).Any(BreaksWithAllDisks);
    }
}
