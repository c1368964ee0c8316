using SkiaSharp;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Timeline;
using WalSweep.Sweep.Space;

namespace WalSweep.Slides;

/// <summary>The slides that tell the story, besides the maps and V2's limits. Each is null if the report lacks what it shows.</summary>
internal static class StorySlides
{
    private const int _answerCaptionLines = 3, _lettersInThreeLines = 440;

    /// <summary>The decision is its title, if there is one. As the first slide, it says what the variants are, if there is room.</summary>
    internal static Slide? Answer(SweepReport report)
    {
        var (findings, answer) = (report.Findings(), report.Answer());
        if (answer.Table is not { } table)
        {
            return null;
        }

        var title = answer.IsDecision ? answer.Headline : answer.Sentences[0];
        var choices = ChoicesColumn.For(findings, table);
        var variants = findings.Versions.OfType<Variant>().Select(VariantText.Definition).ToList();
        var showsRecommended = choices is not null || findings.Versions.Contains(ProtocolVersion.V2Recommended);
        string[] recommended = showsRecommended ? [FourChoices.Definition, FourChoices.Condition] : [];
        string[] sentences =
            [.. answer.Sentences.Except([title]), .. answer.Warnings, .. recommended, .. variants.Count > 2 ? [] : variants];
        var caption = "";
        foreach (var sentence in sentences.Distinct())
        {
            caption += caption.Length + sentence.Length < _lettersInThreeLines ? $"{sentence} " : "";
        }

        string?[] origin = [$"{MapFigures.Subtitle(findings)}.", choices?.Origin, ControlPlaneShare.Assumption(findings)];
        return TableSlide.Of(title, string.Join(' ', origin.OfType<string>()), choices?.AddTo(table) ?? table) with
        { Caption = caption.TrimEnd(), CaptionLines = _answerCaptionLines };
    }

    internal static Slide? Steps(SweepReport report)
    {
        if (StepSection.ChartOf(report.Findings(), report.Answer()) is not { } chart)
        {
            return null;
        }

        var draw = Fitting(widthPx => new StepFigure(chart, new(StepFigure.FileName, widthPx, HeightPx: double.PositiveInfinity)));
        return new(chart.Title, chart.Origin, draw) { Caption = $"{StepChart.Guide} {chart.PriceOfWaiting}" };
    }

    internal static Slide? Loss(SweepReport report) => report.Safety()?.Loss is { } loss
        ? new(loss.Title, loss.Setting, Fitting(widthPx => new LossFigure(loss, (LossFigure.FileName, widthPx), "", "")))
        { Caption = loss.Remedy }
        : null;

    internal static Slide? Changes(SweepReport report) => ChangeSection.Of(report.Findings()) is { } section
        ? TableSlide.Of(section.Paragraphs[0], string.Concat(section.Remarks.Skip(1)), section.Tables[0]) with
        { Caption = section.Remarks[0] }
        : null;

    internal static Slide? Rare(SweepReport report)
    {
        var findings = report.Findings();
        if (findings.Scenarios == 0 || new RareFailures(findings).Featured is null)
        {
            return null;
        }

        var section = RareSection.Build(findings);
        return TableSlide.Of(section.Paragraphs[0], RareSection.Origin(findings), section.Tables[0]) with
        { Caption = string.Join(' ', section.Remarks.Concat(section.Paragraphs.Skip(1))) };
    }

    /// <summary>Draws one of the page's figures, laid out for a width, at the largest scale that fits.</summary>
    private static Action<SKCanvas, SKRect> Fitting(Func<double, IFigure> layOut) => (canvas, box) =>
    {
        // The figure's own margins may overlap the slide's.
        const float MarginPx = (float)Figure.MarginPx;
        var scale = 2.4f;
        IFigure LaidOut() => layOut((box.Width / scale) + (2 * MarginPx));
        while (scale > 1 && scale * (LaidOut().HeightPx - (3 * MarginPx)) > box.Height)
        {
            scale -= 0.1f;
        }

        var origin = new SKPoint(box.Left - (scale * MarginPx), box.Top - (1.7f * scale * MarginPx));
        DiagramPlot.Draw(LaidOut(), canvas, origin, scale);
    };
}
