using WalSweep.Sweep.Scenarios;

namespace WalSweep.Analysis.Checking;

/// <summary>The end of a check's output: which sequences it tried, and on which clusters.</summary>
internal static class CoverageText
{
    private static readonly (StepKinds Kind, string Words)[] _kinds =
    [
        (StepKinds.Link, "a cut link"), (StepKinds.Crash, "a crash"), (StepKinds.Isolation, "a node cut off from the control plane"),
        (StepKinds.Control, "an outage of the control plane"), (StepKinds.Disk, "a lost disk"),
    ];

    private static readonly (StepKinds Kind, string Words)[] _randomKinds =
        [(StepKinds.Burst, "bursts"), (StepKinds.Slow, "slow nodes"), (StepKinds.Payload, "lost payloads")];

    /// <summary>The items of the list "What was tried".</summary>
    public static IEnumerable<(string Name, string Text)> Tried(CheckResult result)
    {
        var randomSequences = result.Versions.Sum(version => version.RandomCounts.Sequences);
        var plan = randomSequences > 0 ? result.Plan : result.Plan with { Random = 0 };
        var faults = ExhaustiveFaults(plan);
        if (faults.Count > 0)
        {
            var hasRestarts = (plan.Kinds & (StepKinds.Crash | StepKinds.Disk)) != 0;
            var restarts = hasRestarts ? " A node restarts at its old address or a new one." : "";
            yield return ("  steps",
                $"Every sequence of up to {result.Faults}. A step starts or ends a fault: {string.Join(", ", faults)}.{restarts}");
            yield return ("  times",
                "The first step comes after about 1 s. Each later one comes at once, halfway through each state that follows, just before "
                + "a promotion, after the last change of state, or once an absent replica's WAL is gone.");
        }

        if (randomSequences > 0)
        {
            yield return ("  random", RandomText(result, randomSequences));
        }

        if (!result.IsInterrupted && plan.LostDiskPlan() is { Random: { } lostDiskSequences })
        {
            yield return ("  lost disk",
                $"A version that has lost no write gets up to {NumberText.Count(lostDiskSequences)} more random sequences. "
                + "In each, the first primary loses its disk.");
        }

        if (!result.IsInterrupted && plan.SetbackPlan() is { Random: { } setbacks })
        {
            var unreached = plan.ClusterSpace.CountersBeyondReach.Select(counter => $" Your {counter.Key} is too large to use up.");
            yield return ("  counters",
                $"Up to {NumberText.Count(setbacks)} more sequences repeat one fault, at most {Setbacks.MostRepeats} times, to use up "
                + $"rebuild_attempts or max_sessions.{string.Concat(unreached)}");
        }

        var scenarios = result.Versions.Max(version => version.SweepCounts.Sequences);
        if (scenarios > 0)
        {
            yield return ("  sweep", $"Up to {NumberText.Count(scenarios)} of the config's first scenarios, with its own weather.");
        }

        var untried = UntriedFaults(plan, result.Versions);
        if (untried.Count > 0)
        {
            var hint = plan.ClusterSpace.HasPayloadsOutsideWal ? "" : " If you store payloads outside the WAL, set extent_fraction.";
            yield return ("  not tried", $"{DisplayText.Capital(DisplayText.Listed(untried))}.{hint}");
        }

        yield return ("  the end",
            "Everything is repaired once a failover has had time to happen, and the trial runs to its end. Then a primary must serve "
            + "if one node has every acknowledged write, and the replicas must recover if a primary serves.");
    }

    /// <summary>
    /// A table of the parameters in which the clusters differ, and a sentence on those that they share. The clusters of the sweep's
    /// scenarios are left out.
    /// </summary>
    public static List<string> Clusters(CheckResult result, int tableWidth, int proseWidth)
    {
        var clusters = result.Clusters.Where(cluster => cluster.SweepScenario is null).ToList();
        var set = ScriptParameters.All.Where(parameter => clusters.Exists(cluster => cluster.Scenario.Values.ContainsKey(parameter)));
        var differing = set.Where(parameter => ValuesIn(clusters, parameter).Distinct().Count() > 1).ToList();

        List<string> lines = [];
        if (differing.Count > 0)
        {
            string[] headings = ["cluster", .. clusters.Select(cluster => $"{cluster.Number}")];
            var rows = differing.ConvertAll(parameter => (string[])[parameter.Key, .. ValuesIn(clusters, parameter)]);
            bool[] isNumber = [false, .. clusters.Select(_ => true)];
            lines.AddRange(new TerminalLayout(headings, rows, isNumber).Lines(tableWidth));
        }

        var shared = set.Prepend(VolumeParameters.Replicas).Except(differing);
        var settings = shared.Select(parameter => $"{parameter.Key} = {ValuesIn(clusters, parameter)[0]}");
        var where = clusters.Count == 1 ? "In cluster 1" : "In all clusters";
        var text = $"{where}: {string.Join(", ", settings)}. Other parameters have their defaults.";
        if (result.Plan.Versions.Any(version => version is Variant { Settings.Count: > 0 }))
        {
            text += " A variant has its own settings.";
        }

        lines.AddRange(TerminalLayout.Wrap(text, proseWidth));
        return lines;
    }

    /// <summary>The kinds of fault that the exhaustive search tries, in words.</summary>
    private static List<string> ExhaustiveFaults(CheckPlan plan)
    {
        var tried = _kinds.Where(fault => plan.TriedKinds.HasFlag(fault.Kind));
        return [.. tried.Select(fault => fault.Kind == StepKinds.Disk ? $"{fault.Words} (at most {plan.LostDisks})" : fault.Words)];
    }

    private static string RandomText(CheckResult result, long sequences)
    {
        var text = $"{NumberText.Counted(sequences, "sequence")} of up to {RandomSequences.MostSteps} steps, "
            + "at random times on random clusters.";
        var furtherFaults = _randomKinds.Where(fault => result.Plan.TriedKinds.HasFlag(fault.Kind)).Select(fault => fault.Words).ToList();
        if (furtherFaults.Count > 0)
        {
            text += $" They include {DisplayText.Listed(furtherFaults)}.";
        }

        var undecided = result.Versions.Sum(version => version.RandomCounts.Undecided);
        if (undecided > 0)
        {
            text += $" The counts leave out {NumberText.Count(undecided)} that hit event_budget or horizon.";
        }

        return text + " An example on a random cluster is short, but may not be the shortest.";
    }

    /// <summary>The kinds of fault that neither the sequences nor the sweep's scenarios had, in words.</summary>
    private static List<string> UntriedFaults(CheckPlan plan, IReadOnlyList<VersionResult> versions)
    {
        var tried = plan.TriedKinds;
        foreach (var version in versions)
        {
            tried |= version.SweepKinds;
        }

        return [.. _kinds.Concat(_randomKinds).Where(fault => !tried.HasFlag(fault.Kind)).Select(fault => fault.Words)];
    }

    private static List<string> ValuesIn(List<CheckCluster> clusters, ParameterDefinition parameter) => clusters.ConvertAll(cluster =>
    {
        var resolved = cluster.Scenario.Resolve();
        return Units.Format(parameter.Field!.Value.Get(ref resolved), parameter.Unit);
    });
}
