using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Engine.Metamorphic;

/// <summary>A row depends only on its scenario and protocol, not on what the worker ran before.</summary>
[Sampled]
public class RowIndependenceTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261206;
    private const int _rows = 600;

    /// <summary>Mixes trials with and without failovers.</summary>
    [Fact]
    [Heavy]
    public void Reusing_one_buffer_for_trials_in_any_order_changes_no_outcome()
    {
        output.WriteLine($"seed {_seed}");
        var scenarios = Enum.GetValues<ScenarioFamily>().SelectMany(family =>
        {
            var next = family.Drawing(_seed);
            return Enumerable.Range(0, TestSample.Size(small: 500, full: 2_000, longest: 50_000)).Select(_ => next());
        }).ToArray();
        var trials =
            scenarios.SelectMany(scenario => ProtocolVersion.All.Select(version => (Scenario: scenario, Version: version))).ToArray();
        new Random(_seed).Shuffle(trials);
        var state = new TrialState();
        foreach (var (scenario, version) in trials)
        {
            var shared = Simulation.Run(version, scenario.Scenario, ref state);
            Assert.Equal(OutcomeText.Of(scenario.Run(version)), OutcomeText.Of(shared));
        }
    }

    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void The_order_of_protocols_in_a_config_does_not_change_the_output(ScenarioFamily family)
    {
        var config = Sweep(family);
        var reversed = WithProtocols(config, config.Protocols.Reverse());
        Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(reversed));
        Assert.Equal(Write(Worker(config), new Part(0, 0, _rows)), Write(Worker(reversed), new Part(0, 0, _rows)));
    }

    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void The_rows_of_a_protocol_do_not_depend_on_which_other_protocols_run(ScenarioFamily family)
    {
        var config = Sweep(family);
        var together = Rows(Write(Worker(config), new Part(0, 0, _rows)));
        foreach (var version in config.Protocols)
        {
            var alone = Rows(Write(Worker(WithProtocols(config, [version])), new Part(0, 0, _rows)));
            Assert.Equal(together.Where(row => row.Contains($"protocol={version.Name} ", StringComparison.Ordinal)), alone);
        }
    }

    [Theory]
    [Heavy]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    public void The_rows_of_a_scenario_do_not_depend_on_its_part_or_on_earlier_work(ScenarioFamily family)
    {
        var config = Sweep(family);
        var whole = Rows(Write(Worker(config), new Part(0, 0, _rows)));
        var worker = Worker(config);
        var pieces = new SortedDictionary<long, List<string>>();
        foreach (var (first, count) in ((long, long)[])[(500, 100), (0, 1), (133, 367), (1, 132)])
        {
            pieces[first] = Rows(Write(worker, new Part(0, first, count)));
        }

        Assert.Equal(whole, pieces.Values.SelectMany(rows => rows));
    }

    private static SweepConfig Sweep(ScenarioFamily family) =>
        family == ScenarioFamily.Replicas ? SmallSweep.Config(_rows) : ConfigReader.Load(Golden.PathOf("configs/failover.json"));

    private static SweepConfig WithProtocols(SweepConfig config, IEnumerable<ProtocolVersion> protocols)
    {
        var text = System.Text.Json.Nodes.JsonNode.Parse(ConfigLock.Write(config))!;
        text["protocols"] =
            new System.Text.Json.Nodes.JsonArray([.. protocols.Select(version => (System.Text.Json.Nodes.JsonNode)version.Name)]);
        return WalSweep.Tests.Sweep.Config.Configs.Parse(text.ToJsonString());
    }

    private static PartSimulator Worker(SweepConfig config) => new(new SweepJob(config, SmallSweep.Options(2, config), rowsEvery: 1));

    private static byte[] Write(PartSimulator worker, Part part)
    {
        using var file = new MemoryStream();
        Assert.True(worker.TryWrite(part, file, CancellationToken.None, out _));
        return file.ToArray();
    }

    /// <summary>Each row as text, with every bit of its numbers.</summary>
    private static List<string> Rows(byte[] file)
    {
        using var reader = RowReader.Open(file, "part");
        var columns = reader.Schema.Columns;
        var cursor = reader.Read([.. columns]);
        var rows = new List<string>();
        while (cursor.MoveNext())
        {
            for (var row = 0; row < cursor.RowCount; row++)
            {
                rows.Add(string.Concat(columns.Select((column, index) => $"{column.Name}={column.Text(cursor.Number(index, row))} ")));
            }
        }

        return rows;
    }
}
