using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence of steps after which a version breaks a promise on a cluster.</summary>
internal sealed record Counterexample(ProtocolVersion Version, Promise Promise, CheckCluster Cluster, SequenceSpace Space, Fault[] Steps)
{
    /// <summary>The steps, and then the repairs.</summary>
    public Fault[] Timeline => Space.TimelineOf(Steps);

    public bool LosesDisk => Steps.Any(step => step.Kind == FaultKind.DiskLoss);

    /// <summary>If so, a shorter sequence may break the promise too.</summary>
    public bool IsRandom => Cluster.Draw is not null;

    private bool WritesTakeWholeLink => Space.Parameters.SharedBytesPerS >= Space.Parameters.RebuildRateBytesPerS;

    /// <summary>The same flaw on the same cluster, with fewer steps and rounder times.</summary>
    public Counterexample Shrunk()
    {
        var steps = NewShrinker().Shrink(keepsParameters: true).Timeline;

        // The final repairs end a fault anyway, so its own end may not be needed.
        for (var index = steps.Length - 1; index > 0; index--)
        {
            Fault[] fewer = [.. steps[..index], .. steps[(index + 1)..]];
            steps = IsBrokenBy(fewer) ? fewer : steps;
        }

        return steps.Length <= Steps.Length && IsBrokenBy(steps) ? this with { Steps = steps } : this;
    }

    /// <summary>Only the faults that the flaw needs. This is far quicker than <see cref="Shrunk"/>.</summary>
    public Example WithFewestFaults() => NewShrinker().DropFaults();

    /// <summary>The same steps at the same times, under another version; null if they do no such harm there.</summary>
    public Counterexample? Repeated(ProtocolVersion version, CheckCluster cluster, SequenceSpace space)
    {
        var isValid = new Scenario(in space.Parameters, space.TimelineOf(Steps)).Validate().Count == 0;
        return isValid && Promises.Has(space.BrokenBy(Steps), Promise) ? new(version, Promise, cluster, space, Steps) : null;
    }

    /// <summary>The name of its files.</summary>
    public static string NameOf(ProtocolVersion version, Promise promise) => $"{version.Name}-{Spelling.Of(promise)}";

    /// <summary>The steps as a sentence. It names the promotions between them, since a step may have to follow one closely.</summary>
    public string Text()
    {
        var (parts, trial, named) = (new List<string>(), new TrialState(), -1);
        Space.Version.Start(in Space.Parameters, ref trial);
        foreach (var step in Steps)
        {
            var sinceS = trial.NowS;
            while (trial is { IsPaused: true, AwaitsFault: false } && trial.NextEventS < step.TimeS)
            {
                var promotions = trial.Result.Promotions;
                PausingTrial.Continue(Space.Version, [], Math.BitIncrement(trial.NextEventS), ref trial);
                if (trial.Result.Promotions > promotions)
                {
                    parts.Add($"node {trial.PrimaryNode} is promoted");
                    (sinceS, named) = (trial.NowS, trial.PrimaryNode);
                }
            }

            var when = parts.Count == 0 ? "" : step.TimeS == sinceS ? "at once, " : $"{NumberText.Duration(step.TimeS - sinceS)} later, ";
            var copies = step.TimeS > sinceS ? CopiesIn(in trial) : "";
            parts.Add(when + TextOf(step, step.Node == named ? "it" : NameIn(in trial, step.Node)) + copies);
            named = step.NamesNode && copies.Length == 0 ? step.Node : -1;
            PausingTrial.Continue(Space.Version, [step], step.TimeS, ref trial);
        }

        var end = Promise switch
        {
            Promise.NotRecovered => $" {WhyNotRecovered()}",
            Promise.NoPrimary => WhyNoPrimary(),
            Promise.TwoPrimaries => " A replaced primary keeps serving.",
            _ => "",
        };
        return $"{DisplayText.Capital(string.Join("; ", parts).Replace('\u00a0', ' '))}.{end}";
    }

    /// <summary>A scenario file that expects the promise to be broken.</summary>
    public byte[] ToJson()
    {
        var outcome = Simulation.Run(Space.Version, new Scenario(in Space.Parameters, Timeline));
        var (what, expected) = Promise switch
        {
            Promise.Lost => ("Acknowledged writes are lost", new JsonObject { ["lost_entries"] = "> 0" }),
            Promise.CameBack => ("Discarded writes come back", new() { ["leaked_entries"] = "> 0" }),
            Promise.TwoPrimaries => ("Two primaries serve at once", new() { ["promotions"] = "> 0" }),
            Promise.NoPrimary =>
                ("The volume is left without a primary", new() { ["ended"] = Spelling.Of(outcome.Ended), ["lost_entries"] = 0 }),
            _ => ("A replica never recovers", new() { ["ended"] = Spelling.Of(outcome.Ended) }),
        };
        var scenario = Cluster.Scenario with
        {
            Durability = Space.Parameters.Durability,
            Variants = Cluster.Scenario.Variants.FindAll(Version.Equals),
        };
        if (Array.Exists(Steps, step => step.Kind == FaultKind.WriteRate))
        {
            // In a file, "auto" would follow the burst.
            scenario = scenario.With(VolumeParameters.InflightEntries, Space.Parameters.InflightEntries);
        }

        var note = $"Under {Version.Label}: {Text()} Then everything is repaired.";
        var title = $"{what} after {NumberText.Counted(Steps.Length, "step")}";

        // Faults after the horizon never happen, and a scenario file may not have any.
        var timeline = Array.FindAll(Timeline, fault => fault.TimeS < Space.Parameters.HorizonS);
        return scenario.ToJson(title, new() { [Version.Name] = expected }, timeline, note);
    }

    private Shrinker NewShrinker()
    {
        var start = Cluster.Scenario with { Episodes = Episode.Of(Timeline, Space.Parameters.WriteRatePerS) };
        return new(start, example => IsBrokenBy(example.Timeline));
    }

    /// <summary>The steps must also be valid, end every fault, and keep to the kinds that were asked for.</summary>
    private bool IsBrokenBy(Fault[] steps)
    {
        bool IsAllowed(Episode episode) => episode.Start.Kind switch
        {
            FaultKind.PayloadLoss => true,
            _ when episode.End is null => false,
            FaultKind.LinkDown => Space.Kinds.HasFlag(StepKinds.Link),
            FaultKind.Crash => Space.Kinds.HasFlag(StepKinds.Crash),
            _ => true,
        };
        return steps.Length > 0 && Space.TimelineOf(steps) is var timeline
            && Episode.Of(timeline, Space.Parameters.WriteRatePerS).TrueForAll(IsAllowed)
            && new Scenario(in Space.Parameters, timeline).Validate().Count == 0 && Promises.Has(Space.BrokenBy(steps), Promise);
    }

    /// <summary>The steps do not show that a replica was given up. Empty if none was.</summary>
    private string WhyNoPrimary()
    {
        var end = new TrialState();
        Simulation.Run(Space.Version, new Scenario(in Space.Parameters, Timeline), ref end);
        var failures = NumberText.Counted((long)Space.Parameters.RebuildAttempts, "failed rebuild");
        return Enumerable.Range(0, end.ReplicaCount + 1).Where(node => end.ReplicaOf(node).State == ReplicaState.Failed)
            .Select(node => $" Node {node} is given up after {failures} (rebuild_attempts), and stops reporting.").FirstOrDefault("");
    }

    private string WhyNotRecovered()
    {
        var end = new TrialState();
        Simulation.Run(Space.Version, new Scenario(in Space.Parameters, Timeline), ref end);
        var node = Enumerable.Range(0, end.ReplicaCount + 1)
            .First(one => end.ReplicaOf(one).State is not (ReplicaState.InSync or ReplicaState.Primary));
        return end.ReplicaOf(node) switch
        {
            { State: ReplicaState.Failed } => $"Node {node} is given up after its last rebuild.",
            { State: ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild } => $"The replay to node {node} never catches up.",
            { State: ReplicaState.Rebuilding } when WritesTakeWholeLink =>
                $"Node {node} can never be rebuilt, because the writes take all of rebuild_rate.",
            { State: ReplicaState.Rebuilding } => $"The copy to node {node} takes over ten years.",
            { RefusedAtS: >= 0 } => $"Node {node} needs a rebuild, which is refused.",
            _ => $"Node {node} stays out of sync.",
        };
    }

    private static string NameIn(in TrialState trial, int node)
    {
        if (node == trial.PrimaryNode)
        {
            return trial.Result.Promotions == 0 ? "the primary" : $"the new primary (node {node})";
        }

        return node == 0 ? "the old primary (node 0)" : $"node {node}";
    }

    public static string TextOf(Fault step, string node) => step.Kind switch
    {
        FaultKind.LinkDown => $"{node} loses its link",
        FaultKind.LinkUp => $"{node} gets its link back",
        FaultKind.Crash => $"{node} crashes",
        FaultKind.RestartSameAddress => $"{node} restarts",
        FaultKind.RestartNewAddress => $"{node} restarts at a new address",
        FaultKind.DiskLoss => $"{node} loses its disk",
        FaultKind.IsolationStart => $"{node} is cut off from the control plane",
        FaultKind.IsolationEnd => $"{node} reaches the control plane again",
        FaultKind.WriteRate => $"clients write {NumberText.Rate(step.Value)}",
        FaultKind.SlowStart => $"{node} slows down to {NumberText.Rate(step.Value)}",
        FaultKind.SpikeStart => $"{node} gets {NumberText.Duration(step.Value)} more latency",
        FaultKind.SlowEnd or FaultKind.SpikeEnd => $"{node} is fast again",
        FaultKind.PayloadLoss => "old payloads are lost",
        FaultKind.BaseNewerStart => "the base for rebuilds becomes newer than it claims",
        FaultKind.BaseNewerEnd => "the base for rebuilds is as it claims again",
        FaultKind.ControlPlaneDown => "the control plane goes down",
        _ => "the control plane comes back",
    };

    /// <summary>A replica that is being rebuilt has no usable data, which the steps alone do not show.</summary>
    private static string CopiesIn(in TrialState trial)
    {
        List<string> nodes = [];
        for (var node = 0; node <= trial.ReplicaCount; node++)
        {
            nodes.AddRange(trial.ReplicaOf(node).IsRebuild ? [$"{node}"] : []);
        }

        return nodes.Count switch
        {
            0 => "",
            1 => $" while node {nodes[0]} is being rebuilt",
            _ => $" while nodes {DisplayText.Listed(nodes)} are being rebuilt",
        };
    }
}
