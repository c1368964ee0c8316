using WalSweep.Analysis.Checking;

namespace WalSweep.Analysis.Why;

internal sealed record FeatureValues(Feature Feature, double[] Values);

/// <summary>Products and quotients of the parameters that matter most. Trying all pairs would be slow and find coincidences.</summary>
internal static class FeaturePairs
{
    private const int _mostParameters = 4;
    private const double _leastEffect = 0.05;
    private const int _medianSample = 1001;

    /// <summary>The order of a pair's two parts. It puts the numerator first, as in bytes per second.</summary>
    private static readonly UnitKind[] _order =
        [UnitKind.Size, UnitKind.ByteRate, UnitKind.Duration, UnitKind.EntryRate, UnitKind.Count, UnitKind.Ratio, UnitKind.Probability];

    /// <summary>The effects must be sorted, the largest first.</summary>
    public static List<FeatureValues> Of(IReadOnlyList<Feature> features, double[][] values, IEnumerable<Effect> effects)
    {
        var all = features.Zip(values, (feature, own) => new FeatureValues(feature, own)).Where(one => _order.Contains(one.Feature.Unit));
        var parts = effects.Where(effect => effect.Total >= _leastEffect)
            .SelectMany(effect => all.Where(one => one.Feature.Key == effect.Name)).Take(_mostParameters)
            .OrderBy(part => Array.IndexOf(_order, part.Feature.Unit)).ThenByDescending(Typical).ToList();
        return [.. parts.SelectMany((a, index) => parts.Skip(index + 1).SelectMany(b => new[] { Product(a, b), Quotient(a, b) }))];
    }

    private static FeatureValues Product(FeatureValues a, FeatureValues b)
    {
        FeatureValues In(UnitKind unit, string suffix = "", double scale = 1) =>
            Combine(a, b, $"{a.Feature.Name} × {b.Feature.Name}", unit, suffix, (x, y) => x * y / scale);
        return (a.Feature.Unit, b.Feature.Unit) switch
        {
            (UnitKind.Duration, UnitKind.EntryRate) => In(UnitKind.Ratio, " entries"),
            (UnitKind.ByteRate, UnitKind.Duration) => In(UnitKind.Size),
            (UnitKind.Size, UnitKind.EntryRate) when a.Feature.Key == VolumeParameters.EntryBytes.Key => In(UnitKind.ByteRate),
            _ when IsPure(b) => In(IsPure(a) ? UnitKind.Ratio : a.Feature.Unit),

            // Nobody has a feel for square seconds, so the threshold is a product too: "over 5 ms × 2 s".
            _ => In(a.Feature.Unit, $" × {b.Feature.ValueText(Typical(b))}", Typical(b)),
        };
    }

    private static FeatureValues Quotient(FeatureValues a, FeatureValues b)
    {
        FeatureValues In(UnitKind unit, string suffix = "", double scale = 1) =>
            Combine(a, b, $"{a.Feature.Name} ÷ {b.Feature.Name}", unit, suffix, (x, y) => x / y * scale);
        if (a.Feature.Unit == b.Feature.Unit)
        {
            var ratio = In(UnitKind.Ratio);
            return ratio with { Feature = ratio.Feature with { Name = a.Feature.Name, Whole = b.Feature.Name } };
        }

        return (a.Feature.Unit, b.Feature.Unit) switch
        {
            (UnitKind.Size, UnitKind.ByteRate) => In(UnitKind.Duration),
            (UnitKind.Size, UnitKind.Duration) => In(UnitKind.ByteRate),
            _ when IsPure(b) => In(IsPure(a) ? UnitKind.Ratio : a.Feature.Unit),
            _ => In(a.Feature.Unit, $" per {b.Feature.ValueText(Typical(b))}", Typical(b)),
        };
    }

    private static FeatureValues Combine(
        FeatureValues a, FeatureValues b, string name, UnitKind unit, string suffix, Func<double, double, double> combine) => new(
        new(name, unit, (mixer, trial) => combine(a.Feature.Of(mixer, trial), b.Feature.Of(mixer, trial)))
        {
            IsPair = true,
            Suffix = suffix,
        },
        [.. a.Values.Zip(b.Values, combine)]);

    private static bool IsPure(FeatureValues part) => !Units.NeedsUnit(part.Feature.Unit);

    /// <summary>The median of the positive values, rounded to one digit.</summary>
    private static double Typical(FeatureValues part)
    {
        double[] sorted = [.. part.Values.Where(value => value > 0 && double.IsFinite(value)).Take(_medianSample).Order()];
        return sorted.Length == 0 ? 1 : Shrinker.Rounded(sorted[sorted.Length / 2], part.Feature.Unit, 1);
    }
}
