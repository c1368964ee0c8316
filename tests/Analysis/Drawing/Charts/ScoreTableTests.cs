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

    [Fact]
    public void A_phone_shows_the_whole_name_of_a_column()
    {
        List<string> columns = ["V1.5", "V1.5 tuned", "V2", "V2 with more retention"];
        var cells = columns.ConvertAll(_ => new ScoreCell("none", Rank.Best));
        var table = new ScoreTable(columns, [new("loses writes", IsHeading: true, cells)]);
        Assert.Empty(Drawn.Faults(new DeckSlide("slide", "Title", table, "").Figure with { WidthPx = 358 }));
    }
}
