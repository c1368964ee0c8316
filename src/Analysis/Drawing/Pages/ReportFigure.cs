using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>A figure of a page, which is also a file.</summary>
/// <param name="Wide">The layout for desktops.</param>
/// <param name="Narrow">The layout for phones, with the same grids in the same order; null to use the wide one.</param>
internal sealed record ReportFigure(IFigure Wide, IFigure? Narrow = null)
{
    /// <summary>Whether it is a detail. The page only links to its file.</summary>
    public bool IsFolded { get; init; }

    /// <summary>Whether the page shows it below the headline instead of in its section.</summary>
    internal bool IsLead { get; init; }

    /// <summary>What the reader can switch to in its place; null for nothing.</summary>
    internal FigureViews? Views { get; init; }

    /// <summary>The layouts in the page.</summary>
    internal IEnumerable<IFigure> InPage => [.. Shapes, .. Views?.Others.SelectMany(view => view.Shapes) ?? []];

    /// <summary>A figure in both its shapes.</summary>
    /// <param name="inShape">Lays it out.</param>
    public static ReportFigure Of(Func<FigureShape, IFigure> inShape) => new(inShape(FigureShape.Wide), inShape(FigureShape.Narrow));

    /// <summary>The wide layout, and the narrow one if there is one.</summary>
    public IEnumerable<IFigure> Shapes => Narrow is null ? [Wide] : [Wide, Narrow];
}

/// <summary>Other views of a figure, which have no files, and the data for the pointer in all views.</summary>
internal sealed record FigureViews(IReadOnlyList<ReportFigure> Others, IReadOnlyList<FigureSwitch> Switches, JsonObject Pointer);

/// <summary>A switch, with its position in each view. The figure itself is the first view.</summary>
internal sealed record FigureSwitch(string Label, IReadOnlyList<(string Label, double Order)> Positions);
