using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A curve's title has the numbers of its picture, and its green mark is the answer's advice.</summary>
[Heavy]
public sealed class CurveSlideTests
{
    private static readonly Lazy<SweepFindings> _boundaries = new(() => FindingsOf("boundaries"));

    [Fact]
    public void Varied_clusters_get_the_multiples_of_the_gap_beside_the_sizes()
    {
        var slide = RetentionSection.Of(_boundaries.Value)!.Slide!;
        var (byRule, sizes) = ((LatePicture)slide.Picture).Panels is [var left, var right] ? (left, right) : default;
        var (gap, size) = (byRule.Points.MinBy(point => point.Late)!, sizes.Points.MinBy(point => point.Late)!);
        Assert.Equal((1, true), byRule.Dots.Select(dot => (dot.X, dot.IsGood)).Single());
        Assert.Equal((1, size.At), (gap.At, sizes.Dots.Single().X));
        MessageAssert.Fits(
            $"Keep WAL until a rebuild would be faster: {NumberText.Percent(gap.Late)} recover late, "
                + $"against {NumberText.Percent(size.Late)} with the best fixed size",
            slide.Title);
        Assert.All(byRule.Points, point => Assert.True(point.At == 1 || point.TooSoon > point.TooLong == point.At < 1));
    }

    /// <summary>(20k/s − 5k/s) × 4 KiB × (1 s + 20 GiB ÷ 200 MiB/s) = 5.92 GiB.</summary>
    [Fact]
    public void One_cluster_gets_only_sizes_with_its_gap_and_its_own_value()
    {
        var findings = FindingsOf("my-cluster", ("volume_bytes", "20GiB"), ("retention_bytes", "100MiB"));
        var slide = RetentionSection.Of(findings)!.Slide!;
        var panel = Assert.Single(((LatePicture)slide.Picture).Panels);
        var advised = (SettingChange)findings.Deciding!.Advice!.Changes.Single();
        Assert.Equal(5.92, panel.Guides.Single(guide => guide.IsUpright).At / (1L << 30), tolerance: 0.005);
        Assert.Equal([(advised.Number, true), (100 << 20, false)], panel.Dots.Select(dot => (dot.X, dot.IsGood)));
        MessageAssert.Fits($"A retention of {LimitText.ValueOf(advised)} is enough: …", slide.Title);
    }

    /// <summary>Its gap is 147 GiB, and its device has 100 GiB.</summary>
    [Fact]
    public void A_title_does_not_claim_a_gap_that_the_device_cannot_hold() =>
        MessageAssert.Fits("A retention of … is enough: … with 7/8 of the device", RetentionSection.Of(FindingsOf("my-cluster"))!.Heading);

    [Fact]
    public void A_harm_gets_a_row_below_the_curve_only_if_some_value_has_it()
    {
        static string[] RowsOf(SweepFindings findings) => ((LatePicture)ReplayTimeSection.Of(findings)!.Slide!.Picture).Rows;
        Assert.Equal(["time allowed", "mean peak WAL"], RowsOf(FindingsOf("my-cluster")));
        Assert.Contains("never recovers", RowsOf(FindingsOf("extremes")));
    }

    [Fact]
    public void The_time_limit_names_the_cost_of_a_shorter_one_and_of_none() => MessageAssert.Fits(
        "Give a replay as long as a rebuild takes: with 1/… of that, … recover late; with no limit, … never recover",
        ReplayTimeSection.Of(FindingsOf("extremes"))!.Heading);

    [Theory]
    [InlineData("disks", "Do not abort …: that saves … time, and loses writes in 1.… % of dead-disk tests")]
    [InlineData("regions", "Do not abort …: that saves no time, and leaves too few copies in … % of dead-disk tests")]
    [InlineData("my-cluster", "Aborting replays for slow progress has no clear effect in 4,096 outages")]
    public void The_numbers_decide_the_verdict_on_the_progress_check(string config, string title) =>
        MessageAssert.Fits(title, ProgressSection.Of(FindingsOf(config))!.Heading);

    [Fact]
    public void A_check_with_a_gain_and_a_harm_is_a_trade_off_and_a_tied_retention_has_no_curve()
    {
        const string Tied = """{ "of": "retention_bytes", "times": 2 }""";
        var findings = FindingsOf("regions", ("retention_bytes", "48GiB"), ("wal_capacity_bytes", Tied));
        MessageAssert.Fits("The progress check is a trade-off: it cuts late recoveries …, but …", ProgressSection.Of(findings)!.Heading);
        Assert.Null(RetentionSection.Of(findings));
    }

    [Fact]
    public void A_config_that_draws_its_limits_gets_all_three_slides()
    {
        var findings = FindingsOf(
            "boundaries", ("no_progress_rounds", """{ "choice": [2, "none"] }"""), ("reservation_ttl", """{ "uniform": ["1h", "2h"] }"""));
        Assert.All(SlidesOf(findings), slide => Assert.NotEmpty(ReportSlides.Of(slide).ToPng()));
    }

    [Fact]
    public void No_labels_overlap_on_a_slide_on_the_page_or_on_a_phone()
    {
        foreach (var slide in SlidesOf(_boundaries.Value))
        {
            Assert.Empty(DrawnLabel.Faults(DrawnLabel.Of(ReportSlides.Of(slide)), Slide.WidthPx, Slide.HeightPx));
            Assert.All([slide.Figure, slide.Figure.Narrow()], figure => Assert.Empty(Charts.Drawn.Faults(figure)));
        }
    }

    private static DeckSlide[] SlidesOf(SweepFindings findings) =>
        [RetentionSection.Of(findings)!.Slide!, ReplayTimeSection.Of(findings)!.Slide!, ProgressSection.Of(findings)!.Slide!];

    private static SweepFindings FindingsOf(string name, params (string Key, string Value)[] parameters)
    {
        var changes = parameters.Select(one => new ConfigChange("--set", $"parameters.{one.Key}", one.Value));
        return ReviewTests.ReportOf(name, 4096, [ConfigChange.OfVersions("v2"), .. changes]).Findings;
    }
}
