using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>One of V2's boundaries: its charts, and below them the caption.</summary>
internal static class BoundarySlide
{
    internal static Slide Of(BoundaryRow row, string origin)
    {
        void NameCurves(PlotRow plots, PlotStyles styles)
        {
            var box = plots.PageBox;
            HashSet<string> named = [];
            foreach (var (plot, chart) in plots.Plots.Zip(row.Charts))
            {
                foreach (var (curve, place) in chart.Series.Zip(chart.PlaceNames(box)))
                {
                    if (place is { } at && named.Add(curve.Label))
                    {
                        var font = styles.Text(VersionTheme.LabelOf(curve.Style));
                        plot.Add.Plottable(new PlotLabel(curve.Label, new(at.X / box.Width, 1 - (at.Y / box.Height)), font));
                    }
                }
            }
        }

        var charts = new SlideCharts(row.Charts)
        {
            Legend = [.. row.Named.ConvertAll(curve => (curve.Label, curve.LineStyle)), .. row.Legend],
            Finish = row.Named.Count == 0 ? null : NameCurves,
        };
        return new(row.Title, origin, charts.Draw) { Caption = row.Text };
    }
}
