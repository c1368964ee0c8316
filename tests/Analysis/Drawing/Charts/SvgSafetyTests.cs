using System.Xml.Linq;
using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>User text never becomes markup, and never makes a file unreadable.</summary>
[Sampled]
public sealed class SvgSafetyTests
{
    private static readonly string[] _elements = ["svg", "title", "desc", "style", "pattern", "path", "rect", "g", "text"];

    /// <summary>Not theory data, because its serialisation cannot hold unpaired surrogates.</summary>
    private static readonly string[] _hostile =
    [
        "<script>alert(1)</script>",
        "</text><script>alert(1)</script>",
        "</style></svg><svg onload='alert(1)'>",
        "]]>",
        "<![CDATA[x]]>",
        "<!-- -- --><!DOCTYPE x [<!ENTITY a 'b'>]>&a;",
        "\" onmouseover=\"alert(1)",
        "a\0b\u0001c\u001b[31md\u007f\u0085e",
        "high \ud800 low \udc00 end \udbff",
        "\ufffe\uffff\U0001ffff",
        "line\nbreak\r\ttab\u2028sep",
        "\u202eright to left\u2066\u200f",
        "&lt;b&gt; &amp; &#60;",
    ];

    private static readonly int _plainCount = Drawn.Parse(Draw("plain")).Elements().Count(IsCounted);

    [Fact]
    public void Hostile_text_is_escaped_everywhere() => Assert.All(_hostile, text => Assert.True(IsHarmless(text)));

    [Fact]
    public void Random_text_is_escaped_everywhere()
    {
        Gen<char> characters = Gen.OneOf(
            Gen.Elements([.. "<>&\"']![-/= \t\n\0\u001b\ud800\udc00\ufffe\u202e"]), Gen.Choose(0, 0xffff).Select(code => (char)code));
        var sample = Seeds.Fixed.WithMaxTest(TestSample.Size(small: 40, full: 200));
        Check.One(sample, Prop.ForAll(characters.ArrayOf().ToArbitrary(), text => IsHarmless(new string(text))));
    }

    [Fact]
    public void Ordinary_text_is_preserved()
    {
        XElement svg = Drawn.Parse(Draw("R&D <night> \"sweep\" 10 µs – Straße 夜 🌒"));
        Assert.Contains(
            svg.Elements(), element => element.Name.LocalName == "text" && element.Value == "R&D <night> \"sweep\" 10 µs – Straße 夜 🌒");
    }

    [Fact]
    public void Very_long_text_is_truncated()
    {
        string svg = Draw(new string('x', 1_000_000));
        Assert.InRange(Encoding.UTF8.GetByteCount(svg), 1, 400_000);
        Assert.Contains("…", svg, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("Regions")]
    [InlineData("a\"><script>")]
    public void An_empty_or_unsafe_figure_name_is_rejected(string name)
    {
        Assert.Throws<ArgumentException>(() => Drawn.Alone(SampleMap.WithText("title", name)));
    }

    [Fact]
    public void A_figure_has_alt_text_a_dark_theme_and_no_external_references()
    {
        XElement svg = Drawn.Parse(Draw("title"));
        Assert.Equal("img", (string?)svg.Attribute("role"));
        string[] labels = ((string)svg.Attribute("aria-labelledby")!).Split(' ');
        XElement[] named = [.. labels.Select(id => svg.Elements().Single(element => (string?)element.Attribute("id") == id))];
        Assert.Equal(["title", "desc"], named.Select(element => element.Name.LocalName));
        Assert.Equal("title", named[0].Value);
        MessageAssert.InOrder(named[1].Value, "title (0 to 1) and title (0 to 1)", "catches up");
        string style = svg.Elements().Single(element => element.Name.LocalName == "style").Value;
        Assert.Contains("@media screen and (prefers-color-scheme:dark)", style, StringComparison.Ordinal);
        Assert.DoesNotContain("http", style, StringComparison.Ordinal);
        Assert.DoesNotContain("@import", style, StringComparison.Ordinal);
        Assert.DoesNotContain(svg.DescendantsAndSelf().Attributes(), attribute => attribute.Name.LocalName is "href" or "src");
    }

    private static bool IsHarmless(string text)
    {
        XElement svg = Drawn.Parse(Draw(text));
        bool elementsKnown = svg.DescendantsAndSelf().All(element => _elements.Contains(element.Name.LocalName));
        bool noHandlers = !svg.DescendantsAndSelf().Attributes()
            .Any(attribute => attribute.Name.LocalName.StartsWith("on", StringComparison.OrdinalIgnoreCase));
        return elementsKnown && noHandlers && svg.Elements().Count(IsCounted) == _plainCount;
    }

    /// <summary>Elements whose number does not depend on how many lines a text takes.</summary>
    private static bool IsCounted(XElement element) => element.Name.LocalName is not "text";

    private static string Draw(string text) => Drawn.Alone(SampleMap.WithText(text));
}
