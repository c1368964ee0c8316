using WalSweep.Readers;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Reads the values that people type in options and configs: those of <see cref="Units"/>, and sizes and rates in any
/// <see cref="ByteUnit"/>, such as 40Gi, 30MBps, 10Gbit/s and 96MB/15min.
/// </summary>
internal static class Quantity
{
    /// <summary>The value is in the kind's base unit, finite and not negative.</summary>
    public static bool TryParse(string text, UnitKind kind, out double value)
    {
        if (Units.TryParse(text, kind, out value))
        {
            return true;
        }

        var (length, amount) = (DecimalNumber.LengthOf(text), text.Split('/')[0].TrimEnd());
        if (kind == UnitKind.EntryRate && PeriodOf(text) is { } periodS && Units.TryParse(amount, UnitKind.Count, out var entries))
        {
            value = entries / periodS;
        }
        else if (Units.TryParse(text[..length], UnitKind.Ratio, out var number) && text[length..].TrimStart() is [>= 'A', ..] suffix
            && ByteUnit.Parse(suffix) is { } unit && kind == (unit.PerS is null ? UnitKind.Size : UnitKind.ByteRate))
        {
            // Units moves the decimal point, which can be a bit closer than a product.
            value = (Units.TryParse(amount, UnitKind.Size, out var exact) ? exact : number * unit.Bytes) / (unit.PerS ?? 1);
        }
        else
        {
            return false;
        }

        return double.IsFinite(value);
    }

    /// <summary>The seconds after the slash of a rate: 900 for 96MB/15min. Null if there is no such time.</summary>
    public static double? PeriodOf(string text) => text.Split('/') is [_, var time] ? ByteUnit.Parse($"B/{time.Trim()}")?.PerS : null;
}
