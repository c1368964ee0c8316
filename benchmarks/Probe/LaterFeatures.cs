using WalSweep.Analysis.Counting;
using WalSweep.Engine;
using WalSweep.Sweep.Config;

namespace WalSweep.Benchmarks.Probe;

/// <summary>Public members that the first releases lack. The probe must compile against those too, so it finds these by name.</summary>
internal static class LaterFeatures
{
    /// <summary>V1, V1.5, V2, and V2 amended if the revision has it.</summary>
    public static Dictionary<string, ProtocolVersion> Versions { get; } = FindVersions();

    /// <summary>Checks V2 with two faults; null if the revision has no <c>check</c>.</summary>
    public static Action? Check { get; } =
        typeof(SweepTally).Assembly.GetType("WalSweep.Analysis.Checking.SafetyCheck")?.GetMethod("Run") is { } run
            ? () => run.Invoke(null, [ProtocolVersion.V2, 2, Durability.SyncQuorum, null, CancellationToken.None])
            : null;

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

        return versions;
    }
}
