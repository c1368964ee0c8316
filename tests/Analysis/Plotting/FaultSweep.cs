using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>A small sweep whose faults happen only sometimes, with two entry sizes and a label in two scripts.</summary>
public sealed class FaultSweep : IDisposable
{
    private const string Config = """
        {
          "name": "faults", "seed": 5, "count": 4000, "durability": "best_effort",
          "protocols": ["v2", "v1_5", { "name": "big", "label": "大容量 WAL", "of": "v2", "parameters": { "retention_bytes": "4GiB" } }],
          "parameters": {
            "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "30k/s",
            "entry_bytes": { "choice": ["1KiB", "4KiB"] }, "retention_bytes": { "choice": ["64MiB", "1GiB"] }
          },
          "weather": {
            "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.5,
            "outages": { "choice": [1, 2, 3] }, "outage_gap": { "uniform": ["1s", "1min"] },
            "burst_probability": 0.4, "burst_factor": { "uniform": [2, 10] },
            "primary_losses": { "choice": [0, 1] }, "primary_loss": { "uniform": ["1s", "1min"] }
          }
        }
        """;

    private readonly TemporaryFolder _folder = new();

    public FaultSweep()
    {
        File.WriteAllText(_folder["faults.json"], Config);
        TestCli.Expect(ExitCode.Done, "run", _folder["faults.json"], "--out", Root, "--no-report");
    }

    internal string Root => _folder["out"];

    public void Dispose() => _folder.Dispose();
}
