using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Verdicts;

/// <summary>A <see cref="Verdict"/> as sentences for people, and as JSON for scripts.</summary>
internal static class VerdictText
{
    /// <summary>What a version gains and pays with the chosen value, such as "recovers faster than with 1 GiB (…)".</summary>
    internal static string OfValues(Verdict verdict)
    {
        const string With = "with ";
        var (gain, prices) = (Clauses(verdict.Gains.Take(1), With), Clauses(verdict.Prices, With, verdict.Rival));
        return (verdict.Gains, verdict.Prices) switch
        {
            ([], []) => "",
            ([], _) => $"does about as well overall as with any other, but {prices}",
            (_, []) => gain,
            (_, [_]) => $"{gain}, but {prices}",
            _ => $"{gain}. But it {prices}",
        };
    }

    /// <summary>Differences against a rival that needs no name, such as "recovers faster (median 1 s vs 4 s)".</summary>
    internal static string Clauses(IEnumerable<Contrast> differences) => DisplayText.Listed(differences.Select(one => Clause(one, "")));

    /// <summary>Both values, such as "median 1 s vs 4 s".</summary>
    internal static string Values(Contrast one) =>
        $"{one.Measure.Statistic} {Text(one.Measure, one.Value)} vs {Text(one.Measure, one.RivalValue)}{Under(one)}".TrimStart();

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

    /// <summary>Two clauses to a sentence. A rival that was just <paramref name="named"/> is not named again.</summary>
    internal static string Clauses(IEnumerable<Contrast> differences, string with, Alternative? named = null)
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
            var (share, reverse, other) = one.IsGain ? (one.RivalValue, "later", one.Value) : (one.Value, "sooner", one.RivalValue);
            return $"{verb}{than} in {measure.Text(share)} of the scenarios ({reverse} in {measure.Text(other)})";
        }

        return measure == Measure.TwoPrimariesPossible
            ? $"{verb}{(than.Length == 0 ? "" : $" (unlike {one.Rival.Label})")}"
            : $"{verb}{than}{measure.Condition} ({Values(one)})";
    }

    private static string Under(Contrast one) => one.Modes.Length == 0 ? "" : $" under {one.Modes}";

    /// <summary>None in a sample does not mean never.</summary>
    private static string Text(Measure measure, double value) =>
        measure.Topic == Topic.Safety && value == 0 ? "none seen" : measure.Text(value);
}
