namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, with rebuilds that keep the old data.</summary>
[Sampled]
public sealed class RebuildTargetAgreementTests
{
    public static TheoryData<string> Versions => ["v1", "v1_5", "v2", "v2_3"];

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void Both_simulators_agree_exactly_when_rebuilds_keep_the_old_data(string name) =>
        RequireAgreement(name, TestSample.Seed, TestSample.Size(small: 80, full: 400, longest: 5_000));

    /// <summary>Only the fixed seeds are known to cover these rare events.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    [Nightly]
    public void Both_simulators_agree_on_every_use_of_the_old_data(string name)
    {
        HashSet<string> mustOccur = ["back on old data", "old data reported"];
        Assert.Superset(mustOccur, RequireAgreement(name, firstSeed: 0, wanted: 400));
    }

    /// <summary>Returns what happened in the compared scenarios.</summary>
    private static HashSet<string> RequireAgreement(string name, int firstSeed, int wanted)
    {
        var version = ProtocolVersion.Find(name)!;
        var words = new HashSet<string>();
        for (var (seed, compared) = ((ulong)firstSeed, 0); compared < wanted; seed++)
        {
            var inPlace = (seed % 3 == 0 ? DiskLossAgreementTests.Draw(seed, version) : null) ?? GridScenarios.Draw(seed, version);
            var scenario = inPlace with { Parameters = inPlace.Parameters with { RebuildTarget = RebuildTarget.Beside } };
            var engine = NaiveAgreementTests.RunEngine(scenario, version);

            // Most scenarios never need the old data, so only a few of those are compared.
            var isWanted = seed % 50 == 0 || !NaiveAgreementTests.AreEqual(engine, NaiveAgreementTests.RunEngine(inPlace, version));
            if (!isWanted || scenario.RunNaively(version) is not { Outcome: { } naive } result)
            {
                continue;
            }

            compared++;
            words.UnionWith(result.Words);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        return words;
    }
}
