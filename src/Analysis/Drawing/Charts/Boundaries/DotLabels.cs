namespace WalSweep.Analysis.Charts;

/// <summary>Labels the dots that mark the config's value, or the two ends of its range, on a curve.</summary>
internal static class DotLabels
{
    /// <summary>The room that a label needs beside its dot, as shares of the chart.</summary>
    private const double _labelWidth = 0.28, _labelHeight = 0.12;

    /// <summary>The size of a label's text in the smallest charts, as shares of the chart.</summary>
    private const double _widestLabel = 0.4, _lineHeight = 0.09;

    /// <summary>The dots are the points with a tooltip. The advised value has a line and its own label.</summary>
    internal static List<ChartLabel> Of(Chart chart, double advised)
    {
        var dots = chart.Series.SelectMany(line => line.Points).Where(point => point.Tooltip is not null && point.X != advised);
        List<ChartLabel> labels = [.. dots.Select(dot => LabelOf(chart, dot, advised))];
        if (labels is not [var left, var right] || !MayOverlap(chart, left, right))
        {
            return labels;
        }

        return HeightOf(chart, left) > HeightOf(chart, right)
            ? [left with { IsRaised = true }, right]
            : [left, right with { IsRaised = true }];
    }

    /// <summary>A label goes to the right of its dot, unless the frame or the advised value's line is in the way.</summary>
    private static ChartLabel LabelOf(Chart chart, ChartPoint dot, double advised)
    {
        var at = chart.X.Axis.DrawnAt(dot.X);
        var obstacleAt = dot.X < advised ? chart.X.Axis.DrawnAt(advised) : 1;
        var goesLeft = obstacleAt - at < _labelWidth && at > _labelWidth;
        var points = chart.Series[0].Points;
        var neighbour = goesLeft ? points.LastOrDefault(point => point.X < dot.X) : points.FirstOrDefault(point => point.X > dot.X);
        var isCurveAbove = neighbour?.Y > dot.Y;
        var hasRoomBelow = chart.Y.Axis.DrawnAt(dot.Y) > _labelHeight;
        return new(dot.X, dot.Y, dot.Tooltip!, goesLeft ? Anchor.End : Anchor.Start) { IsBelow = isCurveAbove && hasRoomBelow };
    }

    private static bool MayOverlap(Chart chart, ChartLabel left, ChartLabel right)
    {
        var labelsBetween = (left.Anchor == Anchor.Start ? 1 : 0) + (right.Anchor == Anchor.End ? 1 : 0);
        var gap = chart.X.Axis.DrawnAt(right.X) - chart.X.Axis.DrawnAt(left.X);
        var areLevel = Math.Abs(HeightOf(chart, left) - HeightOf(chart, right)) < _lineHeight;
        return areLevel && gap < labelsBetween * _widestLabel;
    }

    /// <summary>The height of the label's middle, as a share of the chart.</summary>
    private static double HeightOf(Chart chart, ChartLabel label) =>
        chart.Y.Axis.DrawnAt(label.Y) + (label.IsBelow ? -_labelHeight / 2 : _labelHeight / 2);
}
