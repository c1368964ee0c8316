using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>The tables on streaming and on bitmaps in results/README.md are what their commands simulate.</summary>
[Heavy]
public sealed class ResultTablesTests
{
    private const string _page = "results/README.md";
    private const int _scenarios = 50_000;

    private static readonly string _bitmaps = Golden.Read(_page).Split("--set 'protocols=")[1].Split('\'')[0];

    [Fact]
    public void The_table_on_streaming_has_the_simulated_numbers()
    {
        var results = Run("['v1_5', 'v2', 'v2_recommended']", new ConfigChange("--set", "parameters.rebuild_tail", "streamed"));
        foreach (var (label, result) in results)
        {
            var stranded = NumberText.RarePercent(result[Measure.NotRecovered]);
            AssertSays($"| {label} | {stranded} | {result[Measure.Mean]:0} s | {NumberText.Bytes(result[Measure.WalKept])} |");
        }
    }

    [Fact]
    public void The_table_on_bitmaps_has_the_simulated_numbers()
    {
        var failovers = Run(_bitmaps, new ConfigChange("--set", "weather.primary_losses", "1"));
        foreach (var (label, result) in Run(_bitmaps))
        {
            var wal = NumberText.Bytes(result[Measure.WalKept]);
            AssertSays($"| {label} | {result[Measure.Mean]:0} s | {failovers[label][Measure.Mean]:0} s | {wal} |");
        }

        var rewritten = Run(_bitmaps.Replace("\"changed_fraction\": 1", "\"changed_fraction\": 0.25", StringComparison.Ordinal));
        AssertSays($"the bitmap takes {rewritten["bitmap"][Measure.Mean]:0} s");
    }

    private static void AssertSays(FormattableString text) =>
        Assert.Contains(FormattableString.Invariant(text).Replace('\u00a0', ' '), Golden.Read(_page), StringComparison.Ordinal);

    private static Dictionary<string, ExperimentResult> Run(string protocols, params ConfigChange[] changes)
    {
        var sweep = ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), [new("--set", "protocols", protocols), .. changes]);
        Measure[] measures = [Measure.NotRecovered, Measure.Mean, Measure.WalKept];
        var experiments = sweep.Protocols.Select(version => new Experiment(version, new(sweep, _scenarios), measures));
        var results = new ExperimentRunner(default).SimulateAll([.. experiments]);
        return sweep.Protocols.Select(version => version.Label).Zip(results).ToDictionary();
    }
}
