namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, on WAL devices that the writes in flight can fill.</summary>
[Sampled]
public sealed class InFlightAgreementTests
{
    public static TheoryData<string> Versions => ["v1", "v1_5", "v2", "v2_3", "v2_recommended"];

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void Both_simulators_agree_exactly_when_the_writes_in_flight_fill_the_device(string name) =>
        RequireAgreement(name, TestSample.Seed, TestSample.Size(small: 20, full: 100, longest: 3_000));

    /// <summary>Only the fixed seeds are known to cover these rare events.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    [Nightly]
    public void Both_simulators_agree_when_writes_in_flight_are_limited_and_drained(string name)
    {
        HashSet<string> mustOccur = ["in flight drained", "writes in flight limited"];
        Assert.Superset(mustOccur, RequireAgreement(name, firstSeed: 0, wanted: 100));
    }

    /// <summary>The lagging replica stops commits, which ends the in-flight limit. The writes then outrun its replay.</summary>
    [Theory]
    [InlineData("v2_3", 712_026UL)]
    [InlineData("v2_recommended", 981UL)]
    public void Both_simulators_judge_a_replica_that_starts_lagging_by_the_offered_rate(string name, ulong seed)
    {
        var version = ProtocolVersion.Find(name)!;
        var scenario = WithSmallDevice(GridScenarios.Draw(seed, version), new GridRandom(~seed));
        var outcome = MixAgreementTests.Compare((version, scenario)).Outcome!.Value;
        Assert.Equal((RecoveryPath.Rebuild, false), (outcome.Path, outcome.NeedlessRebuild));
    }

    /// <summary>Returns what happened in the compared scenarios.</summary>
    private static HashSet<string> RequireAgreement(string name, int firstSeed, int wanted)
    {
        var version = ProtocolVersion.Find(name)!;
        var words = new HashSet<string>();
        for (var (seed, compared) = ((ulong)firstSeed, 0); compared < wanted; seed++)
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

        return words;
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
