using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

public sealed partial class SettingSectionTests
{
    private const int Seed = 20261203;
    private const double MiB = 1 << 20;

    private static readonly SweepConfig _config = Configs.Parse("""
        {
          "name": "knobs", "count": 6000, "protocols": ["v2"],
          "parameters": { "retention_bytes": { "log_uniform": ["1MiB", "256MiB"] }, "max_rounds": { "choice": [4, 8, 16, 32, 64] } }
        }
        """);

    /// <summary>
    /// Random trials, drawn without regard to cells. Smaller settings give more needless rebuilds and aborts, and most trials with 4 or
    /// 8 rounds do not recover.
    /// </summary>
    private readonly List<(double RetentionBytes, double Rounds, Outcome Outcome)> _trials = [];

    private readonly ReportSection _section;

    public SettingSectionTests()
    {
        var random = new Random(Seed);
        var counts = SweepTally.CountsOf(_config);
        for (var trial = 0; trial < _config.Count; trial++)
        {
            double[] varied = [MiB * Math.Pow(2, 8 * random.NextDouble()), 4 << random.Next(5)];
            var isRecovered = random.NextDouble() < (varied[1] <= 8 ? 0.3 : 0.9);
            var outcome = new Outcome
            {
                Ended = isRecovered ? Ending.Completed : Ending.Stalled,
                Path = random.NextDouble() < 0.5 ? RecoveryPath.Catchup : RecoveryPath.Rebuild,
                NeedlessRebuild = random.NextDouble() < 8 * MiB / varied[0],
                Aborts = random.NextDouble() < 8 / varied[1] ? 1 : 0,
                RecoveryS = random.NextDouble() < 0.2 ? double.NaN : 1 + (40 * random.NextDouble()),
                WalPinnedByteS = varied[1] * MiB,
            };
            _trials.Add((varied[0], varied[1], outcome));
            counts.Add(varied, 0, Durability.SyncQuorum, [outcome]);
        }

        _section = SettingSection.Build(
            new SweepFindings(_config, _config.Count, counts.Summarize([ProtocolVersion.V2], hasFailover: false), counts).WithMaps());
    }

    [Fact]
    [Heavy]
    public void The_row_of_each_setting_matches_its_trials()
    {
        var rows = RowsOf("knobs");
        Assert.Equal(8 + 5, rows.Count);
        Assert.Equal("inf", rows.First(row => row["knob"] == "max_rounds")["recovery_or_never_s_median"]);
        foreach (var row in rows)
        {
            var (from, to) = (Number(row["from"]), Number(row["to"]));
            Outcome[] own =
            [
                .. _trials.Where(trial => row["knob"] == "max_rounds"
                    ? trial.Rounds == from && from == to
                    : IsIn(trial.RetentionBytes, from, to, 256 * MiB)).Select(trial => trial.Outcome),
            ];
            Assert.Equal(own.Length, Number(row["scenarios"]));
            if (own.Length > 0)
            {
                Assert.Equal(own.Count(outcome => outcome.NeedlessRebuild) / (double)own.Length, Number(row["needless_rebuilds"]), 1e-12);
                Assert.Equal(own.Count(outcome => outcome.Aborts > 0) / (double)own.Length, Number(row["aborted"]), 1e-12);
                Assert.Equal(own.Average(outcome => outcome.WalPinnedByteS), Number(row["pinned_byte_s"]), 1e-6 * MiB);
                Assert.Equal(Proportion.Of(own.Count(outcome => outcome.NeedlessRebuild), own.Length),
                    new Interval(Number(row["needless_rebuilds_low"]), Number(row["needless_rebuilds_high"])));
                Assert.Equal(
                    Proportion.Of(own.Count(outcome => outcome is not { Ended: Ending.Completed, Path: RecoveryPath.Catchup }), own.Length),
                    new Interval(Number(row["not_caught_up_low"]), Number(row["not_caught_up_high"])));
                var error =
                    Math.Sqrt(own.Sum(outcome => Math.Pow(outcome.WalPinnedByteS - own.Average(other => other.WalPinnedByteS), 2))
                        / (own.Length - 1) / own.Length);
                var relative = error / own.Average(outcome => outcome.WalPinnedByteS);
                Assert.Equal(Math.Exp(1.959963984540054 * Math.Sqrt(Math.Log(1 + (relative * relative)))),
                    Number(row["pinned_byte_s_high"]) / Number(row["pinned_byte_s"]), 1e-9);
                Assert.Equal(Number(row["pinned_byte_s"]) / Number(row["pinned_byte_s_low"]),
                    Number(row["pinned_byte_s_high"]) / Number(row["pinned_byte_s"]), 1e-9);
                CheckRecovery(
                    [.. own.Where(outcome => outcome.Ended != Ending.Completed || !double.IsNaN(outcome.RecoveryS))
                        .Select(outcome => outcome.Ended == Ending.Completed ? outcome.RecoveryS : double.PositiveInfinity).Order()], row);
            }
            else
            {
                Assert.All(
                    row.Where(cell => cell.Key.EndsWith("_low", StringComparison.Ordinal)
                        || cell.Key.EndsWith("_high", StringComparison.Ordinal)), cell => Assert.Empty(cell.Value));
            }
        }
    }

    /// <summary>Checks the median and its interval against the sorted times, in which unfinished recoveries are infinite.</summary>
    private static void CheckRecovery(double[] ascending, Dictionary<string, string> row)
    {
        // A slot is a quarter of a doubling: its middle is within an eighth, its end within a quarter.
        void Check(double expected, string column, double least, double most)
        {
            var found = Number(row[column]);
            Assert.True(double.IsInfinity(expected)
                ? double.IsPositiveInfinity(found)
                : found >= least * expected && found <= most * expected,
                $"{row["knob"]} from {row["from"]}, {column}: {found} for {expected}");
        }

        var ranks = QuantileRanks.Of(ascending.Length, 500);
        Check(ascending[(ascending.Length - 1) / 2], "recovery_or_never_s_median", 1 - CellTimes.RelativeError,
            1 + CellTimes.RelativeError);
        Check(ascending[ranks.Low - 1], "recovery_or_never_s_median_low", 0.8, 1);
        Check(ascending[ranks.High - 1], "recovery_or_never_s_median_high", 1, 1.25);
    }

    /// <summary>Covers every estimate of every table, in the file and as displayed.</summary>
    [Fact]
    public void Every_estimate_comes_with_its_interval()
    {
        string[] estimates =
            ["not_caught_up", "needless_rebuilds", "aborted", "not_recovered", "pinned_byte_s", "recovery_or_never_s_median"];
        (string Table, string[] Names)[] expected =
        [
            ("knobs", estimates),
            ("knobs-frontier", estimates),
            ("knobs-defaults", [.. estimates, .. estimates.Select(name => $"nearest_{name}")]),
        ];
        foreach (var (name, names) in expected)
        {
            var table = _section.Tables.Single(table => table.Name == name);
            Assert.Equal(names.Order(), table.Columns.Where(column => column.Name.EndsWith("_low", StringComparison.Ordinal))
                .Select(column => column.Name[..^4]).Order());
            foreach (var (row, text) in RowsOf(name).Zip(table.Rows))
            {
                foreach (var estimate in names.Where(estimate => row[estimate].Length > 0))
                {
                    Assert.InRange(Number(row[estimate]), Number(row[$"{estimate}_low"]), Number(row[$"{estimate}_high"]));
                    var cost = SettingCost.All.Single(cost => estimate.EndsWith(cost.Column, StringComparison.Ordinal));
                    string Shown(string suffix) => SettingWords.Text(cost, Number(row[estimate + suffix]));
                    Assert.Equal(
                        Shown("_low") == Shown("_high") ? Shown("") : $"{Shown("")} ({Shown("_low")} – {Shown("_high")})",
                        text.Cells[table.Columns.Index().Single(column => column.Item.Name == estimate).Index].Text);
                }
            }
        }
    }

    /// <summary>The command that a setting names replays a scenario that has that setting.</summary>
    [Fact]
    public void Each_setting_of_the_frontier_names_a_scenario_that_has_that_setting()
    {
        using var output = new MemoryStream();
        var grid = Assert.Single(SvgWriter.WriteForPage(_section.Figures[1].Wide, output));
        Assert.Equal(
            ("typical", $"walsweep replay results/knobs --sweep-id {SweepId.Of(_config)} --scenario ", " --protocol v2"),
            (grid.Fields[^1].Label, grid.Fields[^1].Before, grid.Fields[^1].After));
        var source = _config.CreateSource();
        var (timeline, varied, named) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount], 0);
        for (var x = 0; x < grid.X.CellCount; x++)
        {
            for (var y = 0; y < grid.Y.CellCount; y++)
            {
                if (grid.ValuesAt(x, y) is [.., { Length: > 0 } scenario])
                {
                    source.Draw(long.Parse(scenario, CultureInfo.InvariantCulture), out _, timeline, varied, out _);
                    Assert.Equal((x, y), (grid.X.CellOf(varied[0]), grid.Y.CellOf(varied[1])));
                    named++;
                }
            }
        }

        Assert.InRange(named, 2, int.MaxValue);
    }

    [Fact]
    public void The_setting_with_the_default_is_marked_once_for_each_knob()
    {
        var marked = RowsOf("knobs").Where(row => row["has_default"] == "true").ToList();
        Assert.Equal(["retention_bytes", "max_rounds"], marked.Select(row => row["knob"]));
        Assert.True(Number(marked[0]["from"]) <= 64 * MiB && 64 * MiB < Number(marked[0]["to"]));
        Assert.Equal(("32", "32"), (marked[1]["from"], marked[1]["to"]));
    }

    [Fact]
    public void The_tables_say_whether_the_defaults_are_efficient_and_give_the_costs_of_the_alternative()
    {
        var row = Assert.Single(RowsOf("knobs-defaults"));
        var efficient = RowsOf("knobs-frontier");
        Assert.Equal(efficient.Exists(setting => setting["has_defaults"] == "true"), row["efficient"] == "true");

        // The setting that beats the defaults may itself be beaten, and then it is not in the file.
        Assert.NotEmpty(row["nearest_x_from"]);
        var nearest =
            efficient.SingleOrDefault(setting => setting["x_from"] == row["nearest_x_from"] && setting["y_from"] == row["nearest_y_from"]);
        if (nearest is not null)
        {
            Assert.Equal(
                (nearest["pinned_byte_s"], nearest["needless_rebuilds"], nearest["aborted"], nearest["not_recovered"],
                    nearest["recovery_or_never_s_median"]),
                (row["nearest_pinned_byte_s"], row["nearest_needless_rebuilds"], row["nearest_aborted"], row["nearest_not_recovered"],
                    row["nearest_recovery_or_never_s_median"]));
        }

        Assert.Empty(_section.Paragraphs);
        Assert.Equal(["knobs", "knobs-narrow", "frontier", "frontier-narrow"],
            _section.Figures.SelectMany(figure => figure.Shapes).Select(shape => shape.Name));
    }

    /// <summary>With only two knobs, the frontier already shows the only pair.</summary>
    [Fact]
    public void Three_knobs_have_a_map_of_each_pair()
    {
        var config = Configs.Parse("""
            {
              "name": "three", "count": 9000, "protocols": ["v2"],
              "parameters": { "retention_bytes": { "log_uniform": ["1MiB", "256MiB"] }, "max_rounds": { "log_uniform": [2, 64] },
                "promotion_hold": { "uniform": ["0s", "30s"] } }
            }
            """);
        var random = new Random(Seed);
        var counts = SweepTally.CountsOf(config);
        for (var trial = 0; trial < config.Count; trial++)
        {
            counts.Add([MiB * Math.Pow(2, 8 * random.NextDouble()), 2 + random.Next(62), 30 * random.NextDouble()], 0,
                Durability.SyncQuorum, [new Outcome { NeedlessRebuild = random.NextDouble() < 0.2 }]);
        }

        var section = SettingSection.Build(
            new SweepFindings(config, config.Count, counts.Summarize([ProtocolVersion.V2], hasFailover: false), counts).WithMaps());
        Assert.Equal(["knobs", "frontier", "knobs-pairs"], section.Figures.Select(figure => figure.Wide.Name));
        using var output = new MemoryStream();
        Assert.Equal(["retention_bytes max_rounds", "retention_bytes promotion_hold_s", "max_rounds promotion_hold_s"],
            SvgWriter.WriteForPage(section.Figures[2].Wide, output).Select(grid => $"{grid.X.Column} {grid.Y.Column}"));
    }

    [Fact]
    public void A_knob_that_varies_alone_has_the_section_too()
    {
        var section = SectionOf("\"retention_bytes\": { \"log_uniform\": [\"1MiB\", \"256MiB\"] }", 4_000,
            random => MiB * Math.Pow(2, 8 * random.NextDouble()));
        Assert.Null(section.Missing);
        Assert.Equal(["knobs", "knobs-narrow", "frontier", "frontier-narrow"],
            section.Figures.SelectMany(figure => figure.Shapes).Select(shape => shape.Name));
        Assert.Equal(8, RowsOf("knobs", section).Count);
        var today = Assert.Single(RowsOf("knobs-defaults", section));
        Assert.Equal(("retention_bytes", ""), (today["x_knob"], today["y_knob"]));
    }

    [Fact]
    public void Too_few_scenarios_give_a_note_instead_of_figures()
    {
        var section = SectionOf("\"max_rounds\": { \"log_uniform\": [2, 64] }", 50, _ => 32);
        MessageAssert.InOrder(Assert.Single(section.Paragraphs), "too few scenarios", "100");
        Assert.Empty(section.Figures);
        Assert.Equal(50, RowsOf("knobs", section).Sum(row => Number(row["scenarios"])));
    }

    /// <summary>
    /// The tail of a distribution belongs to no setting. Bounded knobs keep all their scenarios if another pair counts them.
    /// </summary>
    [Fact]
    public void Values_in_the_tail_of_a_knob_are_left_out_with_a_note()
    {
        const int Count = 4_000;
        static string ConfigWith(string knob) => $$"""
            {
              "name": "tails", "count": {{Count}}, "protocols": ["v2"],
              "parameters": { "retention_bytes": { "log_uniform": ["16MiB", "256MiB"] },
                "reservation_ttl": { "lognormal": { "median": "5min", "sigma": 1 } }{{knob}} },
              "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
            }
            """;
        var config = Configs.Parse(ConfigWith(""", "max_rounds": { "log_uniform": [8, 64] }"""));
        var section = SettingSection.Build(new SimulatedFindings(config, Count).Findings.WithMaps());
        var counted = RowsOf("knobs", section).GroupBy(row => row["knob"]).ToDictionary(
            knob => knob.Key, knob => (int)knob.Sum(row => Number(row["scenarios"])));
        Assert.Equal((Count, Count), (counted["retention_bytes"], counted["max_rounds"]));
        Assert.InRange(counted["reservation_ttl_s"], Count - 30, Count - 1);
        var leftOut = Count - counted["reservation_ttl_s"];
        Assert.Contains(section.Paragraphs, paragraph =>
            paragraph.EndsWith($"4,000 scenarios, {leftOut} for reservation ttl.", StringComparison.Ordinal));

        // With two knobs there is no other pair to count the retention on.
        var two = SettingSection.Build(new SimulatedFindings(Configs.Parse(ConfigWith("")), Count).Findings.WithMaps());
        MessageAssert.InOrder(
            string.Join(' ', two.Paragraphs), "left out", "4,000", $"{leftOut} for retention bytes", $"{leftOut} for reservation ttl");
    }

    [Fact]
    public void A_default_outside_the_swept_range_gets_a_note_instead_of_a_table()
    {
        var section = SectionOf("\"max_rounds\": { \"log_uniform\": [2, 16] }", 4_000, random => 2 << random.Next(4));
        MessageAssert.InOrder(section.Paragraphs[^1], "max rounds", SettingWords.DefaultsNotThere);
        Assert.DoesNotContain(section.Tables, table => table.Name == "knobs-defaults");
        Assert.Equal(2, section.Figures.Count);
    }

    [Fact]
    public void A_sweep_without_varying_knobs_suggests_a_config_that_has_them()
    {
        var section = SectionOf("\"latency\": { \"uniform\": [\"1ms\", \"2ms\"] }", 1, _ => 0.001);
        Assert.Equal("configs/knobs.json", section.Missing?.Config);
        Assert.Empty(section.Tables);
        Assert.Empty(section.Figures);
    }

    /// <summary>The section on a sweep in which one parameter varies.</summary>
    private static ReportSection SectionOf(string parameter, int count, Func<Random, double> draw)
    {
        var config = Configs.Parse($$"""{ "name": "one", "count": {{count}}, "protocols": ["v2"], "parameters": { {{parameter}} } }""");
        var random = new Random(Seed);
        var counts = SweepTally.CountsOf(config);
        for (var trial = 0; trial < count; trial++)
        {
            counts.Add(
                [draw(random)], 0, Durability.SyncQuorum,
                [
                    new Outcome
                    {
                        Ended = Ending.Completed,
                        Path = RecoveryPath.Catchup,
                        NeedlessRebuild = random.NextDouble() < 0.2,
                        RecoveryS = 1 + random.NextDouble(),
                        WalPinnedByteS = MiB,
                    },
                ]);
        }

        return SettingSection.Build(SimulatedFindings.In(counts, config, count, hasFailover: false).WithMaps());
    }

    private static bool IsIn(double value, double from, double to, double last) =>
        value >= from && (value < to || (to == last && value == last));

    private static double Number(string text) => text == "inf" ? double.PositiveInfinity : double.Parse(text, CultureInfo.InvariantCulture);

    private List<Dictionary<string, string>> RowsOf(string name) => RowsOf(name, _section);

    private static List<Dictionary<string, string>> RowsOf(string name, ReportSection section)
    {
        var table = section.Tables.Single(table => table.Name == name);
        return [.. table.Rows.Select(row => table.Columns.Zip(row.Cells).ToDictionary(pair => pair.First.Name, pair => pair.Second.Value))];
    }
}
