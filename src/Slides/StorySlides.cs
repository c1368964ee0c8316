using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Timeline;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Slides;

/// <summary>The slides that tell the story, besides the maps and V2's limits.</summary>
internal static class StorySlides
{
    /// <summary>The title says what the sweep found. What to build comes later.</summary>
    internal static Slide? Answer(SweepReport report)
    {
        var (findings, answer) = (report.Findings(), report.Answer());
        if (answer.Measures is null)
        {
            return null;
        }

        var table = answer.Deciding is { } deciding
            ? DecidingSection.Table(deciding, DecidingSection.MainRows(deciding, 1))
            : answer.Measures;
        var mixed = MixedChoices.Find(findings.Config, findings.Versions) is { } choices ? $", averaged over {choices.OnSlide}" : "";
        string?[] origin = [$"{MapFigures.Subtitle(findings)}{mixed}.", ControlPlaneShare.Assumption(findings)];
        var sentences = string.Join(' ', answer.Sentences).Split(". ", count: 2);
        string?[] caption = [.. sentences.Skip(1), findings.StoppedWrites, .. answer.Safety, answer.Link];
        return TableSlide.Of($"{sentences[0].TrimEnd('.')}.", string.Join(' ', origin.OfType<string>()), table) with
        {
            Caption = string.Join(' ', caption.OfType<string>()),
            CaptionLines = 3,
        };
    }

    internal static Slide Steps(StepChart full)
    {
        var chart = full with { IsShort = true };
        var draw = Fitting(widthPx => new StepFigure(chart, new(StepFigure.FileName, widthPx, HeightPx: double.PositiveInfinity)));
        return new(chart.Title, chart.Origin, draw) { Caption = chart.Caption };
    }

    internal static Slide Loss(LossStory loss) =>
        new(loss.Title, loss.Setting, Fitting(widthPx => new LossFigure(loss, (LossFigure.FileName, widthPx), "", "", "")))
        { Caption = loss.Caption };

    internal static Slide Table(TableContent content, SweepFindings findings)
    {
        var shown = WithoutAmended(content.Table, findings, [content.Title]);
        return TableSlide.Of(content.Title, content.Origin, shown) with { Caption = content.Caption };
    }

    /// <summary>The slides do not explain V2 amended. It stays only if the slide names it, or would have nothing to compare.</summary>
    private static ReportTable WithoutAmended(ReportTable table, SweepFindings findings, IEnumerable<string> sentences)
    {
        const int LeastCompared = 2;
        var amended = findings.Versions.Count > LeastCompared ? findings.Versions.Find(VariantText.IsAmended) : null;
        if (amended is null || sentences.Any(sentence => sentence.Contains(amended.Label, StringComparison.Ordinal)))
        {
            return table;
        }

        return table with
        {
            Rows = [.. table.Rows.Where(row => row.Version != amended.Name)],
            Columns = [.. table.Columns.Select(column => column.Version == amended.Name ? column with { Heading = null } : column)],
        };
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
