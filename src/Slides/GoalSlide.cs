using SkiaSharp;
using WalSweep.Analysis.Goals;

namespace WalSweep.Slides;

/// <summary>The curves of <c>--goal</c>, side by side for several goals.</summary>
internal static class GoalSlide
{
    internal static Slide Of(GoalAnswer answer)
    {
        // If Skia cannot be loaded, this throws before a finalizer can end the process.
        _ = SkiaSharpVersion.Native;
        var chart = answer.Chart!;
        var charts = new SlideCharts(chart.Charts) { Legend = chart.Legend, StyleRules = GoalChart.StyleRules };
        return new(chart.Title, chart.Origin, charts.Draw);
    }
}
