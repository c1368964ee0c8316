namespace WalSweep.Analysis.Charts;

/// <summary>Places horizontal bars below each other, with their labels on the left.</summary>
internal sealed class BarRows(IReadOnlyList<string> labels, BoxPx box)
{
    internal const double GapPx = 8, PageRowPx = 44;

    private const double _mostLabelShare = 0.33, _thickness = 0.62, _mostRowPx = 60;
    private const int _mostLabelLines = 2;

    private readonly double _labelPx = Math.Min(_mostLabelShare * box.Width, labels.Max(label => DeckStyles.Plain.WidthPx(label)));

    internal double LeftPx => box.X + _labelPx + GapPx;

    private double RowPx => Math.Min(_mostRowPx, box.Height / labels.Count);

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

    /// <summary>A label that is too long loses its middle, because its end often tells it from the others.</summary>
    private TextBlock LinesOf(string label)
    {
        var text = DeckStyles.Plain.Wrap(label, _labelPx, mostLines: int.MaxValue);
        return text.Lines.Count <= _mostLabelLines ? text : text with { Lines = [text.Lines[0], $"…{text.Lines[^1]}"] };
    }
}
