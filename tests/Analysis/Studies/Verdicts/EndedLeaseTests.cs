using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>No primary fails in these sweeps, but V2's stops while the control plane is down.</summary>
public sealed class EndedLeaseTests
{
    /// <summary>Half of the scenarios lose the control plane for 610 s, and a lease covers 10 s of that.</summary>
    private const string _config = """
        { "name": "leases", "count": 1000, "rows": "all", "protocols": ["v1_5", "v2"],
          "weather": { "outage": "2s", "control_outage_probability": 0.5, "control_outage": "610s" } }
        """;

    [Fact]
    [Heavy]
    public void The_answer_and_the_verdict_count_the_time_without_a_lease()
    {
        using var sweep = new JudgedSweep(_config);
        var stopped = sweep.StoredRowsOf("v2").ConvertAll(row => row.Number("unavailable_s"));
        var counted = VersionMeasure.Of(sweep.Findings, Measure.WithoutWrites, ProtocolVersion.V2).Value;

        Assert.Equal([0, 600], stopped.Select(timeS => Math.Round(timeS, 6)).Distinct().Order());
        Assert.Equal(stopped.Average(), counted, tolerance: 0.01);
        Assert.StartsWith("V2 stalls writes for over a minute in", sweep.Answer, StringComparison.Ordinal);
        Assert.Contains("\"without_writes_s_mean\"", sweep.Json["verdict"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.Contains("control_outage_probability=0", sweep.Json["rows"]!.ToJsonString(), StringComparison.Ordinal);
        MessageAssert.Names(sweep.Text, "V2 stops serving if the control plane is down for longer than lease_timeout.");
        Assert.NotNull(sweep.Findings.SafetyTest);
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    [Heavy]
    public void The_page_names_a_variant_whose_leases_survive()
    {
        const string Variant = """{ "name": "lucky", "of": "v2", "parameters": { "lease_renewal": "assumed" } }""";
        using var sweep = new JudgedSweep(_config.Replace("\"v1_5\"", Variant, StringComparison.Ordinal));

        MessageAssert.Names(string.Join(' ', sweep.Opening.Notes), "Under lucky, we assume that leases survive");
    }

    [Fact]
    [Heavy]
    public void A_comparison_of_lease_timeouts_shows_the_stalls_that_a_long_one_ends()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Write(folder, _config);
        var reply = TestCli.Run("run", config, "--protocols", "v2", "--compare", "lease_timeout=10s,20min", "--out", folder["out"]);

        Assert.Matches(@"(?s)mean write stall.*\nV2 +10s .*\b(4\.[5-9]|5(\.[0-5])?)\smin.*\n +20min .*\b0\ss", reply.Output);
        Assert.DoesNotContain("no effect", reply.Output + reply.Errors, StringComparison.Ordinal);
    }
}
