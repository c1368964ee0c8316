namespace WalSweep.Analysis.Charts;

/// <summary>
/// The surface that a picture draws on. A style is a CSS class of <see cref="Theme"/>, which defines the colours for light, dark and
/// print. The canvas escapes all text.
/// </summary>
internal interface ICanvas
{
    /// <summary>Begins a group of shapes, such as a panel.</summary>
    /// <param name="style">Its style.</param>
    /// <param name="versions">
    /// The versions shown, by their names in rows, separated by spaces; null for none. A page hides the group if the reader hides one
    /// of them.
    /// </param>
    void BeginGroup(string style, string? versions = null);

    /// <summary>Ends the innermost group.</summary>
    void EndGroup();

    /// <summary>A filled rectangle, with a tooltip.</summary>
    void Rectangle(BoxPx box, string style, string? tooltip = null);

    /// <summary>A line through points.</summary>
    void Line(ReadOnlySpan<PointPx> points, string style);

    /// <summary>Fills each cell, by column and row. Shades have no styles, so it takes colours such as #rrggbb, or null for none.</summary>
    void Cells(PlotArea area, Func<int, int, string?> colourOf);

    /// <summary>Fills and strokes closed lines, of which holes run the other way round.</summary>
    void Region(IEnumerable<List<PointPx>> outlines, string style);

    /// <summary>A centred text whose baseline runs along a unit vector.</summary>
    void TextAlong(PointPx at, PointPx direction, string text, string style);

    /// <summary>A filled polygon.</summary>
    void Area(ReadOnlySpan<PointPx> points, string style);

    /// <summary>Attaches hover texts to the cells in a box. Call it last, because anything drawn on top would catch the pointer.</summary>
    void Grid(BoxPx box, CellGrid grid);

    /// <summary>A text with its baseline at a point. Turned text reads upwards.</summary>
    void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false);

    void Outline(BoxPx box, string style) => Line([.. box.Corners, new(box.X, box.Y)], style);

    void LevelLine(double left, double right, double y, string style) => Line([new(left, y), new(right, y)], style);

    void UprightLine(double x, double top, double bottom, string style) => Line([new(x, top), new(x, bottom)], style);
}

/// <summary>Which part of a text sits at its position.</summary>
internal enum Anchor : byte
{
    Start,

    Middle,

    End,
}
