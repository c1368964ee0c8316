using System.Text.Json.Nodes;

namespace WalSweep.Analysis.Pages;

/// <summary>A report as a page. Texts may come from configs; they are escaped when the page is written.</summary>
/// <param name="Title">The question that the sweep asks, and the title of the browser's tab.</param>
/// <param name="Note">What the sweep's author adds; each line is a paragraph; may be empty.</param>
/// <param name="Origin">One line on the data: scenarios, versions, seed.</param>
/// <param name="Opening">Remarks on <see cref="Finding"/> and its numbers, a sentence each.</param>
/// <param name="Versions">The versions that the reader can switch on and off.</param>
/// <param name="Sections">What follows, in order.</param>
internal sealed record ReportPage(
    string Title,
    string Note,
    string Origin,
    IReadOnlyList<string> Opening,
    IReadOnlyList<ProtocolVersion> Versions,
    IReadOnlyList<ReportSection> Sections)
{
    /// <summary>The answer in a sentence or two, which is the page's heading; null to use the title instead.</summary>
    public string? Finding { get; init; }

    /// <summary>The part of <see cref="Opening"/> that a terminal prints with the answer.</summary>
    internal IReadOnlyList<string> Cautions { get; init; } = [];

    /// <summary>What <see cref="Numbers"/> says on safety, for readers who do not get that table.</summary>
    internal IReadOnlyList<string> SafetyInWords { get; init; } = [];

    /// <summary>Warnings about the config, shown below the numbers.</summary>
    internal IReadOnlyList<string> Advice { get; init; } = [];

    /// <summary>The key numbers; null if none. This table has no file.</summary>
    public ReportTable? Numbers { get; init; }

    /// <summary>What to do, shown below the numbers: a text, and its command unless that is empty.</summary>
    internal IReadOnlyList<ReportCommand> Recommendations { get; init; } = [];

    /// <summary>The content of verdict.json; null for a page without a verdict.</summary>
    internal JsonObject? Verdict { get; init; }

    /// <summary>A warning at the top, such as that the sweep is unfinished; null if none.</summary>
    public string? Warning { get; init; }
}
