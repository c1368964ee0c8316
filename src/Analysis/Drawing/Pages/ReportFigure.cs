using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>A figure of a page.</summary>
/// <param name="Wide">The layout for desktops, which is also a file.</param>
/// <param name="Narrow">The layout for phones, with the same grids in the same order; null to use the wide one.</param>
internal sealed record ReportFigure(IFigure Wide, IFigure? Narrow = null)
{
    /// <summary>What to see in it, if its title does not say it all.</summary>
    internal string Caption { get; init; } = "";

    /// <summary>What the page shows where the reader points at a map of one cluster.</summary>
    internal JsonObject? Pointer { get; init; }

    internal string FileName => Wide.Name + SvgWriter.Extension;

    internal IEnumerable<IFigure> Shapes => Narrow is null ? [Wide] : [Wide, Narrow];

    internal static ReportFigure Of(Func<FigureShape, IFigure> inShape) => new(inShape(FigureShape.Wide), inShape(FigureShape.Narrow));
}
