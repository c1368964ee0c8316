using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace WalSweep.Analysis.Pages;

/// <summary>The links to the slides at the top of a page. They are added last, when it is known which slides could be written.</summary>
internal static partial class SlideLinks
{
    internal const string Deck = "review.pdf";

    /// <summary>The room that a page leaves for them.</summary>
    internal const int MostBytes = 2_500;

    private const string _header = "<header>";

    internal static string AddTo(string page, IReadOnlyList<string> files)
    {
        if (files.Count == 0)
        {
            return page;
        }

        List<XElement> pictures = [.. files.Except([Deck]).Select(file => Html.Of("li", Link(file)))];
        var links = Html.Of(
            "div", ("id", "slides"), Html.Of("span", "Slides:"),
            files.Contains(Deck) ? Link(Deck) : null,
            pictures.Count == 0 ? null : Html.Of("details", Html.Of("summary", "PNG files"), Html.Of("ul", pictures)));
        return page.Insert(page.IndexOf(_header, StringComparison.Ordinal) + _header.Length, links.ToString(SaveOptions.DisableFormatting));
    }

    internal static string RemoveFrom(string page) => Links().Replace(page, "");

    internal static bool Has(string page, string file) => Links().Match(page).Value.Contains($"\"{file}\"", StringComparison.Ordinal);

    private static XElement Link(string file) => Html.Of("a", file, ("href", file));

    [GeneratedRegex("""<div id="slides">.*?</div>""")]
    private static partial Regex Links();
}
