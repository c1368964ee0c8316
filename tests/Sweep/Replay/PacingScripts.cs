using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Replay;

/// <summary>Scenarios with one outage from 1 s on, 1,000 writes a second and a retention of 2,048 entries.</summary>
internal static class PacingScripts
{
    /// <summary>Writes outrun the replay, so V2.2 admits half of its rate: 400 a second.</summary>
    public const string SlowReplay = """ "catchup_rate": "800/s", "volume_bytes": "20GiB" """;

    /// <summary>A copy begins after 1 s and takes 5.12 s. So a replay is faster up to 1,024 + 5,000 × 6.12 = 31,624 entries.</summary>
    public const string SmallVolume = """ "catchup_rate": "5k/s", "volume_bytes": "1GiB" """;

    /// <summary>The WAL of a copy fits at (25,600 − 1,024) ÷ 51.2 s = 480 writes a second. V2.2 admits 7/8 of its limit.</summary>
    public const string SmallDevice = """
        "catchup_rate": "5k/s", "volume_bytes": "10GiB", "wal_capacity_bytes": "100MiB", "rebuild_reservation_bytes": "100MiB"
        """;

    public static string Write(TemporaryFolder folder, string parameters, int outageS, string expect = "")
    {
        File.WriteAllText(folder["pacing.json"], $$"""
            {
              "title": "One outage", "parameters": { "write_rate": "1k/s", "retention_bytes": "8MiB", {{parameters}} },
              "timeline": [
                { "time": "1s", "fault": "link_down", "node": 1 }, { "time": "{{1 + outageS}}s", "fault": "link_up", "node": 1 }
              ],
              "expect": { {{expect}} }
            }
            """);
        return folder["pacing.json"];
    }

    public static ScriptReplay Load(string parameters, int outageS)
    {
        using var folder = new TemporaryFolder();
        return ScriptReplay.Of(ScenarioReader.Load(Write(folder, parameters, outageS)));
    }
}
