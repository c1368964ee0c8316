namespace WalSweep.Tests.Analysis.Statistics;

public sealed class BisectionTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(37)]
    [InlineData(99)]
    public void A_whole_edge_is_found_from_either_side(long edge)
    {
        Assert.Equal(edge, Bisection.Whole(passing: 0, failing: 100, number => number <= edge));
        Assert.Equal(edge, Bisection.Whole(passing: 99, failing: -1, number => number >= edge));
    }

    [Fact]
    public void A_real_edge_is_rounded_to_the_side_that_passes()
    {
        Assert.InRange(Bisection.Largest(0, 1e9, number => number <= Math.PI), 3.1412, Math.PI);
        Assert.InRange(Bisection.Least(0, 1e9, number => number >= Math.PI), Math.PI, 3.142);
    }

    [Fact]
    public void A_search_in_which_nothing_passes_ends_soon_at_its_start()
    {
        var tests = 0;
        bool Fails(double number)
        {
            tests++;
            return false;
        }

        Assert.Equal(0, Bisection.Largest(0, 1, Fails));
        Assert.Equal(60, tests);
    }
}
