namespace WalSweep.Analysis.Checking;

/// <summary>A check's result in words: a table for each mode, and then what was tried.</summary>
internal static class CheckText
{
    /// <summary>Below this, a column is too narrow for a sentence, and the table becomes a list.</summary>
    private const int _narrowestColumn = 20;

    private const int _widestColumn = 40, _widestProse = 120;

    public static string Wording(Promise promise) => promise switch
    {
        Promise.Lost => "No acknowledged write is lost",
        Promise.CameBack => "No discarded write comes back",
        Promise.TwoPrimaries => "Only one primary serves",
        Promise.NoPrimary => "A primary serves again",
        _ => "Every replica recovers",
    };

    /// <summary>A broken promise in words that follow "can".</summary>
    public static string Harm(Promise promise) => promise switch
    {
        Promise.Lost => "lose acknowledged writes",
        Promise.CameBack => "bring discarded writes back",
        Promise.TwoPrimaries => "have two primaries at once",
        Promise.NoPrimary => "be left without a primary",
        _ => "leave a replica unrecovered",
    };

    public static string Can(ProtocolVersion version, Promise broken) => $"{version.Label} can {Harm(broken)}.";

    /// <summary>The gravest promise that each version has broken. A promise is known to hold only at the end of the search.</summary>
    public static IEnumerable<string> VerdictsSoFar(IReadOnlyList<VersionResult> results)
    {
        var hasSeveralModes = results.DistinctBy(result => result.Mode).Count() > 1;
        foreach (var result in results.Where(result => result.Broken != 0))
        {
            var verdict = Can(result.Version, Promises.In(result.Broken).First());
            var namesMode = hasSeveralModes || result.Mode == Durability.BestEffort;
            yield return namesMode ? $"Under {Spelling.Of(result.Mode)}, {verdict}" : verdict;
        }
    }

    public static string Cell(VersionResult result, Promise promise)
    {
        if (result.Shortest[(int)promise] is { } example)
        {
            return $"BROKEN on {NameOf(example.Cluster)}. {Finding(example)}";
        }

        var sequences = result.Counts.Sequences + result.RandomCounts.Sequences;
        if (result.IsUndecided)
        {
            var others = result.Decided > 0 ? "; holds in the others" : "";
            return $"undecided in {NumberText.Count(sequences - result.Decided)} of {NumberText.Counted(sequences, "sequence")}{others}";
        }

        if (result.IsUndecidedInSweep(promise))
        {
            var scenarios = NumberText.Counted(result.SweepCounts.Sequences, "scenario");
            return $"undecided in {NumberText.Count(result.SweepCounts.Undecided)} of {scenarios} of the sweep";
        }

        var decided = NumberText.Counted(result.Decided, "sequence");
        return result.Decided == sequences ? $"holds in all {decided}" : $"holds in {decided}";
    }

    /// <summary>An example's steps, and the setting that fixes it, if any.</summary>
    public static string Finding(Counterexample example)
    {
        var steps = example.Text();
        var fix = SettingFix.Find(example);
        if (fix is null)
        {
            return steps;
        }

        if (example.Promise == Promise.NotRecovered)
        {
            return $"{steps} With {fix.Setting}, it recovers, but writes may slow without limit.";
        }

        var price = fix.LeavesNoPrimary ? ", but leave no primary" : "";
        return $"{steps} With {fix.Setting}, these steps lose no write{price}.";
    }

    /// <summary>The results of one mode in a sentence.</summary>
    public static string Verdict(IReadOnlyList<VersionResult> versions) =>
        $"Under {Spelling.Of(versions[0].Mode)}, {WhoKeepsAll(versions)}.";

    public static IEnumerable<string> Lines(CheckResult result, int width)
    {
        var proseWidth = Math.Min(width, _widestProse);
        List<string> lines = [];

        void AddBlock(IEnumerable<string> block)
        {
            lines.AddRange(block);
            lines.Add("");
        }

        foreach (var ofMode in result.Versions.GroupBy(version => version.Mode))
        {
            var versions = ofMode.ToList();
            var verdict = Verdict(versions);
            if (ofMode.Key == Durability.BestEffort)
            {
                verdict += " This mode acknowledges a write before any replica has it, so the mode itself allows losses.";
            }

            AddBlock(TerminalLayout.Wrap(verdict, proseWidth));
            lines.AddRange(Table(versions, width));
        }

        foreach (var note in UndecidedNotes(result).Concat(EarlierRulesNotes(result.Plan)))
        {
            AddBlock(TerminalLayout.Wrap(note, proseWidth));
        }

        lines.Add("What was tried:");
        AddBlock(TerminalLayout.List(CoverageText.Tried(result), proseWidth));
        AddBlock(CoverageText.Clusters(result, width, proseWidth));

        const string Caveat = "\"Holds\" covers only these sequences and clusters. A real store must also cope with lost and delayed "
            + "messages: follow the rules in docs/protocol.md.";
        lines.AddRange(TerminalLayout.Wrap(Caveat, proseWidth));
        return lines;
    }

    private static string WhoKeepsAll(IReadOnlyList<VersionResult> versions)
    {
        const string AllPromises = "all five promises in these trials";
        var keeping = versions.Where(result => result.KeepsAll).Select(result => result.Version.Label).ToList();
        var breaking = versions.Count(result => result.Broken != 0);
        if (versions.Count > 1 && keeping.Count == versions.Count)
        {
            return $"every version keeps {AllPromises}";
        }

        if (keeping.Count > 0)
        {
            var allOthersBreak = breaking > 0 && breaking + keeping.Count == versions.Count;
            var only = allOthersBreak ? "only " : "";
            var keeps = keeping.Count == 1 ? "keeps" : "keep";
            return $"{only}{DisplayText.Listed(keeping)} {keeps} {AllPromises}";
        }

        if (breaking < versions.Count)
        {
            return "no version is shown to keep all five promises";
        }

        var labels = DisplayText.Listed(versions.Select(result => result.Version.Label));
        return versions.Count == 1 ? $"{labels} breaks a promise" : $"{labels} each break a promise";
    }

    private static string NameOf(CheckCluster cluster) => cluster switch
    {
        { SweepScenario: { } scenario } => $"the cluster of scenario {scenario}",
        { Draw: not null } => $"random cluster {cluster.Number}",
        _ => $"cluster {cluster.Number}",
    };

    private static IEnumerable<string> EarlierRulesNotes(CheckPlan plan) => plan.Versions
        .Where(version => version.Equals(Variant.V2Amended) && version.Rules == Variant.V2AmendedWithFourRules.Rules)
        .Select(version => $"This {version.Label} has the four rules of Release 7. It lacks rebuild_retries.");

    /// <summary>Says which limits left promises undecided, and how to lift them.</summary>
    private static IEnumerable<string> UndecidedNotes(CheckResult result)
    {
        var counts = default(SequenceCounts);
        foreach (var version in result.Versions)
        {
            if (version.IsUndecided)
            {
                counts.Add(version.Counts);
                counts.Add(version.RandomCounts);
            }

            if (version.Keeps(Promise.NotRecovered) == Kept.Undecided)
            {
                counts.Add(version.SweepCounts);
            }
        }

        if (counts.OutOfEvents > 0)
        {
            yield return $"Undecided trials that ran out of events or of the 64 terms: {NumberText.Count(counts.OutOfEvents)}. "
                + "Try --set parameters.event_budget=1M";
        }

        if (counts.OutOfTime > 0)
        {
            yield return $"Undecided trials that reached the horizon: {NumberText.Count(counts.OutOfTime)}. "
                + "Try --set parameters.horizon=3650d";
        }
    }

    /// <summary>A row for each version, and a column for each promise. The table ends with an empty line.</summary>
    private static IEnumerable<string> Table(List<VersionResult> versions, int width)
    {
        const int GapsWidth = 3 * Promises.Count;
        var labelWidth = versions.Max(result => result.Version.Label.Length);
        var columnWidth = Math.Min(_widestColumn, (width - labelWidth - GapsWidth) / Promises.Count);
        if (columnWidth < _narrowestColumn)
        {
            return TableAsList(versions, width);
        }

        var rows = WrappedRow("", Wording, columnWidth);
        foreach (var result in versions)
        {
            rows.AddRange(WrappedRow(result.Version.Label, promise => Cell(result, promise), columnWidth));
        }

        return new TerminalLayout([], rows, new bool[Promises.Count + 1]).Lines(int.MaxValue);
    }

    private static List<string> TableAsList(List<VersionResult> versions, int width)
    {
        List<string> lines = [];
        foreach (var result in versions)
        {
            lines.Add(result.Version.Label);
            foreach (var promise in Promises.InOrder)
            {
                lines.AddRange(TerminalLayout.Wrap($"  {Wording(promise)}: {Cell(result, promise)}", width, hanging: "  "));
            }

            lines.Add("");
        }

        return lines;
    }

    /// <summary>One row of the table as several lines of cells. The last line is empty.</summary>
    private static List<string[]> WrappedRow(string label, Func<Promise, string> cellOf, int columnWidth)
    {
        List<List<string>> cells = [[label], .. Promises.InOrder.Select(promise => TerminalLayout.Wrap(cellOf(promise), columnWidth))];
        var height = cells.Max(cell => cell.Count) + 1;
        string[] LineAt(int line) => [.. cells.Select(cell => cell.ElementAtOrDefault(line) ?? "")];
        return [.. Enumerable.Range(0, height).Select(LineAt)];
    }
}
