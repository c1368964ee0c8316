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
    private const int _lettersInTwoLines = 260;

    internal static Slide? Loss(SweepReport report) =>
        report.Safety()?.Loss is { } loss ? new(loss.Title, loss.Setting, (canvas, box) => Draw(loss, canvas, box)) : null;

    /// <summary>It is the first slide, so it says what the variants are, if there is room.</summary>
    internal static Slide? Answer(SweepReport report)
    {
        var (findings, answer) = (report.Findings(), report.Answer());
        var definitions = findings.Versions.OfType<Variant>().Select(VariantText.Definition).ToList();
        var caption = "";
        foreach (var sentence in answer.Sentences.Skip(1).Concat(answer.Warnings).Concat(definitions.Count > 2 ? [] : definitions))
        {
            caption += caption.Length + sentence.Length <= _lettersInTwoLines ? $"{sentence} " : "";
        }

        var origin = $"{MapFigures.Subtitle(findings)}. {ControlPlaneShare.Assumption(findings)}";
        return answer.Table is null ? null : TableSlide.Of(answer.Sentences[0], origin, answer.Table) with { Caption = caption.TrimEnd() };
    }

    internal static Slide? Changes(SweepReport report) => ChangeSection.Of(report.Findings()) is { } section
        ? TableSlide.Of(section.Paragraphs[0], string.Concat(section.Remarks.Skip(1)), section.Tables[0]) with
        { Caption = section.Remarks[0] }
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
