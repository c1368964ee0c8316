using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Questions.Comparison;

/// <summary>Two sweeps compared scenario by scenario.</summary>
public sealed class SweepPairsTests
{
    [Fact]
    public void Two_sweeps_are_compared_on_their_common_scenarios_and_versions()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 700);
        Expect(ExitCode.Done, "run", config, "--no-report", "--out", folder["a"], "--set", "protocols=[\"v2\",\"v1_5\"]");

        // More scenarios, more versions, and another setting.
        Expect(ExitCode.Done, "run", config, "--no-report", "--out", folder["b"], "--count", "1100", "--set",
            "protocols=[\"v1\",\"v1_5\",\"v2\",\"v2_1\"]",
            "--set", "parameters.retention_bytes=4GiB");
        var (a, b) = (new ResultsLayout(folder["a"]), new ResultsLayout(folder["b"]));
        var (first, second) = (SweepFolder.ReadLocked(a)!, SweepFolder.ReadLocked(b)!);
        Assert.Null(SweepPairs.FindUnpairingKey(first, second));
        var versions = SweepPairs.VersionsOf(first, second);
        Assert.Equal([new(ProtocolVersion.V15, ProtocolVersion.V15), new(ProtocolVersion.V2, ProtocolVersion.V2)], versions);
        var pairs = SweepPairs.Count(
            new(a, first, StoredSweep.Find(a).Audit.Finished), new(b, second, StoredSweep.Find(b).Audit.Finished), versions, null, default);

        var stored = SweepRows.Count(first, RowScan.Open([a.RowsPath(0)]), threads: 1);
        for (int version = 0; version < 2; version++)
        {
            Assert.Equal(stored.TotalsOf(version).TrialCount, pairs[version].After.TrialCount);
            Assert.Equal(stored.TotalsOf(version).RecoveryS.Mean, pairs[version].Before.RecoveryS.Mean);
            Assert.Equal(stored.TotalsOf(version).CountOf(OutcomeKind.CaughtUp), pairs[version].Before.CountOf(OutcomeKind.CaughtUp));

            var (before, after) = (RecoveriesOf(a, first, version), RecoveriesOf(b, second, version + 1));
            double[] differences = [.. before.Zip(after, (one, other) => other - one).Where(double.IsFinite)];
            Assert.Equal(differences.Length, pairs[version].Recovery.Count);
            Assert.Equal(differences.Average(), pairs[version].Recovery.MeanS.Value, 5);
            Assert.NotEqual(0, differences.Average());

            var times = before.Zip(after, (one, other) => (Before: OrNever(one), After: OrNever(other))).ToList();
            var sooner = times.Count(time => time.Before > (1.1 * time.After) + 2);
            Assert.Equal(sooner, pairs[version].ClearlySooner);
            Assert.Equal(times.Count(time => time.After > (1.1 * time.Before) + 2), pairs[version].ClearlyLater);
            Assert.NotEqual(0, sooner);
        }

        static double OrNever(double timeS) => double.IsNaN(timeS) ? double.PositiveInfinity : timeS;
    }

    [Theory]
    [InlineData(true, "parameters.replicas=3")]
    [InlineData(true, "durability=sync_all")]
    [InlineData(false, "seed=2")]
    [InlineData(false, "weather.outages=2")]
    [InlineData(false, "rows.every=2")]
    public void Sweeps_can_be_paired_only_if_they_have_the_same_faults(bool arePaired, string change)
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 100);
        string[] parts = change.Split('=');
        Assert.Equal(arePaired, SweepPairs.FindUnpairingKey(
            ConfigReader.Load(config), ConfigReader.LoadChanged(config, [new ConfigChange("--set", parts[0], parts[1])])) is null);
    }

    /// <summary>The recovery times of a version, in the order of scenarios.</summary>
    private static IEnumerable<double> RecoveriesOf(ResultsLayout layout, SweepConfig config, int version)
    {
        using var reader = RowReader.Open(layout.RowsPath(0));
        var cursor = reader.Read([RowColumns.RecoveryS]);
        while (cursor.MoveNext())
        {
            for (int row = 0; row < cursor.RowCount; row++)
            {
                if ((cursor.FirstRow + row) % config.Protocols.Count == version)
                {
                    yield return cursor.Number(0, row);
                }
            }
        }
    }
}
