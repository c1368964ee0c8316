using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>What the check finds in the built-in versions, and in V1.5 with some of V2's safety rules.</summary>
[Sampled]
[Heavy]
public sealed class FindingsTests
{
    private static readonly CheckPlan _usual = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []));

    private static readonly Rule[] _safetyRules = [Rule.Promotion, Rule.EpochOnRestart, Rule.Truncation];

    [Fact]
    public void Two_faults_leave_V2_and_V2_3_without_a_primary()
    {
        Durability[] synchronous = [Durability.SyncQuorum, Durability.SyncAll];
        var found = Run(_usual with { Faults = 2, Versions = [ProtocolVersion.V2, ProtocolVersion.V23], Modes = synchronous });
        Assert.All(found.Versions, version => Assert.Equal(
            "The primary loses its link; node 1 is promoted; 1 ms later, it loses its disk.",
            version.Shortest[(int)Promise.NoPrimary]?.Text()));
    }

    [Fact]
    public void V2_loses_writes_if_the_disk_dies_while_both_replicas_are_rebuilt()
    {
        var lost = Run(_usual with { Faults = 3, Versions = [ProtocolVersion.V2] }).Versions[0].Shortest[(int)Promise.Lost];
        Assert.EndsWith("it loses its disk while nodes 1 and 2 are being rebuilt.", lost?.Text(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("100/s")]
    [InlineData("20/s")]
    [InlineData("0.3/s")]
    public void Few_writes_do_not_hide_a_replica_that_is_ahead_of_the_primary(string writeRate)
    {
        var config = ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", [new("--set", "parameters.write_rate", writeRate)]);
        var found = Run(CheckPlan.Of(config, [ProtocolVersion.V15]) with { Faults = 2 }).Versions[0];
        Assert.Equal("The primary crashes; at once, it restarts.", found.Shortest[(int)Promise.CameBack]?.Text());
        Assert.Equal(0, found.Counts.Undecided);
    }

    [Fact]
    public void Without_lost_disks_V2_3_keeps_every_promise_on_the_five_clusters() =>
        Assert.True(Run(_usual with { Faults = 3, Random = 0, LostDisks = 0, Versions = [ProtocolVersion.V23] }).Versions[0].KeepsAll);

    [Fact]
    [Nightly]
    public void Any_two_of_the_three_safety_rules_lose_writes_or_bring_them_back() => Assert.All(_safetyRules, without =>
        Assert.Contains(SafetyCheck.Run(V15With(_safetyRules.Except([without]))), one => one.IsBroken && one.Promise <= Promise.CameBack));

    [Fact]
    [Nightly]
    public void With_those_and_the_lease_only_the_primary_can_be_missing()
    {
        var results = SafetyCheck.Run(V15With([.. _safetyRules, Rule.Fencing]));
        Assert.Equal([Promise.NoPrimary], results.Where(one => one.IsBroken).Select(one => one.Promise));
        Assert.All(results, one => Assert.Equal(0, one.Undecided));
    }

    /// <summary>The longest sample goes as far as the manual says: five steps on three nodes, and four on five.</summary>
    [Theory]
    [InlineData(2, 4)]
    [NightlyData(4, 3)]
    public void With_established_epochs_both_designs_are_safe(int replicas, int faults)
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("examples/rules/established.json"),
            [new("--set", "parameters.replicas", replicas.ToString(CultureInfo.InvariantCulture))]);
        var plan = CheckPlan.Of(config) with { Faults = TestSample.Size(small: faults - 1, full: faults, longest: faults + 1) };
        var found = Run(plan).Versions;
        Assert.Equal(4, found.Count);
        Assert.All(found, one =>
            Assert.Equal((0, 0), (one.Broken & Promises.OfSafety, one.Counts.Undecided)));
    }

    [Theory]
    [InlineData("barrier_timeout", "5s")]
    [InlineData("barrier_timeout", "100ms")]
    [InlineData("wal_capacity_bytes", "1GiB")]
    public void V2_amended_loses_no_write_however_soon_the_WAL_device_fills(string key, string value)
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/seaweedfs.json"), [new("--set", $"parameters.{key}", value)]);
        Assert.False(SafetyCheck.Run(Variant.V2Amended, faults: 1, config: config)[(int)Promise.Lost].IsBroken);
    }

    [Theory]
    [NightlyData("boundaries", Promises.All)]
    [InlineData("seaweedfs", Promises.OfWrites)]
    public void V2_amended_keeps_its_promises_on_the_shipped_clusters(string name, int promises)
    {
        var plan = CheckPlan.Of(ConfigReader.Load(Golden.PathOf($"configs/{name}.json")), [Variant.V2Amended]);
        var found = Run(plan with { Modes = [Durability.SyncQuorum, Durability.SyncAll] }).Versions;
        Assert.Equal([(0, false), (0, false)], found.Select(one => (one.Broken & promises, one.IsUndecided)));
    }

    [Theory]
    [InlineData("in_place", true)]
    [NightlyData("beside", false)]
    public void With_payloads_outside_the_WAL_V2_amended_loses_writes_only_if_it_rebuilds_in_place(string target, bool loses)
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"),
            [new("--set", "parameters.extent_fraction", "0.5"), new("--set", "parameters.rebuild_target", target)]);
        var found = Run(CheckPlan.Of(config, [Variant.V2Amended]) with { Faults = 1, Random = 200_000 }).Versions[0];
        Assert.Equal(loses, Promises.Has(found.Broken, Promise.Lost));
    }

    [Theory]
    [InlineData(Durability.SyncQuorum)]
    [NightlyData(Durability.SyncAll)]
    public void V2_loses_no_write_in_random_sequences_if_it_rebuilds_beside_the_old_data(Durability mode)
    {
        var config = ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", [new("--set", "parameters.rebuild_target", "beside")]);
        var sequences = TestSample.Size(small: 100_000, full: 2_000_000);
        var plan = CheckPlan.Of(config, [ProtocolVersion.V2]) with { Modes = [mode], Faults = 3, Random = sequences };
        var found = Run(plan with { MostLostDiskSequences = sequences / 10 }).Versions[0];
        Assert.Equal((Kept.Yes, plan.Random), (found.Keeps(Promise.Lost), found.RandomCounts.Sequences));
        Assert.Equal(Kept.UnlessDiskDies, found.Keeps(Promise.NoPrimary));
    }

    [Fact]
    [Nightly]
    public void V2_amended_keeps_all_five_promises_if_it_may_stop_writes()
    {
        var config = ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", [new("--set", "parameters.min_write_share", "0")]);
        var plan = CheckPlan.Of(config, [Variant.V2Amended]) with { Modes = [Durability.SyncQuorum, Durability.SyncAll] };
        Assert.Equal([(0, false), (0, false)], Run(plan).Versions.Select(found => (found.Broken, found.IsUndecided)));
    }

    [Fact]
    public void The_public_call_returns_a_scenario_that_breaks_the_promise()
    {
        var results = SafetyCheck.Run(ProtocolVersion.Create<V15WithoutTruncation>("two_rules", "Two rules"), faults: 3);
        var (lost, parameters) = (results[(int)Promise.Lost], results[(int)Promise.Lost].Parameters!.Value);
        var version = ProtocolVersion.Create<V15WithoutTruncation>("again", "Again");
        Assert.True(Simulation.Run(version, new Scenario(in parameters, [.. lost.Timeline])).LostEntries > 0);
        Assert.Equal(0.005, parameters.FsyncS);
        Assert.StartsWith("No acknowledged write is lost: BROKEN", $"{lost}", StringComparison.Ordinal);
    }

    [Fact]
    [Nightly]
    public void The_manual_has_the_findings_and_the_second_simulator_agrees_on_every_sequence()
    {
        var result = Run(_usual with { Modes = Enum.GetValues<Durability>() });
        var shown = result.Versions.Where(found => ProtocolVersion.Generations.Contains(found.Version));
        DerivedTable.Check("docs/check.md", "## What it finds",
        [
            $"| mode | version | {string.Join(" | ", Enum.GetValues<Promise>().Select(promise => $"`{Spelling.Of(promise)}`"))} |",
            "|---|---|--:|--:|--:|--:|--:|",
            .. shown.Select(found => $"| `{Spelling.Of(found.Mode)}` | {found.Version.Label} | "
                + $"{string.Join(" | ", found.Shortest.Select(shortest => shortest is null ? "–" : $"{shortest.Steps.Length}"))} |"),
        ]);
        Assert.All(result.Versions, found => Assert.Equal(0, found.Counts.Undecided));
        Assert.All(result.Counterexamples, Replayed.AssertBreaksItsPromise);
    }

    [Fact]
    public void Another_program_can_express_the_rule_established()
    {
        var own = ProtocolVersion.Create<V2Established>("own", "Own");
        var mix = ProtocolVersion.Mix("mix", "Mix", RuleSet.Of(Behaviour.V2).With(Rule.Promotion, Behaviour.Established));
        var (space, sequences) = (_usual.SpaceOf(own, Durability.SyncQuorum, _usual.Clusters[0]), new RandomSequences(seed: 5));
        for (var number = 0; number < 500; number++)
        {
            sequences.Try(space, number);
            var scenario = new Scenario(in space.Parameters, sequences.Steps);
            Assert.Equal(Simulation.Run(mix, scenario), Simulation.Run(own, scenario));
        }
    }

    private static CheckResult Run(CheckPlan plan) => new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 2 }).Run();

    private static ProtocolVersion V15With(IEnumerable<Rule> rules) =>
        ProtocolVersion.Mix("mix", "Mix", rules.Aggregate(RuleSet.Of(Behaviour.V15), (mix, rule) => mix.With(rule, Behaviour.V2)));

    private readonly struct V2Established : IVariantOfV2
    {
        static bool IProtocol.EstablishesEpochs => true;

        static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
            ProtocolV2.PromoteFromNewestEpoch(reports, in view);
    }

    /// <summary>V1.5 as another program would write it, with V2's promotion and new epoch on restart.</summary>
    private readonly struct V15WithoutTruncation : IProtocol
    {
        public static bool StartsEpochOnRestart => true;

        public static bool TruncatesDivergentTail => false;

        public static bool DropsExcludedFromRequired => ProtocolV15.DropsExcludedFromRequired;

        public static bool HoldsBeforePromotion => ProtocolV15.HoldsBeforePromotion;

        public static RetentionRule Retention => ProtocolV15.Retention;

        public static RebuildOrders OrdersRebuilds => ProtocolV15.OrdersRebuilds;

        public static bool ObeysWhoeverWrites => ProtocolV15.ObeysWhoeverWrites;

        public static FencingRule Fencing => ProtocolV15.Fencing;

        public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
            ProtocolV2.PromotionPolicy(reports, in view);

        public static LaggingTreatment CanAttemptCatchup(in ContactView view) => ProtocolV15.CanAttemptCatchup(in view);

        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => ProtocolV15.CatchupConvergencePolicy(in view);

        public static GapVerdict RecoverabilityPolicy(in GapView view) => ProtocolV15.RecoverabilityPolicy(in view);

        public static RejoinRoute RestartRejoinPolicy(in RestartView view) => ProtocolV15.RestartRejoinPolicy(in view);

        public static RebuildVerdict GrantsRebuild(in RebuildView view) => ProtocolV15.GrantsRebuild(in view);
    }
}
