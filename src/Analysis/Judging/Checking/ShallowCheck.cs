using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Checking;

/// <summary>Whether a version keeps a promise.</summary>
internal enum Kept
{
    Undecided,
    Yes,
    UnlessDiskDies,
    No,
}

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

    /// <summary>Random sequences for a loss that needs a lost disk. Among all faults, V2's shows once in tens of thousands.</summary>
    private const int _mostForLostDisks = 16_384;

    public Durability Mode => Result.Plan.Modes[0];

    /// <summary>What the sweep's scenarios broke. They are longer than these sequences, and so can break more.</summary>
    public Dictionary<(ProtocolVersion Version, Promise Promise), Kept> BrokenInSample { get; init; } = [];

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
        SweepConfig config, IReadOnlyList<ProtocolVersion> versions, Durability mode, ParallelOptions options, SavedTrials? saved = null)
    {
        var plan = PlanOf(config, versions, mode) with { WantsExamplesWithoutLostDisk = true };
        var result = Search(config, plan, options, saved);
        var narrow = plan with
        {
            Versions = [.. result.Versions.Where(found => !Promises.Has(found.Broken, Promise.Lost)).Select(found => found.Version)],
            Faults = 0,
            Random = Math.Min(8 * plan.Random!.Value, _mostForLostDisks),
            Kinds = StepKinds.Link | StepKinds.Slow,
            EndsWithLostDisk = true,
            EndsAt = Promises.Only(Promise.Lost),
            WantsExamplesWithoutLostDisk = false,
        };
        var losses = Search(config, narrow, options, saved).Counterexamples.Concat(result.Counterexamples)
            .Where(one => one.Promise == Promise.Lost).ToList();

        // Every version meets the faults that harm another, so that none looks safer by luck.
        Counterexample? LossOf(ProtocolVersion version) => losses.Where(_ => narrow.Versions.Contains(version))
            .Select(one => one with { Version = version, Space = plan.SpaceOf(version, mode, one.Cluster) })
            .FirstOrDefault(one => new Scenario(in one.Space.Parameters, one.Timeline).Validate().Count == 0
                && Promises.Has(one.Space.BrokenBy(one.Steps), Promise.Lost));
        VersionResult WithLoss(VersionResult found) => LossOf(found.Version) is { } loss
            ? found with { Shortest = [.. found.Shortest.Select((example, promise) => promise == (int)Promise.Lost ? loss : example)] }
            : found;
        return new(result with { Versions = [.. result.Versions.Select(WithLoss)] });
    }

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

    /// <summary>Null for a version that was not checked.</summary>
    public VersionResult? ResultOf(ProtocolVersion version) => Result.Versions.FirstOrDefault(found => found.Version == version);

    public Kept Keeps(VersionResult found, Promise promise) => ExampleOf(found, promise) switch
    {
        _ when BrokenInSample.TryGetValue((found.Version, promise), out var kept) => kept,
        null => found.IsUndecided ? Kept.Undecided : Kept.Yes,
        var example => example.LosesDisk ? Kept.UnlessDiskDies : Kept.No,
    };

    public bool BreaksAny(VersionResult found) => Promises.InOrder.Any(promise => Keeps(found, promise) is Kept.No or Kept.UnlessDiskDies);

    /// <summary>
    /// For a picture of a loss that only the sample found: four steps that cut or repair links, which is how a stale replica gets promoted.
    /// </summary>
    public CheckResult LongerLosses(SweepConfig config, ParallelOptions options, SavedTrials? saved = null)
    {
        var losing = BrokenInSample.Keys.Where(one => one.Promise == Promise.Lost && Result.Faults == 3).Select(one => one.Version);
        var plan = Result.Plan with { Faults = 4, FaultsOnAnyNode = 4, Kinds = StepKinds.Link, EndsAt = Promises.Only(Promise.Lost) };
        plan = plan with { Random = 0, EndsIfUndecided = true };
        return Search(config, plan with { Versions = [.. losing.OrderBy(one => one != ProtocolVersion.V15).Take(1)] }, options, saved);
    }

    /// <summary>The shortest sequence that breaks a promise. It loses a disk only if all of them do. Null if none breaks it.</summary>
    public static Counterexample? ExampleOf(VersionResult found, Promise promise) =>
        found.ShortestWithoutLostDisk[(int)promise] ?? found.Shortest[(int)promise];
}
