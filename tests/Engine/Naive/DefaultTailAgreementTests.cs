using WalSweep.Tests.Engine.Rules;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, where the version decides whether a copy streams (spec/model.md §8).</summary>
[Sampled]
public sealed class DefaultTailAgreementTests
{
    [Fact]
    public void Both_simulators_agree_on_which_versions_and_mixes_stream()
    {
        var count = TestSample.Size(small: 600, full: 30_000, longest: 200_000);
        var seeds = Enumerable.Range(TestSample.Seed, count).ToArray();

        var compared = InParallel.Map(seeds, seed => MixAgreementTests.Compare(Draw((ulong)seed)))
            .Where(result => result.Outcome is { Rebuilds: > 0 })
            .ToList();

        var streamed = compared.Count(result => result.Words.Contains("streamed copy"));
        Assert.True(streamed > count / 20, $"only {streamed} trials with a streamed copy");
        Assert.True(compared.Count - streamed > count / 20, $"only {compared.Count - streamed} trials with a held copy");
    }

    private static (ProtocolVersion, GridScenario) Draw(ulong seed)
    {
        var builtIn = ProtocolVersion.All[(int)(seed / 2 % (ulong)ProtocolVersion.All.Count)];
        var (version, scenario) = seed % 2 == 0 ? (builtIn, GridScenarios.Draw(seed, builtIn)) : GridMixes.Draw(seed);
        if (seed % 10 == 1)
        {
            version = RandomMixes.Version(version.Rules!.Value.With(Rule.RebuildGrant, Behaviour.V21));
        }

        var parameters = scenario.Parameters with { RebuildTail = RebuildTail.Auto };
        return (version, scenario with { Name = $"default tail {seed}, {scenario.Name}", Parameters = parameters });
    }
}
