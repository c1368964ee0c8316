using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Searches for faults that break each version's promises, and explains the losses in the sweep and its safety test.</summary>
internal sealed class SafetyStudy(SweepFindings findings, ExperimentRunner runner)
{
    private const int _mostLossesRetried = 100;

    /// <summary>The sweep or its safety test: the one in which primaries fail.</summary>
    private readonly SweepConfig _failing = findings.SafetyTest?.Config ?? findings.Config;

    private readonly IReadOnlyList<Durability> _modes = VersionMeasure.ModesOf(findings);

    internal SafetyCase Run()
    {
        var config = findings.Config;
        var versions = findings.Versions.FindAll(version => version.Record is null);
        if (versions.Count == 0)
        {
            return new SafetyCase { Obstacle = "only the program that ran the sweep can simulate it" }.WithKnownLosses(config);
        }

        if (config.ModelVersion != Simulation.ModelVersion)
        {
            return new SafetyCase { Obstacle = "the sweep was simulated with another model version" }.WithKnownLosses(config);
        }

        var (saved, stop) = (runner.Saved, runner.Stop);
        CheckResult Check(List<ProtocolVersion> some) => Ask(config, CheckPlan.OfReport(config, some, ModeAmong(_modes)), saved, stop);
        try
        {
            return WithSample(Check(versions)).WithKnownLosses(config);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException)
            && versions.Exists(version => !version.IsBuiltIn))
        {
            // A user's protocol may fail on faults that its sweep lacks. If the failure is ours, it happens again without that protocol.
            if (versions.FindAll(version => version.IsBuiltIn) is [_, ..] ours)
            {
                WithSample(Check(ours));
            }

            var failed = new SafetyCase { Obstacle = $"a trial failed: {failure.GetBaseException().Message.TrimEnd('.')}" };
            return failed.WithKnownLosses(config.With([.. config.Shown.Where(version => version.IsBuiltIn)]));
        }
    }

    /// <summary>Simulates what <see cref="Run"/> will most likely ask for, before the sweep has counts.</summary>
    internal static CheckResult Prepare(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        List<ProtocolVersion> versions = [.. config.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];
        var mode = ModeAmong([.. config.Durability.Modes.OrderBy(mode => mode == Durability.BestEffort)]);
        return Ask(config, CheckPlan.OfReport(config, versions, mode), saved, stop);
    }

    private SafetyCase WithSample(CheckResult check)
    {
        check = check with { Versions = [.. check.Versions.Select(one => one with { BrokenInSample = BrokenIn(one) })] };
        var shortest = LossStory.FindShortest(check);
        var loss = CommonestLoss(check, shortest?.Loser.Version) ?? shortest;
        var inPlace = check.Versions.Select(RetryBesideOldData).OfType<InPlaceLoss>().ToList();
        runner.Stop.ThrowIfCancellationRequested();
        return new() { Check = check, Loss = loss, InPlaceLosses = inPlace };
    }

    private static Durability ModeAmong(IReadOnlyList<Durability> modes) =>
        modes.Contains(Durability.SyncQuorum) ? Durability.SyncQuorum : modes[0];

    /// <summary>Asks the judge, unless its answer is saved.</summary>
    internal static CheckResult Ask(SweepConfig config, CheckPlan plan, SavedTrials saved, CancellationToken stop)
    {
        SavedCheck Simulate()
        {
            var result = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop }).Run();
            stop.ThrowIfCancellationRequested();
            return SavedCheck.From(result);
        }

        var key = new SavedKey(Study.SequencesOfFaults, config, Scenarios: 0, plan.Versions)
        { Options = [config.Shown.Count, plan.Modes[0], plan.Faults] };
        return saved.GetOrSimulate(key, Simulate).ToResult(plan);
    }

    /// <summary>Of V1.5, or else of the version with the shortest counterexample. Null if that loses nothing in the sample.</summary>
    private LossStory? CommonestLoss(CheckResult check, ProtocolVersion? withShortest)
    {
        var losers = check.Versions.Where(one => one.BrokenInSample.ContainsKey(Promise.Lost)).Select(one => one.Version).ToList();
        var loser = losers.Contains(ProtocolVersion.V15) ? ProtocolVersion.V15 : withShortest ?? losers.LastOrDefault();
        if (loser is null || !losers.Contains(loser))
        {
            return null;
        }

        return new CommonLoss(findings.Failovers, loser, check.Plan.Versions, runner).Find(_modes);
    }

    /// <summary>The promises that the sweep's own scenarios break, or those of its safety test.</summary>
    private Dictionary<Promise, Kept> BrokenIn(VersionResult found)
    {
        Dictionary<Promise, Kept> broken = [];
        foreach (var promise in Promises.In(Promises.OfWrites))
        {
            if (VersionMeasure.Of(findings, Measure.For(promise, isInSafetyTest: !findings.Summary.TellsSafety)!, found.Version).Value > 0)
            {
                var needsDisk = found.Keeps(promise) != Kept.No && NeedsLostDisk(found.Version, promise);
                broken[promise] = needsDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        var withoutPrimary = NoPrimaryInTest(found.Version);
        if (withoutPrimary > Kept.Yes && withoutPrimary > found.Keeps(Promise.NoPrimary))
        {
            broken[Promise.NoPrimary] = withoutPrimary;
        }

        return broken;
    }

    /// <summary>Ending without a primary breaks the promise only if a node could take over, so the known examples run again.</summary>
    private Kept NoPrimaryInTest(ProtocolVersion version)
    {
        var worst = Kept.Yes;
        foreach (var scenario in VersionMeasure.Tested(findings, version).Failures[RareFailure.NoPrimary].Examples)
        {
            var trials = new VersionTrials(findings.SafetyTest!.Config, version, runner.Stop);
            var broken = Promises.BrokenIn(in trials.Run(scenario));
            if (Promises.Has(broken, Promise.NoPrimary) && worst != Kept.No)
            {
                worst = trials.LosesDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        return worst;
    }

    /// <summary>Whether only scenarios that lose a disk break a promise. Counts do not tell, so the first scenarios run again.</summary>
    private bool NeedsLostDisk(ProtocolVersion version, Promise promise)
    {
        if (!SweepTally.CanLoseDisk(_failing))
        {
            return false;
        }

        var scenarios = findings.Failovers.Count;
        var key = new SavedKey(Study.LossesWithAllDisks, _failing, scenarios, version) { Options = [promise, .. _modes] };
        return !runner.Saved.GetOrSimulate(key, () => ScenariosThatBreak(promise, version, scenarios, losesDisk: false).Any());
    }

    /// <summary>Null if keeping the old data removes no loss.</summary>
    private InPlaceLoss? RetryBesideOldData(VersionResult found)
    {
        var (version, example) = (found.Version, found.Shortest[(int)Promise.Lost]);
        bool IsRemoved(ScenarioBuffer loss) =>
            SettingFix.Keeps(SettingFix.RebuildBeside.BrokenIn(version.Base, loss.Parameters, loss.Faults), Promises.Only(Promise.Lost));
        List<bool> removed = example is { LosesDisk: true } ? [SettingFix.Find(example) is not null] : [];
        if (found.BrokenInSample.ContainsKey(Promise.Lost) && SweepTally.CanLoseDisk(_failing))
        {
            var key = new SavedKey(Study.RebuildsBesideOldData, _failing, findings.Failovers.Count, version)
            { Options = [removed.Count, .. _modes] };
            var losses = ScenariosThatBreak(Promise.Lost, version, key.Scenarios, losesDisk: true).Take(_mostLossesRetried - removed.Count);
            removed.AddRange(runner.Saved.GetOrSimulate(key, losses.Select(IsRemoved).ToArray));
        }

        return removed.Contains(true) ? new(version, removed.Count, removed.Count(isRemoved => isRemoved)) : null;
    }

    /// <summary>The first scenarios that lose or bring back writes, either with a dead disk or without. The buffer is reused.</summary>
    private IEnumerable<ScenarioBuffer> ScenariosThatBreak(Promise promise, ProtocolVersion version, long scenarios, bool losesDisk)
    {
        double HarmIn(in Outcome outcome) => promise == Promise.Lost ? outcome.LostEntries : outcome.LeakedEntries;
        var trials = new VersionTrials(_failing, version, runner.Stop);
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            trials.Drawn.Draw(scenario);
            if (trials.LosesDisk == losesDisk && _modes.Contains(trials.Parameters.Durability) && HarmIn(trials.RunDrawn().Result) > 0)
            {
                yield return trials.Drawn;
            }
        }
    }
}
