using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Verdicts;

/// <summary>A <see cref="Verdict"/> as sentences for people, and as JSON for scripts.</summary>
internal static class VerdictText
{
    /// <summary>The verdict on versions. <paramref name="advice"/> words its start, such as "Build V2".</summary>
    internal static string OfVersions(Verdict verdict, Func<string, string> advice)
    {
        if (verdict.UnprovenRisk is not { } risk)
        {
            return Choice(verdict, advice, ", with no clear downside");
        }

        var (safer, chosen) = (Text(risk.Measure, risk.RivalValue), Text(risk.Measure, risk.Value));
        return $"Run more scenarios: {risk.Rival.Label} may be safer than {verdict.Choice.Label}{risk.Measure.Condition} "
            + $"({safer} vs {chosen}). If it is not: {Choice(verdict, advice, "")}";
    }

    private static string Choice(Verdict verdict, Func<string, string> advice, string withoutPrice)
    {
        var (choice, equal) = (verdict.Choice.Label, verdict.Equal.Select(one => one.Label).Reverse());
        if (verdict.Kind == VerdictKind.TradeOff)
        {
            return $"A trade-off: {choice} {GainAndPrices(verdict, "")}.";
        }

        if (verdict.Gains.Count == 0)
        {
            return $"No clear winner: {DisplayText.Listed(equal)} do about equally well"
                + (verdict.Prices.Count == 0 ? "." : $". {choice} {Clauses(verdict.Prices, "")}.");
        }

        var start = verdict.Kind == VerdictKind.Tie
            ? $"{advice(Either(equal))}: they do about equally well. {choice}"
            : $"{advice(choice)}: it";
        return $"{start} {GainAndPrices(verdict, "")}{(verdict.Prices.Count == 0 ? withoutPrice : "")}.";
    }

    /// <summary>What a version gains and pays with the chosen value, such as "recovers faster than with 1 GiB (…)".</summary>
    internal static string OfValues(Verdict verdict) => GainAndPrices(verdict, "with ");

    /// <summary>What one version gains over another, and what it pays.</summary>
    internal static string Against(Verdict verdict, Alternative one, Alternative rival)
    {
        var (gains, prices) = GainsAndPrices(verdict, one, rival);
        var (start, gained, paid) = ($"Compared with {rival.Label}, {one.Label}", Clauses(gains, "", rival), Clauses(prices, "", rival));
        return (gains, prices) switch
        {
            ([], []) => $"{one.Label} does about as well as {rival.Label}.",
            ([], _) => $"{start} gains nothing here. It {paid}.",
            (_, []) => $"{start} {gained}, with no clear downside.",
            _ => $"{start} {gained}. But it {paid}.",
        };
    }

    /// <summary>The differences that <see cref="Against"/> names: two of each side, and every large price.</summary>
    internal static (List<Contrast> Gains, List<Contrast> Prices) GainsAndPrices(Verdict verdict, Alternative one, Alternative rival) => (
        [.. verdict.GainsOf(one, rival).Take(2)],
        [.. verdict.PricesOf(one, rival).Where((price, place) => place < 2 || price.Weight >= Weight.Large)]);

    /// <summary>Differences against a rival that needs no name, such as "recovers faster (median 1 s vs 4 s)".</summary>
    internal static string Clauses(IEnumerable<Contrast> differences) => DisplayText.Listed(differences.Select(one => Clause(one, "")));

    internal static string Either(IEnumerable<string> labels) =>
        labels.ToList() is [.. var first, var last] && first.Count > 0 ? $"{string.Join(", ", first)} or {last}" : labels.First();

    internal static JsonObject Json(Verdict verdict) => new()
    {
        ["kind"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(verdict.Kind.ToString()),
        ["alternatives"] = Names(verdict.Alternatives),
        ["choice"] = verdict.Choice.Name,
        ["equal"] = Names(verdict.Equal),
        ["gains"] = Json(verdict.Gains),
        ["prices"] = Json(verdict.Prices),
    };

    internal static JsonArray Json(IEnumerable<Contrast> differences) => new(
    [
        .. differences.Select(one => new JsonObject
        {
            ["measure"] = one.Measure.Name,
            ["value"] = one.Measure.Shown(one.Value),
            ["rival"] = one.Rival.Name,
            ["rival_value"] = one.Measure.Shown(one.RivalValue),
            ["weight"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(one.Weight.ToString()),
        }),
    ]);

    private static JsonArray Names(IEnumerable<Alternative> some) => new([.. some.Select(one => (JsonNode)one.Name)]);

    private static string GainAndPrices(Verdict verdict, string with)
    {
        var (gain, prices) = (Clauses(verdict.Gains.Take(1), with), Clauses(verdict.Prices, with, verdict.Rival));
        return (verdict.Gains, verdict.Prices) switch
        {
            ([], []) => "",
            ([], _) => $"does about as well overall as with any other, but {prices}",
            (_, []) => gain,
            (_, [_]) => $"{gain}, but {prices}",
            _ => $"{gain}. But it {prices}",
        };
    }

    /// <summary>Two clauses to a sentence. A rival that was just <paramref name="named"/> is not named again.</summary>
    private static string Clauses(IEnumerable<Contrast> differences, string with, Alternative? named = null)
    {
        var clauses = new List<string>();
        foreach (var one in differences)
        {
            named = one.Rival == named ? named : null;
            clauses.Add(Clause(one, named is null ? $" than {with}{one.Rival.Label}" : ""));
        }

        return string.Join(". It also ", clauses.Chunk(2).Select(DisplayText.Listed));
    }

    private static string Clause(Contrast one, string than)
    {
        var (measure, verb) = (one.Measure, one.IsGain ? one.Measure.Less : one.Measure.More);
        if (measure == Measure.Later)
        {
            var (most, least) = (Math.Max(one.Value, one.RivalValue), Math.Min(one.Value, one.RivalValue));
            return $"{verb}{than} in {measure.Text(most)} of the scenarios ({(one.IsGain ? "later" : "sooner")} in {measure.Text(least)})";
        }

        var values = $"{measure.Statistic} {Text(measure, one.Value)} vs {Text(measure, one.RivalValue)}".TrimStart();
        return $"{verb}{than}{measure.Condition} ({values})";
    }

    /// <summary>None in a sample does not mean never.</summary>
    private static string Text(Measure measure, double value) =>
        measure.Topic == Topic.Safety && value == 0 ? "none seen" : measure.Text(value);
}
