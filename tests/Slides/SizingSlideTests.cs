using SkiaSharp;

namespace WalSweep.Tests.Slides;

/// <summary>The slide shows the share of outages that it is given, read from its pixels.</summary>
public sealed class SizingSlideTests
{
    private static readonly SKColor _first = SKColor.Parse(VersionTheme.ColourOf(0, isDark: false));
    private static readonly SKColor _frame = SKColor.Parse(Palette.Frame(isDark: false));

    private static SizingSlideContent Content(params double[] leastRetentions) =>
        new("Keep it", [new SizingCurve("V2", leastRetentions)], 0.99, new SizingMark(1e6, "today: 1 MB"), null);

    [Fact]
    public void The_curve_ends_at_the_share_of_outages_that_some_retention_can_cover()
    {
        // The curves for 100 % and 0 % show where 75 % must be.
        int[] ends =
        [
            .. new[] { Content(1e5, 1e6, 1e7, 1e8), Content(
                1e5, 1e6, 1e7, double.PositiveInfinity), Content([.. Enumerable.Repeat(double.PositiveInfinity, 4)]) }.Select(EndOfCurve),
        ];
        Assert.True(ends[2] - ends[0] > 500, $"all caught up at {ends[0]}, none at {ends[2]}");
        Assert.InRange(ends[1], (0.75 * ends[0]) + (0.25 * ends[2]) - 4, (0.75 * ends[0]) + (0.25 * ends[2]) + 4);
    }

    [Fact]
    public void A_slide_with_extreme_text_and_numbers_still_renders()
    {
        var odd = new SizingSlideContent(
            string.Concat(Enumerable.Repeat("<b>很长</b> \u202e\0 ", 60)),
            [new SizingCurve("", []), new SizingCurve(new string('V', 300), [0, 0])], 1, new SizingMark(0, "0 B"),
            new SizingMark(double.MaxValue, "all"));
        using var bitmap = SKBitmap.Decode(SizingSlide.Draw(odd));
        Assert.Equal((1920, 1080), (bitmap.Width, bitmap.Height));
    }

    /// <summary>The middle of the curve just left of the frame.</summary>
    private static int EndOfCurve(SizingSlideContent content)
    {
        using var bitmap = SKBitmap.Decode(SizingSlide.Draw(content));
        var frame = Enumerable.Range(0, bitmap.Width).Last(x => bitmap.GetPixel(x, 600) == _frame);
        int[] rows = [.. Enumerable.Range(0, bitmap.Height).Where(y => bitmap.GetPixel(frame - 4, y) == _first)];
        return (rows[0] + rows[^1]) / 2;
    }
}
