using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.Alternatives;

/// <summary>The few sentences without which the table of a comparison would mislead. They give no advice, and name no winner.</summary>
internal static class ComparisonNotes
{
    public const string OnStuck = "\"Stuck\" means that writes stay blocked or slowed for good.";
    public const string OnOwnLink = "Writes that are streamed during a copy get extra bandwidth, and do not count as data sent.";

    public const double NearlyFullShare = 0.99;

    private static readonly string[] _keysOfCommitLatency =
        [ConfigKeys.Durability, VolumeParameters.Latency.Key, VolumeParameters.Fsync.Key];

    private static readonly string[] _keysOfSafety =
        [ConfigKeys.Durability, VolumeParameters.Replicas.Key, RecoveryParameters.RebuildTarget.Key];

    private static readonly string[] _keysOfCopies =
        [RecoveryParameters.RebuildTail.Key, RecoveryParameters.RebuildRate.Key, VolumeParameters.WriteRate.Key];

    /// <summary>What follows the table, a line each. The brief form, for the terminal, has only what the question is about.</summary>
    public static List<string> Of(ValueComparison comparison, bool isBrief = false)
    {
        var keys = comparison.Question.Keys.Select(key => key.Name).ToList();
        var safety = OnSafety(comparison.Safety).ToList();
        var showsSafety = !isBrief || keys.Count == 0 || keys.Intersect(_keysOfSafety).Any() || safety.Count > 1;
        var showsLosses = showsSafety || comparison.Rows.Any(row => row[Measure.Lost] > 0);
        string?[] notes =
        [
            .. isBrief
                ? ComparedCluster.OnMixedQuorums(comparison.Sweep, comparison.Question)
                : [ComparedCluster.Describe(comparison.Sweep, comparison.Question)],
            ComparisonColumns.InEveryRow(comparison.Table, comparison.Rows[0]),
            .. OnIdleKeys(comparison),
            .. OnMissingMeans(comparison),
            showsLosses ? OnLostWrites(comparison) : null,
            .. showsSafety ? safety : [],
            .. OnCutOffTrials(comparison),
            .. comparison.Question.Keys.SelectMany(key => OnTiedSettings(comparison.Sweep, comparison.Rows[0].Values, key.Parameter)),
            .. OnMildFaults(comparison),
            .. OnAssumptions(comparison),
            !isBrief || keys.Intersect(_keysOfCopies).Any() ? OnFreeStream(comparison) : null,
            OnMissingVersion(comparison),
        ];
        return [.. notes.OfType<string>()];
    }

    /// <summary>The warnings that a sweep with a row's values would get. Each names its values, unless it applies to all.</summary>
    public static List<string> Warnings(SweepConfig sweep, ComparisonQuestion question)
    {
        const int MostWarnings = 6;
        var combinations = question.Combinations();
        List<string> OfKind(Func<SweepConfig, IEnumerable<string>> warningsOf)
        {
            var byText = from values in combinations from text in warningsOf(Change.SetAll(sweep, values)) group values by text;
            return [.. byText.Select(same => same.Count() == combinations.Count ? same.Key : $"{Condition([.. same])}: {same.Key}")];
        }

        List<string>[] kinds =
        [
            OfKind(row => Futile(row.Specs)),
            OfKind(row => FutileForVariants(sweep, row)),
            OfKind(row => TimeLimitWarning.Messages(row, question.GivesTimeLimit)),
            OfKind(row => UnworkableClusters.Warnings(row)),
        ];

        // The kinds take turns, so that many warnings of one kind do not hide another.
        var all = kinds.SelectMany(kind => kind.Index()).OrderBy(warning => warning.Index).Select(warning => warning.Item).ToList();

        // A value that switches a fault off is meant to, so these count only if every row has them.
        var idle = combinations.SelectMany(values => FaultSwitches.Warnings(Change.SetAll(sweep, values).Specs));
        all.AddRange(idle.GroupBy(breach => breach.Message).Where(same => same.Count() == combinations.Count).Select(same => same.Key));
        var others = $"Other values have {NumberText.Counted(all.Count - MostWarnings, "more warning")} like these.";
        return all.Count <= MostWarnings ? all : [.. all.Take(MostWarnings), others];
    }

    private static IEnumerable<string> Futile(SpaceSpecs specs) => SpaceRules.Futile(specs, isSweep: true).Select(breach => breach.Message);

    /// <summary>What only a variant's own settings cause with a row's values. Reading the config has warned of the rest.</summary>
    private static IEnumerable<string> FutileForVariants(SweepConfig sweep, SweepConfig row) =>
        from variant in row.Protocols.OfType<Variant>()
        from text in Futile(row.Specs.For(variant)).Except(Futile(row.Specs)).Except(Futile(sweep.Specs.For(variant)))
        select $"under {variant.Label}, {text}";

    private static string Condition(List<Change[]> combinations) => combinations[0].Length == 1
        ? $"{combinations[0][0].Key} {string.Join(" or ", combinations.Select(values => values[0].Text))}"
        : string.Join(", or ", combinations.Select(Change.Describe));

    /// <summary>Equal rows would read as "it does not matter", even if the scenarios just lack the fault that a key is about.</summary>
    private static IEnumerable<string> OnIdleKeys(ValueComparison comparison)
    {
        static bool AreEqual(IEnumerable<ComparedRow> rows) =>
            ComparedColumn.All.All(measure => rows.DistinctBy(row => row[measure.Shown]).Count() == 1);
        bool IsIdle(ComparedKey key) =>
            comparison.Rows.GroupBy(row => $"{row.Version.Name} {Change.Describe(row.Values.Except(key.Values))}").All(AreEqual);

        foreach (var key in comparison.Question.Keys.Where(key => key.Values.Count > 1))
        {
            if (IsIdle(key))
            {
                var values = string.Join(", ", key.Values.Select(value => value.Text));
                yield return $"These values of {key.Name} ({values}) change nothing in these scenarios{WhyIdle(comparison, key)}.";
            }
            else if (key.Parameter == VolumeParameters.RetentionBytes && comparison.Rows.Any(row => ExceedsDevice(comparison, row)))
            {
                yield return $"Some values of {key.Name} exceed {VolumeParameters.WalCapacityBytes.Key}, so the device caps them.";
            }
        }
    }

    private static SpaceSpecs SpecsOf(ValueComparison comparison, ComparedRow row) =>
        Change.SpecsAfter(comparison.Sweep, row.Version, row.Values);

    private static bool ExceedsDevice(ValueComparison comparison, ComparedRow row)
    {
        var specs = SpecsOf(comparison, row);
        return specs.Support(VolumeParameters.RetentionBytes).Min > specs.Support(VolumeParameters.WalCapacityBytes).Max;
    }

    /// <summary>A clause with the cause, if it is certain and the same in every row.</summary>
    private static string WhyIdle(ValueComparison comparison, ComparedKey key)
    {
        string? CauseIn(ComparedRow row)
        {
            var specs = SpecsOf(comparison, row);
            var device = VolumeParameters.WalCapacityBytes;
            var deviceBytes = specs.Support(device).Max;
            var fillsDevice = comparison.Rows.Any(one => one[Measure.PeakWal] >= NearlyFullShare * deviceBytes);
            if (key.Parameter == VolumeParameters.RetentionBytes && specs.Support(key.Parameter).Min >= deviceBytes && fillsDevice)
            {
                return $"{device.Key} caps them at {NumberText.Bytes(deviceBytes)}";
            }

            return key.Parameter is null ? null : FaultSwitches.WhyIdle(specs, key.Parameter);
        }

        var applying = comparison.Rows.Where(row => key.Parameter is null || !ComparedCluster.HasOwn(row.Version, key.Parameter));
        return applying.Select(CauseIn).Distinct().ToList() is [{ } cause] ? $", because {cause}" : "";
    }

    /// <summary>Where the config's faults are too mild for this question, and a table of equal or harmless rows would mislead.</summary>
    private static IEnumerable<string> OnMildFaults(ValueComparison comparison)
    {
        var keys = comparison.Question.Keys.Select(key => key.Parameter).ToList();
        var ofRows = comparison.Rows.Select(row => SpecsOf(comparison, row)).ToList();
        bool IsOff(ParameterDefinition fault) => ofRows.TrueForAll(specs => specs.Support(fault).Max == 0);
        var (outages, correlated, losses) =
            (WeatherParameters.Outages, WeatherParameters.CorrelatedProbability, WeatherParameters.PrimaryLosses);
        if (keys.Contains(VolumeParameters.Replicas) && IsOff(correlated) && !IsOff(outages))
        {
            yield return $"Each outage hits only one replica. To take all down together, run the sweep with --set {correlated.Path}=1";
        }

        if (keys.Contains(RecoveryParameters.LeaseTimeout) && IsOff(losses))
        {
            yield return $"To time a failover, run the sweep with --set {losses.Path}=1 --set {outages.Path}=0";
        }

        var controlOutages = WeatherParameters.ControlOutageProbability;
        if (keys.Contains(RecoveryParameters.LeaseTimeout) && IsOff(controlOutages))
        {
            yield return $"A lease also ends while the control plane is down. To see that, add --set {controlOutages.Path}=1";
        }

        var hidden = comparison.Question.Combinations()
            .Select(values => HiddenLosses.Warning(Change.SetAll(comparison.Sweep, values)));
        if (hidden.OfType<string>().FirstOrDefault() is { } warning)
        {
            yield return warning;
        }
    }

    /// <summary>Where the model is simpler than a real cluster, in a way that can decide this question.</summary>
    private static IEnumerable<string> OnAssumptions(ValueComparison comparison)
    {
        var keys = comparison.Question.Keys.Select(key => key.Name).ToList();
        var ofRows = comparison.Rows.Select(row => SpecsOf(comparison, row)).ToList();
        if (keys.Intersect(_keysOfCommitLatency).Any())
        {
            yield return "The table leaves out the latency of a commit. A commit that waits for a replica takes 2 × latency + fsync.";
        }

        if (ofRows.TrueForAll(TableCaveats.AssumesLeases))
        {
            yield return $"We assume that {TableCaveats.Leases}. If yours do not, V2 stops writes when its lease ends.";
        }

        if (ofRows.Exists(TableCaveats.HasSeveralOutages))
        {
            yield return $"{TableCaveats.LaterOutages}.";
        }

        if (keys.Contains(VolumeParameters.BarrierTimeout.Key) && comparison.Sweep.Specs.Support(WeatherParameters.Outages).Max > 0)
        {
            yield return "Even the shortest outage breaks the connection, and is noticed only at the timeout. "
                + $"A longer timeout rides out only latency spikes ({WeatherParameters.SpikeProbability.Path}).";
        }
    }

    private static string? OnFreeStream(ValueComparison comparison)
    {
        var tail = RecoveryParameters.RebuildTail;
        var remedy = comparison.Question.Keys.Any(key => key.Parameter == tail)
            ? "The value \"shared\" puts them on the copy's link."
            : $"To put them on the copy's link, run the sweep with --set {tail.Path}=shared";
        var streams = comparison.Rows.Any(row => row[Measure.Rebuilt] > 0 && SpecsOf(comparison, row).StreamsOnOwnLink(row.Version));
        return streams ? $"{OnOwnLink} {remedy}" : null;
    }

    /// <summary>A config that lists no versions gets the three generations, so its user may not know that there is a fourth.</summary>
    private static string? OnMissingVersion(ValueComparison comparison)
    {
        var (versions, recommended) = (comparison.Sweep.Protocols, ProtocolVersion.V2Recommended);
        var names = string.Join(',', versions.Append(recommended).Select(version => version.Name));
        var isMissing = comparison.Question.Keys.Count == 0 && versions.SequenceEqual(ProtocolVersion.Generations);
        return isMissing ? $"To compare {recommended.Label} too, run the sweep with --protocols {names}" : null;
    }

    private static IEnumerable<string> OnMissingMeans(ValueComparison comparison)
    {
        if (comparison.Rows.Any(row => row.Result[Measure.NotRecovered] > 0))
        {
            yield return "Where a replica never recovers, the recovery time and the data sent have no mean.";
        }

        if (comparison.Rows.Any(row => row.Result[Measure.Stuck] > 0))
        {
            yield return OnStuck;
        }
    }

    /// <summary>"None lost" stands next to the answer of the search, so that it cannot read as safe.</summary>
    private static string? OnLostWrites(ValueComparison comparison)
    {
        var tested = comparison.Rows.Max(row => row.WithFailingPrimary?.Scenarios);
        if (tested is null)
        {
            return "Lost writes are not counted, because this config leaves no time for a primary to fail.";
        }

        if (comparison.Rows.All(row => row[Measure.Lost] == 0))
        {
            var even = comparison.UsesSafetyTest ? ", even if the primary fails too" : "";
            return $"No scenario loses a write{even}, so we also searched for worse faults.";
        }

        var scenarios = NumberText.Counted(tested.Value, "scenario");
        return comparison.UsesSafetyTest ? $"Lost writes come from a second run of {scenarios}, in which the primary fails too." : null;
    }

    /// <summary>A line for each distinct answer, with the values for which it holds.</summary>
    public static IEnumerable<string> OnSafety(IReadOnlyList<SafetyFinding> findings)
    {
        static string InWords(SafetyFinding finding) => finding.Kept switch
        {
            Kept.Yes => "yes, if at most one disk is lost",
            Kept.UnlessDiskDies => "yes, unless a disk dies",
            Kept.No => "no",
            _ => "undecided",
        };
        static string AnswerOf(IEnumerable<SafetyFinding> versions) => string.Join(' ', versions.GroupBy(InWords).Select(same =>
            $"{DisplayText.Listed(same.Select(one => one.Version.Label))}: {same.Key}."));

        const string Question = "Are acknowledged writes safe";
        var answers = findings.GroupBy(finding => finding.Values).GroupBy(AnswerOf, versions => versions.Key).ToList();
        return answers.Count == 1
            ? [$"{Question}? {answers[0].Key}"]
            : answers.Select((answer, index) => $"{(index == 0 ? Question : "Are they safe")} with {Condition([.. answer])}? {answer.Key}");
    }

    private static IEnumerable<string> OnCutOffTrials(ValueComparison comparison)
    {
        static (string Keys, string Fact) Describe(IEnumerable<(string Label, double Share, string Key)> rows) =>
            AnswerWarnings.DescribeCutOff([.. rows.OrderByDescending(row => row.Share).DistinctBy(row => row.Label)]);

        // One such trial takes two means out of its row, so it does not matter how rare the unrecovered ones are.
        var cut = comparison.Rows.Where(row => row.CutOff.Matter(notRecovered: 1)).ToList();
        if (cut.Count > 0)
        {
            var shares = cut.Select(row => (row.Version.Label, row.CutOff.All * row.Result[Measure.NotRecovered], row.CutOff.Key));
            var (keys, fact) = Describe(shares);
            yield return $"{DisplayText.Capital(fact)}: raise {keys}.";
        }

        static double CutInTest(ComparedRow row) => row.WithFailingPrimary?[Measure.OutOfEvents] ?? 0;
        var cutInTest = comparison.Rows.Where(row => comparison.UsesSafetyTest && CutInTest(row) >= CutOffTrials.LeastShare).ToList();
        if (cutInTest.Count > 0)
        {
            var (keys, fact) = Describe(cutInTest.Select(row => (row.Version.Label, CutInTest(row), RecoveryParameters.EventBudget.Key)));
            yield return $"With a failing primary, {fact}: raise {keys}.";
        }
    }

    /// <summary>The settings that change together with a key, and the variants that ignore it.</summary>
    public static IEnumerable<string> OnTiedSettings(SweepConfig sweep, Change[] values, ParameterDefinition? compared)
    {
        if (compared is null)
        {
            yield break;
        }

        var specs = Change.SetAll(sweep, values).Specs;
        bool Follows(ParameterDefinition one) =>
            specs[one] is RelativeSpec multiple && (multiple.BaseParameter == compared || Follows(multiple.BaseParameter));
        foreach (var tied in ParameterSpace.All.Where(Follows))
        {
            var source = ConfigLock.IsDefault(specs, tied) ? "its default is" : "the config sets it to";
            yield return $"{tied.Key} moves with {compared.Key}, because {source} {specs[tied].Text(tied.Unit)}.";
        }

        if (compared == VolumeParameters.EntryBytes)
        {
            yield return ParameterSpace.All.Any(rate => specs[rate].IsGivenInBytes)
                ? "Rates that are given in MB/s stay the same as entry_bytes changes."
                : "The rates stay the same in entries per second, so their MB/s move with entry_bytes. "
                    + "To keep the MB/s, run a config that gives the rates in MB/s.";
        }

        foreach (var version in sweep.Protocols)
        {
            if (ComparedCluster.HasOwn(version, compared))
            {
                yield return $"{version.Label} has its own {compared.Key}, so these values do not apply to it.";
            }
            else if (compared == RecoveryParameters.RebuildTail && version.CopiesLive)
            {
                yield return $"{version.Label} has its own {compared.Key}: it always streams, so only \"shared\" changes it.";
            }
        }
    }
}
