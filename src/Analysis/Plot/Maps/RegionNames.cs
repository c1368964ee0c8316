namespace WalSweep.Analysis.Charts;

/// <summary>
/// Writes the name of each region into the largest free space in it. A region without enough space gets no name; the
/// legend has its colour.
/// </summary>
/// <param name="nameOf">The name of a cell by column and row; null if it has none.</param>
/// <param name="area">The map.</param>
/// <param name="curves">The curves and labels on the map.</param>
internal sealed class RegionNames(Func<int, int, string?> nameOf, PlotArea area, MapCurves curves)
{
    private readonly List<Label> _labels = [];
    private readonly BoxPx _firstCell = area.CellBox(0, 0);

    /// <summary>The names of all cells, row by row. The search looks at each many times.</summary>
    private readonly string?[] _names = [.. Enumerable.Range(0, area.X.CellCount * area.Y.CellCount).Select(cell => nameOf(cell % area.X.CellCount, cell / area.X.CellCount))];

    /// <summary>Finds room for names. The first have the first choice.</summary>
    internal RegionNames Place(IEnumerable<string> names)
    {
        foreach (var name in names.Where(name => _names.Contains(name)))
        {
            // Try one line, two lines, and a line for each word.
            string[][] forms = [[name], name.Split(' ', 2), name.Split(' ')];
            _ = Array.Exists(forms, lines => TryPlace(name, lines));
        }

        return this;
    }

    internal void Draw(ICanvas canvas)
    {
        foreach (var (lines, box) in _labels)
        {
            foreach (var (index, line) in lines.Index())
            {
                var at = new PointPx(box.Middle.X, box.Y + ((index + 1) * MapCurves.LabelStepPx) - 3);
                canvas.Text(at, line, curves.MeetFlag(box) ? $"region {Theme.CoveringStyle}" : "region", Anchor.Middle);
            }
        }
    }

    private bool TryPlace(string name, string[] lines)
    {
        var width = lines.Max(line => DisplayText.WidthPx(line, Theme.LabelSizePx * DisplayText.BoldFactor));
        var height = lines.Length * MapCurves.LabelStepPx;
        if ((RoomiestBox(name, width, height, cellsApart: 1) ?? RoomiestBox(name, width, height, cellsApart: 0.25)) is not BoxPx box)
        {
            return false;
        }

        _labels.Add(new Label(lines, box));
        return true;
    }

    /// <summary>The position with the most free space around it, among the centres of cells or a finer grid.</summary>
    private BoxPx? RoomiestBox(string name, double width, double height, double cellsApart)
    {
        BoxPx? best = null;
        var bestGrowth = -1;
        var (first, columns, rows) = (_firstCell, area.X.CellCount, area.Y.CellCount);
        for (double y = 0; y + 0.5 < rows; y += cellsApart)
        {
            for (double x = 0; x + 0.5 < columns; x += cellsApart)
            {
                // The cell under the middle of the box rules out most positions.
                if (_names[((int)(y + 0.5) * columns) + (int)(x + 0.5)] != name)
                {
                    continue;
                }

                var box = new BoxPx(first.X + (x * first.Width) + ((first.Width - width) / 2), first.Y - (y * first.Height) + ((first.Height - height) / 2), width, height);
                while (IsFree(box.Grown(4 * (bestGrowth + 1)), name))
                {
                    bestGrowth++;
                    best = box;
                }
            }
        }

        return best;
    }

    private bool IsFree(BoxPx box, string name)
    {
        var cell = _firstCell;
        var (left, right) = ((int)Math.Floor((box.X - area.Box.X) / cell.Width), (int)Math.Ceiling((box.Right - area.Box.X) / cell.Width) - 1);
        var (low, high) = ((int)Math.Floor((area.Box.Bottom - box.Bottom) / cell.Height), (int)Math.Ceiling((area.Box.Bottom - box.Y) / cell.Height) - 1);
        if (left < 0 || low < 0 || right >= area.X.CellCount || high >= area.Y.CellCount)
        {
            return false;
        }

        for (var y = low; y <= high; y++)
        {
            for (var x = left; x <= right; x++)
            {
                if (_names[(y * area.X.CellCount) + x] != name)
                {
                    return false;
                }
            }
        }

        return !IsTaken(box) && !curves.Meet(box);
    }

    private bool IsTaken(BoxPx box) => _labels.Exists(other => other.Box.Overlaps(box));

    private sealed record Label(string[] Lines, BoxPx Box);
}
