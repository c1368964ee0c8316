using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>What a number buys and what it costs, over its values.</summary>
internal static class ValueRow
{
    private const double _headroom = 0.35;

    internal static BoundaryRow Of(LimitStudy study, LimitFinding found, ValueCurve curve)
    {
        var (gain, price) = (curve.FlawOf(curve.TooLow), curve.FlawOf(curve.TooHigh) ?? Measure.WalKept);
        var isRetention = found.Limit == V2Limit.Retention;
        var measures = new[] { isRetention ? Measure.CaughtUp : null, gain ?? Measure.Mean, price }.OfType<Measure>().Distinct().ToList();
        var look = BoundaryChart.LookOf(ProtocolVersion.V2, []) with
        { Label = study.Version.Label, Version = study.Version, Emphasis = Series.Main };
        var plotted = measures.ConvertAll(measure => BoundaryChart.Of(measure, (look, curve.Points)));
        var finite = curve.Others.FindAll(move => double.IsFinite(move.Value));
        return new(
            found.Limit.Name, LimitText.Title(study, found), Caption(found, curve), plotted, plotted.ConvertAll(one => Draw(one, curve)))
        {
            Kind = BoundaryRow.KindOf(found.Limit),
            Origin = $"{study.Version.Label} in the first {NumberText.Counted(curve.Points[0].Scenarios, "scenario")}"
                + (finite.Count == 0 ? "" : $", after setting {LimitText.Moves(finite)}")
                + (finite.Count == curve.Others.Count ? "" : ", without the limits that would hide this one")
                + (curve.Own.Min < curve.Own.Max ? ". Dots: the config's range" : ""),
            Setup = string.Join(' ', curve.Others),
        };
    }

    /// <summary>
    /// The limits besides the retention on one slide, a chart each. Those that should change come first. Null if none matters.
    /// </summary>
    internal static BoundaryRow? OfBudgets(LimitStudy study)
    {
        var shown = study.Limits.Where(found => found.Limit != V2Limit.Retention && found.Curve is { } curve
            && (curve.Move is not null || BoundaryRow.KindOf(found.Limit) is not null)).OrderBy(found => found.Curve!.Keeps).Take(3)
            .ToList();
        var rows = shown.ConvertAll(found => Of(study, found, found.Curve!));
        if (rows.Count < 2 || shown.TrueForAll(found => found.Curve is { TooLow: null, TooHigh: null }))
        {
            return rows.Where((_, at) => shown[at].Curve is not { TooLow: null, TooHigh: null }).FirstOrDefault();
        }

        var title = shown[0].Curve is { TooLow: not null, TooHigh: null } ? "Limits that are too tight do harm" : rows[0].Title;
        var caption = shown.Select(found => $"{Instruction(found).TrimEnd('.')} ({LimitText.Reason(found)}).");
        var joint = shown.Where(found => found.Curve!.Others.Count > 0).Select(found => $"the {found.Limit.Label}").ToList();
        var charts = rows.Zip(
            shown, (row, found) => found.Curve!.TooLow is null && found.Curve.TooHigh is not null ? row.Charts[^1] : row.Charts[0]);
        return new("budgets", title, string.Join(' ', caption), [], [.. charts])
        {
            Origin = (shown.Exists(found => found.Limit == V2Limit.Rounds)
                    ? "A round replays what was written during the one before"
                    : "The first scenarios")
                + (joint.Count == 0 ? "" : $". For {DisplayText.Listed(joint)}, other limits are changed too"),
        };
    }

    /// <summary>Such as "Raise the round limit to 128."</summary>
    internal static string Instruction(LimitFinding found) => LimitText.Advice(found).Split(' ', 2) switch
    {
        _ when found.Curve!.IsInDoubt => $"There are too few scenarios to choose the {found.Limit.Label}.",
        [var verb, var value] => $"{DisplayText.Capital(verb)} the {found.Limit.Label} {(found.Curve.Keeps ? "at " : "")}{value}.",
        _ => $"Any {found.Limit.Label} in the config will do.",
    };

    /// <summary>The numbers that rule out less and more, as sentences.</summary>
    private static IEnumerable<string> Reasons(ValueCurve curve)
    {
        string Sentence(Measure measure, params StudyPoint[] points) => $"{DisplayText.Capital(LimitText.Values(curve, measure, points))}.";
        if (curve.TooLow is not null || curve.TooHigh is null)
        {
            var measure = curve.FlawOf(curve.TooLow) ?? Measure.Mean;
            yield return Sentence(measure, curve.TooLow ?? curve.Points[0], curve.Advised, curve.TooHigh ?? curve.Points[^1]);
        }

        if (curve.TooHigh is { } high && curve.FlawOf(high) != curve.FlawOf(curve.TooLow))
        {
            yield return Sentence(curve.FlawOf(high)!, curve.Advised, high);
        }
    }

    private static string Caption(LimitFinding found, ValueCurve curve) => string.Join(' ', Reasons(curve).Prepend(Instruction(found)));

    /// <summary>The values are equally spaced. A dot marks the config's own, and a line the advised one.</summary>
    private static Chart Draw(BoundaryChart plotted, ValueCurve curve)
    {
        string Text(double value) => LimitText.ValueOf(new(curve.Setting, value));
        double PlaceOf(double value) => curve.Points.FindIndex(point => point.At == value) + 0.5;
        var owner = plotted.Curves[0].Label is { Length: <= 12 } label ? $"{label}'s " : "";
        var axis = ChartAxis.OfNames(owner + SettingNames.Of(curve.Setting), curve.Points.Select(point => Text(point.At)));
        var chart = plotted.On(axis, PlaceOf, _headroom);
        var ((least, most), advised) = (curve.Own, PlaceOf(curve.Advised.At));
        string? NameOf(ChartPoint point) => point.X != PlaceOf(least) && point.X != PlaceOf(most) ? null
            : least == most ? $"now {Text(least)}"
            : Text(point.X == PlaceOf(least) ? least : most);
        List<Series> series =
            [.. chart.Series.Select(one => one with { Points = [.. one.Points.Select(at => at with { Tooltip = NameOf(at) })] })];

        // A label stands to the right of its dot, on the side that the curve leaves free.
        List<ChartPoint> points = [.. series.SelectMany(one => one.Points)];
        ChartLabel Label(ChartPoint point)
        {
            var (rises, hasRoomBelow) = (points[^1].Y > point.Y, chart.Y.Axis.DrawnAt(point.Y) > 0.12);
            if (least == most && advised == point.X + 1 && point.X > 2 && (rises || hasRoomBelow))
            {
                // On the right, it would cross the advised value's line.
                return new(point.X, point.Y, point.Tooltip!, Anchor.End) { IsBelow = !rises };
            }

            var anchor = point.X > 0.75 * curve.Points.Count ? Anchor.End : Anchor.Start;
            return new(point.X, point.Y, point.Tooltip!, anchor) { IsBelow = rises && hasRoomBelow };
        }

        var own = points.Where(point => point.Tooltip is not null && (point.X != advised || curve.IsInDoubt)).Select(Label);
        var mark = new ChartLabel(
            advised, chart.Y.Axis.Max, $"{(curve.Keeps ? "keep" : "use")} {Text(curve.Advised.At)}",
            advised > 0.5 * curve.Points.Count ? Anchor.End : Anchor.Start)
        { IsBelow = true };
        return curve.IsInDoubt || (curve.Keeps && least < most)
            ? chart with { Series = series, Labels = [.. own] }
            : chart with { Series = series, Labels = [.. own, mark], VerticalLines = [(advised, Theme.BandStyle)] };
    }
}
