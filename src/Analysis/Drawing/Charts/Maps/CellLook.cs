using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>A cell's colour, region name and mark. A mixed cell has the better of its two outcomes in <c>Style</c>.</summary>
internal sealed record CellLook(string Style, string? Name = null, Action<ICanvas, BoxPx>? Mark = null)
{
    internal const string Mixed = "mixed";

    /// <summary>With fewer scenarios, the shares are too uncertain for a shade or for "mixed".</summary>
    internal const int FewScenarios = 10;

    /// <summary>The share not recovered, for a <see cref="StrandedSquare"/>; 0 if the cell has that outcome's colour.</summary>
    internal double StrandedShare { get; init; }

    /// <summary>
    /// The look of a cell; null without scenarios. If chance may decide which of two outcomes leads, the cell has both
    /// colours, at the shade of their mean share. So neighbours that differ by chance look alike.
    /// </summary>
    internal static CellLook? Of(OutcomeCounts cell)
    {
        if (cell.Total == 0)
        {
            return null;
        }

        var dominant = cell.Dominant;
        CellLook Coloured(OutcomeKind kind, int strength) => new(Theme.OutcomeStyle(kind, strength), OutcomeKinds.Label(kind))
        {
            StrandedShare = kind == OutcomeKind.NotRecovered ? 0 : (double)cell.NotRecovered / cell.Total,
        };
        if (cell.Total < FewScenarios)
        {
            return Coloured(dominant, 0);
        }

        if (cell.Contender is not { } contender)
        {
            return Coloured(dominant, Theme.ShadeOf(cell[dominant], cell.Total));
        }

        var shade = Theme.ShadeOf(cell[dominant] + cell[contender], 2 * cell.Total);
        var (first, second) = dominant < contender ? (dominant, contender) : (contender, dominant);
        var other = Theme.OutcomeStyle(second, shade);
        return Coloured(first, shade) with { Name = Mixed, Mark = (canvas, box) => FillHalf(canvas, box, other) };
    }

    internal static void FillHalf(ICanvas canvas, BoxPx box, string style) =>
        canvas.Area([new(box.X, box.Bottom), new(box.Right, box.Y), new(box.Right, box.Bottom)], style);
}
