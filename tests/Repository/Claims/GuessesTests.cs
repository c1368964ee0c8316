namespace WalSweep.Tests.Repository.Claims;

/// <summary>The numbers in results/README.md that the published tables do not have.</summary>
[Nightly]
public sealed class GuessesTests
{
    private static readonly SweepConfig _sweep = PublishedClaimsTests.Sweep;
    private static readonly string _page = Golden.Read("results/README.md").Replace("\n  ", " ", StringComparison.Ordinal)
        .Replace('\n', ' ');

    [Fact]
    public void Most_losses_of_V1_5_need_an_outage_of_both_replicas()
    {
        var trials = Run(SafetyTest.ConfigOf(_sweep), ProtocolVersion.V15, WorkBudget.Scenarios);
        int Losses(bool hitsBoth) => trials[hitsBoth].Count(trial => trial.LostEntries > 0);
        AssertSays($"Of V1.5's {Losses(true) + Losses(false)} losses, {Losses(true)} come from");
        AssertSays($"In the others it loses writes in {100.0 * Losses(false) / trials[false].Count():0.0} %");
    }

    [Fact]
    public void If_disks_die_V2_loses_writes_and_V1_5_does_not()
    {
        var disks = ConfigReader.Load(Golden.PathOf("configs/disks.json"));
        double Lost(ProtocolVersion version) =>
            Run(disks, version, 40_000).SelectMany(some => some).Average(one => one.LostEntries > 0 ? 100 : 0);
        Assert.Equal((0, 0), (Lost(ProtocolVersion.V15), Lost(Variant.V2Amended)));
        AssertSays($"V2 loses writes in {Lost(ProtocolVersion.V2):0.0} %, and V1.5 and V2 amended in none");
        var beside = Change.Tuning("beside", (RecoveryParameters.RebuildTarget, new ConstantSpec((double)RebuildTarget.Beside)));
        Assert.Equal(0, Lost(Design.Of(ProtocolVersion.V2).With(beside).AsVariant()));
    }

    [Fact]
    public void V2_amended_recovers_more_than_V1_5_almost_only_where_writes_outrun_the_replay()
    {
        VersionTrials old = new(_sweep, ProtocolVersion.V15, default), amended = new(_sweep, Variant.V2Amended, default);
        static bool Recovers(Outcome trial) => OutcomeKinds.Of(trial.Ended, trial.Path, trial.Explicit) != OutcomeKind.NotRecovered;
        var share = Enumerable.Range(0, 100_000).Where(index => !Recovers(old.Run(index).Result) && Recovers(amended.Run(index).Result))
            .Average(_ => old.Parameters.WriteRatePerS >= old.Parameters.CatchupRatePerS ? 100 : 0);
        AssertSays($"{share:0} % of its lead");
    }

    [Fact]
    public void Outages_of_both_replicas_hide_how_much_longer_V2_amended_holds_writes_up()
    {
        double BlockedS(ProtocolVersion version) => Run(_sweep, version, 100_000)[false].Average(trial => trial.BlockedS);
        AssertSays($"{BlockedS(Variant.V2Amended):0} s against {BlockedS(ProtocolVersion.V2):0.0} s");
    }

    [Fact]
    public void An_improved_V1_5_comes_close()
    {
        double Percent(SweepConfig config, string name, int scenarios, Func<Outcome, bool> counts) =>
            Run(config, ProtocolVersion.Find(name, _sweep.Protocols)!, scenarios)
                .SelectMany(some => some).Average(one => counts(one) ? 100 : 0);
        double Ending(OutcomeKind kind) =>
            Percent(_sweep, "rival", 100_000, one => OutcomeKinds.Of(one.Ended, one.Path, one.Explicit) == kind);
        var lost = Percent(SafetyTest.ConfigOf(_sweep), "v1_5_built", WorkBudget.Scenarios, one => one.LostEntries > 0);
        AssertSays($"catches up in {Ending(OutcomeKind.CaughtUp):0} % of the scenarios");
        AssertSays($"leaves {Ending(OutcomeKind.NotRecovered):0.0} % unrecovered");
        AssertSays($"in {lost:0.0} % if the primary fails during an outage");
    }

    private static void AssertSays(FormattableString text) =>
        Assert.Contains(FormattableString.Invariant(text), _page, StringComparison.Ordinal);

    /// <summary>The outcomes, by whether both replicas drop out.</summary>
    private static ILookup<bool, Outcome> Run(SweepConfig config, ProtocolVersion version, int scenarios)
    {
        var source = config.With([version]).CreateSource(version);
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[ParameterSpace.Slots]);
        return Enumerable.Range(0, scenarios).Select(index =>
        {
            var faults = timeline[..source.Draw(index, out var parameters, timeline, varied, out _)];
            var replicas = faults.Where(fault => fault is { Kind: FaultKind.LinkDown or FaultKind.Crash, Node: > 0 });
            var outcome = Simulation.Run(version.Base, new Scenario(in parameters, faults));
            return (HitsBoth: replicas.DistinctBy(fault => fault.Node).Count() > 1, Outcome: outcome);
        }).ToLookup(trial => trial.HitsBoth, trial => trial.Outcome);
    }
}
