using System.Xml.Linq;

namespace WalSweep.Analysis.Pages;

/// <summary>Writes a table as HTML, with a link to its file if it has one. Columns without any value are left to the file.</summary>
internal static class TableWriter
{
    internal static XElement Write(ReportTable table)
    {
        table.RequireRectangle();
        var caption = table.IsOfPageOnly
            ? Html.Of("caption", table.Caption, ("class", "unseen"))
            : Html.Of("caption", Html.Of(
                "div", Html.Of("span", table.Caption), Html.Of("a", table.FileName, ("class", "files"), ("href", table.FileName))));
        bool HasValues(int column) => table.Rows.Count == 0 || table.Rows.Any(row => row.Cells[column].Text is not ("" or "–"));
        int[] shown = [.. table.ShownColumns().Where(column => column == 0 || HasValues(column))];
        var parts = table.IsTurned ? Turned(table, shown) : Upright(table, shown);
        if (table.IsStackedOnPhones)
        {
            LabelCells(head: parts[0], body: parts[1]);
        }

        return Html.Of(
            "div", ("class", "scroll"), ("tabindex", "0"), ("role", "region"), ("aria-label", table.Caption),
            Html.Of("table", ("class", table.IsStackedOnPhones ? "stacked" : null), caption, parts));
    }

    /// <summary>Gives each value its column's heading, which the style sheet shows beside it.</summary>
    private static void LabelCells(XElement head, XElement body)
    {
        List<XElement> headings = [.. head.Elements().Elements()];
        foreach (var row in body.Elements())
        {
            List<XElement> cells = [.. row.Elements()];
            for (var column = 1; column < Math.Min(cells.Count, headings.Count); column++)
            {
                cells[column].SetAttributeValue("data-label", headings[column].Value);
            }
        }
    }

    private static XElement[] Upright(ReportTable table, int[] shown)
    {
        XElement Cell(string element, int column, ReportCell cell, string? scope) => Html.Of(
            element, cell.Lines?.Select(Line) ?? (object)cell.Text, ("scope", scope),
            ("class", StyleOf(table.Columns[column], cell.IsBroken)), ("title", cell.IsBroken ? cell.Detail : null),
            ("data-versions", table.Columns[column].Version));
        return
        [
            Html.Of("thead", Html.Of("tr", shown.Select(column => Cell("th", column, new(table.Columns[column].Heading!, ""), "col")))),
            Html.Of("tbody", table.Rows.Select(row => Html.Of(
                "tr", ("data-versions", row.Version),
                shown.Select(column => Cell(column == 0 ? "th" : "td", column, row.Cells[column], column == 0 ? "row" : null))))),
        ];
    }

    private static XElement Line(string line) => Html.Of("div", line, ("class", $"indent{line.Length - line.TrimStart(' ').Length}"));

    private static XElement[] Turned(ReportTable table, int[] shown) =>
    [
        Html.Of("thead", Html.Of(
            "tr",
            Html.Of("td", table.Columns[0].Heading ?? ""),
            table.Rows.Select(row =>
                Html.Of("th", row.Cells[0].Text, ("scope", "col"), ("class", "number"), ("data-versions", row.Version))))),
        Html.Of(
            "tbody", shown.Where(index => index > 0).Select(index => Html.Of(
                "tr", ("class", table.Columns[index].BeginsGroup ? "group" : null), ("data-versions", table.Columns[index].Version),
                Html.Of("th", table.Columns[index].Heading, ("scope", "row")),
                table.Rows.Select(row => Value(row, row.Cells[index]))))),
    ];

    private static string? StyleOf(ReportColumn column, bool isBroken)
    {
        string?[] styles = [column.IsNumber ? "number" : null, column.BeginsGroup ? "group" : null, isBroken ? "broken" : null];
        var joined = string.Join(' ', styles.OfType<string>());
        return joined.Length > 0 ? joined : null;
    }

    /// <summary>A value of a turned table, with its hover text.</summary>
    private static XElement Value(ReportRow row, ReportCell cell) => Html.Of(
        "td", ("class", cell.IsBroken ? "number broken" : "number"), ("title", cell.Detail), ("data-versions", row.Version), cell.Text);
}
