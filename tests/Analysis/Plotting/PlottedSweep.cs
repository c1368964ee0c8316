using WalSweep.Analysis.Plotting;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>A small sweep with every kind of column and outcome, and a variant with its own retention.</summary>
public sealed class PlottedSweep : IDisposable
{
    private const string Config = """
        {
          "name": "plotted", "seed": 94, "count": 9000,
          "protocols": ["v1", "v1_5", "v2", { "name": "roomy", "of": "v2", "parameters": { "retention_bytes": "4GiB" } }],
          "durability": { "choice": ["best_effort", "sync_quorum"] },
          "parameters": {
            "write_rate": { "log_uniform": ["100/s", "50k/s"] },
            "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [0.8, 10] } },
            "retention_bytes": { "choice": ["64MiB", "1GiB"] },
            "reservation_ttl": { "choice": ["10s", "none"] },
            "max_rounds": { "log_uniform": [1, 200] },
            "rebuild_tail": "held",
            "plan_delay": { "of": "control_cycle", "times": 0.1 },
            "control_cycle": { "uniform": ["1s", "1min"] }
          },
          "weather": {
            "outage": { "log_uniform": ["100ms", "1h"] },
            "restart_probability": 0.5, "address_change_probability": 0.5,
            "primary_losses": { "choice": [0, 1] }, "outages": { "choice": { "values": [0, 1], "weights": [1, 9] } }
          }
        }
        """;

    private readonly TemporaryFolder _folder = new();

    public PlottedSweep()
    {
        File.WriteAllText(ConfigPath, Config);
        TestCli.Expect(ExitCode.Done, "run", ConfigPath, "--out", Root, "--no-report");
    }

    internal string ConfigPath => _folder["plotted.json"];

    internal string Root => _folder["out"];

    public void Dispose() => _folder.Dispose();

    /// <summary>Plots a new sweep of <c>regions</c>, which runs with these options.</summary>
    internal static PlotCounts CountRegions(PlotRequest request, string options)
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, ["run", "regions", "--out", folder["out"], "--no-report", .. options.Split(' ')]);
        return Count(folder["out"], request, null);
    }

    internal PlotCounts Count(PlotRequest request, IProgressSink? progress = null) => Count(Root, request, progress);

    private static PlotCounts Count(string root, PlotRequest request, IProgressSink? progress)
    {
        var (layout, config, audit) = StoredSweep.Find(new ResultsLayout(root));
        return PlotCounts.Of(layout, config, audit, request, progress, CancellationToken.None);
    }
}
