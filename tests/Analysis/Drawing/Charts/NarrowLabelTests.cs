namespace WalSweep.Tests.Analysis.Charts;

/// <summary>A phone shows every label in full.</summary>
public sealed class NarrowLabelTests
{
    [Fact]
    public void A_long_label_makes_the_rows_of_bars_taller()
    {
        const string Label = "V1.5 patched: no timer, streams during a rebuild";
        AssertShows(new HarmBars("never recovers", [new(Label, 0.5, "50 %"), new("V2", 0, "none")]), Label);
    }

    [Fact]
    public void A_label_without_room_between_the_curves_goes_below_them()
    {
        const string Label = "rebuild only if faster: 5 min";
        var axis = new ChartAxis(new Axis("time", "time", AxisUnit.Seconds, AxisScale.Linear, 0, 10, 1));
        var curve = new Series("", 0, [.. Enumerable.Range(0, 11).Select(x => new ChartPoint(x, x % 2 * 10))]);
        var zigzag = new CurvePicture(new(axis, axis) { IsLarge = true }, [curve]);
        AssertShows(zigzag with { Guides = [new(5, DeckStyles.Guide, Label) { LabelStyle = DeckStyles.GoodText }] }, Label);
    }

    private static void AssertShows(IPicture picture, string label)
    {
        var figure = new DeckSlide("slide", "Title", picture, "").Figure.Narrow();
        var texts = Drawn.Parse(Drawn.Alone(figure)).Descendants().Where(part => part.Name.LocalName == "text");
        Assert.Contains(label, string.Join(' ', texts.Select(text => text.Value)), StringComparison.Ordinal);
        Assert.Empty(Drawn.Faults(figure));
    }
}
