using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Pages;

internal static class SectionWriter
{
    internal static XElement Write(ReportSection section)
    {
        var heading = Html.Of("h2", section.Heading, ("id", $"{section.Id}-heading"));
        XElement?[] shown =
        [
            .. section.Paragraphs.Select(paragraph => Html.Of("p", paragraph)),
            .. section.Figures.Select(FigureOf),
            .. section.Tables.Where(table => !table.IsFileOnly).Select(TableWriter.Write),
            .. section.Remarks.Select(remark => Html.Of("p", remark, ("class", "remarks"))),
        ];
        var guide = section.Guide.Count == 0 ? null : Html.Of("ul", section.Guide.Select(line => Html.Of("li", line)));
        var commands = CommandsOf(section);
        XElement[] files = [.. section.Tables.Where(table => table.IsFileOnly).Select(LinkTo)];
        XElement? FoldedGuide() => Fold("How to read this", [guide]);
        object?[] content = section.Display switch
        {
            SectionDisplay.InDeck or SectionDisplay.AsLead =>
                [heading, SlideOf(section), Fold("Caveats, numbers and commands", [.. shown, guide, commands, .. files])],
            SectionDisplay.AsAnswer => [heading, shown, FoldedGuide(), Fold("Commands", [commands]), files],
            _ => [Html.Of("details", ("class", "section"), Html.Of("summary", heading), shown, FoldedGuide(), commands, files)],
        };
        var style = section.Display switch { SectionDisplay.InDeck => "slide", SectionDisplay.AsLead => "slide lead", _ => null };
        return Html.Of("section", [("id", section.Id), ("class", style), ("aria-labelledby", $"{section.Id}-heading"), .. content]);
    }

    private static XElement?[] SlideOf(ReportSection section) =>
    [
        section.Picture is { } picture ? FigureOf(picture) : TableOf((WordTable)section.Slide!.Picture),
        Html.Of("p", section.Slide!.Line, ("class", "line")),
        section.Hint.Length == 0 ? null : Html.Of("p", section.Hint, ("class", "hint")),
    ];

    private static XElement TableOf(WordTable table)
    {
        var headings = table.Headings.Select(heading => Html.Of("th", heading, ("scope", "col")));
        static XElement RowOf(string[] row) =>
            Html.Of("tr", Html.Of("th", row[0], ("scope", "row")), row.Skip(1).Select(cell => Html.Of("td", cell)));
        return Html.Of(
            "table", ("class", "words"), table.Headings.Length == 0 ? null : Html.Of("thead", Html.Of("tr", headings)),
            Html.Of("tbody", table.Rows.Select(RowOf)));
    }

    private static XElement? Fold(string summary, XElement?[] content) =>
        Array.TrueForAll(content, part => part is null) ? null : Html.Of("details", Html.Of("summary", summary), content);

    private static XElement? CommandsOf(ReportSection section) => section.Commands.Count == 0 ? null : Html.Of(
        "dl", section.Commands.SelectMany(one => new[] { Html.Of("dt", one.Purpose), Html.Of("dd", Html.Of("code", one.Line)) }));

    private static XElement LinkTo(ReportTable table) =>
        Html.Of("p", ("class", "files"), $"{table.Caption}:", new XText(" "), Html.Of("a", table.FileName, ("href", table.FileName)));

    private static XElement CaptionOf(ReportFigure figure) =>
        Html.Of("figcaption", ("class", "files"), Html.Of("a", figure.FileName, ("class", "files"), ("href", figure.FileName)));

    /// <summary>Both layouts have the same hover texts, so the page has those once.</summary>
    private static XElement FigureOf(ReportFigure figure)
    {
        var drawn = InParallel.Map(figure.Shapes, SvgWriter.ForPage);
        var grids = drawn[0].Grids;
        XElement[] layouts =
            [Html.Of("div", ("class", "wide"), Html.Svg(drawn[0].Svg)), Html.Of("div", ("class", "narrow"), Html.Svg(drawn[1].Svg))];
        if (figure.Pointer is { } pointer)
        {
            layouts = [Html.Of("div", ("class", "pointed"), layouts, Html.Data("points", json => pointer.WriteTo(json)))];
        }

        var cells = grids.Count == 0 ? null : Html.Data("cells", json => new CellNotesWriter().Write(grids, json));
        return Html.Of("figure", layouts, cells, CaptionOf(figure));
    }
}
