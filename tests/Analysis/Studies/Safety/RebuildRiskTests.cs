using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>What the page says about lost disks, checked against the trials themselves.</summary>
public sealed class RebuildRiskTests
{
    private static readonly SimulatedFindings _disks = new(ConfigReader.Load(Golden.PathOf("configs/disks.json")), 4_000);

    [Fact]
    [Heavy]
    public void The_shipped_sweep_shows_that_V2_loses_writes_with_a_rebuild_and_none_with_a_catch_up()
    {
        var (lost, trials) = Count(_disks, ProtocolVersion.V2, "rebuild");
        var share = NumberText.RarePercent((double)lost / trials);
        MessageAssert.InOrder(
            string.Join(' ', Studied.Answer(_disks.Findings).Notes),
            "disks", "V2 loses acknowledged writes", share, "rebuild", "none", "catch-up");
    }

    [Theory]
    [InlineData("\"disk_loss_probability\": 0", true)]
    [InlineData("\"disk_loss_probability\": 0.5", false)]
    [InlineData("\"disk_loss_probability\": {\"choice\": [0, 1]}", false)]
    [InlineData("\"disk_loss_probability\": 1, \"isolation_probability\": 1", true)]
    public void A_sweep_knows_whether_it_can_lose_a_disk(string weather, bool keepsDisks) =>
        Assert.Equal(keepsDisks, !Sweep(weather, 1).Findings.Config.CanLoseDisk);

    private static SimulatedFindings Sweep(string weather, int scenarios) => new(
        Configs.With($$"""
            "durability": {"choice": ["best_effort", "sync_quorum"]},
            "weather": {"outage": {"log_uniform": ["1s", "1min"]}, "primary_losses": 1, "primary_loss_delay": "70s", {{weather}}}
            """),
        scenarios);

    private static (int Lost, int Trials) Count(SimulatedFindings sweep, ProtocolVersion version, string way)
    {
        RecoveryPath[] paths = way == "rebuild" ? [RecoveryPath.Rebuild, RecoveryPath.CatchupThenRebuild] : [RecoveryPath.Catchup];
        var own = sweep.Trials.FindAll(
            trial => trial.Version == version && trial.Mode != Durability.BestEffort && paths.Contains(trial.Outcome.Path));
        return (own.Count(trial => trial.Outcome.LostEntries > 0), own.Count);
    }
}
