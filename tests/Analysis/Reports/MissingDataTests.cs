using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A section without data suggests a config. That config must exist, and its first scenarios must fill the section.</summary>
public sealed partial class MissingDataTests
{
    private static readonly string[] _sources =
        Directory.GetFiles(Golden.PathOf("src/Analysis/Reports"), "*.cs", SearchOption.AllDirectories);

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
        var sweep = ConfigReader.Load(Golden.PathOf(config));
        var findings = section == "BoundarySection"
            ? new SimulatedFindings(sweep, 2000).Findings.WithLimits()
            : new SimulatedFindings(sweep, 400).Findings.WithMaps();
        var built = ReportSections.All.Single(build => build.Method.DeclaringType!.Name == section)(findings)!;
        Assert.Null(built.Missing);
        Assert.True(built.Tables.Count + built.Figures.Count > 0, $"{section} of {config} has neither tables nor figures");
    }

    /// <summary>Also checks that the pattern used by the test above finds every suggestion.</summary>
    [Fact]
    public void Every_suggested_config_exists()
    {
        var all = string.Concat(_sources.Select(File.ReadAllText));
        Assert.Equal(MadeMissing().Count(all), Missing().Count(all));
        string[] classes = [.. Named.Select(row => (string)row[0])];
        Assert.Equal(
            ["AblationSection", "BoundarySection", "PairSection", "PlaneSection", "RecoverySection", "RegionSection"],
            classes.Distinct().Order(StringComparer.Ordinal));
        string[] configs = [.. Configurations().Matches(all).Select(match => match.Value).Distinct()];
        Assert.Contains("configs/retention.json", configs);
        Assert.All(configs, config => Assert.True(File.Exists(Golden.PathOf(config)), config));
    }

    [Fact]
    public void A_sweep_without_recoveries_suggests_a_config_that_has_them()
    {
        var config = Configs.With("\"protocols\": [\"v1\", \"v2\"]");
        var counts = SweepTally.CountsOf(config);
        var stalled = new RegionRow(1, 1, Ending.Stalled, RecoveryPath.None, false, false, double.NaN).Outcome;
        counts.Add([], 1, Durability.SyncQuorum, [stalled, stalled]);
        var section = RecoverySection.Build(SimulatedFindings.In(counts, config, 1, hasFailover: false));
        MessageAssert.InOrder(section.Missing?.Sentence, "nothing recovers", "walsweep run configs/regions.json");
        Assert.Empty(section.Figures);
        Assert.Empty(section.Tables);

        // One recovery is too few for a curve, but enough for the section.
        counts.Add(
            [], 1, Durability.SyncQuorum, [stalled, new RegionRow(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5).Outcome]);
        Assert.Null(
            RecoverySection.Build(SimulatedFindings.In(counts, config, 2, hasFailover: false)).Missing);
    }

    /// <summary>The suggested sweep must have a map by retention for all three generations, and V2.3.</summary>
    [Fact]
    public void A_sweep_with_a_fixed_retention_suggests_one_that_varies_it()
    {
        var config =
            Configs.Parse(
                """
                { "name": "two", "count": 300, "protocols": ["v2"], "parameters": { "latency": { "uniform": ["1ms", "2ms"] } },
                  "weather": { "outage": { "log_uniform": ["1s", "100s"] } } }
                """);
        var missing = Assert.Single(RegionSection.MissingMaps(new SimulatedFindings(config, 300).Findings));
        var sweep = ConfigReader.Load(Golden.PathOf(missing.Config));
        Assert.Contains(new MapPlan(sweep).Maps, map => map.Name == MapPlan.OutageByRetention);
        Assert.Equal([.. ProtocolVersion.Generations, ProtocolVersion.V23], sweep.Protocols);
        Assert.InRange(sweep.Count, 1, 1_000_000);
        Assert.Empty(RegionSection.MissingMaps(new SimulatedFindings(sweep, 300).Findings));
    }

    [GeneratedRegex("new MissingData\\([^;]*?\"(?<config>configs/[a-z-]+\\.json)\"\\)")]
    private static partial Regex Missing();

    [GeneratedRegex("new MissingData\\(")]
    private static partial Regex MadeMissing();

    [GeneratedRegex("configs/[a-z-]+\\.json")]
    private static partial Regex Configurations();
}
