using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>A version's outcomes. <c>Harms</c> has a share for each heading of the picture; the first is "never recovers".</summary>
internal sealed record OutcomeBar(string Label, double NoRebuild, List<double> Harms);

/// <summary>A bar for each version, in three parts. <c>Heading</c> names the first. Shares stand on both sides of the bar.</summary>
internal sealed record OutcomeBars(string Heading, List<string> HarmHeadings, List<OutcomeBar> Bars) : IPicture
{
    private const double _headingPx = 2 * DeckStyles.LinePx, _insetPx = 6, _thinnestPx = 1.5;

    public string Description => string.Join("; ", Bars.Select(Describe)) + ".";

    public double Draw(ICanvas canvas, Room room)
    {
        var box = room.Box(_headingPx + (BarRows.PageRowPx * Bars.Count));
        var rows = new BarRows(Bars.ConvertAll(bar => bar.Label), box with { Y = box.Y + _headingPx, Height = box.Height - _headingPx });
        var columnsPx = HarmHeadings.Select((_, column) => ColumnPx(column)).ToList();
        var sharesPx = BarRows.GapPx + Bars.Max(bar => DeckStyles.Strong.WidthPx(NumberText.Percent(bar.NoRebuild)));
        var outcomesPx = box.Right - rows.LeftPx - columnsPx.Sum();
        rows.DrawLabels(canvas);
        DrawOutcomeHeadings(canvas, new(rows.LeftPx, box.Y, outcomesPx, _headingPx));
        foreach (var (row, bar) in Bars.Index())
        {
            DrawBar(canvas, bar, rows.Part(row, sharesPx, outcomesPx - sharesPx));
        }

        foreach (var (column, heading) in HarmHeadings.Index())
        {
            var leftPx = rows.LeftPx + outcomesPx + columnsPx[..column].Sum() + BarRows.GapPx;
            new TextBlock(heading.Split(' '), DeckStyles.HarmText).Draw(canvas, leftPx, box.Y);
            foreach (var (row, share) in Bars.Select(bar => bar.Harms[column]).Index())
            {
                var style = share > 0 ? DeckStyles.HarmText : DeckStyles.GoodText;
                style.Draw(canvas, new(leftPx, rows.MiddleOf(row)), TextOf(share));
            }
        }

        return box.Bottom;
    }

    private static string TextOf(double share) => share == 0 ? "none" : NumberText.RarePercent(share);

    /// <summary>Above a short bar, the two names need a line each.</summary>
    private void DrawOutcomeHeadings(ICanvas canvas, BoxPx box)
    {
        var lowerPx = box.Bottom - (DeckStyles.LinePx / 2);
        var fitsOneLine = DeckStyles.Strong.WidthPx($"{Heading} rebuilds") < box.Width;
        DeckStyles.BlueText.Draw(canvas, new(box.X, lowerPx), Heading);
        var rebuildsAt = new PointPx(box.Right - _insetPx, fitsOneLine ? lowerPx : lowerPx - DeckStyles.LinePx);
        DeckStyles.SandText.Draw(canvas, rebuildsAt, "rebuilds", Anchor.End);
    }

    private static void DrawBar(ICanvas canvas, OutcomeBar bar, BoxPx whole)
    {
        var strandedPx = bar.Harms[0] > 0 ? Math.Max(_thinnestPx, bar.Harms[0] * whole.Width) : 0;
        canvas.Rectangle(whole, DeckStyles.Rebuilds);
        canvas.Rectangle(whole with { Width = bar.NoRebuild * whole.Width }, DeckStyles.CatchesUp);
        canvas.Rectangle(whole with { X = whole.Right - strandedPx, Width = strandedPx }, DeckStyles.Harm);
        DeckStyles.BlueText.Draw(canvas, new(whole.X - BarRows.GapPx, whole.Middle.Y), NumberText.Percent(bar.NoRebuild), Anchor.End);
    }

    private double ColumnPx(int column)
    {
        var texts = Bars.Select(bar => TextOf(bar.Harms[column])).Concat(HarmHeadings[column].Split(' '));
        return BarRows.GapPx + texts.Max(text => DeckStyles.Strong.WidthPx(text));
    }

    private string Describe(OutcomeBar bar)
    {
        var harms = HarmHeadings.Zip(bar.Harms, (heading, share) => $"{heading} {TextOf(share)}");
        return $"{bar.Label}: {Heading} {NumberText.Percent(bar.NoRebuild)}, {string.Join(", ", harms)}";
    }
}
