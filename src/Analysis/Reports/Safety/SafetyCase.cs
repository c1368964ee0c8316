using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The answer of the <see cref="SafetyJudge"/> for a report, together with the harms in the sweep itself.</summary>
internal sealed record SafetyCase
{
    /// <summary>Null if there is an <see cref="Obstacle"/>.</summary>
    internal CheckResult? Check { get; init; }

    /// <summary>Why nothing was checked, as the end of a sentence.</summary>
    internal string? Obstacle { get; private init; }

    /// <summary>Null if no version lost a write.</summary>
    internal LossStory? Loss { get; private init; }

    /// <summary>The versions that lose writes because they rebuild in place.</summary>
    internal IReadOnlyList<InPlaceLoss> InPlaceLosses { get; private init; } = [];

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

        var (saved, stop) = (findings.Extra.Saved, findings.Extra.Stop);
        CheckResult Check(List<ProtocolVersion> some) => Ask(config, CheckPlan.OfReport(config, some, ModeAmong(modes)), saved, stop);
        try
        {
            return WithSample(findings, Check(versions));
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException)
            && versions.Exists(version => !version.IsBuiltIn))
        {
            // A user's protocol may fail on faults that its sweep lacks. If the failure is ours, it happens again without that protocol.
            if (versions.FindAll(version => version.IsBuiltIn) is [_, ..] ours)
            {
                WithSample(findings, Check(ours));
            }

            return new() { Obstacle = $"a trial failed: {failure.GetBaseException().Message.TrimEnd('.')}" };
        }
    }

    /// <summary>Simulates what <see cref="Of"/> will most likely ask for, before the sweep has counts.</summary>
    internal static CheckResult Prepare(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        List<ProtocolVersion> versions = [.. config.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];
        var mode = ModeAmong([.. config.Durability.Modes.OrderBy(mode => mode == Durability.BestEffort)]);
        return Ask(config, CheckPlan.OfReport(config, versions, mode), saved, stop);
    }

    private static SafetyCase WithSample(SweepFindings findings, CheckResult check)
    {
        check = check with { Versions = [.. check.Versions.Select(one => one with { BrokenInSample = BrokenIn(findings, one) })] };
        var shortest = LossStory.FindShortest(check);
        var loss = CommonestLoss(findings, check, shortest?.Loser.Version) ?? shortest;
        var inPlace = check.Versions.Select(one => InPlaceLoss.Of(findings, one)).OfType<InPlaceLoss>().ToList();
        findings.Extra.Stop.ThrowIfCancellationRequested();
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

        var versions = string.Join(
            ',', plan.Versions.Select(one => one is Variant ? $"{one.Name} {one.Rules} {Design.Of(one).SettingsKey}" : one.Name));
        var check = saved.GetOrSimulate(
            "short sequences of faults", config, $"{versions} {config.Shown.Count} {plan.Modes[0]} {plan.Faults}", Simulate);
        return check.ToResult(plan);
    }

    /// <summary>It is V1.5's, or else that of the version with the shortest loss. Null if that loses nothing in the sample.</summary>
    private static LossStory? CommonestLoss(SweepFindings findings, CheckResult check, ProtocolVersion? withShortest)
    {
        var losers = check.Versions.Where(one => one.BrokenInSample.ContainsKey(Promise.Lost)).Select(one => one.Version).ToList();
        var loser = losers.Contains(ProtocolVersion.V15) ? ProtocolVersion.V15 : withShortest ?? losers.LastOrDefault();
        if (loser is null || !losers.Contains(loser))
        {
            return null;
        }

        var (config, stop) = (findings.SafetyTest?.Config ?? findings.Config, findings.Extra.Stop);
        var sample = config.EndingAt(WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, stop: stop));
        return new CommonLoss(sample, loser, check.Plan.Versions, stop).Find(VersionMeasure.ModesOf(findings), findings.Extra.Saved);
    }

    /// <summary>The promises that the sweep's own scenarios break, or those of its safety test.</summary>
    private static Dictionary<Promise, Kept> BrokenIn(SweepFindings findings, VersionResult found)
    {
        Dictionary<Promise, Kept> broken = [];
        foreach (var promise in Promises.In(Promises.OfWrites))
        {
            if (VersionMeasure.Of(findings, Measure.For(promise, isInSafetyTest: !findings.Summary.TellsSafety)!, found.Version).Value > 0)
            {
                var needsDisk = found.Keeps(promise) != Kept.No && NeedsLostDisk(findings, found.Version, promise);
                broken[promise] = needsDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        var withoutPrimary = NoPrimaryInTest(findings, found.Version);
        if (withoutPrimary > Kept.Yes && withoutPrimary > found.Keeps(Promise.NoPrimary))
        {
            broken[Promise.NoPrimary] = withoutPrimary;
        }

        return broken;
    }

    /// <summary>Ending without a primary breaks the promise only if a node could take over, so the known examples run again.</summary>
    private static Kept NoPrimaryInTest(SweepFindings findings, ProtocolVersion version)
    {
        var worst = Kept.Yes;
        foreach (var scenario in VersionMeasure.Tested(findings, version).Failures[RareFailure.NoPrimary].Examples)
        {
            var trials = new VersionTrials(findings.SafetyTest!.Config, version, findings.Extra.Stop);
            var broken = Promises.BrokenIn(in trials.Run(scenario));
            if (Promises.Has(broken, Promise.NoPrimary) && worst != Kept.No)
            {
                worst = trials.LosesDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        return worst;
    }

    /// <summary>Whether only scenarios that lose a disk break a promise. Counts do not tell, so the first scenarios run again.</summary>
    private static bool NeedsLostDisk(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        var (config, modes) = (findings.SafetyTest?.Config ?? findings.Config, VersionMeasure.ModesOf(findings));
        if (!SweepTally.CanLoseDisk(config))
        {
            return false;
        }

        var trials = new VersionTrials(config, version, findings.Extra.Stop);
        bool BreaksWithAllDisks(int scenario)
        {
            trials.Drawn.Draw(scenario);
            if (trials.LosesDisk || !modes.Contains(trials.Parameters.Durability))
            {
                return false;
            }

            ref readonly var outcome = ref trials.RunDrawn().Result;
            return (promise == Promise.Lost ? outcome.LostEntries : outcome.LeakedEntries) > 0;
        }

        var scenarios = findings.SafetyTest?.Config.Count
            ?? WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, stop: findings.Extra.Stop);
        var breaksWithAllDisks = findings.Extra.Saved.GetOrSimulate(
            "losses with every disk intact", config, $"{version.Name} {promise} {scenarios} {string.Join(',', modes)}",
            () => Enumerable.Range(0, (int)scenarios).Any(BreaksWithAllDisks));
        return !breaksWithAllDisks;
    }
}
