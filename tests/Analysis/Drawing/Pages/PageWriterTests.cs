using System.Security.Cryptography;
using System.Text.Json;
using System.Xml.Linq;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>
/// The structure of a page. There is no golden page, because it would be long and change with every colour. The requirements are
/// checked here and in <see cref="BrowserTests"/>.
/// </summary>
public sealed class PageWriterTests
{
    private static readonly string _html = PageWriter.Write(SamplePages.Page());

    private static readonly XElement _page = SamplePages.Parse(_html);

    [Fact]
    public void The_same_report_gives_the_same_bytes_in_any_culture()
    {
        Assert.Equal(_html, PageWriter.Write(SamplePages.Page()));
        Assert.Equal(_html, SweepSummaryTests.In("tr-TR", () => PageWriter.Write(SamplePages.Page())));
        Assert.Equal(_html, SweepSummaryTests.In("ar-SA", () => PageWriter.Write(SamplePages.Page())));
    }

    [Fact]
    public void The_content_security_policy_allows_only_the_hashed_styles_and_script()
    {
        string policy = (string)_page.Named("meta").Single(meta => (string?)meta.Attribute("http-equiv") == "Content-Security-Policy")
            .Attribute("content")!;
        Dictionary<string, string[]> rules =
            policy.Split("; ").Select(rule => rule.Split(' ')).ToDictionary(words => words[0], words => words[1..]);
        Assert.Equal(["base-uri", "default-src", "form-action", "script-src", "style-src"], rules.Keys.Order());
        Assert.All(["base-uri", "default-src", "form-action"], name => Assert.Equal(["'none'"], rules[name]));
        Assert.Equal(SamplePages.ContentsOf(_html, "style").Select(Hash), rules["style-src"]);
        Assert.Equal([Hash(SamplePages.ContentsOf(_html, "script")[^1])], rules["script-src"]);
        Assert.Equal(2, SamplePages.ContentsOf(_html, "script").Length);
        Assert.DoesNotContain(
            _page.Descendants().Attributes(), attribute => attribute.Name.LocalName is "style" or "src" or "srcset" or "action");
    }

    [Fact]
    public void The_page_has_no_external_links_or_resources()
    {
        Assert.All(_page.Named("a"), link => Assert.Matches("^(#[a-z-]+|[a-z-]+\\.(svg|csv))$", (string)link.Attribute("href")!));
        Assert.All(SamplePages.ContentsOf(_html, "style"), style => Assert.DoesNotContain("@import", style, StringComparison.Ordinal));
        string[] addresses =
        [
            .. System.Text.RegularExpressions.Regex.Matches(_html, "(https?:)?//[a-z][^\"' <]*\\.[a-z]+[^\"' <]*")
                .Select(match => match.Value).Distinct(),
        ];
        Assert.Equal(["http://www.w3.org/2000/svg"], addresses);
    }

    [Fact]
    public void Ids_are_unique_and_every_reference_resolves()
    {
        string[] ids = [.. _page.Descendants().Attributes("id").Select(id => id.Value)];
        Assert.Equal(ids.Distinct(), ids);
        Assert.All(_page.Named("a").Select(link => (string)link.Attribute("href")!).Where(href => href[0] == '#'),
            href => Assert.Contains(href[1..], ids));
        Assert.All(_page.Descendants().Attributes("aria-labelledby").SelectMany(labels => labels.Value.Split(' ')),
            id => Assert.Contains(id, ids));
    }

    [Fact]
    public void Headings_are_in_order_and_the_language_is_declared()
    {
        Assert.Equal("en", (string?)_page.Attribute("lang"));
        Assert.Equal(["h1", "h2", "h2", "h2", "h2", "h2"], _page.Descendants()
            .Where(element => element.Name.LocalName is ['h', >= '1' and <= '6']).Select(heading => heading.Name.LocalName));
    }

    /// <summary>The question, the answer as the heading, its numbers, the findings, and what the author of the sweep adds.</summary>
    [Fact]
    public void The_page_opens_with_the_finding()
    {
        Assert.Equal("What was found.", _page.Named("h1").Single().Value);
        Assert.Equal(["Title"], _page.Named("header").Single().Named("p").Select(paragraph => paragraph.Value));
        XElement opening = _page.Named("div").Single(div => (string?)div.Attribute("class") == "opening");
        Assert.Equal(["First line.", "Second line."], opening.Named("p").Select(paragraph => paragraph.Value));
        MessageAssert.InOrder(Section(_page, "measures").Value, "One.", "Two.", "Three.");
        XElement cell = Table("Few").Named("tbody").Single().Named("td").Single();
        Assert.Equal(("24 %", "24 of 100"), (cell.Value.Trim(), (string?)cell.Attribute("title")));
        Assert.Empty(opening.Named("a"));
    }

    [Fact]
    public void Without_a_finding_the_title_is_the_heading()
    {
        XElement page = SamplePages.Parse(PageWriter.Write(SamplePages.Page() with { Finding = null, Numbers = null }));
        Assert.Equal("Title", page.Named("h1").Single().Value);
        Assert.Empty(page.Named("header").Single().Named("p"));
    }

    [Fact]
    public void The_answer_and_the_recommendations_come_before_the_measures()
    {
        var maps = SamplePages.Maps(10);
        var page = SamplePages.Page(10) with
        {
            Sections = [maps with { Display = SectionDisplay.AsAnswer }],
            Recommendations = [new("Build this.", "walsweep check"), new("Keep that.", "")],
        };
        var body = SamplePages.Parse(PageWriter.Write(page)).Named("body").Single();
        MessageAssert.InOrder(body.ToString(), "<h1", "<figure", "Build this.", "walsweep check", "Keep that.", "<table");
        Assert.Single(body.Named("code"));
    }

    [Fact]
    public void Guides_are_folded_and_the_numbers_behind_a_picture_are_a_link()
    {
        var page = SamplePages.Page(10);
        var numbers = page.Sections[1].Tables[0] with { IsFileOnly = true };
        var shown = SamplePages.Parse(PageWriter.Write(page with { Sections = [page.Sections[0] with { Tables = [numbers] }] }));
        var section = Section(shown, "maps");
        Assert.Equal("How to read them.", section.Named("details").Last().Named("li").Single().Value);
        Assert.Empty(section.Named("table"));
        Assert.Equal(["regions.svg", "upright.csv"], section.Named("a").Select(link => link.Value));
    }

    [Fact]
    public void Tables_have_row_and_column_headers_and_version_tags()
    {
        XElement upright = Table("Upright");
        Assert.Equal([("who", "col"), ("how many", "col"), ("a", "row"), ("b, c", "row")],
            upright.Named("th").Select(head => (head.Value, (string?)head.Attribute("scope"))));
        Assert.Equal(["1,000", "–"], upright.Named("td").Select(cell => cell.Value));
        Assert.Equal([null, "v1", null], upright.Named("tr").Select(row => (string?)row.Attribute("data-versions")));
        XElement turned = Table("Turned");
        Assert.Equal([("V1", "col", "v1"), ("V2", "col", "v2"), ("how many", "row", null)],
            turned.Named("th").Select(head => (head.Value, (string?)head.Attribute("scope"), (string?)head.Attribute("data-versions"))));
        Assert.Equal([("1", "v1"), ("2", "v2")],
            turned.Named("tbody").Single().Named("td").Select(cell => (cell.Value, (string?)cell.Attribute("data-versions"))));
    }

    /// <summary>Hiding a version must hide its heading and all its cells, even in a transposed table.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Every_cell_in_the_column_of_a_version_is_tagged_with_it(bool isTurned)
    {
        var table = new ReportTable(
            "causes", "Causes",
            [new("reason", "cause"), new("v1", "V1", Version: "v1"), new("v1_hidden", null, Version: "v1"), new(
                "v2", "V2", Version: "v2"), new("all", "all")], [Row("a"), Row("b")])
        { IsTurned = isTurned };
        XElement page = SamplePages.Parse(
            PageWriter.Write(SamplePages.Page() with { Sections = [new ReportSection("causes", "Causes") { Tables = [table] }] }));
        XElement shown = Section(page, "causes").Named("table").Single();
        var parts = isTurned
            ? shown.Named("tr").Select(row => (row.Elements().First().Value, (string?)row.Attribute("data-versions")))
            : shown.Named("tr").First().Elements().Select(head => (head.Value, (string?)head.Attribute("data-versions")));
        Assert.Equal([("cause", null), ("V1", "v1"), ("V2", "v2"), ("all", null)], parts);
        Assert.All(
            shown.Named("tbody").Single().Elements(),
            row => Assert.Equal(isTurned ? [null, null, null] : [null, "v1", "v2", null],
                row.Elements().Select(cell => (string?)cell.Attribute("data-versions"))));
        static ReportRow Row(string name) =>
            new([ReportCell.Of(name), ReportCell.Of("1"), ReportCell.Of("2"), ReportCell.Of("3"), ReportCell.Of("4")]);
    }

    [Fact]
    public void The_CSV_of_a_table_has_every_column_at_full_precision()
    {
        using var csv = new StringWriter();
        SamplePages.Page().Sections[1].Tables[0].WriteCsv(csv);
        Assert.Equal("who,count,hidden\na,1000,7\n\"b, c\",,8\n", csv.ToString());
    }

    [Fact]
    public void A_row_that_is_too_short_is_refused()
    {
        var table = new ReportTable("odd", "Odd", [new("a", "a"), new("b", "b")], [new([ReportCell.Of("1")])]);
        using var csv = new StringWriter();
        MessageAssert.InOrder(Assert.Throws<InvalidOperationException>(() => table.WriteCsv(csv)).Message, "odd", "2 cells", "1");
        ReportPage page = SamplePages.Page() with { Sections = [new ReportSection("odd", "Odd") { Tables = [table] }] };
        Assert.Throws<InvalidOperationException>(() => PageWriter.Write(page));
    }

    [Fact]
    public void Duplicate_section_figure_and_table_names_are_rejected()
    {
        ReportPage page = SamplePages.Page();
        Assert.Throws<ArgumentException>(() => PageWriter.Write(page with { Sections = [SamplePages.Lacking(), SamplePages.Lacking()] }));
        Assert.Throws<ArgumentException>(() => PageWriter.Write(
            page with { Sections = [.. page.Sections, new ReportSection("more", "More") { Figures = page.Sections[0].Figures }] }));
        Assert.Throws<ArgumentException>(() => PageWriter.Write(
            page with { Sections = [.. page.Sections, new ReportSection("more", "More") { Tables = page.Sections[1].Tables }] }));
    }

    [Fact]
    public void The_script_data_of_every_cell_matches_its_counts()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(400, 8, 6);
        JsonElement[] grids = PageNotes.GridsOf(SamplePages.ContentsOf(_html, "script")[0]);
        Assert.Equal(["V1"], grids.Select(grid => grid.GetProperty("name").GetString()));
        int filled = 0;
        for (int p = 0; p < grids.Length; p++)
        {
            JsonElement[] cells = [.. grids[p].GetProperty("cells").EnumerateArray()];
            Assert.Equal(8 * 6, cells.Length);
            Assert.Equal(9, grids[p].GetProperty("x").GetProperty("edges").GetArrayLength());
            for (int i = 0; i < cells.Length; i++)
            {
                OutcomeCounts counts = accumulator.Maps[0].Kinds.CellAt(p, i % 8, i / 8);
                Assert.Equal(counts.Total > 0, cells[i].ValueKind == JsonValueKind.Array);
                if (counts.Total > 0)
                {
                    filled++;
                    Assert.Equal(
                        [$"{counts.Total}", $"{counts.CaughtUp}", $"{counts.Rebuilt}", $"{counts.NotRecovered}", "", ""],
                        cells[i].EnumerateArray().Select(value => value.GetString()));
                }
            }
        }

        Assert.InRange(filled, 30, 8 * 6);
    }

    [Fact]
    public void Both_layouts_of_a_figure_share_one_copy_of_the_cell_data()
    {
        string[][] grids = [.. Figures().Select(svg => svg.Named("rect").Attributes("data-grid").Select(grid => grid.Value).ToArray())];
        Assert.Equal([["0"], ["0"]], grids);
    }

    private static XElement Section(XElement page, string id) => page.Named("section").Single(one => (string?)one.Attribute("id") == id);

    private static XElement Table(string caption) => _page.Named("table")
        .Single(table => table.Named("caption").Single() is var shown && (shown.Named("span").FirstOrDefault() ?? shown).Value == caption);

    private static IEnumerable<XElement> Figures() => _page.Named("figure").SelectMany(figure => figure.Named("svg"));

    private static string Hash(string content) => $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)))}'";
}
