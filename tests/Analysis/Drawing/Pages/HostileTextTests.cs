using System.Text.Json;
using System.Xml.Linq;
using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Text from a config or a file never becomes markup, style or script, anywhere in a page.</summary>
[Sampled]
public sealed class HostileTextTests
{
    /// <summary>Not theory data, because its serialisation cannot hold unpaired surrogates.</summary>
    private static readonly string[] _hostile =
    [
        "<script>alert(1)</script>",
        "</script><script>alert(1)</script>",
        "</SCRIPT ><img src=x onerror=alert(1)>",
        "</title></style></svg><svg onload='alert(1)'>",
        "<!-- <script>",
        "--><!DOCTYPE x [<!ENTITY a 'b'>]>&a;",
        "]]><![CDATA[x",
        "\" onmouseover=\"alert(1)",
        "' onfocus='alert(1)' autofocus='",
        "javascript:alert(1)",
        "a\0b\u0001c\u001b[31md\u007f\u0085e",
        "high \ud800 low \udc00 end \udbff",
        "\ufffe\uffff\U0001ffff",
        "line\nbreak\r\ttab\u2028sep\u2029",
        "\u202eright to left\u2066\u200f",
        "&lt;b&gt; &amp; &#60; &#x3c;",
        "{{7*7}} ${7*7} `",
    ];

    private static readonly string _plainShape = ShapeOf(SamplePages.Parse(Write("plain")));

    private static readonly string[] _ownContent = [.. Own(Write("plain"))];

    [Fact]
    public void Hostile_text_is_escaped_everywhere() => Assert.All(_hostile, text => Assert.True(IsHarmless(text)));

    [Fact]
    public void Random_text_is_escaped_everywhere()
    {
        Gen<char> characters = Gen.OneOf(
            Gen.Elements([.. "<>&\"'`/=!-[]{}$ \t\n\0\u001b\ud800\udc00\ufffe\u202e"]), Gen.Choose(0, 0xffff).Select(code => (char)code));
        Check.One(Seeds.Fixed.WithMaxTest(60), Prop.ForAll(characters.ArrayOf().ToArbitrary(), text => IsHarmless(new string(text))));
    }

    [Fact]
    public void Ordinary_text_is_preserved()
    {
        const string Text = "R&D <night> \"sweep\" 10 µs – Straße 夜 🌒 'quoted'";
        XElement page = SamplePages.Parse(Write(Text));
        Assert.Equal(Text, page.Named("h1").Single().Value);
        Assert.Equal(Text, page.Named("title").First().Value);
        Assert.Contains(page.Named("td"), cell => cell.Value == Text);
        Assert.Equal(Text, (string?)page.Named("div").Single(div => (string?)div.Attribute("role") == "region").Attribute("aria-label"));
        Assert.Equal(Text, Grid(Write(Text)).GetProperty("x").GetProperty("label").GetString());
    }

    [Fact]
    [Heavy]
    public void Very_long_text_is_truncated() => Assert.InRange(Write(new string('x', 3_000_000)).Length, 1, 700_000);

    [Theory]
    [InlineData("")]
    [InlineData("Maps")]
    [InlineData("../x")]
    [InlineData("a\" onclick=\"")]
    public void An_empty_or_unsafe_section_or_table_name_is_rejected(string name)
    {
        Assert.Throws<ArgumentException>(() => new ReportSection(name, "Heading"));
        Assert.Throws<ArgumentException>(() => new ReportTable(name, "Caption", [], []));
    }

    [Theory]
    [InlineData("a</script>")]
    [InlineData("a<!--")]
    public void A_script_that_would_end_its_element_is_refused(string content) =>
        Assert.Throws<ArgumentException>(() => Html.Own("script", content));

    private static bool IsHarmless(string text)
    {
        string html = Write(text);
        XElement page = SamplePages.Parse(html);
        bool noHandlers = !page.DescendantsAndSelf().Attributes()
            .Any(attribute => attribute.Name.LocalName.StartsWith("on", StringComparison.OrdinalIgnoreCase));
        bool linksAreOwn =
            page.Named("a").All(link => (string?)link.Attribute("href") is "#main" or "#section" or "table.csv" or "hostile.svg");
        return noHandlers && linksAreOwn && ShapeOf(page) == _plainShape && Own(html).SequenceEqual(_ownContent);
    }

    /// <summary>Every element but those whose number depends on how many lines a text takes in a picture.</summary>
    private static string ShapeOf(XElement page) =>
        string.Join(
            ' ', page.DescendantsAndSelf().Where(element => element.Name.LocalName != "text").Select(element => element.Name.LocalName));

    /// <summary>The page's styles and executable scripts, which user text must never reach.</summary>
    private static IEnumerable<string> Own(string html) =>
        [.. SamplePages.ContentsOf(html, "style"), .. SamplePages.ContentsOf(html, "script").Where(script => !script.StartsWith('{'))];

    private static JsonElement Grid(string html) =>
        PageNotes.GridsOf(SamplePages.ContentsOf(html, "script").Single(script => script.StartsWith('{')))[0];

    /// <summary>
    /// Puts the text everywhere that a page accepts text. The note is one line, because each line of it becomes a paragraph.
    /// </summary>
    private static string Write(string text)
    {
        string line = text.ReplaceLineEndings(" ").Replace('\n', ' ');
        string note = line.Trim().Length == 0 ? "empty" : line;
        var section = new ReportSection("section", text)
        {
            Paragraphs = [text],
            Figures = [new ReportFigure(SampleMap.WithText(text))],
            Tables =
            [
                // The second row keeps the column on the page if the text is empty.
                new("table", text, [new(text, text, IsNumber: false), new("x", text)],
                    [new([new(text, text), new(text, text)], text), new([new(text, text), new("1", "1")], text)]),
            ],
            Commands = [new(text, text)],
        };
        return PageWriter.Write(
            new ReportPage(text, note, text, [text], [ProtocolVersion.V1, ProtocolVersion.V2], [section]) { Warning = text });
    }
}
