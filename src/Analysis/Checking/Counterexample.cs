using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence of steps after which a version breaks a promise on a cluster.</summary>
internal sealed record Counterexample(ProtocolVersion Version, Promise Promise, CheckCluster Cluster, SequenceSpace Space, Fault[] Steps)
{
    /// <summary>The steps, and then the repairs.</summary>
    public Fault[] Timeline => Space.TimelineOf(Steps);

    /// <summary>The name of its files.</summary>
    public static string NameOf(ProtocolVersion version, Promise promise) => $"{version.Name}-{Spelling.Of(promise)}";

    /// <summary>The steps as a sentence.</summary>
    public string Text()
    {
        var (text, trial, named) = (new StringBuilder(), new TrialState(), "");
        Space.Version.Start(in Space.Parameters, ref trial);
        foreach (var (index, step) in Steps.Index())
        {
            PausingTrial.Continue(Space.Version, [], step.TimeS, ref trial);
            var gapS = index == 0 ? 0 : step.TimeS - Steps[index - 1].TimeS;
            var node = step.NamesNode ? NameIn(in trial, step.Node) : "";
            text.Append(index == 0 ? "" : gapS == 0 ? "; at once, " : $"; {NumberText.Duration(gapS)} later, ");
            var copies = gapS > 0 ? CopiesIn(in trial) : "";
            text.Append(TextOf(step, node == named ? "it" : node)).Append(copies);
            named = copies.Length > 0 ? "" : node;
            PausingTrial.Continue(Space.Version, [step], step.TimeS, ref trial);
        }

        return $"{DisplayText.Capital(text.ToString().Replace('\u00a0', ' '))}.";
    }

    /// <summary>A scenario file that expects the promise to be broken.</summary>
    public byte[] ToJson()
    {
        var outcome = Simulation.Run(Space.Version, new Scenario(in Space.Parameters, Timeline));
        var (what, expected) = Promise switch
        {
            Promise.Lost => ("Acknowledged writes are lost", new JsonObject { ["lost_entries"] = "> 0" }),
            Promise.CameBack => ("Discarded writes come back", new() { ["leaked_entries"] = "> 0" }),
            Promise.NoPrimary => ("No primary ever serves", new() { ["ended"] = Spelling.Of(outcome.Ended), ["lost_entries"] = 0 }),
            _ => ("A replica never recovers", new() { ["ended"] = Spelling.Of(outcome.Ended) }),
        };
        var scenario = Cluster.Scenario with
        {
            Durability = Space.Parameters.Durability,
            Variants = Cluster.Scenario.Variants.FindAll(Version.Equals),
        };
        var note = $"Under {Version.Label}: {Text()} Then everything is repaired.";
        var title = $"{what} after {NumberText.Counted(Steps.Length, "fault")}";
        return scenario.ToJson(title, new() { [Version.Name] = expected }, Timeline, note);
    }

    private static string NameIn(in TrialState trial, int node)
    {
        if (node == trial.PrimaryNode)
        {
            return trial.Result.Promotions == 0 ? "the primary" : $"the new primary (node {node})";
        }

        return node == 0 ? "the old primary (node 0)" : $"node {node}";
    }

    private static string TextOf(Fault step, string node) => step.Kind switch
    {
        FaultKind.LinkDown => $"{node} loses its link",
        FaultKind.LinkUp => $"{node} gets its link back",
        FaultKind.Crash => $"{node} crashes",
        FaultKind.RestartSameAddress => $"{node} restarts",
        FaultKind.RestartNewAddress => $"{node} restarts at a new address",
        FaultKind.DiskLoss => $"{node} loses its disk",
        FaultKind.IsolationStart => $"{node} is cut off from the control plane",
        FaultKind.IsolationEnd => $"{node} reaches the control plane again",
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
