using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.Alternatives;

/// <summary>An answer to <c>--compare</c>, with or without a goal, for the terminal and for <c>comparison/</c>.</summary>
internal interface IComparison
{
    string Title { get; }

    /// <summary>A sentence on the scenarios behind the numbers.</summary>
    string Origin { get; }

    /// <summary>For people.</summary>
    EstimateTable Table { get; }

    ReportTable ForFile { get; }

    /// <summary>What follows the table on the terminal, a line each.</summary>
    List<string> Notes { get; }

    List<string> Warnings => [];

    IReadOnlyList<DefaultNotice> Defaults => [];

    /// <summary>The notes of the page, which has room for more.</summary>
    List<string> AllNotes { get; }

    /// <summary>What its picture shows, for a screen reader.</summary>
    string PictureText { get; }

    /// <summary>What a phone shows in place of the slide, which would be too small to read there.</summary>
    Figure OnPhones { get; }
}
