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
        var loss = LossStory.Of(check);
        if (LongerPlan(check, loss) is { } longer)
        {
            loss = LossStory.Of(check, Ask(findings.Config, longer, findings.Extra.Saved, findings.Extra.Stop));
        }

        var inPlace = check.Versions.Select(one => InPlaceLoss.Of(findings, one)).OfType<InPlaceLoss>().ToList();
        findings.Extra.Stop.ThrowIfCancellationRequested();
        return new() { Check = check, Loss = loss, InPlaceLosses = inPlace };
    }

    private static Durability ModeAmong(IReadOnlyList<Durability> modes) =>
        modes.Contains(Durability.SyncQuorum) ? Durability.SyncQuorum : modes[0];

    /// <summary>Asks the judge, unless its answer is saved.</summary>
    internal static CheckResult Ask(SweepConfig config, CheckPlan plan, SavedTrials saved, CancellationToken stop)
    {
        void Simulate(BinaryWriter writer)
        {
            var result = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop }).Run();
            stop.ThrowIfCancellationRequested();
            result.Write(writer);
        }

        var versions = string.Join(
            ',', plan.Versions.Select(one => one is Variant ? $"{one.Name} {one.Rules} {Design.Of(one).SettingsKey}" : one.Name));
        return saved.Of(
            "short sequences of faults", config, $"{versions} {config.Shown.Count} {plan.Modes[0]} {plan.Faults}", Simulate,
            reader => CheckResult.Read(reader, plan));
    }

    /// <summary>
    /// For a picture of a loss that only the sample found: four steps that cut or repair links, which is how a stale replica gets promoted.
    /// Null if there is no such loss, or a picture already. Only V1.5's loss replaces that of another version.
    /// </summary>
    private static CheckPlan? LongerPlan(CheckResult check, LossStory? loss)
    {
        var v15 = ProtocolVersion.V15;
        var losers = check.Versions.Where(one => one.BrokenInSample.ContainsKey(Promise.Lost)).Select(one => one.Version).ToList();
        var loser = losers.Contains(v15) ? v15 : losers.FirstOrDefault();
        var isWanted = loss is null || (loser == v15 && loss.Loser.Version != v15);
        if (loser is null || !isWanted || check.Faults < 3)
        {
            return null;
        }

        var plan = check.Plan with { Versions = [loser], Faults = 4, FaultsOnAnyNode = 4, Kinds = StepKinds.Link, Random = 0 };
        return plan with { EndsAt = Promises.Only(Promise.Lost), EndsIfUndecided = true };
    }

    /// <summary>The promises that the sweep's own scenarios break, or those of its safety test.</summary>
    private static Dictionary<Promise, Kept> BrokenIn(SweepFindings findings, VersionResult found)
    {
        Dictionary<Promise, Kept> broken = [];
        foreach (var promise in Promises.In(Promises.OfWrites))
        {
            if (VersionMeasure.Of(findings, Measure.Of(promise, isInSafetyTest: !findings.Summary.TellsSafety)!, found.Version).Value > 0)
            {
                var needsDisk = found.Keeps(promise) != Kept.No && NeedsLostDisk(findings, found.Version, promise);
                broken[promise] = needsDisk ? Kept.UnlessDiskDies : Kept.No;
            }
        }

        return broken;
    }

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
