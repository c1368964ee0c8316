using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Timeline;

namespace WalSweep.Slides;

/// <summary>The slides that tell the story, besides the maps and V2's limits. Each is null if the report lacks what it shows.</summary>
internal static class StorySlides
{
    /// <summary>If there is a design to build, the title names it, with its condition. The caption has two short sentences.</summary>
    internal static Slide? Answer(SweepReport report)
    {
        const int MostSentences = 2;
        var (findings, answer) = (report.Findings(), report.Answer());
        if (answer.Table is not { } table)
        {
            return null;
        }

        List<string> sentences = [.. answer.ToBuild?.OnSlide ?? [], .. answer.Opening];
        var caption = sentences.Skip(1).SelectMany(text => text.Split(". ")).Take(MostSentences).Select(text => $"{text.TrimEnd('.')}.");

        var choices = answer.ToBuild is { IsOfFourChoices: true } ? ChoicesColumn.For(findings, table) : null;
        var amended = findings.Versions.Exists(VariantText.IsAmended) ? "V2 amended, the fallback, slows writes during a copy." : null;
        var mixed = answer.Mixed is null ? "" : $", with {answer.Mixed.InWords}";
        string?[] origin = [$"{MapFigures.Subtitle(findings)}{mixed}.", choices?.Origin, amended, ControlPlaneShare.Assumption(findings)];
        return TableSlide.Of(sentences[0], string.Join(' ', origin.OfType<string>()), choices?.AddTo(table) ?? table) with
        { Caption = string.Join(' ', caption) };
    }

    internal static Slide? Steps(SweepReport report)
    {
        if (StepSection.ChartOf(report.Findings(), report.Answer()) is not { } chart)
        {
            return null;
        }

        var draw = Fitting(widthPx => new StepFigure(chart, new(StepFigure.FileName, widthPx, HeightPx: double.PositiveInfinity)));
        return new(chart.Title, chart.Origin, draw) { Caption = chart.Caption };
    }

    internal static Slide? Loss(SweepReport report) => report.Safety()?.Loss is { } loss
        ? new(loss.Title, loss.Setting, Fitting(widthPx => new LossFigure(loss, (LossFigure.FileName, widthPx), "", "")))
        { Caption = loss.Caption }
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
