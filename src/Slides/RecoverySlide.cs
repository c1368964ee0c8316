using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Reports;

namespace WalSweep.Slides;

/// <summary>The share of replicas still recovering over time, for each version.</summary>
internal static class RecoverySlide
{
    private const int _mostVersions = 5;
    private const float _yAxisPx = 160;
    private const float _xAxisPx = 120;

    /// <summary>Null if too few replicas recover.</summary>
    internal static Slide? Of(SweepFindings findings)
    {
        var versions = OverviewMaps.VersionsOf(findings.Config);
        List<(RecoveryCurve Curve, int Style)> drawn =
        [
            .. from version in versions.Take(_mostVersions)
               let curve = RecoveryCurve.Of(findings.Config.Protocols[version], findings.Counts.TotalsOf(version))
               where curve.Times.Points.Count > 0
               select (curve, VersionTheme.IndexOf(curve.Protocol, findings.Config.Protocols)),
        ];
        if (RecoveryCurve.AxesOf(drawn.Select(version => version.Curve)) is not var (time, share))
        {
            return null;
        }

        return new Slide(Title(findings, [.. drawn.Select(version => version.Curve)]), MapFigures.Subtitle(findings), (canvas, box) =>
        {
            // The slowest is named at the top, like its curve.
            CurveName[] names =
            [
                .. drawn.OrderByDescending(version => (SlowestS(version.Curve), version.Curve.All.NotRecovered))
                    .Select((version, place) =>
                        new CurveName(version.Curve.Protocol.Label, Slowest(version.Curve), version.Style, place)),
            ];
            var area = new PixelRect(box.Left + _yAxisPx, box.Right - CurveNames.WidthPx(names), box.Bottom - _xAxisPx, box.Top);

            // Headroom above 100 % for the line's width.
            share = new Axis(share.Column, share.Label, share.Unit, share.Scale, share.Min, 1.3, 1);
            var plot = new SlidePlot(time, share, area);
            var ticks = Ticks.InPercent(Ticks.Choose(share, area.Height, SlideTheme.TextSizePx, isVertical: true));
            SlidePlot.SetTicks(plot.Plot.Axes.Left, ticks.Select(tick => (tick.AtPx / area.Height, tick.Label)));
            foreach (var (curve, style) in drawn)
            {
                var line = curve.PointsUpTo(time.Max).Select(point => plot.At(point.At, point.Share));
                plot.Line(line, SlideTheme.ColourOf(style), SlideTheme.CurvePx, SlideTheme.DashesOf(style));
            }

            plot.Draw(canvas);
            CurveNames.Draw(canvas, area, names);
        });
    }

    /// <summary>Compares the newest version with its predecessor, or else states its recovery times.</summary>
    private static string Title(SweepFindings findings, List<RecoveryCurve> curves)
    {
        var inHeading = VersionsOpening.VersionsInHeading(findings);
        var newest = curves.Find(curve => curve.Protocol == inHeading[0].Protocol) ?? curves[^1];
        return VersionsOpening.Sooner(findings, inHeading) is { Length: > 0 } sooner ? sooner
            : double.IsFinite(SlowestS(newest))
            ? $"Under {newest.Protocol.Label} half of the recoveries end within {newest.TimeOf(500)}, 99 % within {newest.TimeOf(990)}"
            : $"Under {newest.Protocol.Label} {newest.NeverShare} of the replicas never recover";
    }

    private static double SlowestS(RecoveryCurve curve) => curve.All.Quantile(990, curve.RecoveryS);

    private static string Slowest(RecoveryCurve curve) =>
        curve.All.NotRecovered == 0 ? $"99 % in {curve.TimeOf(990)}" : $"{curve.NeverShare} never";
}
