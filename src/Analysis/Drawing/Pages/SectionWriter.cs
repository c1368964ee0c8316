using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Pages;

internal static class SectionWriter
{
    internal static XElement Write(ReportSection section)
    {
        var drawn = Draw([.. section.AllFigures]);
        var heading = Html.Of("h2", section.Heading, ("id", $"{section.Id}-heading"));
        XElement?[] shown =
        [
            .. section.Paragraphs.Select(paragraph => Html.Of("p", paragraph)),
            .. section.Figures.Select(figure => FigureOf(figure, drawn)),
            .. section.Tables.Where(table => !table.IsFileOnly).Select(TableWriter.Write),
            .. section.Remarks.Select(remark => Html.Of("p", remark, ("class", "remarks"))),
        ];
        var guide = section.Guide.Count == 0 ? null : Html.Of("ul", section.Guide.Select(line => Html.Of("li", line)));
        var commands = CommandsOf(section);
        XElement[] files = [.. section.Tables.Where(table => table.IsFileOnly).Select(LinkTo)];
        XElement? FoldedGuide() => Fold("How to read this", [guide]);
        object?[] content = section.Display switch
        {
            SectionDisplay.InDeck =>
                [heading, SlideOf(section, drawn), Fold("Caveats, numbers and commands", [.. shown, guide, commands, .. files])],
            SectionDisplay.AsAnswer => [heading, shown, FoldedGuide(), Fold("Commands", [commands]), files],
            _ => [Html.Of("details", ("class", "section"), Html.Of("summary", heading), shown, FoldedGuide(), commands, files)],
        };
        var style = section.Display == SectionDisplay.InDeck ? "slide" : null;
        return Html.Of("section", [("id", section.Id), ("class", style), ("aria-labelledby", $"{section.Id}-heading"), .. content]);
    }

    private static XElement?[] SlideOf(ReportSection section, Dictionary<IFigure, Drawing> drawn) =>
    [
        section.Picture is { } picture ? FigureOf(picture, drawn) : TableOf((WordTable)section.Slide!.Picture),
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

    private static Dictionary<IFigure, Drawing> Draw(IReadOnlyList<ReportFigure> figures)
    {
        IFigure[] shapes = [.. figures.SelectMany(figure => figure.Shapes)];
        var drawings = InParallel.Map(shapes, Draw);
        Dictionary<IFigure, Drawing> drawn = [];
        for (var index = 0; index < shapes.Length; index++)
        {
            drawn.Add(shapes[index], drawings[index]);
        }

        return drawn;
    }

    private static Drawing Draw(IFigure figure)
    {
        using var buffer = new MemoryStream();
        var grids = SvgWriter.WriteForPage(figure, buffer);
        return new Drawing(Encoding.UTF8.GetString(buffer.GetBuffer(), 0, (int)buffer.Length), grids);
    }

    private static XElement FigureOf(ReportFigure figure, Dictionary<IFigure, Drawing> drawn)
    {
        var grids = drawn[figure.Wide].Grids;
        if (figure.Narrow is not null && drawn[figure.Narrow].Grids.Count != grids.Count)
        {
            throw new InvalidOperationException($"Figure {figure.Wide.Name}: expected {grids.Count} grids in its layout for phones.");
        }

        XElement Layout(string style, IFigure shape) => Html.Of("div", ("class", style), Html.Svg(drawn[shape].Svg));
        XElement[] layouts = figure.Narrow is null
            ? [Layout("only", figure.Wide)]
            : [Layout("wide", figure.Wide), Layout("narrow", figure.Narrow)];
        if (figure.Pointer is { } pointer)
        {
            layouts = [Html.Of("div", ("class", "pointed"), layouts, Html.Data("points", json => pointer.WriteTo(json)))];
        }

        var cells = grids.Count == 0 ? null : Html.Data("cells", json => new CellNotesWriter().Write(grids, json));
        return Html.Of("figure", layouts, cells, CaptionOf(figure));
    }

    /// <summary>A figure's SVG and hover texts.</summary>
    private sealed record Drawing(string Svg, IReadOnlyList<CellGrid> Grids);
}
