using WalSweep.Analysis.Plotting;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>Plots of missed WAL ÷ retention, in sweeps with versions that ignore the retention.</summary>
[Heavy]
public sealed class IgnoredRetentionTests
{
    private const string _ratio = "missed_over_retention";
    private const string _both = """["v2_recommended","v2"]""";
    private const string _warning = "V2 recommended ignores the retention, so missed WAL ÷ retention does not apply to it.";

    private static readonly PlotRequest _acrossRatio = new() { Across = _ratio };

    [Fact]
    public void Every_use_of_the_ratio_gives_the_numbers_of_a_sweep_without_that_version()
    {
        PlotRequest[] requests =
        [
            _acrossRatio, new() { Up = _ratio }, new() { By = _ratio }, new() { Where = [$"{_ratio}<2"] },
            new() { Show = $"{_ratio}_median" },
        ];
        Assert.All(requests, request =>
        {
            var counts = Count(request, _both);
            Assert.Equal(CsvOf(Count(request, """["v2"]""")), CsvOf(counts));
            MessageAssert.Names(PlotText.Footer(counts), "V2 recommended is left out, because it ignores the retention.");
        });
    }

    [Fact]
    public void A_variant_is_left_out_too_and_V1_stays_with_a_warning()
    {
        const string Variant = """{"name":"own","label":"Own","of":"v2_recommended","parameters":{"wal_capacity_bytes":"32GiB"}}""";
        var counts = Count(_acrossRatio, $"""["v1",{Variant},"v2"]""");
        Assert.Equal(["v1", "v2"], Drawn(counts));
        MessageAssert.Names(PlotText.Footer(counts), "Own is left out, because it ignores the retention.", "V1 is a baseline");
    }

    [Fact]
    public void A_version_that_is_named_is_drawn_with_a_warning()
    {
        var counts = Count(_acrossRatio with { Protocols = ["v2", "v2_recommended"] }, _both);
        Assert.Equal(["v2", "v2_recommended"], Drawn(counts));
        MessageAssert.Names(PlotText.Footer(counts), _warning);
    }

    [Fact]
    public void A_version_that_is_subtracted_gets_the_warning_too() =>
        MessageAssert.Names(PlotText.Footer(Count(_acrossRatio with { Minus = "v2_recommended" }, _both)), _warning);

    [Fact]
    public void The_only_version_with_rows_is_drawn_with_a_warning_and_no_mark()
    {
        PlotCounts[] plots =
        [
            Count(_acrossRatio, """["v2_recommended"]"""),
            Count(_acrossRatio with { Minus = "v2" }, _both),
            Count(_acrossRatio with { Where = ["protocol=v2_recommended"] }, _both),
        ];
        Assert.All(plots, counts =>
        {
            Assert.Equal(["v2_recommended"], Drawn(counts));
            Assert.Empty(RetentionLine.Of(counts.Plan, counts.Versions[0], 0));
            MessageAssert.Names(PlotText.Footer(counts), _warning);
        });
    }

    [Fact]
    public void The_missed_WAL_alone_keeps_every_version()
    {
        var counts = Count(new() { Across = "missed_wal" }, _both);
        Assert.Equal(["v2", "v2_recommended"], Drawn(counts));
        Assert.DoesNotContain("retention", PlotText.Footer(counts), StringComparison.Ordinal);
    }

    private static PlotCounts Count(PlotRequest request, string versions) =>
        PlottedSweep.CountRegions(request, $"--count 300 --set protocols={versions}");

    private static IEnumerable<string> Drawn(PlotCounts counts) => counts.DrawnVersions.Select(place => counts.Plan.Versions[place].Name);

    private static string CsvOf(PlotCounts counts)
    {
        using var csv = new StringWriter();
        PlotText.WriteCsv(counts, csv);
        return csv.ToString();
    }
}
