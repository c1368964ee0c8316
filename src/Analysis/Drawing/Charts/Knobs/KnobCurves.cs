using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The costs of settings that are drawn from ranges, as curves: a column per setting, and a row per cost.</summary>
internal sealed class KnobCurves
{
    private const double _plotHeightPx = 96;
    private const double _rowTitlePx = 32;
    private readonly KnobFigureContent _content;
    private readonly PanelRows _columns;

    public KnobCurves(KnobFigureContent content, double topPx, double widthPx, int mostColumns)
    {
        _content = content;
        _columns = ColumnsIn(Math.Min(content.Knobs.Count, mostColumns), topPx, widthPx);
    }

    public IEnumerable<Panel> Panels =>
        SettingCost.All.SelectMany((cost, row) => _content.Knobs.Select((knob, index) => PanelOf(cost, row, knob, index)));

    public double BottomPx => _columns.BottomPx;

    public LegendItem[] Legend =>
    [
        LegendItem.OfLine(SettingWords.Default, "curve"),
        .. _content.Versions.Select((version, index) => LegendItem.OfVersion(version.Label, version, StyleIndex(index), LineStyle(index))),
    ];

    /// <summary>The most columns whose headings still fit.</summary>
    private PanelRows ColumnsIn(int count, double topPx, double widthPx)
    {
        var headPx = _content.Knobs.Max(knob => DisplayText.WidthPx(knob.Knob.Axis.Label, Theme.DetailSizePx * DisplayText.BoldFactor));
        var columns = new PanelRows(_content.Knobs.Count, count, topPx, widthPx)
        {
            LeftPx = 74,
            RightPx = 18,
            GapPx = 26,
            AbovePx = 34,
            BelowPx = 50,
            MostWidthPx = 420,
            PlotHeightPx = SettingCost.All.Count * (_rowTitlePx + _plotHeightPx),
        };
        return count > 2 && columns.PlotWidthPx + 13 < headPx ? ColumnsIn(count - 1, topPx, widthPx) : columns;
    }

    private Panel PanelOf(SettingCost cost, int row, KnobSettings knob, int knobIndex)
    {
        var column = _columns[knobIndex];
        var box = new BoxPx(column.X, column.Y + _rowTitlePx + (row * (_rowTitlePx + _plotHeightPx)), column.Width, _plotHeightPx);
        var beginsRow = _columns.BeginsRow(knobIndex);
        var panel = ChartOf(cost, knob).PanelIn(box) with { HasXLabels = row == SettingCost.All.Count - 1, HasYLabels = beginsRow };
        return panel with { Layers = [(canvas, _) => DrawHead(canvas, cost, row, knob.Knob, beginsRow, box), .. panel.Layers] };
    }

    private Chart ChartOf(SettingCost cost, KnobSettings knob)
    {
        var axis = CostAxes.Of(cost, _content.Knobs.SelectMany(settings => settings.Costs.SelectMany(costs => costs)));
        var x = new ChartAxis(knob.Knob.Axis) { Title = knob.Knob.Axis.Scale == AxisScale.Logarithmic ? "log scale" : "" };

        // A single point says nothing about the setting.
        var series = _content.Versions.Select((_, version) => SeriesOf(cost, knob, version)).Where(one => one.Points.Count > 1).ToList();
        return new(x, CostAxes.Labelled(cost, axis) with { Title = "" }, series)
        {
            VerticalLines = knob.Knob.DefaultSetting >= 0 ? [(knob.Knob.Default, "curve")] : [],
            InFront = [(canvas, area) => DrawMissing(canvas, cost, knob, area, hasAxis: axis is not null)],
        };
    }

    private static void DrawHead(ICanvas canvas, SettingCost cost, int row, Knob knob, bool beginsRow, BoxPx box)
    {
        if (row == 0)
        {
            var reached = knob.DefaultSetting < 0 && !double.IsNaN(knob.Default) ? ", not reached" : "";
            canvas.Text(new PointPx(box.X, box.Y - 52), knob.Axis.Label, "strong");
            canvas.Text(new PointPx(box.X, box.Y - 36), $"{SettingWords.Default} {SettingWords.DefaultOf(knob)}{reached}", "note");
        }

        var title = cost == SettingCost.Pinned ? $"{cost.Label} beyond the checkpoint window, mean"
            : cost == SettingCost.Needless ? $"{cost.Label}: catching up was faster" : SettingWords.Heading(cost);
        canvas.Text(new PointPx(Figure.MarginPx, box.Y - 11), beginsRow ? title : "", "axis");
    }

    /// <summary>A point in the middle of each range.</summary>
    private Series SeriesOf(SettingCost cost, KnobSettings knob, int version)
    {
        var (label, x) = (_content.Versions[version].Label, knob.Knob.Axis);
        ChartPoint PointOf(int index, SettingCosts costs) => new(
            x.ValueAt((index + 0.5) / x.CellCount), cost.ValueIn(costs), cost.BandOf(costs),
            $"{AxisText.Range(x, index)}, {label}: {SettingWords.Text(cost, costs)}, {NumberText.Counted(costs.Trials, "scenario")}");
        var points = DrawnRanges(cost, knob, version).ConvertAll(index => PointOf(index, knob.Costs[version][index]));
        return new(label, StyleIndex(version), points)
        {
            Version = _content.Versions[version],
            Emphasis = version == _content.Main ? SettingTheme.MainLine : null,
        };
    }

    /// <summary>Explains missing points: too few scenarios, or "never" for an infinite median.</summary>
    private void DrawMissing(ICanvas canvas, SettingCost cost, KnobSettings knob, PlotArea area, bool hasAxis)
    {
        var ofMain = knob.Costs[_content.Main];
        bool IsNever(int index) => ofMain[index].HasEnoughTrials && double.IsPositiveInfinity(cost.ValueIn(ofMain[index]));
        int[] never = [.. Enumerable.Range(0, ofMain.Count).Where(IsNever)];
        if (Enumerable.Range(0, _content.Versions.Count).All(version => DrawnRanges(cost, knob, version).Count < 2))
        {
            canvas.Text(area.Box.Middle with { Y = area.Box.Middle.Y + 4 },
                !hasAxis && never.Length > 0 ? NumberText.Never : SettingWords.TooFew, "note", Anchor.Middle);
        }
        else if (never.Length > 0)
        {
            var halfPx = (DisplayText.WidthPx(NumberText.Never, Theme.NoteSizePx) / 2) + 2;
            var x = never.Average(setting => area.CellBox(setting, 0).Middle.X);
            canvas.Text(new(Math.Clamp(x, area.Box.X + halfPx, area.Box.Right - halfPx), area.Box.Y + 13), NumberText.Never, "note",
                Anchor.Middle);
        }
    }

    /// <summary>The indexes of a setting's values that have enough scenarios and a finite cost.</summary>
    private static List<int> DrawnRanges(SettingCost cost, KnobSettings knob, int version)
    {
        var costs = knob.Costs[version];
        bool IsKnown(int index) => costs[index].HasEnoughTrials && double.IsFinite(cost.ValueIn(costs[index]));
        return [.. Enumerable.Range(0, costs.Count).Where(IsKnown)];
    }

    private string LineStyle(int version) =>
        VersionTheme.StyleOf(StyleIndex(version)) + (version == _content.Main ? $" {SettingTheme.MainLine}" : "");

    private int StyleIndex(int version) => VersionTheme.IndexOf(_content.Versions[version], _content.Versions);
}
