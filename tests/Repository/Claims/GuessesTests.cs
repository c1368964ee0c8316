namespace WalSweep.Tests.Repository.Claims;

/// <summary>The numbers in results/README.md that its tables do not have.</summary>
[Nightly]
public sealed class GuessesTests
{
    private static readonly SweepConfig _sweep = ResultTablesTests.Sweep;
    private static readonly string _page = Golden.Read("results/README.md").Replace("\n  ", " ", StringComparison.Ordinal)
        .Replace('\n', ' ');

    [Fact]
    public void Most_losses_of_V1_5_need_an_outage_of_both_replicas()
    {
        var trials = Run(SafetyTestConfig.Of(_sweep), ProtocolVersion.V15, ResultTablesTests.Sample);
        int Losses(bool hitsBoth) => trials[hitsBoth].Count(trial => trial.LostEntries > 0);
        AssertSays($"Of its {Losses(true) + Losses(false)} losses, {Losses(true)} come from");
        AssertSays($"In the others it loses writes in {100.0 * Losses(false) / trials[false].Count():0.0} %");
    }

    [Fact]
    public void If_disks_die_V2_loses_writes_and_V1_5_does_not()
    {
        var disks = ConfigReader.Load(Golden.PathOf("configs/disks.json"));
        double Lost(ProtocolVersion version) =>
            Run(disks, version, 40_000).SelectMany(some => some).Average(one => one.LostEntries > 0 ? 100 : 0);
        Assert.Equal(0, Lost(ProtocolVersion.V15));
        AssertSays($"V2 loses writes in {Lost(ProtocolVersion.V2):0.0} %, and V1.5 in none");
        var beside = new SettingChange(RecoveryParameters.RebuildTarget, (double)RebuildTarget.Beside);
        Assert.Equal(0, Lost(Design.Of(ProtocolVersion.V2).With(beside).AsVariant()));
    }

    [Fact]
    public void If_restarts_go_unnoticed_V1_5_strands_more_replicas_and_V2_none()
    {
        var config = _sweep.With(_sweep.Specs.With(RecoveryParameters.RestartNotice, new ConstantSpec(5)), _sweep.Durability);
        double Stranded(ProtocolVersion version) =>
            Run(config, version, 100_000).SelectMany(some => some).Average(one => one.Ended == Ending.Completed ? 0 : 100);
        Assert.Equal(0, Stranded(ProtocolVersion.V2));
        AssertSays($"strands {Stranded(ProtocolVersion.V15):0.0} %. V2 still strands none");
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
