using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Verdicts;

/// <summary>The verdict on versions as a headline that fits a slide's title, and a sentence with the rest.</summary>
/// <param name="verdict">The verdict.</param>
/// <param name="fewerLosses">That the choice loses acknowledged writes less often than another version; null if it does not.</param>
/// <param name="knowsAllPrices">Whether every measure was counted. If not, it cannot say that there is no downside.</param>
internal sealed class VersionAnswer(Verdict verdict, Contrast? fewerLosses, bool knowsAllPrices)
{
    /// <summary>In characters: three lines of a slide's title.</summary>
    internal const int LongestHeadline = 220;

    internal const string NoDownside = ", with no clear downside";

    /// <summary>The headline, and then what it leaves out.</summary>
    /// <param name="advice">Words its start for the winner's label, such as "Build V2".</param>
    /// <param name="isOfSafety">Whether the headline leaves room for another answer, by speaking only of lost writes.</param>
    internal List<string> Sentences(Func<string, string> advice, bool isOfSafety)
    {
        if (verdict.UnprovenRisk is not { } risk)
        {
            return Choice(advice, isOfSafety, knowsAllPrices && !isOfSafety ? NoDownside : "");
        }

        var values = VerdictText.Values(risk with { Value = risk.RivalValue, RivalValue = risk.Value });
        var choice = Choice(advice, isOfSafety: false, "");
        return
        [
            $"Run more scenarios: {risk.Rival.Label} may be safer than {verdict.Choice.Label}{risk.Measure.Condition} ({values}).",
            $"If it is not: {choice[0]}", .. choice.Skip(1),
        ];
    }

    /// <summary>What one version gains over another, and what it pays.</summary>
    internal string Against(Alternative one, Alternative rival)
    {
        var (gains, prices) = GainsAndPrices(one, rival);
        (gains, prices) = Worded(gains, [.. gains.Select(gain => verdict.CatchOf(one, gain)).OfType<Contrast>().Union(prices)]);
        var (gained, paid) = (VerdictText.Clauses(gains, "", rival), VerdictText.Clauses(prices, "", rival));
        var start = $"Compared with {rival.Label}, {one.Label}";
        return (gains, prices) switch
        {
            ([], []) => $"{one.Label} does about as well as {rival.Label}.",
            ([], _) => $"{start} gains nothing here. It {paid}.",
            (_, []) => $"{start} {gained}.",
            _ => $"{start} {gained}. But it {paid}.",
        };
    }

    /// <summary>The differences that <see cref="Against"/> names: two of each side, every large price, and the WAL.</summary>
    internal (List<Contrast> Gains, List<Contrast> Prices) GainsAndPrices(Alternative one, Alternative rival) => (
        [.. verdict.GainsOf(one, rival).OrderBy(gain => gain.Measure.Topic != Topic.Safety).Take(2)],
        [
            .. verdict.PricesOf(one, rival)
                .Where((price, place) => place < 2 || price.Weight >= Weight.Large || price.Measure.Topic is Topic.Safety or Topic.Wal),
        ]);

    /// <summary>"Recovers faster" would contradict a price in recovery time, so the median is then called by its name.</summary>
    private static (List<Contrast> Gains, List<Contrast> Prices) Worded(List<Contrast> gains, List<Contrast> prices)
    {
        var isMixed = gains.Exists(gain => gain.Measure.IsRecoveryTime) && prices.Exists(price => price.Measure.IsRecoveryTime);
        Contrast Precise(Contrast one) => isMixed && one.Measure == Measure.Median ? one with { Measure = Measure.PreciseMedian } : one;
        return (gains.ConvertAll(Precise), prices.ConvertAll(Precise));
    }

    private List<string> Choice(Func<string, string> advice, bool isOfSafety, string withoutPrice)
    {
        var (gains, prices) = Worded(
            [.. verdict.Gains.Take(1).Prepend(fewerLosses).OfType<Contrast>().Distinct()],
            [.. verdict.Prices.Prepend(verdict.Catch).OfType<Contrast>().Distinct()]);
        var end = prices.Count == 0 && gains.Count > 0 ? $"{withoutPrice}." : ".";
        var drafts = Drafts(gains, prices, isOfSafety).Select(draft => (Draft: draft, Text: Headline(draft, advice) + end)).ToList();
        var (said, headline) = drafts.FirstOrDefault(draft => draft.Text.Length <= LongestHeadline, drafts[^1]);
        var (gained, paid) = (VerdictText.Clauses(gains.Except(said.Gains), ""), VerdictText.Clauses(prices.Except(said.Prices), ""));
        var name = verdict.Choice.Label;
        return (gained, paid) switch
        {
            ("", "") => [headline],
            (_, "") => [headline, $"{name} also {gained}."],
            ("", _) => [headline, said.Prices.Count > 0 ? $"{name} also {paid}." : $"{name} has a price: it {paid}."],
            _ => [headline, $"{name} also {gained}. But it {paid}."],
        };
    }

    /// <summary>
    /// What the headline may say, from the most to the least. Lost writes come first, then the deciding gain, and then the heaviest
    /// price if it fits or the verdict is a trade-off.
    /// </summary>
    private List<Draft> Drafts(List<Contrast> gains, List<Contrast> prices, bool isOfSafety)
    {
        var (isTradeOff, ofSafety) = (verdict.Kind == VerdictKind.TradeOff, prices.FindAll(price => price.Measure.Topic == Topic.Safety));
        if (isOfSafety && fewerLosses is not null && (!isTradeOff || gains.Count > 1))
        {
            return [new([fewerLosses], ofSafety, IsBrief: false) { IsPartial = true }];
        }

        // The catch, if there is one, is the first of the prices. The heaviest follows it, unless they are the same.
        var catches = verdict.Catch is null ? 0 : 1;
        var most = prices.Take(catches + (verdict.Prices.Take(1).Contains(verdict.Catch) ? 0 : 1));
        List<Contrast> full = [.. ofSafety.Union(most)];
        var least = isTradeOff || gains.Count == 0 ? full : [.. ofSafety.Union(prices[..catches])];
        return
        [
            new(gains, full, IsBrief: false),
            verdict.Prices is [{ Weight: >= Weight.Large }, ..] ? new(gains, full, IsBrief: true) : new(gains, least, IsBrief: false),
            new(gains, least, IsBrief: true),
        ];
    }

    private string Headline(Draft draft, Func<string, string> advice)
    {
        var (choice, equal) = (verdict.Choice.Label, verdict.Equal.Select(one => one.Label).Reverse());
        var gained = draft.Gains switch
        {
            [var safety, var gain] => (draft.IsBrief ? VerdictText.Brief(safety) : VerdictText.Clauses([safety], ""))
                + $"{(gain.Rival == safety.Rival ? ", and" : ". It also")} {VerdictText.Clauses([gain], "", safety.Rival)}",
            var one => VerdictText.Clauses(one, ""),
        };
        var paid = VerdictText.Clauses(draft.Prices, "", draft.Gains.LastOrDefault()?.Rival);
        var facts = (gained, paid) switch
        {
            ("", _) or (_, "") => gained + paid,
            _ => draft.Gains.Count + draft.Prices.Count > 2 ? $"{gained}. But it {paid}" : $"{gained}, but {paid}",
        };
        return verdict.Kind switch
        {
            VerdictKind.TradeOff => draft.IsPartial ? $"{choice} {facts}" : $"A trade-off: {choice} {facts}",
            _ when verdict.Gains.Count == 0 =>
                $"No clear winner: {DisplayText.Listed(equal)} do about equally well{(facts.Length == 0 ? "" : $". {choice} {facts}")}",
            VerdictKind.Tie => $"{advice(VerdictText.Either(equal))}: they do about equally well. {choice} {facts}",
            _ => $"{advice(choice)}: it {facts}",
        };
    }

    /// <summary><c>IsBrief</c> leaves the shares of lost writes to the table, if another gain decides.</summary>
    private sealed record Draft(List<Contrast> Gains, List<Contrast> Prices, bool IsBrief)
    {
        /// <summary>Whether it speaks only of safety, and so cannot show a trade-off.</summary>
        internal bool IsPartial { get; init; }
    }
}
