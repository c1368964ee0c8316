using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A map of coloured cells over the axes of <c>Texts</c>, with named regions so that nothing depends on colour alone. A cell without
/// scenarios has no look.
/// </summary>
internal sealed record CellMap(string Versions, MapCaption Caption, CellGrid Texts, CellLook?[,] Looks)
{
    /// <summary>Above this many cells, a figure drops tooltips and merges equal neighbours to keep the file small.</summary>
    private const int _mostCellsWithTooltips = 1500;

    private const double _mostPlotHeightPx = 261;

    internal IReadOnlyList<ReferenceCurve> Curves { get; init; } = [];

    internal BoundaryBand? Band { get; init; }

    internal BoundaryComparison? Compared { get; init; }

    /// <summary>Places the maps. Long captions, such as those of ablations, need wider panels.</summary>
    internal static PanelRows Place(IReadOnlyList<MapCaption> captions, Axis y, double topPx, double widthPx, bool isNarrow)
    {
        var labelsPx = Ticks.Choose(y, _mostPlotHeightPx, Theme.NoteSizePx, isVertical: true)
            .Max(tick => DisplayText.WidthPx(tick.Label, Theme.NoteSizePx));
        PanelRows In(int columns) => new(captions.Count, columns, topPx, widthPx)
        {
            LeftPx = Math.Max(66, Math.Ceiling(34 + labelsPx)),
            AbovePx = MapCaption.HeightPx,
            BelowPx = 60,
            MostWidthPx = 400,
        };
        var rows = In(isNarrow ? 1 : Math.Min(3, captions.Count));
        rows = rows.Columns == 3 && !captions.All(caption => caption.Fits(rows.PlotWidthPx)) ? In(2) : rows;
        return rows with { PlotHeightPx = Math.Round(Math.Min(0.9 * rows.PlotWidthPx, _mostPlotHeightPx)) };
    }

    internal Panel PanelIn(PanelRows rows, int index)
    {
        var isFine = rows.Count * Texts.X.CellCount * Texts.Y.CellCount > _mostCellsWithTooltips;

        // Placing labels is slow, so it is done once, when the map is first drawn.
        MapLabels? labels = null;
        void DrawLabels(ICanvas canvas, PlotArea area)
        {
            var flags = CatchupLimitMarks.BoxesOf(Compared, area);
            labels ??= PlaceLabels(area, flags);
            labels.DrawUpright(canvas, flags);
        }

        return new Panel(new PlotArea(rows[index], Texts.X, Texts.Y))
        {
            Versions = Versions,
            HasYLabels = rows.BeginsRow(index),
            YTitlePx = rows.LeftPx - Figure.MarginPx - 2,
            Texts = Texts,
            Layers = [Caption.Draw, Cells((x, y) => Looks[x, y]?.Style, isFine ? null : Texts.Text), DrawMarks, DrawLabels],
        };
    }

    /// <summary>
    /// Draws a map's cells over hatching, which shows where the style is null. Without <paramref name="tooltipOf"/>, equal neighbours
    /// are merged. A page uses hover texts instead of tooltips.
    /// </summary>
    internal static Panel.Layer Cells(Func<int, int, string?> styleOf, Func<int, int, string>? tooltipOf) => (canvas, area) =>
    {
        var tooltips = canvas.TellsOfGrids ? null : tooltipOf;
        canvas.BeginGroup("cells");
        canvas.Rectangle(area.Box, Theme.NoDataStyle);
        foreach (var (style, blocks) in canvas.TellsOfGrids ? CellBlock.Of(area, styleOf) : [])
        {
            canvas.Blocks(area, blocks, style);
        }

        for (var y = area.Y.CellCount - 1; y >= 0 && !canvas.TellsOfGrids; y--)
        {
            for (int x = 0, length; x < area.X.CellCount; x += length)
            {
                var style = styleOf(x, y);
                length = 1;
                while (tooltips is null && x + length < area.X.CellCount && styleOf(x + length, y) == style)
                {
                    length++;
                }

                if (style is not null)
                {
                    canvas.Rectangle(area.CellBox(x, y, length), style, tooltips?.Invoke(x, y));
                }
            }
        }

        canvas.EndGroup();
    };

    internal static void FillHalf(ICanvas canvas, BoxPx box, string style) =>
        canvas.Area([new(box.X, box.Bottom), new(box.Right, box.Y), new(box.Right, box.Bottom)], style);

    private void DrawMarks(ICanvas canvas, PlotArea area)
    {
        foreach (var (x, y) in area.Cells)
        {
            Looks[x, y]?.Mark?.Invoke(canvas, area.CellBox(x, y));
        }

        foreach (var curve in Curves)
        {
            foreach (var part in area.Clip(curve.Points))
            {
                // In a page the cells' hover texts catch the pointer, so the guide explains the limits instead.
                canvas.Line([.. part], "halo");
                canvas.Line([.. part], Theme.CurveStyle(curve.Dashes), canvas.TellsOfGrids ? "" : curve.Meaning);
            }
        }

        CatchupLimitMarks.Draw(canvas, Band, Compared, area);
    }

    private MapLabels PlaceLabels(PlotArea area, BoxPx[] flags)
    {
        var labels = new MapLabels(area.Box);
        foreach (var (from, to) in CatchupLimitMarks.LinesOf(Band, area))
        {
            labels.Avoid([from, to], radiusPx: 1);
        }

        var curves = Curves.Select(curve => (curve.Label, Parts: area.Clip(curve.Points))).ToList();
        foreach (var part in curves.SelectMany(curve => curve.Parts))
        {
            labels.Avoid(Polyline.Simplified([.. part], 0.3), radiusPx: 1);
        }

        foreach (var (name, parts) in curves.Where(curve => curve.Label.Length > 0 && curve.Parts.Count > 0))
        {
            var others = curves.SelectMany(curve => curve.Parts).Except(parts);
            labels.NameCurve(name, [.. parts.SelectMany(part => Polyline.Spaced(part, 3))], others, flags);
        }

        labels.NameCells(area.X.CellCount, area.Y.CellCount, (x, y) => Looks[x, y]?.Name);
        return labels;
    }
}

/// <summary>The caption of a map: a heading such as "V2: 24 % caught up", and a bar of shares of <c>Total</c>.</summary>
internal sealed record MapCaption(string Heading, IReadOnlyList<(string Style, string Label, long Count)> Parts, long Total)
{
    internal const double HeightPx = 34;
    private const double _barHeightPx = 7;

    internal bool Fits(double plotWidthPx) => DisplayText.WidthPx(Heading, Theme.HeadlineSizePx * DisplayText.BoldFactor) <= plotWidthPx;

    internal void Draw(ICanvas canvas, PlotArea area)
    {
        var y = area.Box.Y - HeightPx + 14;
        canvas.Text(new PointPx(area.Box.X, y),
            string.Concat(DisplayText.Wrap(Heading, area.Box.Width, Theme.HeadlineSizePx * DisplayText.BoldFactor, 1)), "headline");
        var bar = new BoxPx(area.Box.X, y + 7, area.Box.Width, _barHeightPx);
        var left = bar.X;
        canvas.BeginGroup("cells");
        foreach (var (style, label, count) in Parts.Where(part => part.Count > 0))
        {
            // In a page, the tables have the numbers.
            var width = bar.Width * count / Total;
            canvas.Rectangle(bar with { X = left, Width = width }, style,
                canvas.TellsOfGrids ? null : $"{NumberText.Count(count)} of {NumberText.Count(Total)} {label}");
            left += width;
        }

        canvas.EndGroup();
        canvas.Outline(bar, "frame");
    }
}
