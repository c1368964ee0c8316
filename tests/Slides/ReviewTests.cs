using UglyToad.PdfPig;
using WalSweep.Tests.Analysis.Reports;

namespace WalSweep.Tests.Slides;

/// <summary>review.pdf, as an independent reader sees it.</summary>
public sealed class ReviewTests
{
    /// <summary>A few thousand scenarios reach the reservation time only if it is short. That adds its key to the sweep's name.</summary>
    [Fact]
    [Heavy]
    public void The_eight_slides_have_short_titles_and_no_config_keys()
    {
        var report = ReportOf("boundaries", 10_000, new ConfigChange("--set", "parameters.reservation_ttl", "1min"));
        var (pdf, titles) = (ReviewOf(report), ReportSlides.Of(report).Select(one => one.Slide.Title.TrimEnd('.')).ToList());
        var shown = PagesOf(pdf).ConvertAll(page => titles.First(title => page.Contains(Packed(title), StringComparison.Ordinal)));
        MessageAssert.Fits(
            "Build V2 amended…\nV2 …catch…\n…V1.5 loses…\n…retention…\n…rounds…\n…reservation…\n…copy…\nV2 amended…",
            string.Join('\n', shown));
        Assert.All(shown, title => Assert.InRange(title.Split(' ').Length, 1, 14));
        Assert.All(PagesOf(pdf), page => Assert.DoesNotMatch("(?<!sync|boundaries-reservation)_", page));
        Assert.Equal(pdf, ReviewOf(report));
    }

    [Fact]
    [Heavy]
    public void Boundaries_that_the_sweep_does_not_reach_are_left_out() =>
        MessageAssert.Names(Assert.Single(PagesOf(ReviewOf(ReportOf("regions", 3000))).Skip(3)), Packed("Limiting the retention"));

    [Fact]
    public void A_sweep_about_settings_ends_with_its_own_advice_and_claims_nothing_about_rules()
    {
        var pages = PagesOf(ReviewOf(ReportOf("knobs", 2000)));
        Assert.InRange(pages.Count, 3, 8);
        Assert.DoesNotContain(pages, page => page.Contains(Packed("three rules"), StringComparison.Ordinal));
        Assert.Contains(Packed("caught up"), pages[^1], StringComparison.Ordinal);
    }

    private static SweepReport ReportOf(string name, int count, params ConfigChange[] changes)
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{count}"), .. changes]);
        return new(config, count, new SimulatedFindings(config, count).Findings.Counts);
    }

    private static byte[] ReviewOf(SweepReport report) =>
        ReportSlides.Draw(report).Single(file => file.Name == ReportSlides.ReviewFile).Content;

    internal static List<string> PagesOf(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        return [.. document.GetPages().Select(page => Packed(page.Text))];
    }

    /// <summary>A line may end at any space.</summary>
    internal static string Packed(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
}
