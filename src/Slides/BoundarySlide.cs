using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Slides;

/// <summary>One of V2's boundaries: its charts, and below them the caption.</summary>
internal static class BoundarySlide
{
    internal static string FileOf(BoundaryKind kind) => FileOf(BoundaryVerdict.NameOf(kind));

    /// <summary>
    /// Each of the four ratios names one slide, which is a number's curve if there is one. The others have their own names.
    /// </summary>
    internal static IEnumerable<(string File, Slide Slide)> All(SweepFindings findings) =>
        from row in LimitRows.Of(findings)
        let isMain = row.Kind is not null && row == LimitRows.Of(findings).FindLast(other => other.Kind == row.Kind)
        select (isMain ? FileOf(row.Kind!.Value) : FileOf(row.Name), Of(findings, row));

    /// <summary>Scripts expect a file for each ratio and limit that a sweep reaches. Without a chart, it has a table.</summary>
    internal static IEnumerable<(string File, Slide Slide)> WithoutCharts(SweepFindings findings)
    {
        var (limits, rows) = (findings.Limits, LimitRows.Of(findings));
        var isEachRatioInPlay = findings.Config.BoundaryCharts is not null || findings.LimitStudy?.Confirmed?.Now.Strands == true;
        var ofRatios = from found in limits
                       let kind = BoundaryRow.KindOf(found.Limit)
                       where kind is not null && !rows.Exists(row => row.Kind == kind)
                       where found.Advice != LimitAdvice.NotReached || kind == BoundaryKind.Retention || isEachRatioInPlay
                       select (File: FileOf(kind!.Value), Found: found);
        var ofOthers = from found in limits
                       where found.Limit == V2Limit.Progress || BoundaryRow.KindOf(found.Limit) is null
                       where found.Advice != LimitAdvice.NotReached && !rows.Exists(row => row.Name == found.Limit.Name)
                       where found.Limit != V2Limit.FullDevice || isEachRatioInPlay
                       select (File: FileOf(found.Limit.Name), Found: found);
        return ofRatios.Concat(ofOthers).DistinctBy(one => one.File).Select(one => (one.File, AsTable(findings, one.Found)));
    }

    internal static Slide Of(SweepFindings findings, BoundaryRow row)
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
        var origin = row.IsCounted ? row.Origin : $"{findings.Config.Name} · {row.Origin}";
        var note = row.Name switch
        {
            ExampleRow.Name => ControlPlaneShare.Assumption(findings),
            ChoiceRow.Name or BreakEvenRow.Name or AdviceRow.Name => "",
            _ => "Shaded: 95 % interval.",
        };
        return new(row.Title, $"{origin.TrimEnd('.')}. {note}", charts.Draw) { Caption = row.Text };
    }

    private static Slide AsTable(SweepFindings findings, LimitFinding found)
    {
        Measure[] measures = found.With.Scenarios == 0 ? [] : [Measure.NotRecovered, Measure.Blocked, Measure.Sent, Measure.WalKept];
        var columns = new TableColumns<Measure>
        {
            { "measure", LimitText.Decides(found), one => ReportCell.Of(one.Heading) },
            { "with", "with it", one => ReportCell.Of(one.Text(found.With[one])) },
            { "without", "without it", one => ReportCell.Of(one.Text(found.Without[one])) },
        };
        var title = LimitText.Title(findings.LimitStudy!, found);
        return TableSlide.Of(title, MapFigures.Subtitle(findings), columns.Of("limit", "", measures)) with
        { Caption = found.Stalls?.Text ?? "" };
    }

    private static string FileOf(string name) => $"slide-boundary-{name.Replace('_', '-')}.png";
}
