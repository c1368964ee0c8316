using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>Charts side by side, with their finding above and a caption below. The page and the slides both draw it.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Title">The finding.</param>
/// <param name="Text">The caption. Its numbers can be read off the charts.</param>
/// <param name="Plotted">The numbers behind the charts.</param>
/// <param name="Charts">What is drawn.</param>
internal sealed record BoundaryRow(string Name, string Title, string Text, List<BoundaryChart> Plotted, List<Chart> Charts)
{
    /// <summary>An audience cannot follow more lines in one chart.</summary>
    internal const int MostLines = 4;

    /// <summary>Which of the four ratios it is about; null for none.</summary>
    internal BoundaryKind? Kind { get; init; }

    /// <summary>Which scenarios it shows, and what was changed for all its curves.</summary>
    internal string Origin { get; init; } = "";

    /// <summary>Those changes, as in a config.</summary>
    internal string Setup { get; init; } = "";

    /// <summary>What the colours of its bars mean.</summary>
    internal IReadOnlyList<(string Label, string Style)> Legend { get; init; } = [];

    /// <summary>The height of its charts on the page.</summary>
    internal double PlotHeightPx { get; init; } = 150;

    /// <summary>Whether it only shows the sweep's counts, and is no experiment.</summary>
    internal bool IsCounted { get; private init; }

    /// <summary>One curve for each name; none if there is only one name.</summary>
    internal List<Series> Named =>
        Charts.SelectMany(chart => chart.Series).DistinctBy(curve => curve.Label).ToList() is [_, _, ..] several ? several : [];

    /// <summary>Whether the designs that it compares do about equally well, even though its lines are not level.</summary>
    internal bool IsTie { get; init; }

    /// <summary>A review leaves out a tie, and a row whose charts are each one level line.</summary>
    internal bool IsBlank => IsTie || Charts.TrueForAll(IsLevel);

    internal static BoundaryKind? KindOf(V2Limit limit) => limit == V2Limit.Retention ? BoundaryKind.Retention
        : limit == V2Limit.Rounds || limit == V2Limit.Progress ? BoundaryKind.ReplayRate
        : limit == V2Limit.Expiry ? BoundaryKind.ReservationTime
        : limit == V2Limit.Grant ? BoundaryKind.WalDevice
        : null;

    /// <summary>The sweep's versions side by side, from its counts.</summary>
    internal static BoundaryRow Of(BoundaryVerdict verdict)
    {
        var (boundary, versions) = (verdict.Boundary, verdict.Config.Protocols);
        BoundaryChart ChartOf(BoundaryMeasure measure)
        {
            Series Curve(int version) => BoundaryChart.LookOf(versions[version], versions) with
            {
                Emphasis = version == boundary.Main ? Series.Main : null,
                Points =
                [
                    .. from point in boundary.Points
                       let sample = boundary.SampleOf(version, point.Ranges)
                       let found = measure.ValueIn(sample)
                       select new ChartPoint(point.At, found.Value, found.Interval) { Scenarios = sample.Scenarios },
                ],
            };
            Series[] curves = [.. verdict.Versions.OrderBy(version => version != boundary.Main).Select(Curve)];
            return new(measure.Name, measure.Label, measure.IsShare ? AxisUnit.None : AxisUnit.Seconds, curves)
            {
                IsLogarithmic = measure == BoundaryMeasure.Recovery,
            };
        }

        double? marked = boundary.Limit is { Value: var limit } && BoundaryVerdict.RatioText(limit) != "1" ? limit : null;
        List<BoundaryChart> plotted = [.. BoundaryMeasure.ShownAt(boundary).Select(ChartOf)];
        var charts = plotted.ConvertAll(one => one.Over(boundary.Kind, marked));
        return new(BoundaryVerdict.NameOf(boundary.Kind), verdict.Title, verdict.Effect, plotted, charts)
        { Kind = boundary.Kind, IsCounted = true };
    }

    private static bool IsLevel(Chart chart)
    {
        var heights = chart.Series.SelectMany(curve => curve.Points).Select(point => chart.Y.Axis.DrawnAt(point.Y)).ToList();
        return heights.Count > 0 && heights.Max() - heights.Min() < Margins.InPicture.LeastChange;
    }
}
