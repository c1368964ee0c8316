using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using WalSweep.Tests.Analysis;
using WalSweep.Tests.Analysis.Studies;

namespace WalSweep.Tests.Slides;

/// <summary>review.pdf, as an independent reader sees it.</summary>
public sealed class ReviewTests
{
    [Fact]
    [Nightly]
    public void The_ten_slides_tell_the_story_in_order()
    {
        var report = ReportOf("boundaries", 20_000);
        var (pdf, deck) = (ReviewOf(report), ReportSlides.DeckOf(report));
        var pages = PagesOf(pdf);
        MessageAssert.Fits(
            "Build V2, with two rules\n"
                + "With 48 GiB of retention, V2 catches up in … of scenarios, and V1.5 in …\n"
                + "V2 beats V1.5 on all five questions: V1.5 rebuilds by accident in 1… % of 16,384 scenarios, and V2 in none\n"
                + "V1.5 loses writes in 3.…\n"
                + "Keep WAL until a rebuild would be faster: …\nGive a replay at least as long as a rebuild takes: …\n"
                + "Do not abort replays for slow progress: …\n"
                + "When writes outrun catch-up, V1.5 never recovers; V2…\n"
                + "A later step, “V2 recommended”, …\nWe simulated 20,000 scenarios…",
            string.Join('\n', deck.Select(slide => slide.Title)));
        Assert.Equal(10, pages.Count);
        Assert.All(deck.Zip(pages), one => MessageAssert.Names(one.Second, Packed(one.First.Title), Packed(one.First.Line)));
        Assert.Equal(pages[^1], Assert.Single(pages, page => page.Contains("seed", StringComparison.Ordinal)));
        Assert.All(pages, page => Assert.DoesNotMatch("(?<!sync)_", page));
        MessageAssert.Names(string.Concat(pages), "explicit", "reservation", "lineage");
        Assert.Equal(pdf, ReviewOf(report));
        Assert.DoesNotContain("/Type3", Encoding.Latin1.GetString(pdf), StringComparison.Ordinal);
        CheckBrevity(report);
    }

    [Theory]
    [Nightly]
    [InlineData("failover")]
    [InlineData("fleet")]
    [InlineData("bursty")]
    [InlineData("ablations")]
    public void Other_sweeps_have_brief_slides_too(string name) => CheckBrevity(ReportOf(name, 2000));

    [Fact]
    [Nightly]
    public void No_title_depends_on_the_horizon()
    {
        static List<string> Titles(string horizon) =>
            ReportOf("boundaries", 10_000, new ConfigChange("--set", "parameters.horizon", horizon)) is var report
                ? [.. report.Answer().Sentences, .. SlidesOf(report).Select(slide => slide.Title)]
                : [];
        Assert.Equal(Titles("auto"), Titles("30d"));
    }

    [Fact]
    [Heavy]
    public void Boundaries_that_the_sweep_does_not_reach_are_left_out()
    {
        var report = ReportOf("my-cluster", 3000);
        var text = string.Concat(PagesOf(ReviewOf(report)));
        MessageAssert.Names(text, Packed("GiB is enough"), Packed("slow progress has no clear effect in 3,000 outages"));
        Assert.DoesNotMatch("outrun|cannotfit", text);
        CheckBrevity(report);
    }

    /// <summary>Writes wait for the absent replica and never outrun the replay, so V1.5 and V2 always catch up.</summary>
    [Fact]
    [Heavy]
    public void A_map_in_one_colour_gets_no_slide()
    {
        var report = ReportOf("regions", 2000, new("--set", "durability", "sync_all"), new("--set", "parameters.catchup_rate", "2GiB/s"));
        Assert.DoesNotContain(ReportSlides.DeckOf(report), slide => slide.Name == RegionSection.Id);
    }

    /// <summary>The version that catches up more often here takes a day longer.</summary>
    [Fact]
    [Heavy]
    public void The_headline_does_not_favour_the_slower_version_and_both_times_are_in_the_table()
    {
        const string Versions = """["v2", { "name": "patient", "of": "v2", "parameters": { "reservation_ttl": "none" } }]""";
        (string Key, string Value)[] hungReplay =
        [
            ("protocols", Versions), ("durability", "sync_all"), ("parameters.catchup_rate", "0.01/s"), ("parameters.horizon", "30d"),
            ("parameters.rebuild_tail", "streamed"), ("parameters.volume_bytes", "10GiB"), ("parameters.retention_bytes", "16GiB"),
        ];
        var changes = Array.ConvertAll(hungReplay, one => new ConfigChange("--set", one.Key, one.Value));
        var report = ReportOf("my-cluster", 300, changes);
        MessageAssert.Names(report.Answer().Sentences[^1], "V2 rebuilds more often than patient, but recovers sooner");
        var tailsS =
            report.Findings.Versions.ConvertAll(version => report.Findings.Deciding!.ResultOf(version)![Measure.RecoveryP99]);
        Assert.True(tailsS[1] > 2 * tailsS[0]);
        MessageAssert.Names(
            Packed(string.Concat(new TerminalAnswer(report.Answer(), 300, isTerminal: false).Lines())),
            [.. tailsS.Select(Measure.RecoveryP99.Format).Select(Packed)]);
    }

    /// <summary>Counts the words and measures the text as they are in the PDF. Numbers and their units are no words.</summary>
    internal static void CheckBrevity(SweepReport report)
    {
        const int MostWords = 70, SmallestTextPx = 36;
        var review = SlidesOf(report);
        Assert.InRange(review.Count, 1, 10);
        foreach (var (labels, slide) in review.Select(DrawnLabel.Of).Zip(ReportSlides.DeckOf(report)))
        {
            var text = string.Join(' ', labels.Select(label => label.Text));
            var words = Regex.Replace(text, @"\d\s([KMGT]iB(/s)?|B(/s)?|ms|s|min|h|d)\b", "0").Split(' ', '\u00a0');
            Assert.True(words.Count(word => word.Any(char.IsLetter)) <= MostWords || slide.Picture is ScoreTable, text);
            Assert.All(labels, label => Assert.True(Math.Round(label.SizePx) >= SmallestTextPx, label.Text));
        }
    }

    internal static SweepReport ReportOf(string name, int count, params ConfigChange[] changes)
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{count}"), .. changes]);
        return new(config, count, new SimulatedFindings(config, count).Findings.Counts, Lab.OfReport(null, default));
    }

    internal static List<Slide> SlidesOf(SweepReport report) => ReportSlides.DeckOf(report).ConvertAll(ReportSlides.Of);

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
