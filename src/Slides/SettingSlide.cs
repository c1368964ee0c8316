using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>Outcomes by setting value: one setting for up to three versions, or several for the main version.</summary>
internal static class SettingSlide
{
    private const int _mostVersions = 3;
    private const int _mostSettings = 4;

    private const float _defaultPx = 6;

    private static readonly LinePattern _defaultDashes = new([16, 10], 0, "default");

    private static readonly Axis _share = new("share", "scenarios", AxisUnit.None, AxisScale.Linear, 0, 1, 1);

    /// <summary>Null if no setting has two values with enough scenarios to compare.</summary>
    internal static Slide? Of(SweepFindings findings)
    {
        if (findings.Settings is not { } all || Comparable(all) is not { Varied.Count: > 0 } found)
        {
            return null;
        }

        List<Panel> panels = found.Varied is [var single]
            ?
            [
                .. MapFigures.VersionsShown(findings).Take(_mostVersions)
                    .Select(version => new Panel(findings.Config.Protocols[version].Label, single, version)),
            ]
            :
            [
                .. found.Varied.OrderByDescending(settings => settings.SpreadOf(found.Main)).Take(_mostSettings)
                    .Select(settings => new Panel(settings.Knob.Axis.Label, settings, found.Main)),
            ];
        return new Slide(Title(findings, found), MapFigures.Subtitle(findings), (canvas, box) =>
        {
            var row = new PanelRow(box, panels.Count);
            foreach (var (index, panel) in panels.Index())
            {
                row.DrawHeading(canvas, index, panel.Name);
                var plot = new SlidePlot(panel.Settings.Knob.Axis, _share, row.AreaOf(index), hasYLabels: index == 0);
                SlidePlot.SetTicks(plot.Plot.Axes.Left, new[] { 0, 0.25, 0.5, 0.75, 1 }.Select(at => (at, NumberText.ExactPercent(at))));
                plot.Plot.Axes.Bottom.Label.Text = found.Varied.Count == 1 ? plot.Plot.Axes.Bottom.Label.Text
                    : plot.X.Scale == AxisScale.Logarithmic ? "log scale" : "";
                if (index > 0 && plot.X is { Min: 0, HasListedValues: false })
                {
                    // The zero would touch the previous plot's last label.
                    var ticks = Ticks.Choose(plot.X, row.AreaOf(index).Width, SlideTheme.TextSizePx, isVertical: false).Skip(1);
                    SlidePlot.SetTicks(plot.Plot.Axes.Bottom, ticks.Select(tick => (plot.X.FractionOf(tick.Value), tick.Label)));
                }

                var at = panel.Settings.Knob is { DefaultSetting: >= 0 } setting ? plot.X.FractionOf(setting.Default) : double.NaN;
                var bars = new OutcomeBars(panel.Outcomes, at);
                plot.Plot.Add.Plottable(bars);
                if (!double.IsNaN(at))
                {
                    plot.Line([new(at, 0), new(at, 1)], Colors.White, 2 * _defaultPx, LinePattern.Solid);
                    plot.Line([new(at, 0), new(at, 1)], SlideTheme.Ink, _defaultPx, _defaultDashes);
                }

                plot.Draw(canvas);
                OutcomeNames.Draw(canvas, row.AreaOf(index), bars.Looks);
            }

            var legend = OutcomeLegend.Draw(
                canvas, row.Legend,
                [
                    .. Fates.All.Where(outcome => panels.Exists(panel => panel.Outcomes.Any(counts => counts[outcome] > 0))),
                ]);
            if (panels.Exists(panel => panel.Settings.Knob.DefaultSetting >= 0))
            {
                DrawDefault(canvas, legend);
            }
        });
    }

    /// <summary>Keeps the settings that get at least two bars.</summary>
    private static SettingFindings Comparable(SettingFindings found) => found with
    {
        Varied = [.. found.Varied.Where(settings => OutcomesByValue(settings, found.Main).Count(counts => counts.Total > 0) >= 2)],
    };

    /// <summary>The outcomes by value, empty where there are too few scenarios.</summary>
    private static List<FateCounts> OutcomesByValue(KnobSettings settings, int version) =>
        [.. settings.Fates[version].Select(counts => counts.Total >= SettingCosts.LeastTrials ? counts : default)];

    private static void DrawDefault(SKCanvas canvas, SKPoint at)
    {
        using var paint = Paint.NewDisposablePaint();
        new LineStyle(_defaultPx, SlideTheme.Ink, _defaultDashes).Render(
            canvas, new PixelLine(at.X, at.Y + 20, at.X + 68, at.Y + 20), paint);
        SlideTheme.Text.Draw(canvas, SettingWords.Default, at.X + 82, at.Y + 32);
    }

    private static string Title(SweepFindings findings, SettingFindings found) =>
        RetentionOpening.Of(findings)?.Heading ?? SettingSection.Title(found);

    private readonly record struct Panel(string Name, KnobSettings Settings, int Version)
    {
        public List<FateCounts> Outcomes => OutcomesByValue(Settings, Version);
    }
}
