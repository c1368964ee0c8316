using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A forest plot: differences between versions with their intervals, a line for each measure and version. All share one axis, so that
/// large differences stand out from merely significant ones.
/// </summary>
/// <remarks>
/// Better is green and worse is purple, as in difference maps. Nothing depends on colour alone: better and worse are on opposite sides
/// of zero, and an insignificant difference has a hollow mark.
/// </remarks>
internal sealed class ForestFigure : Figure
{
    private const double _headingHeightPx = 24;
    private const double _markPx = 4.5;
    private const double _capPx = 4;

    /// <summary>Differences below a microsecond, or below one in 100,000 scenarios, count as zero.</summary>
    private const double _floorS = 1e-6, _floorShare = 1e-5;

    private const string _noDifference = "no difference";
    private static readonly string[] _sides = ["worse", "even", "better"];
    private readonly ForestFigureContent _content;
    private readonly SignedAxis _axis;
    private readonly double _lineHeightPx;

    /// <summary>Lays the figure out.</summary>
    public ForestFigure(ForestFigureContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        (_content, _axis) = (content, AxisOf(content));

        // On a phone, a line's text goes above it instead of beside it.
        _lineHeightPx = IsNarrow ? 36 : 22;
        var place = new PanelRows(1, 1, TopPx, WidthPx)
        {
            LeftPx = IsNarrow ? MarginPx + 10 : 214,
            RightPx = IsNarrow ? MarginPx + 10 : 130,
            PlotHeightPx = content.Measures.Sum(measure => _headingHeightPx + (measure.Drawn.Count * _lineHeightPx)) + 6,
        };
        var (box, halfPx) = (place[0], place.PlotWidthPx / 2);
        var panel = new Panel(new PlotArea(box, _axis.Magnitudes, _axis.Magnitudes))
        {
            XTicks =
            [
                .. _axis.Marks(halfPx, Theme.NoteSizePx, content.AreShares)
                    .Select(tick => tick with { AtPx = tick.AtPx + halfPx, LabelAtPx = tick.AtPx + halfPx }),
            ],
            YTicks = [],
            XTitle = $"← less under {content.Version.Label}, more under {content.Version.Label} →",
            HasYLabels = false,
            HasGrid = true,
            HasFrame = false,
            Layers = [DrawMeasures],
        };
        var leavesOut = content.Measures.Any(measure => measure.Differs && measure.Drawn.Count < measure.Lines.Count);
        LegendItem[][] remarks = [.. content.Remarks.Select(remark => new[] { LegendItem.Note(remark) })];
        var what = content.AreShares ? "Difference in percentage points (pp)" : "Mean difference in the same scenarios";
        Show([panel], place.BottomPx, remarks, $"{what}, with its 95 % interval. "
            + $"Green is better, purple worse, hollow may be chance. "
            + $"The axis is logarithmic.{(leavesOut ? " Versions without a difference are left out." : "")}");
    }

    /// <inheritdoc/>
    public override string Description
    {
        get
        {
            string Lines(ForestMeasure measure) => measure.Differs
                ? string.Join(", ", measure.Drawn.Select(line => $"{line.Value(_content.AreShares)} {line.Name}"))
                : _noDifference;
            return $"{_content.Version.Label} minus another version{(_content.AreShares ? ", in percentage points (pp)" : "")}. "
                + $"{string.Join("; ", _content.Measures.Select(measure => $"{measure.Label}: {Lines(measure)}"))}.";
        }
    }

    /// <inheritdoc/>
    public override string StyleRules(bool isDark)
    {
        var (ground, muted) = (Palette.Ground(isDark), Palette.Muted(isDark));
        string[] colours = [Palette.PurpleLine(isDark), muted, Palette.GreenLine(isDark)];
        return string.Create(CultureInfo.InvariantCulture, $$"""
            .ws .zero-line{fill:none;stroke-width:1.4px;stroke:{{muted}}}
            .ws .over{paint-order:stroke;stroke-width:3.2px;stroke-linejoin:round;stroke:{{ground}}}
            .ws .openmark{fill:{{ground}};stroke:{{muted}};stroke-width:1.6px}

            """)
            + string.Concat(_sides.Zip(colours, (side, colour) =>
                $".ws .{side}line{{fill:none;stroke:{colour};stroke-width:2px}}\n.ws .{side}mark{{fill:{colour}}}\n"));
    }

    private static SignedAxis AxisOf(ForestFigureContent content)
    {
        var drawn = content.Measures.SelectMany(measure => measure.Lines).Where(line => line.IsDrawn).ToList();
        var floor = content.AreShares ? _floorShare : _floorS;

        // The axis is linear up to the smallest significant difference.
        var smallest = drawn.Where(line => line.Side != 0).Select(line => Math.Abs(line.Difference)).DefaultIfEmpty(floor).Min();
        return SignedAxis.Of(
            content.AreShares ? AxisUnit.None : AxisUnit.Seconds,
            drawn.SelectMany(line => new[] { line.Difference, line.Interval.Low, line.Interval.High })
                .Where(value => Math.Abs(value) >= smallest),
            floor,
            content.AreShares ? 1 : double.MaxValue);
    }

    private void DrawMeasures(ICanvas canvas, PlotArea area)
    {
        var (box, y) = (area.Box, area.Box.Y);
        canvas.Line([new(box.Middle.X, box.Y), new(box.Middle.X, box.Bottom)], "zero-line");
        foreach (var measure in _content.Measures)
        {
            canvas.Text(new PointPx(MarginPx, y + 17), measure.Label, "headline over");
            canvas.Text(new PointPx(WidthPx - MarginPx, y + 17), measure.Differs ? "" : _noDifference, "note over", Anchor.End);
            y += _headingHeightPx;
            foreach (var line in measure.Drawn)
            {
                // A page hides the line if the reader hides one of its two versions.
                canvas.BeginGroup("pair", $"{line.Against.Name} {_content.Version.Name}");
                DrawLine(canvas, measure.Better * line.Side, line, box, y);
                canvas.EndGroup();
                y += _lineHeightPx;
            }
        }
    }

    private void DrawLine(ICanvas canvas, int better, ForestLine line, BoxPx plot, double topPx)
    {
        var middlePx = IsNarrow ? topPx + 25 : topPx + (_lineHeightPx / 2);
        var textPx = IsNarrow ? topPx + 12 : middlePx + 4;
        canvas.Text(new PointPx(MarginPx + (IsNarrow ? 0 : 10), textPx), line.Name, "detail over");
        canvas.Text(new PointPx(WidthPx - MarginPx, textPx), line.Value(_content.AreShares),
            line.IsDrawn && line.Differing > 0 ? "detail over" : "note over", Anchor.End);
        if (!line.IsDrawn)
        {
            return;
        }

        double XOf(double at) => plot.Middle.X + _axis.OffsetPx(at, plot.Width / 2);
        var style = $"{_sides[better + 1]}line";
        var (low, high, x) = (XOf(line.Interval.Low), XOf(line.Interval.High), XOf(line.Difference));
        canvas.Line([new(low, middlePx), new(high, middlePx)], style);
        canvas.Line([new(low, middlePx - _capPx), new(low, middlePx + _capPx)], style);
        canvas.Line([new(high, middlePx - _capPx), new(high, middlePx + _capPx)], style);
        canvas.Area([new(x - _markPx, middlePx), new(x, middlePx - _markPx), new(x + _markPx, middlePx), new(x, middlePx + _markPx)],
            line.Side != 0 ? $"{_sides[better + 1]}mark" : "openmark");
    }
}

/// <summary>The content of a figure of differences. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">Heading.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Version">The version that all others are compared with.</param>
/// <param name="Measures">The measures, at least one.</param>
/// <param name="AreShares">Whether the differences are shares, −1…1, and not times in seconds.</param>
internal sealed record ForestFigureContent(
    string Name, string Title, string Subtitle, ProtocolVersion Version, IReadOnlyList<ForestMeasure> Measures, bool AreShares)
{
    /// <summary>Lines of context for the means.</summary>
    internal IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>Whether there is any difference to draw.</summary>
    public bool HasDifferences => Measures.Any(measure => measure.Lines.Any(line => line.IsDrawn && line.Differing > 0));
}

/// <summary>A measure in a figure of differences.</summary>
/// <param name="Label">Its name.</param>
/// <param name="Better">1 if more of it is better, −1 if less is, 0 if neither.</param>
/// <param name="Lines">A line for each version compared.</param>
internal sealed record ForestMeasure(string Label, int Better, IReadOnlyList<ForestLine> Lines)
{
    /// <summary>Whether any scenario differs between any two versions.</summary>
    public bool Differs => Lines.Any(line => line.Differing > 0);

    /// <summary>The lines to draw: versions without a difference are left out.</summary>
    internal IReadOnlyList<ForestLine> Drawn { get; } =
        Lines.Any(line => line.Differing > 0) ? [.. Lines.Where(line => line.Pairs == 0 || line.Differing > 0)] : [];
}

/// <summary>A difference between two versions.</summary>
/// <param name="Against">The other version, whose value is subtracted.</param>
/// <param name="Pairs">How many scenarios have a value under both.</param>
/// <param name="Differing">How many of them differ.</param>
/// <param name="Difference">The difference; NaN if there is none.</param>
/// <param name="Interval">Its 95 % interval.</param>
internal sealed record ForestLine(ProtocolVersion Against, long Pairs, long Differing, double Difference, Interval Interval)
{
    /// <summary>Whether there is enough to draw.</summary>
    public bool IsDrawn => Pairs >= Sample.Least && double.IsFinite(Difference + Interval.HalfWidth);

    /// <summary>The sign of the whole interval: −1, 1, or 0 if it includes zero.</summary>
    public int Side => Interval.High < 0 ? -1 : Interval.Low > 0 ? 1 : 0;

    internal string Name => $"against {Against.Label}";

    /// <summary>The difference as text, or why there is none. The interval is drawn instead.</summary>
    internal string Value(bool isShare) =>
        !IsDrawn ? "too few scenarios" : isShare ? NumberText.Difference(Difference) : NumberText.DurationDifference(Difference);
}
