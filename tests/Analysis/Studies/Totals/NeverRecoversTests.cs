using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>No number for people flatters a version by leaving out the scenarios in which it fails.</summary>
public sealed class NeverRecoversTests
{
    private const int Scenarios = 3000;

    /// <summary>A V2 that streams, or has more rounds, would recover from most scenarios.</summary>
    private static readonly ConfigChange[] _weakV2 =
    [
        new("--set", "parameters.rebuild_tail", "held"), new("--set", "parameters.max_rounds", "32"),
        new("--set", "parameters.reservation_ttl", "5min"),
    ];

    private static readonly SweepConfig _extremes = ConfigReader.LoadChanged(
        ShippedConfigs.PathOf("extremes"),
        [new("--count", ConfigKeys.Count, $"{Scenarios}"), ConfigChange.OfVersions("v1,v1_5,v2"), .. _weakV2]);

    private static readonly Lazy<SimulatedFindings> _simulated = new(() => new SimulatedFindings(_extremes, Scenarios));

    private static SweepFindings Findings => _simulated.Value.Findings;

    [Theory]
    [InlineData(500, 9, 1, 10, 5)]
    [InlineData(900, 9, 1, 10, 9)]
    [InlineData(990, 9, 1, 10, double.PositiveInfinity)]
    [InlineData(500, 4, 6, 10, double.PositiveInfinity)]
    [InlineData(900, 9, 2, 10, double.PositiveInfinity)] // One recovered once, and failed later.
    [InlineData(500, 4, 0, 10, 2)] // In six, no replica fell behind.
    [InlineData(500, 0, 0, 10, double.NaN)]
    public void A_replica_that_never_recovers_ranks_last(int perMille, long times, long notRecovered, long trials, double rank) =>
        Assert.Equal(rank, new AllRecoveries(times, notRecovered, trials).Quantile(perMille, found => found));

    [Fact]
    public void Every_table_takes_the_median_over_all_scenarios()
    {
        double[] sorted = [.. TrialsOf(ProtocolVersion.V15).Select(TimeOrNever).Order()];
        var medianS = Findings.TotalsOf(ProtocolVersion.V15).RecoveryOrNeverS(500);
        Assert.Equal(1, medianS / sorted[(Scenarios / 2) - 1], tolerance: LogHistogram.RelativeError);

        string[] expected = [NumberText.Duration(medianS), "never"];
        Assert.Equal(expected, Shown(SummarySection.Table(Findings.Summary, [Durability.SyncQuorum]), "median first recovery")[1..]);
        Assert.Equal(expected[1], RecoveryCurve.Of(ProtocolVersion.V2, Findings.TotalsOf(ProtocolVersion.V2)).TimeOf(500));
    }

    /// <summary>Here some scenarios have nothing to recover from, and others recover once and fail later.</summary>
    [Fact]
    public void No_trial_is_ranked_twice()
    {
        var simulated = new SimulatedFindings(ConfigReader.Load(Golden.PathOf("configs/failover.json")), Scenarios);
        var trials = simulated.Trials.Where(trial => trial.Version == ProtocolVersion.V2).Select(trial => trial.Outcome).ToList();
        double[] sorted = [.. trials.Where(trial => trial.Ended != Ending.Completed || trial.RecoveryS >= 0).Select(TimeOrNever).Order()];
        var totals = simulated.Findings.TotalsOf(ProtocolVersion.V2);
        Assert.InRange(sorted.Length, 1, Scenarios - 1);
        Assert.Equal(sorted.Length, totals.AllRecoveries.Count);
        Assert.Equal(1, totals.RecoveryOrNeverS(500) / sorted[(sorted.Length - 1) / 2], tolerance: LogHistogram.RelativeError);
    }

    [Fact]
    public void A_curve_levels_off_at_the_share_that_never_recovers()
    {
        var curve = RecoveryCurve.Of(ProtocolVersion.V2, Findings.TotalsOf(ProtocolVersion.V2));
        var failed = TrialsOf(ProtocolVersion.V2).Count(trial => trial.Ended != Ending.Completed);
        Assert.Equal((1e9, (double)failed / Scenarios), (curve.PointsUpTo(1e9)[^1].At, curve.PointsUpTo(1e9)[^1].Share));
        var early = curve.Points.First(point => point.At > 10);
        Assert.Equal(TrialsOf(ProtocolVersion.V2).Count(trial => TimeOrNever(trial) >= early.At), early.Beyond);
    }

    [Fact]
    [Heavy]
    public void The_causes_are_listed_below_not_recovered_and_add_up_to_it()
    {
        var table = SummarySection.Table(Findings.Summary, [Durability.SyncQuorum], Findings.Failures);
        var headings = table.ShownColumns().Select(column => table.Columns[column].Heading).ToList();
        Assert.Equal("· replay is no faster than writes", headings[headings.IndexOf("never recovers") + 1]);
        foreach (var (version, line) in Findings.Summary.Protocols.Index())
        {
            Assert.Equal(line.Totals.CountOf(OutcomeKind.NotRecovered), Enum.GetValues<FailureCause>()
                .Sum(cause => Findings.Failures!.CountOf(version, cause)));
        }
    }

    [Theory]
    [Heavy]
    [InlineData("plan")]
    [NightlyData("run")]
    [Sampled]
    public void Commands_warn_about_unworkable_clusters_before_simulating(string verb)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["c.json"], """
            { "name": "x", "count": 200,
              "parameters": { "rebuild_tail": "held", "catchup_rate": "900/s", "volume_bytes": { "uniform": ["1GiB", "10TiB"] } } }
            """);
        var (exitCode, _, errors) = TestCli.Run(verb, folder["c.json"], "--out", folder["out"]);
        Assert.Equal(ExitCode.Done, exitCode);
        var lines = errors.Split('\n');
        MessageAssert.InOrder(lines[0], "warning:", "WAL", "copy", "wal_capacity_bytes");
        MessageAssert.InOrder(lines[1], "warning:", "all", "replay is no faster than writes");
    }

    /// <summary>Replay is slower than writes in ln 2 ÷ ln 20 of the extremes, which is 23 %.</summary>
    [Fact]
    public void The_warning_on_slow_replay_gives_the_share_of_affected_scenarios()
    {
        var warnings = UnworkableClusters.Warnings(ConfigReader.LoadChanged(Golden.PathOf("configs/extremes.json"), _weakV2));
        Assert.Collection(
            warnings, first => MessageAssert.Names(first, "wal_capacity_bytes"), second => Assert.Matches("^In about 2[234].%", second));
        Assert.Empty(
            UnworkableClusters.Warnings(Configs.With(""" "parameters": { "volume_bytes": "10TiB", "rebuild_tail": "streamed" } """)));
    }

    [Fact]
    [Nightly]
    public void The_failover_page_shows_the_time_without_a_primary()
    {
        var simulated = new SimulatedFindings(ConfigReader.Load(StoredFolder.LockOf("release-4/failover")), Scenarios);
        var table = SafetySection.Of(simulated.Findings)!.Tables[0];
        var column = table.Columns.ToList().FindIndex(found => found.Name == "unavailable_s_mean");
        foreach (var row in table.Rows)
        {
            var meanS = simulated.Trials.Where(trial => (Spelling.Of(trial.Mode), trial.Version.Name) == (row.Cells[0].Value, row.Version))
                .Average(trial => trial.Outcome.UnavailableS);
            Assert.Equal(
                1, double.Parse(row.Cells[column].Value, CultureInfo.InvariantCulture) / meanS, tolerance: LogHistogram.RelativeError);
        }

        var findings = simulated.Findings.WithSafety();
        MessageAssert.InOrder(findings.Decision(), "V2 over V1.5 for safety");
        var withoutWritesS = simulated.Trials.Where(trial => trial.Version == ProtocolVersion.V2 && trial.Mode != Durability.BestEffort)
            .Average(trial => trial.Outcome.UnavailableS + trial.Outcome.BlockedS);
        Assert.Equal(
            1, VersionMeasure.Of(findings, Measure.WithoutWrites, ProtocolVersion.V2).Value / withoutWritesS,
            LogHistogram.RelativeError);
    }

    private static double TimeOrNever(Outcome trial) => double.IsNaN(trial.RecoveryS) ? double.PositiveInfinity : trial.RecoveryS;

    private static IEnumerable<Outcome> TrialsOf(ProtocolVersion version) =>
        _simulated.Value.Trials.Where(trial => trial.Version == version).Select(trial => trial.Outcome);

    private static string[] Shown(ReportTable table, string heading)
    {
        var column = table.ShownColumns().First(index => table.Columns[index].Heading == heading);
        return [.. table.Rows.Select(row => row.Cells[column].Text)];
    }
}
