using WalSweep.Analysis.Why;

namespace WalSweep.Tests.Analysis.Why;

/// <summary>Which form a pattern takes, and how it reads. Parameters a and b are log-uniform from 1 to 100 in their base units.</summary>
public sealed class PatternFormTests
{
    [Theory]
    [InlineData(UnitKind.Duration, UnitKind.EntryRate, "a × b is over 120 entries")]
    [InlineData(UnitKind.Duration, UnitKind.ByteRate, "b × a is over 120 B")]
    [InlineData(UnitKind.Count, UnitKind.Duration, "b × a is over 2 min")]
    [InlineData(UnitKind.Size, UnitKind.Duration, "a × b is over 12 B × 10 s")]
    public void A_product_gets_a_fitting_unit(UnitKind ofA, UnitKind ofB, string expected) =>
        Assert.Equal([expected], Patterns(ofA, ofB, (a, b) => a * b > 120));

    [Theory]
    [InlineData(UnitKind.Size, UnitKind.ByteRate, "a ÷ b is over 3 s")]
    [InlineData(UnitKind.Size, UnitKind.Duration, "a ÷ b is over 3 B/s")]
    [InlineData(UnitKind.Duration, UnitKind.Count, "a ÷ b is over 3 s")]
    [InlineData(UnitKind.Size, UnitKind.EntryRate, "a ÷ b is over 30 B per 10/s")]
    [InlineData(UnitKind.Duration, UnitKind.Duration, "a is over 3 times b")]
    public void A_quotient_gets_a_fitting_unit(UnitKind ofA, UnitKind ofB, string expected) =>
        Assert.Equal([expected], Patterns(ofA, ofB, (a, b) => a / b > 3));

    [Fact]
    public void A_range_counts_as_one_condition() => Assert.Equal(
        ["a is between 8 s and 12 s, and b is between 20 s and 40 s"],
        Patterns(UnitKind.Duration, UnitKind.Duration, (a, b) => a is > 8 and <= 12 && b is > 20 and <= 40));

    /// <summary>Here b only goes from 1 to 1.26, so a alone predicts nearly every case.</summary>
    [Fact]
    public void A_threshold_is_preferred_to_a_product_that_is_hardly_better() => Assert.Matches(
        @"^a is over [\d.]+ s$",
        Assert.Single(Patterns(UnitKind.Duration, UnitKind.Ratio, (a, b) => a * b > 9, decadesOfB: 0.1)));

    private static IEnumerable<string> Patterns(UnitKind ofA, UnitKind ofB, Func<double, double, bool> isCase, double decadesOfB = 2)
    {
        var random = new Random(1);
        double[] Draw(double decades) => [.. Enumerable.Range(0, 20_000).Select(_ => Math.Pow(10, decades * random.NextDouble()))];
        double[][] values = [Draw(2), Draw(decadesOfB)];
        Feature[] features = [new("a", ofA, (_, _) => 0) { Key = "a" }, new("b", ofB, (_, _) => 0) { Key = "b" }];
        var pairs = FeaturePairs.Of(features, values, [new("a", 1, new(1, 1)), new("b", 1, new(1, 1))]);
        var finder = new PatternFinder(
            [.. features, .. pairs.Select(pair => pair.Feature)], [.. values, .. pairs.Select(pair => pair.Values)],
            [.. values[0].Zip(values[1], isCase)], new());
        return finder.Find().Select(pattern => pattern.Text.Replace('\u00a0', ' '));
    }
}
