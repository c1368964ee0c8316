using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>A <see cref="LimitStudy"/> in words, for the terminal, the page and the slides.</summary>
internal static class LimitText
{
    /// <summary>The verdict on a limit in one line.</summary>
    public static string Title(LimitStudy study, LimitFinding found) => $"{Subject(study, found.Limit)} " + found switch
    {
        { Advice: LimitAdvice.NotReached } => found.Decided.Scenarios == 0 ? "decides no scenario" : "decides too few scenarios to judge",
        { Buys: null, Costs: null } => "makes no clear difference",
        { Buys: null } => found.Limit == V2Limit.Expiry ? "saves no WAL" : "gains nothing",
        { Advice: LimitAdvice.TradeOff, Costs: { } cost } => $"{found.Buys.Saves}, but {cost.Costs}",
        _ => found.Buys.Saves,
    };

    /// <summary>Such as "raise to 512".</summary>
    public static string Advice(LimitFinding found) => found.Advice switch
    {
        LimitAdvice.TradeOff => found.Buys is null ? "remove" : "trade-off",
        LimitAdvice.NotReached => "not reached",
        LimitAdvice.Keep => "keep",
        _ => found.Remedy!.Moves is [var only] && only.Setting.Key == found.Limit.Name
            ? $"{Spelling.Of(found.Advice)} to {ValueOf(only)}"
            : "raise with others",
    };

    /// <summary>A limit in two or three words.</summary>
    public static string Name(LimitStudy study, V2Limit limit) => ValueIn(study, limit) switch
    {
        { } rounds when limit == V2Limit.Rounds => NumberText.Counted((long)rounds, "round"),
        { } timeS when limit == V2Limit.Expiry => $"{NumberText.Duration(timeS)} reservation",
        _ when limit == V2Limit.Retention => "limited retention",
        _ when limit == V2Limit.Progress => "progress check",
        _ => limit == V2Limit.Grant ? "copy must fit" : SettingNames.Of(limit.Settings[0]),
    };

    /// <summary>What the advised value changes, or else lifting the limit, such as "traffic ×17, unrecovered 92 % → 79 %".</summary>
    public static string BriefEffect(LimitFinding found)
    {
        if (found.Remedy is { Measure: var gain } remedy)
        {
            var (means, scope) = found.Advice == LimitAdvice.Raise ? (remedy.Changed, "") : (remedy.Confirmed, " overall");
            return $"{gain.ShortLabel} {gain.Text(means.Before(gain).Value)} → {gain.Text(means.After(gain).Value)}{scope}";
        }

        string Change(LimitMeasure measure)
        {
            var (before, after) = (found.Decided.Before(measure).Value, found.Decided.After(measure).Value);
            var factor = NumberText.TwoDigits(Math.Max(before, after) / Math.Min(before, after));
            return $"{measure.ShortLabel} " + (!measure.IsShare && factor < 1000 && found is { Buys: not null, Costs: not null }
                ? FormattableString.Invariant($"{(after > before ? '×' : '÷')}{factor:0.#}")
                : $"{measure.Text(before)} → {measure.Text(after)}");
        }

        var isFutile = found.Costs is null && found.Decided.After(LimitMeasure.NotRecovered).Value > 0.5;
        var changes = new[] { found.Buys, found.Costs }.OfType<LimitMeasure>().Select(Change).DefaultIfEmpty("no clear change");
        return string.Join(", ", isFutile ? changes.Append("most still fail") : changes);
    }

    /// <summary>A line for a cure that saves one replica in twenty, and for each advice to raise several limits.</summary>
    public static IEnumerable<string> Urgent(LimitStudy study)
    {
        if (study.Cure is { Confirmed: var all, Measure: var measure } cure && 20 * all.Gain(measure) >= all.Scenarios)
        {
            yield return $"Set {Moves(cure)}: {study.Version.Label} then recovers {NumberText.Percent(1 - all.After(measure).Value)}.";
        }

        foreach (var remedy in study.Limits.Select(found => found.Remedy).Where(one => one?.Moves.Count > 1 && !one.IsSameAs(study.Cure)))
        {
            yield return $"To cut the {remedy!.Measure.Label}, set {Moves(remedy)}.";
        }
    }

    /// <summary>The numbers behind the verdict, and what following its advice does.</summary>
    public static string Evidence(LimitStudy study, LimitFinding found)
    {
        var (limit, decided) = (found.Limit, found.Decided);
        var start = limit.Behind is null ? "The limit" : "With unlimited rounds, the limit";
        List<string> sentences =
        [
            found switch
            {
                { Remedy: { } change } => $"Advice: set {Moves(change)}.",
                { Advice: LimitAdvice.Keep } => "Advice: keep it.",
                _ => found.Buys is null ? "Advice: remove it." : "This is a trade-off.",
            },
            $"{start} affects {NumberText.RarePercent((double)decided.Scenarios / study.Config.Count)} of the scenarios.",
        ];
        if (new[] { found.Buys, found.Costs }.OfType<LimitMeasure>().ToList() is [_, ..] measures)
        {
            sentences.Add($"If those run without it, {Changes(decided, measures)}.");
        }

        sentences.AddRange(found.Remedy is { } remedy ? [Result(remedy)] : []);
        if (limit == V2Limit.Rounds && ValueIn(study, limit) == limit.Settings[0].Field!.Value.Default)
        {
            sentences.Add("Each round replays what was written during the one before. The proposal names no number of rounds.");
        }

        if (limit == V2Limit.Grant && study.Config.Shown.Contains(ProtocolVersion.V15))
        {
            sentences.Add("V1.5 starts every copy, and blocks writes if the device fills.");
        }

        return string.Join(' ', sentences);
    }

    /// <summary>A change, and its simulated result.</summary>
    public static string Of(Remedy remedy) => $"Set {Moves(remedy)}. {Result(remedy)}";

    public static string Moves(Remedy remedy) =>
        DisplayText.Listed(remedy.Moves.Select(move => $"the {SettingNames.Of(move.Setting)} to {ValueOf(move)}"));

    public static string Effect(Remedy remedy) => IsRare(remedy)
        ? $"With the advised change, {Changes(remedy.Changed, [remedy.Measure])} in a sample of the affected scenarios."
        : $"In a separate sample that follows the advice, {Changes(remedy.Confirmed, [remedy.Measure])} overall.";

    /// <summary>Null if no measure clearly gets worse.</summary>
    public static string? Price(Remedy remedy) => remedy.Confirmed.Prices is [_, ..] some ? Changes(remedy.Confirmed, some) : null;

    /// <summary>Nothing if no change of settings was found to help.</summary>
    public static IEnumerable<string> Cure(LimitStudy? study) =>
        study?.Cure is { } cure ? [$"{study.Version.Label} can recover more replicas. {Of(cure)}"] : [];

    /// <summary>The effect of a rare limit vanishes in the mean over all scenarios.</summary>
    private static bool IsRare(Remedy remedy) =>
        remedy.Confirmed.After(remedy.Measure).Value > 0.95 * remedy.Confirmed.Before(remedy.Measure).Value;

    private static string Result(Remedy remedy)
    {
        var alone = remedy.Moves.Where(move => !IsRare(remedy) && !double.IsNaN(move.Alone))
            .Select(move => $"the {SettingNames.Of(move.Setting)} alone leaves {remedy.Measure.Text(move.Alone)}").ToList();
        var together = alone.Count == 0 ? "" : $" {(remedy.Moves.Count == 2 ? "Both" : "All")} must move: {DisplayText.Listed(alone)}.";
        return Effect(remedy) + together + (Price(remedy) is { } price ? $" The price: {price}." : "");
    }

    private static string Changes(PairedMeans means, IEnumerable<LimitMeasure> measures) => DisplayText.Listed(
        from one in measures
        let verb = means.Gain(one) > 0 ? "falls" : "rises"
        select $"the {one.Label} {verb} from {one.Text(means.Before(one).Value)} to {one.Text(means.After(one).Value)}");

    private static string ValueOf(Move move) => move.Setting.Unit == UnitKind.Count
        ? NumberText.Count((long)move.Value)
        : NumberText.Value(move.Value, MapPlan.UnitOf(move.Setting.Unit));

    /// <summary>Null if the config varies it, or has no such limit.</summary>
    private static double? ValueIn(LimitStudy study, V2Limit limit) =>
        study.Config.Specs.For(study.Version)[limit.Settings[0]] is ConstantSpec { Value: < double.MaxValue } own ? own.Value : null;

    private static string Subject(LimitStudy study, V2Limit limit) => ValueIn(study, limit) switch
    {
        _ when limit == V2Limit.Retention => "Limiting the retention",
        { } rounds when limit == V2Limit.Rounds => $"Stopping after {NumberText.Counted((long)rounds, "round")}",
        _ when limit == V2Limit.Rounds => "Limiting the rounds",
        { } timeS when limit == V2Limit.Expiry => $"Ending a reservation after {NumberText.Duration(timeS)}",
        _ when limit == V2Limit.Expiry => "Letting reservations expire",
        _ => limit == V2Limit.Progress ? "The progress check, which stops a futile replay," : "Refusing a copy that cannot fit",
    };
}
