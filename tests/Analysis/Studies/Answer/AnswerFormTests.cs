using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Where an answer puts safety, advice and notes.</summary>
[Heavy]
public sealed class AnswerFormTests
{
    private const string _outages = """ "weather": { "outage": { "log_uniform": ["1s", "1h"] } } """;

    [Fact]
    public void Safety_is_in_rows_for_readers_of_the_table_and_in_sentences_for_the_others()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Write(folder, $$"""
            { "name": "pair", "count": 300, "protocols": ["v1_5", "v2"], "durability": "sync_all", {{_outages}},
              "parameters": { "volume_bytes": { "choice": ["1GiB", "4TiB"] } } }
            """);
        var (terminal, _) = TestCli.Expect(ExitCode.Done, "run", config, "--out", folder["out"], "--no-slides");
        var opening = File.ReadAllText(folder["out/report/index.html"]).Split("<header>")[1].Split("id=\"deciding\"")[0];
        var measures = File.ReadAllText(folder["out/report/index.html"]).Split("id=\"measures\"")[1].Split("</table>")[0];
        var remarks = JsonNode.Parse(File.ReadAllText(folder["out/report/verdict.json"]))!["remarks"]!.AsArray().GetValues<string>();
        var findings = ReportedSweep.Run(ConfigReader.Load(config), folder["out"]).Findings;

        // The hover text of a cell may describe its flaw.
        var page = Regex.Replace(opening + measures, @"(<[^>]*>|\s)+", " ");
        (string Row, string Sentence)[] flaws =
        [
            (@"Do discarded writes stay out\? +no ", "can bring discarded writes back"),
            (@"Is there only one primary\? +no +yes", "V1.5 can have two primaries at once."),
        ];
        Assert.All(flaws, flaw =>
        {
            Assert.Matches(flaw.Row, page);
            Assert.All([terminal, page], shown => Assert.DoesNotContain(flaw.Sentence, shown, StringComparison.Ordinal));
            Assert.Single(remarks, remark => remark.Contains(flaw.Sentence, StringComparison.Ordinal));
            Assert.Single(findings, finding => finding.Contains(flaw.Sentence, StringComparison.Ordinal));
        });
    }

    [Fact]
    public void A_promise_that_every_version_keeps_gets_no_extra_row()
    {
        using var sweep = Sweep(""" "protocols": ["v2_amended", "v2_recommended"] """);
        Assert.Equal("yes, if at most one disk is lost", sweep.Cell("v2_recommended", "safe"));
        Assert.DoesNotContain(sweep.Table.Columns, column => column is { Name: "one_primary" or "finds_primary", Heading: not null });
        Assert.Empty(sweep.Faults());
    }

    [Theory]
    [InlineData(""" "v2_1" """)]
    [InlineData(""" "v1_5", "v2", "v2_1", "v2_recommended" """)]
    public void Losing_the_volume_is_said_in_words_even_if_the_version_is_not_chosen(string versions)
    {
        using var sweep = Sweep($""" "protocols": [{versions}] """);
        const string Loss = "V2.1 can overwrite the last replica and lose the volume.";
        Assert.All([sweep.Text, sweep.Remarks, string.Join(' ', sweep.Opening.Cautions)], text => MessageAssert.Names(text, Loss));
        Assert.Empty(sweep.Faults());
    }

    /// <summary>A copy takes longer than the WAL device lasts, and the writes fill the link that the copy uses.</summary>
    [Fact]
    public void Every_note_that_applies_is_shown_however_many_there_are()
    {
        using var sweep = Sweep("""
            "protocols": ["v1_5", "v2"], "durability": { "choice": ["best_effort", "sync_quorum"] },
            "parameters": { "write_rate": "105MB/s", "catchup_rate": "400MB/s", "rebuild_rate": "100MB/s", "volume_bytes": "100GiB" }
            """);
        MessageAssert.Names(
            sweep.Text, "Under best_effort, every version can lose writes.", "shares a link with the writes, V2 needs rebuild_rate=");
        MessageAssert.Names(
            string.Join(' ', sweep.Opening.Notes), "V1.5 lost no write in this sample", "\"Yes\" means that it found none",
            "We assume that catchup_rate");
    }

    [Theory]
    [InlineData("", "wal_capacity_bytes")]
    [InlineData(""", "correlated_probability": 0.5, "correlated_delay": "1s" """, "wal_capacity_bytes")]
    [InlineData(""", "burst_probability": 0.5, "burst_factor": 3, "burst_duration": "10min" """, "wal_capacity_bytes")]
    [InlineData("", "wal_capacity_bytes", "rebuild_reservation_bytes")]
    public void With_the_size_that_the_warning_names_no_copy_is_refused(string weather, params string[] keys)
    {
        SweepConfig ConfigWith(string size) => Configs.Parse($$"""
            { "name": "device", "count": 400, "protocols": ["v2"], "weather": { "outage": "1min"{{weather}} },
              "parameters": { "write_rate": { "log_uniform": ["1MB/s", "50MB/s"] }, "catchup_rate": "900MB/s", "volume_bytes": "250GiB",
                "rebuild_tail": "held", "rebuild_rate": "250MB/s",
                {{string.Join(", ", keys.Select(key => $"\"{key}\": \"{size}\""))}} } }
            """);
        static int CountUnrecovered(SweepConfig config) =>
            new SimulatedFindings(config, 400).Trials.Count(trial => trial.Outcome.Ended != Ending.Completed);

        var small = ConfigWith("16GiB");
        var warning = Assert.Single(UnworkableClusters.Warnings(small));
        MessageAssert.InOrder(warning, keys);
        Assert.DoesNotContain('%', warning);
        Assert.InRange(CountUnrecovered(small), 40, 400);

        var needed = Regex.Match(warning, @"must be ([\d.]+)\s(GiB)").Groups;
        var enough = ConfigWith($"{needed[1]}{needed[2]}");
        Assert.Empty(UnworkableClusters.Warnings(enough));
        Assert.Equal(0, CountUnrecovered(enough));
    }

    private static JudgedSweep Sweep(string members, string weather = _outages) =>
        new($$"""{ "name": "form", "count": 300, {{members}}, {{weather}} }""");
}
