using System.CommandLine;
using WalSweep.Questions.Sizing;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>Parses the option values of <c>size</c>.</summary>
internal static class SizeValues
{
    private const double _usualTarget = 0.99;

    /// <summary>Accepts a name or a label, such as v2_1 or V2.1, of a built-in version or of one of <paramref name="others"/>.</summary>
    public static ProtocolVersion Version(string? name, string option = "--protocol", params IEnumerable<ProtocolVersion> others)
    {
        var known = ProtocolVersion.All.Union(others).UnionBy(Variant.Named, version => version.Name).ToList();
        return name is null ? ProtocolVersion.V2
            : ProtocolVersion.Find(name, known) ?? throw new UsageException(NotOneOf(option, known, name));
    }

    /// <summary>The share of outages to cover.</summary>
    public static double Share(string? text)
    {
        if (text is null)
        {
            return _usualTarget;
        }

        var number = text.Trim().TrimEnd('%').TrimEnd();
        if (double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var share))
        {
            share = number.Length < text.Trim().Length || share > 1 ? share / 100 : share;
            if (share is > 0 and < 1)
            {
                return share;
            }
        }

        throw new UsageException($"--target: expected a share such as 99%, more than 0 % and less than 100 %, found {QuotedText.Of(text)}");
    }

    public static double? PerMonth(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var isNumber = double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number);
        return isNumber && number is > 0 and < double.PositiveInfinity
            ? number
            : throw new UsageException($"--per-month: expected a number of outages, found {QuotedText.Of(text)}");
    }

    /// <summary>Parses an outage's length as a cell of a log is parsed. Returns the text in config syntax.</summary>
    public static (string Text, double Value)? Outage(ParseResult result, Option<string?> option)
    {
        if (result.GetValue(option)?.Trim() is not { } text)
        {
            return null;
        }

        bool TryParse(bool? isMinutesFirst, out double seconds) => DurationText.TryParse(text, new('.', isMinutesFirst), null, out seconds);
        if (!TryParse(isMinutesFirst: null, out var lengthS))
        {
            throw TryParse(isMinutesFirst: true, out var shortS) && TryParse(isMinutesFirst: false, out var longS)
                ? new UsageException($"{option.Name}: {QuotedText.Of(text)} can be minutes and seconds, or hours and minutes. "
                    + $"Write {Units.Format(shortS, UnitKind.Duration)} or {Units.Format(longS, UnitKind.Duration)}.")
                : Refusal(option.Name, text, UnitKind.Duration);
        }

        var (min, max) = (WeatherParameters.Outage.Min, WeatherParameters.Outage.Max);
        return lengthS >= min && lengthS <= max
            ? (Units.FormatExact(lengthS, UnitKind.Duration), lengthS)
            : throw new UsageException(
                $"{option.Name}: must lie between {SizeText.Duration(min)} and {SizeText.Duration(max)}, found {QuotedText.Of(text)}");
    }

    /// <summary>An option's size or rate; null if it is not given.</summary>
    public static (string Text, double Value)? Typed(ParseResult result, Option<string?> option, UnitKind kind) =>
        result.GetValue(option) is { } text ? Parse(text, kind) ?? throw Refusal(option.Name, text, kind) : null;

    /// <summary>Parses a positive value as a config does; null if it is none. The text has one of a config's basic units.</summary>
    public static (string Text, double Value)? Parse(string text, UnitKind kind)
    {
        foreach (var writtenAs in Units.WrittenAs(kind))
        {
            if (Quantity.TryParse(text.Trim(), writtenAs, out var value) && value > 0)
            {
                return (Units.TryParse(text, writtenAs, out _) ? text : Units.Format(value, writtenAs), value);
            }
        }

        return null;
    }

    /// <summary>The sentence that offers a valid spelling, with a leading full stop; empty if there is none.</summary>
    public static string Hint(string text, UnitKind kind)
    {
        var nearest = Units.WrittenAs(kind).Select(writtenAs => Units.Nearest(text, writtenAs)).OfType<string>().FirstOrDefault();
        return nearest is null || nearest == text ? "" : $". Did you mean {nearest}?";
    }

    private static UsageException Refusal(string option, string text, UnitKind kind)
    {
        if (text.Split('/') is [[.. var amount, 'b'], var time] && Parse($"{amount}bit/{time}", kind) is not null)
        {
            var upper = amount.ToUpperInvariant().Replace('I', 'i');
            return new($"{option}: {QuotedText.Of(text)} can be bits or bytes. Write {upper}bit/{time} or {upper}B/{time}.");
        }

        return new($"{option}: expected {Units.Describe(kind)}, found {QuotedText.Of(text)}{Hint(text, kind)}");
    }
}
