using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Picks the values that stand for a spec in a comparison, and spells them as people would type them.</summary>
internal static class RoundValues
{
    private const int _mostDigits = 6;

    /// <summary>The ends of a long-tailed distribution are arbitrary, so the outer values lie a little inside.</summary>
    private static readonly double[] _quantiles = [0.02, 0.25, 0.5, 0.75, 0.98];

    /// <summary>A constant's value, all values of a choice, or up to five round values of a distribution.</summary>
    /// <param name="spec">A constant or a drawn spec.</param>
    /// <param name="unit">The unit of its values.</param>
    /// <param name="entryBytes">With it, a rate is spelled in bytes if that is shorter. NaN if the entry size varies.</param>
    public static List<SpelledValue> Of(ParameterSpec spec, UnitKind unit, double entryBytes)
    {
        double[] exact = spec switch
        {
            ConstantSpec constant => [constant.Value],
            ChoiceSpec choice => [.. choice.Values],
            _ => QuantilesOf((DrawnSpec)spec),
        };
        double[] typed = spec is FamilySpec ? [exact[0], exact[^1]] : exact;
        var isInBytes = unit == UnitKind.EntryRate && !double.IsNaN(entryBytes)
            && typed.Sum(rate => DigitsOf(rate * entryBytes, UnitKind.ByteRate)) < typed.Sum(rate => DigitsOf(rate, unit));
        var shownUnit = isInBytes ? UnitKind.ByteRate : unit;
        var scale = isInBytes ? entryBytes : 1;
        if (spec is ConstantSpec or ChoiceSpec)
        {
            return [.. exact.Select(value => new SpelledValue(Units.Format(value * scale, shownUnit), value))];
        }

        var rounded = RoundAll([.. exact.Distinct().Select(value => value * scale)], shownUnit, keepsEnds: IsRange(spec));
        return [.. rounded.Select(value => new SpelledValue(Units.Format(value, shownUnit), value / scale))];
    }

    private static bool IsRange(ParameterSpec spec) => spec is FamilySpec { Family.IsPair: true };

    private static double[] QuantilesOf(DrawnSpec spec)
    {
        var values = Array.ConvertAll(_quantiles, spec.Distribution.Sample);
        Array.Sort(values);
        return IsRange(spec) ? [spec.Distribution.Min, .. values[1..^1], spec.Distribution.Max] : values;
    }

    private static int DigitsOf(double value, UnitKind unit) => Units.Format(value, unit).Count(digit => digit is >= '1' and <= '9');

    /// <summary>Uses the fewest digits that keep ascending values apart. For binary sizes, it tries powers of two first.</summary>
    private static double[] RoundAll(double[] exact, UnitKind unit, bool keepsEnds)
    {
        static bool IsBinary(string text) => text.Contains("iB", StringComparison.Ordinal);
        double SizeOf(string suffix) => Units.TryParse("1", suffix, unit, out var size) ? size : 1;

        var isBinary = IsBinary(Units.Format(exact[^1], unit));
        var suffixes = Units.Suffixes(unit).Where(suffix => IsBinary(suffix) == isBinary || SizeOf(suffix) == 1).ToList();
        double Round(double value, int digits)
        {
            var suffix = suffixes.Find(one => SizeOf(one) <= value) ?? suffixes[^1];
            var number = (value / SizeOf(suffix)).ToString($"G{digits}", CultureInfo.InvariantCulture);
            return Units.TryParse(number, suffix, unit, out var round) ? round : value;
        }

        for (var digits = isBinary ? 0 : 1; digits <= _mostDigits; digits++)
        {
            var rounded = Array.ConvertAll(exact, value => digits == 0 ? NearestPowerOfTwo(value) : Round(value, digits));
            if (keepsEnds)
            {
                rounded[0] = exact[0];
                rounded[^1] = exact[^1];
            }

            var ascends = rounded.Zip(rounded.Skip(1), (lower, higher) => lower < higher).All(isLower => isLower);
            if (ascends && (unit != UnitKind.Size || rounded.All(double.IsInteger)))
            {
                return rounded;
            }
        }

        return exact;
    }

    private static double NearestPowerOfTwo(double value) => Math.ScaleB(1, Math.ILogB(value * 4 / 3));
}

/// <summary>A value in its base unit, and how a config would spell it.</summary>
internal sealed record SpelledValue(string Text, double Value);
