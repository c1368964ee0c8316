using System.Text.Json.Nodes;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence of steps after which a version breaks a promise on a cluster.</summary>
internal sealed record Counterexample(ProtocolVersion Version, Promise Promise, CheckCluster Cluster, SequenceSpace Space, Fault[] Steps)
{
    /// <summary>The steps, and then the repairs.</summary>
    public Fault[] Timeline => Space.TimelineOf(Steps);

    public bool LosesDisk => Steps.Any(step => step.Kind == FaultKind.DiskLoss);

    /// <summary>Whether its cluster was drawn. If so, a shorter sequence may break the promise too.</summary>
    public bool IsRandom => Cluster.Draw is not null;

    /// <summary>The same flaw on the same cluster, with fewer steps and rounder times.</summary>
    public Counterexample Shrunk(bool keepsKinds = false)
    {
        var steps = NewShrinker(keepsKinds).Shrink(keepsParameters: true).Timeline;

        // The final repairs end a fault anyway, so its own end may not be needed.
        for (var index = steps.Length - 1; index > 0; index--)
        {
            Fault[] fewer = [.. steps[..index], .. steps[(index + 1)..]];
            var isStillBroken = IsBrokenBy(fewer);
            if (isStillBroken)
            {
                steps = fewer;
            }
        }

        if (steps.Length > Steps.Length)
        {
            return this;
        }

        var isBroken = IsBrokenBy(steps);
        return isBroken ? this with { Steps = steps } : this;
    }

    /// <summary>Only the faults that the flaw needs. This is far quicker than <see cref="Shrunk"/>.</summary>
    public Example WithFewestFaults() => NewShrinker(keepsKinds: true).DropFaults();

    /// <summary>The same steps at the same times, under another version; null if they do no such harm there.</summary>
    public Counterexample? Repeated(ProtocolVersion version, CheckCluster cluster, SequenceSpace space) =>
        IsBrokenIn(space, Steps) ? new(version, Promise, cluster, space, Steps) : null;

    public static string NameOf(ProtocolVersion version, Promise promise) => $"{version.Name}-{Spelling.Of(promise)}";

    public string Text() => CounterexampleText.Describe(this);

    /// <summary>A scenario file that expects the promise to be broken.</summary>
    public byte[] ToJson()
    {
        var outcome = Simulation.Run(Space.Version, new Scenario(in Space.Parameters, Timeline));
        var (harm, expected) = Promise switch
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
        var title = $"{harm} after {NumberText.Counted(Steps.Length, "step")}";

        // Faults after the horizon never happen, and a scenario file may not have any.
        var timeline = Array.FindAll(Timeline, fault => fault.TimeS < Space.Parameters.HorizonS);
        return scenario.ToJson(title, new() { [Version.Name] = expected }, timeline, note);
    }

    private Shrinker NewShrinker(bool keepsKinds)
    {
        var start = Cluster.Scenario with { Episodes = Episode.Pair(Timeline, Space.Parameters.WriteRatePerS) };
        return new(start, example => IsBrokenBy(example.Timeline)) { KeepsKinds = keepsKinds };
    }

    /// <summary>Simulates other steps, if they are valid and allowed, and says whether they break the promise.</summary>
    private bool IsBrokenBy(Fault[] steps)
    {
        if (steps.Length == 0)
        {
            return false;
        }

        var episodes = Episode.Pair(Space.TimelineOf(steps), Space.Parameters.WriteRatePerS);
        return episodes.TrueForAll(IsAllowed) && IsBrokenIn(Space, steps);
    }

    private bool IsBrokenIn(SequenceSpace space, Fault[] steps)
    {
        var scenario = new Scenario(in space.Parameters, space.TimelineOf(steps));
        return scenario.Validate().Count == 0 && Promises.Has(space.BrokenBy(steps), Promise);
    }

    /// <summary>Every fault but a lost payload must end. Shrinking must not turn one into a kind that was not asked for.</summary>
    private bool IsAllowed(Episode episode) => episode.Start.Kind switch
    {
        FaultKind.PayloadLoss => true,
        _ when episode.End is null => false,
        FaultKind.LinkDown => Space.Kinds.HasFlag(StepKinds.Link),
        FaultKind.Crash => Space.Kinds.HasFlag(StepKinds.Crash),
        _ => true,
    };
}
