namespace WalSweep.Tests.Engine;

/// <summary>A lease ends when nobody renews it (spec/model.md §12). Leases last 10 s here.</summary>
[Sampled]
public sealed class LeaseTests
{
    private static readonly Fault[] _controlOutage = [new(1, FaultKind.ControlPlaneDown), new(100, FaultKind.ControlPlaneUp)];

    [Theory]
    [InlineData("v1", 0)]
    [InlineData("v1_5", 0)]
    [InlineData("v2", 89)]
    [InlineData("v2_3", 89)]
    [InlineData("v2_recommended", 89)]
    public void A_primary_that_fences_itself_stops_until_the_control_plane_is_back(string name, double stoppedS)
    {
        var version = ProtocolVersion.Find(name)!;
        foreach (var durability in Enum.GetValues<Durability>())
        {
            var outcome = Run(version, _controlOutage, p => p with { Durability = durability });
            Assert.Equal((Ending.Completed, stoppedS, 0.0, 0), (outcome.Ended, outcome.UnavailableS, outcome.BlockedS, outcome.Promotions));
        }

        Assert.Equal(0, Run(version, _controlOutage, p => p with { LeaseRenewal = LeaseRenewal.Assumed }).UnavailableS);
    }

    [Fact]
    public void An_outage_no_longer_than_the_lease_stops_nothing() =>
        Assert.Equal(0, Run(ProtocolVersion.V2, _controlOutage, p => p with { LeaseTimeoutS = 99 }).UnavailableS);

    [Fact]
    public void A_control_plane_that_stays_down_leaves_the_volume_without_a_primary()
    {
        var outcome = Run(ProtocolVersion.V2, _controlOutage[..1], p => p with { HorizonS = 500 });
        Assert.Equal((Ending.Unavailable, 489.0), (outcome.Ended, outcome.UnavailableS));
    }

    /// <summary>The lease runs from the first cause, and is renewed when both are over. No cycle comes between 100 s and 101 s.</summary>
    [Theory]
    [InlineData(0.5, 5, 89.5)]
    [InlineData(5, 50, 89)]
    [InlineData(5, 101, 90)]
    public void An_isolated_primary_needs_both_contact_and_a_control_plane(double fromS, double untilS, double stoppedS)
    {
        Fault[] faults = [.. _controlOutage, new(fromS, FaultKind.IsolationStart), new(untilS, FaultKind.IsolationEnd)];
        var outcome = Run(ProtocolVersion.V2, faults, p => p with { ControlCycleS = 60, ControlPhaseS = 0 });
        Assert.Equal((stoppedS, 0), (outcome.UnavailableS, outcome.Promotions));
    }

    [Fact]
    public void A_primary_that_restarts_without_asking_is_fenced_at_once()
    {
        var version = Variant.Named.Single(named => named.Name == "v1_5_built").Base;
        Fault[] faults = [.. _controlOutage, new(5, FaultKind.Crash), new(50, FaultKind.RestartSameAddress)];
        Assert.Equal(95, Run(version, faults, p => p).UnavailableS);
    }

    /// <summary>An isolated primary gets no renewals either, and its rules do not read lease_renewal.</summary>
    [Fact]
    public void It_is_as_if_the_primary_were_isolated_for_as_long()
    {
        var scenarios = new RandomScenarios(TestSample.Seed + 160);
        var (wanted, fenced) = (TestSample.Size(small: 1_000, full: 20_000), 0);
        for (var index = 0; index < wanted; index++)
        {
            var drawn = scenarios.Next();
            var version = ProtocolVersion.All[index % ProtocolVersion.All.Count];
            var isolated = new TestScenario(
                drawn.Parameters with { LeaseRenewal = LeaseRenewal.Assumed }, [.. drawn.Timeline.SelectMany(WithIsolation)]);
            var (own, expected) = (drawn.Run(version), isolated.Run(version));
            if (expected.Ended != Ending.EventBudget)
            {
                Assert.Equal((index, expected.Ended, expected.Path, expected.Rebuilds), (index, own.Ended, own.Path, own.Rebuilds));
                Assert.Equal((index, expected.UnavailableS, expected.Promotions), (index, own.UnavailableS, own.Promotions));
                Assert.Equal(expected.EndS, own.EndS, tolerance: 1e-6);
                fenced += own.UnavailableS > 0 ? 1 : 0;
            }
        }

        Assert.InRange(fenced, wanted / 20, wanted / 4);
    }

    private static Fault[] WithIsolation(Fault fault) => fault.Kind switch
    {
        FaultKind.ControlPlaneDown => [fault, new(fault.TimeS, FaultKind.IsolationStart)],
        FaultKind.ControlPlaneUp => [fault, new(fault.TimeS, FaultKind.IsolationEnd)],
        _ => [fault],
    };

    private static Outcome Run(ProtocolVersion version, Fault[] faults, Func<ScenarioParameters, ScenarioParameters> change)
    {
        Fault[] timeline = [.. faults.OrderBy(fault => fault.TimeS)];
        return new TestScenario(ScenarioParameters.For(timeline, change), timeline).Run(version);
    }
}
