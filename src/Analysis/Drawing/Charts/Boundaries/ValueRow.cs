using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>What a number buys and what it costs, over its values.</summary>
internal static class ValueRow
{
    private const double _headroom = 0.35;

    /// <summary>A log axis has no place for 0 and "none". They stand this many times beyond the other values.</summary>
    private const double _offScaleFactor = 8;

    /// <summary>The axis goes this many times beyond its first and last value.</summary>
    private const double _roomBeside = 1.5;

    /// <summary>A mean time is not drawn for a value that strands this many more replicas than the advised one.</summary>
    private const double _misleadingShare = 0.05;

    /// <summary>With more charts, only the short heading of a share has room for a value.</summary>
    private const int _mostWideCharts = 3;

    internal static BoundaryRow Of(LimitStudy study, ValueCurve curve)
    {
        var isChange = study.SettingChanges.Exists(change => change.Setting == curve.Setting);
        var look = BoundaryChart.LookOf(ProtocolVersion.V2, []) with
        { Label = study.Version.Label, Version = study.Version, Emphasis = Series.Main };
        var comparable = curve.Points.FindAll(point => !HasMisleadingMean(curve, point));
        BoundaryChart Plot(Measure measure) => BoundaryChart.Of(measure, (look, measure == Measure.Mean ? comparable : curve.Points));
        var measures = MeasuresOf(curve);
        var plotted = measures.ConvertAll(Plot);
        var others = study.SettingChanges.FindAll(change => change.Setting != curve.Setting);

        // The title quotes one of these numbers, which nobody could read off a curve.
        Chart DrawWithValue(BoundaryChart chart, Measure measure)
        {
            var fits = measures.Count <= _mostWideCharts || measure.Statistic is null;
            var value = fits ? $": {measure.Text(curve.Advised[measure])}" : "";
            return Draw(chart, curve, isKept: !isChange) with { Heading = chart.Heading + value };
        }

        List<Chart> charts = [.. plotted.Zip(measures, DrawWithValue)];
        return new(curve.Setting.Key, LimitText.CurveTitle(study, curve, isChange), string.Join(' ', Reasons(curve)), plotted, charts)
        {
            HasBands = true,
            Origin = $"{study.Version.Label} in the first {NumberText.Counted(curve.Points[0].Scenarios, "scenario")}"
                + (others.Count == 0 ? "" : ", with the other limits as advised")
                + $". Headings: the values at {TextOf(curve, curve.Value)}"
                + (curve.Own.Min < curve.Own.Max ? ". Dots: the config's range" : ""),
            Setup = string.Join(' ', others),
        };
    }

    private static bool HasMisleadingMean(ValueCurve curve, ExperimentResult point) =>
        point[Measure.NotRecovered] > curve.Advised[Measure.NotRecovered] + _misleadingShare;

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
        string Sentence(ExperimentResult point, string verdict)
        {
            var flaw = curve.FlawOf(point)!;
            var omitsReplicas = flaw == Measure.Mean && point.Strands;
            var stranded = omitsReplicas ? $", without the {NumberText.Percent(point[Measure.NotRecovered])} stranded" : "";
            var value = double.IsInfinity(point.At) ? "No limit" : TextOf(curve, point.At);
            return $"{value} is {verdict} ({LimitText.Noun(flaw)}: {flaw.Text(point[flaw])}{stranded}).";
        }

        if (curve.TooLow is { } low)
        {
            yield return Sentence(low, "too low");
        }

        if (curve.TooHigh is { } high)
        {
            yield return Sentence(high, "too high");
        }
    }

    /// <summary>A dot marks the config's own value, and a line the advised one.</summary>
    private static Chart Draw(BoundaryChart plotted, ValueCurve curve, bool isKept)
    {
        var owner = plotted.Curves[0].Label is { Length: <= 12 } label ? $"{label}'s " : "";
        var axis = AxisOf(curve, owner + SettingNames.Of(curve.Setting));
        var chart = plotted.On(axis, value => PlaceOf(curve, value), _headroom);
        var (least, most) = curve.Own;
        var prefix = least == most ? "now " : "";
        var names = new[] { least, most }.Distinct().ToDictionary(value => PlaceOf(curve, value), value => prefix + TextOf(curve, value));
        Series Dotted(Series line) =>
            line with { Points = [.. line.Points.Select(point => point with { Tooltip = names.GetValueOrDefault(point.X) })] };
        chart = chart with { Series = [.. chart.Series.Select(Dotted)], NamesCurves = false };

        var advised = PlaceOf(curve, curve.Value);
        var labels = DotLabels.Of(chart, advised);
        if (isKept && least < most)
        {
            return chart with { Labels = labels };
        }

        var side = axis.Axis.DrawnAt(advised) > 0.5 ? Anchor.End : Anchor.Start;
        labels.Add(new(advised, chart.Y.Axis.Max, $"{(isKept ? "keep" : "use")} {TextOf(curve, curve.Value)}", side) { IsBelow = true });
        return chart with { Labels = labels, VerticalLines = [(advised, Theme.BandStyle)] };
    }

    private static string TextOf(ValueCurve curve, double value) => LimitText.ValueOf(new(curve.Setting, value));

    private static bool IsOnScale(double value) => value > 0 && double.IsFinite(value);

    private static List<double> ValuesOnScale(ValueCurve curve) =>
        [.. curve.Points.Select(point => point.At).Where(IsOnScale).DefaultIfEmpty(1)];

    private static double PlaceOf(ValueCurve curve, double value)
    {
        var values = ValuesOnScale(curve);
        return Math.Clamp(value, values[0] / _offScaleFactor, values[^1] * _offScaleFactor);
    }

    private static ChartAxis AxisOf(ValueCurve curve, string title)
    {
        var from = PlaceOf(curve, curve.Points[0].At) / _roomBeside;
        var to = PlaceOf(curve, curve.Points[^1].At) * _roomBeside;
        var values = ValuesOnScale(curve);
        var offScale = curve.Points.Where(point => !IsOnScale(point.At));
        return new(new Axis("limit", title, MapPlan.UnitOf(curve.Setting.Unit), AxisScale.Logarithmic, from, to, 1))
        {
            Title = title,
            LabelOf = tick => tick.Value >= values[0] / _roomBeside && tick.Value <= values[^1] * _roomBeside ? tick.Label : "",
            OwnTicks = [.. offScale.Select(point => (PlaceOf(curve, point.At), TextOf(curve, point.At)))],
        };
    }
}
