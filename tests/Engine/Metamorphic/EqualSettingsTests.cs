namespace WalSweep.Tests.Engine.Metamorphic;

/// <summary>
/// With equal settings, two limits are reached at the same moment. A trial that is a tiny bit slower is rounded differently, and that
/// must not change what happens then.
/// </summary>
public sealed class EqualSettingsTests
{
    [Fact]
    public void Rounding_decides_nothing_when_sizes_are_equal() => Assert.Empty(DecidedByRounding(isUncorrected: false));

    [Fact]
    public void Rounding_decides_ties_without_the_corrections() => Assert.NotEmpty(DecidedByRounding(isUncorrected: true));

    /// <summary>The slow replica has the only other copy. If rounding drops the WAL that it needs, a rebuild overwrites it.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_retention_equal_to_the_writes_in_flight_loses_writes_only_without_the_corrections(bool isUncorrected)
    {
        Fault[] timeline =
        [
            new(2, FaultKind.SlowStart, 2, 300), new(2, FaultKind.LinkDown, 1), new(8, FaultKind.LinkUp, 1), new(14, FaultKind.SlowEnd, 2),
            new(60, FaultKind.DiskLoss, 0), new(200, FaultKind.RestartSameAddress, 0),
        ];
        var random = new Random(95);
        var volume = new ScenarioParameters { IsUncorrected = isUncorrected, RetentionBytes = 1024 * 4096, VolumeBytes = 1e11 };
        var losses = Enumerable.Range(0, 500).Count(_ => new TestScenario(
            volume with { WriteRatePerS = 1_000 + (2_000 * random.NextDouble()) }, timeline).Run(ProtocolVersion.V15).LostEntries > 0);
        Assert.True(isUncorrected == losses > 0, $"{losses} of 500 trials lose writes");
    }

    /// <summary>Setting the same write rate again rounds the time of the block anew, but not that of the pin's limit.</summary>
    [Fact]
    public void A_head_that_is_blocked_at_the_limit_of_a_pin_leaves_the_pin_alone()
    {
        var random = new Random(5);
        for (var trial = 0; trial < 500; trial++)
        {
            var p = new ScenarioParameters { Durability = Durability.SyncAll, WriteRatePerS = 50 + (50 * random.NextDouble()) };
            Fault[] timeline =
            [
                new(1 + random.NextDouble(), FaultKind.LinkDown, 1), new(5 + random.NextDouble(), FaultKind.WriteRate, 0, p.WriteRatePerS),
                new(40, FaultKind.LinkUp, 1),
            ];
            var equal = new TestScenario(p with { RetentionBytes = p.InflightEntries * p.EntryBytes }, timeline).Run(ProtocolVersion.V15);
            var larger = new TestScenario(p, timeline).Run(ProtocolVersion.V15);
            Assert.Equal((larger.Events, 0), (equal.Events, equal.Rebuilds));
        }
    }

    [Fact]
    public void An_observer_changes_no_tie()
    {
        var (state, invariants) = (new TrialState(), default(InvariantObserver));
        for (var seed = 0; seed < 3_000; seed++)
        {
            var (scenario, version) = (Draw(seed, isUncorrected: false), ProtocolVersion.Generations[seed % 3]);
            invariants.Reset();
            Assert.Equal(scenario.Run(version), Simulation.Run(version, scenario.Scenario, ref state, ref invariants));
        }
    }

    private static IEnumerable<string> DecidedByRounding(bool isUncorrected)
    {
        ProtocolVersion[] versions = [.. ProtocolVersion.Generations, ProtocolVersion.V15, ProtocolVersion.V22];
        for (var seed = 0; seed < (TestSample.IsLong ? 100_000 : 6_000); seed++)
        {
            var (scenario, version) = (Draw(seed, isUncorrected), versions[seed % versions.Length]);
            var (one, other) = (Decisions(scenario.Run(version)), Decisions(Slower(scenario, 1 + 1e-11).Run(version)));
            if (one != other)
            {
                yield return $"seed {seed}, {version}: {one} or {other}";
            }
        }
    }

    private static string Decisions(Outcome outcome) =>
        $"{outcome.Ended} {outcome.Reason} {outcome.Explicit} {outcome.Catchups} {outcome.Rebuilds} {outcome.Aborts}";

    private static TestScenario Draw(int seed, bool isUncorrected)
    {
        var random = new Random(seed);
        double Around(double value) => value * (0.5 + random.NextDouble());
        double Size(params double[] units) => units[random.Next(units.Length)] * 1024 * 4096;
        var p = new ScenarioParameters
        {
            IsUncorrected = isUncorrected,
            Durability = (Durability)random.Next(3),
            WriteRatePerS = Around(300),
            CatchupRatePerS = Around(2_000),
            LatencyS = Around(0.0005),
            FsyncS = Around(0.0005),
            ControlPhaseS = Around(5),
            ReconnectIntervalS = Around(1),
            VolumeBytes = Around(1e9),
            InflightEntries = Size(1, 2, 4) / 4096,
            SnapshotLagBytes = Size(0.5, 1),
            RetentionBytes = Size(1, 2, 4),
            WalCapacityBytes = Size(2, 4, 64),
            ReservationBytes = Size(0, 1, 2, 64),
            RebuildReservationBytes = Size(2, 4, 64),
            WalSlowBytes = Size(2, 4, double.PositiveInfinity, double.PositiveInfinity),
            WalSlowRatePerS = Around(100),
            RebuildTail = (RebuildTail)random.Next(3),
        };
        Fault[] timeline =
        [
            new(Around(2), FaultKind.LinkDown, 1), new(Around(3), FaultKind.LinkDown, 2),
            new(Around(15), FaultKind.LinkUp, 1), new(Around(30), FaultKind.LinkUp, 2),
        ];
        return new(p, [.. timeline.OrderBy(fault => fault.TimeS)]);
    }

    private static TestScenario Slower(TestScenario scenario, double factor) => new(
        scenario.Parameters with { WriteRatePerS = scenario.Parameters.WriteRatePerS / factor },
        Array.ConvertAll(scenario.Timeline, fault => fault with { TimeS = fault.TimeS * factor }));
}
