using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>What to build, or what to set on the version as it is. An answer has at most one of each.</summary>
/// <param name="Action">What to do.</param>
/// <param name="Effect">Sentences on its condition, its gain and its price.</param>
/// <param name="CommandFor">The words of a command that tries it. Empty if no command can.</param>
internal sealed record Recommendation(string Action, List<string> Effect, Func<SweepCommands, string[]> CommandFor)
{
    /// <summary>Trying a recommendation must not take another night.</summary>
    private const long _mostScenariosToTry = 1_000_000;

    private const int _mostGains = 2;

    private const string _changeDesign = "To change the design:";

    /// <summary>Whether it says to build V2 recommended, or a variant of V2 with its four choices.</summary>
    internal bool IsOfFourChoices { get; private init; }

    /// <summary>The values that it says to set.</summary>
    internal List<SettingChange> SettingChanges { get; private init; } = [];

    internal string Text => string.Join(' ', Effect.Prepend(Action));

    internal ReportCommand OnPage(SweepCommands commands) => new(Text, SweepCommands.LineOf(CommandFor(commands)));

    /// <summary>Null if no design is shown to be better than the sweep's own.</summary>
    internal static Recommendation? ToBuild(SweepFindings findings, HeadToHead? pair)
    {
        var choices = findings.Choices;
        if (pair is { Stance: Stance.Build })
        {
            // V2 amended is only the fallback for V2 recommended, unless it beat that in this sweep.
            var isFallback = VariantText.IsAmended(pair.Choice) && !findings.Versions.Contains(ProtocolVersion.V2Recommended);
            if (pair.Choice.Equals(choices?.Recommended))
            {
                return MakeFourChoices(findings, choices!, SayPrices(pair));
            }

            return isFallback && choices is { IsSound: true } ? MakeFourChoices(findings, choices, []) : BuildVersion(findings, pair);
        }

        // If the sweep has V2 recommended or a variant of it, the verdict has already judged it on all scenarios.
        if (findings.Versions.Exists(version => version.Origin == ProtocolVersion.V2Recommended))
        {
            return null;
        }

        return choices is { IsSound: true } ? MakeFourChoices(findings, choices, []) : Stream(findings);
    }

    /// <summary>Null unless other values show a clear gain. The baseline is shown if the table has the version as it is.</summary>
    internal static Recommendation? ToSet(SweepFindings findings, bool isBaselineShown)
    {
        if (findings.LimitStudy is not { Effect: { } effect, SettingChanges: var settingChanges } study)
        {
            return null;
        }

        List<string> sentences = [.. Describe(effect, study, isBaselineShown)];
        if (study.DecisiveDefaults.Count > 0
            && settingChanges.Exists(settingChange => settingChange.Setting == VolumeParameters.RetentionBytes))
        {
            sentences.Add($"This assumes {LimitText.DecisiveValues(study)}.");
        }

        if (study.AdvisesHardware)
        {
            var ownChanges = study.OwnHardwareChanges;
            sentences.Add($"Without new hardware, {(ownChanges.Count > 0 ? LimitText.Instruction(ownChanges) : "keep the limits")}.");
        }

        return new(SayTune(study, settingChanges), sentences, RunWith(findings, settingChanges, "advised")) { SettingChanges =
            settingChanges };
    }

    /// <inheritdoc cref="LinkLoad.Warning"/>
    internal static string? WarnOfLink(SweepFindings findings, ProtocolVersion version) =>
        LinkLoad.Warning(findings.Config.EndingAt(findings.Scenarios), version);

    /// <summary>Keeps the table from crediting the whole design with the replicas that streaming saves. Null if it saves none.</summary>
    internal static string? CreditStreaming(SweepFindings findings)
    {
        if (findings.Choices is not { OfStream: not null, WithStreaming: not null } choices)
        {
            return null;
        }

        var recovered = NumberText.Percent(1 - choices.Streamed[Measure.NotRecovered]);
        return $"{choices.Recommended.Label} streams writes during a copy; "
            + $"with that alone, {choices.Version.Label} recovers in {recovered} of scenarios.";
    }

    private static string SayTune(LimitStudy study, List<SettingChange> settingChanges) =>
        $"To tune {study.Version.Label}: {LimitText.Instruction(settingChanges)}.";

    private static List<string> SayPrices(HeadToHead pair) =>
        pair.Prices.Count == 0 ? [] : [$"Price: it {VerdictText.ClausesWithRivals(pair.Prices)}."];

    private static List<string> ConditionIfNear(SweepFindings findings, ProtocolVersion version) =>
        WarnOfLink(findings, version) is { } warning ? [warning] : [];

    /// <summary>The design has a column in the table, so the sentences need no gain.</summary>
    private static Recommendation MakeFourChoices(SweepFindings findings, OpenChoices choices, List<string> prices)
    {
        var design = choices.Recommended;
        var command = findings.Versions.Contains(design) ? Check(design) : RunInstead(findings, choices.Version, design, "recommended");
        var action = $"{_changeDesign} build {design.Label}. It keeps the WAL that a replica misses, and copies only if that is faster.";
        return new($"{action} {NameFasterVariant(findings)}".TrimEnd(), [.. prices, .. ConditionIfNear(findings, design)], command)
        { IsOfFourChoices = true };
    }

    /// <summary>The advice must not read as "the fastest" if the user's own variant is faster. Null if none clearly is.</summary>
    private static string? NameFasterVariant(SweepFindings findings)
    {
        bool IsFaster(ProtocolVersion variant)
        {
            var own = findings.Sampled[variant].AsSwept;
            var contrast = own.Against(findings.Choices!.Results.AsSwept, Measure.Mean);
            return own[Measure.NotRecovered] == 0 && contrast is { IsGain: true, Weight: >= Weight.Large };
        }

        var faster = findings.Versions.Find(version => version is Variant { Settings.Count: > 0 } && IsFaster(version));
        return faster is null ? null : $"But {faster.Label} recovers much sooner here.";
    }

    private static Recommendation BuildVersion(SweepFindings findings, HeadToHead pair)
    {
        var version = pair.Choice;
        var gain = pair.Gain is null ? "" : $" It {VerdictText.ClausesWithRivals([pair.Gain])}.";
        var reason = pair.IsSafer ? $" It keeps more of the safety promises than {pair.Rival.Label}." : gain;
        var condition = version.CopiesLive ? ConditionIfNear(findings, version) : [];
        return new($"{_changeDesign} build {version.Label}.{reason}", [.. SayPrices(pair), .. condition], Check(version));
    }

    private static Recommendation? Stream(SweepFindings findings)
    {
        if (findings.LimitStudy is not { StreamingEffect: { } effect } study)
        {
            return null;
        }

        var tail = study.Config.Specs.For(study.Version).Support(RecoveryParameters.RebuildTail).Min;
        var action = tail == (double)RebuildTail.Shared
            ? $"{_changeDesign} give the writes that {study.Version.Label} streams during a copy a link of their own."
            : $"{_changeDesign} let {study.Version.Label} stream new writes to the replica during a copy.";
        List<string> sentences = [.. Describe(effect, study, isBaselineShown: true), .. ConditionIfNear(findings, study.Version)];
        return new(action, sentences, RunWith(findings, [FourChoices.Streaming], "streamed"));
    }

    private static string GainHeading(LimitStudy study) =>
        MixedChoices.Find(study.Config, [study.Version]) is { } mixed ? $"Gain, averaged over {mixed.InWords}" : "Gain";

    /// <summary>
    /// An effect comes from other scenarios than the table, so its measures start from slightly different values. Beside the table, only
    /// their change is given.
    /// </summary>
    private static string ChangeBesideTable(ConfirmedEffect effect, Measure measure)
    {
        var before = effect.Before[measure];
        var change = effect.After[measure] - before;
        var verb = change < 0 ? "falls" : "rises";
        if (measure == Measure.WalKept)
        {
            return $"peak WAL {verb} by {measure.Text(Math.Abs(change))}";
        }

        if (measure == Measure.Mean)
        {
            return $"mean recovery time {verb} by {(change < 0 ? NumberText.Percent(-change / before) : measure.Text(change))}";
        }

        if (measure == Measure.NotRecovered && change < 0)
        {
            return effect.After[measure] == 0 ? "every replica recovers" : $"{NumberText.Percent(-change / before)} fewer recoveries fail";
        }

        return LimitText.Changes(effect.Before, effect.After, [measure]);
    }

    private static IEnumerable<string> Describe(ConfirmedEffect effect, LimitStudy study, bool isBaselineShown)
    {
        // The p99 adds little once the mean is named.
        string Changes(List<Measure> measures, int most)
        {
            var named = measures.Contains(Measure.Mean) ? measures.Except([Measure.Tail]) : measures;
            return isBaselineShown
                ? string.Join(", ", named.Take(most).Select(measure => ChangeBesideTable(effect, measure)))
                : LimitText.Changes(effect.Before, effect.After, named.Take(most));
        }

        if (effect.Gains.Count > 0)
        {
            yield return $"{GainHeading(study)}: {Changes(effect.Gains, _mostGains)}.";
        }

        if (effect.Prices.Count > 0)
        {
            yield return $"Price: {Changes(effect.Prices, effect.Prices.Count)}.";
        }
    }

    /// <summary>A longer search for a flaw than the report's. Only its own program can check another program's protocol.</summary>
    private static Func<SweepCommands, string[]> Check(ProtocolVersion version) => commands =>
        version.IsBuiltIn ? commands.Words("check", commands.Lock, "--protocols", version.Name, "--random", "400k") : [];

    private static Func<SweepCommands, string[]> RunWith(SweepFindings findings, List<SettingChange> settingChanges, string suffix)
    {
        var version = findings.LimitStudy!.Version;
        var isOverruled = version is Variant variant
            && settingChanges.Exists(settingChange => variant.Settings.ContainsKey(settingChange.Setting));
        if (isOverruled)
        {
            var changed = Design.Of(version).With(settingChanges.Select(settingChange => settingChange.Change));
            return RunInstead(findings, version, changed.AsVariant(suffix, suffix, version.Origin), suffix);
        }

        return Run(findings,
            settingChanges.SelectMany(settingChange => new[] { "--set", $"{settingChange.Setting.SectionKey}.{settingChange}" }), suffix);
    }

    /// <summary>The config does not know a new variant, so the command spells it out.</summary>
    private static Func<SweepCommands, string[]> RunInstead(
        SweepFindings findings, ProtocolVersion today, ProtocolVersion design, string suffix)
    {
        var versions = design is Variant variant ? SweepCommands.OnlyVariant(variant) : ["--protocols", $"{today.Name},{design.Name}"];
        return Run(findings, versions, suffix);
    }

    private static Func<SweepCommands, string[]> Run(SweepFindings findings, IEnumerable<string> changes, string suffix)
    {
        string[] fewer = findings.Config.Count > _mostScenariosToTry ? ["--count", $"{_mostScenariosToTry}"] : [];
        return commands => commands.RunChanged(suffix, [.. changes, .. fewer]);
    }
}
