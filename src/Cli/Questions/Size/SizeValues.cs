using System.CommandLine;
using WalSweep.Analysis.Sizing;
using WalSweep.Readers;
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

        throw new UsageException($"--target: expected a share such as 99%, more than 0 % and less than 100 %, found \"{text}\"");
    }

    public static double? PerMonth(string? text) =>
        text is null ? null
        : double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) && number > 0 ? number
        : throw new UsageException($"--per-month: expected a number of outages, found \"{text}\"");

    /// <summary>Parses a number and unit leniently, accepting 256M and 1m. Returns the text in config syntax.</summary>
    public static (string Text, double Value)? Typed(ParseResult result, Option<string?> option, params UnitKind[] kinds)
    {
        if (result.GetValue(option) is not { } text)
        {
            return null;
        }

        if (kinds[0] == UnitKind.Duration)
        {
            // A bare number means seconds.
            var (min, max) = (WeatherParameters.Outage.Min, WeatherParameters.Outage.Max);
            return !DurationText.TryParse(text.Trim(), CellFormat.Any, new("s"), out var seconds)
                    ? throw new UsageException($"{option.Name}: expected {Units.Describe(kinds[0])}, found \"{text}\"")
                : seconds >= min && seconds <= max ? (Units.FormatExact(seconds, UnitKind.Duration), seconds)
                : throw new UsageException(
                    $"{option.Name}: must lie between {SizeText.Duration(min)} and {SizeText.Duration(max)}, found \"{text}\"");
        }

        var read = Parse(text, kinds) ?? throw new UsageException($"{option.Name}: expected {Units.Describe(kinds[0])}, found \"{text}\"");
        if (text.Split('/') is [[.., 'k' or 'K' or 'M' or 'G', 'b'] amount, var time])
        {
            // Most people mean bits by Mb/s, but released versions read it as bytes.
            result.InvocationConfiguration.Error.WriteLine(
                $"Warning: {option.Name} {text} is read as bytes. For bits, write {amount}it/{time}.");
        }

        return read;
    }

    /// <summary>Parses a positive value as the first kind that fits; null if none does.</summary>
    public static (string Text, double Value)? Parse(string text, params UnitKind[] kinds)
    {
        var guessed = Guess(text, kinds);
        foreach (var kind in kinds)
        {
            if (Quantity.TryParse(text, kind, out var value))
            {
                // The guess keeps the unit that was typed, which the answer then uses too.
                return value == 0 ? null : value == guessed?.Value ? guessed : (Units.FormatExact(value, kind), value);
            }
        }

        return guessed;
    }

    /// <summary>Completes and corrects units: 256M, 20mb/s, 100gb/day.</summary>
    private static (string Text, double Value)? Guess(string text, UnitKind[] kinds)
    {
        if (kinds[0] != UnitKind.Size && !text.EndsWith("/s", StringComparison.Ordinal) && Quantity.PeriodOf(text) is { } periodS)
        {
            if (Parse($"{text.Split('/')[0].Trim()}/s", kinds) is not var (perS, value))
            {
                return null;
            }

            var found = kinds.First(kind => Units.TryParse(perS, kind, out _));
            return (Units.FormatExact(value / periodS, found), value / periodS);
        }

        // A unit may be abbreviated, but 5min is not a size and 1MB/sprint is not a rate.
        var mayBeShort = text.Contains('/', StringComparison.Ordinal) ? text.EndsWith("/s", StringComparison.OrdinalIgnoreCase)
            : !DurationText.TryParse(text, CellFormat.Any, null, out _) || text[^1] is 'm' or 'M';
        foreach (var candidate in (string?[])[text, .. kinds.Select(kind => mayBeShort ? Units.Nearest(text, kind) : null)])
        {
            foreach (var kind in kinds)
            {
                if (candidate is not null && Units.TryParse(candidate, kind, out var value) && value > 0)
                {
                    return (candidate, value);
                }
            }
        }

        return null;
    }
}
