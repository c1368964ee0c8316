using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Tests.Analysis.Reports;

namespace WalSweep.Tests.Slides;

/// <summary>review.pdf, as an independent reader sees it.</summary>
public sealed class ReviewTests
{
    [Fact]
    [Heavy]
    public void The_twelve_slides_follow_the_proposal_and_have_short_titles()
    {
        var report = ReportOf("boundaries", 20_000);
        var (pdf, slides) = (ReviewOf(report), SlidesOf(report));
        var pages = PagesOf(pdf);
        MessageAssert.Fits(
            "V1.5 never recovers in 1.…of scenarios, and V2 in none.\n"
                + "…V1.5 never reconnects, and V2 recovers in …\nV1.5 promotes…V2 avoids all of V1.5's losses\n"
                + "Against V1.5, V2 …\n"
                + "…fits the retention…\nV2's limits cut peak WAL…\nUse a retention of…\n…writes outrun…V2 in none\n"
                + "Rebuild only if a copy is faster…\nV2 can rebuild too soon for volumes over …\n"
                + "Build V2 recommended…\nV2 had too few durable copies…",
            string.Join('\n', slides.Select(slide => slide.Title)));
        Assert.All(slides, slide => Assert.InRange(slide.Title.Split(' ').Length, 1, 18));
        Assert.All(slides.Zip(pages), one => Assert.Contains(Packed(one.First.Caption), one.Second, StringComparison.Ordinal));
        Assert.All(pages.Skip(1), page => Assert.DoesNotMatch("(?<!sync)_", page));
        MessageAssert.Names(pages[0], Packed("V2 on a shared link"), Packed("if at most one disk is lost"));
        MessageAssert.Names(pages[1], Packed("miss the new address, which never happens in the sweep"));
        MessageAssert.Names(pages[2], Packed("no limit on lag"), Packed("V1.5 as SeaweedFS built it loses writes in 0."));
        MessageAssert.Names(pages[3], Packed("later outages"), Packed("leases survive"), Packed("As SeaweedFS built it"));
        MessageAssert.Has(Packed("keep the missed WAL…copy if that is faster"), pages[3]);
        MessageAssert.Names(pages[5], Packed("Abort a catch-up"), Packed("set to 17 GiB"), Packed("If there is no retention"));
        MessageAssert.Names(pages[9], Packed("by construction"), Packed("of its rebuilds"));
        Assert.Single(pages, page => page.Contains(Packed(RecommendedChanges.Condition), StringComparison.Ordinal));
        Assert.DoesNotContain("amended", pages[0] + pages[^1], StringComparison.Ordinal);
        MessageAssert.Names(pages[8], Packed(RecommendedChanges.Formula), Packed("Both designs stream"));
        var choice = ChoiceRow.Of(report.Findings().LimitEvidence!.Forced!, ProtocolVersion.V2, report.Findings().Config.Protocols)!;
        MessageAssert.Names(choice.Text, "had no WAL left to replay, so the remedy is retention");
        Assert.True(choice.Charts[0] is { Series: [{ IsArea: true }, ..], VerticalLines: [] });
        Assert.All(pages, page => Assert.DoesNotContain(Packed("the listed"), page, StringComparison.Ordinal));
        Assert.Equal(pdf, ReviewOf(report));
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
        var report = ReportOf("regions", 3000);
        var text = string.Concat(PagesOf(ReviewOf(report)));
        MessageAssert.Names(text, Packed("Use a retention of"), Packed("V2's retention cuts peak WAL"));
        Assert.DoesNotMatch("outrun|cannotfit", text);
        CheckBrevity(report);
    }

    /// <summary>Writes wait for the absent replica, so V1.5 and V2 always catch up.</summary>
    [Fact]
    [Heavy]
    public void A_map_in_one_colour_gets_no_slide()
    {
        var report = ReportOf("regions", 2000, new ConfigChange("--set", "durability", "sync_all"));
        Assert.DoesNotContain(ReportSlides.Of(report), one => one.File == "slide-regions.png");
    }

    /// <summary>The version that catches up more often here takes a day longer.</summary>
    [Fact]
    [Heavy]
    public void A_title_that_favours_the_slower_version_has_both_times_in_the_table_below_it()
    {
        const string Versions = """["v2", { "name": "patient", "of": "v2", "parameters": { "reservation_ttl": "none" } }]""";
        (string Key, string Value)[] hungReplay =
        [
            ("protocols", Versions), ("durability", "sync_all"), ("parameters.catchup_rate", "0.01/s"), ("parameters.horizon", "30d"),
            ("parameters.rebuild_tail", "streamed"), ("parameters.volume_bytes", "10GiB"), ("parameters.retention_bytes", "16GiB"),
        ];
        var changes = Array.ConvertAll(hungReplay, one => new ConfigChange("--set", one.Key, one.Value));
        var report = ReportOf("my-cluster", 300, changes);
        var slide = StorySlides.Answer(report)!;
        MessageAssert.Names(slide.Title, "patient catches up");
        var tailsS =
            report.Findings().Versions.ConvertAll(version => report.Findings().Deciding!.ResultOf(version)![TrialMeasures.SlowestTail]);
        Assert.True(tailsS[1] > 2 * tailsS[0]);
        MessageAssert.Names(PagesOf(Slide.ToPdf("", [slide]))[0], [.. tailsS.Select(TableMeasure.RecoveryP99.Format).Select(Packed)]);
    }

    /// <summary>SeaweedFS's V1.5 loses these writes too, because no replica lags.</summary>
    [Fact]
    [Heavy]
    public void A_loss_that_a_limit_on_lag_would_not_prevent_has_no_note_on_it() =>
        Assert.DoesNotContain("limit on lag", ReportOf("my-cluster", 2000).Findings().Safety.Loss!.Setting, StringComparison.Ordinal);

    /// <summary>At most twelve slides, four lines or rows of bars in a chart, and two short sentences below it.</summary>
    private static void CheckBrevity(SweepReport report)
    {
        const int MostWords = 25;
        var (findings, review) = (report.Findings(), SlidesOf(report));
        Assert.InRange(review.Count, 1, 12);
        var charts = report.Sections().SelectMany(section => section.Slides).OfType<ChartsContent>().SelectMany(one => one.Row.Charts);
        Assert.All(charts, chart => Assert.InRange(chart.Series.Count + chart.Bars.DistinctBy(bar => bar.Row).Count(), 0, 4));
        bool IsTooLong(string caption)
        {
            // No slide drops a warning on safety, stalled writes or the link, or V1.5's share as built.
            var answer = report.Answer();
            string?[] warnings =
                [findings.StoppedWrites, .. answer.Safety, answer.Link, .. findings.CaveatOnV15, findings.Steps?.LossesOfV15?.Caveat];
            caption = Regex.Replace(caption, $@"Without {LossesOfV15.Gates}, .*?\.( |$)", "");
            caption = warnings.OfType<string>()
                .Aggregate(caption, (rest, warning) => Regex.Replace(rest, $@"{Regex.Escape(warning)}\.?", ""));
            var sentences = Regex.Split(caption.Trim(), @"(?<=[.?]) ");
            return sentences.Length > 2 || sentences.Any(sentence => sentence.Split(' ').Length > MostWords);
        }

        var tooLong = review.Select(slide => slide.Caption).Distinct().Where(IsTooLong).ToList();
        Assert.True(tooLong.Count == 0, string.Join('\n', tooLong));
    }

    internal static SweepReport ReportOf(string name, int count, params ConfigChange[] changes)
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{count}"), .. changes]);
        return new(config, count, new SimulatedFindings(config, count).Findings.Counts);
    }

    internal static List<Slide> SlidesOf(SweepReport report) => ReportSlides.Of(report).ConvertAll(one => one.Slide);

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
