using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Text;

[Sampled]
public sealed class DisplayTextTests
{
    [Theory]
    [InlineData(null, "")]
    [InlineData("  a\tb\r\nc ", "a b  c")]
    [InlineData("x\u0007y", "x\ufffdy")]
    [InlineData("x\ud83c\udf12y", "x\ud83c\udf12y")]
    [InlineData("x\u202ey", "x\ufffdy")]
    public void Cleaned_text_is_one_line_of_printable_characters(string? text, string expected) =>
        Assert.Equal(expected, DisplayText.Clean(text));

    [Fact]
    public void An_unpaired_surrogate_is_replaced()
    {
        // Not part of the theory above, because attributes store UTF-8, which cannot hold these.
        Assert.Equal("x\ufffdy", DisplayText.Clean("x\ud83dy"));
        Assert.Equal("x\ufffd", DisplayText.Clean("x\udf12"));
    }

    [Fact]
    public void Truncation_does_not_split_a_character()
    {
        string moons = string.Concat(Enumerable.Repeat("🌒", DisplayText.MaxLength + 1));
        Assert.Equal(string.Concat(Enumerable.Repeat("🌒", DisplayText.MaxLength)) + "…", DisplayText.Clean(moons));
    }

    [Fact]
    public void Wrapped_lines_fit_and_keep_all_words_or_end_in_an_ellipsis()
    {
        // A line that fits exactly can measure 318.0000000000001 px instead of 318.
        const double RoundingPx = 1e-9;
        Gen<string> words = Gen.Elements("a", "replica", "w·T", "夜夜夜", "🌒🌒", "extraordinarilylongwordthatneverends", "of");
        Check.One(
            Seeds.Fixed,
            Prop.ForAll(words.ListOf().ToArbitrary(), Gen.Choose(40, 400).ToArbitrary(), Gen.Choose(1, 6).ToArbitrary(),
                (list, widthPx, maxLines) =>
                {
                    string text = string.Join(' ', list);
                    List<string> lines = DisplayText.Wrap(text, widthPx, 12, maxLines);
                    string joined = string.Concat(lines).Replace(" ", "", StringComparison.Ordinal);
                    string all = text.Replace(" ", "", StringComparison.Ordinal);
                    bool complete = joined == all
                        || (lines.Count == maxLines && joined.EndsWith('…') && all.StartsWith(joined[..^1], StringComparison.Ordinal));
                    return complete && lines.Count <= maxLines
                        && lines.All(line => DisplayText.WidthPx(line, 12) <= widthPx + RoundingPx && line.Length > 0);
                }));
    }
}
