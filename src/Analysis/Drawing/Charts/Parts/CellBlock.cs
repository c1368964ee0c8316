namespace WalSweep.Analysis.Charts;

/// <summary>The blocks that cover all cells of one style.</summary>
internal sealed record StyledBlocks(string Style, List<CellBlock> Blocks);

/// <summary>A rectangle of cells that look alike, given by its lower left cell and size. Merging cells keeps figures small.</summary>
internal readonly record struct CellBlock(int Column, int Row, int Columns, int Rows)
{
    /// <summary>Covers the cells of each style with blocks, skipping those whose style is null.</summary>
    internal static IEnumerable<StyledBlocks> Of(PlotArea area, Func<int, int, string?> styleOf)
    {
        var styles = new Dictionary<string, List<CellBlock>>(StringComparer.Ordinal);
        for (var y = 0; y < area.Y.CellCount; y++)
        {
            for (int x = 0, length; x < area.X.CellCount; x += length)
            {
                var style = styleOf(x, y);
                length = 1;
                while (x + length < area.X.CellCount && styleOf(x + length, y) == style)
                {
                    length++;
                }

                if (style is not null)
                {
                    styles.TryAdd(style, []);
                    new CellBlock(x, y, length, 1).AddTo(styles[style]);
                }
            }
        }

        return styles.Keys.Order(StringComparer.Ordinal).Select(style => new StyledBlocks(style, styles[style]));
    }

    internal BoxPx BoxIn(PlotArea area)
    {
        var top = area.CellBox(Column, Row + Rows - 1, Columns);
        return top with { Height = Rows * top.Height };
    }

    /// <summary>Adds this run of cells, or extends the block right below it if that spans the same columns.</summary>
    private void AddTo(List<CellBlock> blocks)
    {
        var run = this;
        var below = blocks.FindLastIndex(block =>
            (block.Column, block.Columns, block.Row + block.Rows) == (run.Column, run.Columns, run.Row));
        if (below < 0)
        {
            blocks.Add(run);
        }
        else
        {
            blocks[below] = blocks[below] with { Rows = blocks[below].Rows + 1 };
        }
    }
}
