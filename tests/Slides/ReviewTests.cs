using UglyToad.PdfPig;
using WalSweep.Tests.Analysis.Reports;

namespace WalSweep.Tests.Slides;

/// <summary>review.pdf, as an independent reader sees it.</summary>
public sealed class ReviewTests
{
    [Fact]
    [Heavy]
    public void The_eleven_slides_have_short_titles_and_no_config_keys()
    {
        var report = ReportOf("boundaries", 20_000);
        var (pdf, slides) = (ReviewOf(report), ReportSlides.InReview(report, ReportSlides.Of(report)));
        var pages = PagesOf(pdf);
        MessageAssert.Fits(
            "Build V2 recommended…\nV2 catches up while…\nLineage cuts…\n…only V2 gives up\nV1.5 promotes…\n…a replay would beat…\n"
                + "Rebuild at the break-even…\nUse a retention…\n…writes outrun…\nFour choices…\nV2 was left without a primary…",
            string.Join('\n', slides.Select(slide => slide.Title)));
        Assert.All(slides, slide => Assert.InRange(slide.Title.Split(' ').Length, 1, 18));
        Assert.All(slides.Zip(pages), one => Assert.Contains(Packed(one.First.Caption), one.Second, StringComparison.Ordinal));
        Assert.All(pages, page => Assert.DoesNotMatch("(?<!sync)_", page));
        MessageAssert.Names(pages[0], Packed(FourChoices.Definition));
        Assert.All([pages[0], pages[6], pages[9]], page => MessageAssert.Names(page, Packed(FourChoices.Condition)));
        MessageAssert.Names(pages[5], Packed("had no WAL left to replay, so the remedy is retention"));
        Assert.Equal(pdf, ReviewOf(report));
    }

    [Fact]
    [Nightly]
    public void No_title_depends_on_the_horizon()
    {
        static List<string> Titles(string horizon) =>
            ReportOf("boundaries", 10_000, new ConfigChange("--set", "parameters.horizon", horizon)) is var report
                ? [.. report.Answer().Sentences, .. ReportSlides.InReview(report, ReportSlides.Of(report)).Select(slide => slide.Title)]
                : [];
        Assert.Equal(Titles("auto"), Titles("30d"));
    }

    [Fact]
    [Heavy]
    public void Boundaries_that_the_sweep_does_not_reach_are_left_out()
    {
        var text = string.Concat(PagesOf(ReviewOf(ReportOf("regions", 3000))));
        MessageAssert.Names(text, Packed("a retention of"));
        Assert.DoesNotMatch("outrun|cannotfit", text);
    }

    [Fact]
    [Heavy]
    public void A_sweep_about_settings_ends_with_its_own_advice_and_claims_nothing_about_rules()
    {
        var pages = PagesOf(ReviewOf(ReportOf("knobs", 2000)));
        Assert.InRange(pages.Count, 3, 10);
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
