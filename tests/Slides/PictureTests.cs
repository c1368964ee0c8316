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
        using var picture = SKBitmap.Decode(FigurePicture.Of(new Swatches()));
        Assert.Equal(1600, picture.Width);
        Assert.Equal(SKColor.Parse(Theme.ColourOf(0, 3, isDark: false)), picture.GetPixel(400, 400));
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

    /// <summary>A square of the first outcome's colour, on the left half.</summary>
    private sealed class Swatches : IFigure
    {
        public string Name => "swatches";

        public double WidthPx => 200;

        public double HeightPx => 100;

        public string Title => "";

        public string Description => "";

        public void Draw(ICanvas canvas) => canvas.Rectangle(new BoxPx(0, 0, 100, 100), Theme.OutcomeStyle(0, 3));
    }
}
