using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The sentences around the answer's table: where the harm begins, the link and the design.</summary>
[Heavy]
public sealed class AnswerTests
{
    private const string _v2 = "\"v2\"", _outages = """ "weather": { "outage": { "log_uniform": ["5s", "1h"] } } """;

    public static TheoryData<string> ShippedSweeps =>
        [.. TestSample.Cases(ShippedConfigs.Names(ShippedConfigs.Sweeps), name => name is "regions" or "boundaries")];

    /// <summary>4 GiB last 136.5 s at 30 MiB/s, and 100 s at 41 MiB/s. In 100 s, 30 MiB/s make 2.93 GiB.</summary>
    [Theory]
    [InlineData("\"30MiB/s\"", "\"4GiB\"", """{ "log_uniform": ["5s", "1h"] }""", ": after 137 s.")]
    [InlineData("""{ "uniform": ["1MiB/s", "90MiB/s"] }""", "\"4GiB\"", "\"100s\"", ": above 41 MiB/s of writes.")]
    [InlineData(
        "\"30MiB/s\"", """{ "uniform": ["1GiB", "9GiB"] }""", "\"100s\"", ": retention_bytes must exceed the 2.93 GiB that are written.")]
    [InlineData("""{ "uniform": ["1MiB/s", "90MiB/s"] }""", "\"4GiB\"", """{ "log_uniform": ["5s", "1h"] }""", ".")]
    public void The_second_line_solves_the_boundary_for_its_one_varying_input(string writes, string retention, string outage, string end) =>
        Assert.Equal(
            $"V2 rebuilds when outage × write rate exceeds the retention{end}",
            DecidedSweep.Of($$"""
                "parameters": { "write_rate": {{writes}}, "retention_bytes": {{retention}}, "catchup_rate": "900MiB/s" },
                "weather": { "outage": {{outage}} }
                """, _v2).Where);

    [Fact]
    public void A_link_that_the_writes_fill_is_named_with_their_rate_and_a_faster_one_has_a_row()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "40MB/s", "volume_bytes": "30GB", "rebuild_rate": "15MB/s", "rebuild_tail": "shared" },
            "weather": { "outage": "30min" }
            """, _v2);

        Assert.Equal(
            "V2 never recovers when the writes fill the link: rebuild_rate must exceed the 40 MB/s that are written.", sweep.Where);
        Assert.Matches(@"\nrebuild_rate=[4-8]\dMB/s 0 % none", sweep.Text);
    }

    [Fact]
    public void The_second_line_is_about_the_worst_harm_and_can_be_any_finding_of_why() => Assert.Matches(
        @"^V2 stalls writes when the first outage is over (5[89] s|1 min|6[1-3] s)\.$",
        new DecidedSweep(Configs.With($""" "protocols": [{_v2}], "durability": "sync_all", {_outages}""").EndingAt(1024)).Where);

    /// <summary>100,000 writes of 4 KiB a second are 391 MiB/s, and the default rebuild_rate is 200 MiB/s.</summary>
    [Theory]
    [InlineData(
        "100k/s", "\nV2, copy on a shared link 0 % 100 % ", "shares a link with the writes, V2 needs rebuild_rate=400MiB/s.")]
    [InlineData("1k/s", "\nV2 ")]
    public void Only_a_shared_link_that_strands_replicas_is_in_the_terminal(string writeRate, params string[] facts)
    {
        var sweep = DecidedSweep.Of($$""" "parameters": { "write_rate": "{{writeRate}}" }, "weather": { "outage": "1min" } """);

        MessageAssert.InOrder(sweep.Answer, facts);
        Assert.Equal(facts.Length > 1, sweep.Answer.Contains("link", StringComparison.Ordinal));
        MessageAssert.InOrder(sweep.Text, "\nV1.5 patched", "\non a shared link");
    }

    [Theory]
    [InlineData("sync_quorum", "300GiB", _v2, ": V2 recommended, which is safer than V2.")]
    [InlineData("sync_quorum", "1MiB", _v2, ": V2 recommended, which is safer than V2")]
    [InlineData("sync_quorum", "10GiB", _v2, ": V2 recommended, which is safer than V2.")]
    [InlineData("sync_quorum", "300GiB", "\"v1_5\", \"v2_recommended\"", "build V2 recommended, which is safer than V1.5.")]
    [InlineData("sync_quorum", "10GiB", "\"v1\", \"v2_recommended\"", "which is safer than V1, and clearly better here.")]
    [InlineData("best_effort", "300GiB", _v2, null)]
    public void A_design_is_recommended_only_with_its_reason(string mode, string volume, string versions, string? advice)
    {
        var answer = DecidedSweep.Of(
            $$""" "durability": "{{mode}}", "parameters": { "volume_bytes": "{{volume}}" }, {{_outages}}""", versions).Words;

        MessageAssert.Names(answer, advice ?? "Under best_effort, every version can lose acknowledged writes.");
        Assert.Equal(advice is not null, Regex.IsMatch(answer, "To change the design|The step after V2"));
        Assert.Equal(advice is not null, Regex.IsMatch(answer, "V2 recommended keeps [a-z ]+ if at most one disk dies"));
    }

    [Theory]
    [Sampled]
    [MemberData(nameof(ShippedSweeps))]
    public void A_shipped_sweep_answers_in_at_most_45_lines_and_its_files_have_the_same_rows(string name)
    {
        using var folder = new TemporaryFolder();
        var (output, errors) = TestCli.Expect(ExitCode.Done, "run", name, "--count", "3000", "--out", folder["out"], "--no-slides");

        // The lines on the sweep's progress come before the answer, and may scroll away.
        var afterProgress = errors[errors.IndexOf("Drawing the report", StringComparison.Ordinal)..];
        Assert.InRange((output + afterProgress).Split('\n').Length, 8, 45);
        var verdict = JsonNode.Parse(File.ReadAllText(folder["out/report/verdict.json"]))!;
        var rows = StoredRows.OfCsv(File.ReadAllText(folder["out/report/deciding.csv"]));
        Assert.Equal(rows.Select(row => row["no_rebuild"]), verdict["rows"]!.AsArray().Select(row => $"{row!["no_rebuild"]}"));
        var advised = string.Join(' ', verdict["advised"]!.AsArray().GetValues<string>());
        Assert.Equal(rows.SingleOrDefault(row => row["advised"] == "true")?["change"] ?? "", advised);
    }
}
