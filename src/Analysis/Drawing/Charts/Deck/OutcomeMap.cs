using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>A labelled line on a map. Its points are values of the two axes, and a NaN makes a gap.</summary>
internal sealed record MapCurve(List<(double X, double Y)> Points, string Label, bool IsDashed);

/// <summary>One map with up to three regions. <c>RegionAt</c> takes a column and a row, and gives null for an empty cell.</summary>
internal sealed record OutcomeMap(Axis X, Axis Y, Func<int, int, OutcomeRegion?> RegionAt) : IPicture
{
    private const double _heightPx = 268;

    /// <summary>A curve's label stays this close to it.</summary>
    private const double _reachPx = 14;

    /// <summary>A name may cover a few cells of other regions, because the cells at an edge are noisy.</summary>
    private const double _leastOwnShare = 0.95;

    /// <summary>By <see cref="OutcomeRegion"/>.</summary>
    private static readonly Look[] _looks =
    [
        new("catches up", DeckStyles.CatchesUp, DeckStyles.OnDark, DeckStyles.BlueText),
        new("rebuilds", DeckStyles.Rebuilds, DeckStyles.OnLight, DeckStyles.SandText),
        new("never recovers", DeckStyles.Harm, DeckStyles.OnDark, DeckStyles.HarmText),
    ];

    internal List<MapCurve> Curves { get; init; } = [];

    /// <summary>What a page shows where the reader points.</summary>
    internal CellGrid? Texts { get; init; }

    internal List<OutcomeRegion> Regions =>
        [.. PlotArea.CellsOf(X, Y).Select(at => RegionAt(at.X, at.Y)).OfType<OutcomeRegion>().Distinct().Order()];

    internal bool HasEmptyCells => PlotArea.CellsOf(X, Y).Any(at => RegionAt(at.X, at.Y) is null);

    public string Description => $"A map over {AxisText.Span(X)} and {AxisText.Span(Y)}, with the regions "
        + $"{DisplayText.Listed(Regions.Select(region => $"\"{_looks[(int)region].Name}\""))}. "
        + string.Join(' ', Curves.Select(curve => $"Line: {curve.Label}."));

    public double Draw(ICanvas canvas, Room room)
    {
        var panel = new Panel(new(X) { Title = X.Label }, new(Y) { Title = Y.Label }) { IsLarge = true, Texts = Texts };
        var layout = LayOut(panel.AreaIn(room, _heightPx));

        // What has no room for its label on the map is named in a line above it.
        if (layout.Unnamed.Count > 0)
        {
            layout = LayOut(panel.AreaIn(room.Below(room.Y + DeckStyles.LinePx), _heightPx - DeckStyles.LinePx));
        }

        var area = layout.Area;
        var leftPx = area.Box.X;
        foreach (var (text, style) in layout.Unnamed)
        {
            style.Draw(canvas, new(leftPx, room.Y + (style.LinePx / 2)), text);
            leftPx += DeckStyles.Strong.WidthPx(text) + style.SizePx;
        }

        return panel.Draw(canvas, area.Box, () =>
        {
            canvas.Cells(area, (column, row) => RegionAt(column, row) is { } region ? _looks[(int)region].Fill : null);
            Curves.ForEach(curve => area.Clip(curve.Points).ForEach(part => DrawLine(canvas, part, curve.IsDashed)));
            layout.Labels.ForEach(label => label.Text.Draw(canvas, label.Middle, Anchor.Middle));
        });
    }

    private static void DrawLine(ICanvas canvas, List<PointPx> line, bool isDashed)
    {
        PointPx[] simplified = [.. Polyline.Simplified([.. line], 0.1)];
        if (isDashed)
        {
            canvas.Line(simplified, DeckStyles.MarkGround);
        }

        canvas.Line(simplified, isDashed ? DeckStyles.Mark : DeckStyles.Edge);
    }

    private Layout LayOut(PlotArea area)
    {
        var layout = new Layout(area, [], []);
        var room = new LabelRoom(area.Box);
        var lines = Curves.ConvertAll(curve => area.Clip(curve.Points));
        lines.ForEach(parts => parts.ForEach(room.Avoid));
        foreach (var (curve, parts) in Curves.Zip(lines).Where(pair => pair.Second.Count > 0))
        {
            NameCurve(layout, room, curve, parts.MaxBy(part => Polyline.Length(part))!);
        }

        Regions.ForEach(region => NameRegion(layout, room, region));
        return layout;
    }

    private void NameCurve(Layout layout, LabelRoom room, MapCurve curve, List<PointPx> line)
    {
        var points = Polyline.Spaced(line, 2);
        double[] along = [0.5, 0.3, 0.7, 0.15, 0.85];
        OutcomeRegion[] grounds = [OutcomeRegion.Rebuilds, OutcomeRegion.CatchesUp, OutcomeRegion.NeverRecovers];
        var tries = from lines in MapLabel.Breaks(curve.Label)
                    from ground in grounds
                    from share in along
                    select (Lines: lines, Ground: ground, Near: points[(int)(share * (points.Count - 1))]);
        foreach (var (lines, ground, near) in tries)
        {
            var text = new TextBlock(lines, DeckStyles.Plain.In(_looks[(int)ground].Ink));
            if (room.TakeNear(near, text, _reachPx, box => Covers(layout.Area, ground, box)) is { } place)
            {
                // A region's name keeps its distance, or the label would read as its caption.
                room.Avoid(place.Grown(DeckStyles.LinePx));
                layout.Labels.Add((place.Middle, text));
                return;
            }
        }

        layout.Unnamed.Add(($"{(curve.IsDashed ? "dashed" : "line")}: {curve.Label}", DeckStyles.Plain));
    }

    /// <summary>The name goes as near the region's centre of gravity as it fits.</summary>
    private void NameRegion(Layout layout, LabelRoom room, OutcomeRegion region)
    {
        var (area, look) = (layout.Area, _looks[(int)region]);
        var middles = area.Cells.Where(at => RegionAt(at.X, at.Y) == region).Select(at => area.CellBox(at.X, at.Y).Middle).ToList();
        var centre = new PointPx(middles.Average(point => point.X), middles.Average(point => point.Y));
        var name = new TextBlock([look.Name], DeckStyles.Large.In(look.Ink));
        var aboveCentre = centre with { Y = centre.Y - (DeckStyles.LinePx / 2) };
        if (room.TakeNear(aboveCentre, name, area.Box.Width, box => Covers(area, region, box)) is { } place)
        {
            layout.Labels.Add((place.Middle, name));
        }
        else
        {
            layout.Unnamed.Add((look.Name, look.TextAbove));
        }
    }

    private bool Covers(PlotArea area, OutcomeRegion region, BoxPx label)
    {
        int ColumnAt(double x) => Math.Clamp((int)((x - area.Box.X) / area.Box.Width * X.CellCount), 0, X.CellCount - 1);
        int RowAt(double y) => Math.Clamp((int)((area.Box.Bottom - y) / area.Box.Height * Y.CellCount), 0, Y.CellCount - 1);
        var (own, all) = (0, 0);
        for (var column = ColumnAt(label.X); column <= ColumnAt(label.Right); column++)
        {
            for (var row = RowAt(label.Bottom); row <= RowAt(label.Y); row++)
            {
                own += RegionAt(column, row) == region ? 1 : 0;
                all++;
            }
        }

        return own >= _leastOwnShare * all;
    }

    private sealed record Look(string Name, string Fill, string Ink, TextStyle TextAbove);

    private sealed record Layout(PlotArea Area, List<(PointPx Middle, TextBlock Text)> Labels, List<(string, TextStyle)> Unnamed);
}
