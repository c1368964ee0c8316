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

    /// <summary>A promotion sets the head back just as a replica returns. The old term's rate does not size the new barrier.</summary>
    [Theory]
    [InlineData("v1")]
    [InlineData("v1_5")]
    public void The_best_recovery_judges_a_new_head_by_the_new_rate(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var naive = MixAgreementTests.Compare((version, GridScenarios.Draw(998_676_191, version)));

        // A gap of 10 entries shrinks to a barrier of 4 at 2 entries a second. The round trip takes 4 s.
        Assert.Equal(3 + 4, naive.Outcome!.Value.BestRecoveryS);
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
