using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Space;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>A worker skips the failover columns until it meets a failover. That must not change its output.</summary>
public sealed class RareFailoverTests
{
    /// <summary>More than fit in one row group or one batch of counts, so that the buffers are reused.</summary>
    private const int Scenarios = 70_000;

    private static readonly SweepConfig _config = Configs.Parse("""
        {
          "name": "rare", "count": 70000, "durability": "best_effort",
          "parameters": { "write_rate": { "log_uniform": ["100/s", "10k/s"] }, "latency": "20ms" },
          "weather": {
            "outage": { "log_uniform": ["1s", "1min"] },
            "primary_losses": { "choice": { "values": [0, 1], "weights": [3000, 1] } },
            "primary_loss": "5min"
          }
        }
        """);

    [Fact]
    [Heavy]
    public void Skipping_failover_columns_changes_no_row()
    {
        Assert.Equal(Simulate(poison: true).Rows, Simulate(poison: false).Rows);
    }

    [Fact]
    [Heavy]
    public void Skipping_failover_columns_changes_no_count()
    {
        var (scene, tally) = (new Scene(_config), new SweepTally(_config));
        var losing = new List<int>();
        for (var scenario = 0; scenario < Scenarios; scenario++)
        {
            scene.Draw(scenario);
            var parameters = scene.Parameters;
            var outcomes = _config.Protocols.Select(one => Simulation.Run(one, new Scenario(in parameters, scene.Timeline))).ToArray();
            tally.Add(new(scene.Varied, new[] { scene.Weather }, outcomes));
            if (outcomes.Any(outcome => outcome.LostEntries > 0))
            {
                losing.Add(scenario);
            }
        }

        Assert.InRange(losing[0], 100, 15_000);
        Assert.Equal(tally.Save(), Simulate(poison: false).Counts);
    }

    private static (byte[] Rows, byte[] Counts) Simulate(bool poison)
    {
        var options = new RunOptions { Origin = _config.Name, Threads = 1, Poison = poison, CreateTally = () => new SweepTally(_config) };
        using var file = new MemoryStream();
        var worker = new PartSimulator(new SweepJob(_config, options, rowsEvery: 1));
        Assert.True(worker.TryWrite(new Part(0, 0, Scenarios), file, CancellationToken.None, out var content));
        return (file.ToArray(), content.Tally);
    }
}
