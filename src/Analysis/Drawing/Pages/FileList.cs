using System.Xml.Linq;
using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Pages;

/// <summary>The links to the figures and tables that a page does not show, under the headings of their sections.</summary>
internal static class FileList
{
    internal const string Id = "more-files";

    private const string _heading = "More figures and tables";

    /// <summary>Null if the page shows everything.</summary>
    internal static XElement? Write(IReadOnlyList<ReportSection> sections)
    {
        List<XElement> groups = [.. sections.Select(Group).OfType<XElement>()];
        var fold = Html.Of("details", ("class", "section"), Html.Of("summary", Html.Of("h2", _heading)), Html.Of("ul", groups));
        return groups.Count == 0 ? null : Html.Of("section", ("id", Id), ("aria-label", _heading), fold);
    }

    private static XElement? Group(ReportSection section)
    {
        var figures = section.Figures.Where(figure => !section.Shows(figure)).Select(figure => figure.Wide);
        var tables = section.Tables.Where(table => !table.IsOfPageOnly && !section.Shows(table));

        // A section on the page names its configs in its commands.
        var configs = section.Display == SectionDisplay.FilesOnly ? section.Configs : [];
        List<XElement> links =
        [
            .. figures.Select(figure => Link(figure.Title, figure.Name + SvgWriter.Extension)),
            .. tables.Select(table => Link(table.Caption, table.FileName)),
            .. configs.Select(config => Link("The config of these trials, for walsweep run", config.FileName)),
        ];
        return links.Count == 0 ? null : Html.Of("li", Html.Of("strong", section.Heading), Html.Of("ul", links));
    }

    private static XElement Link(string content, string file) =>
        Html.Of("li", $"{content}:", new XText(" "), Html.Of("a", file, ("href", file)));
}
