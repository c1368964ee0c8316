using System.Text.Json.Nodes;

namespace WalSweep.Analysis.Checking;

/// <summary>A check's result for programs (docs/check.md, "JSON").</summary>
internal static class CheckJson
{
    public static string Text(CheckResult result) => Example.Indented(new JsonObject
    {
        ["faults"] = result.Faults,
        ["interrupted"] = result.IsInterrupted,
        ["kinds"] = new JsonArray([.. KindsIn(result.Plan.Kinds).Select(kind => (JsonNode)Spelling.Of(kind))]),
        ["lost_disks"] = result.Plan.LostDisks,
        ["clusters"] = new JsonArray([.. result.Clusters.Select(cluster => cluster.Scenario.ParametersToJson())]),
        ["results"] = new JsonArray([.. result.Versions.Select(ToJson)]),
    });

    public static IEnumerable<StepKinds> KindsIn(StepKinds kinds) =>
        Enum.GetValues<StepKinds>().Where(kind => kind != StepKinds.All && kinds.HasFlag(kind));

    public static JsonObject ToJson(Counterexample shortest) => new()
    {
        ["cluster"] = shortest.Cluster.Number,
        ["faults"] = shortest.Steps.Length,
        ["text"] = shortest.Text(),
        ["timeline"] = Example.ToJson(shortest.Timeline),
        ["random"] = shortest.IsRandom,
        ["scenario"] = shortest.Cluster.SweepScenario,
    };

    private static JsonObject ToJson(VersionResult result) => new()
    {
        ["protocol"] = result.Version.Name,
        ["durability"] = Spelling.Of(result.Mode),
        ["sequences"] = result.Counts.Sequences,
        ["undecided"] = result.Counts.Undecided,
        ["random_sequences"] = result.RandomCounts.Sequences,
        ["random_undecided"] = result.RandomCounts.Undecided,
        ["scenarios"] = result.SweepCounts.Sequences,
        ["scenarios_undecided"] = result.SweepCounts.Undecided,
        ["promises"] = PromisesToJson(result),
    };

    private static JsonObject PromisesToJson(VersionResult result)
    {
        var promises = new JsonObject();
        foreach (var promise in Enum.GetValues<Promise>())
        {
            promises[Spelling.Of(promise)] = PromiseToJson(result, promise);
        }

        return promises;
    }

    private static JsonObject PromiseToJson(VersionResult result, Promise promise)
    {
        if (result.Shortest[(int)promise] is not { } shortest)
        {
            return new() { ["result"] = result.Keeps(promise) == Kept.Undecided ? "undecided" : "holds" };
        }

        var broken = new JsonObject { ["result"] = "broken", ["shortest"] = ToJson(shortest) };
        var fix = SettingFix.Find(shortest);
        if (fix is not null)
        {
            broken["fixed_by"] = new JsonObject { [fix.Parameter.Key] = Example.ToJson(fix.Value, fix.Parameter.Unit) };
        }

        return broken;
    }
}
