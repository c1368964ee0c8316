using SkiaSharp;

namespace WalSweep.Tests.Slides;

/// <summary>Figures and texts as pixels.</summary>
public sealed class PictureTests
{
    /// <summary>The style sheet of all figures names colours by class, and has others for a dark screen.</summary>
    [Fact]
    [Heavy]
    public void A_figure_is_rendered_with_the_light_theme_colours()
    {
        using var picture = SKBitmap.Decode(Slide.ToPng(new Figure("swatch", "", new Swatch()) { WidthPx = 200, HasWords = false }));
        Assert.Equal(1600, picture.Width);
        Assert.Equal(SKColor.Parse(Palette.GreenLine(isDark: false)), picture.GetPixel(400, 400));
        Assert.Equal(SKColors.White, picture.GetPixel(1200, 400));
    }

    [Fact]
    public void Text_uses_the_bundled_font_and_is_wrapped_or_cut_to_fit()
    {
        Assert.Equal("Inter", SlideFonts.For('a', isBold: false).FamilyName);
        var text = new SlideText(40, true, SKColors.Black);
        Assert.InRange(text.WidthPx("retention"), 150, 250);
        Assert.Equal("one", text.Fitting("one", 200));
        Assert.Equal(["one two", "three four"], text.Wrap("one two three four", text.WidthPx("three four"), 2));
        Assert.EndsWith("…", text.Wrap("one two three four five", text.WidthPx("three four"), 2)[1], StringComparison.Ordinal);
        Assert.All(text.Wrap(string.Concat(Enumerable.Repeat("long\u0001word", 50)), 500, 2),
            line => Assert.True(text.WidthPx(line) <= 500, line));
    }

    [Theory]
    [InlineData(100, 300)]
    [InlineData(400, 834)]
    public void A_slide_shrinks_a_picture_only_if_it_is_too_tall(double sidePx, int mostPx)
    {
        using var slide = SKBitmap.Decode(Slide.Of("Title", "origin", new Swatch(sidePx)).ToPng());
        var green = SKColor.Parse(Palette.GreenLine(isDark: false));
        Assert.InRange(Enumerable.Range(0, slide.Height).Count(y => slide.GetPixel(100, y) == green), 0.95 * mostPx, mostPx);
    }

    /// <summary>A green square.</summary>
    private sealed record Swatch(double SidePx = 100) : IPicture
    {
        public string Description => "";

        public double Draw(ICanvas canvas, Room room)
        {
            canvas.Rectangle(new(room.X, room.Y, SidePx, SidePx), Theme.Better);
            return room.Y + SidePx;
        }
    }
}
