using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>A config can give the boundary charts scenarios of their own, which count nowhere else.</summary>
public sealed class ChartedScenariosTests : IDisposable
{
    private const string _charts = """
        "boundary_charts": { "count": 3000, "parameters": { "catchup_rate": { "of": "write_rate", "times": { "uniform": [0.5, 3] } } } },
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Heavy]
    public void The_charts_equal_those_of_their_own_sweep_and_nothing_else_changes()
    {
        Run(Config(_charts), "with");
        Run(Config(""), "without");
        Run(_folder["with/report/boundary-charts.json"], "own");
        string Read(string file) => File.ReadAllText(_folder[file]);
        Assert.Contains("\nreplay_rate,", Read("with/report/v2-boundaries.csv"), StringComparison.Ordinal);
        Assert.Equal(Read("own/report/v2-boundaries.csv"), Read("with/report/v2-boundaries.csv"));
        Assert.Contains("the config adds 3,000 extra scenarios", Read("with/report/index.html"), StringComparison.Ordinal);
        Assert.Equal(Read("without/report/summary.csv"), Read("with/report/summary.csv"));
        Assert.Equal(TemporaryFolder.HashesOf(_folder["without/rows"]), TemporaryFolder.HashesOf(_folder["with/rows"]));

        // So the block can be added to a finished sweep.
        Assert.Contains("Nothing to simulate", Run(Config(_charts), "without"), StringComparison.Ordinal);
        Assert.Equal(Read("with/report/index.html"), Read("without/report/index.html"));
    }

    [Theory]
    [InlineData("""{ "count": 10, "parameters": { "outage": "1s" } }""", "the sweep's weather")]
    [InlineData("""{ "count": 10, "parameters": { "latency": "1s" } }""", "boundary_charts.parameters.latency", "barrier_timeout")]
    [InlineData("""{ "count": "1G", "parameters": {} }""", "boundary_charts.count", "10,000,000")]
    public void A_wrong_block_is_refused(string block, params string[] facts) =>
        MessageAssert.Names(
            Assert.Throws<ConfigException>(() => ConfigReader.Load(Config($"\"boundary_charts\": {block},"))).Message, facts);

    [Theory]
    [InlineData("bursty")]
    [InlineData("fleet")]
    public void Every_cluster_behind_a_shipped_verdict_replays_faster_than_it_usually_writes(string name)
    {
        var specs = ConfigReader.Load(ShippedConfigs.PathOf(name)).Specs;
        Assert.IsType<FamilySpec>(specs[VolumeParameters.CatchupRate]);
        Assert.True(specs.Support(VolumeParameters.CatchupRate).Min > specs.Support(VolumeParameters.WriteRate).Max);
    }

    private string Config(string charts) => ConfigFiles.Write(_folder, $$"""
        {
          "name": "test", "count": 4000, "protocols": ["v1_5", "v2"], {{charts}}
          "parameters": { "catchup_rate": "100k/s" }, "weather": { "outage": { "log_uniform": ["1s", "10s"] } }
        }
        """);

    private string Run(string config, string folder) =>
        TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder[folder], "--no-slides").Errors;
}
