using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>What a slide of the deck shows. <c>ReportSlides</c> draws each kind.</summary>
/// <param name="Name">Names its picture, such as <c>slide-steps.png</c>. Null if only the PDF has it.</param>
internal abstract record SlideContent(string? Name);

internal sealed record TableContent(string Title, string Origin, ReportTable Table, string Caption) : SlideContent(Name: null);

internal sealed record ChartsContent(BoundaryRow Row, string Origin) : SlideContent(Row.FigureName);
