using WalSweep.Analysis.Plotting;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Rows;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Measures;

/// <summary>Each measure must be the same number in a report, an experiment and a plot, and equal a plain computation from rows.</summary>
[Sampled]
public sealed class OneDefinitionTests
{
    private const int _scenarios = 1500;

    /// <summary>The sweep counts these itself. A report takes the others from an experiment.</summary>
    private static readonly Measure[] _blocksOfSweep = [Measure.NoRebuild, Measure.WriteStall, Measure.MeanPeakWal, Measure.MeanStall];

    private static readonly Dictionary<string, Func<List<Row>, double>> _plain = new()
    {
        ["no_rebuild"] = rows => Share(rows, row => Recovers(row) && row["rebuilds"] == "0"),
        ["not_recovered"] = rows => Share(rows, row => !Recovers(row)),
        ["write_stall"] = rows => Share(rows, row => StallS(row) >= 60.5),
        ["lost_writes"] = rows => Share(rows, row => row["committed_safe"] == "false"),
        ["recovery_p99"] = rows => rows.Select(SlowestS).Order().ElementAt((rows.Count * 99 / 100) - 1),
        ["peak_wal"] = rows => rows.Max(row => row.Number("wal_peak_bytes")),
        ["rebuilt"] = rows => Share(rows, row => row["rebuilds"] != "0"),
        ["failover"] = rows => Share(rows, row => row["promotions"] != "0"),
        ["write_stall_mean"] = rows => rows.Average(StallS),
        ["write_stall_max"] = rows => rows.Max(StallS),
        ["recovery_mean"] = rows => rows.Average(SlowestS),
        ["sent_mean"] = rows => rows.Average(row => row.Number("transferred_bytes")),
        ["caught_up"] = rows => Share(rows, row => Recovers(row) && row["path"] is "catchup" or "no_gap"),
        ["first_rebuilt"] = rows => Share(rows, row => Recovers(row) && row["path"].EndsWith("rebuild", StringComparison.Ordinal)),
        ["wal_peak_bytes_mean"] = rows => rows.Average(row => row.Number("wal_peak_bytes")),
    };

    private static List<Measure> Measures => [.. Measure.Named, Measure.CaughtUp, Measure.FirstRebuilt, Measure.MeanPeakWal];

    [Fact]
    [Heavy]
    public void Each_measure_has_one_number()
    {
        using var sweep = new JudgedSweep($$"""
            {
              "name": "one", "count": {{_scenarios}}, "seed": {{161 + TestSample.Seed}}, "protocols": ["v1_5", "v2"],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "30k/s"] }, "catchup_rate": "20k/s" },
              "weather": {
                "outages": { "choice": [0, 1, 2] }, "outage": { "log_uniform": ["1s", "1h"] }, "correlated_probability": 0.3,
                "correlated_delay": { "uniform": ["0s", "1min"] },
                "primary_losses": { "choice": [0, 1] }, "primary_loss_delay": { "uniform": ["0s", "2min"] }, "primary_loss": "10min"
              }
            }
            """);
        var (findings, telling) = (sweep.Findings, new HashSet<Measure>());
        Assert.All(_blocksOfSweep, measure => Assert.NotNull(findings.Counts.Find(measure)));
        foreach (var version in findings.Versions)
        {
            var rows = StoredRows.Of(sweep.Layout.Root).FindAll(row => row["protocol"] == version.Name);
            var experiment = new Lab(default).Get(new Experiment(version, new(findings.Config, _scenarios), Measures));
            foreach (var measure in Measures)
            {
                var plain = _plain[measure.Key](rows);
                AssertNear(plain, measure.Shown(experiment[measure]), measure, "an experiment");
                if (measure != Measure.FirstRebuilt)
                {
                    AssertNear(plain, measure.Shown(VersionMeasure.Of(findings, measure, version).Value), measure, "a report");
                }

                var isVoid = double.IsNaN(experiment.Shown(measure).Value);
                AssertNear(isVoid ? double.PositiveInfinity : plain, Plotted(sweep, measure, version), measure, "a plot");
                telling.UnionWith(plain > 0 && double.IsFinite(plain) ? [measure] : []);
            }
        }

        Assert.Empty(Measures.Except(telling));
    }

    /// <summary>Any share or mean could be listed in <see cref="Measure.OfSweep"/>.</summary>
    [Fact]
    public void A_sweep_can_count_each_share_and_mean()
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf("failover"));
        var batch = new BatchSimulator(config, config.CreateSource()).Simulate(0, BatchSimulator.Capacity, default);
        List<Measure> measures = [.. Measures.Append(Measure.ByAccident).Where(one => one.Statistic is Statistic.Share or Statistic.Mean)];
        foreach (var (index, version) in config.Protocols.Index())
        {
            var experiment = new Lab(default).Get(new Experiment(version, new(config, batch.ScenarioCount), measures));
            foreach (var measure in measures)
            {
                var counts = new MeasureCounts(measure, config.Protocols.Count, Grouping.ByMode);
                counts.Add(batch);
                Assert.Equal(experiment.TotalOf(measure), counts.TotalOf(index, Enum.GetValues<Durability>()));
            }
        }
    }

    /// <summary>Under V1 and V1.5, replicas that replay too slowly never recover, and writes are then stuck.</summary>
    [Fact]
    [Heavy]
    public void A_plot_voids_the_same_measures_as_an_experiment()
    {
        using var sweep = new JudgedSweep($$"""
            {
              "name": "void", "count": {{_scenarios}}, "seed": {{161 + TestSample.Seed}}, "protocols": ["v1", "v1_5", "v2"],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "30k/s"] }, "catchup_rate": "10k/s", "volume_bytes": "500GiB" },
              "weather": {
                "outage": { "log_uniform": ["1s", "5min"] }, "correlated_probability": 1,
                "primary_losses": 1, "disk_loss_probability": 1, "primary_loss_delay": "6min", "primary_loss": "2min"
              }
            }
            """);
        HashSet<Measure> voided = [];
        foreach (var version in sweep.Findings.Versions)
        {
            var experiment = new Lab(default).Get(new Experiment(version, new(sweep.Findings.Config, _scenarios), Measure.Named));
            foreach (var measure in Measure.Named)
            {
                var shown = experiment.Shown(measure).Value;
                AssertNear(double.IsNaN(shown) ? double.PositiveInfinity : shown, Plotted(sweep, measure, version), measure, "a plot");
                voided.UnionWith(double.IsNaN(shown) ? [measure] : []);
            }
        }

        Assert.Equal(Measure.Named.Where(measure => measure.VoidedBy is not null).ToHashSet(), voided);
    }

    [Fact]
    public void Each_named_measure_is_a_goal_and_a_plot_and_is_measured_for_a_comparison() => Assert.All(Measure.Named, measure =>
    {
        var goal = Goal.Parse($"{measure.Key}={(measure.IsMoreBetter ? "100%" : "0")}");
        Assert.Equal(measure == Measure.Rebuilt ? Measure.NoRebuild : measure, goal.Measure);
        Assert.Contains(PlotMeasure.Named, shown => (shown.Name, shown.Label) == (measure.Key, measure.Heading));
        Assert.Contains(measure, ComparedColumn.OfTrials);
        var columns = ComparedColumn.All.Concat(ComparedColumn.OfFile).Select(column => column.Shown);
        Assert.Contains(measure, columns.Concat([Measure.NoRebuild, Measure.WriteStall]));
    });

    /// <summary>No scenario has a burst, so the first cell has all rows.</summary>
    private static double Plotted(JudgedSweep sweep, Measure measure, ProtocolVersion version)
    {
        var (layout, config, audit) = StoredSweep.Find(sweep.Layout);
        var request = new PlotRequest { Across = "burst", Show = measure.Key };
        var cells = PlotCounts.Of(layout, config, audit, request with { Protocols = [version.Name] }, progress: null, default).Values;
        Assert.Equal(_scenarios, cells.TrialsIn(0));
        return cells.ValueOf(0);
    }

    /// <summary>A mean rounds each value to a step, and only an experiment has an exact quantile.</summary>
    private static void AssertNear(double plain, double found, Measure measure, string where)
    {
        var tolerance = measure.Statistic switch
        {
            Statistic.Mean => 0.5 / measure.StepsPerUnit,
            Statistic.P99 when where == "a plot" => plain * LogHistogram.RelativeError,
            _ => 1e-12,
        };
        var isNear = double.IsFinite(plain) ? Math.Abs(found - plain) <= tolerance : found == plain;
        Assert.True(isNear, $"{measure.Key} is {plain} in the rows, but {found} in {where}");
    }

    private static double Share(List<Row> rows, Func<Row, bool> counts) => (double)rows.Count(counts) / rows.Count;

    private static bool Recovers(Row row) => row["ended"] == "completed";

    private static double StallS(Row row) => row.Number("blocked_s") + row.Number("unavailable_s");

    private static double SlowestS(Row row)
    {
        var endedS = row["worst_recovery_s"] == "NULL" ? 0 : row.Number("worst_recovery_s");
        return Recovers(row) ? endedS : double.PositiveInfinity;
    }
}
