using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The table of the limits has the numbers and verdicts of limits.csv.</summary>
[Heavy]
public sealed class LimitSlideTests
{
    private static readonly string[] _limits = ["retention_bytes", "full_device", "abort_catchup"];

    private static readonly (string Label, string Column)[] _costs =
    [
        ("never recovers", "not_recovered_share"), ("mean recovery", "recovered_s_mean"), ("time without writes", "without_writes_s_mean"),
        ("peak WAL", "wal_peak_bytes_mean"), ("data sent", "transferred_bytes_mean"),
    ];

    private static readonly Dictionary<string, double> _units = new()
    {
        ["%"] = 0.01,
        ["s"] = 1,
        ["min"] = 60,
        ["h"] = 3600,
        ["GiB"] = 1L << 30,
        ["TiB"] = 1L << 40,
    };

    private static readonly Lazy<SweepFindings> _boundaries = new(() => FindingsOf("boundaries", 16_384));

    [Fact]
    public void Every_cell_has_the_numbers_of_the_file_and_a_sign_that_fits_them()
    {
        var (table, file) = (TableOf(_boundaries.Value), FileOf(_boundaries.Value));
        Assert.Equal(_costs.Select(cost => cost.Label), table.Lines[4..].Select(line => line.Label));
        foreach (var (column, limit) in _limits.Index())
        {
            double Stored(string name) => double.Parse(file[limit][name], CultureInfo.InvariantCulture);
            AssertShows(Stored("affected") / Stored("scenarios"), table.Lines[1].Cells[column].Text);
            Assert.Equal(NumberText.Percent(Stored("later_share")), table.Lines[2].Cells[column].Text);
            foreach (var (cost, line) in _costs.Zip(table.Lines[4..]))
            {
                var (cell, without, with) = (line.Cells[column], Stored($"{cost.Column}_without"), Stored($"{cost.Column}_with"));
                var sides = cell.Text.Split(" → ");
                var sharedUnit = Plain(sides[1]).Split(' ')[^1];
                AssertShows(without, char.IsDigit(sides[0][^1]) ? $"{sides[0]} {sharedUnit}" : sides[0]);
                AssertShows(with, sides[1]);
                Assert.True(cell.Rank != Rank.Best || without > 1.1 * with, cell.Text);
                Assert.True(cell.Rank != Rank.Worst || with > 1.1 * without, cell.Text);
            }
        }
    }

    [Fact]
    public void The_title_gives_the_verdicts()
    {
        var findings = _boundaries.Value;
        var advised = Plain(LimitText.ValueOf(findings.Limits!.SettingChanges.Single(change => change.Setting.Key == _limits[0])));
        string Signs(int column) => string.Join(' ', TableOf(findings).Lines[4..].Select(line => line.Cells[column].Rank));
        Assert.Equal(["raise", "keep", "raise"], _limits.Select(limit => FileOf(findings)[limit]["advice"]));
        Assert.Equal(("Between Worst Between Best Worst", "Best Best Between Best Best"), (Signs(0), Signs(2)));
        Assert.Equal(
            $"V2's limits: set the retention to {advised}; relax the abort of slow replays; keep the rule for a full device",
            Plain(LimitSection.Of(findings).Heading));
    }

    [Fact]
    public void A_limit_that_no_trial_reaches_says_so()
    {
        var findings = FindingsOf("my-cluster");
        Assert.Equal(["raise", "not_reached", "not_reached"], _limits.Select(limit => FileOf(findings)[limit]["advice"]));
        var abort = FileOf(findings)["abort_catchup"];
        Assert.Equal(("3000", "0", ""), (abort["scenarios"], abort["affected"], abort["recovered_s_mean_with"]));
        var cells = TableOf(findings).Lines.SelectMany(line => line.Cells.Skip(1));
        Assert.Equal(["not reached", "none", "–"], cells.Select(cell => cell.Text).Distinct());
        MessageAssert.Names(LimitSection.Of(findings).Heading, "the rule for a full device and the abort of slow replays are not reached");

        var trials = new VersionTrials(findings.Config, ProtocolVersion.V2, default);
        Assert.All(Enumerable.Range(0, 3000), scenario =>
        {
            var outcome = trials.Finish(scenario).Outcome;
            Assert.True(outcome.Aborts == 0 && outcome.WalPeakBytes < trials.Parameters.WalCapacityBytes);
        });
    }

    [Fact]
    public void A_sweep_that_reaches_no_limit_says_so()
    {
        var findings = FindingsOf("my-cluster", 300, ("weather.outage", "1s"), ("parameters.retention_bytes", "16GiB"));
        Assert.All(FileOf(findings).Values, row => Assert.Equal("not_reached", row["advice"]));
        Assert.Equal("These outages reach none of V2's limits", LimitSection.Of(findings).Slide!.Title);
    }

    [Fact]
    public void A_limit_that_is_reached_but_has_no_numbers_is_not_called_unreached()
    {
        var few = FileOf(FindingsOf("my-cluster", 12))["retention_bytes"];
        Assert.Equal(("too_rare", ""), (few["advice"], few["wal_peak_bytes_mean_with"]));
        Assert.InRange(int.Parse(few["affected"], CultureInfo.InvariantCulture), 1, 9);

        var tied = FindingsOf("my-cluster", 300, ("parameters.wal_capacity_bytes", """{ "of": "retention_bytes", "times": 4 }"""));
        Assert.Equal("not_judged", FileOf(tied)["retention_bytes"]["advice"]);
    }

    [Fact]
    public void A_budget_that_the_answer_raises_has_that_advice_in_the_file() =>
        Assert.Equal("raise", FileOf(FindingsOf("boundaries", 3000, ("parameters.max_rounds", "2")))["max_rounds"]["advice"]);

    [Fact]
    public void A_large_sample_gives_the_same_effects_on_any_number_of_threads()
    {
        var study = new AdvisedLimits(ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).EndingAt(32_768), ProtocolVersion.V2);
        List<LimitEffect> EffectsOn(int threads) =>
            InParallel.Within(threads, () => new Lab(default).Get(new LimitEffectStudy(study.Sample, study.Version)));
        var effects = EffectsOn(threads: 1);
        Assert.All(effects, effect => Assert.Equal(32_768, effect.Studied));
        Assert.Equal(effects.SelectMany(effect => effect.Costs), EffectsOn(threads: 3).SelectMany(effect => effect.Costs));
    }

    [Fact]
    public void A_cost_that_cannot_be_compared_has_no_sign_and_a_reason()
    {
        var findings = FindingsOf("boundaries", 3000, ("parameters.rebuild_tail", "held"));
        Assert.Equal(new("not comparable", Rank.Between), TableOf(findings).Lines[^1].Cells[0]);
        MessageAssert.Names(string.Join(' ', LimitSection.Of(findings).Remarks), "the two sides refuse different copies");
    }

    [Fact]
    public void A_mean_that_a_few_scenarios_decide_is_marked()
    {
        var findings = FindingsOf("failover");
        Assert.True(findings.LimitEffects[2][Measure.MeanSent].IsUnsteady);
        Assert.StartsWith("~", TableOf(findings).Lines[^1].Cells[2].Text, StringComparison.Ordinal);
        MessageAssert.Names(LimitSection.Of(findings).Slide!.Line, "A few cases decide this mean");
    }

    [Fact]
    public void In_a_terminal_the_table_has_each_cost_with_and_without_the_limit()
    {
        var lines = TableText.Aligned(LimitSection.Of(_boundaries.Value).Tables[0]).ToList();
        MessageAssert.Names(string.Join('\n', lines), "advice", "peak WAL without it");
        Assert.Matches(@"(?m)^retention_bytes .*\sGiB\s+\S+\sGiB", string.Join('\n', lines));
    }

    /// <summary>A replica must recover within the horizon. But a write stall is not cut short there.</summary>
    [Fact]
    public void A_write_stall_does_not_depend_on_the_horizon()
    {
        static string Stall(string horizon) =>
            FileOf(FindingsOf("boundaries", 3000, ("parameters.horizon", horizon)))["full_device"]["without_writes_s_mean_without"];
        var stall = Stall("30d");
        Assert.NotEmpty(stall);
        Assert.Equal(stall, Stall("35h"));
    }

    /// <summary>The slide has two digits, or one for a small share.</summary>
    private static void AssertShows(double value, string text)
    {
        var words = Plain(text).TrimStart('~').Split(' ');
        var shown = text == "none" ? 0 : double.Parse(words[0], CultureInfo.InvariantCulture) * _units[words[1]];
        Assert.Equal(value, shown, tolerance: Math.Max(0.05 * value, value < 0.01 && value > 0.001 ? 0.0005 : 0));
    }

    private static string Plain(string text) => text.Replace('\u00a0', ' ');

    private static SweepFindings FindingsOf(string sweep, int count = 3000, params (string Key, string Value)[] changes) =>
        ReviewTests.ReportOf(sweep, count, Array.ConvertAll(changes, one => new ConfigChange("--set", one.Key, one.Value))).Findings;

    private static ScoreTable TableOf(SweepFindings findings) => (ScoreTable)LimitSection.Of(findings).Slide!.Picture;

    /// <summary>The cells of limits.csv, by limit and column.</summary>
    private static Dictionary<string, Dictionary<string, string>> FileOf(SweepFindings findings)
    {
        var text = Encoding.UTF8.GetString(OutputFile.BytesOf(LimitSection.Of(findings).Tables[0].WriteCsv));
        var rows = text.TrimEnd().Split('\n').Select(line => line.Split(',')).ToList();
        return rows[1..].ToDictionary(row => row[0], row => rows[0].Zip(row).ToDictionary());
    }
}
