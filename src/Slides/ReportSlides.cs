using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's deck: the slides of its sections, as one PDF and as a PNG file each.</summary>
internal static class ReportSlides
{
    internal const string ReviewFile = SlideLinks.Deck;

    internal static List<DeckSlide> DeckOf(SweepReport report) =>
        [.. report.Sections().Where(section => !section.IsOfPageOnly).Select(section => section.Slide).OfType<DeckSlide>()];

    /// <summary>A long title or line takes room from the picture, so that no text gets smaller. A scorecard has none to give.</summary>
    internal static Slide Of(DeckSlide slide) => Slide.Of(slide.Title, origin: "", slide.Picture) with
    {
        Caption = slide.Line,
        TitleLines = slide.Picture is ScoreTable ? 2 : 3,
        CaptionLines = 3,
    };

    /// <summary>The files, each with its name.</summary>
    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report)
    {
        // Wait for the sections here, so that no pool thread has to.
        var deck = DeckOf(report);
        List<SlideFile> files = [.. deck.Select(slide => new SlideFile($"slide-{slide.Name}.png", Of(slide).ToPng))];
        if (deck.Count > 0)
        {
            files.Insert(0, new(ReviewFile, () => Slide.ToPdf(report.Findings.Config.Title, deck.Select(Of))));
        }

        return InParallel.Map(files, file => (file.Name, file.Draw()));
    }

    private sealed record SlideFile(string Name, Func<byte[]> Draw);
}
