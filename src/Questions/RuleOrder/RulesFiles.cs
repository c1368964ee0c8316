using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.RuleOrder;

/// <summary>A <see cref="RulesAnswer"/> for programs, and as configs (docs/rules.md).</summary>
internal static class RulesFiles
{
    /// <summary>A sweep of the start, the smallest safe change and the final design, on the scenarios that the answer reports.</summary>
    public static byte[] DesignConfig(RulesAnswer answer)
    {
        var (from, rows) = (answer.Question.From, answer.Rows);
        List<ProtocolVersion> versions = [from];
        Variant Named(string name, string label, RouteRow row) =>
            from.IsCalled(name) || from.IsCalled(label) ? Named($"{name}_2", $"{label} 2", row) : row.Design.AsVariant(name, label, from);
        versions.AddRange(answer.SafetySteps > 0 ? [Named("smallest_safe", "Smallest safe change", rows[1])] : []);
        versions.AddRange(rows.Count > 1 + answer.SafetySteps ? [Named("final", "Final design", rows[^1])] : []);
        return ConfigOf(answer, "-design", "What does each part of the plan gain?", versions);
    }

    /// <summary>For each rule that pays in a shipped scenario, the two designs that show it.</summary>
    public static byte[] LeftOutConfig(RulesAnswer answer)
    {
        IEnumerable<Variant> Variants(LeftOut one)
        {
            var (pair, (with, without)) = (one.InScenario!.Pair, VariantNamesOf(one));
            return [pair.Without.AsVariant(without, without, answer.Question.From), pair.With.AsVariant(with, with, answer.Question.From)];
        }

        var variants = answer.LeftOut.Where(one => one.InScenario is not null).SelectMany(Variants);
        return ConfigOf(answer, "-left-out", "Where do the rules that were left out pay?", [.. variants.Take(VariantReader.MostVariants)]);
    }

    public static (string With, string Without) VariantNamesOf(LeftOut one) =>
        ($"with_{one.Rule.Rules[0].Rule}", $"no_{one.Rule.Rules[0].Rule}");

    public static string Json(RulesAnswer answer) => Example.Indented(new JsonObject
    {
        ["from"] = answer.Question.From.Name,
        ["to"] = answer.Question.To.Name,
        ["faults"] = answer.Question.Faults,
        ["scenarios"] = answer.Question.Scenarios,
        ["start_flaw"] = Of(answer.Flaws.OfStart),
        ["target_flaw"] = Of(answer.Flaws.OfTarget),
        ["promises_kept"] = PromisesIn(answer.Route.NeedsAllDisks ? 0 : answer.Route.Kept),
        ["promises_kept_unless_a_disk_dies"] = PromisesIn(answer.Route.Kept),
        ["smallest_changes"] = List(answer.Route.Smallest, NamesOf),
        ["steps"] = List(answer.Rows, row => Of(row, answer.Question.From)),
        ["left_out"] = List(answer.LeftOut, one => new JsonObject
        {
            ["change"] = one.Rule.Name,
            ["effect"] = Of(one.Effect),
            ["exercised"] = one.IsExercised,
            ["flaw"] = Of(one.Flaw),
            ["pays_in_scenario"] = one.InScenario?.Scenario.Name,
            ["effect_in_extremes"] = Of(one.InExtremes?.Effect),
        }),
        ["traps"] = List(answer.Traps, trap => new JsonObject
        {
            ["change"] = trap.Rule.Name,
            ["after_step"] = trap.AfterSteps,
            ["promise"] = Spelling.Of(trap.Promise),
            ["cures"] = NamesOf(trap.Cures),
            ["sequence"] = trap.Sequence is { } sequence ? CheckJson.ToJson(sequence) : null,
        }),
        ["v2_limits"] = List(answer.Limits, limit => new JsonObject
        {
            ["setting"] = limit.Setting.Key,
            ["best"] = limit.Best is { } best
                ? JsonNode.Parse(best.Canonical)
                : null,
            ["effect"] = Of(limit.Effect),
        }),
    });

    private static byte[] ConfigOf(RulesAnswer answer, string suffix, string title, List<ProtocolVersion> versions) =>
        ConfigLock.WriteBriefly(answer.Question.Config.Sibling(
            suffix, title, answer.Question.Scenarios, ProtocolList.InOrder(versions is [] ? [answer.Question.From] : versions)));

    private static JsonObject Of(RouteRow row, ProtocolVersion from)
    {
        var variant = ConfigLock.ToJson(row.Design.AsVariant(of: from), withLabel: false);
        variant.Remove(ConfigKeys.Name);
        var json = new JsonObject
        {
            ["changes"] = NamesOf(row.Changes),
            ["safe"] = row.IsSafe,
            ["design"] = variant,
            ["effect"] = Of(row.Effect),
        };
        foreach (var column in RouteColumn.All)
        {
            json[column.Name] = Number(row.Sample[column.Measure]);
        }

        return json;
    }

    private static JsonObject? Of(Flaw? flaw) => flaw is null ? null : new()
    {
        ["promise"] = flaw.Promise is { } promise ? Spelling.Of(promise) : "undecided",
        ["sequence"] = flaw.Sequence is { } sequence ? CheckJson.ToJson(sequence) : null,
        ["scenario"] = flaw.Scenario,
    };

    private static JsonObject? Of(Effect? effect) => effect is null ? null : new()
    {
        ["worth_it"] = effect.IsWorthIt,
        ["gains"] = Of(effect.Gains),
        ["prices"] = Of(effect.Prices),
    };

    private static JsonArray Of(List<Contrast> contrasts) => List(contrasts, one => new JsonObject
    {
        ["measure"] = one.Name,
        ["value"] = Number(one.Measure.Shown(one.Value)),
        ["value_before"] = Number(one.Measure.Shown(one.RivalValue)),
    });

    /// <summary>JSON has no number for "never".</summary>
    private static JsonNode? Number(double value) => double.IsFinite(value) ? value : null;

    private static JsonArray NamesOf(IEnumerable<ChangeSet> changes) => List(changes, change => change.Name);

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> toJson) => [.. items.Select(toJson)];

    private static JsonArray PromisesIn(int set) => List(Promises.In(set).Order(), one => Spelling.Of(one));
}
