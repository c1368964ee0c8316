using WalSweep.Analysis.Counting;
using WalSweep.Engine;
using WalSweep.Sweep.Config;

namespace WalSweep.Benchmarks.Probe;

/// <summary>Members that the first releases lack. The probe must compile against those too, so it finds these by name.</summary>
internal static class LaterFeatures
{
    /// <summary>V1, V1.5, V2, and V2 amended and V2 recommended if the revision has them.</summary>
    public static Dictionary<string, ProtocolVersion> Versions { get; } = FindVersions();

    /// <summary>Tries every sequence of two faults on V2, and returns their number. Null before Release 7.</summary>
    public static Func<long>? Check { get; } = FindCheck();

    /// <summary>
    /// The public call also runs random searches, whose size differs between revisions. Only the plan can turn those off.
    /// </summary>
    private static Func<long>? FindCheck()
    {
        static Type? Find(string name) => typeof(SweepTally).Assembly.GetType($"WalSweep.Analysis.Checking.{name}");
        static object Get(object of, string name) =>
            (of.GetType().GetProperty(name)?.GetValue(of) ?? of.GetType().GetField(name)!.GetValue(of))!;
        if (Find("SafetyJudge") is not { } judge)
        {
            return null;
        }

        var config = ConfigReader.Parse("""{ "name": "probe", "count": 1, "protocols": ["v2"] }"""u8, "", "");
        var plan = Find("CheckPlan")!.GetMethod("Of")!.Invoke(null, [config, null])!;
        plan.GetType().GetProperty("Faults")!.SetValue(plan, 2);
        plan.GetType().GetProperty("Random")!.SetValue(plan, 0L);
        return () =>
        {
            var search = Activator.CreateInstance(judge, plan, new ParallelOptions { MaxDegreeOfParallelism = 1 });
            var versions = (IEnumerable<object>)Get(judge.GetMethod("Run")!.Invoke(search, null)!, "Versions");
            return (long)Get(Get(versions.Single(), "Counts"), "Sequences");
        };
    }

    private static Dictionary<string, ProtocolVersion> FindVersions()
    {
        var versions = new[] { ProtocolVersion.V1, ProtocolVersion.V15, ProtocolVersion.V2 }.ToDictionary(version => version.Name);
        try
        {
            var amended = ConfigReader.Parse("""{ "name": "probe", "count": 1, "protocols": ["v2_amended"] }"""u8, "", "").Protocols[0];
            versions[amended.Name] = (ProtocolVersion)typeof(ProtocolVersion).GetProperty("Base")!.GetValue(amended)!;
        }
        catch (ConfigException)
        {
            // The revision does not know that name, so the report marks its row as new.
        }

        if (ProtocolVersion.Find("v2_recommended") is { } recommended)
        {
            versions[recommended.Name] = recommended;
        }

        return versions;
    }
}
