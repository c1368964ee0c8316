using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Tries the first scenarios of a config's sweep, with its own weather. The other searches try far fewer clusters, so they can miss a
/// flaw that needs a rare one.
/// </summary>
internal sealed class SweepSearch(CheckPlan plan, SweepConfig sweep, ParallelOptions options)
{
    /// <summary>The budget for each version and mode: about a second of CPU time.</summary>
    private const long _mostEvents = WorkBudget.Events / 5;

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public void Run(IReadOnlyList<VersionSearch> subjects) => InParallel.For(subjects.Count, options, index => Search(subjects[index]));

    private static StepKinds KindsIn(ReadOnlySpan<Fault> faults)
    {
        StepKinds kinds = 0;
        foreach (var fault in faults)
        {
            kinds |= KindOf(fault.Kind);
        }

        return kinds;
    }

    /// <summary>The end of a fault has no kind. Nor has a base that is newer than it claims, so --kinds cannot leave that out.</summary>
    private static StepKinds KindOf(FaultKind fault) => fault switch
    {
        FaultKind.LinkDown => StepKinds.Link,
        FaultKind.Crash => StepKinds.Crash,
        FaultKind.IsolationStart => StepKinds.Isolation,
        FaultKind.ControlPlaneDown => StepKinds.Control,
        FaultKind.DiskLoss => StepKinds.Disk,
        FaultKind.WriteRate => StepKinds.Burst,
        FaultKind.SpikeStart => StepKinds.Slow,
        FaultKind.PayloadLoss => StepKinds.Payload,
        _ => 0,
    };

    /// <summary>Simulates the drawn scenario, adds its events, and returns what <see cref="Promises.BrokenIn"/> says of it.</summary>
    private static int Simulate(VersionTrials trials, ref long events)
    {
        ref readonly var trial = ref trials.RunDrawn();
        events += trial.Result.Events;
        return Promises.BrokenIn(in trial);
    }

    private void Search(VersionSearch subject)
    {
        var version = subject.Result.Version;
        var mode = subject.Result.Mode;
        var trials = new VersionTrials(sweep, version, options.CancellationToken);
        var mayLiftHorizon = sweep.Specs.For(version)[RecoveryParameters.Horizon] is AutoSpec;
        var counts = default(SequenceCounts);
        var wanted = subject.Wanted & Promises.All;
        var events = 0L;
        for (var scenario = 0; scenario < WorkBudget.Scenarios && events < _mostEvents && wanted != 0; scenario++)
        {
            var drawn = trials.Drawn.Draw(scenario);
            if (!Allows(drawn.Faults))
            {
                continue;
            }

            subject.SweepKinds |= KindsIn(drawn.Faults);
            drawn.Parameters.Durability = mode;
            var judged = Simulate(trials, ref events);
            counts.Add(judged);

            // More time can only show that a replica never recovers. If it does recover, the sweep has still counted it as stranded.
            var needsMoreTime = (judged & Promises.OutOfTime) != 0 && Promises.Has(wanted, Promise.NotRecovered);
            if (needsMoreTime && mayLiftHorizon)
            {
                drawn.Parameters.HorizonS = RecoveryParameters.Horizon.Max;
                judged = Simulate(trials, ref events);
            }

            var newlyBroken = judged & wanted;
            if (newlyBroken != 0)
            {
                AddExamples(subject, newlyBroken, scenario, drawn);
            }

            wanted &= ~judged;
        }

        subject.SweepCounts = counts;
    }

    /// <summary>Shrinks a scenario to an example for each of a set of promises.</summary>
    private void AddExamples(VersionSearch subject, int broken, long scenario, ScenarioBuffer drawn)
    {
        var version = subject.Result.Version;
        foreach (var promise in Promises.In(broken))
        {
            var space = new SequenceSpace(version.Base, in drawn.Parameters, plan.Kinds, plan.LostDisks);
            var cluster = ClusterOf(scenario, version, in drawn.Parameters);
            var example = new Counterexample(version, promise, cluster, space, [.. drawn.Faults]);
            subject.Add((int)promise, example.Shrunk());
        }
    }

    /// <summary>Whether a scenario has faults, and only those that the plan asks for.</summary>
    private bool Allows(ReadOnlySpan<Fault> faults) =>
        faults.Length > 0 && plan.Kinds.HasFlag(KindsIn(faults)) && OpenFaults.After(faults).LostDisks <= plan.LostDisksInSweep;

    /// <summary>A scenario's cluster. What "auto" derives from its faults is fixed, because an example has fewer of them.</summary>
    private CheckCluster ClusterOf(long scenario, ProtocolVersion version, in ScenarioParameters simulated)
    {
        var drawn = new ScenarioBuffer(sweep.CreateSource()).Draw(scenario);
        var cluster = Example.FromScenario(new Scenario(in drawn.Parameters, []), sweep.Specs)
            .With(VolumeParameters.InflightEntries, simulated.InflightEntries)
            .With(RecoveryParameters.Horizon, Math.Min(simulated.HorizonS, RecoveryParameters.Horizon.Max));
        if (version is Variant variant)
        {
            cluster = cluster with { Variants = [Example.Fixed(variant, simulated, sweep.Specs)] };
        }

        return new(0, cluster) { Draw = CheckCluster.FirstDrawOfSweep + scenario };
    }
}
