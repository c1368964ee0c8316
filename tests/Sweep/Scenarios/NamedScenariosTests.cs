using WalSweep.Tests.Sweep.Replay;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>The shipped scenarios show the hazards that they were written for. Losses and leaks are measured for each version.</summary>
public class NamedScenariosTests
{
    private static readonly string[] _recovery =
    [
        "brief_disconnect", "long_disconnect", "restart_same_address", "restart_new_address", "slow_control_plane", "writes_outrun_catchup",
        "endless_chase", "wal_capacity_pinned",
        "window_expires_midway", "reservation_expires", "flapping", "flapping_beyond_budget", "jitter_only", "lagging_pair",
        "restart_during_catchup", "restart_during_rebuild",
    ];

    /// <summary>Variants of the scenarios above.</summary>
    private static readonly string[] _variants =
        [
            "restart_new_address_unrecoverable", "slow_control_plane_history_lost", "lagging_pair_unequal", "lagging_pair_bounded",
            "restart_during_rebuild_bounded", "slow_replica", "throttled_catchup",
        ];

    private static readonly string[] _failover =
    [
        "mixed_states_quorum", "mixed_states_all", "ack_then_primary_crash", "unacked_then_primary_crash", "degraded_then_primary_crash",
        "zombie_primary", "promotion_lineage",
        "nobody_eligible", "chain_of_custody", "live_partition_heals", "primary_restarts", "extent_payload_resolvable",
        "extent_payload_lost", "old_state_from_current_extent",
        "both_replicas_blink_disk_dies",
    ];

    /// <summary>Four ways in which recovery can go wrong.</summary>
    private static readonly string[] _bugs = ["healthy_replica_fills_wal", "slow_replica_copied", "restart_unnoticed", "idle_volume"];

    public static TheoryData<string> All => [.. _recovery, .. _variants, .. _failover, .. _bugs];

    /// <summary>
    /// Scenario and version of every trial in which acknowledged entries are lost, and of every trial in which excluded ones come back.
    /// </summary>
    private static readonly HashSet<(string Scenario, string Version)> _loses =
    [
        ("degraded_then_primary_crash", "v1"), ("zombie_primary", "v1"), ("promotion_lineage", "v1"), ("nobody_eligible", "v1"),
        ("nobody_eligible", "v1_5"), ("chain_of_custody", "v1"),
        ("live_partition_heals", "v1"), ("extent_payload_resolvable", "v1_5"), ("extent_payload_lost", "v1_5"),
        ("both_replicas_blink_disk_dies", "v1"), ("both_replicas_blink_disk_dies", "v2"),
    ];

    private static readonly HashSet<(string Scenario, string Version)> _leaks =
        [("promotion_lineage", "v1"), ("live_partition_heals", "v1"), ("primary_restarts", "v1"), ("primary_restarts", "v1_5")];

    [Fact]
    public void Exactly_the_listed_scenarios_are_shipped() =>
        Assert.Equal(_recovery.Concat(_variants).Concat(_failover).Concat(_bugs).Order(StringComparer.Ordinal), Scripts.Shipped);

    [Theory]
    [MemberData(nameof(All))]
    public void Only_the_expected_scenarios_and_versions_lose_or_leak_entries(string name)
    {
        foreach (var result in Run(name).Results)
        {
            var trial = (name, result.Version.ToString());
            Assert.Equal((trial, _loses.Contains(trial)), (trial, result.Row[RowColumns.LostEntries] > 0));
            Assert.Equal((trial, _leaks.Contains(trial)), (trial, result.Row[RowColumns.LeakedEntries] > 0));
        }
    }

    [Theory]
    [MemberData(nameof(All))]
    public void Every_shipped_scenario_has_an_expectation_for_every_column(string name) =>
        Assert.All(Run(name).Results, result => Assert.DoesNotContain(RowColumns.Outcome, column => result.Of(column) is null));

    [Fact]
    public void Under_V2_nobody_is_promoted_where_nobody_is_eligible()
    {
        var row = Run("nobody_eligible").Results.Single(result => result.Version == ProtocolVersion.V2).Row;
        Assert.Equal(0.0, row[RowColumns.Promotions]);
        Assert.Equal("unavailable", RowColumns.Ended.Text(row[RowColumns.Ended]));
        Assert.Equal("no_eligible_candidate", RowColumns.Reason.Text(row[RowColumns.Reason]));
        Assert.Equal("true", RowColumns.Explicit.Text(row[RowColumns.Explicit]));
    }

    /// <summary>All these states occur at the same moment, and only sync_all blocks writes then.</summary>
    [Theory]
    [InlineData("mixed_states_quorum", "v1_5", false)]
    [InlineData("mixed_states_quorum", "v2", false)]
    [InlineData("mixed_states_all", "v1_5", true)]
    [InlineData("mixed_states_all", "v2", true)]
    public void One_replica_catches_up_while_another_is_rebuilt_and_two_are_in_sync(string name, string version, bool blocks)
    {
        var state = Trace(name, version).Last(one => one.TimeS < 1.1);
        Assert.Equal([ReplicaState.Primary, ReplicaState.InSync, ReplicaState.InSync, ReplicaState.CatchingUp, ReplicaState.Rebuilding],
            state.Nodes.Select(node => node.State));
        Assert.Equal((blocks, blocks ? 0.0 : 1000.0), (state.IsBlocked, state.AdmittedPerS));
    }

    /// <summary>WAL is kept for the replica that is further behind, also when the other is in sync already.</summary>
    [Fact]
    public void V15_keeps_the_WAL_that_the_slower_of_two_replicas_needs()
    {
        var together = Trace("lagging_pair_unequal", "v1_5").Where(one => one.TimeS >= 2.023 && one.Nodes[1].IsPinned).ToList();
        Assert.Contains(together, state => state.Nodes[2].State == ReplicaState.InSync && state.HeadEntries - state.TailEntries > 8000);
        Assert.All(
            together, state => Assert.Equal(Math.Min(state.Nodes[1].PositionEntries, state.HeadEntries - 1024), state.TailEntries, 1e-6));
        Assert.Contains(together, state => state.Nodes[2].IsPinned && state.Nodes[2].PositionEntries > state.TailEntries + 7000);
    }

    /// <summary>Each reservation has its own limit.</summary>
    [Fact]
    public void Under_V2_one_of_two_reservations_is_revoked_and_the_other_stays()
    {
        var states = Trace("lagging_pair_bounded", "v2").ToList();
        var revoked = states.First(state => state.Nodes[1].State == ReplicaState.NeedsRebuild);
        Assert.Equal(14.3229, revoked.TimeS, 1e-9);
        Assert.Equal(
            (ReplicaState.CatchingUp, true, false), (revoked.Nodes[2].State, revoked.Nodes[2].IsPinned, revoked.Nodes[1].IsPinned));
        Assert.All(states.Where(state => state.TimeS > 1.5), state => Assert.NotEqual(ReplicaState.NeedsRebuild, state.Nodes[2].State));
    }

    private static IEnumerable<TraceState> Trace(string name, string version) =>
        Replays.Trace(name, ProtocolVersion.All.Single(one => one.ToString() == version)).Events.Select(one => one.After);

    private static ScenarioComparison Run(string name) => ScenarioComparison.Run(ScenarioReader.Load(Golden.PathOf(Scripts.PathOf(name))));
}
