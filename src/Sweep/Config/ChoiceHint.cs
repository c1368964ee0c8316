using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Suggests a choice for values with commas between them, such as 64MiB,1GiB.</summary>
internal static class ChoiceHint
{
    private const string _setOption = "--set";
    private const int _digitsInGroup = 3;

    /// <inheritdoc cref="For(LocatedValue, Func{string, bool})"/>
    public static string? For(UnitKind unit, LocatedValue value)
    {
        bool IsValue(string item) => item == Units.None || Units.WrittenAs(unit).Any(kind => Quantity.TryParse(item, kind, out _));
        return MayBeOneNumber(unit, ItemsOf(value)) ? null : For(value, IsValue);
    }

    /// <summary>The end of an error message, with the choice as it is written in the value's place; null if it is no such list.</summary>
    public static string? For(LocatedValue value, Func<string, bool> isValue)
    {
        string[] items = ItemsOf(value);
        if (items.Length == 1 || !items.All(isValue) || value.Path.EndsWith(']'))
        {
            return null;
        }

        var written = items.Select(item => double.TryParse(item, CultureInfo.InvariantCulture, out _) ? item : $"\"{item}\"");
        string choice = $"{{\"{SpecReader.Choice}\": [{string.Join(", ", written)}]}}";
        string typed = value.Place.File == _setOption ? $"{_setOption} \"{value.Path}={choice.Replace('"', '\'')}\"" : choice;
        return $"; to draw one of these values, write {typed}";
    }

    private static string[] ItemsOf(LocatedValue value) => value.Text.Split(',', StringSplitOptions.TrimEntries);

    /// <summary>Such as 10,000 or 0,5.</summary>
    private static bool MayBeOneNumber(UnitKind unit, string[] items)
    {
        bool hasThousands = items.Skip(1).All(item => item.Length == _digitsInGroup);
        bool hasDecimalComma = items.Length == 2 && unit != UnitKind.Count;
        return items.All(item => item.All(char.IsAsciiDigit)) && (hasThousands || hasDecimalComma);
    }
}
