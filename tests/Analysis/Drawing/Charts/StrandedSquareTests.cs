namespace WalSweep.Tests.Analysis.Charts;

public sealed class StrandedSquareTests
{
    [Theory]
    [InlineData(0.46)]
    [InlineData(0.2)]
    public void The_square_covers_the_share_of_a_cell_that_does_not_recover(double share)
    {
        var corners = StrandedSquare.Outline(new(5, 7, 20, 10), share);
        Assert.Equal(share * 20 * 10, (corners[2].X - corners[0].X) * (corners[2].Y - corners[0].Y), 9);
    }
}
