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
        var gain = Clauses(verdict.Gains.Take(1), With);
        var prices = Clauses(verdict.Prices, With, verdict.Rival);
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
    internal static string Clauses(IEnumerable<Contrast> differences) =>
        DisplayText.Listed(differences.Select(contrast => Clause(contrast, than: "")));

    /// <summary>Both values, such as "median 1 s vs 4 s".</summary>
    internal static string Values(Contrast contrast)
    {
        var measure = contrast.Measure;
        var values = $"{Text(measure, contrast.Value)} vs {Text(measure, contrast.RivalValue)}";
        var modes = contrast.Modes.Length == 0 ? "" : $" under {contrast.Modes}";
        return $"{measure.Statistic} {values}{modes}".TrimStart();
    }

    /// <summary>Such as "1, 2 or 4". There must be at least one label.</summary>
    internal static string Either(IEnumerable<string> labels)
    {
        var all = labels.ToList();
        return all.Count == 1 ? all[0] : $"{string.Join(", ", all.SkipLast(1))} or {all[^1]}";
    }

    /// <summary><paramref name="extra"/> has the same choice, judged by the measures that earlier releases weighed.</summary>
    internal static JsonObject Json(Verdict verdict, Verdict? extra) => new()
    {
        ["kind"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(verdict.Kind.ToString()),
        ["alternatives"] = Names(verdict.Alternatives),
        ["choice"] = verdict.Choice.Name,
        ["equal"] = Names(verdict.Equal),
        ["gains"] = Json(verdict.Gains, extra?.Gains ?? []),
        ["prices"] = Json(verdict.Prices, extra?.Prices ?? []),
    };

    internal static JsonArray Json(List<Contrast> weighed, List<Contrast> extra) => Json(weighed, extra, ContrastJson);

    /// <summary>Scripts look for the measures that earlier releases weighed, so those follow the ones that decide today.</summary>
    internal static JsonArray Json(List<Contrast> weighed, List<Contrast> extra, Func<Contrast, JsonObject> toJson)
    {
        JsonArray list = [.. weighed.Select(toJson)];
        foreach (var contrast in extra.ExceptBy(weighed.Select(one => one.Name), one => one.Name))
        {
            var json = toJson(contrast);
            json["extra"] = true;
            list.Add((JsonNode)json);
        }

        return list;
    }

    /// <summary>Two clauses to a sentence. A rival that was just <paramref name="named"/> is not named again.</summary>
    internal static string Clauses(IEnumerable<Contrast> differences, string with, Alternative? named = null)
    {
        List<string> clauses = [];
        var namesRivals = named is null;
        foreach (var contrast in differences)
        {
            // Once another rival has come up, every clause names its own.
            namesRivals |= contrast.Rival != named;
            var than = namesRivals ? $" than {with}{contrast.Rival.Label}" : "";
            clauses.Add(Clause(contrast, than));
        }

        return string.Join(". It also ", clauses.Chunk(2).Select(DisplayText.Listed));
    }

    private static JsonObject ContrastJson(Contrast contrast) => new()
    {
        ["measure"] = contrast.Name,
        ["value"] = contrast.Measure.Shown(contrast.Value),
        ["rival"] = contrast.Rival.Name,
        ["rival_value"] = contrast.Measure.Shown(contrast.RivalValue),
        ["weight"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(contrast.Weight.ToString()),
    };

    private static JsonArray Names(IEnumerable<Alternative> alternatives) =>
        new([.. alternatives.Select(alternative => (JsonNode)alternative.Name)]);

    private static string Clause(Contrast contrast, string than)
    {
        var measure = contrast.Measure;
        var verb = contrast.IsGain ? measure.Less : measure.More;
        if (measure == Measure.Later)
        {
            // The alternative recovers sooner in the scenarios in which its rival recovers later.
            var later = measure.Text(contrast.Value);
            var sooner = measure.Text(contrast.RivalValue);
            return contrast.IsGain
                ? $"{verb}{than} in {sooner} of the scenarios (later in {later})"
                : $"{verb}{than} in {later} of the scenarios (sooner in {sooner})";
        }

        if (measure == Measure.TwoPrimariesPossible)
        {
            return than.Length == 0 ? verb : $"{verb} (unlike {contrast.Rival.Label})";
        }

        return $"{verb}{than}{measure.Condition} ({Values(contrast)})";
    }

    /// <summary>None in a sample does not mean never.</summary>
    private static string Text(Measure measure, double value) =>
        measure.Topic == Topic.Safety && value == 0 ? "none seen" : measure.Text(value);
}
