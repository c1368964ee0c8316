using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>A figure of a page.</summary>
/// <param name="Wide">The layout for desktops.</param>
/// <param name="Narrow">The layout for phones, with the same grids in the same order; null to use the wide one.</param>
internal sealed record ReportFigure(IFigure Wide, IFigure? Narrow = null)
{
    /// <summary>The figure as a file.</summary>
    internal IFigure File { get; init; } = Wide;

    /// <summary>What the page shows where the reader points at a map of one cluster.</summary>
    internal JsonObject? Pointer { get; init; }

    internal string FileName => Wide.Name + SvgWriter.Extension;

    internal IEnumerable<IFigure> Shapes => Narrow is null ? [Wide] : [Wide, Narrow];

    internal static ReportFigure Of(Func<FigureShape, IFigure> inShape) => new(inShape(FigureShape.Wide), inShape(FigureShape.Narrow));
}
