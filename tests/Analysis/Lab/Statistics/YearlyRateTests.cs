namespace WalSweep.Tests.Analysis.Statistics;

public sealed class YearlyRateTests
{
    [Theory]
    [InlineData(1234, 1300, "1,200 a year")]
    [InlineData(1.01, 1.1, "once a year")]
    [InlineData(0.74, 0.8, "0.74 a year")]
    [InlineData(1 / 27.2, 1 / 24.0, "once in 27 years")]
    [InlineData(1 / 27.2, 1 / 20.0, "about once in 30 years")]
    [InlineData(1 / 27.2, 1 / 8.9, "less than once in 8 years")]
    [InlineData(1 / 2.3e6, 1 / 2.2e6, "once in 2.3 million years")]
    [InlineData(1 / 999_000.0, 1 / 990_000.0, "once in 1 million years")]
    [InlineData(0, 1 / 38_000.0, "less than once in 30,000 years")]
    [InlineData(0, 1e-9, "less than once in 1 billion years")]
    [InlineData(0, 3.2, "less than 4 a year")]
    public void A_rate_has_the_digits_that_its_interval_bears_out(double perYear, double high, string text) =>
        Assert.Equal(text, YearlyRate.Of(new Measured(perYear, new(0, high))));

    [Theory]
    [InlineData("0.01/year", 0.01)]
    [InlineData("1e-3 per year", 0.001)]
    [InlineData("1,200 a year", 1200.0)]
    [InlineData("once in 1,000 years", 0.001)]
    [InlineData("Once in 2.5 million years", 4e-7)]
    [InlineData("once a year", 1.0)]
    [InlineData("0,5/year", null)]
    [InlineData("once in 0 years", null)]
    [InlineData("1%", null)]
    [InlineData("5", null)]
    public void A_rate_is_read_as_it_is_written(string text, double? perYear) => Assert.Equal(perYear, YearlyRate.Parse(text));

    [Theory]
    [InlineData("0.03 times a year")]
    [InlineData("2 times a year")]
    [InlineData("once a year")]
    [InlineData("once in 125 years")]
    [InlineData("once in 2.5 million years")]
    public void A_limit_is_echoed_as_it_was_typed(string text) => Assert.Equal(text, YearlyRate.Exact(YearlyRate.Parse(text)!.Value));
}
