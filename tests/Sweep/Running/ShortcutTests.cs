using System.Runtime.InteropServices;
using WalSweep.Tests.Engine;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>A trial that is copied from another version has the bytes of one that is simulated.</summary>
[Sampled]
public sealed class ShortcutTests
{
    private const string _versions = """
        ["v1", "v1_5", "v2", "v2_1", "v2_no_lineage_promotion", "v2_2", "v2_3", "v1_5_built",
          { "name": "more", "of": "v1_5", "parameters": { "retention_bytes": "8GiB", "retention_time": "none" } },
          { "name": "safer", "of": "v1_5", "rules": { "promotion": "established", "epoch_on_restart": "v2", "truncation": "v2" },
            "parameters": { "retention_bytes": "8GiB", "retention_time": "none" } },
          { "name": "slower", "of": "v1_5", "parameters": { "retention_time": "3s", "control_cycle": "7s" } }]
        """;

    private static int Scale => TestSample.IsLong ? 200 : 1;

    [Theory]
    [InlineData("fleet")]
    [InlineData("extremes")]
    [InlineData("failover")]
    [InlineData("boundaries")]
    [Heavy]
    public void A_part_has_the_rows_and_counts_of_a_run_that_simulates_every_trial(string name)
    {
        var config = ConfigReader.LoadChanged(
            ShippedConfigs.PathOf(name), [new("--set", "protocols", _versions), new("--set", "rows", "\"all\"")]);
        (byte[] Rows, byte[] Counts) Write(bool isPlain)
        {
            using var file = new MemoryStream();
            var options = new RunOptions { Origin = name, Threads = 1, Check = isPlain, CreateTally = () => new SweepTally(config) };
            var part = new PartPlan(count: Math.Min(600 * Scale, 60_000), rowsEvery: 1)[0];
            Assert.True(new PartSimulator(new SweepJob(config, options, 1)).TryWrite(part, file, default, out var content));
            return (file.ToArray(), content.Tally);
        }

        var (plain, shortened) = (Write(isPlain: true), Write(isPlain: false));
        Assert.Equal(plain.Rows, shortened.Rows);
        Assert.Equal(plain.Counts, shortened.Counts);
    }

    [Fact]
    public void A_version_copies_from_the_one_that_differs_least_and_runs()
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("fleet"), [new("--set", "protocols", _versions)]);
        string Twins(Func<ProtocolVersion, bool> runs) => string.Join(", ", config.Protocols.Zip(Shortcut.AllOf(config, runs))
            .Where(one => runs(one.First) && one.Second.Twin >= 0).Select(one => $"{one.First} {config.Protocols[one.Second.Twin]}"));
        Assert.Equal("v2_no_lineage_promotion v2, v2_2 v2_1, v2_3 v2_2, more v1_5, safer more, v1_5_built v1_5", Twins(_ => true));
        Assert.Equal(
            "v2_no_lineage_promotion v2, more v1_5, safer more, v1_5_built v1_5", Twins(one => one.Name is not ("v2_1" or "v2_2")));
    }

    [Fact]
    public void On_random_scenarios_what_is_called_unreached_changes_no_outcome()
    {
        var (scenarios, random, copied) = (new RandomScenarios(TestSample.Seed + 76), new Random(76), new int[3]);
        double Around(double value) => value * Math.Pow(4, (2 * random.NextDouble()) - 1);
        for (var index = 0; index < TestSample.Size(small: 4_000, full: 20_000 * Scale); index++)
        {
            var drawn = scenarios.Next();
            var own = drawn.Parameters with
            {
                RateEstimate = index % 2 == 0 ? 1 : Around(1),
                ChangedFraction = index % 5 == 0 ? 0.5 : double.PositiveInfinity,
            };
            var other = own with { RetentionBytes = Around(own.RetentionBytes), RetentionTimeS = Around(own.RetentionTimeS) };
            var scenario = new Scenario(in own, drawn.Timeline);
            var scope = Scopes.ForOutcomeOf(in scenario);
            var v15 = Simulation.Run(ProtocolVersion.V15, new(in other, drawn.Timeline));
            var (v21, v22) = (Simulation.Run(ProtocolVersion.V21, scenario), Simulation.Run(ProtocolVersion.V22, scenario));
            (bool IsUnreached, Outcome Twin, ProtocolVersion Version)[] claims =
            [
                (Unreached.Retentions(in scenario, scope, in other, in v15), v15, ProtocolVersion.V15),
                (Unreached.RulesOfV22(in scenario, scope, in v21), v21, ProtocolVersion.V22),
                (Unreached.RulesOfV23(in scenario, scope, in v22), v22, ProtocolVersion.V23),
            ];
            foreach (var (kind, (_, twin, version)) in claims.Index().Where(claim => claim.Item.IsUnreached))
            {
                copied[kind]++;
                Outcome[] both = [twin, Simulation.Run(version, scenario)];
                var bytes = MemoryMarshal.AsBytes(both.AsSpan());
                Assert.True(bytes[..(bytes.Length / 2)].SequenceEqual(bytes[(bytes.Length / 2)..]), $"scenario {index}, {version}");
            }
        }

        var least = TestSample.Size(small: 0, full: 100);
        Assert.All(copied, count => Assert.True(count > least, $"only {count} trials could be copied"));
    }
}
