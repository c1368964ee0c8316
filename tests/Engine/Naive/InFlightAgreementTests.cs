namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, on WAL devices that the writes in flight can fill.</summary>
[Sampled]
public sealed class InFlightAgreementTests
{
    [Theory]
    [InlineData("v1")]
    [InlineData("v1_5")]
    [InlineData("v2")]
    [InlineData("v2_3")]
    [Heavy]
    public void Both_simulators_agree_exactly_when_the_writes_in_flight_fill_the_device(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var words = new HashSet<string>();
        for (var (seed, compared) = ((ulong)TestSample.Seed, 0); compared < (TestSample.IsLong ? 3_000 : 100); seed++)
        {
            var scenario = WithSmallDevice(GridScenarios.Draw(seed, version), new GridRandom(~seed));
            if (!InFlight.CanFill(new TestScenario(scenario.Parameters, [.. scenario.Timeline]).Scenario)
                || scenario.RunNaively(version) is not { Outcome: { } naive } result)
            {
                continue;
            }

            compared += result.Words.Contains("in flight full") ? 1 : 0;
            words.UnionWith(result.Words);
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        HashSet<string> mustOccur = ["in flight drained", "writes in flight limited"];
        if (TestSample.HasFixedSeeds)
        {
            Assert.Superset(mustOccur, words);
        }
    }

    private static GridScenario WithSmallDevice(GridScenario scenario, GridRandom random)
    {
        var p = scenario.Parameters;
        var entries = Math.Ceiling(p.WriteRatePerS * ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS) * random.Of(0.5, 1, 2, 2, 4));
        p.WalCapacityBytes = Math.Max(1, entries) * p.EntryBytes;
        p.CheckpointWindowBytes = Math.Min(p.CheckpointWindowBytes, p.WalCapacityBytes);
        p.SnapshotLagBytes = Math.Min(p.SnapshotLagBytes, p.CheckpointWindowBytes);
        return scenario with { Parameters = p };
    }
}
