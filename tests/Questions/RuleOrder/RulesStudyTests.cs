using WalSweep.Analysis.Checking;
using WalSweep.Questions.RuleOrder;

namespace WalSweep.Tests.Questions.RuleOrder;

/// <summary>These use small samples and short sequences. <c>RulesVerbTests</c> has the full size.</summary>
public sealed class RulesStudyTests
{
    private static readonly SweepConfig _fleet = ConfigReader.Load(ShippedConfigs.PathOf("fleet"));
    private static readonly ParallelOptions _threads = new() { MaxDegreeOfParallelism = 2 };

    private static readonly RulesQuestion _usual =
        new(_fleet, ProtocolVersion.V15, RulesQuestion.V23Established) { Scenarios = 1000, Faults = 2 };

    private static readonly Variant _safe = Design.Of(ProtocolVersion.V15)
        .With(Only("promotion", "epoch_on_restart", "truncation", "fencing")).AsVariant("safe", "Safe");

    [Fact]
    [Nightly]
    public void The_smallest_safe_change_is_the_one_that_trying_every_subset_finds()
    {
        var question = _usual with { Faults = 3, Changes = Only("promotion", "epoch_on_restart", "truncation", "fencing", "retention") };
        bool IsSafe(List<ChangeSet> rules)
        {
            var variant = Design.Of(question.From).With(rules).AsVariant();
            var counts = new SafetyJudge(CheckPlan.Of(_fleet, [variant]) with { Faults = 3 }, _threads).Run().Versions[0].Counts;
            var sample = new Lab(default).Get(new SafetyTestStudy(_fleet.With([variant]).EndingAt(2000)))!
                .CountsOf(variant, Durability.SyncQuorum);
            var harmed = sample[Measure.Lost].Count + sample[Measure.Leaked].Count;
            return (counts.BrokenPromises & Promises.OfSafety) + counts.Undecided + harmed == 0;
        }

        var subsets = Enumerable.Range(0, 32).Select(bits => question.Changes.Where((_, at) => (bits >> at & 1) != 0).ToList());
        var smallest = subsets.Where(IsSafe).GroupBy(rules => rules.Count).MinBy(size => size.Key)!;
        Assert.Equal(smallest.Select(Names).Order(), new RulesStudy(question, _threads).FindRoute(1).Smallest.Select(Names).Order());
    }

    [Fact]
    [Heavy]
    public void Remembered_sequences_spare_all_whole_searches_but_one()
    {
        var samples = new DesignJudge(new(_fleet, 500), new(default));
        var flaws = new DesignFlaws(_fleet, faults: 3, [samples], _threads, _ => { });
        var route = new RouteSearch(_fleet.Specs, samples, flaws).Run(Design.Of(ProtocolVersion.V15), _usual.Changes, mostSteps: 1);
        Assert.Equal(["epoch_on_restart truncation fencing promotion"], route.Smallest.Select(Names));
        Assert.Equal(1, flaws.WholeSearches);
    }

    [Fact]
    public void A_sequence_that_was_cut_short_is_remembered_too()
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("fleet"), [new("--set", "parameters.sync_interval", "1ms")]);
        var samples = new DesignJudge(new(config, 10), new(default));
        var flaws = new DesignFlaws(config, faults: 2, [samples], _threads, _ => { });
        var rules = Only("promotion", "epoch_on_restart", "truncation");
        Assert.Empty(new RouteSearch(config.Specs, samples, flaws).Run(Design.Of(ProtocolVersion.V15), rules, mostSteps: 0).Smallest);
        Assert.Equal(1, flaws.UndecidedSequences);
    }

    [Fact]
    public void A_proven_loss_outweighs_trials_that_were_cut_short()
    {
        var config = Parse(""" "parameters": { "event_budget": 25 }, "weather": { "outage": "2min", "correlated_probability": 1 } """);
        var answer = Answer(_usual with { Config = config, Scenarios = 200, Changes = Only("fencing") });
        Assert.StartsWith("V1.5 can lose acknowledged writes. Whether these rules fix", TextOf(answer), StringComparison.Ordinal);
    }

    [Fact]
    [Nightly]
    public void Recoverability_is_a_safety_rule_with_payloads_outside_the_WAL_and_not_exercised_without()
    {
        var question = _usual with { From = _safe, Scenarios = 200, Changes = Only("recoverability") };
        MessageAssert.InOrder(TextOf(Answer(question)), "does not exercise", "recoverability", "extent_fraction");
        question = question with { Config = Parse(""" "parameters": { "extent_fraction": 0.5 } """), Faults = 3 };

        // Only a reservation protects payloads that a replay has yet to send.
        MessageAssert.InOrder(
            TextOf(Answer(question with { Changes = Only("recoverability", "retention", "rebuild_grant") })),
            "unless a disk dies", "recoverability =", "retention =", "As it is");
    }

    [Fact]
    [Heavy]
    public void Every_smallest_set_is_named()
    {
        var twin = Only("truncation")[0] with { Name = "twin" };
        var question = _usual with { Changes = [.. Only("promotion", "epoch_on_restart", "truncation"), twin] };
        Assert.Equal(
            ["epoch_on_restart truncation promotion", "epoch_on_restart promotion twin"],
            new RulesStudy(question with { Faults = 3 }, _threads).FindRoute(1).Smallest.Select(Names));
    }

    /// <summary>If rounding dropped the WAL of a slow replica, its rebuild would overwrite the only other copy.</summary>
    [Theory]
    [InlineData("4MiB")]
    [InlineData("8MiB")]
    public void Four_rules_survive_a_lost_disk_even_if_the_retention_holds_only_the_writes_in_flight(string size)
    {
        var config = Parse($$"""
            "parameters": { "write_rate": "100/s", "volume_bytes": "1TiB", "wal_capacity_bytes": "1TiB", "retention_bytes": "{{size}}" }
            """);
        Assert.False(SafetyCheck.Run(_safe, faults: 1, config: config)[(int)Promise.Lost].IsBroken);
    }

    /// <summary>A replica that is away for an hour catches up only if its WAL is kept both far and long enough.</summary>
    [Fact]
    [Nightly]
    public void A_planted_pair_is_one_step_and_a_planted_useless_rule_is_left_out()
    {
        static ChangeSet Planted(string name, ParameterDefinition setting, double value) =>
            new(name, ChangeKind.Rule, new SettingChange(setting, value));
        var config = Parse("""
            "parameters": { "write_rate": "100/s", "volume_bytes": "1TiB", "wal_capacity_bytes": "1TiB" },
            "weather": { "outage": "1h" }
            """);
        List<ChangeSet> changes =
        [
            Planted("far", VolumeParameters.RetentionBytes, 1e11), Planted("useless", RecoveryParameters.HeartbeatInterval, 1),
            Planted("long", VolumeParameters.RetentionTime, 1e5),
        ];
        var answer = Answer(new(config, _safe, RulesQuestion.V23Established) { Scenarios = 200, Faults = 1, Changes = changes });
        Assert.Equal(["far long"], answer.Route.Steps.Select(step => Names(step.Changes)));
        Assert.Equal([("useless", true)], answer.LeftOut.Select(one => (one.Rule.Name, one.Effect.ChangesNothing)));
        MessageAssert.Names(TextOf(answer), "Safe is safe already", "work only together", "It changes no scenario", "not help in any");
    }

    [Fact]
    [Heavy]
    public void Promotion_without_truncation_is_a_trap_and_its_sequence_shows_it()
    {
        var answer = Answer(_usual with { Scenarios = 4000, Changes = Only("promotion", "truncation") });
        var trap = Assert.Single(answer.Traps);
        Assert.Equal(("promotion", Promise.CameBack, "truncation"), (trap.Rule.Name, trap.Promise, Names(trap.Cures)));
        double LeakedUnder(params string[] rules) => Simulation.Run(
            Design.Of(ProtocolVersion.V15).With(Only(rules)).AsVariant().Base,
            new Scenario(in trap.Sequence!.Space.Parameters, trap.Sequence.Timeline)).LeakedEntries;
        Assert.Equal((0, true, 0), (LeakedUnder(), LeakedUnder("promotion") > 0, LeakedUnder("promotion", "truncation")));
    }

    [Fact]
    public void A_rule_that_gains_nothing_here_gets_its_chance_in_a_scenario()
    {
        var scenarios = ScenarioFolder.Load([Golden.PathOf("configs/scenarios/zombie_primary.json")]);

        // Primaries only crash here, and under best_effort no sequences are tried.
        var crashes = Parse(""" "durability": "best_effort", "weather": { "primary_losses": 1, "isolation_probability": 0 } """);
        var answer = Answer(_usual with { Config = crashes, Changes = Only("fencing"), Scripted = scenarios });
        var fencing = Assert.Single(answer.LeftOut);
        Assert.False(fencing.IsExercised);
        Assert.StartsWith("writes stop for", fencing.InScenario?.Gain, StringComparison.Ordinal);

        // The config that goes with the printed command has the two designs.
        var shown = ConfigReader.Parse(RulesFiles.LeftOutConfig(answer), "left-out.json", "").Protocols;
        Assert.Equal([fencing.InScenario!.Pair.Without, fencing.InScenario.Pair.With], shown.Select(Design.Of));
    }

    [Fact]
    [Heavy]
    public void A_rule_that_gains_nothing_here_gets_its_chance_in_another_sweep()
    {
        var calm = Parse(""" "weather": { "outage": "1s", "restart_probability": 0 } """);
        var moving = Parse("""
            "parameters": { "control_cycle": "5min" },
            "weather": { "outage": "1s", "restart_probability": 1, "address_change_probability": 1 }
            """);
        var question = _usual with { Config = calm, From = _safe, Faults = 1, Scenarios = 400, Extremes = moving };
        var progress = new Progress();
        var answer = new RulesStudy(question with { Changes = Only("a faster control plane") }, _threads) { Progress = progress }.Run();
        Assert.Equal(Measure.FirstMedian, Assert.Single(answer.LeftOut).InExtremes?.Effect.Gains[0].Measure);
        Assert.InRange(progress.Shares[^1], 2 * progress.Shares[0], 1);
    }

    [Fact]
    [Heavy]
    public void Only_an_unsafe_version_gets_an_early_verdict()
    {
        var question = _usual with { From = ProtocolVersion.V1, To = _safe, Scenarios = 200, Faults = 1, Changes = Only("fencing") };
        var study = new RulesStudy(question, _threads);
        Assert.Empty(study.VerdictsSoFar());

        study.Run();

        Assert.Equal(["V1 can lose acknowledged writes."], study.VerdictsSoFar());
    }

    [Fact]
    [Heavy]
    public void With_mixed_durability_it_says_that_best_effort_is_left_out()
    {
        var config = Parse(""" "durability": { "choice": ["best_effort", "sync_all"] } """);
        var answer = Answer(_usual with { Config = config, From = _safe, Scenarios = 200, Faults = 1, Changes = Only("fencing") });
        MessageAssert.Names(TextOf(answer), "under sync_all no", "every design can lose writes", "and leave out best_effort");
    }

    [Fact]
    [Nightly]
    public void The_answer_does_not_depend_on_the_threads()
    {
        var question = _usual with { AsksForLimits = true };
        string Json(int threads) => RulesFiles.Json(new RulesStudy(question, new() { MaxDegreeOfParallelism = threads }).Run());
        Assert.Equal(Json(1), Json(5));
    }

    [Fact]
    [Nightly]
    public void A_target_that_is_not_safe_is_named_with_its_flaw_and_the_most_that_its_rules_give()
    {
        var question = new RulesQuestion(_fleet, ProtocolVersion.V15, ProtocolVersion.V2) { Scenarios = 300, Faults = 3 };
        var answer = Answer(question with { Changes = question.Changes.FindAll(one => one.Rules is [var (rule, _)] && IsOfSafety(rule)) });
        Assert.DoesNotContain(answer.Rows, row => row.IsSafe);
        MessageAssert.Names(
            TextOf(answer), "Three rules stop V1.5 from losing writes, but",
            "The target, V2, is not safe. It can lose acknowledged writes", "or be left without a primary");
        static bool IsOfSafety(Rule rule) => rule == Rule.Promotion || rule == Rule.Truncation || rule == Rule.EpochOnRestart;
    }

    [Fact]
    public void Under_best_effort_nothing_is_safe_but_steps_are_still_ordered()
    {
        var config = Parse(""" "durability": "best_effort", "weather": { "outage": "1min" } """);
        var answer = Answer(_usual with { Config = config, Scenarios = 300, Changes = Only("keep more WAL") });
        Assert.Equal([false, false], answer.Rows.Select(row => row.IsSafe));
        MessageAssert.Names(TextOf(answer), "No rule makes best_effort safe", "1. Keep more WAL");
    }

    [Fact]
    [Heavy]
    public void A_step_that_later_ones_replace_is_not_planned_and_no_gain_is_given_back()
    {
        var config = ConfigReader.Load(Golden.PathOf("tests/configs/fast-replay.json"));
        var samples = new DesignJudge(new(config, 3_000), new(default));
        var search = new RouteSearch(config.Specs, samples, flaws: null);
        var start = Design.Of(_safe).With(new RuleChange(Rule.RebuildGrant, Behaviour.LiveCopy));
        var changes = CandidateChanges.Between(start.AsVariant(), ProtocolVersion.V2Recommended);

        var first = Assert.Single(search.Run(start, changes, mostSteps: 1).Steps);
        var steps = search.Run(start, changes).Steps;

        Assert.Equal([ChangeSet.KeepMoreWal], first.Changes);
        Assert.DoesNotContain(steps, step => step.Changes.Contains(ChangeSet.KeepMoreWal));
        Assert.True(steps[^1].Design.Rules.ReservesToBreakEven);
        Assert.InRange(samples[steps[^1].Design][Measure.CaughtUp], 0, samples[start][Measure.CaughtUp] / 2);
    }

    private static List<ChangeSet> Only(params string[] names) => _usual.Changes.FindAll(change => names.Contains(change.Name));

    private static string Names(IEnumerable<ChangeSet> changes) => string.Join(' ', changes);

    private static RulesAnswer Answer(RulesQuestion question) => new RulesStudy(question, _threads).Run();

    private static SweepConfig Parse(string members) =>
        ConfigReader.ParseChanged($$"""{ "name": "t", "count": 1, {{members}} }""", "t", []);

    /// <summary>With single spaces, and on one line.</summary>
    private static string TextOf(RulesAnswer answer)
    {
        var text = new RulesText(answer, 120, _ => "");
        return string.Join(' ', text.Way().Concat(text.Rest()).SelectMany(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
    }

    private sealed class Progress : IProgressSink
    {
        public List<double> Shares { get; } = [];

        public TimeSpan Interval => TimeSpan.Zero;

        public void Report(in RunProgress progress) => Shares.Add(progress.Share);
    }
}
