using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>What the sections of the three curves share: the picture, the numbers and the caveats.</summary>
internal static class CurveSection
{
    private static readonly string[] _guide =
    [
        "A scenario recovers late if its slowest replica takes over 1.1 × its best time under any value of this table, plus 2 s. "
            + "A replica that never recovers is late too, unless no value saves it.",
        "It rebuilds too soon if a larger value would have cured that. Otherwise it replays too long.",
    ];

    internal static ReportSection Of(SweepFindings findings, LimitCurve curve, DeckSlide slide, params string?[] remarks)
    {
        var others = curve.Others.Count == 0 ? "" : $" All have {string.Join(' ', curve.Others.Select(RowText.InWords))}, as advised.";
        var limits = findings.Limits!;
        var advised = curve.In(limits.SettingChanges);
        var row = new DecidingRow(limits.Version, RowRole.Settings, [.. curve.Others, curve.Points[1].Value], advised.Result);
        var command = SweepCommands.LineOf(RowText.Command(row, findings.Commands, curve.Scenarios));
        return ReportSection.Of(slide.Name, slide) with
        {
            Remarks = [$"Each point has {findings.First.Name}.{others}", .. remarks.OfType<string>()],
            Tables = [NumbersOf(curve).OnPage()],
            Guide = _guide,
            Commands = command.Length > 0 ? [new("Sweep one point; change its value for the others", command)] : [],
        };
    }

    /// <summary>Each point's line in the file is its value, as <c>--set</c> takes it.</summary>
    internal static ChartNumbers NumbersOf(LimitCurve curve)
    {
        var setting = curve.Limit.Setting!;
        ChartRow RowOf(CurvePoint point) => new(
            point.Value.Typed,
            point.Multiple ?? point.Number ?? double.NaN,
            CurveWords.ValueOf(point) + (point == curve.Own ? " (this config)" : ""),
            curve.Scenarios,
            [.. LimitCurve.Measures.Select(measure => new ChartValue(measure, point.Result.Shown(measure)))]);
        var inOrder = curve.Multiples.Union(curve.Numbers).Union(curve.Points);
        return new(setting.Key, SettingNames.Of(setting), string.Join(' ', curve.Others), [.. inOrder.Select(RowOf)]);
    }

    /// <summary>The rows below the panels: the value, the WAL, and each harm that some point has.</summary>
    internal static LatePicture PictureOf(string valueName, params List<CurvePanel> panels)
    {
        var drawn = panels.SelectMany(panel => panel.Points).ToList();
        var harms = Array.FindAll(LimitCurve.Harms, harm => drawn.Exists(point => point.Result[harm] > 0));
        LatePoint PointOf(CurvePanel panel, CurvePoint point)
        {
            string[] texts =
            [
                panel.LabelOf(point), point.Result.TextOf(Measure.MeanPeakWal),
                .. harms.Select(harm => CurveWords.Share(point.Result[harm])),
            ];
            return new(panel.PlaceOf(point), point.Result[LimitCurve.TooSoon], point.Result[LimitCurve.TooLong], texts);
        }

        LatePanel PanelOf(CurvePanel panel) =>
            new(panel.Heading, panel.Points.ConvertAll(point => PointOf(panel, point))) { Dots = panel.Dots, Guides = panel.Guides };
        return new([valueName, Measure.MeanPeakWal.Heading, .. harms.Select(harm => harm.Heading)], panels.ConvertAll(PanelOf));
    }
}

/// <summary>The points of a curve that share an axis, in ascending order.</summary>
internal sealed record CurvePanel(string Heading, List<CurvePoint> Points, Func<CurvePoint, double> PlaceOf)
{
    internal Func<CurvePoint, string> LabelOf { get; init; } = CurveWords.ValueOf;

    internal List<CurveDot> Dots { get; } = [];

    internal List<Guide> Guides { get; } = [];

    /// <summary>Marks a point with its late share, unless it has a mark already. One that is not on the axis gets a level line.</summary>
    internal void Mark(CurvePoint point, string name, bool isAdvised)
    {
        // "None" would read as the limit's value.
        var label = $"{name}: {NumberText.RarePercent(point.Late)}";
        if (!Points.Contains(point))
        {
            var style = isAdvised ? DeckStyles.GoodText : DeckStyles.Plain;
            Guides.Add(new(point.Late, DeckStyles.Guide, label) { LabelStyle = style, IsLabelledAtEnd = true, IsLabelledAbove = true });
        }
        else if (!Dots.Exists(dot => dot.X == PlaceOf(point)))
        {
            Dots.Add(new(PlaceOf(point), point.Late, label, IsGood: isAdvised));
        }
    }
}
