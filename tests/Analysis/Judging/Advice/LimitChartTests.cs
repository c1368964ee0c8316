using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Advice;

[Heavy]
public sealed class LimitChartTests
{
    /// <summary>The outage misses 7 GiB, and their replay outlasts the reservation. So neither change helps alone.</summary>
    private static readonly Lazy<LimitStudy> _twoChanges = new(() => LimitStudy.For(
        Configs.With("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "4k/s", "wal_capacity_bytes": "100GiB", "volume_bytes": "4TiB" },
            "weather": { "outage": "31min" }
            """).EndingAt(200),
        new(), default)!);

    [Fact]
    public void A_title_credits_all_the_changes()
    {
        var study = _twoChanges.Value;
        Assert.Equal(2, study.SettingChanges.Count);
        Assert.All(study.SettingChanges, change => MessageAssert.Names(RetentionRow().Title, LimitText.ValueOf(change)));
    }

    [Fact]
    public void The_number_in_a_title_is_also_in_the_picture()
    {
        var row = RetentionRow();
        MessageAssert.InOrder(row.Title, "V2 catches up in 100 %");
        MessageAssert.InOrder(row.Charts[0].Heading, "Caught up: 100 %");
        MessageAssert.Fits("… is too low (…", row.Text);
    }

    [Fact]
    public void Charts_that_are_all_level_are_blank()
    {
        var row = RetentionRow();
        static Series Level(Series curve) => curve with { Points = [.. curve.Points.Select(point => point with { Y = 0 })] };
        var level = row.Charts.ConvertAll(chart => chart with { Series = [.. chart.Series.Select(Level)] });
        Assert.True((row with { Charts = level }).IsBlank);
        Assert.False((row with { Charts = [.. level, row.Charts[0]] }).IsBlank);
    }

    /// <summary>The writes reach 780 MiB/s. A link of 2 GB/s has room for them and the copy, and one of 600 MB/s has not.</summary>
    [Theory]
    [InlineData("2GB/s", 0)]
    [InlineData("600MB/s", 1)]
    public void The_chase_shows_what_streaming_and_bandwidth_are_worth(string link, double strandedOnSharedLink)
    {
        var config = Configs.With($$"""
            "protocols": ["v1_5", "v2"], "weather": { "outage": { "uniform": ["1s", "20s"] } },
            "parameters": {
              "write_rate": { "uniform": ["20k/s", "200k/s"] }, "catchup_rate": "150k/s", "rebuild_rate": "{{link}}",
              "wal_capacity_bytes": "64GiB", "retention_bytes": "32GiB"
            }
            """).EndingAt(2000);
        var rows = LimitRows.Of(new SimulatedFindings(config, 2000).Findings.WithLimits());
        var chase = rows.Single(row => row.Name == ChaseRow.Name);
        MessageAssert.InOrder(chase.Title, "V1.5 never recovers in 100 % of outages, and V2 in none");
        var bars = chase.Plotted[0].Curves.ToDictionary(bar => bar.Label, bar => bar.Points[0].Y);
        Assert.Equal(["V1.5", "V1.5 patched", "V2", "V2 on a shared link"], bars.Keys);
        Assert.Equal(strandedOnSharedLink, bars["V2 on a shared link"]);
    }

    [Fact]
    public void A_curve_has_its_values_on_a_log_axis()
    {
        var row = RetentionRow();
        Assert.Equal(AxisScale.Logarithmic, row.Charts[0].X.Axis.Scale);
        Assert.Equal(row.Plotted[0].Curves[0].Points.Select(point => point.X), row.Charts[0].Series[0].Points.Select(point => point.X));
    }

    private static BoundaryRow RetentionRow() => ValueRow.Of(_twoChanges.Value, _twoChanges.Value.Retention!);
}
