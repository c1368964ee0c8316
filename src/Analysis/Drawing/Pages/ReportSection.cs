using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>A section of a page. Its content appears in the order of the members.</summary>
/// <param name="Id">Its unique anchor: lower-case letters, digits, hyphens.</param>
/// <param name="Heading">Its heading.</param>
internal sealed record ReportSection(string Id, string Heading)
{
    public string Id { get; } = PlainName.Require(Id, "A section's name");

    /// <summary>What every reader needs, shown below the heading.</summary>
    public IReadOnlyList<string> Paragraphs { get; init; } = [];

    /// <summary>Definitions and methods, a sentence or two each, folded under "How to read this".</summary>
    public IReadOnlyList<string> Guide { get; init; } = [];

    /// <summary>Why the section is empty, and which sweep would fill it; null if it has data.</summary>
    public MissingData? Missing { get; init; }

    public IReadOnlyList<ReportFigure> Figures { get; init; } = [];

    public IReadOnlyList<ReportTable> Tables { get; init; } = [];

    /// <summary>What the pictures and tables leave out or assume, shown below them.</summary>
    internal IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>Null unless it has a slide. The page then shows that, and folds the rest of the section below it.</summary>
    internal DeckSlide? Slide { get; init; }

    /// <summary>Whether the deck leaves its slide out. The page still shows it like the others.</summary>
    internal bool IsOfPageOnly { get; init; }

    /// <summary>The slide's picture on the page. Null if that is a table.</summary>
    internal ReportFigure? Picture { get; private init; }

    /// <summary>What the reader can do with the picture; empty for nothing.</summary>
    internal string Hint { get; init; } = "";

    internal IEnumerable<ReportFigure> AllFigures => Picture is null ? Figures : Figures.Prepend(Picture);

    /// <summary>The configs that its commands name. They are written beside the page.</summary>
    internal IReadOnlyList<ReportConfig> Configs { get; init; } = [];

    /// <summary>The files that this report cannot write. Those of an earlier report stay.</summary>
    internal IReadOnlyList<string> KeptFiles { get; init; } = [];

    internal SectionDisplay Display { get; init; }

    public IReadOnlyList<ReportCommand> Commands { get; init; } = [];

    internal static ReportSection Of(string id, DeckSlide slide) => Of(id, slide, slide.Figure);

    /// <summary>For a page whose figure shows more than the slide has room for.</summary>
    internal static ReportSection Of(string id, DeckSlide slide, Figure figure) => new(id, slide.Title)
    {
        Display = SectionDisplay.InDeck,
        Slide = slide,
        Picture = slide.Picture is WordTable ? null : new(figure) { Wide = figure with { HasWords = false } },
    };
}

internal enum SectionDisplay
{
    /// <summary>At the end, and only its heading until the reader opens it.</summary>
    Folded,

    /// <summary>All of it, before the deck.</summary>
    AsAnswer,

    /// <summary>Its slide, after the answer.</summary>
    InDeck,

    /// <summary>Its slide, between the headline and the answer.</summary>
    AsLead,
}

/// <summary>What a sweep lacks for a section.</summary>
/// <param name="Lack">The open question, or what is missing as a sentence without a full stop.</param>
/// <param name="Config">A shipped config that has it, such as regions.</param>
internal sealed record MissingData(string Lack, string Config)
{
    /// <summary><see cref="Lack"/> with a full stop, unless it is a question.</summary>
    internal string Question => Lack.EndsWith('?') ? Lack : $"{Lack}.";
}

/// <summary>A sweep that the report ran itself, as a file from which users can run it again.</summary>
internal sealed record ReportConfig(string FileName, SweepConfig Sweep)
{
    /// <summary>Null if all its protocols are another program's. Those are left out: walsweep could not run them.</summary>
    internal static ReportConfig? Of(string name, SweepConfig sweep) =>
        sweep.Protocols.Where(version => version.IsBuiltIn).ToList() is [_, ..] builtIn ? new($"{name}.json", sweep.With(builtIn)) : null;
}

/// <summary>A command that can be typed.</summary>
/// <param name="Purpose">What it is good for, in a few words.</param>
/// <param name="Line">The command.</param>
internal sealed record ReportCommand(string Purpose, string Line);
