using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The map of where each version rebuilds too soon or replays too long.</summary>
[Heavy]
public sealed class RightChoiceTests(ITestOutputHelper output)
{
    private const double _mib = 1 << 20, _gib = 1 << 30, _entryBytes = 4096;

    private const string _v15 = """
        "parameters": { "retention_time": "none", "retention_bytes": { "of": "wal_capacity_bytes", "times": 0.984375 } }
        """;

    private const string _v2 = """
        "parameters": { "retention_bytes": "64TiB", "max_rounds": "none", "reservation_ttl": "none", "reservation_bytes": "none",
          "rebuild_reservation_ttl": "none" }
        """;

    /// <summary>The forced designs, as a user would write them.</summary>
    private static readonly IReadOnlyList<ProtocolVersion> _forced = Configs.With($$"""
        "protocols": [
          { "name": "v1_5_replay", "of": "v1_5", {{_v15}} },
          { "name": "v1_5_copy", "of": "v1_5", "rules": { "recoverability": "v1" }, {{_v15}} },
          { "name": "v2_replay", "of": "v2", {{_v2}} },
          { "name": "v2_copy", "of": "v2", "rules": { "recoverability": "v1" }, {{_v2}} },
          { "name": "v2_recommended_replay", "of": "v2_recommended", "parameters": { "break_even_factor": 1000 } },
          { "name": "v2_recommended_copy", "of": "v2_recommended", "rules": { "recoverability": "v1" } }
        ]
        """).Protocols;

    [Fact]
    public void A_retention_that_is_tied_to_the_volume_follows_its_axis()
    {
        var config = Configs.With("""
            "parameters": { "catchup_rate": "200MiB/s", "reservation_ttl": "none", "retention_bytes": { "of": "volume_bytes", "times": 1 } }
            """);
        var map = RightChoice.Of(config, ProtocolVersion.V2, [new(VolumeParameters.RetentionBytes, _gib)], new(default))!;
        var (plane, panels) = map.Rows[1];
        Assert.All([ChoiceKind.RebuildsTooSoon, ChoiceKind.ReplaysTooLong], kind => Assert.True(panels[^2].Outlines.ShareOf(kind) < 0.005));
        Assert.Contains("keeps 1 × volume", new RightChoiceText(map).HeadingOf(plane, panels[^2]));
    }

    [Theory]
    [InlineData("\"64MiB\"")]
    [InlineData("\"auto\"")]
    [InlineData("""{ "of": "volume_bytes", "times": 0.01 }""")]
    public void With_the_advised_rules_V2_chooses_rightly_on_every_volume(string retention)
    {
        var config = Configs.With($$"""
            "parameters": { "catchup_rate": "200MiB/s", "wal_capacity_bytes": "8TiB", "retention_bytes": {{retention}} }
            """);
        List<SettingChange> advice = [SettingChange.Lifting(RecoveryParameters.NoProgressRounds)];
        advice.AddRange(config.Specs.HasAutoRetention ? [] : [new(VolumeParameters.RetentionBytes, AutoSpec.Instance)]);

        var map = RightChoice.Of(config, ProtocolVersion.V2, advice, new(default))!;

        var (plane, panels) = map.Rows[1];
        Assert.All([ChoiceKind.RebuildsTooSoon, ChoiceKind.ReplaysTooLong], kind => Assert.True(panels[^2].Outlines.ShareOf(kind) < 0.005));
        Assert.All([ChoiceKind.CatchesUp, ChoiceKind.Rebuilds], kind => Assert.True(panels[^2].Outlines.ShareOf(kind) > 0.1));
        Assert.Equal(double.PositiveInfinity, plane.ValueOf(RecoveryParameters.NoProgressRounds));
        Assert.Equal(["V2,", "retention auto", "(tuned)"], new RightChoiceText(map).HeadingOf(plane, panels[^2]));
    }

    /// <summary>Only points on an edge, or on an island that is too small to be found, may differ.</summary>
    [Fact]
    [Sampled]
    public void At_random_points_of_generated_clusters_the_region_agrees_with_three_separate_trials()
    {
        const int PointsOfPanel = 40;
        const double MostDifferentShare = 0.005;
        var random = new Random(TestSample.Seed);
        List<string> regions = [], different = [];
        for (var cluster = 0; cluster < TestSample.Size(12, 150); cluster++)
        {
            var seed = random.Next();
            var config = Configs.Parse(GeneratedCluster.Config(seed, scenarios: 1)).With([ProtocolVersion.V15, ProtocolVersion.V2]);

            // Only with held copies does a replica never recover.
            var tail = new ConstantSpec((double)(seed % 2 == 0 ? RebuildTail.Auto : RebuildTail.Held));
            config = config.With(config.Specs.With(RecoveryParameters.RebuildTail, tail), config.Durability);
            var map = MapOf(config, advisedGiB: random.Next(1, 15));
            Assert.Equal(6, map.Panels.Count());
            foreach (var (plane, panel) in map.Rows.SelectMany(row => row.Panels.Select(panel => (row.Plane, panel))))
            {
                for (var point = 0; point < PointsOfPanel; point++)
                {
                    var place = new PointPx(random.NextDouble(), random.NextDouble());
                    var drawn = ClusterLooks.OfChoices[panel.Outlines.KindAt(place.X, place.Y)].Label;
                    regions.Add(Simulate(plane, panel.Version, place).Region);
                    different.AddRange(drawn == regions[^1] ? [] : [$"seed {seed}, {panel.Version}, {place}: {drawn}, not {regions[^1]}"]);
                }

                var cell = random.Next(panel.Centres.Length);
                var (kept, again) = (panel.Centres[cell], Simulate(plane, panel.Version, ChoicePlane.CentreOf(cell)));
                Assert.Equal(again.Region, ClusterLooks.OfChoices[kept.Kind].Label);
                Assert.Equal(again.ReplayS, kept.ReplayS, tolerance: 1e-3);
                Assert.Equal(again.CopyS, kept.CopyS, tolerance: 1e-3);
            }
        }

        output.WriteLine($"{different.Count} of {regions.Count} differ: {string.Join(' ', regions.CountBy(region => region))}");
        Assert.True(different.Count <= MostDifferentShare * regions.Count, string.Join('\n', different));
        Assert.Equal(5, regions.Distinct().Count());
    }

    [Theory]
    [InlineData(100, 110.1, true)]
    [InlineData(100, 109.9, false)]
    [InlineData(2, 3.1, true)]
    [InlineData(2, 2.9, false)]
    public void A_wrong_choice_takes_over_a_tenth_and_a_second_longer(double otherS, double ownS, bool isWrong) =>
        Assert.Equal(isWrong, Margins.InChoice.IsLonger(ownS, otherS));

    [Theory]
    [InlineData("none", double.PositiveInfinity)]
    [InlineData("0.5", 0.5)]
    public void Only_V2_recommended_has_the_line_and_it_follows_the_formula(string changed, double fraction)
    {
        var (plane, panels) = MapOf(Shipped("fast-replay", $"parameters.changed_fraction={changed} parameters.plan_delay=2s")).Rows[0];
        Assert.All(panels[..2], panel => Assert.Empty(panel.BreakEven.Concat(panel.FullDevice)));
        Assert.All(Assert.Single(panels[2].BreakEven), place =>
        {
            var bytesPerS = _entryBytes * plane.Up.ValueAt(place.Y);
            var missedBytes = bytesPerS * plane.Across.ValueAt(place.X);
            var copyS = Math.Min(100 * _gib, fraction * missedBytes) / (400 * _mib);
            Assert.Equal(1, ((400 * _mib) - bytesPerS) * (2 + copyS) / missedBytes, tolerance: 0.03);
        });
    }

    [Fact]
    public void A_rebuild_beyond_the_full_device_is_right_and_only_that_edge_has_its_name()
    {
        var map = MapOf(Shipped("fast-replay"));
        var (plane, panels) = map.Rows[1];
        var fullS = 64 * _gib / (_entryBytes * plane.ValueOf(VolumeParameters.WriteRate));
        Assert.All(Assert.Single(panels[2].FullDevice), place => Assert.Equal(1, plane.Across.ValueAt(place.X) / fullS, tolerance: 0.15));
        int KindAfter(double outageS, ChoicePanel panel) => panel.Outlines.KindAt(plane.Across.Axis.FractionOf(outageS), 0.9);
        Assert.All(panels, panel => Assert.Equal(ChoiceKind.Rebuilds, KindAfter(1.05 * fullS, panel)));
        Assert.All(panels[..2], panel => Assert.Equal(ChoiceKind.RebuildsTooSoon, KindAfter(0.95 * fullS, panel)));
        MessageAssert.Names(Drawn.Alone(RightChoiceFigure.Of(map)), "WAL device full →");
        Assert.All(panels, panel => Assert.Equal(1, Enumerable.Range(0, ChoiceKind.CutOff).Sum(panel.Outlines.ShareOf), tolerance: 1e-6));
    }

    [Fact]
    public void A_retention_that_is_advised_for_a_larger_device_is_not_drawn_on_the_configured_one()
    {
        List<SettingChange> advice = [new(VolumeParameters.WalCapacityBytes, 256 * _gib), new(VolumeParameters.RetentionBytes, 200 * _gib)];
        var map = RightChoice.Of(Shipped("fast-replay"), ProtocolVersion.V2, advice, new(default))!;
        Assert.Equal((false, _gib), (map.IsAdvised, map.Rows[1].Plane.KeptBytes));
    }

    /// <summary>With WALSWEEP_MAPS set to a folder, the slides and figures are saved there.</summary>
    [Theory]
    [InlineData(
        "fast-replay", "", 32, "V2 can rebuild too soon for volumes over …, and replay too long for those…by construction…is full.")]
    [InlineData("fast-replay", "", 0, "V2 rebuilds too soon in … of the area of its maps…")]
    [InlineData("fast-replay", "parameters.break_even_factor=0.1", 16, "…V2 recommended rebuilds too soon in …")]
    [InlineData("fast-replay", "parameters.break_even_factor=10", 16, "…V2 recommended replays too long in …")]
    [InlineData("fast-replay", "parameters.changed_fraction=0.25", 16, "V2 replays too long in … of the area of its maps…")]
    [InlineData("fast-replay", "durability=sync_all", 0, "V2 always catches up…right here by construction.")]
    [InlineData("fast-replay", "parameters.replicas=1", 0, "…right here by construction.")]
    [InlineData("fast-replay", "parameters.catchup_rate=50MiB/s", 4, "V2 can rebuild too soon…is full.")]
    [InlineData("failover", "parameters.rebuild_tail=held", 0, "V2 rebuilds too soon in … and never recovers in …also streams…")]
    [InlineData("fast-replay", "parameters.rebuild_tail=shared", 16, "V2 can rebuild too soon…")]
    [InlineData("fast-replay", "parameters.wal_slow_bytes=8GiB", 0, "…keeps no WAL that would slow writes.")]
    [InlineData("boundaries", "", 16, "V2 can rebuild too soon…")]
    public void The_texts_say_what_the_map_found_and_can_be_read(string name, string change, int advisedGiB, string finding)
    {
        var map = MapOf(Shipped(name, change), advisedGiB);
        var figures = new ReportFigure(RightChoiceFigure.Of(map)).Shapes;
        if (Environment.GetEnvironmentVariable("WALSWEEP_MAPS") is { } folder)
        {
            var path = Path.Combine(folder, $"{name}-{advisedGiB}-{change.Replace('/', '-')}");
            File.WriteAllText($"{path}.svg", Drawn.Alone(figures[0]));
        }

        var text = new RightChoiceText(map);
        MessageAssert.Fits(finding, $"{text.Title} {text.Verdict}");
        Assert.Empty(figures.SelectMany(Drawn.Faults));
    }

    /// <summary>Replay and copy are equally fast, so a copy of the volume takes about as long as a replay of the retention.</summary>
    [Fact]
    public void The_titles_volumes_lie_on_both_sides_of_the_retention()
    {
        var title = new RightChoiceText(MapOf(Shipped("fast-replay"), advisedGiB: 32)).Title;
        var sizes = Regex.Matches(title, @"[\d.]+(?=\sGiB)").Select(size => double.Parse(size.Value, CultureInfo.InvariantCulture));
        Assert.Collection(sizes, over => Assert.InRange(over, 32, 48), under => Assert.InRange(under, 20, 32));
    }

    [Fact]
    public void A_sweep_without_outages_or_without_V2_has_no_map()
    {
        Assert.Null(RightChoice.Of(Configs.With("\"weather\": { \"outages\": 0 }"), ProtocolVersion.V2, [], new(default)));
        Assert.Null(RightChoice.Of(Configs.With("\"protocols\": [\"v1_5\"]"), ProtocolVersion.V15, [], new(default)));
    }

    [Fact]
    public void A_version_whose_trials_are_long_is_left_out_with_its_reason() =>
        MessageAssert.Names(MapOf(Shipped("fast-replay", "parameters.sync_interval=10ms")).Shortfall!, "too many events");

    [Fact]
    [Sampled]
    public void Any_config_gets_a_map_that_can_be_drawn_or_a_reason()
    {
        var random = new RandomConfig(TestSample.Seed);
        var texts = Enumerable.Range(0, TestSample.Size(20, 400)).Select(_ => random.Next());
        var drawn = 0;
        foreach (var text in texts.Where(text => Configs.ErrorsOf(text).Length == 0))
        {
            var map = RightChoice.Of(Configs.Parse(text), ProtocolVersion.V2, [], new(default));
            var shown = map is { Rows.Count: > 0 } ? Drawn.Alone(RightChoiceFigure.Of(map)) : map?.Shortfall;
            Assert.True(map is null || shown?.Contains("NaN", StringComparison.Ordinal) == false, text);
            output.WriteLine($"{map?.Panels.Count()} panels. {map?.Shortfall}");
            drawn += map is { Rows.Count: > 0 } ? 1 : 0;
        }

        Assert.InRange(drawn, 5, int.MaxValue);
    }

    private static SweepConfig Shipped(string name, string changes = "") => ConfigReader.LoadChanged(
        ShippedConfigs.PathOf(name),
        [
            .. changes.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(change => change.Split('='))
                .Select(change => new ConfigChange("--set", change[0], change[1])),
        ]);

    private static RightChoice MapOf(SweepConfig config, int advisedGiB = 0)
    {
        List<SettingChange> advice = advisedGiB == 0 ? [] : [new(VolumeParameters.RetentionBytes, advisedGiB * _gib)];
        return RightChoice.Of(config, ProtocolVersion.V2, advice, new(default))!;
    }

    /// <summary>Runs a point as a sweep of one scenario.</summary>
    private static (string Region, double ReplayS, double CopyS) Simulate(ChoicePlane plane, string version, PointPx place)
    {
        var point = plane.Cluster.HeldAt(plane.Cluster.Specs.With(WeatherParameters.Outage, new ConstantSpec(plane.Across.ValueAt(place.X)))
            .With(plane.Up.Parameter, new ConstantSpec(plane.Up.ValueAt(place.Y))));
        Outcome Run(string name) =>
            new VersionTrials(point, _forced.Concat(ProtocolVersion.All).First(one => one.Name == name), default).Run(0).Result;
        static double TimeOf(Outcome trial) => trial.Ended == Ending.Completed ? trial.RecoveryS : double.PositiveInfinity;
        var (own, replay, copyS) = (Run(version), Run($"{version}_replay"), TimeOf(Run($"{version}_copy")));
        var replayS = replay.Path == RecoveryPath.Catchup ? TimeOf(replay) : double.PositiveInfinity;
        bool LosesTo(double otherS) => own.RecoveryS > 1.1 * otherS && own.RecoveryS > otherS + 1;
        var region = own.Path switch
        {
            _ when own.Ended != Ending.Completed => "never recovers",
            RecoveryPath.Catchup => LosesTo(copyS) ? "replays too long" : "catches up",
            RecoveryPath.CatchupThenRebuild when copyS <= replayS && LosesTo(copyS) => "replays too long",
            _ => LosesTo(replayS) ? "rebuilds too soon" : "rebuilds",
        };
        return (region, replayS, copyS);
    }
}
