using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>A <see cref="LimitStudy"/> in words, for the terminal, the page and the slides.</summary>
internal static class LimitText
{
    /// <summary>Bursts of writes get the blame if at least this percentage of the stranded replicas recover without them.</summary>
    private const int _leastPercentByBursts = 80;

    /// <summary>A size is shown exactly if that takes fewer characters than this, and otherwise rounded.</summary>
    private const int _tooLongForExactSize = 8;

    /// <summary>The verdict on a limit in one line.</summary>
    public static string Title(LimitStudy study, LimitFinding finding)
    {
        if (finding.Curve is not null)
        {
            return CurveTitle(study, finding.Curve, isChange: finding.SettingChange is not null);
        }

        var subject = Subject(finding.Limit);
        if (finding.SettingChange is not null && finding.Costs.Count == 0)
        {
            return $"{subject} does harm once the other limits are as advised";
        }

        var setting = finding.Limit.Setting;
        if (setting is not null && study.Config.Specs.For(study.Version)[setting] is AutoSpec)
        {
            return $"{subject} follows from the WAL device";
        }

        // A number that decides this many scenarios lacks a curve only if the study may not change it.
        var decided = finding.With.Scenarios;
        if (setting is not null && decided >= LimitStudy.LeastDecided)
        {
            return $"{subject} is left to the config";
        }

        if (finding.Advice == LimitAdvice.NotReached)
        {
            return decided == 0 ? $"{subject} decides no scenario" : $"{subject} decides too few scenarios to judge";
        }

        return finding switch
        {
            { Stalls: not null, Costs: [] } => $"{subject} can block writes for good",
            { Buys: [], Costs: [] } => $"{subject} makes no clear difference",
            { Buys: [] } => $"{subject} {Harm(finding)}",
            { Costs: [] } => Benefit(finding),
            _ => $"{Benefit(finding)}, but {Harm(finding)}",
        };
    }

    public static string Benefit(LimitFinding finding)
    {
        var gain = finding.Buys[0];
        var effect = gain.Topic == Topic.Writes ? "protects writes" : gain.Less;
        return $"{Subject(finding.Limit)} {effect}";
    }

    /// <summary>Such as "raise to 512".</summary>
    public static string Advice(LimitFinding finding)
    {
        var curve = finding.Curve;
        if (finding.SettingChange is { } change)
        {
            if (double.IsPositiveInfinity(change.Value))
            {
                return "remove";
            }

            var hasSeveralValues = curve is not null && curve.Own.Min < curve.Own.Max;
            var verb = hasSeveralValues ? "set" : Spelling.Of(finding.Advice);
            return $"{verb} to {ValueOf(change)}";
        }

        if (curve is not null && curve.Own.Min == curve.Own.Max)
        {
            return $"keep {ValueOf(new(curve.Setting, curve.Own.Min))}";
        }

        return finding.Advice switch
        {
            LimitAdvice.TradeOff when finding.DoesHarm => "does harm",
            LimitAdvice.TradeOff => "trade-off",
            LimitAdvice.Keep => "keep",
            _ => "not reached",
        };
    }

    /// <summary>
    /// What a rule does in the scenarios that it decides. These trials end at the horizon. So if the chart of all limits has the rule,
    /// this adds only what that chart lacks: safety.
    /// </summary>
    public static string Evidence(LimitFinding finding, bool isCharted)
    {
        var text = $"{Decides(finding)}.";
        var measures = finding.Buys.Concat(finding.Costs).Where(measure => !isCharted || measure.Topic == Topic.Safety);
        var changes = Changes(finding.With, finding.Without, measures);
        if (changes.Length > 0)
        {
            text += $" Removing it changes their results: {changes}.";
        }

        if (IsHarmedByBursts(finding))
        {
            var pairs = finding.Pairs;
            text += $" It strands a replica in {pairs.Stranded} of them; {pairs.StrandedByBursts} would recover without bursts.";
        }

        return text;
    }

    /// <summary>Such as "It decides 1,200 of 200,000 scenarios".</summary>
    internal static string Decides(LimitFinding finding) =>
        $"It decides {NumberText.Count(finding.With.Scenarios)} of {NumberText.Counted(finding.Studied, "scenario")}";

    /// <summary>Such as "set the retention to 16 GiB, and remove the progress check".</summary>
    public static string Instruction(List<SettingChange> settingChanges)
    {
        List<string> parts = [];
        var toSet = settingChanges.FindAll(change => double.IsFinite(change.Value));
        if (toSet.Count > 0)
        {
            var namesWithValues = toSet.Select(change => $"the {NameOf(change)} to {ValueOf(change)}");
            parts.Add($"set {DisplayText.Listed(namesWithValues)}");
        }

        var toRemove = settingChanges.FindAll(change => !double.IsFinite(change.Value));
        if (toRemove.Count > 0)
        {
            var names = toRemove.Select(change => $"the {NameOf(change)}");
            parts.Add($"remove {DisplayText.Listed(names)}");
        }

        return string.Join(", and ", parts);
    }

    /// <summary>Such as "a round limit of 128", or "no round limit".</summary>
    public static string SettingOf(SettingChange change) =>
        double.IsInfinity(change.Value) ? $"no {NameOf(change)}" : $"a {SettingNames.Of(change.Setting)} of {ValueOf(change)}";

    public static string ValueOf(SettingChange change)
    {
        if (double.IsInfinity(change.Value))
        {
            return "none";
        }

        var unit = change.Setting.Unit;
        if (unit == UnitKind.Count)
        {
            return NumberText.Count((long)change.Value);
        }

        if (unit == UnitKind.Size)
        {
            var exact = SpecText.AsWritten(change.Value, UnitKind.Size);
            if (exact.Length < _tooLongForExactSize)
            {
                return exact;
            }
        }

        return NumberText.Value(change.Value, MapPlan.UnitOf(unit));
    }

    /// <summary>A measure's heading without its comma, for sentences.</summary>
    public static string Noun(Measure measure)
    {
        if (measure.Heading.Split(", ") is not [var quantity, var statistic])
        {
            return measure.Heading;
        }

        return measure.IsRecoveryTime ? $"{statistic} {quantity}" : quantity;
    }

    public static string Changes(ExperimentResult before, ExperimentResult after, IEnumerable<Measure> measures)
    {
        var changes = measures.Select(measure => $"{Noun(measure)} {measure.Text(before[measure])} → {measure.Text(after[measure])}");
        return string.Join(", ", changes);
    }

    private static string NameOf(SettingChange change) =>
        change.Setting == V2Limit.Progress.ChangedBy ? V2Limit.Progress.Label : SettingNames.Of(change.Setting);

    /// <summary>Compares the advised value with the one that shows best why it is advised.</summary>
    private static string CurveTitle(LimitStudy study, ValueCurve curve, bool isChange)
    {
        // If values on both sides do worse, the lower one is shown, unless the config's own mistake is a value that is too high.
        var showsTooHigh = curve.TooHigh is not null && (curve.TooLow is null || curve.Worst?.At > curve.Value);
        var flawed = showsTooHigh ? curve.TooHigh : curve.TooLow;
        if (flawed is null)
        {
            return $"The exact {SettingNames.Of(curve.Setting)} hardly matters";
        }

        // Catch-ups are what a retention is for, and its first chart shows them.
        var losesCatchups = curve.Setting == VolumeParameters.RetentionBytes && flawed.IsWorseThan(curve.Advised, Measure.CaughtUp);
        var measure = losesCatchups && !showsTooHigh ? Measure.CaughtUp : curve.FlawOf(flawed)!;
        var withFlawed = double.IsInfinity(flawed.At) ? "without one" : $"with {ValueOf(new(curve.Setting, flawed.At))}";
        var effect = $"{VerbOf(measure)} {measure.Text(curve.Advised[measure])}";
        var contrast = $"against {measure.Text(flawed[measure])} {withFlawed}";
        var setting = SettingOf(new(curve.Setting, curve.Value));
        var version = study.Version.Label;

        // The curve was simulated with the other changes made, so they share the credit.
        var others = study.SettingChanges.FindAll(change => change.Setting != curve.Setting);
        return (isChange, others.Count) switch
        {
            (true, 0) => $"Use {setting}: {version} then {effect}, {contrast}",
            (true, _) => $"With {DisplayText.Listed(others.Select(SettingOf).Prepend(setting))}, {version} {effect}",
            (false, 0) => $"With {setting}, {version} {effect}, {contrast}",
            (false, _) => $"With the advised changes and {setting}, {version} {effect}, {contrast}",
        };
    }

    /// <summary>The words between a version and a measure's value, as in "V2 catches up in 83 %".</summary>
    private static string VerbOf(Measure measure) => measure switch
    {
        _ when measure == Measure.CaughtUp => "catches up in",
        _ when measure == Measure.NotRecovered => "fails to recover in",
        _ when measure == Measure.Mean => "recovers on average in",
        _ when measure == Measure.Blocked => "blocks writes on average for",
        _ when measure == Measure.WithoutWrites => "stops writes on average for",
        { Statistic: null } => $"has \"{measure.Heading}\" in",
        _ => $"has a {Noun(measure)} of",
    };

    private static bool IsHarmedByBursts(LimitFinding finding)
    {
        var isMostlyBursts = 100 * finding.Pairs.StrandedByBursts >= _leastPercentByBursts * finding.Pairs.Stranded;
        return finding.Costs.Contains(Measure.NotRecovered) && isMostlyBursts;
    }

    private static string Harm(LimitFinding finding)
    {
        var cost = finding.Costs[0];
        if (cost != Measure.NotRecovered)
        {
            return cost.More;
        }

        return IsHarmedByBursts(finding) ? "strands replicas in bursts of writes" : "strands replicas";
    }

    private static string Subject(V2Limit limit) => limit switch
    {
        _ when limit == V2Limit.Grant => "Refusing a copy that cannot fit",
        _ when limit == V2Limit.FullDevice => "Giving up on a replica when the WAL device is full",
        _ => $"The {limit.Label}",
    };
}
