using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The words of the break-even chart. <see cref="ChartPointTests"/> checks its points against rows.</summary>
public sealed class BreakEvenTests
{
    private const double _gib = 1 << 30;

    /// <summary>(110 MiB/s − 10 MiB/s) × (2.4 s + 10,000 MiB ÷ 100 MiB/s) = 10 GiB.</summary>
    [Fact]
    public void One_cluster_gets_its_gap_in_bytes_and_a_retention_of_that_size_ties()
    {
        var study = StudyOf("\"10000MiB\"");
        var slide = new BreakEvenSection(study).Slide();
        MessageAssert.Fits("…recovers as fast as the best fixed retention, 10 GiB", slide.Title);
        Assert.Equal(10, ((CurvePicture)slide.Picture).Dots[0].X / _gib, precision: 6);
        Assert.Equal(10, study.GapBytes / _gib, precision: 6);
    }

    /// <summary>The live writes leave 90 MiB/s for the copy, so it takes 100 s again.</summary>
    [Fact]
    public void A_shared_link_makes_the_gap_larger() =>
        Assert.Equal(10, StudyOf("\"9000MiB\", \"rebuild_tail\": \"shared\"").GapBytes / _gib, precision: 6);

    /// <summary>A replay of 320 MiB takes 3.2 s. So do the plan delay of 2.4 s and a copy of a quarter of that.</summary>
    [Theory]
    [InlineData("0.25", 320)]
    [InlineData("0.99", 10_240)]
    [InlineData("1", 10_240)]
    public void A_copy_of_the_changed_blocks_wins_from_a_smaller_gap(string fraction, double gapMib)
    {
        var volume = $"\"10000MiB\", \"changed_fraction\": {fraction}";
        Assert.Equal(gapMib, StudyOf(volume).GapBytes / (1 << 20), precision: 6);

        RecoveryPath PathAt(double multiple)
        {
            const double WrittenMibPerS = 10;
            var config = ConfigOf(volume, outage: $"\"{(int)(multiple * gapMib / WrittenMibPerS)}s\"");
            return new VersionTrials(config, ProtocolVersion.V2Recommended, default).Run(0).Result.Path;
        }

        Assert.Equal((RecoveryPath.Catchup, RecoveryPath.Rebuild), (PathAt(0.8), PathAt(1.2)));
    }

    [Fact]
    public void A_boundary_that_no_outage_reaches_gets_no_chart() =>
        Assert.False(new BreakEvenSection(StudyOf("\"10000MiB\"", outage: "\"2s\"")).ShowsSomething);

    [Fact]
    public void The_means_do_not_depend_on_the_horizon()
    {
        static IEnumerable<double> MeansWith(string horizon) =>
            StudyOf($"\"10000MiB\", \"horizon\": \"{horizon}\"").Factors.Select(point => point.SlowestS.Value + point.PeakBytes.Value);
        Assert.Equal(MeansWith("2d"), MeansWith("30d"));
    }

    [Theory]
    [InlineData(20, 5, 0, "On average, “rebuild only if that is faster” recovers sooner than the best fixed retention, 4 GiB")]
    [InlineData(-20, 5, 0, "A retention of 4 GiB recovers 20 % sooner than…")]
    [InlineData(1, 0.5, 0, "…recovers as fast as the best fixed retention, 4 GiB")]
    [InlineData(20, 30, 0, "…recovers as fast as the best fixed retention, 4 GiB")]
    [InlineData(20, 5, 50, "A retention of 4 GiB strands 0 replicas here, and … strands 50")]
    public void The_title_says_what_was_found(double excessS, double errorS, int stranded, string title)
    {
        var slide = SlideWith(excessS, errorS, stranded);
        MessageAssert.Fits(title, slide.Title);
        MessageAssert.Names(slide.Line, "A twofold error in the rule's estimate slows recovery by 50 %");
    }

    /// <summary>A burst outruns the replay, so the progress check ends it. A copy takes hours.</summary>
    [Fact]
    [Heavy]
    public void The_fixed_retention_gets_the_advised_limits()
    {
        var config = Configs.With("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "8k/s", "volume_bytes": "4TiB", "wal_capacity_bytes": "256GiB" },
            "weather": { "outage": "5min", "burst_probability": 1, "burst_factor": 9, "burst_duration": "20min", "burst_delay": "0s" }
            """).EndingAt(100);
        static double Ratio(BreakEvenResult study) => study.Retentions.Min(one => one.SlowestS.Value) / study.AtBreakEven.SlowestS.Value;
        var plain = StudyOf(new AdvisedLimits(config, ProtocolVersion.V2));
        var advised = StudyOf(new Lab(default).Get(new AdvisedLimitsStudy(config))!);
        Assert.InRange(Ratio(plain), 2, 100);
        Assert.InRange(Ratio(advised), 0.97, 1.03);
        Assert.Equal(plain.AtBreakEven.SlowestS.Value, advised.AtBreakEven.SlowestS.Value, tolerance: 1e-6);
    }

    private static DeckSlide SlideWith(double excessS, double errorS, int stranded)
    {
        Measured Around(double value) => new(value, new(value - errorS, value + errorS));
        TriedBoundary Point(double at, double longerS, double peakBytes) =>
            new(at, Around(100 + longerS), Around(longerS), Around(peakBytes), Stranded: 0);
        List<TriedBoundary> factors =
            [Point(0.5, 50, _gib), Point(1, 0, _gib) with { Stranded = stranded }, Point(2, 10, _gib)];
        List<TriedBoundary> retentions = [Point(_gib, 90, _gib), Point(4 * _gib, excessS, 4 * _gib)];
        var study = new BreakEvenResult(1000, 1000 - stranded, factors, retentions, _gib, IsOneGap: false, _gib);
        return new BreakEvenSection(study).Slide();
    }

    private static BreakEvenResult StudyOf(AdvisedLimits limits) => new Lab(default).Get(BreakEvenStudy.For(limits));

    private static BreakEvenResult StudyOf(string volume, string outage = """{ "log_uniform": ["10s", "3h"] }""") =>
        StudyOf(new AdvisedLimits(ConfigOf(volume, outage).EndingAt(300), ProtocolVersion.V2));

    private static SweepConfig ConfigOf(string volume, string outage) =>
        Configs.With($$"""
            "weather": { "outage": {{outage}} },
            "parameters": {
              "write_rate": "10MiB/s", "catchup_rate": "110MiB/s", "rebuild_rate": "100MiB/s", "plan_delay": "2.4s",
              "wal_capacity_bytes": "200GiB", "volume_bytes": {{volume}}
            }
            """);
}
