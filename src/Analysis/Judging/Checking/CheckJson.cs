using System.Text.Json.Nodes;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Checking;

/// <summary>A check's result for programs (docs/check.md, "JSON").</summary>
internal static class CheckJson
{
    public static string Text(CheckResult result) => Example.Indented(Of(result));

    private static JsonObject Of(CheckResult result) => new()
    {
        ["faults"] = result.Faults,
        ["interrupted"] = result.IsInterrupted,
        ["kinds"] = new JsonArray([.. KindsIn(result.Plan.Kinds).Select(kind => (JsonNode)Spelling.Of(kind))]),
        ["lost_disks"] = result.Plan.LostDisks,
        ["clusters"] = new JsonArray([.. result.Clusters.Select(cluster => cluster.Scenario.ParametersToJson())]),
        ["results"] = new JsonArray([.. result.Versions.Select(Of)]),
    };

    public static IEnumerable<StepKinds> KindsIn(StepKinds kinds) =>
        Enum.GetValues<StepKinds>().Where(kind => kind != StepKinds.All && kinds.HasFlag(kind));

    public static JsonObject Of(Counterexample shortest) => new()
    {
        ["cluster"] = shortest.Cluster.Number,
        ["faults"] = shortest.Steps.Length,
        ["text"] = shortest.Text(),
        ["timeline"] = Example.ToJson(shortest.Timeline),
        ["random"] = shortest.IsRandom,
        ["scenario"] = shortest.Cluster.SweepScenario,
    };

    private static JsonObject Of(VersionResult found) => new()
    {
        ["protocol"] = found.Version.Name,
        ["durability"] = Spelling.Of(found.Mode),
        ["sequences"] = found.Counts.Sequences,
        ["undecided"] = found.Counts.Undecided,
        ["random_sequences"] = found.RandomCounts.Sequences,
        ["random_undecided"] = found.RandomCounts.Undecided,
        ["scenarios"] = found.SweepCounts.Sequences,
        ["scenarios_undecided"] = found.SweepCounts.Undecided,
        ["promises"] = new JsonObject(Enum.GetValues<Promise>().Select(promise => KeyValuePair.Create(
            Spelling.Of(promise), (JsonNode?)Of(found.Shortest[(int)promise], found.Keeps(promise) == Kept.Undecided)))),
    };

    private static JsonObject Of(Counterexample? shortest, bool isUndecided) => ConfigLock.WithoutNulls(
        ("result", shortest is not null ? "broken" : isUndecided ? "undecided" : "holds"),
        ("shortest", shortest is null ? null : Of(shortest)),
        ("fixed_by", shortest is null ? null : Of(SettingFix.Of(shortest))));

    private static JsonObject? Of(SettingFix? fix) =>
        fix is null ? null : new() { [fix.Parameter.Key] = Example.ToJson(fix.Value, fix.Parameter.Unit) };
}
