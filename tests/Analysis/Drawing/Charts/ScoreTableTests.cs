namespace WalSweep.Tests.Analysis.Charts;

public sealed class ScoreTableTests
{
    /// <summary>Each width is that in DejaVu Sans, the widest font of the page's list, with the label's indent.</summary>
    [Theory]
    [InlineData("Safe in our search, if a disk dies", true, 272)]
    [InlineData("stalls writes over a minute", false, 212)]
    public void The_cells_begin_after_the_widest_label(string label, bool isHeading, double widthPx)
    {
        var table = new ScoreTable(["V2"], [new(label, isHeading, [new("none", Rank.Best)])]);
        var svg = Drawn.Parse(Drawn.Alone(new DeckSlide("slide", "Title", table, "").Figure));
        var tint = svg.Descendants().Single(part => (string?)part.Attribute("class") == DeckStyles.BestGround);
        Assert.InRange((double)tint.Attribute("x")! - Figure.MarginPx, widthPx, 1.1 * widthPx);
    }
}
