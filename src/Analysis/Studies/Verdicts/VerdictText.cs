using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A <see cref="Verdict"/> as sentences for people, and as JSON for scripts.</summary>
internal static class VerdictText
{
    /// <summary>Differences against a rival that needs no name, such as "has less downtime (mean 1 s vs 4 s)".</summary>
    internal static string Clauses(IEnumerable<Contrast> differences) => DisplayText.Listed(differences.Select(Clause));

    /// <summary>Both values, such as "mean 1 s vs 4 s".</summary>
    internal static string Values(Contrast contrast)
    {
        var measure = contrast.Measure;
        var values = $"{Text(measure, contrast.Value)} vs {Text(measure, contrast.RivalValue)}";
        var what = measure switch
        {
            { IsShare: true } => "",
            { Topic: Topic.Writes } => "mean ",
            _ => $"{measure.Heading} ",
        };
        return $"{what}{values}";
    }

    /// <summary>Such as "1, 2 or 4". There must be at least one label.</summary>
    internal static string Either(IEnumerable<string> labels)
    {
        var all = labels.ToList();
        return all.Count == 1 ? all[0] : $"{string.Join(", ", all.SkipLast(1))} or {all[^1]}";
    }

    internal static JsonObject Json(Verdict verdict) => new()
    {
        ["kind"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(verdict.Kind.ToString()),
        ["alternatives"] = Names(verdict.Alternatives),
        ["choice"] = verdict.Choice.Name,
        ["equal"] = Names(verdict.Equal),
        ["gains"] = Json(verdict.Gains),
        ["prices"] = Json(verdict.Prices),
    };

    internal static JsonArray Json(IEnumerable<Contrast> contrasts) => [.. contrasts.Select(ContrastJson)];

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

    private static string Clause(Contrast contrast)
    {
        var measure = contrast.Measure;
        var verb = contrast.IsGain ? measure.Less : measure.More;
        if (measure == Measure.Later)
        {
            // The alternative recovers sooner in the scenarios in which its rival recovers later.
            var later = measure.Text(contrast.Value);
            var sooner = measure.Text(contrast.RivalValue);
            return contrast.IsGain
                ? $"{verb} in {sooner} of the scenarios (later in {later})"
                : $"{verb} in {later} of the scenarios (sooner in {sooner})";
        }

        return measure == Measure.TwoPrimariesPossible ? verb : $"{verb}{measure.Condition} ({Values(contrast)})";
    }

    /// <summary>None in a sample does not mean never.</summary>
    private static string Text(Measure measure, double value) =>
        measure.Topic == Topic.Safety && value == 0 ? "none seen" : measure.Text(value);
}
