using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Space;

namespace WalSweep.Slides;

/// <summary>The slides on safety and on what to build. Each is null if the report lacks what it shows.</summary>
internal static class StorySlides
{
    private const string _aboutV23 = "V2.3 is like V2, but reserves WAL as soon as a replica drops out, and slows writes to keep it.";

    internal static Slide? Loss(SweepReport report) =>
        report.Safety()?.Loss is { } loss ? new(loss.Title, loss.Setting, (canvas, box) => Draw(loss, canvas, box)) : null;

    /// <summary>The first slide that names every version, so it says what the variants are.</summary>
    internal static Slide? Promises(SweepReport report) => report.Safety()?.Check is not { } check ? null : TableSlide.Of(
        PromiseSection.Claim(check), $"{PromiseSection.Scope(check)} A step starts or ends a fault.", PromiseSection.Table(check),
        [
            .. check.Result.Plan.Versions.OfType<Variant>().Select(BuildSection.Definition),
            .. check.Result.Plan.Versions.Contains(ProtocolVersion.V23) ? [_aboutV23] : Array.Empty<string>(),
        ]);

    internal static Slide? Verdict(SweepReport report)
    {
        if (report.Answer() is not { Numbers: { } numbers } opening)
        {
            return null;
        }

        // A warning may have replaced the verdict as the heading.
        var cautions = opening.Cautions.Except(opening.Asides);
        List<string> sentences = opening.AfterSafety is var (whole, shorter) && whole[0] == opening.Heading
            ? [.. shorter, .. cautions.Except(whole)]
            : [opening.Heading, .. cautions];
        var origin = $"{MapFigures.Subtitle(report.Findings())}. {(opening.HasLongTable ? BuildSection.Terms : "")}";
        return TableSlide.Of(sentences[0], origin, numbers, [string.Join(' ', sentences.Skip(1))], (string?)opening.Verdict?["choice"]);
    }

    private static void Draw(LossStory loss, SKCanvas canvas, PixelRect box)
    {
        // The figure's own margins may overlap the slide's.
        const float MarginPx = (float)Figure.MarginPx;
        var scale = 2.4f;
        LossFigure LaidOut() => new(loss, (LossFigure.FileName, (box.Width / scale) + (2 * MarginPx)), "", "");
        while (scale > 1 && scale * (LaidOut().HeightPx - (3 * MarginPx)) > box.Height)
        {
            scale -= 0.1f;
        }

        var figure = LaidOut();
        canvas.Translate(box.Left - (scale * MarginPx), box.Top - (1.7f * scale * MarginPx));
        canvas.Scale(scale);
        figure.Draw(new SkiaCanvas(canvas, Theme.PageRules(isDark: false) + figure.StyleRules(isDark: false)));
    }
}
