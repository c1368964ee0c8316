namespace WalSweep.Analysis.Charts;

/// <summary>Places horizontal bars below each other, with their labels on the left.</summary>
internal sealed class BarRows(IReadOnlyList<string> labels, BoxPx box)
{
    internal const double GapPx = 8, PageRowPx = 44;

    private const double _mostLabelShare = 0.33, _thickness = 0.62, _mostRowPx = 60;
    private const int _usualLabelLines = 2;

    private readonly double _labelPx = Math.Min(_mostLabelShare * box.Width, labels.Max(label => DeckStyles.Plain.WidthPx(label)));

    internal double LeftPx => box.X + _labelPx + GapPx;

    private double RowPx => Math.Min(Math.Max(_mostRowPx, RowPxFor(labels, box.Width)), box.Height / labels.Count);

    /// <summary>The height of a row that shows every label in full.</summary>
    internal static double RowPxFor(IEnumerable<string> labels, double widthPx) =>
        Math.Max(PageRowPx, GapPx + labels.Max(label => DeckStyles.Plain.Wrap(label, _mostLabelShare * widthPx).HeightPx));

    internal double MiddleOf(int row) => box.Y + (RowPx * (row + 0.5));

    /// <summary>A part of a row's bar, measured from the bar's start.</summary>
    internal BoxPx Part(int row, double fromPx, double widthPx) =>
        new(LeftPx + fromPx, MiddleOf(row) - (_thickness * RowPx / 2), widthPx, _thickness * RowPx);

    internal void DrawLabels(ICanvas canvas)
    {
        foreach (var (row, label) in labels.Index())
        {
            LinesOf(label).Draw(canvas, new(LeftPx - GapPx, MiddleOf(row)), Anchor.End);
        }
    }

    /// <summary>A label that is too tall for its row loses its middle, because its end often tells it from the others.</summary>
    private TextBlock LinesOf(string label)
    {
        var text = DeckStyles.Plain.Wrap(label, _labelPx, mostLines: int.MaxValue);
        var fits = text.Lines.Count <= _usualLabelLines || text.HeightPx <= RowPx;
        return fits ? text : text with { Lines = [text.Lines[0], $"…{text.Lines[^1]}"] };
    }
}
