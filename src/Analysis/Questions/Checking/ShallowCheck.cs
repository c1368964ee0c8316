using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// The check that a report can afford: every sequence of two steps, those of three that spare the replicas, and some random ones. It also
/// tells which promises break only if a disk is lost, because a reader weighs those differently.
/// </summary>
internal sealed record ShallowCheck(CheckResult Result)
{
    /// <summary>Where a usual trial takes more events than these, there is time for fewer steps.</summary>
    private const int _eventsForThreeSteps = 1_000, _eventsForTwoSteps = 4_000;

    /// <summary>Beyond these, the random sequences are fewer in proportion.</summary>
    private const int _eventsForAllRandom = 50;

    public Durability Mode => Result.Plan.Modes[0];

    /// <summary>What random scenarios broke. They are longer than these sequences, and so can break more.</summary>
    public IReadOnlyList<(ProtocolVersion Version, Promise Promise)> BrokenInSample { get; init; } = [];

    public static CheckPlan PlanOf(SweepConfig config, IReadOnlyList<ProtocolVersion> versions, Durability mode)
    {
        static double EventsIn(SequenceSpace space) =>
            Simulation.Run(space.Version, new(in space.Parameters, space.TimelineOf([new(space.StartS, FaultKind.DiskLoss, 0)]))).Events;
        var plan = new CheckPlan(versions, [mode], new(config, versions, isAsLocked: true)) { FaultsOnAnyNode = 2 };
        var events = versions.SelectMany(version => plan.Clusters.Select(cluster => plan.SpaceOf(version, mode, cluster)))
            .Average(EventsIn);
        plan = plan with { Random = (long)(RandomSearch.FewestOf(plan) * Math.Min(1, _eventsForAllRandom / events)) };
        return plan with { Faults = events <= _eventsForThreeSteps ? 3 : events <= _eventsForTwoSteps ? 2 : 1 };
    }

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static ShallowCheck Run(
        SweepConfig config, IReadOnlyList<ProtocolVersion> versions, Durability mode, ParallelOptions options, SavedTrials? saved = null) =>
        new(Search(config, PlanOf(config, versions, mode) with { WantsExamplesWithoutLostDisk = true }, options, saved));

    /// <summary>Carries out a plan that <see cref="PlanOf"/> began, unless its result is saved.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static CheckResult Search(SweepConfig config, CheckPlan plan, ParallelOptions options, SavedTrials? saved)
    {
        void Simulate(BinaryWriter writer)
        {
            var result = new CheckSearch(plan, options).Run();
            options.CancellationToken.ThrowIfCancellationRequested();
            result.Write(writer);
        }

        var versions = string.Join(',', plan.Versions.Select(version => version.Name));
        return (saved ?? new()).Of(
            "short sequences of faults", config, $"{versions} {config.Shown.Count} {plan.Modes[0]} {plan.Faults} {plan.EndsAt}", Simulate,
            reader => CheckResult.Read(reader, plan));
    }

    public bool BreaksAny(VersionResult found) =>
        found.Broken != 0 || BrokenInSample.Any(one => one.Version == found.Version);

    /// <summary>
    /// For a picture of a loss that only the sample found: four steps that cut or repair links, which is how a stale replica gets promoted.
    /// </summary>
    public CheckResult LongerLosses(SweepConfig config, ParallelOptions options, SavedTrials? saved = null)
    {
        var losing = BrokenInSample.Where(one => one.Promise == Promise.Lost && Result.Faults == 3).Select(one => one.Version);
        var plan = Result.Plan with { Faults = 4, FaultsOnAnyNode = 4, Kinds = StepKinds.Link, EndsAt = Promises.Only(Promise.Lost) };
        plan = plan with { Random = 0, EndsIfUndecided = true };
        return Search(config, plan with { Versions = [.. losing.OrderBy(one => one != ProtocolVersion.V15).Take(1)] }, options, saved);
    }

    /// <summary>The shortest sequence that breaks a promise. It loses a disk only if all of them do. Null if none breaks it.</summary>
    public static Counterexample? ExampleOf(VersionResult found, Promise promise) =>
        found.ShortestWithoutLostDisk[(int)promise] ?? found.Shortest[(int)promise];
}
