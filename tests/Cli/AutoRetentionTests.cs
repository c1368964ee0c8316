using System.Text.RegularExpressions;
using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>What commands and reports say about an "auto" retention.</summary>
public sealed partial class AutoRetentionTests
{
    private const string _config = """
        { "name": "x", "count": 300,
          "protocols": ["v1_5", "v2",
            { "name": "twice", "of": "v2", "parameters": { "retention_bytes": { "of": "break_even_gap", "times": 2 } } }],
          "parameters": { "retention_bytes": "auto", "catchup_rate": "20k/s", "volume_bytes": { "log_uniform": ["10GiB", "100GiB"] },
            "wal_capacity_bytes": { "choice": ["32GiB", "64GiB"] } },
          "weather": { "outage": { "log_uniform": ["10s", "3h"] } } }
        """;

    [Fact]
    public void A_label_has_a_size_only_if_all_scenarios_share_it()
    {
        var varying = Configs.Parse(_config).Specs;
        var capped = Configs.With(""" "parameters": { "retention_bytes": "auto", "volume_bytes": "1TiB" } """).Specs;

        Assert.Equal("auto", varying.RetentionText());
        Assert.Equal($"auto ({NumberText.Bytes(14 * Units.GiB)})", capped.RetentionText());
        Assert.Null(OwnValues.CapOf(varying));
    }

    [Fact]
    public void An_example_runs_a_variant_with_its_rule()
    {
        var config = Configs.Parse(_config);
        var twice = config.Protocols.OfType<Variant>().Single();
        var own = new ScenarioBuffer(config.CreateSource(twice)).Draw(3).Parameters;
        var example = Example.FromScenario(new ScenarioBuffer(config.CreateSource()).Draw(3).Scenario, config.Specs);

        example = example with { Variants = [Example.Fixed(twice, own, config.Specs)] };

        Assert.Equal(own.RetentionBytes, example.Resolve(twice).RetentionBytes);
    }

    /// <summary>By default, the gap is about 815 MiB, which the writes fill in 209 s.</summary>
    [Theory]
    [InlineData("\"auto\"", 0)]
    [InlineData("""{ "of": "break_even_gap", "times": 0.5 }""", 1)]
    public void A_scenario_file_can_have_the_rule(string retention, int rebuilds)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], $$"""
            { "title": "x", "parameters": { "retention_bytes": {{retention}}, "rebuild_tail": "auto" },
              "timeline": [{ "time": "1s", "fault": "link_down", "node": 1 }, { "time": "150s", "fault": "link_up", "node": 1 }],
              "expect": { "v2": { "rebuilds": {{rebuilds}} } } }
            """);

        var (output, _) = TestCli.Expect(ExitCode.Done, "compare", folder["x.json"]);

        MessageAssert.Has($"{rebuilds} ✓", output);
    }

    [Fact]
    [Heavy]
    public void A_sweep_resumes_verifies_and_plots()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], _config);
        string[] run = ["run", folder["x.json"], "--out", folder["out"], "--protocols", "v1_5,v2", "--no-report"];
        TestCli.Expect(ExitCode.Done, run);
        TestCli.Expect(ExitCode.Done, [.. run, "--count", "600"]);

        TestCli.Expect(ExitCode.Done, "verify", folder["out"]);
        TestCli.Expect(ExitCode.Done, "replay", folder["out"], "--scenario", "400");
        TestCli.Expect(ExitCode.Done, "plot", folder["out"], "--across", "retention_bytes");
        var (output, errors) = TestCli.Expect(ExitCode.Done, "plot", folder["out"]);
        Assert.DoesNotContain("Retentions are mixed", output + errors, StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void The_report_names_the_rule()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], _config);

        TestCli.Expect(ExitCode.Done, "run", folder["x.json"], "--out", folder["out"]);

        var page = TagsAndSpaces().Replace(File.ReadAllText(Path.Combine(folder["out"], "report", "index.html")), " ");
        Assert.All(["auto retention", "V2, retention auto", "retention 2 × break even gap"], words => MessageAssert.Has(words, page));
        Assert.DoesNotContain("caps the retention", page, StringComparison.Ordinal);
    }

    [Fact]
    public void The_edge_of_a_multiple_of_a_copy_has_one_name_over_all_volumes()
    {
        var config = Configs.With("""
            "protocols": ["v2"], "map": { "across": "outage", "up": "volume_bytes" },
            "parameters": { "retention_bytes": "auto", "reservation_ttl": { "of": "copy_time", "times": 0.25 },
              "volume_bytes": { "log_uniform": ["10GiB", "100GiB"] } },
            "weather": { "outage": { "log_uniform": ["10s", "3h"] } }
            """);

        var panel = Assert.Single(new Lab(default).Get(new ClusterStudy(config)).Panels);

        Assert.Contains(panel.NamedEdges, edge => edge.Words.Label == "replay takes 0.25 × copy time");
    }

    [GeneratedRegex(@"(<[^>]*>|\s)+")]
    private static partial Regex TagsAndSpaces();
}
