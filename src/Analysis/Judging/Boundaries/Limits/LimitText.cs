using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>A <see cref="LimitStudy"/> in words, for the terminal, the page and the slides.</summary>
internal static class LimitText
{
    /// <summary>The verdict on a limit in one line.</summary>
    public static string Title(LimitStudy study, LimitFinding found) => found switch
    {
        { Curve: { } curve } => Title(study.Version, curve, isChange: found.Move is not null),
        { Move: not null, Costs: [] } => $"{Subject(found.Limit)} does harm once the other limits are as advised",
        { Limit.Setting: { } setting } when study.Config.Specs.For(study.Version)[setting] is AutoSpec =>
            $"{Subject(found.Limit)} follows from the WAL device",
        { Limit.Setting: not null, With.Scenarios: >= LimitStudy.LeastDecided } =>
            $"{Subject(found.Limit)} is left to the config",
        { Advice: LimitAdvice.NotReached } =>
            $"{Subject(found.Limit)} decides {(found.With.Scenarios == 0 ? "no scenario" : "too few scenarios to judge")}",
        { Buys: [], Costs: [] } => $"{Subject(found.Limit)} makes no clear difference",
        { Buys: [] } => $"{Subject(found.Limit)} {Harm(found)}",
        { Costs: [] } => Benefit(found),
        _ => $"{Benefit(found)}, but {Harm(found)}",
    };

    public static string Benefit(LimitFinding found) =>
        $"{Subject(found.Limit)} {(found.Buys[0] == Measure.Blocked ? "protects writes" : found.Buys[0].Less)}";

    /// <summary>Such as "raise to 512".</summary>
    public static string Advice(LimitFinding found) => found switch
    {
        { Move.Value: double.PositiveInfinity } => "remove",
        { Move: { } move } => $"{(found.Curve?.Own.Min < found.Curve?.Own.Max ? "set" : Spelling.Of(found.Advice))} to {ValueOf(move)}",
        { Curve: { Own: var (least, most) } curve } when least == most => $"keep {ValueOf(new(curve.Setting, least))}",
        { Advice: LimitAdvice.TradeOff } => found.Buys is [] || found.Costs[0].Topic == Topic.Safety ? "does harm" : "trade-off",
        _ => found.Advice == LimitAdvice.Keep ? "keep" : "not reached",
    };

    /// <summary>The reason for the advice, in a few words.</summary>
    public static string Reason(LimitFinding found)
    {
        if (found.Curve is not { } curve)
        {
            var share = $"{NumberText.Percent((double)found.With.Scenarios / Math.Max(1, found.Studied))} of scenarios";
            var changes = found.Buys.Take(found.Move is null ? 1 : 0).Concat(found.Costs.Take(1)).OrderBy(one => one.Topic != Topic.Safety)
                .Select(one => $"{Noun(one)}: {one.Text(found.With[one])} with it, {one.Text(found.Without[one])} without ({share})");
            return changes.FirstOrDefault(found.Move is null ? "it makes no clear difference" : "it stops replays that could now finish");
        }

        if (found.Move is not null)
        {
            return Values(curve, curve.FlawOf(curve.Worst) ?? Measure.Mean, curve.Worst ?? curve.OwnPoints[0], curve.Advised);
        }

        var flawed = curve.TooHigh ?? curve.TooLow;
        return flawed is null ? "its value hardly matters" : Values(curve, curve.FlawOf(flawed)!, curve.Advised, flawed);
    }

    /// <summary>Such as "not recovered: 5.0 % at 32, 4.1 % at 128". A time comes with the share that it leaves out.</summary>
    public static string Values(ValueCurve curve, Measure measure, params IEnumerable<StudyPoint> points)
    {
        string Text(StudyPoint point)
        {
            var text = $"{measure.Text(point[measure])} at {ValueOf(new(curve.Setting, point.At))}";
            return measure == Measure.Mean && point.Strands ? $"{text} ({NumberText.Percent(point[Measure.NotRecovered])} stranded)" : text;
        }

        return $"{Noun(measure)}: {string.Join(", ", points.Distinct().Select(Text))}";
    }

    /// <summary>What a rule does in the scenarios that it decides.</summary>
    public static string Evidence(LimitFinding found)
    {
        var (stranded, byBursts) = (found.Pairs.Stranded, found.Pairs.StrandedByBursts);
        var changes = Changes(found.With, found.Without, found.Buys.Concat(found.Costs));
        return $"It decides {NumberText.Count(found.With.Scenarios)} of {NumberText.Counted(found.Studied, "scenario")}."
            + (changes.Length == 0 ? "" : $" Removing it changes their results: {changes}.")
            + (IsHarmedByBursts(found) ? $" It strands a replica in {stranded} of them; {byBursts} would recover without bursts." : "");
    }

    /// <summary>Such as "set the retention to 16 GiB, and remove the progress check".</summary>
    public static string Instruction(List<Move> moves)
    {
        static string Name(Move move) => move.Setting == V2Limit.Progress.MovedBy ? V2Limit.Progress.Label : SettingNames.Of(move.Setting);
        var byEnd = moves.ToLookup(move => double.IsFinite(move.Value));
        var parts = byEnd.OrderBy(same => !same.Key).Select(same => same.Key
            ? $"set {DisplayText.Listed(same.Select(move => $"the {Name(move)} to {ValueOf(move)}"))}"
            : $"remove {DisplayText.Listed(same.Select(move => $"the {Name(move)}"))}");
        return string.Join(", and ", parts);
    }

    public static string Cure(StrandingCure cure) => cure.Moves.Count == 0
        ? "A larger WAL device or a faster replay would not save most of the stranded replicas."
        : $"To save the stranded replicas, {Instruction(cure.Moves)}. Then {Recovered(cure.WithMoves)}.";

    public static string Recovered(double stranded) => stranded == 0 ? "all recover" : $"{NumberText.Percent(1 - stranded)} recover";

    /// <summary>Such as "a round limit of 128", or "no round limit".</summary>
    public static string SettingOf(Move move) =>
        double.IsInfinity(move.Value) ? $"no {SettingNames.Of(move.Setting)}" : $"a {SettingNames.Of(move.Setting)} of {ValueOf(move)}";

    public static string ValueOf(Move move) => double.IsInfinity(move.Value) ? "none"
        : move.Setting.Unit == UnitKind.Count ? NumberText.Count((long)move.Value)
        : move.Setting.Unit == UnitKind.Size && SpecText.AsWritten(move.Value, UnitKind.Size) is { Length: < 8 } written ? written
        : NumberText.Value(move.Value, MapPlan.UnitOf(move.Setting.Unit));

    /// <summary>A measure's heading without its comma, for sentences.</summary>
    public static string Noun(Measure measure) =>
        measure.Heading.Split(", ") is [var what, var statistic]
            ? (measure.IsRecoveryTime ? $"{statistic} {what}" : what)
            : measure.Heading;

    /// <summary>The same after a verb.</summary>
    public static string Amount(Measure measure) => measure == Measure.Blocked ? "the time that writes are blocked"
        : measure == Measure.HeldBack ? "the writes held back"
        : measure == Measure.WalKept ? "the WAL"
        : measure == Measure.NotRecovered ? "the share not recovered"
        : measure.Statistic is null ? $"the share with \"{measure.Heading}\"" : $"the {Noun(measure)}";

    public static string Changes(StudyPoint before, StudyPoint after, IEnumerable<Measure> measures) =>
        string.Join(", ", measures.Select(one => $"{Noun(one)} {one.Text(before[one])} → {one.Text(after[one])}"));

    /// <summary>Compares the advised value with the one that shows best why it is advised.</summary>
    private static string Title(ProtocolVersion version, ValueCurve curve, bool isChange)
    {
        var isTooHigh = curve.TooHigh is not null && (curve.TooLow is null || curve.Worst?.At > curve.Value);
        if ((isTooHigh ? curve.TooHigh : curve.TooLow) is not { } other)
        {
            return $"The exact {SettingNames.Of(curve.Setting)} hardly matters";
        }

        // Catch-ups are what a retention is for, and its first chart shows them.
        var losesCatchups = curve.Setting == VolumeParameters.RetentionBytes && other.IsWorseThan(curve.Advised, Measure.CaughtUp);
        var measure = losesCatchups && !isTooHigh ? Measure.CaughtUp : curve.FlawOf(other)!;
        var atOther = double.IsInfinity(other.At) ? "without one" : $"with {ValueOf(new(curve.Setting, other.At))}";
        var effect = $"{VerbOf(measure)} {measure.Text(curve.Advised[measure])}, against {measure.Text(other[measure])} {atOther}";
        var setting = SettingOf(new(curve.Setting, curve.Value));
        return isChange ? $"Use {setting}: {version.Label} then {effect}" : $"With {setting}, {version.Label} {effect}";
    }

    /// <summary>The words between a version and a measure's value, as in "V2 catches up in 83 %".</summary>
    private static string VerbOf(Measure measure) => measure switch
    {
        _ when measure == Measure.CaughtUp => "catches up in",
        _ when measure == Measure.NotRecovered => "fails to recover in",
        _ when measure == Measure.Mean => "recovers on average in",
        _ when measure == Measure.Blocked => "blocks writes on average for",
        { Statistic: null } => $"has \"{measure.Heading}\" in",
        _ => $"has a {Noun(measure)} of",
    };

    private static bool IsHarmedByBursts(LimitFinding found) =>
        found.Costs.Contains(Measure.NotRecovered) && 5 * found.Pairs.StrandedByBursts >= 4 * found.Pairs.Stranded;

    private static string Harm(LimitFinding found) => found.Costs[0] != Measure.NotRecovered ? found.Costs[0].More
        : IsHarmedByBursts(found) ? "strands replicas in bursts of writes"
        : "strands replicas";

    private static string Subject(V2Limit limit) => limit == V2Limit.Grant ? "Refusing a copy that cannot fit"
        : limit == V2Limit.FullDevice ? "Giving up on a replica when the WAL device is full"
        : $"The {limit.Label}";
}
