using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Trials;

/// <summary>Whether a study's trials are kept, run in batches or run singly, it gets those of the sweep.</summary>
public sealed class SharedTrialsTests
{
    private static readonly SweepConfig _regions = ConfigReader.Load(Golden.PathOf("configs/regions.json"));

    [Fact]
    public void Trials_in_growing_batches_are_the_rows_of_the_sweep()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "failover", "--count", "600", "--protocols", "v2", "--no-report", "--out", folder["out"]);
        var config = ConfigReader.Load(Golden.PathOf("configs/failover.json"));
        var shared = new SharedTrials();

        var fewer = shared.First(37, config, ProtocolVersion.V2, default).Count();
        var events = shared.First(600, config, ProtocolVersion.V2, default).Select(trial => (double)trial.Outcome.Events);

        Assert.Equal(37, fewer);
        Assert.Equal(StoredRows.Of(folder["out"]).Select(row => row.Number("events")), events);
    }

    [Fact]
    public void Studies_share_the_trials_of_a_listed_design_under_any_name()
    {
        var shared = new SharedTrials();
        var renamed = Design.Of(ProtocolVersion.V2).AsVariant("renamed");

        var first = shared.KeepFirst(50, _regions, ProtocolVersion.V2, default);
        var second = shared.KeepFirst(20, _regions.EndingAt(20), renamed, default);

        Assert.Equal(50, first.Length);
        Assert.Same(first, second);
    }

    /// <summary>The kept trials end within a batch, so the test counts both shared trials and its own.</summary>
    [Fact]
    public void The_safety_test_counts_the_same_with_and_without_shared_trials()
    {
        var test = SafetyTestConfig.Of(_regions).EndingAt(700);
        var shared = new SharedTrials { MostKept = 1_000 };
        shared.KeepFirst(700, test, ProtocolVersion.V15, default);
        shared.KeepFirst(300, test, ProtocolVersion.V2, default);
        byte[] Count(SharedTrials? from) => InParallel.Within(threads: 1, () =>
        {
            var tallies = BatchSimulator.CountAll(
                test, () => new SafetyTally(3), (tally, batch) => tally.Add(batch), default, from);
            return tallies.Single().Save();
        });

        Assert.Equal(Count(from: null), Count(shared));
    }

    [Fact]
    public void The_rows_of_a_variant_have_its_own_setting_when_its_trials_are_shared()
    {
        var change = new SettingChange(VolumeParameters.RetentionBytes, 1 << 27);
        var config = _regions.With([Design.Of(ProtocolVersion.V2).With(change).AsVariant()]).EndingAt(10);
        static void AddRetentions(List<double> found, TrialBatch batch) => found.AddRange(batch.Own[0][..batch.TrialCount]);

        var retentions = BatchSimulator.CountAll(config, () => new List<double>(), AddRetentions, default, new SharedTrials());

        Assert.Equal(Enumerable.Repeat<double>(1 << 27, 10), retentions.Single());
    }

    [Fact]
    public void Another_design_or_other_scenarios_get_their_own_trials()
    {
        var shared = new SharedTrials();
        var keepsMore = Design.Of(ProtocolVersion.V15).With(ChangeSet.KeepMoreWal).AsVariant("keeps_more");
        var sweep = _regions.With([ProtocolVersion.V15, ProtocolVersion.V2, keepsMore]);

        foreach (var config in new[] { sweep, SafetyTestConfig.Of(sweep) })
        {
            Assert.All(config.Protocols, version => AssertEqualToSingleTrials(shared, config, version, count: 40));
        }
    }

    /// <summary>Without a failover, a mix that differs from V2 only in failovers runs as the compiled V2.</summary>
    [Fact]
    public void A_mix_that_the_config_lacks_has_its_own_outcomes()
    {
        var mix = Design.Of(ProtocolVersion.V2).With(new RuleChange(Rule.Promotion, Behaviour.V1)).AsVariant();

        AssertEqualToSingleTrials(new(), _regions, mix, count: 200);
        AssertEqualToSingleTrials(new(), SafetyTestConfig.Of(_regions), mix, count: 200);
    }

    [Fact]
    public void Trials_beyond_those_that_are_kept_follow_in_order() =>
        AssertEqualToSingleTrials(new(), _regions, ProtocolVersion.V1, ReportSample.Usual + 100);

    [Fact]
    public void A_design_that_does_not_fit_gets_the_same_trials_and_leaves_the_room_to_others()
    {
        var shared = new SharedTrials { MostKept = 30 };

        AssertEqualToSingleTrials(shared, _regions, ProtocolVersion.V1, count: 20);
        AssertEqualToSingleTrials(shared, _regions, ProtocolVersion.V1, count: 50);

        Assert.Empty(shared.KeepFirst(20, _regions, ProtocolVersion.V15, default));
        Assert.Equal(10, shared.KeepFirst(10, _regions, ProtocolVersion.V2, default).Length);
    }

    private static void AssertEqualToSingleTrials(SharedTrials shared, SweepConfig config, ProtocolVersion version, int count)
    {
        var drawn = new ScenarioBuffer(config.CreateSource(version));
        var scenario = 0;
        foreach (var trial in shared.First(count, config, version, default))
        {
            var alone = Simulation.Run(version.Base, drawn.Draw(scenario).Scenario);
            var found = trial.Outcome;
            Assert.Equal((alone.Events, alone.EndS, alone.LostEntries), (found.Events, found.EndS, found.LostEntries));
            scenario++;
        }

        Assert.Equal(count, scenario);
    }
}
