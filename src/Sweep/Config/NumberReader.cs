using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads parameter values with their units.</summary>
internal sealed class NumberReader(ErrorList errors)
{
    private const double _manyBytes = 1e6;

    /// <summary>The size of an entry, which turns bytes per second into entries per second; NaN if it varies.</summary>
    public double EntryBytes { get; set; } = new ScenarioParameters().EntryBytes;

    /// <summary>How many numbers it has converted from bytes per second.</summary>
    public long ByteRatesRead { get; private set; }

    /// <summary>Returns the value in base units, or adds an error and returns null.</summary>
    public double? Read(ParameterDefinition definition, LocatedValue value)
    {
        var unit = definition.Unit;
        if (value.Kind == JsonKind.Text && unit == UnitKind.EntryRate
            && Quantity.TryParse(value.Text, UnitKind.ByteRate, out var bytesPerS))
        {
            return HasEntrySize(value) ? Convert(definition, bytesPerS, UnitKind.ByteRate) : null;
        }

        if (value.Kind == JsonKind.Text && Quantity.TryParse(value.Text, unit, out var parsed))
        {
            // Round sizes such as 1.89GiB up to whole bytes.
            return unit == UnitKind.Size && parsed >= _manyBytes ? Math.Ceiling(parsed) : parsed;
        }

        if (!Units.NeedsUnit(unit) && value.TryNumber(out var number))
        {
            return number + 0.0; // Turns −0 into 0.
        }

        errors.AddExpected(value, Units.Describe(unit), Hint(unit, value, canBeAuto: definition.AutoMeaning is not null));
        return null;
    }

    /// <summary>Also checks the parameter's range.</summary>
    public double? ReadInRange(ParameterDefinition definition, LocatedValue value)
    {
        var number = Read(definition, value);
        if (!(number < definition.Min) && !(number > definition.Max))
        {
            return number;
        }

        string Show(double bound) => Units.Format(bound, definition.Unit);
        errors.Add(value, $"must lie between {Show(definition.Min)} and {Show(definition.Max)}, found {Show(number.Value)}");
        return null;
    }

    /// <summary>Converts bytes per second to entries per second where needed: see <see cref="Units.WrittenAs"/>.</summary>
    public double Convert(ParameterDefinition definition, double number, UnitKind writtenAs)
    {
        if (writtenAs == definition.Unit)
        {
            return number;
        }

        ByteRatesRead++;
        return number / EntryBytes;
    }

    /// <summary>Adds an error if the entry size varies, since byte rates then cannot be converted.</summary>
    public bool HasEntrySize(LocatedValue value)
    {
        if (double.IsNaN(EntryBytes))
        {
            errors.AddNeedingSeparateRuns(
                value,
                "bytes per second need a fixed entry_bytes, and here it varies; write entries per second such as \"5k/s\", or give "
                    + "entry_bytes one value");
        }

        return !double.IsNaN(EntryBytes);
    }

    private static string Hint(UnitKind unit, LocatedValue value, bool canBeAuto) => value.Kind switch
    {
        _ when Units.Words(unit).Length > 0 => "",
        JsonKind.Number when Units.NeedsUnit(unit) => " without a unit",
        JsonKind.Array => $"; to draw a value write {{\"{SpecReader.Choice}\": […]}} or {{\"uniform\": [from, to]}}",
        JsonKind.Text when canBeAuto && value.Text.Equals("auto", StringComparison.OrdinalIgnoreCase) =>
            "; \"auto\" can only be the whole value, in lower case",
        JsonKind.Text when ChoiceHint.For(unit, value) is { } hint => hint,
        JsonKind.Text when value.Text == Units.None => "; \"none\" can only be the whole value or one of a choice, and only of a limit",
        JsonKind.Text when unit is UnitKind.EntryRate or UnitKind.ByteRate && value.Text is [.. var number, 'b', '/', 's']
            && (!number.EndsWith('i') || number.Any(char.IsUpper))
            && Quantity.TryParse($"{number.TrimEnd('i')}bit/s", UnitKind.ByteRate, out _) =>
            $"; did you mean {QuotedText.Of($"{number.TrimEnd('i')}bit/s")}? Bytes take a capital B",
        JsonKind.Text when Units.WrittenAs(unit).Select(kind => Units.Nearest(value.Text, kind)).OfType<string>()
            .FirstOrDefault() is { } nearest =>
            $"; did you mean {QuotedText.Of(nearest)}?",
        _ => "",
    };
}
