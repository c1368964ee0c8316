using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's deck: the slides of its sections, as one PDF and as a PNG file each.</summary>
internal static class ReportSlides
{
    internal const string ReviewFile = SlideLinks.Deck;

    /// <summary>Pixels of a slide for each pixel of the page.</summary>
    private const float _scale = 3;

    /// <summary>Above and below the picture.</summary>
    private const float _gapPx = 18;

    internal static List<DeckSlide> DeckOf(SweepReport report) =>
        [.. report.Sections().Select(section => section.Slide).OfType<DeckSlide>()];

    /// <summary>A long title or line takes room from the picture, because no text may get smaller.</summary>
    internal static Slide Of(DeckSlide slide)
    {
        void DrawPicture(SKCanvas canvas, SKRect box)
        {
            box.Inflate(0, -_gapPx);
            DiagramPlot.Draw(new PictureFigure(slide, box.Width / _scale, box.Height / _scale), canvas, box.Location, _scale);
        }

        return new(slide.Title, Origin: "", DrawPicture) { Caption = slide.Line, TitleLines = 3, CaptionLines = 3 };
    }

    /// <summary>The files, each with its name.</summary>
    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report)
    {
        // Wait for the sections here, so that no pool thread has to.
        var deck = DeckOf(report);
        List<SlideFile> files = [.. deck.Select(slide => new SlideFile($"slide-{slide.Name}.png", Of(slide).ToPng))];
        if (deck.Count > 0)
        {
            files.Insert(0, new(ReviewFile, () => Slide.ToPdf(report.Findings().Config.Title, deck.Select(Of))));
        }

        return InParallel.Map(files, file => (file.Name, file.Draw()));
    }

    private sealed record SlideFile(string Name, Func<byte[]> Draw);
}
