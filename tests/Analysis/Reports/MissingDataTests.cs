using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A section without data suggests a config. That config must exist, and its first scenarios must fill the section.</summary>
public sealed partial class MissingDataTests
{
    private static readonly string[] _sources =
        Directory.GetFiles(Golden.PathOf("src/Analysis/Studies"), "*.cs", SearchOption.AllDirectories);

    /// <summary>Each section class, with each config that it suggests.</summary>
    public static TheoryData<string, string> Named
    {
        get
        {
            var named = new TheoryData<string, string>();
            foreach (var (section, config) in _sources.SelectMany(path => Missing().Matches(File.ReadAllText(path))
                .Select(match => (Path.GetFileNameWithoutExtension(path), match.Groups["config"].Value))).Distinct())
            {
                named.Add(section, config);
            }

            return named;
        }
    }

    [Theory]
    [MemberData(nameof(Named))]
    [Heavy]
    public void The_suggested_config_has_the_data_that_the_section_lacks(string section, string config)
    {
        var sweep = ConfigReader.Load(ShippedConfigs.PathOf(config));
        var findings = section == nameof(LimitSection)
            ? new SimulatedFindings(sweep, 2000).Findings.WithLimits()
            : new SimulatedFindings(sweep, 400).Findings.WithMaps();
        var built = section == nameof(LimitSection) ? LimitSection.Of(findings) : RecoverySection.Of(findings);
        Assert.Null(built.Missing);
        Assert.True(built.Tables.Count + built.Figures.Count > 0, $"{section} of {config} has neither tables nor figures");
    }

    /// <summary>Also checks that the pattern used by the test above finds every suggestion.</summary>
    [Fact]
    public void Every_suggested_config_exists()
    {
        var all = string.Concat(_sources.Select(File.ReadAllText));
        Assert.Equal(MadeMissing().Count(all), Missing().Count(all));
        string[] classes = [.. Named.Select(row => row.Data.Item1)];
        Assert.Equal(["LimitSection", "RecoverySection"], classes.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_sweep_without_recoveries_suggests_a_config_that_has_them()
    {
        var config = Configs.With("\"protocols\": [\"v1\", \"v2\"]");
        var counts = SweepTally.CountsOf(config);
        var stalled = new RegionRow(1, 1, Ending.Stalled, RecoveryPath.None, false, false, double.NaN).Outcome;
        counts.Add([], 1, Durability.SyncQuorum, [stalled, stalled]);
        var section = RecoverySection.Of(SimulatedFindings.In(counts, config, 1, hasFailover: false));
        MessageAssert.InOrder(section.Missing?.Question, "nothing recovers");
        Assert.Empty(section.Figures);
        Assert.Empty(section.Tables);

        // One recovery is too few for a curve, but enough for the section.
        counts.Add(
            [], 1, Durability.SyncQuorum, [stalled, new RegionRow(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5).Outcome]);
        Assert.Null(
            RecoverySection.Of(SimulatedFindings.In(counts, config, 2, hasFailover: false)).Missing);
    }

    [GeneratedRegex("new MissingData\\([^;]*?\"(?<config>[a-z-]+)\"\\)")]
    private static partial Regex Missing();

    [GeneratedRegex("new MissingData\\(")]
    private static partial Regex MadeMissing();
}
