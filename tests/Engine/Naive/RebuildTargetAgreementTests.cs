namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, with rebuilds that keep the old data.</summary>
[Sampled]
public sealed class RebuildTargetAgreementTests
{
    [Theory]
    [InlineData("v1")]
    [InlineData("v1_5")]
    [InlineData("v2")]
    [InlineData("v2_3")]
    [Heavy]
    public void Both_simulators_agree_exactly_when_rebuilds_keep_the_old_data(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var words = new HashSet<string>();
        for (var (seed, compared) = ((ulong)TestSample.Seed, 0); compared < (TestSample.IsLong ? 5_000 : 400); seed++)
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

        HashSet<string> mustOccur = ["back on old data", "old data reported"];
        if (TestSample.HasFixedSeeds)
        {
            Assert.Superset(mustOccur, words);
        }
    }
}
