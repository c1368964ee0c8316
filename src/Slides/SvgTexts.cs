using System.Runtime.CompilerServices;
using SkiaSharp;

namespace WalSweep.Slides;

/// <summary>
/// Skia writes an SVG's text from its glyphs, which drops letters without a font and reverses Arabic. So <see cref="SlideText"/> draws a
/// placeholder on such a canvas, and the real text replaces it in the file.
/// </summary>
internal sealed class SvgTexts
{
    private static readonly ConditionalWeakTable<SKCanvas, SvgTexts> _ofCanvas = [];

    private readonly Dictionary<string, string> _texts = [];

    /// <summary>Null unless the canvas writes an SVG.</summary>
    internal static SvgTexts? Of(SKCanvas canvas) => _ofCanvas.TryGetValue(canvas, out var texts) ? texts : null;

    internal void CollectFrom(SKCanvas canvas) => _ofCanvas.Add(canvas, this);

    internal string PlaceholderFor(string text)
    {
        var placeholder = FormattableString.Invariant($"¶¤{_texts.Count}");
        _texts.Add(placeholder, text);
        return placeholder;
    }

    internal string Restore(string drawn) => _texts.GetValueOrDefault(drawn, drawn);
}
