namespace WalSweep.Tests.Analysis.Charts;

public sealed class StrandedSquareTests
{
    [Theory]
    [InlineData(5400, 0, 4600, 0.46)]
    [InlineData(49, 0, 51, 0.51)]
    [InlineData(40, 40, 20, 0.2)]
    [InlineData(3, 0, 2, 0.4)]
    public void The_square_covers_the_share_of_a_cell_that_does_not_recover(long caughtUp, long rebuilt, long stranded, double share)
    {
        var look = CellLook.Of(new(caughtUp, rebuilt, 0, stranded))!;
        var corners = StrandedSquare.Outline(new(5, 7, 20, 10), look.StrandedShare);
        Assert.Equal(share * 20 * 10, (corners[2].X - corners[0].X) * (corners[2].Y - corners[0].Y), 9);
    }

    [Fact]
    public void A_cell_in_the_colour_of_stranded_replicas_needs_no_square() =>
        Assert.Equal(0, CellLook.Of(new(10, 0, 0, 90))!.StrandedShare);
}
