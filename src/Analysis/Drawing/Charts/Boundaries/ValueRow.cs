using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>What a number buys and what it costs, over its values.</summary>
internal static class ValueRow
{
    private const double _headroom = 0.35;

    /// <summary>A mean time is not drawn for a value that strands this many more replicas than the advised one.</summary>
    private const double _misleadingShare = 0.05;

    internal static BoundaryRow Of(LimitStudy study, LimitFinding found, ValueCurve curve)
    {
        var look = BoundaryChart.LookOf(ProtocolVersion.V2, []) with
        { Label = study.Version.Label, Version = study.Version, Emphasis = Series.Main };
        var comparable = curve.Points.FindAll(point => !HasMisleadingMean(curve, point));
        var plotted = MeasuresOf(curve)
            .ConvertAll(measure => BoundaryChart.Of(measure, (look, measure == Measure.Mean ? comparable : curve.Points)));
        var others = study.Moves.FindAll(move => move.Setting != curve.Setting);
        var charts = plotted.ConvertAll(chart => Draw(chart, curve, isKept: found.Move is null));
        return new(found.Limit.Name, LimitText.Title(study, found), Caption(study, found, curve), plotted, charts)
        {
            Kind = BoundaryRow.KindOf(found.Limit),
            Origin = $"{study.Version.Label} in the first {NumberText.Counted(curve.Points[0].Scenarios, "scenario")}"
                + (others.Count == 0 ? "" : ", with the other limits as advised")
                + (curve.Own.Min < curve.Own.Max ? ". Dots: the config's range" : ""),
            Setup = string.Join(' ', others),
        };
    }

    /// <summary>
    /// The limits besides the retention on one slide, a chart each. Those that should change come first. Null if none matters.
    /// </summary>
    internal static BoundaryRow? OfBudgets(LimitStudy study)
    {
        var shown = study.Findings
            .Where(found => found.Limit != V2Limit.Retention && (found.Curve?.TooLow ?? found.Curve?.TooHigh) is not null)
            .Where(found => found.Move is not null || BoundaryRow.KindOf(found.Limit) is not null)
            .OrderBy(found => found.Move is null).Take(3).ToList();
        var rows = shown.ConvertAll(found => Of(study, found, found.Curve!));
        if (rows.Count < 2)
        {
            return rows.FirstOrDefault();
        }

        var title = BudgetTitle(study.Version, shown);
        var caption =
            shown.Select(found => $"{Instruction(found)} {DisplayText.Capital(LimitText.Reason(found))}.{Omitted(found.Curve!)}");
        var charts = rows.Zip(shown, (row, found) => found.Curve!.TooLow is null ? row.Charts[^1] : row.Charts[0]);
        var round = shown.Exists(found => found.Limit == V2Limit.Rounds) ? ". A round replays what was written during the one before" : "";
        return new("budgets", title, string.Join(' ', caption), [], [.. charts]) { Origin = $"The other limits are as advised{round}" };
    }

    /// <summary>Such as "Raise the round limit to 128."</summary>
    internal static string Instruction(LimitFinding found) => LimitText.Advice(found).Split(' ', 2) switch
    {
        [var verb, var value] => $"{DisplayText.Capital(verb)} the {found.Limit.Label} {(found.Move is null ? "at " : "")}{value}.",
        _ => found.Move is null ? $"The config's {found.Limit.Label} will do." : $"Remove the {found.Limit.Label}.",
    };

    /// <summary>Such as "V2 needs a round limit of 128, but can keep its reservation time".</summary>
    private static string BudgetTitle(ProtocolVersion version, List<LimitFinding> shown)
    {
        var needed = DisplayText.Listed(shown.Select(found => found.Move).OfType<Move>().Select(LimitText.SettingOf));
        var kept = DisplayText.Listed(shown.Where(found => found.Move is null).Select(found => found.Limit.Label));
        if (needed.Length == 0)
        {
            return $"{version.Label} can keep its {kept}";
        }

        return $"{version.Label} needs {needed}{(kept.Length == 0 ? "" : $", but can keep its {kept}")}";
    }

    private static bool HasMisleadingMean(ValueCurve curve, StudyPoint point) =>
        point[Measure.NotRecovered] > curve.Advised[Measure.NotRecovered] + _misleadingShare;

    /// <summary>Says why a curve of times starts late, where no chart beside it shows that.</summary>
    private static string Omitted(ValueCurve curve) =>
        curve.FlawOf(curve.TooLow) == Measure.Mean && curve.Points.Find(point => HasMisleadingMean(curve, point)) is { } omitted
            ? $" {LimitText.ValueOf(new(curve.Setting, omitted.At))} strands {NumberText.Percent(omitted[Measure.NotRecovered])}."
            : "";

    /// <summary>What a higher value buys, and last what it costs. A time never comes without the replicas that it leaves out.</summary>
    private static List<Measure> MeasuresOf(ValueCurve curve)
    {
        var (gain, price) = (curve.FlawOf(curve.TooLow) ?? Measure.Mean, curve.FlawOf(curve.TooHigh) ?? Measure.WalKept);
        var omitsReplicas = (gain.IsRecoveryTime || price.IsRecoveryTime) && curve.Points.Exists(point => point.Strands);
        var isRetention = curve.Setting == V2Limit.Retention.Setting;
        Measure?[] measures = [isRetention ? Measure.CaughtUp : null, gain, omitsReplicas ? Measure.NotRecovered : null, price];
        return [.. measures.OfType<Measure>().Distinct()];
    }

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

    /// <summary>The retention's chart comes first, so it names all changes.</summary>
    private static string Caption(LimitStudy study, LimitFinding found, ValueCurve curve)
    {
        var others = study.Moves.FindAll(move => found.Limit == V2Limit.Retention && move != found.Move);
        var rest = others.Count == 0 ? "" : $" Also {LimitText.Instruction(others)}.";
        return $"{Instruction(found)} {string.Join(' ', Reasons(curve))}{rest}";
    }

    /// <summary>The values are equally spaced. A dot marks the config's own, and a line the advised one.</summary>
    private static Chart Draw(BoundaryChart plotted, ValueCurve curve, bool isKept)
    {
        string Text(double value) => LimitText.ValueOf(new(curve.Setting, value));
        double PlaceOf(double value) => curve.Points.FindIndex(point => point.At == value) + 0.5;
        var owner = plotted.Curves[0].Label is { Length: <= 12 } label ? $"{label}'s " : "";
        var axis = ChartAxis.OfNames(owner + SettingNames.Of(curve.Setting), curve.Points.Select(point => Text(point.At)));
        var chart = plotted.On(axis, PlaceOf, _headroom) with { NamesCurves = false };
        var ((least, most), advised) = (curve.Own, PlaceOf(curve.Advised.At));
        string? NameOf(ChartPoint point) => point.X != PlaceOf(least) && point.X != PlaceOf(most) ? null
            : least == most ? $"now {Text(least)}"
            : Text(point.X == PlaceOf(least) ? least : most);
        Series Dotted(Series line) => line with { Points = [.. line.Points.Select(point => point with { Tooltip = NameOf(point) })] };
        List<Series> series = [.. chart.Series.Select(Dotted)];

        // A label stands to the right of its dot, on the side that the curve leaves free.
        List<ChartPoint> points = [.. series.SelectMany(one => one.Points)];
        ChartLabel Label(ChartPoint point)
        {
            var (rises, hasRoomBelow) = (points[^1].Y > point.Y, chart.Y.Axis.DrawnAt(point.Y) > 0.12);
            if (least == most && advised == point.X + 1 && point.X > 0.5 * curve.Points.Count && (rises || hasRoomBelow))
            {
                // On the right, it would cross the advised value's line.
                return new(point.X, point.Y, point.Tooltip!, Anchor.End) { IsBelow = !rises };
            }

            var anchor = point.X > 0.75 * curve.Points.Count ? Anchor.End : Anchor.Start;
            return new(point.X, point.Y, point.Tooltip!, anchor) { IsBelow = rises && hasRoomBelow };
        }

        var own = points.Where(point => point.Tooltip is not null && point.X != advised).Select(Label);
        var mark = new ChartLabel(
            advised, chart.Y.Axis.Max, $"{(isKept ? "keep" : "use")} {Text(curve.Advised.At)}",
            advised > 0.5 * curve.Points.Count ? Anchor.End : Anchor.Start)
        { IsBelow = true };
        return isKept && least < most
            ? chart with { Series = series, Labels = [.. own] }
            : chart with { Series = series, Labels = [.. own, mark], VerticalLines = [(advised, Theme.BandStyle)] };
    }
}
