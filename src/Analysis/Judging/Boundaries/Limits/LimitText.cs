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
        { Buys: null } when found.Costs == LimitMeasure.NotRecovered => "strands replicas that would have recovered",
        { Buys: null } => $"only {found.Costs.Costs}",
        { Costs: { } cost } => $"{found.Buys.Saves}, but {cost.Costs}",
        _ => found.Buys.Saves,
    };

    /// <summary>Such as "raise to 512".</summary>
    public static string Advice(LimitFinding found) => found.Advice switch
    {
        LimitAdvice.TradeOff => "trade-off",
        LimitAdvice.NotReached => "not reached",
        LimitAdvice.Keep => "keep a limit",
        _ => found.Remedy!.Moves is [var only] && only.Setting.Key == found.Limit.Name
            ? $"{Spelling.Of(found.Advice)} to {ValueOf(only)}"
            : Spelling.Of(found.Advice),
    };

    /// <summary>The numbers behind the verdict, and what following its advice does.</summary>
    public static string Evidence(LimitStudy study, LimitFinding found)
    {
        var (limit, decided) = (found.Limit, found.Decided);
        var start = limit.Behind is { } other ? $"Once {other.Name} is lifted, this limit" : "This limit";
        List<string> sentences =
            [$"{start} changes the outcome in {NumberText.Count(decided.Scenarios)} of {NumberText.Count(study.Config.Count)} scenarios."];
        if (new[] { found.Buys, found.Costs }.OfType<LimitMeasure>().ToList() is [_, ..] measures)
        {
            sentences.Add($"If those run without it, {Changes(decided, measures)}.");
        }

        if (limit == V2Limit.Rounds && ValueIn(study, limit) == limit.Settings[0].Field!.Value.Default)
        {
            sentences.Add("The number of rounds is WalSweep's default; the proposal names none.");
        }

        return string.Join(' ', found.Remedy is { } remedy ? [.. sentences, Of(remedy)] : sentences);
    }

    /// <summary>A change, and its simulated result.</summary>
    public static string Of(Remedy remedy)
    {
        var moves = DisplayText.Listed(remedy.Moves.Select(move => $"{move.Setting.Key} to {ValueOf(move)}"));
        var (all, measure, count) = (remedy.Confirmed, remedy.Measure, NumberText.Count(remedy.Confirmed.Scenarios));

        // The effect of a rare limit vanishes in the mean over all scenarios.
        var isRare = all.After(measure).Value > 0.95 * all.Before(measure).Value;
        var text = $"Set {moves}. " + (isRare
            ? $"That changes {NumberText.Count(remedy.Changed.Scenarios)} of {count} new scenarios. "
                + $"In those, {Changes(remedy.Changed, [measure])}."
            : $"In {count} new scenarios with that change, {Changes(all, [measure])}.");
        var prices = remedy.Confirmed.Prices is [_, ..] some ? $" The price: {Changes(remedy.Confirmed, some)}." : "";
        var alone = remedy.Moves.Where(move => !isRare && !double.IsNaN(move.Alone))
            .Select(move => $"{move.Setting.Key} alone leaves {remedy.Measure.Text(move.Alone)}").ToList();
        var together = alone.Count == 0 ? "" : $" {(remedy.Moves.Count == 2 ? "Both" : "All")} must move: {DisplayText.Listed(alone)}.";
        return text + together + prices;
    }

    /// <summary>Nothing if no change of settings was found to help.</summary>
    public static IEnumerable<string> Cure(LimitStudy? study) =>
        study?.Cure is { } cure ? [$"{study.Version.Label} can recover more replicas. {Of(cure)}"] : [];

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
        { } bytes when limit == V2Limit.Retention => $"Keeping only {NumberText.Bytes(bytes)} of WAL",
        _ when limit == V2Limit.Retention => "Limiting the retention",
        { } rounds when limit == V2Limit.Rounds => $"Stopping after {NumberText.Counted((long)rounds, "round")}",
        _ when limit == V2Limit.Rounds => "Limiting the rounds",
        { } timeS when limit == V2Limit.Expiry => $"Ending a reservation after {NumberText.Duration(timeS)}",
        _ when limit == V2Limit.Expiry => "Letting reservations expire",
        _ => limit == V2Limit.Progress ? "Stopping a replay that gains nothing" : "Refusing a copy that cannot fit",
    };
}
