using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>The tables in results/README.md are what their commands simulate.</summary>
[Heavy]
public sealed class ResultTablesTests
{
    private const string _page = "results/README.md";
    private const int _scenarios = 50_000;

    private static readonly string _streaming = Golden.Read(_page).Split("--set 'protocols=")[1].Split('\'')[0];
    private static readonly string _bitmaps = Golden.Read(_page).Split("--set 'protocols=")[2].Split('\'')[0];

    [Fact]
    public void The_table_on_streaming_has_the_simulated_numbers()
    {
        var sweep = SweepOf(_streaming, new ConfigChange("--set", "parameters.rebuild_tail", "streamed"));
        Assert.All(sweep.Protocols, version =>
        {
            var trials = new VersionTrials(sweep, version, default).FinishRange(0, _scenarios).Select(trial => trial.Outcome).ToList();
            var stranded = NumberText.RarePercent(trials.Average(trial => trial.Ended == Ending.Completed ? 0 : 1));
            var meanS = trials.Select(trial => trial.RecoveryS).Where(double.IsFinite).Average();
            var peaks = trials.Select(trial => trial.WalPeakBytes).Order().ToList();
            var p99 = NumberText.Bytes(peaks[(_scenarios * 99 / 100) - 1]);
            AssertSays($"| {version.Label} | {stranded} | {meanS:0} s | {NumberText.Bytes(peaks.Average())} | {p99} |");
        });
        var single = Run("['v2_recommended']", new ConfigChange("--set", "weather.outages", "1"));
        AssertSays($"V2 recommended takes {single["V2 recommended"][Measure.Mean]:0} s");
    }

    /// <summary>A config cannot add two rates, so this adjusts each drawn scenario.</summary>
    [Fact]
    public void If_only_the_backlog_is_throttled_even_V15_strands_no_replica()
    {
        static Outcome Unthrottled(VersionTrials trials, int scenario)
        {
            ref var cluster = ref trials.Drawn.Draw(scenario).Parameters;
            cluster.CatchupRatePerS += cluster.WriteRatePerS;
            return trials.RunDrawn().Result;
        }

        var older = new VersionTrials(SweepOf(_streaming), ProtocolVersion.V15, default);
        var scenarios = Enumerable.Range(0, _scenarios);
        Assert.InRange(scenarios.Count(scenario => older.Run(scenario).Result.Ended != Ending.Completed), _scenarios / 100, _scenarios);
        Assert.Equal(0, scenarios.Count(scenario => Unthrottled(older, scenario).Ended != Ending.Completed));

        var ours = new VersionTrials(SweepOf(_streaming), ProtocolVersion.V2Recommended, default);
        AssertSays($"{Unthrottled(ours, 2290).RecoveryS:0.0} s instead of {ours.Run(2290).Result.RecoveryS / 60:0} min");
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

    [Fact]
    public void The_commands_for_one_cluster_give_what_the_page_says()
    {
        const double MinuteS = 60, HourS = 3600, DayS = 86_400;
        var stopsS = Compare(command: 1, "without_writes_s_mean");
        AssertSays($"writes stop for | {stopsS[0] / MinuteS:0} min | {stopsS[1] / HourS:0} h |");
        var recoveriesS = Compare(command: 2, "slowest_s_mean");
        AssertSays($"recovers in | {recoveriesS[0] / DayS:0.0} d | {recoveriesS[1] / MinuteS:0} min |");
        Assert.Equal([1, 0, 1, 0], Compare(command: 3, "not_recovered"));
    }

    private static List<double> Compare(int command, string column)
    {
        using var folder = new Sweep.Running.TemporaryFolder();
        var line = Golden.Read(_page).Replace("\\\n", "", StringComparison.Ordinal).Split("walsweep run my-cluster")[command];
        var options = line.Split('\n')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        TestCli.Expect(ExitCode.Done, ["run", "my-cluster", .. options, "--no-slides", "--out", folder.Path]);
        return [.. StoredRows.OfCsv(File.ReadAllText(folder["comparison/comparison.csv"])).Select(row => row.Number(column))];
    }

    private static void AssertSays(FormattableString text) =>
        MessageAssert.Names(Golden.Read(_page), FormattableString.Invariant(text).Replace('\u00a0', ' '));

    private static SweepConfig SweepOf(string protocols, params ConfigChange[] changes) =>
        ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), [new("--set", "protocols", protocols), .. changes]);

    private static Dictionary<string, ExperimentResult> Run(string protocols, params ConfigChange[] changes)
    {
        var sweep = SweepOf(protocols, changes);
        Measure[] measures = [Measure.NotRecovered, Measure.Mean, Measure.WalKept];
        var experiments = sweep.Protocols.Select(version => new Experiment(version, new(sweep, _scenarios), measures));
        var results = new ExperimentRunner(default).SimulateAll([.. experiments]);
        return sweep.Protocols.Select(version => version.Label).Zip(results).ToDictionary();
    }
}
