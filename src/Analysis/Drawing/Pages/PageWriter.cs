using System.Security.Cryptography;
using System.Xml.Linq;
using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Pages;

/// <summary>
/// Writes a report as one self-contained HTML file. Equal pages give equal bytes. Figures are included in both layouts, which
/// share their hover texts; CSS shows one.
/// </summary>
internal static class PageWriter
{
    private static readonly string _script = Read("commands.js") + Read("page.js") + Read("cluster-map.js");

    /// <summary>Writes the page.</summary>
    /// <exception cref="ArgumentException">
    /// Two sections, or two figures, or two tables, have the same name; or a figure's is not made of lower-case letters, digits and
    /// hyphens.
    /// </exception>
    /// <exception cref="InvalidOperationException">A table has rows of different length.</exception>
    public static string Write(ReportPage page)
    {
        ArgumentNullException.ThrowIfNull(page);
        List<Figure> shapes = [.. page.Sections.SelectMany(section => section.AllFigures).SelectMany(figure => figure.Shapes)];
        RequireDistinct("sections", page.Sections.Select(section => section.Id));
        RequireDistinct("figures", shapes.Select(figure => figure.Name));
        RequireDistinct("tables", page.Sections.SelectMany(section => section.Tables).Select(table => table.Name));
        return Html.Write(Html.Of(
            "html", ("lang", "en"),
            Head(page.Title, shapes),
            Html.Of(
                "body",
                Html.Of("a", "To the content", ("class", "skip"), ("href", "#main")),
                Html.Of(
                    "header",
                    page.Finding is null ? null : Html.Of("p", page.Title, ("class", "title"), ("dir", "auto")),
                    Html.Of("h1", page.Finding ?? page.Title, ("dir", "auto")),
                    HasLead(page) ? null : Cautions(page),
                    page.Warning is null ? null : Html.Of("p", page.Warning, ("class", "warning"))),
                Content(page),
                Html.Of("div", ("id", "tip"), ("role", "tooltip"), ("hidden", "")),
                Html.Of("div", ("id", "said"), ("role", "status"), ("class", "unseen")),
                Html.Own("script", _script))));
    }

    /// <summary>
    /// The styles, and a content security policy that allows only these styles and the page's script, and no requests or forms. So
    /// config text that got past the escaping could do no harm.
    /// </summary>
    /// <remarks>The policy forbids style attributes. The script sets styles through the object model instead.</remarks>
    private static XElement Head(string title, List<Figure> figures)
    {
        static string Source(string content) => $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)))}'";

        // The light style also serves for print. The reader's system or the page's switch selects the dark one.
        var hatching = string.Concat(figures.Select(SvgWriter.PageRule));
        var light = $"{Read("page.css")}{Theme.Rules(isDark: false)}{hatching}";
        var dark = $"{Read("page-dark.css")}{Theme.Rules(isDark: true)}";
        var policy = $"default-src 'none'; style-src {Source(light)} {Source(dark)}; script-src {Source(_script)}; base-uri 'none'; "
            + "form-action 'none'";
        return Html.Of(
            "head",
            Html.Of("meta", ("charset", "utf-8")),
            Html.Of("meta", ("http-equiv", "Content-Security-Policy"), ("content", policy)),
            Html.Of("meta", ("name", "viewport"), ("content", "width=device-width, initial-scale=1")),
            Html.Of("title", title),
            Html.Own("style", light),
            Html.Own("style", dark, ("id", "dark"), ("media", "screen and (prefers-color-scheme:dark)")));
    }

    private static bool HasLead(ReportPage page) => page.Sections.Any(section => section.Display == SectionDisplay.AsLead);

    /// <summary>They follow the headline, unless the map does.</summary>
    private static XElement? Cautions(ReportPage page) =>
        page.Cautions.Count == 0 ? null : Html.Of("p", string.Join(' ', page.Cautions), ("class", "cautions"));

    /// <summary>The map, the answer, the deck, and then the rest.</summary>
    private static XElement Content(ReportPage page)
    {
        var written = page.Sections.Zip(InParallel.Map(page.Sections, SectionWriter.Write))
            .ToLookup(one => one.First.Display, one => one.Second);
        var notes = page.Note.Split('\n').Where(line => line.Trim().Length > 0);
        var opening = Html.Of(
            "div", ("class", "opening"),
            HasLead(page) ? Cautions(page) : null,
            written[SectionDisplay.AsAnswer],
            page.Recommendations.Select(Recommendation),
            page.Advice.Select(advice => Html.Of("p", advice, ("class", "warning"))),
            notes.Select(line => Html.Of("p", line, ("class", "note"), ("dir", "auto"))));
        return Html.Of(
            "main", ("id", "main"), written[SectionDisplay.AsLead], opening, written[SectionDisplay.InDeck],
            Html.Of("h2", "More evidence", ("id", "more")), Controls(page.Versions), Measures(page), written[SectionDisplay.Folded],
            Html.Of("p", page.Origin, ("class", "origin")));
    }

    /// <summary>The key numbers, and what all tables assume.</summary>
    private static XElement? Measures(ReportPage page) => page.Numbers is { } numbers
        ? SectionWriter.Write(
            new("measures", "How does each version do?") { Tables = [numbers], Remarks = [.. page.Opening.Except(page.Cautions)] })
        : null;

    private static XElement Recommendation(ReportCommand advice) => Html.Of(
        "div", ("class", "recommendation"), Html.Of("p", advice.Purpose), advice.Line.Length == 0 ? null : Html.Of("code", advice.Line));

    /// <summary>The switches. They need the script, so they stay hidden until it runs.</summary>
    private static XElement Controls(IReadOnlyList<ProtocolVersion> versions) => Html.Of(
        "div", ("class", "controls"), ("hidden", ""),
        versions.Count > 1
            ? Choices("Versions", "checkbox", "version", versions.Select(version => new PageChoice(version.Name, version.Label, true)))
            : null,
        Choices("Theme", "radio", "theme", [new("auto", "as the system", IsOn: true), new("light", "light"), new("dark", "dark")]));

    private static XElement Choices(string legend, string type, string name, IEnumerable<PageChoice> choices) => Html.Of(
        "fieldset",
        Html.Of("legend", legend),
        choices.Select(choice => Html.Of(
            "label",
            Html.Of("input", ("type", type), ("name", name), ("value", choice.Value), ("checked", choice.IsOn ? "" : null),
                ("autocomplete", "off")),
            Html.Of("span", choice.Label))));

    private static void RequireDistinct(string what, IEnumerable<string> names)
    {
        if (names.GroupBy(name => name).FirstOrDefault(group => group.Count() > 1) is { } same)
        {
            throw new ArgumentException($"Expected {what} with unique names, found '{same.Key}' twice.");
        }
    }

    /// <summary>A page, style sheet or script that is embedded in this project, or in that of another type.</summary>
    internal static string Read(string name, Type? owner = null)
    {
        using var stream = (owner ?? typeof(PageWriter)).Assembly.GetManifestResourceStream(name)!;
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}

/// <summary>A checkbox or radio button.</summary>
internal sealed record PageChoice(string Value, string Label, bool IsOn = false);
