using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;

namespace WalSweep.Analysis.Pages;

/// <summary>Builds HTML elements and escapes all text. Markup, styles and scripts come only from the program itself.</summary>
internal static class Html
{
    /// <summary>Longer texts are cut here, in Unicode scalar values.</summary>
    private const int _mostCharacters = 20_000;

    /// <summary>Elements without an end tag.</summary>
    private static readonly string[] _void = ["meta", "input", "img"];

    /// <summary>Escapes what could end a script element. Non-ASCII letters stay unescaped, to keep the page small.</summary>
    private static readonly JsonWriterOptions _json = new() { Encoder = JavaScriptEncoder.Create(UnicodeRanges.All) };

    private static readonly XmlWriterSettings _settings =
        new() { OmitXmlDeclaration = true, Indent = true, IndentChars = "", NewLineChars = "\n" };

    /// <summary>
    /// An element. In its content, strings become text and string pairs become attributes (omitted if the value is null). Elements and
    /// sequences of them become children.
    /// </summary>
    internal static XElement Of(string element, params ReadOnlySpan<object?> content)
    {
        var made = new XElement(element);
        foreach (var part in content)
        {
            made.Add(part switch
            {
                string text => new XText(Shown(text)),
                (string name, string value) => new XAttribute(name, Shown(value)),
                (string, null) => null,
                _ => part,
            });
        }

        if (!made.Nodes().Any() && !_void.Contains(element))
        {
            made.Add("");
        }

        return made;
    }

    /// <summary>One of the program's own styles or scripts, unescaped.</summary>
    /// <exception cref="ArgumentException">The content would end its element.</exception>
    internal static XElement Own(string element, string content, params ReadOnlySpan<object?> attributes)
    {
        if (content.Contains("</", StringComparison.Ordinal) || content.Contains("<!--", StringComparison.Ordinal))
        {
            throw new ArgumentException($"The content of a {element} element would end the element early.", nameof(content));
        }

        return Of(element, [.. attributes, new Markup(content)]);
    }

    /// <summary>SVG from <see cref="Charts.SvgWriter"/>, which has already escaped its texts.</summary>
    internal static XNode Svg(string svg) => new Markup(svg);

    /// <summary>JSON for the page's script. Pass its texts through <see cref="Shown"/>.</summary>
    internal static XElement Data(string styleClass, Action<Utf8JsonWriter> write)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, _json))
        {
            write(json);
        }

        var text = Encoding.UTF8.GetString(buffer.GetBuffer(), 0, (int)buffer.Length);
        return Own("script", text, ("type", "application/json"), ("class", styleClass));
    }

    /// <summary>Cleans a text to one line without control or directional characters.</summary>
    internal static string Shown(string text) => DisplayText.Clean(text, _mostCharacters);

    internal static string Write(XElement page)
    {
        var text = new StringBuilder("<!DOCTYPE html>\n");
        using (var writer = XmlWriter.Create(text, _settings))
        {
            page.WriteTo(writer);
        }

        return text.Append('\n').ToString();
    }

    private sealed class Markup(string markup) : XText(markup)
    {
        public override void WriteTo(XmlWriter writer) => writer.WriteRaw(Value);
    }
}
