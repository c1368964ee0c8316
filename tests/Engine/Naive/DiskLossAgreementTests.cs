namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, in the drawn scenarios with most crashes turned into disk losses.</summary>
[Sampled]
public sealed class DiskLossAgreementTests
{
    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void Both_simulators_agree_exactly_when_disks_are_lost(string name) =>
        RequireAgreement(name, TestSample.Seed, TestSample.Size(small: 40, full: 400, longest: 4_000));

    /// <summary>Only the fixed seeds are known to cover these rare events.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    [Nightly]
    public void Both_simulators_agree_on_every_kind_of_disk_loss(string name)
    {
        var words = RequireAgreement(name, firstSeed: 0, size: 200);
        HashSet<string> mustOccur = ["primary lost its disk", "replica lost its disk", "blank primary replaced while it runs"];
        Assert.Superset(mustOccur, words);
        Assert.Equal(Paces(name), words.Contains("paced for a lost disk"));
    }

    /// <summary>A replaced primary loses its disk, is rebuilt to a lower position, and is promoted during its hold.</summary>
    [Fact]
    public void Both_simulators_agree_when_a_node_is_promoted_after_losing_its_disk()
    {
        var scenario = Draw(10903, ProtocolVersion.V22)!;
        var naive = scenario.RunNaively(ProtocolVersion.V22).Outcome!.Value;
        Assert.Equal(2, naive.Promotions);
        Assert.True(NaiveAgreementTests.AreEqual(naive, NaiveAgreementTests.RunEngine(scenario, ProtocolVersion.V22)));
    }

    /// <summary>A replica loses its disk while it waits for a rebuild. Its old position lies beyond the new primary's head.</summary>
    [Fact]
    public void A_position_from_a_lost_disk_does_not_block_a_later_promotion()
    {
        var scenario = Draw(352028861, ProtocolVersion.V23)!;
        var engine = NaiveAgreementTests.RunEngine(scenario, ProtocolVersion.V23);
        Assert.Equal(2, engine.Promotions);
        Assert.True(NaiveAgreementTests.AreEqual(scenario.RunNaively(ProtocolVersion.V23).Outcome!.Value, engine));

        var asReleased = scenario with { Parameters = scenario.Parameters with { IsUncorrected = true } };
        Assert.Equal(Ending.Unavailable, NaiveAgreementTests.RunEngine(asReleased, ProtocolVersion.V23).Ended);
    }

    private static bool Paces(string name) => name is "v2_2" or "v2_3";

    /// <summary>Returns what happened in the compared scenarios.</summary>
    private static HashSet<string> RequireAgreement(string name, int firstSeed, int size)
    {
        var version = ProtocolVersion.Find(name)!;
        var wanted = size * (ProtocolVersion.Generations.Contains(version) || Paces(name) ? 5 : 1);
        var words = new HashSet<string>();
        for (var (seed, compared) = ((ulong)firstSeed, 0); compared < wanted; seed++)
        {
            if (Draw(seed, version) is not { } scenario || scenario.RunNaively(version) is not { Outcome: { } naive } result)
            {
                continue;
            }

            compared++;
            words.UnionWith(result.Words);
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        return words;
    }

    /// <summary>The scenario of a seed; null if it loses no disk.</summary>
    internal static GridScenario? Draw(ulong seed, ProtocolVersion version)
    {
        var (scenario, random) = (GridScenarios.Draw(seed, version), new GridRandom(seed ^ 0x3C6EF372FE94F82B));
        Fault Worsen(Fault fault) => fault.Kind == FaultKind.Crash && random.Percent(65) ? fault with { Kind = FaultKind.DiskLoss } : fault;
        List<Fault> timeline = [.. scenario.Timeline.Select(Worsen)];
        return timeline.Exists(fault => fault.Kind == FaultKind.DiskLoss) ? scenario with { Timeline = timeline } : null;
    }
}
