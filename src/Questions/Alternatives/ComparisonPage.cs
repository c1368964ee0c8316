using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.Alternatives;

/// <summary>Writes a comparison as one self-contained page: the table, its notes and the slide.</summary>
internal static class ComparisonPage
{
    public const string FileName = "index.html", PngName = $"{ValueComparison.Name}.png", SvgName = $"{ValueComparison.Name}.svg";

    private const string _policy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

    private const string _ownRules = """
        main .scroll{margin-bottom:1rem}
        thead>tr>*{max-width:none}
        img{width:100%;margin-bottom:.75rem;border:1px solid var(--line)}
        img.narrow{width:calc(100% + 1.5rem);border:0}
        figcaption a{margin-left:1rem}
        /* These columns are off a phone's screen, where a wrapped text would only leave gaps between the rows. */
        @media screen and (max-width:45rem){td:nth-child(n+5){white-space:nowrap}}
        """;

    /// <summary><paramref name="slideSvg"/> is null without a slide.</summary>
    public static string Write(IComparison comparison, byte[]? slideSvg)
    {
        var title = comparison.Title;
        var head = Html.Of(
            "head",
            Html.Of("meta", ("charset", "utf-8")),
            Html.Of("meta", ("http-equiv", "Content-Security-Policy"), ("content", _policy)),
            Html.Of("meta", ("name", "viewport"), ("content", "width=device-width, initial-scale=1")),
            Html.Of("title", title),
            Html.Own("style", PageWriter.Read("page.css") + _ownRules),
            Html.Own("style", PageWriter.Read("page-dark.css"), ("media", "screen and (prefers-color-scheme:dark)")));
        var main = Html.Of(
            "main",
            Html.Of("h1", title, ("dir", "auto")),
            comparison.Defaults.Select(notice => Html.Of("p", notice.OnPage, ("class", "warning"))),
            TableWriter.Write(comparison.Table.ToReport(ValueComparison.Name, comparison.Origin)),
            comparison.AllNotes.Select(note => Html.Of("p", note)),
            comparison.Warnings.Select(warning => Html.Of("p", warning, ("class", "warning"))),
            slideSvg is null ? null : Html.Of("h2", "As a slide"),
            slideSvg is null ? null : FigureOf(slideSvg, comparison));
        return Html.Write(Html.Of("html", ("lang", "en"), head, Html.Of("body", main)));
    }

    private static XElement FigureOf(byte[] slideSvg, IComparison comparison)
    {
        static XElement Link(string file) => Html.Of("a", file, ("href", file));

        // Html.Of would cut so long a text.
        XElement Image(byte[] svg, string layout) => Html.Of(
            "img", new XAttribute("src", $"data:image/svg+xml;base64,{Convert.ToBase64String(svg)}"), ("alt", comparison.PictureText),
            ("class", layout));
        XElement[] images = [Image(slideSvg, "wide"), Image(SvgWriter.ToBytes(comparison.OnPhones), "narrow")];
        return Html.Of("figure", images, Html.Of("figcaption", ("class", "files"), Link(PngName), Link(SvgName)));
    }
}
