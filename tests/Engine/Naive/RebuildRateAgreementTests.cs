namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, in the drawn scenarios with changes of the rebuild rate added.</summary>
[Sampled]
public sealed class RebuildRateAgreementTests
{
    private const int _leastCount = 3;

    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void Both_simulators_agree_exactly_when_the_rebuild_rate_changes(string name) =>
        RequireAgreement(name, TestSample.Seed, TestSample.Size(small: 30, full: 300, longest: 3_000));

    /// <summary>A copy's pin starts behind the tail and is dropped at once. The next pin still fills the device.</summary>
    [Fact]
    public void The_device_stays_full_if_the_tail_jumps_without_making_room() =>
        RequireAgreement("v2_no_reservation", firstSeed: 987_365_478, size: 1);

    /// <summary>Only the fixed seeds are known to cover these rare events.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    [Nightly]
    public void Both_simulators_agree_on_every_kind_of_rate_change(string name)
    {
        var words = RequireAgreement(name, firstSeed: 0, size: 300);
        string[] ofAll = ["copy sped up", "copy slowed"];
        string[] ofRefusals = ["rate rises after a refusal", "rate falls after a refusal"];
        string[] mustOccur = name switch
        {
            "v1" or "v1_5" => [.. ofAll, "shared copies change rate"],
            "v2" => [.. ofAll, .. ofRefusals, "shared copies change rate"],
            "v2_1" or "v2_2" or "v2_3" => [.. ofAll, .. ofRefusals, "rebuild rate changes during a replay"],
            _ => ofAll,
        };
        Assert.All(mustOccur, word => Assert.True(words.Count(word.Equals) >= _leastCount, $"too few compared scenarios: {word}"));
    }

    /// <summary>Returns what happened in the compared scenarios.</summary>
    private static List<string> RequireAgreement(string name, int firstSeed, int size)
    {
        var version = ProtocolVersion.Find(name)!;
        var isGeneration = ProtocolVersion.Generations.Contains(version) || name is "v2_1" or "v2_2" or "v2_3";
        var wanted = size * (isGeneration ? 5 : 1);
        var words = new List<string>();
        for (var (seed, compared) = ((ulong)firstSeed, 0); compared < wanted; seed++)
        {
            var scenario = Draw(seed, version);
            if (scenario.RunNaively(version) is not { Outcome: { } naive } result)
            {
                continue;
            }

            compared++;
            words.AddRange(result.Words);
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        return words;
    }

    /// <summary>The scenario of a seed, with up to four changes, each some time after another fault.</summary>
    internal static GridScenario Draw(ulong seed, ProtocolVersion? version = null)
    {
        var (scenario, random) = (GridScenarios.Draw(seed, version ?? ProtocolVersion.V2), new GridRandom(seed ^ 0xA54FF53A5F1D36F1));
        List<Fault> timeline = [.. scenario.Timeline];
        for (var count = random.Between(1, 4); count > 0; count--)
        {
            var afterS = timeline.Count == 0 ? 0 : timeline[random.Below(timeline.Count)].TimeS;
            var atS = afterS + (GridScenarios.Ticks(random, 0, 8) * scenario.DtS);
            var bytesPerS = scenario.Parameters.RebuildRateBytesPerS * random.Of(0.25, 0.5, 0.5, 1, 2, 2, 4);
            timeline.Add(new Fault(atS, FaultKind.RebuildRate, 0, bytesPerS));
        }

        return scenario with { Timeline = [.. timeline.OrderBy(fault => fault.TimeS)] };
    }
}
