namespace WalSweep.Readers;

/// <summary>Numbers with decimal commas or thousands separators.</summary>
internal static class PlainNumber
{
    private const int _longest = 64;
    private const int _groupLength = 3;

    /// <summary>The length of the number at the start of a text.</summary>
    public static int LengthOf(ReadOnlySpan<char> text)
    {
        var length = 0;
        while (length < text.Length
            && (char.IsAsciiDigit(text[length])
                || (length + 1 < text.Length && IsMark(text[length]) && char.IsAsciiDigit(text[length + 1]))))
        {
            length++;
        }

        return length;
    }

    /// <summary>Normalizes a non-negative number to digits and a decimal point.</summary>
    public static bool TryToPlain(ReadOnlySpan<char> text, char decimalMark, out string plain)
    {
        plain = "";
        if (text.Length is 0 or > _longest || !(char.IsAsciiDigit(text[0]) || (text[0] == decimalMark && text.Length > 1)))
        {
            return false;
        }

        Span<char> digits = stackalloc char[_longest + 1];
        var length = 0;
        if (text[0] == decimalMark)
        {
            digits[length++] = '0'; // As in .5
        }

        var hasDecimals = false;
        for (var at = 0; at < text.Length; at++)
        {
            var letter = text[at];
            if (letter == decimalMark && !hasDecimals)
            {
                hasDecimals = true;
                digits[length++] = '.';
            }
            else if (char.IsAsciiDigit(letter))
            {
                digits[length++] = letter;
            }
            else if (letter is 'e' or 'E' && at > 0)
            {
                text[at..].CopyTo(digits[length..]);
                length += text.Length - at;
                break;
            }
            else if (hasDecimals || !IsMark(letter) || !IsGroup(text[(at + 1)..]))
            {
                return false;
            }
        }

        plain = digits[..length].ToString();
        return true;
    }

    /// <summary>Whether a character can separate the digits of one number.</summary>
    private static bool IsMark(char letter) => letter is '.' or ',' or ' ' or '\u00A0' or '\u202F' or '\u2009' or '\'' or '’';

    /// <summary>Whether exactly three digits follow.</summary>
    private static bool IsGroup(ReadOnlySpan<char> rest) =>
        rest.Length >= _groupLength && !rest[.._groupLength].ContainsAnyExceptInRange('0', '9')
        && (rest.Length == _groupLength || !char.IsAsciiDigit(rest[_groupLength]));
}
