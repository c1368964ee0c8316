using WalSweep.Analysis.Plotting;

namespace WalSweep.Tests.Analysis.Plotting;

public sealed class PlotCountTests(PlottedSweep sweep) : IClassFixture<PlottedSweep>
{
    [Fact]
    public void The_default_is_the_regions_for_each_retention()
    {
        var counts = sweep.Count(new());
        Assert.Equal(["retention_bytes", "write_rate", "outage"], counts.Plan.Splits.Select(bins => bins.Field.Key));
        Assert.Equal([1, 2, 3], counts.DrawnVersions);
        Assert.Matches(
            @"^Sweep plotted: 36,000 rows\. Durability modes are mixed\. V1 keeps no WAL for catch-ups: .+% rebuilt, .+% never recover\.$",
            PlotText.Footer(counts));
    }

    [Theory]
    [InlineData("missed_over_retention")]
    [InlineData("write_over_catchup")]
    public void A_ratio_has_an_edge_at_1(string key)
    {
        var bins = sweep.Count(new() { Across = key }).Plan.Across;
        Assert.Contains(1, Enumerable.Range(0, bins.Count).Select(bins.Axis.EdgeAt));
    }

    [Fact]
    public void A_version_that_always_rebuilds_gets_a_sentence_unless_it_was_asked_for()
    {
        var request = new PlotRequest { Where = ["outage>10s", "ended=completed", "primary_lost=false"] };
        Assert.EndsWith("V1 always rebuilds.", PlotText.Footer(sweep.Count(request)), StringComparison.Ordinal);
        Assert.Equal([0, 1], sweep.Count(request with { Protocols = ["v1", "V2"] }).DrawnVersions);
    }

    [Theory]
    [InlineData("outage", AxisScale.Logarithmic, 0.1, 30)]
    [InlineData("parameters.control_cycle", AxisScale.Linear, 1, 60)]
    internal void An_axis_has_the_scale_of_the_config_and_ends_where_the_filter_does(string key, AxisScale scale, double min, double max)
    {
        var axis = sweep.Count(new() { Across = key, Where = ["outage<30s", "outage>0"] }).Plan.Across.Axis;
        Assert.Equal((scale, min, max), (axis.Scale, axis.Min, axis.Max));
    }

    [Fact]
    public void An_axis_of_whole_numbers_has_no_empty_stripes()
    {
        var counts = sweep.Count(new() { Across = "max_rounds" });
        Assert.DoesNotContain(0, counts.AllCellsOf(0).Select(counts.Values.TrialsIn));
    }

    [Theory]
    [InlineData("recovery_mean")]
    [InlineData("recovery_s_median")]
    [InlineData("p99_recovery")]
    public void A_replica_that_does_not_recover_counts_as_never(string measure)
    {
        var counts = sweep.Count(new() { Across = "restarted", Show = measure, Where = ["ended!=completed"], Protocols = ["v2"] });
        Assert.Equal([double.PositiveInfinity, double.PositiveInfinity], counts.AllCellsOf(0).Select(counts.Values.ValueOf));
        Assert.Equal(counts.SelectedRows, counts.UsedRows);
    }

    [Theory]
    [InlineData("v2", "retention_bytes>64MiB", 1L << 30)]
    [InlineData("roomy", "restarted=true", 4L << 30)]
    public void The_mark_lies_where_the_missed_WAL_equals_the_retention(string version, string filter, double retentionBytes)
    {
        var plan = sweep.Count(new() { Across = "write_rate", Up = "outage", Where = [filter], Protocols = [version] }).Plan;
        var inside = RetentionLine.Of(plan, 0, 0).FindAll(point => point.X is >= 0 and <= 1);
        Assert.NotEmpty(inside);
        Assert.All(inside, at => Assert.Equal(1, plan.Across.Axis.ValueAt(at.X) * plan.Up!.Axis.ValueAt(at.Y) * 4096 / retentionBytes, 6));
    }

    [Fact]
    public void Never_has_its_own_bin_on_an_axis()
    {
        var counts = sweep.Count(new() { Across = "recovery", Show = "not_recovered", Protocols = ["v2"] });
        var shares = counts.AllCellsOf(0).Select(counts.Values.ValueOf).ToList();
        Assert.Equal(("never", 1), (counts.Plan.Across.TextOf(counts.Width - 1), shares[^1]));
        Assert.DoesNotContain(shares[..^1], share => share > 0);
    }

    [Fact]
    public void Lost_writes_get_a_panel_for_each_durability_mode() =>
        Assert.Equal("durability", sweep.Count(new() { Show = "lost_writes" }).Plan.By!.Field.Key);

    [Theory]
    [InlineData("restarted=true", true)]
    [InlineData("outages>=1", false)]
    [InlineData("outages=0", false)]
    [InlineData("outage=0", false)]
    public void A_filter_on_a_fault_needs_that_fault_unless_another_filter_decides(string filter, bool isImplied)
    {
        var footer = PlotText.Footer(sweep.Count(new() { Across = "write_rate", Where = ["outage<10s", filter] }));
        Assert.Equal(isImplied, footer.Contains("Only scenarios with an outage.", StringComparison.Ordinal));
    }

    /// <summary>The control cycle is uniform from 1 s to 1 min, whatever the outage and the write rate.</summary>
    [Theory]
    [InlineData("control_cycle_mean")]
    [InlineData("control_cycle_median")]
    public void About_95_percent_of_the_intervals_contain_the_true_value(string measure)
    {
        var counts = sweep.Count(new() { Across = "outage", Up = "write_rate", Show = measure, Protocols = ["v2"] });
        Assert.InRange(counts.AllCellsOf(0).Average(cell => counts.Values.IntervalOf(cell).Contains(30.5) ? 1 : 0), 0.9, 0.99);
    }

    [Fact]
    public void Over_listed_retentions_the_mark_has_a_step_for_each()
    {
        var request = new PlotRequest { Across = "retention_bytes", Up = "missed_wal" };
        var plan = PlottedSweep.CountRegions(request, "--count 1000 --protocols v2").Plan;
        var heights = RetentionLine.Of(plan, 0, 0).Select(at => Math.Round(plan.Up!.Axis.ValueAt(at.Y) / (1 << 20)));
        Assert.Equal([64, 64, 1024, 1024, 16384, 16384], heights);
    }

    /// <summary>10 s of 1,024 writes a second miss 40 MiB. What the smallest retentions keep depends on the drawn window.</summary>
    [Fact]
    public void The_mark_on_an_axis_of_retentions_needs_the_kept_WAL_only_where_it_stands()
    {
        const string Options = "--count 1000 --protocols v2 --set weather.outage=10s --set parameters.write_rate=1024/s "
            + """--set parameters.retention_bytes={"log_uniform":["1MiB","1GiB"]} """
            + """--set parameters.checkpoint_window={"uniform":["2MiB","4MiB"]}""";
        var plan = PlottedSweep.CountRegions(new() { Across = "retention_bytes" }, Options).Plan;
        var points = RetentionLine.Of(plan, 0, 0);
        Assert.NotEmpty(points);
        Assert.All(points, at => Assert.Equal(40, plan.Across.Axis.ValueAt(at.X) / (1 << 20), 6));
    }

    [Fact]
    public void A_map_that_mixes_retentions_has_no_mark() =>
        Assert.Empty(RetentionLine.Of(sweep.Count(new() { Across = "outage", Up = "write_rate" }).Plan, 2, 0));

    [Fact]
    public void A_scan_reports_its_progress_up_to_the_last_scenario()
    {
        var progress = new Shares();
        sweep.Count(new(), progress);
        Assert.InRange(progress[0], 0.001, 0.9);
        Assert.Equal(1, progress[^1]);
    }

    [Fact]
    public void A_derived_axis_needs_no_extra_scan_if_the_config_gives_its_range()
    {
        var progress = new Shares();
        sweep.Count(new() { Up = "write_bytes" }, progress);
        Assert.Single(progress, share => share == 1);
    }

    [Theory]
    [InlineData("caught_up", "write_rate", 9_000, 17)]
    [InlineData("caught_up", "write_rate", 1_000_000, 76)]
    [InlineData("caught_up", "write_rate", 10_000_000_000, 128)]
    [InlineData("caught_up", "recovery", 10_000_000_000, 33)]
    [InlineData("recovery_median", "write_rate", 10_000_000_000, 45)]
    public void The_default_bins_grow_with_the_rows(string show, string across, long scenarios, int bins)
    {
        var plan = sweep.Count(new() { Across = across, Up = "control_cycle", Show = show, Where = ["recovery>1s"] }).Plan;
        Assert.Equal(bins, (plan.CoarserFor(scenarios) ?? plan).Across.Count);
    }

    [Theory]
    [InlineData("control_cycle", "96x64", 96, 64)]
    [InlineData("write_over_catchup", "2", 2, 2)]
    [InlineData("outage", "256", 256, 256)]
    [InlineData("restarted", "50", 2, 50)]
    public void The_bins_asked_for_hold_every_row(string across, string bins, int width, int height)
    {
        var counts = sweep.Count(new() { Across = across, Up = "write_rate", Bins = bins, Protocols = ["v2"] });
        Assert.Equal((width, height, 9000), (counts.Width, counts.Height, counts.UsedRows));
    }

    [Fact]
    public void The_footer_says_if_only_some_scenarios_are_drawn()
    {
        var counts = PlottedSweep.CountRegions(new(), "--count 2000 --set rows.every=100");
        MessageAssert.Names(PlotText.Footer(counts), "60 rows", "Only one scenario in 100 is drawn");
    }

    [Theory]
    [InlineData("checkpoint_window=1GiB", 0, "checkpoint window")]
    [InlineData("wal_capacity_bytes=1GiB", 2, "WAL device")]
    [InlineData("""wal_capacity_bytes={"log_uniform":["2GiB","1TiB"]}""", 1, "WAL device")]
    [InlineData("""wal_capacity_bytes={"of":"retention_bytes","times":2}""", 1, "retention")]
    public void The_mark_and_the_ratio_follow_the_kept_WAL(string setting, int panelWithOneGiB, string limit)
    {
        var options = $"--count 3000 --protocols v2 --set parameters.{setting}";
        var plan = PlottedSweep.CountRegions(new(), options).Plan;
        var (x, y) = RetentionLine.Of(plan, 0, panelWithOneGiB).First(point => point.X is > 0 and < 1);
        Assert.Equal(1, plan.Across.Axis.ValueAt(x) * plan.Up!.Axis.ValueAt(y) * 4096 / (1 << 30), 6);
        MessageAssert.Names(RetentionLine.Label(plan), limit);

        var counts = PlottedSweep.CountRegions(new() { Across = "missed_over_retention", Bins = "16" }, options);
        var firstBeyond = counts.Plan.Across.Axis.CellOf(1);
        Assert.Equal(3000, counts.UsedRows);
        Assert.InRange(counts.Values.ValueOf(firstBeyond - 1), 0.85, 1);
        Assert.InRange(counts.Values.ValueOf(firstBeyond), 0, 0.25);
    }

    [Theory]
    [InlineData("--protocols v1")]
    [InlineData("--protocols v2_3")]
    [InlineData("--protocols v1_5 --set parameters.wal_capacity_bytes=32MiB")]
    [InlineData("""--protocols v2 --set parameters.checkpoint_window={"choice":["4MiB","1GiB"]}""")]
    public void There_is_no_mark_if_the_retention_does_not_decide(string options) =>
        Assert.Empty(RetentionLine.Of(PlottedSweep.CountRegions(new(), $"--count 100 {options}").Plan, 0, 0));

    [Fact]
    public void A_write_rate_is_drawn_in_bytes_but_written_in_entries()
    {
        var counts = sweep.Count(new() { Across = "write_rate" });
        var tick = counts.Plan.Across.ChartAxis.TicksAlong(1000, isVertical: false).Single(one => one.Value == 4096);
        Assert.Matches(@"^16\sMiB/s$", tick.Label);
        Assert.Equal(4096, counts.Plan.Across.Axis.ValueAt(tick.AtPx / 1000), 3);
        Assert.Matches(@"^400\sKiB/s to", counts.Plan.Across.TextOf(0));

        using var csv = new StringWriter();
        PlotText.WriteCsv(counts, csv);
        MessageAssert.Names(csv.ToString(), "write_rate_per_s_from", "v2,100,");
    }

    private sealed class Shares : List<double>, IProgressSink
    {
        public TimeSpan Interval => TimeSpan.Zero;

        public void Report(in RunProgress progress) => Add(progress.Share);
    }
}
