namespace WalSweep.Analysis.Text;

/// <summary>
/// Makes text from a config or file safe to display: one line of bounded length, without control characters or anything invalid in XML.
/// Writers escape markup themselves. Widths are generous estimates, because the reader's font is unknown.
/// </summary>
internal static class DisplayText
{
    /// <summary>The default length limit, in Unicode scalar values.</summary>
    public const int MaxLength = 400;

    /// <summary>The width of bold type relative to regular type.</summary>
    public const double BoldFactor = 1.12;

    private const char _ellipsis = '…';

    /// <summary>
    /// The text with line breaks and tabs as spaces, and with unpaired surrogates, control characters, directional controls
    /// (which could reorder the words around them) and non-characters replaced by U+FFFD.
    /// </summary>
    /// <param name="text">Any text; null counts as empty.</param>
    /// <param name="maxLength">Where it is cut, in Unicode scalar values.</param>
    public static string Clean(string? text, int maxLength = MaxLength)
    {
        text ??= "";
        if (text.Length <= maxLength && IsUsual(text))
        {
            return text.Trim();
        }

        var clean = new StringBuilder();
        int length = 0;
        foreach (Rune rune in text.EnumerateRunes())
        {
            if (length == maxLength)
            {
                clean.Append(_ellipsis);
                break;
            }

            length++;
            clean.Append(IsBreak(rune) ? " " : IsShowable(rune) ? rune.ToString() : "\ufffd");
        }

        return clean.ToString().Trim();
    }

    /// <summary>Names in a sentence: V1, V1.5 and V2.</summary>
    public static string Listed(IEnumerable<string> names) =>
        names.ToList() is { Count: > 1 } several ? $"{string.Join(", ", several.SkipLast(1))} and {several[^1]}" : string.Concat(names);

    /// <summary>Such as "V2's retention". A label of a user's own may not take an apostrophe, so it gets "the retention of Ours".</summary>
    internal static string Owned(ProtocolVersion owner, string thing) =>
        owner.IsBuiltIn && !owner.IsVariant ? $"{owner.Label}'s {thing}" : $"the {thing} of {owner.Label}";

    internal static string Unbroken(string text) => text.Replace(' ', '\u00a0');

    internal static string Capital(string text) => text.Length == 0 ? "" : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Estimated width of a text in a sans-serif font, in the unit of <paramref name="sizePx"/>.</summary>
    public static double WidthPx(string text, double sizePx)
    {
        double ems = 0;
        foreach (Rune rune in text.EnumerateRunes())
        {
            ems += EmsOf(rune);
        }

        return ems * sizePx;
    }

    /// <summary>
    /// Wraps clean text at spaces to an estimated width of <paramref name="widthPx"/>, breaking overlong words. Text beyond
    /// <paramref name="maxLines"/> lines is replaced by an ellipsis.
    /// </summary>
    public static List<string> Wrap(string text, double widthPx, double sizePx, int maxLines)
    {
        var lines = new List<string>();
        string rest = text;
        while (rest.Length > 0)
        {
            int fits = FittingLength(rest, widthPx, sizePx);
            if (lines.Count == maxLines - 1 || fits == rest.Length)
            {
                lines.Add(fits == rest.Length ? rest : Shorten(rest, widthPx, sizePx));
                break;
            }

            int space = rest[fits] == ' ' ? fits : rest.LastIndexOf(' ', fits - 1);
            int cut = space > 0 ? space : fits;
            lines.Add(rest[..cut]);
            rest = rest[cut..].TrimStart(' ');
        }

        return lines;
    }

    private static double EmsOf(Rune rune) => rune.Value switch
    {
        'i' or 'j' or 'l' or 'I' or '.' or ',' or ':' or ';' or '\'' or '|' or '/' => 0.33,
        ' ' or '\u00a0' or 't' or 'f' or 'r' or '(' or ')' or '-' or '·' => 0.37,
        'm' or 'w' or 'M' or 'W' or '%' or '…' => 0.92,
        >= 'A' and <= 'Z' => 0.68,
        < 0x0530 => 0.60,
        _ => 1.0,
    };

    private static string Shorten(string text, double widthPx, double sizePx) =>
        text[..FittingLength(text, widthPx - sizePx, sizePx)].TrimEnd(' ') + _ellipsis;

    /// <summary>The length of the longest prefix that fits: at least one character, and never half a surrogate pair.</summary>
    private static int FittingLength(string text, double widthPx, double sizePx)
    {
        int length = 0;
        double usedPx = 0;
        foreach (Rune rune in text.EnumerateRunes())
        {
            usedPx += EmsOf(rune) * sizePx;
            if (usedPx > widthPx && length > 0)
            {
                break;
            }

            length += rune.Utf16SequenceLength;
        }

        return length;
    }

    /// <summary>Nearly all of the many thousand texts of a report have only these characters, which need no cleaning.</summary>
    private static bool IsUsual(string text)
    {
        foreach (var character in text)
        {
            if (character is not ((>= ' ' and <= '~') or (>= '\u00a0' and <= '\u00ff') or '–' or '−' or '⁻' or '⁶'))
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsBreak(Rune rune) =>
        rune.Value is '\t' or '\n' or '\r' or 0x85 or 0x2028 or 0x2029;

    private static bool IsShowable(Rune rune) =>
        Rune.GetUnicodeCategory(rune) != UnicodeCategory.Control
        && rune.Value is not ((>= 0x202a and <= 0x202e) or (>= 0x2066 and <= 0x2069) or 0x200e or 0x200f or 0x061c)
        && (rune.Value & 0xfffe) != 0xfffe;
}
