using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Pages;

internal static class SectionWriter
{
    internal static XElement Write(ReportSection section)
    {
        var drawn = Draw(section.Figures);
        var style = section.Display == SectionDisplay.BelowHeadline ? "unseen" : null;
        var heading = Html.Of("h2", section.Heading, ("id", $"{section.Id}-heading"), ("class", style));
        var isFolded = section.Display == SectionDisplay.Folded;
        XElement[] remarks = [.. section.Remarks.Select(remark => Html.Of("p", remark, ("class", "remarks")))];
        XElement?[] content =
        [
            .. section.Paragraphs.Select(paragraph => Html.Of("p", paragraph)),
            .. section.Figures.Select(figure => FigureOf(figure, drawn)),
            .. section.Tables.Where(table => !table.IsFileOnly).Select(TableWriter.Write),
            .. remarks.Take(section.OpenRemarkCount),
            section.Guide.Count == 0 ? null : Fold("How to read this", [Html.Of("ul", section.Guide.Select(line => Html.Of("li", line)))]),
            Fold("Evidence", [.. remarks.Skip(section.OpenRemarkCount)]),
            Commands(section),
            .. section.Tables.Where(table => table.IsFileOnly).Select(LinkTo),
        ];
        return Html.Of(
            "section", ("id", section.Id), ("aria-labelledby", $"{section.Id}-heading"),
            isFolded ? Html.Of("details", ("class", "section"), Html.Of("summary", heading), content) : heading,
            isFolded ? null : content);
    }

    private static XElement? Fold(string summary, XElement[] content) =>
        content.Length == 0 ? null : Html.Of("details", Html.Of("summary", summary), content);

    private static XElement? Commands(ReportSection section)
    {
        if (section.Commands.Count == 0)
        {
            return null;
        }

        var list = Html.Of(
            "dl", section.Commands.SelectMany(one => new[] { Html.Of("dt", one.Purpose), Html.Of("dd", Html.Of("code", one.Line)) }));
        return section.Display == SectionDisplay.Folded ? list : Fold("Commands", [list]);
    }

    private static XElement LinkTo(ReportTable table) =>
        Html.Of("p", ("class", "files"), $"{table.Caption}:", new XText(" "), Html.Of("a", table.FileName, ("href", table.FileName)));

    private static XElement CaptionOf(ReportFigure figure)
    {
        var link = Html.Of("a", figure.FileName, ("class", "files"), ("href", figure.FileName));
        return figure.Caption.Length == 0
            ? Html.Of("figcaption", ("class", "files"), link)
            : Html.Of("figcaption", ("class", "verdict"), figure.Caption, new XText(" "), link);
    }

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
