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

    /// <summary>The writes double just as a paced copy ends. Faults come first, so that is like a tick earlier.</summary>
    [Fact]
    public void A_fault_at_the_end_of_a_copy_does_not_lift_its_write_limit_early()
    {
        var tied = GridScenarios.Draw(482_947_554, ProtocolVersion.V23);
        Fault Advanced(Fault fault) => fault.TimeS == 404 * tied.DtS ? fault with { TimeS = fault.TimeS - tied.DtS } : fault;
        var earlier = tied with { Timeline = [.. tied.Timeline.Select(Advanced)] };
        var blockedS = MixAgreementTests.Compare((ProtocolVersion.V23, tied)).Outcome!.Value.BlockedS;
        Assert.Equal(NaiveAgreementTests.RunEngine(earlier, ProtocolVersion.V23).BlockedS, blockedS, tolerance: tied.DtS);
    }
}
