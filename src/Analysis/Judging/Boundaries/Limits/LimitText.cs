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
        { Curve: { } curve } => Title(study.Version, curve),
        { Limit.Setting: { } setting } when study.Config.Specs.For(study.Version)[setting] is AutoSpec =>
            $"{Subject(found.Limit)} follows from the WAL device",
        { Limit.Setting: not null, With.Scenarios: >= LimitStudy.LeastDecided } =>
            $"{Subject(found.Limit)} is left to the config's variants",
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
        { Curve.IsInDoubt: true } => "unclear",
        { Curve: { Move: { } move, Own: var (least, most) } } => $"{(least < most ? "set" : Spelling.Of(found.Advice))} to {ValueOf(move)}",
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
            var changes = found.Buys.Take(1).Concat(found.Costs.Take(1)).OrderBy(one => one.Topic != Topic.Safety).Take(1)
                .Select(one => $"{Noun(one)}: {one.Text(found.With[one])} with it, {one.Text(found.Without[one])} without ({share})");
            return changes.FirstOrDefault("it makes no clear difference");
        }

        return curve.IsInDoubt ? "too few scenarios to choose a value"
            : curve.Worst is { } own ? Values(curve, curve.FlawOf(own)!, own, curve.Advised)
            : curve.FlawOf(curve.TooHigh) is { } price ? Values(curve, price, curve.Advised, curve.TooHigh!)
            : curve.TooLow is null ? "its value hardly matters" : "a higher value hardly helps";
    }

    /// <summary>Such as "not recovered: 5.0 % at 32, 4.1 % at 128".</summary>
    public static string Values(ValueCurve curve, Measure measure, params IEnumerable<StudyPoint> points) => $"{Noun(measure)}: "
        + string.Join(
            ", ", points.Distinct().Select(point => $"{measure.Text(point[measure])} at {ValueOf(new(curve.Setting, point.At))}"));

    /// <summary>What a rule does in the scenarios that it decides.</summary>
    public static string Evidence(LimitFinding found)
    {
        var (stranded, byBursts) = (found.Pairs.Stranded, found.Pairs.StrandedByBursts);
        var changes = Changes(found.With, found.Without, found.Buys.Concat(found.Costs));
        return $"It decides {NumberText.Count(found.With.Scenarios)} of {NumberText.Counted(found.Studied, "scenario")}."
            + (changes.Length == 0 ? "" : $" Removing it changes their results: {changes}.")
            + (IsHarmedByBursts(found) ? $" It strands a replica in {stranded} of them; {byBursts} would recover without bursts." : "");
    }

    /// <summary>A line for the answer, if the advice saves one replica in twenty.</summary>
    public static IEnumerable<string> Urgent(LimitStudy study)
    {
        if (study.Confirmed is [var before, var after] && before[Measure.NotRecovered] - after[Measure.NotRecovered] >= 0.05)
        {
            var recovered = NumberText.Percent(1 - after[Measure.NotRecovered]);
            yield return $"Set {Moves(study.Moves)}: {study.Version.Label} then recovers {recovered}.";
        }
    }

    /// <summary>All the advice, and its simulated result; nothing if there is none.</summary>
    public static IEnumerable<string> Summary(LimitStudy? study)
    {
        if (study?.Confirmed is [var before, var after])
        {
            var differing = StudyPoint.Criteria
                .Where(one => before.IsWorseThan(after, one) || after.IsWorseThan(before, one)).DefaultIfEmpty(Measure.Mean);
            yield return $"For {study.Version.Label}, set {Moves(study.Moves)}. "
                + $"The effect on {NumberText.Counted(after.Scenarios, "other scenario")}: {Changes(before, after, differing)}.";
        }
    }

    public static string Moves(IEnumerable<Move> moves) =>
        DisplayText.Listed(moves.Select(move => $"the {SettingNames.Of(move.Setting)} to {ValueOf(move)}"));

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
        : measure == Measure.WalKept ? "the WAL"
        : measure == Measure.NotRecovered ? "the share not recovered"
        : measure.Statistic is null ? $"the share with \"{measure.Heading}\"" : $"the {Noun(measure)}";

    public static string Changes(StudyPoint before, StudyPoint after, IEnumerable<Measure> measures) =>
        string.Join(", ", measures.Select(one => $"{Noun(one)} {one.Text(before[one])} → {one.Text(after[one])}"));

    private static string Title(ProtocolVersion version, ValueCurve curve)
    {
        var (name, below, above) = (SettingNames.Of(curve.Setting), curve.FlawOf(curve.TooLow), curve.FlawOf(curve.TooHigh));
        var (first, last) = (curve.Points[0], curve.Points[^1]);
        var isPlain = curve.Setting == VolumeParameters.RetentionBytes && (above ?? Measure.WalKept) == Measure.WalKept
            && first[Measure.CaughtUp] > last[Measure.CaughtUp] + 0.05 && last.IsWorseThan(curve.Advised, Measure.WalKept);
        return curve.IsInDoubt ? $"It is unclear which {name} is best"
            : isPlain ? "More retention buys catch-ups, and costs disk space"
            : above is not null && (below is null || curve.OwnPoints.Contains(curve.TooHigh!))
                ? $"If the {name} is too high, {version.Label} {above.More}"
            : below is not null ? $"If the {name} is too low, {version.Label} {below.More}"
            : $"The exact {name} hardly matters";
    }

    private static bool IsHarmedByBursts(LimitFinding found) =>
        found.Costs.Contains(Measure.NotRecovered) && 5 * found.Pairs.StrandedByBursts >= 4 * found.Pairs.Stranded;

    private static string Harm(LimitFinding found) => found.Costs[0] != Measure.NotRecovered ? found.Costs[0].More
        : IsHarmedByBursts(found) ? "strands replicas in bursts of writes"
        : "strands replicas";

    private static string Subject(V2Limit limit) => limit == V2Limit.Grant ? "Refusing a copy that cannot fit"
        : limit == V2Limit.FullDevice ? "Giving up on a replica when the WAL device is full"
        : $"The {limit.Label}";
}
