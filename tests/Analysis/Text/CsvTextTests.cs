namespace WalSweep.Tests.Analysis.Text;

public sealed class CsvTextTests
{
    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("", "")]
    [InlineData("odd, name", "\"odd, name\"")]
    [InlineData("a \"name\"", "\"a \"\"name\"\"\"")]
    [InlineData("two\nlines", "\"two\nlines\"")]
    [InlineData("two\rlines", "\"two\rlines\"")]
    public void A_field_with_a_comma_quote_or_line_break_is_quoted(string field, string expected) =>
        Assert.Equal($"before,{expected},after\n", CsvText.Line(["before", field, "after"]));
}
