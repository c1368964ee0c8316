using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Harm that a sweep's rows do not show still counts in the other commands.</summary>
public sealed class OneJudgeTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Compare_names_two_primaries()
    {
        var output = TestCli.Expect(ExitCode.Done, "compare", "zombie_primary", "--protocols", "v1_5,v2", "--out", _folder.Path).Output;
        MessageAssert.Names(output, "Two primaries served at once under V1.5.");
        var table = File.ReadAllText(Directory.GetFiles(_folder.Path, "*.csv").Single());
        MessageAssert.Names(table, "v1_5,two_primaries,,true", "v2,two_primaries,,false");
    }

    [Theory]
    [InlineData("disk_loss", "\"> 0\"")]
    [InlineData("crash", "0")]
    public void Writes_are_lost_if_no_disk_has_their_payloads(string ofPrimary, string lost) =>
        TestCli.Expect(ExitCode.Done, "compare", ConfigFiles.Write(_folder, $$"""
            {
              "title": "Only a hollow replica is left", "durability": "best_effort",
              "parameters": { "replicas": 1, "extent_fraction": 0.25, "latency": "10us", "volume_bytes": "1GiB" },
              "timeline": [
                { "time": "2s", "fault": "link_down", "node": 1 }, { "time": "9s", "fault": "payload_loss" },
                { "time": "10s", "fault": "link_up", "node": 1 }, { "time": "50s", "fault": "isolation_start", "node": 1 },
                { "time": "60s", "fault": "{{ofPrimary}}", "node": 0 }
              ],
              "expect": { "v1_5": { "ended": "unavailable", "lost_entries": {{lost}} }, "v2": { "lost_entries": 0 } }
            }
            """));

    [Fact]
    public void The_safety_test_lets_replicas_drop_out_apart()
    {
        var config = Sweep.Config.Configs.With(""" "weather": { "outage": "2min", "correlated_probability": 1 } """).EndingAt(500);
        var test = new Lab(default).Get(new SafetyTestStudy(config))!;
        Assert.InRange(test.CountsOf(ProtocolVersion.V15, Durability.SyncQuorum)[Measure.Lost].Count, 25, 500);
        Assert.Equal(0, test.CountsOf(ProtocolVersion.V2, Durability.SyncQuorum)[Measure.Lost].Count);
    }
}
