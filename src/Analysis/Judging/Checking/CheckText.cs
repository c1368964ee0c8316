using WalSweep.Analysis.Text;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>A check's result in words: a table for each mode, and then what was tried.</summary>
internal static class CheckText
{
    /// <summary>Below this, a column is too narrow for a sentence, and the table becomes a list.</summary>
    private const int _narrowestColumn = 20;

    private const int _widestColumn = 40, _widestProse = 120;

    private static readonly (StepKinds Kind, string Words)[] _kinds =
    [
        (StepKinds.Link, "a cut link"), (StepKinds.Crash, "a crash"), (StepKinds.Isolation, "a node cut off from the control plane"),
        (StepKinds.Control, "an outage of the control plane"), (StepKinds.Disk, "a lost disk"),
    ];

    private static readonly (StepKinds Kind, string Words)[] _randomKinds =
        [(StepKinds.Burst, "bursts"), (StepKinds.Slow, "slow nodes"), (StepKinds.Payload, "lost payloads")];

    public static string Wording(Promise promise) => promise switch
    {
        Promise.Lost => "No acknowledged write is lost",
        Promise.CameBack => "No discarded write comes back",
        Promise.TwoPrimaries => "Only one primary serves",
        Promise.NoPrimary => "A primary serves again",
        _ => "Every replica recovers",
    };

    /// <summary>What follows "can".</summary>
    public static string Harm(Promise promise) => promise switch
    {
        Promise.Lost => "lose acknowledged writes",
        Promise.CameBack => "bring discarded writes back",
        Promise.TwoPrimaries => "have two primaries at once",
        Promise.NoPrimary => "be left without a primary",
        _ => "leave a replica unrecovered",
    };

    public static string Cell(VersionResult found, Promise promise)
    {
        if (found.Shortest[(int)promise] is { } example)
        {
            return $"BROKEN on {NameOf(example.Cluster)}. {Finding(example)}";
        }

        if (!found.IsUndecided && found.IsUndecidedInSweep(promise))
        {
            var scenarios = NumberText.Counted(found.SweepCounts.Sequences, "scenario");
            return $"undecided in {NumberText.Count(found.SweepCounts.Undecided)} of {scenarios} of the sweep";
        }

        var all = found.Counts.Sequences + found.RandomCounts.Sequences;
        return found.IsUndecided
            ? $"undecided in {NumberText.Count(all - found.Decided)} of {NumberText.Counted(all, "sequence")}"
                + (found.Decided > 0 ? "; holds in the others" : "")
            : $"holds in {(found.Decided == all ? "all " : "")}{NumberText.Counted(found.Decided, "sequence")}";
    }

    /// <summary>An example's steps, and the setting that fixes it, if any.</summary>
    public static string Finding(Counterexample example) => example.Text() + SettingFix.Of(example) switch
    {
        null => "",
        var fix when example.Promise == Promise.NotRecovered => $" With {fix.Setting}, it recovers, but writes may slow without limit.",
        var fix => $" With {fix.Setting}, these steps lose no write{(fix.LeavesNoPrimary ? ", but leave no primary" : "")}.",
    };

    /// <summary>The results of one mode in a sentence.</summary>
    public static string Verdict(IReadOnlyList<VersionResult> versions)
    {
        const string All = "all five promises in these trials";
        List<string> keeping = [.. versions.Where(found => found.KeepsAll).Select(found => found.Version.Label)];
        var breaking = versions.Count(found => found.Broken != 0);
        var only = breaking > 0 && breaking + keeping.Count == versions.Count ? "only " : "";
        var answer = versions.Count switch
        {
            > 1 when keeping.Count == versions.Count => $"every version keeps {All}",
            _ when keeping.Count > 0 => $"{only}{DisplayText.Listed(keeping)} {(keeping.Count == 1 ? "keeps" : "keep")} {All}",
            1 when breaking == 1 => $"{versions[0].Version.Label} breaks a promise",
            _ when breaking == versions.Count => "every version breaks a promise",
            _ => "no version is shown to keep all five promises",
        };
        return $"Under {Spelling.Of(versions[0].Mode)}, {answer}.";
    }

    public static IEnumerable<string> Lines(CheckResult result, int width)
    {
        IEnumerable<string> Prose(string text) => TerminalLayout.Wrap(text, Math.Min(width, _widestProse));
        List<string> lines = [];
        foreach (var ofMode in result.Versions.GroupBy(found => found.Mode))
        {
            var excuse = ofMode.Key == Durability.BestEffort
                ? " This mode acknowledges a write before any replica has it, so the mode itself allows losses."
                : "";
            lines.AddRange([.. Prose(Verdict([.. ofMode]) + excuse), "", .. Table([.. ofMode], width)]);
        }

        foreach (var note in Undecided(result).Concat(EarlierRules(result.Plan)))
        {
            lines.AddRange([.. Prose(note), ""]);
        }

        lines.AddRange(["What was tried:", .. TerminalLayout.List(Tried(result), Math.Min(width, _widestProse)), ""]);
        var made = result.Clusters.Where(cluster => cluster.SweepScenario is null).ToList();
        lines.AddRange([.. Clusters(result.Plan with { Clusters = made }, width), ""]);
        lines.AddRange(Prose(
            "\"Holds\" covers only these sequences and clusters. A real store must also meet the model's assumptions: see "
            + "\"What your implementation must also do\" in docs/versions.md."));
        return lines;
    }

    private static string NameOf(CheckCluster cluster) => cluster switch
    {
        { SweepScenario: { } scenario } => $"the cluster of scenario {scenario}",
        { Draw: not null } => $"random cluster {cluster.Number}",
        _ => $"cluster {cluster.Number}",
    };

    private static IEnumerable<string> EarlierRules(CheckPlan plan) => plan.Versions
        .Where(version => version.Equals(Variant.V2Amended) && version.Rules == Variant.V2Amended.AsInRelease7().Rules)
        .Select(version => $"This {version.Label} has the four rules of Release 7. It lacks rebuild_retries.");

    private static IEnumerable<string> Undecided(CheckResult result)
    {
        var undecided = result.Versions.Where(one => one.IsUndecided).SelectMany(one => new[] { one.Counts, one.RandomCounts }).ToList();
        undecided.AddRange(
            from found in result.Versions
            where found.Keeps(Promise.NotRecovered) == Kept.Undecided
            select found.SweepCounts);
        if (undecided.Sum(counts => counts.OutOfEvents) is > 0 and var outOfEvents)
        {
            yield return $"Undecided trials that ran out of events or of the 64 terms: {NumberText.Count(outOfEvents)}. "
                + "Try --set parameters.event_budget=1M";
        }

        if (undecided.Sum(counts => counts.OutOfTime) is > 0 and var outOfTime)
        {
            yield return $"Undecided trials that reached the horizon: {NumberText.Count(outOfTime)}. Try --set parameters.horizon=3650d";
        }
    }

    /// <summary>Ends with an empty line.</summary>
    private static IEnumerable<string> Table(List<VersionResult> versions, int width)
    {
        const int Gaps = 3 * Promises.Count;
        var promises = Promises.InOrder;
        var columnWidth = Math.Min(_widestColumn, (width - versions.Max(found => found.Version.Label.Length) - Gaps) / Promises.Count);
        if (columnWidth < _narrowestColumn)
        {
            return versions.SelectMany(found => (IEnumerable<string>)
            [
                found.Version.Label,
                .. promises.SelectMany(promise => TerminalLayout.Wrap($"  {Wording(promise)}: {Cell(found, promise)}", width, "  ")),
                "",
            ]);
        }

        IEnumerable<string[]> Row(string first, Func<Promise, string> cell)
        {
            List<string>[] cells = [[first], .. promises.Select(promise => TerminalLayout.Wrap(cell(promise), columnWidth))];
            return Enumerable.Range(0, cells.Max(lines => lines.Count) + 1)
                .Select(line => (string[])[.. cells.Select(lines => lines.ElementAtOrDefault(line) ?? "")]);
        }

        var rows = Row("", Wording).Concat(versions.SelectMany(found => Row(found.Version.Label, promise => Cell(found, promise))));
        return new TerminalLayout([], [.. rows], new bool[Promises.Count + 1]).Lines(int.MaxValue);
    }

    private static IEnumerable<(string Name, string Text)> Tried(CheckResult result)
    {
        var plan = result.Versions.Any(found => found.RandomCounts.Sequences > 0) ? result.Plan : result.Plan with { Random = 0 };
        var kinds = _kinds.Where(one => plan.TriedKinds.HasFlag(one.Kind))
            .Select(one => one.Kind == StepKinds.Disk ? $"{one.Words} (at most {plan.LostDisks})" : one.Words).ToList();
        var restarts = (plan.Kinds & (StepKinds.Crash | StepKinds.Disk)) != 0 ? " A node restarts at its old address or a new one." : "";
        if (kinds.Count > 0)
        {
            yield return ("  steps",
                $"Every sequence of up to {result.Faults}. A step starts or ends a fault: {string.Join(", ", kinds)}.{restarts}");
            yield return ("  times",
                "The first step comes after about 1 s. Each later one comes at once, halfway through each state that follows, just before "
                + "a promotion, after the last change of state, or once an absent replica's WAL is gone.");
        }

        if (result.Versions.Sum(found => found.RandomCounts.Sequences) is > 0 and var random)
        {
            var more = _randomKinds.Where(one => plan.TriedKinds.HasFlag(one.Kind)).Select(one => one.Words).ToList();
            var cut = result.Versions.Sum(found => found.RandomCounts.Undecided);
            yield return ("  random",
                $"{NumberText.Counted(random, "sequence")} of up to {RandomSequences.MostSteps} steps, at random times on random "
                + $"clusters.{(more.Count > 0 ? $" They include {DisplayText.Listed(more)}." : "")} "
                + (cut > 0 ? $"The counts leave out {NumberText.Count(cut)} that hit event_budget or horizon. " : "")
                + "An example on a random cluster is short, but may not be the shortest.");
        }

        if (!result.IsInterrupted && plan.LostDiskPlan() is { Random: { } most })
        {
            yield return ("  lost disk",
                $"A version that has lost no write gets up to {NumberText.Count(most)} more random sequences. In each, the first primary "
                + "loses its disk.");
        }

        if (!result.IsInterrupted && plan.SetbackPlan() is { Random: { } setbacks })
        {
            var unreached = plan.ClusterSpace.CountersBeyondReach.Select(counter => $" Your {counter.Key} is too large to use up.");
            yield return ("  counters",
                $"Up to {NumberText.Count(setbacks)} more sequences repeat one fault, at most {Setbacks.MostRepeats} times, to use up "
                + $"rebuild_attempts or max_sessions.{string.Concat(unreached)}");
        }

        var scenarios = result.Versions.Max(found => found.SweepCounts.Sequences);
        if (scenarios > 0)
        {
            yield return ("  sweep", $"Up to {NumberText.Count(scenarios)} of the config's first scenarios, with its own weather.");
        }

        var tried = result.Versions.Aggregate(plan.TriedKinds, (some, found) => some | found.SweepKinds);
        var untried = _kinds.Concat(_randomKinds).Where(one => !tried.HasFlag(one.Kind)).ToList();
        if (untried.Count > 0)
        {
            var hint = plan.ClusterSpace.HasPayloadsOutsideWal ? "" : " If you store payloads outside the WAL, set extent_fraction.";
            yield return ("  not tried", $"{DisplayText.Capital(DisplayText.Listed(untried.Select(one => one.Words)))}.{hint}");
        }

        yield return ("  the end",
            "Everything is repaired once a failover has had time to happen, and the trial runs to its end. Then a primary must serve "
            + "if one node has every acknowledged write, and the replicas must recover if a primary serves.");
    }

    /// <summary>The parameters in which the clusters differ, and those that are not the defaults.</summary>
    private static IEnumerable<string> Clusters(CheckPlan plan, int width)
    {
        string[] ValuesOf(ParameterDefinition parameter) =>
        [
            .. plan.Clusters.Select(cluster => cluster.Scenario.Resolve())
                .Select(resolved => Units.Format(parameter.Field!.Value.Get(ref resolved), parameter.Unit)),
        ];
        var set = ScriptParameters.All.Where(one => plan.Clusters.Any(cluster => cluster.Scenario.Values.ContainsKey(one)))
            .ToLookup(one => ValuesOf(one).Distinct().Count() > 1);
        var table = new TerminalLayout(
            ["cluster", .. plan.Clusters.Select(cluster => $"{cluster.Number}")],
            [.. set[true].Select(one => (string[])[one.Key, .. ValuesOf(one)])],
            [false, .. plan.Clusters.Select(_ => true)]);
        var shared = set[false].Prepend(VolumeParameters.Replicas).Except(set[true]).Select(one => $"{one.Key} = {ValuesOf(one)[0]}");
        var own = plan.Versions.Any(version => version is Variant { Settings.Count: > 0 }) ? " A variant has its own settings." : "";
        var where = plan.Clusters.Count == 1 ? "In cluster 1" : "In all clusters";
        var rest = $"{where}: {string.Join(", ", shared)}. Other parameters have their defaults.";
        return [.. set[true].Any() ? table.Lines(width) : [], .. TerminalLayout.Wrap(rest + own, Math.Min(width, _widestProse))];
    }
}
