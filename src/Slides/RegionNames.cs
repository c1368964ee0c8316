using ScottPlot;
using SkiaSharp;

namespace WalSweep.Slides;

/// <summary>Writes the names of outcomes into their areas, each where it has the most room, so that nothing depends on colour alone.</summary>
internal static class RegionNames
{
    private const float _stepPx = 1.15f * SlideTheme.TextSizePx;

    private static readonly SlideText _text = new(SlideTheme.TextSizePx, true, SlideTheme.Skia(SlideTheme.Ink)) { HaloPx = 8 };

    /// <summary>Draws them. An outcome without room for its name has none; the legend has it.</summary>
    /// <param name="canvas">Takes them.</param>
    /// <param name="area">The map.</param>
    /// <param name="looks">The looks of its cells.</param>
    internal static void Draw(SKCanvas canvas, PixelRect area, OutcomeLook?[,] looks)
    {
        foreach (var fate in Fates.All)
        {
            var name = Fates.Label(fate);
            string[][] shapes = [[name], .. name.IndexOf(' ', StringComparison.Ordinal) is var space && space > 0 ? [[name[..space], name[(space + 1)..]]] : Array.Empty<string[]>()];
            foreach (var lines in shapes)
            {
                var (widthPx, heightPx) = (lines.Max(_text.WidthPx) + 24, (lines.Length * _stepPx) + 12);
                if (Place(looks, new OutcomeLook(fate, null), widthPx / area.Width, heightPx / area.Height) is { } place)
                {
                    var middle = new SKPoint(area.Left + (place.X * area.Width), area.Bottom - (place.Y * area.Height));
                    foreach (var (index, line) in lines.Index())
                    {
                        _text.Draw(canvas, line, middle.X - (_text.WidthPx(line) / 2), middle.Y - (lines.Length * _stepPx / 2) + (index * _stepPx) + (0.84f * SlideTheme.TextSizePx));
                    }

                    break;
                }
            }
        }
    }

    /// <summary>The middle of the widest place for a box of a certain size, in parts of the map; of several the one nearest to the middle; null if it fits nowhere.</summary>
    private static SKPoint? Place(OutcomeLook?[,] looks, OutcomeLook look, float width, float height)
    {
        var (columns, rows) = (looks.GetLength(0), looks.GetLength(1));
        var (wide, high) = ((int)Math.Ceiling(width * columns), (int)Math.Ceiling(height * rows));
        var best = (Room: -1, FromMiddle: 0f);
        SKPoint? place = null;
        for (var x = 0; x + wide <= columns; x++)
        {
            for (var y = 0; y + high <= rows; y++)
            {
                // How far the box can grow on all sides at once. Less than at the best place so far is of no interest.
                var least = Math.Max(0, best.Room);
                var room = least - 1;
                while (IsFilled(looks, look, x - room - 1, y - room - 1, wide + (2 * (room + 1)), high + (2 * (room + 1))))
                {
                    room++;
                }

                var middle = new SKPoint((x + (wide / 2f)) / columns, (y + (high / 2f)) / rows);
                var fromMiddle = -SKPoint.Distance(middle, new SKPoint(0.5f, 0.5f));
                if (room >= least && (room, fromMiddle).CompareTo(best) > 0)
                {
                    (best, place) = ((room, fromMiddle), middle);
                }
            }
        }

        return place;
    }

    private static bool IsFilled(OutcomeLook?[,] looks, OutcomeLook look, int left, int bottom, int wide, int high)
    {
        if (left < 0 || bottom < 0 || left + wide > looks.GetLength(0) || bottom + high > looks.GetLength(1))
        {
            return false;
        }

        for (var x = left; x < left + wide; x++)
        {
            for (var y = bottom; y < bottom + high; y++)
            {
                if (looks[x, y] != look)
                {
                    return false;
                }
            }
        }

        return true;
    }
}
