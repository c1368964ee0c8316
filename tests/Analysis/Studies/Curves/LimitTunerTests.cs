namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The values that the curves choose are those of the answer's table.</summary>
[Heavy]
public sealed class LimitTunerTests
{
    private const string _twoRules = "retention_bytes=auto no_progress_rounds=none";

    [Theory]
    [InlineData("20GiB")]
    [InlineData("40GiB")]
    public void Varied_clusters_get_the_rule_whatever_their_smallest_device(string smallest) => Assert.Equal(
        _twoRules, AdviceFor("boundaries", ("parameters.wal_capacity_bytes", $$"""{ "log_uniform": ["{{smallest}}", "1TiB"] }""")));

    [Fact]
    public void One_cluster_gets_a_size_and_keeps_a_check_that_does_nothing() =>
        MessageAssert.Fits("retention_bytes=6…GiB", AdviceFor("my-cluster")!);

    /// <summary>(20k/s − 5k/s) × 4 KiB × (1 s + 20 GiB ÷ 200 MiB/s) = 5.9 GiB. More retention would only replay too long.</summary>
    [Fact]
    public void One_cluster_that_keeps_too_much_gets_a_size_near_its_gap()
    {
        var advice = AdviceFor("my-cluster", ("parameters.volume_bytes", "20GiB"), ("parameters.retention_bytes", "80GiB"))!;
        Assert.True(Quantity.TryParse(advice.Split('=')[1], UnitKind.Size, out var bytes), advice);
        Assert.InRange(bytes / (1L << 30), 5, 7);
    }

    [Fact]
    public void A_retention_that_is_as_good_as_the_rule_stays() =>
        Assert.Null(AdviceFor("my-cluster", ("parameters.retention_bytes", "80GiB")));

    [Fact]
    public void A_config_that_follows_the_advice_gets_no_other_settings() =>
        Assert.Null(AdviceFor("boundaries", ("parameters.retention_bytes", "auto"), ("parameters.no_progress_rounds", "none")));

    [Fact]
    public void A_check_that_only_does_harm_is_dropped_although_no_column_of_the_table_shows_it() =>
        Assert.Equal("no_progress_rounds=none", AdviceFor("regions", ("parameters.retention_bytes", "auto")));

    [Fact]
    public void A_reservation_time_that_ends_good_replays_gives_way()
    {
        var config = ConfigOf("boundaries", ("parameters.reservation_ttl", "2s"));
        var tuned = new LimitTuner(new(new(config, (int)config.Count), ProtocolVersion.V2, new(default)), []).Proposals().First();
        Assert.Equal("retention_bytes=auto no_progress_rounds=none reservation_ttl=auto", string.Join(' ', tuned.Changes));
    }

    /// <summary>Writes leave a fifth of the link to a copy. The default time limit ignores that, and ends good replays.</summary>
    [Fact]
    public void On_a_shared_link_a_replay_gets_the_true_time_of_a_copy()
    {
        var advice = AdviceFor(
            "my-cluster", ("parameters.rebuild_tail", "shared"), ("parameters.rebuild_rate", "25MiB/s"),
            ("parameters.volume_bytes", "10GiB"), ("parameters.catchup_rate", "8k/s"), ("parameters.retention_bytes", "64GiB"))!;
        MessageAssert.Names(advice, "reservation_ttl={", "copy_time");
    }

    /// <summary>The device follows the retention, so the rule cannot end the hopeless replays. Only the check does that early.</summary>
    [Fact]
    public void A_check_that_saves_time_is_not_dropped()
    {
        const string Tied = """{ "of": "retention_bytes", "times": 2 }""";
        var config = ConfigOf("regions", ("parameters.retention_bytes", "48GiB"), ("parameters.wal_capacity_bytes", Tied));
        var curves = new CurveLab(new(config, (int)config.Count), ProtocolVersion.V2, new(default));
        Assert.True(curves.ProgressWith([]).SavesTime);
        Assert.Empty(new LimitTuner(curves, []).Proposals().First().Changes);
    }

    [Fact]
    public void The_slides_show_the_very_curves_that_chose_the_rule()
    {
        var (config, lab) = (ConfigOf("regions"), new Lab(default));
        Assert.Equal(_twoRules, string.Join(' ', lab.Get(new TableStudy(config))!.Advice!.Changes));
        var simulated = lab.Progress.Simulated;
        Assert.Equal(CurveLab.Limits, lab.Get(new AdvisedCurvesStudy(config)).Curves.Select(curve => curve.Limit));
        Assert.Equal(simulated, lab.Progress.Simulated);
    }

    [Fact]
    public void The_file_has_the_same_curve_of_the_progress_check_as_the_slide()
    {
        var (config, lab) = (ConfigOf("disks"), new Lab(default));
        Assert.Contains(lab.Get(new AdvisedLimitsStudy(config))!.SettingChanges, change => change.Sets(RecoveryParameters.RebuildTarget));
        var curves = lab.Get(new AdvisedCurvesStudy(config));
        Assert.Equal(curves.Progress!.Curve.Points, curves.Curves.Single(curve => curve.Limit == V2Limit.Progress).Points);
    }

    [Fact]
    public void A_curve_is_the_same_on_any_number_of_threads()
    {
        var config = ConfigOf("boundaries").EndingAt(5000);
        IEnumerable<Total> TotalsOn(int threads) => InParallel
            .Within(threads, () => new CurveLab(new(config, 5000), ProtocolVersion.V2, new(default)).Of(V2Limit.Retention, []))
            .Points.SelectMany(point => point.Result.Totals);
        Assert.Equal(TotalsOn(threads: 1), TotalsOn(threads: 3));
    }

    private static SweepConfig ConfigOf(string name, params (string Key, string Value)[] changes) => ConfigReader
        .LoadChanged(ShippedConfigs.PathOf(name), [.. changes.Select(one => new ConfigChange("--set", one.Key, one.Value))])
        .With([ProtocolVersion.V2]).EndingAt(4096);

    /// <summary>The table's best row without new hardware; null if it has none.</summary>
    private static string? AdviceFor(string name, params (string Key, string Value)[] changes)
    {
        var tuned = new Lab(default).Get(new TableStudy(ConfigOf(name, changes)))!.Tuned(ProtocolVersion.V2);
        return tuned.Changes.Count == 0 ? null : string.Join(' ', tuned.Changes);
    }
}
