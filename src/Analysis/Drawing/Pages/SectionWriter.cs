using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Pages;

internal static class SectionWriter
{
    internal static XElement Write(ReportSection section)
    {
        ReportFigure[] figures = [.. section.Figures.Where(figure => section.Shows(figure) && !figure.IsLead)];
        var drawn = Draw([.. figures, .. section.Verdicts.Select(verdict => verdict.Chart)]);
        var tables = section.Tables.Where(section.Shows).ToLookup(table => table.IsFolded, TableWriter.Write);
        var heading = Html.Of("h2", section.Heading, ("id", $"{section.Id}-heading"));
        var isFolded = section.Display == SectionDisplay.Folded;
        XElement[] remarks = [.. section.Remarks.Select(remark => Html.Of("p", remark, ("class", "remarks")))];
        XElement?[] content =
        [
            .. section.Paragraphs.Select(paragraph => Html.Of("p", paragraph)),
            section.Missing is null ? null : Html.Of("p", section.Missing.Sentence, ("class", "missing")),
            .. figures.Select(figure => FigureOf(figure, drawn, Caption(figure))),
            .. tables[false],
            .. remarks.Take(section.OpenRemarkCount),
            .. section.Verdicts.Select(one => FigureOf(one.Chart, drawn, Html.Of("figcaption", one.Text, ("class", "verdict")))),
            section.Guide.Count == 0 ? null : Fold("How to read this", [Html.Of("ul", section.Guide.Select(line => Html.Of("li", line)))]),
            Fold("Evidence", [.. remarks.Skip(section.OpenRemarkCount)]),
            Fold("Tables", [.. tables[true]]),
            Commands(section),
        ];
        return Html.Of(
            "section", ("id", section.Id), ("aria-labelledby", $"{section.Id}-heading"),
            isFolded ? Html.Of("details", ("class", "section"), Html.Of("summary", heading), content) : heading,
            isFolded ? null : content);
    }

    /// <summary>The figure below the headline.</summary>
    internal static XElement Lead(ReportFigure figure) => FigureOf(figure, Draw([figure]), Caption(figure));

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
        return section.FoldsCommands ? Fold("Commands", [list]) : list;
    }

    private static XElement Caption(ReportFigure figure)
    {
        var file = figure.Wide.Name + SvgWriter.Extension;
        return Html.Of("figcaption", ("class", "files"), Html.Of("a", file, ("href", file)));
    }

    private static Dictionary<IFigure, Drawing> Draw(ReportFigure[] figures)
    {
        IFigure[] shapes = [.. figures.SelectMany(figure => figure.InPage)];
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

    private static XElement FigureOf(ReportFigure figure, Dictionary<IFigure, Drawing> drawn, XElement caption)
    {
        var grids = drawn[figure.Wide].Grids;
        if (figure.Narrow is not null && drawn[figure.Narrow].Grids.Count != grids.Count)
        {
            throw new InvalidOperationException($"Figure {figure.Wide.Name}: expected {grids.Count} grids in its layout for phones.");
        }

        XElement[] Layouts(ReportFigure shown) => shown.Narrow is null
            ? [Layout("only", shown.Wide)]
            : [Layout("wide", shown.Wide), Layout("narrow", shown.Narrow)];
        XElement Layout(string style, IFigure shape) => Html.Of("div", ("class", style), Html.Svg(drawn[shape].Svg));
        XElement[] Switched(FigureViews views) =>
        [
            Html.Of("div", ("class", "switches"), ("hidden", ""), views.Switches.Select(ButtonsOf)),
            .. views.Others.Prepend(figure).Select((view, index) => Html.Of(
                "div", ("data-view", string.Join('|', views.Switches.Select(one => one.Positions[index].Label))),
                ("hidden", index == 0 ? null : ""), Layouts(view))),
            Html.Data("points", json => views.Pointer.WriteTo(json)),
        ];
        return Html.Of(
            "figure",
            figure.Views is null ? Layouts(figure) : Switched(figure.Views),
            grids.Count == 0 ? null : Html.Data("cells", json => new CellNotesWriter().Write(grids, json)),
            caption);
    }

    /// <summary>A button for each position of a switch. The first view's button is selected.</summary>
    private static XElement ButtonsOf(FigureSwitch figureSwitch)
    {
        List<Position> positions = [];
        foreach (var (label, order) in figureSwitch.Positions)
        {
            positions.Add(new(label, order));
        }

        var choices = positions.Distinct().OrderBy(at => at.Order).Select(at => new PageChoice(at.Label, at.Label, at == positions[0]));
        return PageWriter.Choices(figureSwitch.Label, "radio", figureSwitch.Label, choices);
    }

    private sealed record Position(string Label, double Order);

    /// <summary>A figure's SVG and hover texts.</summary>
    private sealed record Drawing(string Svg, IReadOnlyList<CellGrid> Grids);
}
