using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>Two charts over one ratio, with their finding above and its evidence below. The page and the slides both draw it.</summary>
internal sealed record BoundaryRow(BoundaryKind Kind, string Name, string Title, string Text, IReadOnlyList<Chart> Charts)
{
    /// <summary>The style with the colour of text. V1.5 and V2 have others.</summary>
    private const int _liftedStyle = 4;

    /// <summary>Where its scenarios come from.</summary>
    internal string Origin { get; init; } = "";

    /// <summary>Whether it shows a limit lifted, and not just the sweep's counts.</summary>
    internal bool IsOfLimit { get; private init; }

    /// <summary>Whether its curves get near a ratio of 1.</summary>
    internal bool ReachesBoundary => Charts.SelectMany(chart => chart.Series).Any(curve => curve.Points[^1].X >= 0.9);

    /// <summary>One curve for each name.</summary>
    internal IEnumerable<Series> Named => Charts.SelectMany(chart => chart.Series).DistinctBy(curve => curve.Label);

    /// <summary>What a limit buys, and what it costs. Null if it is not reached, or if its ratio hardly varies.</summary>
    internal static BoundaryRow? Of(LimitStudy study, LimitFinding found)
    {
        // Beyond 1 the progress check stops nearly every replay first, and the few that are left are not typical.
        List<LimitPoint> points = [.. found.Points.Where(point => found.Limit != V2Limit.Rounds || point.Ratio < 1)];
        if (found.Advice == LimitAdvice.NotReached || points.Count < 3)
        {
            return null;
        }

        var (limit, v2, v15) = (found.Limit, study.Version, ProtocolVersion.V15);
        if (points.FindIndex(point => point.Ratio > 1) is > 0 and var beyond)
        {
            // No range straddles 1. A sloping line would show the effect on the wrong side of the limit.
            points.InsertRange(beyond, [points[beyond - 1] with { Ratio = 1 }, points[beyond] with { Ratio = 1 }]);
        }

        Chart ChartOf(string heading, LimitMeasure? shown, LimitMeasure otherwise)
        {
            var measure = shown ?? otherwise;
            Series Curve(ProtocolVersion version, int style, Func<LimitPoint, Measured> of) =>
                BoundaryChart.CurveOf(version, style, points.Select(point => (point.Ratio, of(point))));
            Series[] curves =
            [
                Curve(v2, VersionTheme.IndexOf(ProtocolVersion.V2, []), at => at.Lifted.Before(measure)) with { Emphasis = Series.Main },
                Curve(v2, _liftedStyle, at => at.Lifted.After(measure)) with { Label = "V2, no limit" },
                Curve(v15, VersionTheme.IndexOf(v15, []), at => at.OfV15.After(measure)) with { Emphasis = Series.Faint },
            ];
            var drawn = study.Config.Protocols.Contains(v15) ? curves : curves[..2];
            return BoundaryChart.Of(limit.Kind, $"{heading} {measure.Label}", measure.Unit, measure == LimitMeasure.Recovery, drawn);
        }

        var name = limit.Behind is null ? BoundaryVerdict.NameOf(limit.Kind) : limit.Name;
        var purpose = limit.Purpose == found.Costs ? LimitMeasure.NotRecovered : limit.Purpose;
        var risk = found.Buys == LimitMeasure.NotRecovered ? limit.Purpose : LimitMeasure.NotRecovered;
        return new(
            limit.Kind, name, LimitText.Title(study, found), LimitText.Evidence(study, found),
            [
                ChartOf(found.Buys is null ? "No drop in the" : "It cuts the", found.Buys, purpose),
                ChartOf(found.Costs is null ? "No rise in the" : "It raises the", found.Costs, risk),
            ])
        { IsOfLimit = true };
    }

    /// <summary>The sweep's versions side by side, from its counts.</summary>
    internal static BoundaryRow Of(BoundaryVerdict verdict)
    {
        var (boundary, versions) = (verdict.Boundary, verdict.Config.Protocols);
        Chart ChartOf(BoundaryMeasure measure)
        {
            Series Curve(int version) => BoundaryChart.CurveOf(
                versions[version], VersionTheme.IndexOf(versions[version], versions),
                boundary.Points.Select(point => (point.At, measure.Of(boundary.SampleOf(version, point.Ranges))))) with
            { Emphasis = version == boundary.Main ? Series.Main : null };
            return BoundaryChart.Of(
                boundary.Kind, measure.Label, measure.IsShare ? AxisUnit.None : AxisUnit.Seconds, measure == BoundaryMeasure.Recovery,
                [.. verdict.Versions.OrderBy(version => version != boundary.Main).Select(Curve)],
                marked: boundary.Limit is { Value: var limit } && BoundaryVerdict.RatioText(limit) != "1" ? limit : null);
        }

        var name = BoundaryVerdict.NameOf(boundary.Kind);
        return new(boundary.Kind, name, verdict.Title, verdict.Effect, [.. BoundaryMeasure.ShownAt(boundary).Select(ChartOf)]);
    }
}
