using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Slides;

/// <summary>The slides on safety and on what to build. Each is null if the report lacks what it shows.</summary>
internal static class StorySlides
{
    private const string _aboutV23 = "V2.3 is like V2, but reserves WAL as soon as a replica drops out, and slows writes to keep it.";

    internal static Slide? Loss(SweepReport report) =>
        report.Safety()?.Loss is { } loss ? new(loss.Title, loss.Setting, (canvas, box) => Draw(loss, canvas, box)) : null;

    internal static Slide? Rules(SweepReport report)
    {
        if (report.Safety() is not { Rules: { } rules, Check: { } check })
        {
            return null;
        }

        var findings = report.Findings();
        string?[] notes = [PromiseSection.InSample(findings, check), PromiseSection.RestsOn(findings)];
        return TableSlide.Of(
            PromiseSection.Claim(findings, check, rules), $"{findings.Config.Name}, under {Spelling.Of(check.Mode)}.",
            PromiseSection.Table(rules),
            [
                .. notes[0] is null ? [] : new[] { string.Join(' ', notes.OfType<string>()) },
                $"The last column uses {BuildSection.Established}",
            ]);
    }

    /// <summary>The first slide that names every version, so it says what the variants are.</summary>
    internal static Slide? Promises(SweepReport report) => report.Safety()?.Check is not { } check ? null : TableSlide.Of(
        PromiseSection.Claim(check), $"{PromiseSection.Scope(check)} A step starts or ends a fault.", PromiseSection.Table(check),
        [
            .. check.Result.Plan.Versions.OfType<Variant>().Select(BuildSection.Definition),
            .. check.Result.Plan.Versions.Contains(ProtocolVersion.V23) ? [_aboutV23] : Array.Empty<string>(),
        ]);

    internal static Slide? BuildFirst(SweepReport report)
    {
        if (report.Safety() is not { Rules: { } rules })
        {
            return null;
        }

        var findings = report.Findings();
        var modes = SafetyRemarks.Modes(findings);
        var isFree = rules.After.Median.Value <= rules.Before.Median.Value && rules.After.WalBytes <= rules.Before.WalBytes;
        var rerun = findings.Summary.TellsSafety ? "" : ", run again with a primary that fails";
        return TableSlide.Of(
            BuildSection.FirstStep(rules), $"For the order of the other rules: {BuildSection.RulesCommand(findings)}",
            BuildSection.FirstStepTable(rules),
            [
                (isFree ? "Here the rules cost no recovery time and no WAL. " : "")
                    + $"These are the sweep's first {NumberText.Counted(rules.After.Scenarios, "scenario")}. "
                    + $"The first four rows count those under {modes}{rerun}.",
                BuildSection.AboutEstablished,
            ]);
    }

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
        var followsRules = report.Safety()?.Rules?.IsFirstStep == true && sentences[0].StartsWith("Build ", StringComparison.Ordinal);
        var origin = $"{MapFigures.Subtitle(report.Findings())}. {(opening.HasLongTable ? BuildSection.Terms : "")}";
        var notes = sentences.Skip(1).Concat(followsRules ? ["Other guesses can change the winner, so run your own config."] : []);
        return TableSlide.Of(
            followsRules ? $"Then, on these guesses, b{sentences[0][1..]}" : sentences[0], origin, numbers, [string.Join(' ', notes)],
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
}
