using UglyToad.PdfPig;
using WalSweep.Tests.Analysis.Reports;

namespace WalSweep.Tests.Slides;

/// <summary>review.pdf, as an independent reader sees it.</summary>
public sealed class ReviewTests
{
    [Fact]
    [Heavy]
    public void The_slides_tell_why_V2_is_safer_where_catch_up_ends_what_to_build_and_its_price()
    {
        var pdf = ReviewOf("quickstart", 3000);
        string[][] expected =
        [
            ["In 3 steps, V1.5 loses", "only copy", "V2 loses no acknowledged write"],
            ["every version breaks a promise", "Only one primary", "broken if a disk dies", "V1.5 hardened is V1.5 with"],
            ["outage", "write rate", "missed WAL"],
            ["share caught up"],
            ["still recovering"],
            ["Build V2.3: it recovers", "most WAL kept", "be left without a primary"],
        ];
        var pages = PagesOf(pdf);
        Assert.Equal(expected.Length, pages.Count);
        Assert.All(pages.Zip(expected), page => MessageAssert.Names(page.First, [.. page.Second.Select(Packed)]));
        Assert.Equal(pdf, ReviewOf("quickstart", 3000));
    }

    [Fact]
    public void A_sweep_about_settings_ends_with_its_own_advice_and_claims_nothing_about_rules()
    {
        var pages = PagesOf(ReviewOf("knobs", 2000));
        Assert.InRange(pages.Count, 3, 8);
        Assert.DoesNotContain(pages, page => page.Contains(Packed("three rules"), StringComparison.Ordinal));
        Assert.Contains(Packed("caught up"), pages[^1], StringComparison.Ordinal);
    }

    private static byte[] ReviewOf(string name, int count)
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{count}")]);
        var report = new SweepReport(config, count, new SimulatedFindings(config, count).Findings.Counts);
        return ReportSlides.Draw(report).Single(file => file.Name == ReportSlides.ReviewFile).Content;
    }

    private static List<string> PagesOf(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        return [.. document.GetPages().Select(page => Packed(page.Text))];
    }

    /// <summary>A line may end at any space.</summary>
    private static string Packed(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
}
