namespace WalSweep.Tests.Engine.Naive;

/// <summary>The comparison of <see cref="NaiveAgreementTests"/>, on seeds that change each night.</summary>
[Sampled]
public sealed class FurtherSeedTests
{
    public static TheoryData<string> Versions => NaiveAgreementTests.Versions;

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void Both_simulators_agree_exactly_on_further_seeds(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var fullSize = GridComparison.FullSize(version);
        var wanted = TestSample.Size(small: fullSize / 100, full: fullSize, longest: 10 * fullSize);
        var found = new GridComparison(version, wanted, firstSeed: 20_000 + TestSample.Seed);
        Assert.True(found.Differences == 0, found.FirstDifferences);
    }
}
