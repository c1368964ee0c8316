using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>A figure of a page, which has it in two layouts. <c>File</c> is the figure as a file.</summary>
internal sealed record ReportFigure(Figure File)
{
    /// <summary>The layout for desktops.</summary>
    internal Figure Wide { get; init; } = File;

    /// <summary>What the page shows where the reader points at a map of one cluster.</summary>
    internal JsonObject? Pointer { get; init; }

    internal string FileName => Wide.Name + SvgWriter.Extension;

    internal Figure[] Shapes => [Wide, Wide.Narrow()];
}
