using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>The tables in results/README.md are what their commands simulate.</summary>
[Heavy]
public sealed class ResultTablesTests
{
    private const string _page = "results/README.md";
    private const int _scenarios = 50_000;

    private static readonly Measure _time = Measure.CompletedRecovery;

    private static readonly string _streaming = ProtocolsOf(command: 1), _bitmaps = ProtocolsOf(command: 2);

    /// <summary>The sweep of the page's first command.</summary>
    internal static SweepConfig Sweep { get; } = ConfigReader.Load(Golden.PathOf("configs/boundaries.json"));

    /// <summary>How many scenarios the scorecard has.</summary>
    internal static int Sample => new Lab(default).Get(new SampleStudy(Sweep)).Count;

    [Fact]
    public void With_a_lag_limit_V15_loses_writes_and_stops_as_often_as_the_page_says()
    {
        var sweep = SafetyTestConfig.Of(SweepOf("['v1_5_built']"));
        var trials = new VersionTrials(sweep, sweep.Protocols[0], default).FinishRange(0, Sample)
            .Select(trial => (Loses: trial.Outcome.LostEntries > 0, Stops: trial.HeldBackAtEnd == 1)).ToList();

        var (loses, stops) = (Percent(trials.Select(trial => trial.Loses)), Percent(trials.Select(trial => trial.Stops)));
        AssertSays($"{loses}, and in {stops} writes never resume");
    }

    [Fact]
    public void Without_streaming_V2_strands_as_many_as_the_page_says()
    {
        var sweep = SweepOf("['v2']", new ConfigChange("--set", "parameters.rebuild_tail", "held"));
        var trials = new VersionTrials(sweep, ProtocolVersion.V2, default).FinishRange(0, Sample);

        AssertSays($"and V2 strands {Percent(trials.Select(trial => trial.Outcome.Ended != Ending.Completed))}.");
    }

    [Fact]
    public void The_table_on_streaming_has_the_simulated_numbers()
    {
        var sweep = SweepOf(_streaming, new ConfigChange("--set", "parameters.rebuild_tail", "streamed"));
        string[] RowOf(string name)
        {
            var version = ProtocolVersion.Find(name, sweep.Protocols)!;
            var trials = new VersionTrials(sweep, version, default).FinishRange(0, _scenarios).Select(trial => trial.Outcome).ToList();
            var stranded = NumberText.RarePercent(trials.Average(trial => trial.Ended == Ending.Completed ? 0 : 1));
            var meanS = trials.Where(trial => trial.Ended == Ending.Completed).Average(trial => double.MaxNumber(0, trial.WorstRecoveryS));
            var peaks = trials.Select(trial => trial.WalPeakBytes).Order().ToList();
            var p99 = NumberText.Bytes(peaks[(_scenarios * 99 / 100) - 1]);
            return [version.Label, stranded, Seconds(meanS), NumberText.Bytes(peaks.Average()), p99];
        }

        string[] headings = ["never recovers", _time.Heading, Measure.MeanPeakWal.Heading, "p99 of peak WAL"];
        var rows = Array.ConvertAll(["v1_5", "v2", "advised", "kept", "v2_recommended"], RowOf);
        CheckTable("### On equal terms", headings, rows);
        AssertSays($"from {rows[1][2]} to {rows[2][2]}. It raises the mean peak WAL from {rows[1][3]} to {rows[2][3]}.", "README.md");
        AssertSays($"It recovers in {rows[^1][2]}, with a mean peak WAL of {rows[^1][3]}.", "README.md");
        var single = Run("['v2_recommended']", new ConfigChange("--set", "weather.outages", "1"));
        AssertSays($"V2 recommended takes {single["V2 recommended"][_time]:0} s");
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
        var example = scenarios.First(scenario => ours.Run(scenario).Result.RecoveryS > 1000 * Unthrottled(ours, scenario).RecoveryS);
        var (quickS, slowS) = (Unthrottled(ours, example).RecoveryS, ours.Run(example).Result.RecoveryS);
        AssertSays($"{example}, V2 recommended then takes {quickS:0.0} s instead of {slowS / 60:0} min");
    }

    [Fact]
    public void The_table_on_bitmaps_has_the_simulated_numbers()
    {
        var failovers = Run(_bitmaps, new ConfigChange("--set", "weather.primary_losses", "1"));
        string[] RowOf(string label, ExperimentResult result) =>
            [label, Seconds(result[_time]), Seconds(failovers[label][_time]), NumberText.Bytes(result[Measure.MeanPeakWal])];

        string[] headings = [_time.Heading, "the same if the primary fails too", Measure.MeanPeakWal.Heading];
        CheckTable("### Why not a dirty bitmap?", headings, Run(_bitmaps).Select(one => RowOf(one.Key, one.Value)));
        var rewritten = Run(_bitmaps.Replace("\"changed_fraction\": 1", "\"changed_fraction\": 0.25", StringComparison.Ordinal));
        AssertSays($"the bitmap takes {rewritten["bitmap"][_time]:0} s");
    }

    [Fact]
    public void The_commands_for_one_cluster_give_what_the_page_says()
    {
        const double MinuteS = 60, HourS = 3600, DayS = 86_400;
        var stopsS = Compare(command: 1, "without_writes_s_mean");
        AssertSays($"writes stop for | {stopsS[0] / MinuteS:0} min | {stopsS[1] / MinuteS:0} min | {stopsS[2] / HourS:0} h |");
        var largeS = Compare(command: 2, "slowest_s_mean");
        AssertSays($"recovers in | {largeS[0] / DayS:0.0} d | {largeS[1] / MinuteS:0} min | {largeS[2] / MinuteS:0} min |");
        var slowS = Compare(command: 3, "slowest_s_mean");
        AssertSays($"recovers in | {slowS[0] / MinuteS:0} min | {slowS[1] / MinuteS:0} min | {slowS[2] / MinuteS:0} min |");
        Assert.Equal([1, 0, 0, 0], Compare(command: 4, "not_recovered"));
        Assert.Equal([1, 0], Compare(command: 4, "rebuilt")[2..]);
    }

    private static List<double> Compare(int command, string column)
    {
        using var folder = new TemporaryFolder();
        var line = Golden.Read(_page).Replace("\\\n", "", StringComparison.Ordinal).Split("walsweep run my-cluster")[command];
        var options = line.Split('\n')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        TestCli.Expect(ExitCode.Done, ["run", "my-cluster", .. options, "--no-slides", "--out", folder.Path]);
        return [.. StoredRows.OfCsv(File.ReadAllText(folder["comparison/comparison.csv"])).Select(row => row.Number(column))];
    }

    private static string ProtocolsOf(int command) => Golden.Read(_page).Split("--set 'protocols=")[command].Split('\'')[0];

    private static string Seconds(double timeS) => FormattableString.Invariant($"{timeS:0} s");

    private static string Percent(IEnumerable<bool> cases) => NumberText.RarePercent(cases.Average(happens => happens ? 1 : 0));

    private static void CheckTable(string heading, string[] columns, IEnumerable<string[]> rows)
    {
        static string Line(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |".Replace('\u00a0', ' ');
        var rule = $"|---|{string.Concat(columns.Select(_ => "--:|"))}";
        DerivedTable.Check(_page, heading, [Line(columns.Prepend("design")), rule, .. rows.Select(Line)]);
    }

    private static void AssertSays(FormattableString text, string page = _page) =>
        MessageAssert.Names(Golden.Read(page), FormattableString.Invariant(text).Replace('\u00a0', ' '));

    private static SweepConfig SweepOf(string protocols, params ConfigChange[] changes) =>
        ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), [new("--set", "protocols", protocols), .. changes]);

    private static Dictionary<string, ExperimentResult> Run(string protocols, params ConfigChange[] changes)
    {
        var sweep = SweepOf(protocols, changes);
        Measure[] measures = [Measure.NotRecovered, _time, Measure.MeanPeakWal];
        var experiments = sweep.Protocols.Select(version => new Experiment(version, new(sweep, _scenarios), measures));
        var results = new Lab(default).SimulateAll([.. experiments]);
        return sweep.Protocols.Select(version => version.Label).Zip(results).ToDictionary();
    }
}
