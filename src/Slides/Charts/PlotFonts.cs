using ScottPlot;
using SkiaSharp;

namespace WalSweep.Slides;

/// <summary>Gives ScottPlot the embedded font. Its global default stays as it is, because it belongs to the calling program.</summary>
internal sealed class PlotFonts : IFontResolver
{
    private const string _name = "Inter";

    static PlotFonts() => Fonts.FontResolvers.Insert(0, new PlotFonts());

    /// <summary>The font name for any label. Reading it registers the font.</summary>
    internal static string Name => _name;

    public SKTypeface? CreateTypeface(string fontName, bool bold, bool italic) => fontName == _name ? SlideFonts.Of(bold) : null;

    public SKTypeface? CreateTypeface(string fontName, FontWeight weight, FontSlant slant, FontSpacing spacing) =>
        CreateTypeface(fontName, weight == FontWeight.Bold, italic: false);

    internal static void Apply(LabelStyle label, float sizePx, Color colour, bool isBold = false) =>
        (label.Font, label.FontName, label.FontSize, label.ForeColor, label.Bold) = (null, Name, sizePx, colour, isBold);

    /// <summary>ScottPlot has one font per label. If Inter lacks a character, this picks a system font that has them all.</summary>
    internal static string NameFor(string text) => SlideFonts.Covers(text)
        ? Name
        : text.EnumerateRunes().Select(rune => SlideFonts.For(rune.Value, isBold: false))
            .FirstOrDefault(font => font.Has(text))?.FamilyName ?? Name;

    /// <summary>Gives a label a font for a text, unless someone has chosen another.</summary>
    internal static void Cover(LabelStyle label, string text) => label.FontName = label.FontName == Name ? NameFor(text) : label.FontName;
}
