namespace WalSweep.Tests.Sweep.Running;

/// <summary>Estimates a sweep's duration from its first seconds. The samples are fixed, so no clock is involved.</summary>
public sealed class RehearsalTests
{
    /// <summary>Two seconds of slow code, then four at 100 scenarios a second.</summary>
    private static readonly Rehearsal.Look[] _looks =
        [new(0, 0, 0), new(10, 1, 0.9), new(60, 2, 1.8), new(160, 3, 1.9), new(260, 4, 1.9), new(360, 5, 2), new(460, 6, 2)];

    [Fact]
    public void The_rate_is_steady_once_JIT_compilation_dies_down() =>
        Assert.Equal([false, false, false, false, false, false, true],
            Enumerable.Range(1, _looks.Length).Select(count => Rehearsal.IsSteady(_looks[..count])));

    /// <summary>One scenario can outlast many samples.</summary>
    [Fact]
    public void There_is_no_steady_rate_until_a_scenario_has_finished()
    {
        List<Rehearsal.Look> looks = [.. Enumerable.Range(0, 50).Select(second => new Rehearsal.Look(0, second, 0))];
        Assert.False(Rehearsal.IsSteady(looks));
        looks.Add(new(1, 50, 0));
        Assert.True(Rehearsal.IsSteady(looks));
        Assert.Equal(50 + (9 * 4), Rehearsal.EstimateS(looks, 10));
        looks.AddRange([new(1, 51, 0), new(1, 52, 0), new(1, 53, 0), new(1, 54, 0)]);
        Assert.Equal(54 * 10, Rehearsal.EstimateS(looks, 10), precision: 6);
    }

    [Fact]
    public void The_rehearsal_ends_even_if_JIT_compilation_never_stops() =>
        Assert.True(Rehearsal.IsSteady([.. Enumerable.Range(0, 50).Select(second => new Rehearsal.Look(second, second, second))]));

    /// <summary>The slow start is counted once and not extrapolated.</summary>
    [Fact]
    public void The_estimate_extrapolates_the_most_recent_rate()
    {
        Assert.Equal(6 + 10, Rehearsal.EstimateS(_looks, 1460));
        Assert.Equal(6, Rehearsal.EstimateS(_looks, 400));
    }
}
