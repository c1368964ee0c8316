namespace WalSweep.Analysis.Checking;

/// <summary>Puts a <see cref="Counterexample"/> into words. It simulates the example again, to say what the steps do not show.</summary>
internal static class CounterexampleText
{
    private const int _noNode = -1;

    /// <summary>The steps as a sentence, and for some promises a second one on how the trial ends.</summary>
    public static string Describe(Counterexample example)
    {
        var steps = string.Join("; ", Clauses(example)).Replace('\u00a0', ' ');
        var ending = example.Promise switch
        {
            Promise.NotRecovered => $" {WhyNotRecovered(example)}",
            Promise.NoPrimary => WhyNoPrimary(example),
            Promise.TwoPrimaries => " A replaced primary keeps serving.",
            _ => "",
        };
        return $"{DisplayText.Capital(steps)}.{ending}";
    }

    public static string DescribeStep(Fault step, string node) => step.Kind switch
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

    /// <summary>A clause for each step, and for each promotion between them, since a step may have to follow one closely.</summary>
    private static List<string> Clauses(Counterexample example)
    {
        var version = example.Space.Version;
        var trial = new TrialState();
        version.Start(in example.Space.Parameters, ref trial);

        List<string> clauses = [];
        var lastNamedNode = _noNode;
        foreach (var step in example.Steps)
        {
            var lastClauseS = trial.NowS;
            while (trial is { IsPaused: true, AwaitsFault: false } && trial.NextEventS < step.TimeS)
            {
                var promotions = trial.Result.Promotions;
                PausingTrial.Continue(version, [], Math.BitIncrement(trial.NextEventS), ref trial);
                if (trial.Result.Promotions > promotions)
                {
                    clauses.Add($"node {trial.PrimaryNode} is promoted");
                    lastClauseS = trial.NowS;
                    lastNamedNode = trial.PrimaryNode;
                }
            }

            var when = clauses.Count == 0 ? "" : Delay(lastClauseS, step.TimeS);
            var node = step.Node == lastNamedNode ? "it" : NameIn(in trial, step.Node);
            var copies = step.TimeS > lastClauseS ? CopiesIn(in trial) : "";
            clauses.Add(when + DescribeStep(step, node) + copies);

            // If the clause also names nodes that are being rebuilt, "it" in the next one would be ambiguous.
            lastNamedNode = step.NamesNode && copies.Length == 0 ? step.Node : _noNode;
            PausingTrial.Continue(version, [step], step.TimeS, ref trial);
        }

        return clauses;
    }

    private static string Delay(double fromS, double toS) => toS == fromS ? "at once, " : $"{NumberText.Duration(toS - fromS)} later, ";

    private static string NameIn(in TrialState trial, int node)
    {
        if (node == trial.PrimaryNode)
        {
            return trial.Result.Promotions == 0 ? "the primary" : $"the new primary (node {node})";
        }

        return node == 0 ? "the old primary (node 0)" : $"node {node}";
    }

    /// <summary>A replica that is being rebuilt has no usable data, which the steps alone do not show.</summary>
    private static string CopiesIn(in TrialState trial)
    {
        List<string> nodes = [];
        for (var node = 0; node <= trial.ReplicaCount; node++)
        {
            if (trial.ReplicaOf(node).IsRebuild)
            {
                nodes.Add($"{node}");
            }
        }

        return nodes.Count switch
        {
            0 => "",
            1 => $" while node {nodes[0]} is being rebuilt",
            _ => $" while nodes {DisplayText.Listed(nodes)} are being rebuilt",
        };
    }

    /// <summary>Names the first replica that was given up, which the steps do not show. Empty if none was.</summary>
    private static string WhyNoPrimary(Counterexample example)
    {
        var end = SimulateToEnd(example);
        for (var node = 0; node <= end.ReplicaCount; node++)
        {
            if (end.ReplicaOf(node).State == ReplicaState.Failed)
            {
                var failures = NumberText.Counted((long)example.Space.Parameters.RebuildAttempts, "failed rebuild");
                return $" Node {node} is given up after {failures} (rebuild_attempts), and stops reporting.";
            }
        }

        return "";
    }

    /// <summary>Says where the first replica that is out of sync is stuck.</summary>
    private static string WhyNotRecovered(Counterexample example)
    {
        var end = SimulateToEnd(example);
        bool IsOutOfSync(int node) => end.ReplicaOf(node).State is not (ReplicaState.InSync or ReplicaState.Primary);

        var stuck = Enumerable.Range(0, end.ReplicaCount + 1).First(IsOutOfSync);
        var copies = Enumerable.Range(0, end.ReplicaCount + 1).Count(node => end.ReplicaOf(node).State == ReplicaState.Rebuilding);
        var writeBytesPerS = example.Space.Parameters.SharedBytesPerS;
        var linkBytesPerS = example.Space.Parameters.RebuildRateBytesPerS;
        return end.ReplicaOf(stuck) switch
        {
            { State: ReplicaState.Failed } => $"Node {stuck} is given up after its last rebuild.",
            { State: ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild } => $"The replay to node {stuck} never catches up.",
            { State: ReplicaState.Rebuilding } when writeBytesPerS >= linkBytesPerS =>
                $"Node {stuck} can never be rebuilt, because writes of {NumberText.Bytes(writeBytesPerS)}/s "
                + $"take the whole rebuild_rate of {NumberText.Bytes(linkBytesPerS)}/s.",
            { State: ReplicaState.Rebuilding } when copies * writeBytesPerS >= linkBytesPerS =>
                $"Node {stuck} can never be rebuilt, because writes of {NumberText.Bytes(writeBytesPerS)}/s to each of {copies} "
                + $"copies take the whole rebuild_rate of {NumberText.Bytes(linkBytesPerS)}/s.",
            { State: ReplicaState.Rebuilding } => $"The copy to node {stuck} takes over ten years.",
            { RefusedAtS: >= 0 } => $"Node {stuck} needs a rebuild, which is refused.",
            _ => $"Node {stuck} stays out of sync.",
        };
    }

    private static TrialState SimulateToEnd(Counterexample example)
    {
        var end = new TrialState();
        Simulation.Run(example.Space.Version, new Scenario(in example.Space.Parameters, example.Timeline), ref end);
        return end;
    }
}
