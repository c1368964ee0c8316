namespace WalSweep.Analysis.Charts;

/// <summary>Places panels of one size in rows, with room for their axes.</summary>
internal sealed record PanelRows(int Count, int Columns, double TopPx, double WidthPx)
{
    /// <summary>The room for the vertical axis of the first panel of a row.</summary>
    internal double LeftPx { get; init; } = 66;

    internal double RightPx { get; init; } = Figure.MarginPx;

    internal double GapPx { get; init; } = 32;

    /// <summary>The room above each panel, for its heading.</summary>
    internal double AbovePx { get; init; } = 10;

    internal double PlotHeightPx { get; init; } = 240;

    /// <summary>The room below each panel, for its horizontal axis.</summary>
    internal double BelowPx { get; init; } = 52;

    internal double PlotWidthPx => Math.Floor((WidthPx - LeftPx - RightPx - ((Columns - 1) * GapPx)) / Columns);

    internal double BottomPx => TopPx + ((Count + Columns - 1) / Columns * RowHeightPx);

    internal BoxPx this[int panel] => new(
        LeftPx + (panel % Columns * (PlotWidthPx + GapPx)), TopPx + (panel / Columns * RowHeightPx) + AbovePx, PlotWidthPx, PlotHeightPx);

    private double RowHeightPx => AbovePx + PlotHeightPx + BelowPx;
}
