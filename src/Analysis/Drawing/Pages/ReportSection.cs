using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Pages;

/// <summary>A section of a page. Its content appears in the order of the members.</summary>
/// <param name="Id">Its unique anchor: lower-case letters, digits, hyphens.</param>
/// <param name="Heading">Its heading.</param>
internal sealed record ReportSection(string Id, string Heading)
{
    /// <summary>Its anchor.</summary>
    public string Id { get; } = PlainName.Require(Id, "A section's name");

    /// <summary>What every reader needs, shown below the heading.</summary>
    public IReadOnlyList<string> Paragraphs { get; init; } = [];

    /// <summary>Definitions and methods, a sentence or two each, folded under "How to read this".</summary>
    public IReadOnlyList<string> Guide { get; init; } = [];

    /// <summary>Why the section is empty, and which sweep would fill it; null if it has data.</summary>
    public MissingData? Missing { get; init; }

    /// <summary>Pictures.</summary>
    public IReadOnlyList<ReportFigure> Figures { get; init; } = [];

    /// <summary>Figures that are blank, or are about hidden versions. The page omits them, but scripts expect their files.</summary>
    internal IReadOnlyList<ReportFigure> OffPage { get; init; } = [];

    /// <summary>The figures that get a file. If a name occurs both on and off the page, the page's figure wins.</summary>
    internal IEnumerable<ReportFigure> FigureFiles =>
        Figures.Concat(OffPage.ExceptBy(Figures.Select(figure => figure.Wide.Name), figure => figure.Wide.Name));

    /// <summary>Tables.</summary>
    public IReadOnlyList<ReportTable> Tables { get; init; } = [];

    /// <summary>What the pictures and tables leave out or assume, shown below them.</summary>
    internal IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>How many of the remarks are in sight. The others are folded under "Evidence".</summary>
    internal int OpenRemarkCount { get; init; } = int.MaxValue;

    /// <summary>Charts with their findings below them. These charts have no files.</summary>
    internal IReadOnlyList<ReportVerdict> Verdicts { get; init; } = [];

    /// <summary>The configs that its commands name. They are written beside the page.</summary>
    internal IReadOnlyList<ReportConfig> Configs { get; init; } = [];

    /// <summary>The files that this report cannot write. Those of an earlier report stay.</summary>
    internal IReadOnlyList<string> KeptFiles { get; init; } = [];

    internal SectionDisplay Display { get; init; }

    /// <summary>Whether its commands have a fold of their own.</summary>
    internal bool FoldsCommands { get; init; }

    /// <summary>Commands to type.</summary>
    public IReadOnlyList<ReportCommand> Commands { get; init; } = [];

    /// <summary>The layouts that the page draws.</summary>
    internal IEnumerable<IFigure> ShownShapes =>
        Figures.Where(Shows).Concat(Verdicts.Select(verdict => verdict.Chart)).SelectMany(figure => figure.InPage);

    internal bool Shows(ReportFigure figure) => Display != SectionDisplay.FilesOnly && !figure.IsFolded;

    internal bool Shows(ReportTable table) =>
        Display != SectionDisplay.FilesOnly && !table.IsFileOnly && (table.IsOfPageOnly || !table.IsFolded);
}

/// <summary>How much of a section the page shows.</summary>
internal enum SectionDisplay
{
    Open,

    /// <summary>All of it, between the first table and the recommendations.</summary>
    BelowNumbers,

    /// <summary>Only its heading, until the reader opens it.</summary>
    Folded,

    /// <summary>Only the links to its files, in the <see cref="FileList"/>.</summary>
    FilesOnly,
}

/// <summary>What a sweep lacks for a section.</summary>
/// <param name="Lack">The open question, or what is missing as a sentence without a full stop.</param>
/// <param name="Config">A shipped config that has it, such as configs/regions.json.</param>
internal sealed record MissingData(string Lack, string Config)
{
    /// <summary><see cref="Lack"/> with a full stop, unless it is a question.</summary>
    internal string Question => Lack.EndsWith('?') ? Lack : $"{Lack}.";

    /// <summary>The text shown in place of the missing data.</summary>
    public string Sentence => $"{Question} A sweep of {Config} has it: walsweep run {Config}";
}

/// <summary>A sweep that the report ran itself, as a file from which users can run it again.</summary>
internal sealed record ReportConfig(string FileName, SweepConfig Sweep)
{
    /// <summary>Null if all its protocols are another program's. Those are left out: walsweep could not run them.</summary>
    internal static ReportConfig? Of(string name, SweepConfig sweep) =>
        sweep.Protocols.Where(version => version.IsBuiltIn).ToList() is [_, ..] builtIn ? new($"{name}.json", sweep.With(builtIn)) : null;
}

/// <summary>A chart, and what to see in it.</summary>
internal sealed record ReportVerdict(ReportFigure Chart, string Text);

/// <summary>A command that can be typed.</summary>
/// <param name="Purpose">What it is good for, in a few words.</param>
/// <param name="Line">The command.</param>
internal sealed record ReportCommand(string Purpose, string Line);
