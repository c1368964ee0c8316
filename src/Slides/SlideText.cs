using System.Collections.Concurrent;
using SkiaSharp;
using SkiaSharp.HarfBuzz;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Draws text in any script.</summary>
internal readonly record struct SlideText(float SizePx, bool IsBold, SKColor Colour)
{
    private const string _ellipsis = "…";

    /// <summary>The width of a white outline, for text on colour.</summary>
    internal float HaloPx { get; init; }

    /// <summary>The distance between two baselines.</summary>
    internal float LinePx => 1.3f * SizePx;

    /// <summary>Draws one line from its left end.</summary>
    internal void Draw(SKCanvas canvas, string text, float x, float baseline)
    {
        using var paint = new SKPaint { Color = Colour, IsAntialias = true };
        if (SvgTexts.Of(canvas) is { } texts)
        {
            using var ours = FontOf(SlideFonts.Of(IsBold));
            canvas.DrawText(texts.PlaceholderFor(text), x, baseline, SKTextAlign.Left, ours, paint);
            return;
        }

        using var halo = new SKPaint
        {
            Color = SKColors.White,
            IsAntialias = true,
            Style = SKPaintStyle.Stroke,
            StrokeWidth = HaloPx,
            StrokeJoin = SKStrokeJoin.Round,
        };
        foreach (var (part, typeface) in Parts(text))
        {
            using var font = FontOf(typeface);
            using var shaper = IsOurs(typeface) ? null : new SKShaper(typeface);
            if (HaloPx > 0)
            {
                // A shape, not text, or a PDF would have every word twice.
                using var outline = shaper?.Shape(part, x, baseline, font) is { } shaped
                    ? font.GetTextPath(
                        [.. shaped.Codepoints.SelectMany(glyph => BitConverter.GetBytes((ushort)glyph))], SKTextEncoding.GlyphId,
                        shaped.Points)
                    : font.GetTextPath(part, new SKPoint(x, baseline));
                canvas.DrawPath(outline, halo);
            }

            if (shaper is null)
            {
                canvas.DrawText(part, x, baseline, SKTextAlign.Left, font, paint);
            }
            else
            {
                canvas.DrawShapedText(shaper, part, x, baseline, SKTextAlign.Left, font, paint);
            }

            x += WidthPx(part, typeface);
        }
    }

    internal float WidthPx(string text)
    {
        var widthPx = 0f;
        foreach (var (part, typeface) in Parts(text))
        {
            widthPx += WidthPx(part, typeface);
        }

        return widthPx;
    }

    /// <summary>Wraps at spaces. Excess lines and overlong words end in an ellipsis.</summary>
    internal List<string> Wrap(string text, float widthPx, int mostLines)
    {
        List<string> lines = [];
        foreach (var word in DisplayText.Clean(text, 5 * DisplayText.MaxLength).Split(' '))
        {
            if (lines.Count > 0 && WidthPx($"{lines[^1]} {word}") <= widthPx)
            {
                lines[^1] += $" {word}";
            }
            else if (lines.Count < mostLines)
            {
                lines.Add(Fitting(word, widthPx));
            }
            else
            {
                lines[^1] = Fitting($"{lines[^1]} {word}", widthPx);
                break;
            }
        }

        return lines;
    }

    /// <summary>Wraps between two clauses, or else into lines of similar length, so that no word stands alone.</summary>
    internal List<string> WrapEvenly(string text, float widthPx, int mostLines)
    {
        var lines = Wrap(text, widthPx, mostLines);
        var isCut = lines[^1].EndsWith(_ellipsis, StringComparison.Ordinal);
        var clauses = lines.Count == 2 && !isCut ? AtClause(DisplayText.Clean(text), widthPx) : null;
        if (clauses is not null)
        {
            return clauses;
        }

        while (lines.Count > 1 && !isCut)
        {
            widthPx *= 0.95f;
            var narrower = Wrap(text, widthPx, mostLines + 1);
            if (narrower.Count != lines.Count)
            {
                break;
            }

            lines = narrower;
        }

        return lines;
    }

    /// <summary>Two lines that break at the first comma or stop at which both fit; null if there is none.</summary>
    private List<string>? AtClause(string text, float widthPx)
    {
        for (var space = 1; space < text.Length; space++)
        {
            var endsClause = text[space] == ' ' && text[space - 1] is ',' or ';' or ':' or '.';
            if (endsClause && WidthPx(text[..space]) <= widthPx && WidthPx(text[(space + 1)..]) <= widthPx)
            {
                return [text[..space], text[(space + 1)..]];
            }
        }

        return null;
    }

    /// <summary>The same type, made smaller if the text would not fit otherwise.</summary>
    internal SlideText ShrunkTo(string text, float widthPx, float leastSizePx) =>
        this with { SizePx = Math.Clamp(MathF.Floor(SizePx * widthPx / (WidthPx(text) + 1)), leastSizePx, SizePx) };

    /// <summary>The text, truncated with an ellipsis if needed.</summary>
    internal string Fitting(string text, float widthPx)
    {
        if (WidthPx(text) <= widthPx)
        {
            return text;
        }

        Rune[] runes = [.. text.EnumerateRunes()];
        var (fits, tooMany) = (0, runes.Length);
        while (tooMany - fits > 1)
        {
            var middle = (fits + tooMany) / 2;
            (fits, tooMany) = WidthPx(string.Concat(runes[..middle]) + _ellipsis) <= widthPx ? (middle, tooMany) : (fits, middle);
        }

        return string.Concat(runes[..fits]).TrimEnd() + _ellipsis;
    }

    private float WidthPx(string part, SKTypeface typeface)
    {
        using var font = FontOf(typeface);
        if (IsOurs(typeface))
        {
            return font.MeasureText(part);
        }

        using var shaper = new SKShaper(typeface);
        return shaper.Shape(part, font).Width;
    }

    /// <summary>Other fonts' scripts may need shaping, which is much slower.</summary>
    private bool IsOurs(SKTypeface typeface) => typeface == SlideFonts.Of(IsBold);

    private SKFont FontOf(SKTypeface typeface) => new(typeface, SizePx) { Subpixel = true, Hinting = SKFontHinting.None };

    /// <summary>Splits the text into runs of one font.</summary>
    private List<(string Text, SKTypeface Typeface)> Parts(string text)
    {
        if (text.Length > 0 && SlideFonts.Of(IsBold).Has(text))
        {
            return [(text, SlideFonts.Of(IsBold))];
        }

        List<(string Text, SKTypeface Typeface)> parts = [];
        foreach (var rune in text.EnumerateRunes())
        {
            // A space belongs to the word before it.
            var typeface = Rune.IsWhiteSpace(rune) && parts.Count > 0 ? parts[^1].Typeface : SlideFonts.For(rune.Value, IsBold);
            if (parts.Count > 0 && parts[^1].Typeface == typeface)
            {
                parts[^1] = (parts[^1].Text + rune, typeface);
            }
            else if (IsOurs(typeface) && parts.Count > 0 && parts[^1].Text.EndsWith(' '))
            {
                // At the end of a right-to-left run, the space would be drawn on the wrong side.
                parts[^1] = (parts[^1].Text[..^1], parts[^1].Typeface);
                parts.Add(($" {rune}", typeface));
            }
            else
            {
                parts.Add((rune.ToString(), typeface));
            }
        }

        return parts;
    }
}

/// <summary>The embedded Inter, with system fonts for the characters that it lacks.</summary>
internal static class SlideFonts
{
    private static readonly SKTypeface _regular = Load("Inter-Regular.ttf");
    private static readonly SKTypeface _bold = Load("Inter-Bold.ttf");
    private static readonly ConcurrentDictionary<int, SKTypeface> _others = [];

    internal static SKTypeface Of(bool isBold) => isBold ? _bold : _regular;

    internal static bool Covers(string text) => text.Length == 0 || _regular.Has(text);

    internal static bool Has(this SKTypeface typeface, string text)
    {
        using var font = new SKFont(typeface);
        return font.ContainsGlyphs(text);
    }

    internal static SKTypeface For(int character, bool isBold)
    {
        var usual = Of(isBold);
        if (usual.Has(character))
        {
            return usual;
        }

        var other = _others.GetOrAdd(character, Find);
        return other == _regular ? usual : other;
    }

    private static bool Has(this SKTypeface typeface, int character) => typeface.Has(char.ConvertFromUtf32(character));

    /// <summary>Skia finds a fallback font by itself only on Windows and macOS.</summary>
    private static SKTypeface Find(int character) =>
        SKFontManager.Default.MatchCharacter(character)
        ?? SKFontManager.Default.FontFamilies.Order(StringComparer.Ordinal).Select(SKTypeface.FromFamilyName)
            .FirstOrDefault(font => font.Has(character))
        ?? _regular;

    private static SKTypeface Load(string file)
    {
        using var stream = typeof(SlideFonts).Assembly.GetManifestResourceStream(file)!;
        return SKTypeface.FromStream(stream);
    }
}
