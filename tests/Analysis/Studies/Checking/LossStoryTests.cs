using WalSweep.Analysis.Checking;
using WalSweep.Questions.RuleOrder;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>The report's shallow check, and its picture of lost writes.</summary>
[Heavy]
public sealed class LossStoryTests
{
    private static readonly ProtocolVersion _v1 = ProtocolVersion.V1, _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2;

    private static readonly Lazy<CheckResult> _fleet = new(() => Check("fleet", Durability.SyncQuorum, [_v1, _v15, _v2]));

    [Fact]
    public void The_picture_follows_the_writes_that_V1_5_loses_and_shows_V2_in_the_same_faults()
    {
        var story = LossStory.FindShortest(_fleet.Value)!;
        Assert.Equal("V1.5 loses 86 acknowledged writes that V2 keeps", story.Title);
        Assert.Equal((3, "loses 86 acknowledged writes"), (story.Sequence.Steps.Length, story.Loser.Result()));
        var phases = story.Phases();
        Assert.Equal(
            ["start", "node 0 crashes", "node 0 restarts", "node 0 is cut off from the control plane", "failover", "repairs", "end"],
            phases.Select(phase => phase.Heading));
        string Lane(SequenceStory of, int node) => string.Join(' ', phases.Zip(phases.Skip(1), (phase, next) => of.In(phase, next, node))
            .Append(of.AtEnd(node)).Select(one => one.Role + (one.HoldsLost ? "*" : "")));
        Assert.Equal("Primary Down Primary Primary* StalePrimary* Rebuilt InSync", Lane(story.Loser, 0));
        Assert.Equal("InSync InSync Behind InSync Primary Primary Primary", Lane(story.Loser, 1));
        Assert.Equal("Primary Down WaitingPrimary WaitingPrimary Behind Behind InSync", Lane(story.Rival!, 0));
        Assert.StartsWith("Node 0 restarts in its old epoch", story.Loser.Reason(), StringComparison.Ordinal);
        Assert.EndsWith("Node 1 is promoted with every acknowledged write.", story.Rival!.Reason(), StringComparison.Ordinal);

        foreach (var figure in new ReportFigure(LossPicture.FigureOf(story)).Shapes)
        {
            var svg = Drawn.Parse(Drawn.Alone(figure));
            List<string> texts = [.. svg.Descendants().Where(one => one.Name.LocalName == "text").Select(text => text.Value)];
            Assert.Single(texts, text => text.Contains("only copy", StringComparison.Ordinal));
            Assert.Single(texts, "× lost");
            Assert.Equal(2, texts.Count(text => text == "node 2"));
        }
    }

    [Theory]
    [InlineData("sync_quorum", 2, "v1")]
    [InlineData("sync_quorum", 2, "v2")]
    [InlineData("sync_all", 1, "v1")]
    [InlineData("best_effort", 1, "v1_5")]
    [InlineData("best_effort", 3, "v2")]
    public void A_story_loses_what_a_plain_trial_loses_and_marks_a_node_that_had_the_writes(string mode, int replicas, string version)
    {
        var durability = Enum.GetValues<Durability>().Single(one => Spelling.Of(one) == mode);
        var check = Check("fleet", durability, [ProtocolVersion.Find(version)!], $"parameters.replicas={replicas}");
        var (sequence, loser, rival) = LossStory.FindShortest(check)!;
        var (phases, nodes) = (new LossStory(sequence, loser, rival).Phases(), Enumerable.Range(0, replicas + 1));
        var plain = Simulation.Run(sequence.Space.Version, new Scenario(in sequence.Space.Parameters, sequence.Timeline));
        Assert.Equal(((long)plain.LostEntries, replicas + 1, true), (loser.LostWrites, loser.Nodes, rival is null));
        Assert.Contains(nodes, node => phases.Zip(phases.Skip(1)).Any(one => loser.In(one.First, one.Second, node).HoldsLost));
        Assert.DoesNotContain(nodes.Select(loser.AtEnd), end => end is { Role: NodeRole.Primary, HoldsLost: true });
    }

    [Fact]
    public void The_table_tells_which_promises_break_only_if_a_disk_dies()
    {
        Assert.Equal(
            [
                "V1, V1.5 | broken | broken | broken | none found | none found",
                "V2 | broken if a disk dies | none found | none found | broken if a disk dies | none found",
            ],
            PromiseSection.Table(_fleet.Value).Rows.Select(row => string.Join(" | ", row.Cells.Select(cell => cell.Text))));
    }

    [Fact]
    public void A_broken_promise_of_recovery_is_set_apart_from_the_share_that_recovers()
    {
        var holding = Check("fleet", Durability.SyncQuorum, [ProtocolVersion.V21]);
        MessageAssert.InOrder(Assert.Single(PromiseSection.AboutRecovery(holding)), "Every replica recovers", "100", "faults of its own");
    }

    /// <summary>Its fast replay rules out the three steps that break V1.5 elsewhere.</summary>
    [Fact]
    public void A_loss_that_only_the_random_scenarios_show_breaks_the_promise_and_gets_a_picture()
    {
        var config = Configs.Parse("""
            {
              "name": "in_turn", "count": 300, "protocols": ["v1_5", "v2"],
              "parameters": { "catchup_rate": "2GiB/s", "write_rate": "900/s", "fsync": "20us", "latency": "0.9ms" },
              "weather": { "outage": "1min", "correlated_probability": 1, "correlated_delay": { "uniform": ["0s", "3min"] } }
            }
            """);
        var safety = new SimulatedFindings(config, 300).Findings.WithSafety().Safety;
        Assert.True(safety.Check!.Versions[0].Shortest[(int)Promise.Lost] is null or { IsRandom: true });
        Assert.Equal("broken", PromiseSection.Table(safety.Check).Rows[0].Cells[1].Text);
        Assert.Equal(ProtocolVersion.V15, safety.Loss!.Loser.Version);
        Assert.DoesNotContain("shortest", safety.Loss.Setting, StringComparison.Ordinal);
    }

    /// <summary>Sweeps with variants gave these counts: V1.5 loses writes in 691 scenarios, and in 64 with V2's promotion rule.</summary>
    [Fact]
    public void The_commonest_loss_needs_both_replicas_to_drop_out_and_the_promotion_rule_prevents_it()
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), [new("--set", "sampling", "random")]);
        var test = new ScenarioSet(config, 20_000).WithFailingPrimary();
        var story = CommonLoss.Find(test, _v15, [_v1, _v15, _v2], [Durability.SyncQuorum], Lab.OfReport(null, default))!;
        Assert.Equal((691, 691), (story.Counts!.Losses, story.Counts.Avoided));
        MessageAssert.Fits("If the primary fails soon after a replica, V1.5 loses writes in 3.5 % of 20,000 scenarios.", story.Caption);
        Assert.Equal("V2 avoids all of these losses, and its promotion rule alone avoids most.", story.Remedy);
        Assert.Equal([1, 2, 0], story.Sequence.Steps.Where(step => step.Kind is FaultKind.LinkDown or FaultKind.Crash)
            .Select(step => step.Node));
        MessageAssert.Names(story.Setting, "In the sweep itself, no primary fails");
        Assert.Equal((true, 0), (story.Loser.LostWrites > 0, story.Rival!.LostWrites));
        Assert.Equal("No replica is promoted, so writes wait for node 0.", story.Rival.Reason());
    }

    [Fact]
    public void A_sweep_whose_primaries_only_crash_gets_a_picture_of_a_crash()
    {
        var config = Configs.With("""
            "durability": "best_effort", "parameters": { "replicas": 1, "latency": "10ms" },
            "weather": { "outage": "1s", "primary_losses": 1, "primary_loss_delay": "5min", "primary_loss": "5min" }
            """);
        var story = CommonLoss.Find(new(config, (int)config.Count), _v15, [_v15], [Durability.BestEffort], Lab.OfReport(null, default))!;
        Assert.Equal(FaultKind.Crash, story.Sequence.Steps[0].Kind);
        MessageAssert.Fits("V1.5 loses writes in … of 10 scenarios.", story.Caption);
    }

    /// <summary>V2 keeps the pictured writes. But under best_effort, most crashes lose writes under any version.</summary>
    [Fact]
    public void The_title_says_how_many_of_the_losses_the_rival_avoids()
    {
        const int Scenarios = 400;
        var config = Configs.Parse($$"""
            {
              "name": "wan", "count": {{Scenarios}}, "durability": "best_effort", "weather": { "outage": { "log_uniform": ["1s", "6h"] } },
              "parameters": { "replicas": 1, "write_rate": "10MiB/s", "catchup_rate": "60MiB/s", "latency": "40ms" }
            }
            """);
        var test = new ScenarioSet(config, Scenarios).WithFailingPrimary();
        var story = CommonLoss.Find(test, _v15, [_v15, _v2], [Durability.BestEffort], Lab.OfReport(null, default))!;
        List<int> LossesOf(ProtocolVersion version)
        {
            var trials = new VersionTrials(SafetyTestConfig.Of(config), version, default);
            return [.. Enumerable.Range(0, Scenarios).Where(scenario => trials.Run(scenario).Result.LostEntries > 0)];
        }

        var losses = LossesOf(_v15);
        var avoided = losses.Except(LossesOf(_v2)).Count();
        MessageAssert.Names(story.Title, $"V2 avoids only {NumberText.Percent((double)avoided / losses.Count)} of V1.5's losses");
        MessageAssert.Names(story.Caption, $"V1.5 loses writes in {NumberText.RarePercent((double)losses.Count / Scenarios)}");
        MessageAssert.Names(story.Remedy, $"V2 avoids {avoided} of V1.5's {losses.Count} losses.");
    }

    [Fact]
    public void A_loss_from_the_search_says_so_and_is_not_explained_with_a_protection()
    {
        var story = LossStory.FindShortest(Check("fleet", Durability.SyncQuorum, [_v2]))!;
        MessageAssert.Names(story.Caption, "not from the sweep");
        MessageAssert.Fits("A rebuild erases…", story.Loser.Reason());
    }

    [Fact]
    public void On_fleet_the_shallow_check_finds_what_all_sequences_of_three_steps_find()
    {
        var shallow = Check("fleet", Durability.SyncQuorum, [_v1, _v15, _v2, ProtocolVersion.V23]);
        var whole = new SafetyJudge(shallow.Plan with { FaultsOnAnyNode = 3 }, new()).Run();
        static IEnumerable<(string, Promise, int)> Found(CheckResult result) =>
            result.Counterexamples.Select(one => (one.Version.Name, one.Promise, one.Steps.Length));
        Assert.Equal(Found(whole), Found(shallow));
        Assert.All(whole.Versions.Zip(shallow.Versions), two => Assert.True(two.First.Counts.Sequences > 5 * two.Second.Counts.Sequences));
    }

    [Fact]
    public void A_short_check_and_a_plan_find_the_rare_loss_that_the_report_finds()
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/regions.json"), []);
        Assert.Equal(Kept.UnlessDiskDies, Check("regions", Durability.SyncQuorum, [_v2]).Versions[0].Keeps(Promise.Lost));
        Assert.True(SafetyCheck.Run(_v2, faults: 1, config: config)[(int)Promise.Lost].IsBroken);
        var flaw = new DesignFlaws(config, faults: 1, [], new(), _ => { }).FlawOf(Design.Of(_v2), Promises.OfWrites);
        Assert.True(flaw is { Promise: Promise.Lost, Sequence.LosesDisk: true });
    }

    [Fact]
    public void A_refused_rebuild_is_not_blamed_on_the_lost_disk_that_led_to_it()
    {
        var plan = CheckPlan.OfReport(Configs.Parse(CheckPlan.DefaultConfig), [Variant.V2Amended], Durability.SyncQuorum);
        var found = new SafetyJudge(plan, new()).Run().Versions[0];
        Assert.Equal((true, Kept.No), (found.ExampleOf(Promise.NotRecovered)!.LosesDisk, found.Keeps(Promise.NotRecovered)));
    }

    [Fact]
    public void Where_trials_take_many_events_the_check_tries_fewer_steps_and_says_so()
    {
        var check = Check("bursty", Durability.SyncQuorum, [_v15], "parameters.sync_interval=10ms");
        Assert.Equal("Tried under sync_quorum: random faults, and every sequence of 1 step.", PromiseSection.Scope(check));
        Assert.Null(LossStory.FindShortest(check));
    }

    private static CheckResult Check(string name, Durability mode, ProtocolVersion[] versions, params string[] changes)
    {
        ConfigChange[] set = [.. changes.Select(one => one.Split('=')).Select(parts => new ConfigChange("--set", parts[0], parts[1]))];
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), set);
        return new SafetyJudge(CheckPlan.OfReport(config, versions, mode), new()).Run();
    }
}
