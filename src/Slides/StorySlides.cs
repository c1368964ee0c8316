using System.Text.RegularExpressions;
using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Slides;

/// <summary>The slides on safety and on what to build. Each is null if the report lacks what it shows.</summary>
internal static partial class StorySlides
{
    internal static Slide? Loss(SweepReport report) =>
        report.Safety()?.Loss is { } loss ? new(loss.Title, loss.Setting, (canvas, box) => Draw(loss, canvas, box)) : null;

    internal static Slide? Rules(SweepReport report)
    {
        if (report.Safety() is not { Rules: { } rules, Check: { } check })
        {
            return null;
        }

        var findings = report.Findings();
        return TableSlide.Of(
            PromiseSection.Claim(rules), $"{findings.Config.Name}, under {Spelling.Of(check.Mode)}", PromiseSection.Table(rules),
            PromiseSection.InSample(findings, check) is { } shares ? [shares] : []);
    }

    /// <summary>The first slide that names every version, so it says what the variants are.</summary>
    internal static Slide? Promises(SweepReport report) => report.Safety()?.Check is not { } check ? null : TableSlide.Of(
        PromiseSection.Claim(check), $"{PromiseSection.Scope(check)} A step starts or ends a fault.", PromiseSection.Table(check),
        [.. check.Result.Plan.Versions.OfType<Variant>().Select(BuildSection.Definition)]);

    internal static Slide? BuildFirst(SweepReport report)
    {
        if (report.Safety() is not { Rules: { } rules })
        {
            return null;
        }

        var findings = report.Findings();
        var modes = SafetyRemarks.Modes(findings);
        var scenarios = NumberText.Counted(rules.After.SafetyScenarios, "scenario");
        return TableSlide.Of(
            BuildSection.FirstStep(rules), $"For the order of the other rules: {BuildSection.RulesCommand(findings)}",
            BuildSection.FirstStepTable(rules),
            [
                $"The first four rows are from {scenarios} in which primaries fail, under {modes}.",
                BuildSection.AboutEstablished,
            ]);
    }

    /// <summary>The title is the answer's first sentence without its numbers, which the table has.</summary>
    internal static Slide? Verdict(SweepReport report)
    {
        if (report.Answer() is not { Numbers: { } numbers } opening)
        {
            return null;
        }

        var sentences = EndOfSentence().Split(opening.Heading);
        return TableSlide.Of(
            Brackets().Replace(sentences[0], ""), MapFigures.Subtitle(report.Findings()), numbers,
            [string.Join(' ', [.. sentences.Skip(1), .. opening.Cautions.Except(opening.Asides)])],
            (string?)opening.Verdict?["choice"]);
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

    [GeneratedRegex(@"(?<=\.) (?=\p{Lu})")]
    private static partial Regex EndOfSentence();

    [GeneratedRegex(@" \([^()]*\)")]
    private static partial Regex Brackets();
}
