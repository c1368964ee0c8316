using System.Collections.Concurrent;

namespace WalSweep.Tests.Engine.Search;

/// <summary>Averages hide a rare disaster, so this looks for single scenarios in which a version fails badly.</summary>
public sealed class FlawSearchTests(ITestOutputHelper output)
{
    // V2.3 was mended on lower seeds.
    private const int _firstSeed = 200_000_000;

    /// <summary>These are published as weak spots in configs/weak-spots/README.md.</summary>
    private static readonly Flaw[] _published = [Flaw.NeverPromotes, Flaw.LosesWritesWithAllTheirDisks];

    /// <summary>So are these, but they show in fewer than two scenarios in a million.</summary>
    private static readonly Flaw[] _rare = [Flaw.LosesWrites, Flaw.CopiesInVain];

    [Fact]
    public void A_small_search_finds_only_the_published_flaws_of_V23() => RequireOnlyPublished(4_000);

    [Fact]
    [Heavy]
    public void A_large_search_finds_only_the_published_flaws_of_V23() => RequireOnlyPublished(TestSample.IsLong ? 10_000_000 : 60_000);

    [Theory]
    [InlineData(Flaw.BlocksForGood)]
    [InlineData(Flaw.CopiesInVain)]
    [InlineData(Flaw.LosesWrites)]
    [Heavy]
    public void The_search_finds_the_flaws_of_V22_and_shrinks_them(Flaw flaw)
    {
        var found = Enumerable.Range(_firstSeed, 60_000).Select(WideScenario.Draw)
            .First(scenario => Shows(ProtocolVersion.V22, scenario.Build()!, flaw));
        var smallest = found.Shrink(scenario => Shows(ProtocolVersion.V22, scenario, flaw));
        output.WriteLine(smallest.ToString());
        Assert.InRange(smallest.Incidents.Count, 1, 4);
        Assert.False(Shows(ProtocolVersion.V23, smallest.Build()!, flaw), smallest.ToString());
    }

    private static bool Shows(ProtocolVersion version, TestScenario scenario, Flaw flaw)
    {
        var state = new TrialState();
        return Flaws.Of(version, scenario, ref state).Contains(flaw);
    }

    private void RequireOnlyPublished(int count)
    {
        var found = new ConcurrentBag<(Flaw Flaw, int Seed)>();
        Parallel.ForEach(Partitioner.Create(_firstSeed, _firstSeed + count, 1_000), range =>
        {
            var state = new TrialState();
            for (var seed = range.Item1; seed < range.Item2; seed++)
            {
                foreach (var flaw in Flaws.Of(ProtocolVersion.V23, WideScenario.Draw(seed).Build()!, ref state))
                {
                    found.Add((flaw, seed));
                }
            }
        });

        var byFlaw = found.ToLookup(one => one.Flaw, one => one.Seed);
        output.WriteLine($"{count} scenarios: {string.Join(", ", byFlaw.Select(seeds => $"{seeds.Key} in {seeds.Count()}"))}");
        var unknown = byFlaw.Where(seeds => !_published.Contains(seeds.Key))
            .Where(seeds => seeds.Count() > (_rare.Contains(seeds.Key) ? 2 * (count / 1_000_000) : 0));
        Assert.All(unknown, seeds => Assert.Fail(
            $"{seeds.Key} in {seeds.Count()} scenarios. The first, seed {seeds.Min()}, shrinks to:\n"
            + WideScenario.Draw(seeds.Min()).Shrink(scenario => Shows(ProtocolVersion.V23, scenario, seeds.Key))));
    }
}
