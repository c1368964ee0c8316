namespace WalSweep.Readers;

/// <summary>Numbers as configs write them: ASCII digits, a decimal point and an exponent, without a sign.</summary>
internal static partial class DecimalNumber
{
    private const int _longest = 40;

    /// <summary>The length of the number at the start of a text, or 0.</summary>
    public static int LengthOf(ReadOnlySpan<char> text)
    {
        foreach (var match in Number().EnumerateMatches(text))
        {
            return match.Length;
        }

        return 0;
    }

    /// <summary>Moves the decimal point before it reads the number, so 0.1 ms is the double nearest to 0.0001. NaN if invalid.</summary>
    public static double Parse(ReadOnlySpan<char> number, int powerOfTen)
    {
        if (number.Length is 0 or > _longest || LengthOf(number) != number.Length)
        {
            return double.NaN;
        }

        var (exponentAt, exponent) = (number.IndexOfAny('e', 'E'), 0);
        if (exponentAt < 0 && powerOfTen == 0)
        {
            return double.Parse(number, NumberStyles.Float, CultureInfo.InvariantCulture);
        }

        if (exponentAt >= 0
            && !int.TryParse(number[(exponentAt + 1)..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out exponent))
        {
            return double.NaN;
        }

        var mantissa = exponentAt < 0 ? number : number[..exponentAt];
        var text = string.Create(CultureInfo.InvariantCulture, $"{mantissa}E{(long)exponent + powerOfTen}");
        return double.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"^(?>[0-9]+)(?:\.[0-9]+|(?!\.))(?:[eE][+-]?[0-9]+)?")]
    private static partial Regex Number();
}
