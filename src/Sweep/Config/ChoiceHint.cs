using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Suggests a choice for values with commas between them, such as 64MiB,1GiB.</summary>
internal static class ChoiceHint
{
    private const string _setOption = "--set";
    private const int _digitsInGroup = 3;

    /// <summary>The choice as it is written in the value's place; null if the value is no such list.</summary>
    public static string? For(UnitKind unit, LocatedValue value)
    {
        string[] items = value.Text.Split(',', StringSplitOptions.TrimEntries);
        bool IsValue(string item) => item == Units.None || Units.WrittenAs(unit).Any(kind => Quantity.TryParse(item, kind, out _));
        if (items.Length == 1 || !items.All(IsValue) || MayBeOneNumber(unit, items) || value.Path.EndsWith(']'))
        {
            return null;
        }

        var written = items.Select(item => double.TryParse(item, CultureInfo.InvariantCulture, out _) ? item : $"\"{item}\"");
        string choice = $"{{\"{SpecReader.Choice}\": [{string.Join(", ", written)}]}}";
        return value.Place.File == _setOption ? $"{_setOption} \"{value.Path}={choice.Replace('"', '\'')}\"" : choice;
    }

    /// <summary>Such as 10,000 or 0,5.</summary>
    private static bool MayBeOneNumber(UnitKind unit, string[] items)
    {
        bool hasThousands = items.Skip(1).All(item => item.Length == _digitsInGroup);
        bool hasDecimalComma = items.Length == 2 && unit != UnitKind.Count;
        return items.All(item => item.All(char.IsAsciiDigit)) && (hasThousands || hasDecimalComma);
    }
}
