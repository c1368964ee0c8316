using System.Text.RegularExpressions;

namespace WalSweep.Analysis.Statistics;

/// <summary>How often something happens, as "3.5 a year" or "once in 27 years".</summary>
internal static partial class YearlyRate
{
    /// <summary>Once in a billion years. Below it, what the model leaves out matters far more than the number.</summary>
    public const double Least = 1e-9;

    /// <summary>From this rate on, the number in a year is easier to read than the years between two.</summary>
    private const double _leastCounted = 0.5;

    /// <summary>A rate gets two digits if its interval ends within the first factor above it, and one within the second.</summary>
    private const double _forTwoDigits = 1.2, _forOneDigit = 1.6;

    private const int _typedDecimals = 6;

    private static readonly (double Size, string Word)[] _large = [(1e12, " trillion"), (1e9, " billion"), (1e6, " million"), (1, "")];

    /// <summary>With two digits.</summary>
    public static string Of(double perYear) => Text(perYear, NumberText.TwoDigits);

    /// <summary>For a sentence, with all the digits that it may have been typed with.</summary>
    public static string Exact(double perYear)
    {
        var isTypedInYears = Math.Round(1 / perYear, _typedDecimals) == Math.Round(1 / perYear, 1);
        return perYear < _leastCounted && isTypedInYears ? $"once in {Large(1 / perYear)} years" : InAYear(perYear, " times");
    }

    /// <summary>With as many digits as its interval bears out. If that is none, or if the rate is 0, it gives the upper end.</summary>
    public static string Of(Measured perYear, bool isInSentence = false)
    {
        var (value, (_, high)) = perYear;
        var times = isInSentence ? " times" : "";
        if (IsBound(perYear))
        {
            return $"less than {Text(high, number => OneDigit(number, high < _leastCounted ? Math.Floor : Math.Ceiling), times)}";
        }

        return high <= _forTwoDigits * value
            ? Text(value, NumberText.TwoDigits, times)
            : $"about {Text(value, number => OneDigit(number, Math.Round), times)}";
    }

    /// <summary>Such as "once in 23 to 31 years". A dash for a bound.</summary>
    public static string IntervalOf(Measured perYear)
    {
        static string Rounded(double number) => Large(NumberText.TwoDigits(number));
        var (value, (low, high)) = perYear;
        return IsBound(perYear) ? "–"
            : value >= _leastCounted || low == 0 ? $"{Rounded(low)} to {Rounded(high)} a year"
            : $"once in {Rounded(1 / high)} to {Rounded(1 / low)} years";
    }

    public static bool IsBound(Measured perYear) => perYear.Interval.High > _forOneDigit * perYear.Value;

    /// <summary>A rounded number, such as "27", "900,000" or "2.3 million".</summary>
    public static string Large(double number)
    {
        var (size, word) = _large.FirstOrDefault(large => number >= large.Size, _large[^1]);
        return (number / size).ToString("#,0.#########", CultureInfo.InvariantCulture) + word;
    }

    /// <summary>Reads "0.01/year", and what <see cref="Of(double)"/> writes. Null for anything else.</summary>
    public static double? Parse(string text)
    {
        var parts = Syntax().Match(text.Equals("once a year", StringComparison.OrdinalIgnoreCase) ? "1/year" : text).Groups;
        const NumberStyles Style = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        var digits = parts["number"].Value.Replace(",", "", StringComparison.Ordinal);
        if (!double.TryParse(digits, Style, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        var size = Array.Find(_large, large => large.Word.Trim().Equals(parts["size"].Value, StringComparison.OrdinalIgnoreCase)).Size;
        var perYear = parts["once"].Success ? 1 / (number * size) : number;
        return double.IsFinite(perYear) ? perYear : null;
    }

    private static string Text(double perYear, Func<double, double> round, string times = "") =>
        perYear >= _leastCounted ? InAYear(round(perYear), times) : $"once in {Large(round(1 / perYear))} years";

    private static string InAYear(double count, string times) => count == 1 ? "once a year" : $"{Large(count)}{times} a year";

    private static double OneDigit(double number, Func<double, double> round)
    {
        var power = double.Parse($"1{number.ToString("E6", CultureInfo.InvariantCulture)[^5..]}", CultureInfo.InvariantCulture);
        return round(Math.Round(number / power, _typedDecimals)) * power;
    }

    /// <summary>A comma must separate thousands, because "0,5" means a half to many.</summary>
    [GeneratedRegex(
        @"^(?<once>once in )?(?<number>[1-9]\d{0,2}(,\d{3})+|[\d.]+(e-?\d+)?)"
        + @"(?(once)( (?<size>(m|b|tr)illion))? years?|\s*(/|(times )?a |per )\s*y(ea)?r?)$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Syntax();
}
