using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Timeline;
using WalSweep.Sweep.Space;

namespace WalSweep.Slides;

/// <summary>The slides with the answer, the lost writes and what to change. Each is null if the report lacks what it shows.</summary>
internal static class StorySlides
{
    internal static Slide? Loss(SweepReport report) =>
        report.Safety()?.Loss is { } loss ? new(loss.Title, loss.Setting, (canvas, box) => Draw(loss, canvas, box)) : null;

    /// <summary>It is the first slide, so it says what the variants are.</summary>
    internal static Slide? Answer(SweepReport report)
    {
        var (findings, answer) = (report.Findings(), report.Answer());
        var definitions = string.Join(' ', findings.Versions.OfType<Variant>().Select(VariantText.Definition));
        return answer.Table is null ? null : TableSlide.Of(
            answer.Headline, $"{MapFigures.Subtitle(findings)}. {ControlPlaneShare.Assumption(findings)}", answer.Table,
            [.. answer.Warnings.Append(definitions).Where(note => note.Length > 0)], answer.SmallTables);
    }

    internal static Slide? Changes(SweepReport report) => ChangeSection.Of(report.Findings(), report.Answer()) is { } section
        ? TableSlide.Of(section.Paragraphs[0], MapFigures.Subtitle(report.Findings()), section.Tables[0], section.Remarks, [])
        : null;

    private static void Draw(LossStory loss, SKCanvas canvas, SKRect box)
    {
        // The figure's own margins may overlap the slide's.
        const float MarginPx = (float)Figure.MarginPx;
        var scale = 2.4f;
        LossFigure LaidOut() => new(loss, (LossFigure.FileName, (box.Width / scale) + (2 * MarginPx)), "", "");
        while (scale > 1 && scale * (LaidOut().HeightPx - (3 * MarginPx)) > box.Height)
        {
            scale -= 0.1f;
        }

        var origin = new SKPoint(box.Left - (scale * MarginPx), box.Top - (1.7f * scale * MarginPx));
        DiagramPlot.Draw(LaidOut(), canvas, origin, scale);
    }
}
