namespace WalSweep.Tests.Engine;

/// <summary>The kinds of random scenarios that a test can use.</summary>
public enum ScenarioFamily
{
    /// <summary>Replicas are lost, the primary never: <see cref="RandomScenarios"/>.</summary>
    Replicas,

    /// <summary>Primaries are lost too: <see cref="RandomFailovers"/>.</summary>
    Failovers,

    /// <summary>Both, with changes of the rebuild and catch-up rates: <see cref="RandomThrottles"/>.</summary>
    Throttles,

    /// <summary>The same, with copies that share their link with the live writes.</summary>
    SharedLinks,

    /// <summary>Like <see cref="Throttles"/>, but each version decides whether its copies stream.</summary>
    DefaultTails,
}

internal static class ScenarioFamilies
{
    /// <summary>Returns a function that draws the next scenario.</summary>
    public static Func<TestScenario> Drawing(this ScenarioFamily family, int seed) => family switch
    {
        ScenarioFamily.Failovers => new RandomFailovers(seed).Next,
        ScenarioFamily.Throttles => new RandomThrottles(seed).Next,
        ScenarioFamily.SharedLinks => OnSharedLinks(new RandomThrottles(seed), new Random(seed)),
        ScenarioFamily.DefaultTails => WithDefaultTails(new RandomThrottles(seed)),
        _ => new RandomScenarios(seed).Next,
    };

    private static Func<TestScenario> WithDefaultTails(RandomThrottles scenarios) => () =>
    {
        var drawn = scenarios.Next();
        return new TestScenario(drawn.Parameters with { RebuildTail = RebuildTail.Auto }, drawn.Timeline);
    };

    /// <summary>Every second link is near the write rate, where a burst or another copy can stall a copy.</summary>
    private static Func<TestScenario> OnSharedLinks(RandomThrottles scenarios, Random random) => () =>
    {
        var drawn = scenarios.Next();
        var p = drawn.Parameters with { RebuildTail = RebuildTail.Shared };
        if (p.WriteRatePerS > 0 && random.Next(2) == 0)
        {
            p.RebuildRateBytesPerS = (0.5 + (3 * random.NextDouble())) * p.SharedBytesPerS;
        }

        return new TestScenario(p, drawn.Timeline);
    };
}
