using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>What <c>run</c> prints. Its numbers are held against the stored rows of plain sweeps.</summary>
[Heavy]
public sealed class TerminalAnswerTests
{
    [Fact]
    public void The_first_sweep_answers_with_a_headline_a_map_six_rows_and_five_lines()
    {
        using var folder = new TemporaryFolder();
        var (output, errors) = TestCli.Expect(ExitCode.Done, "run", "regions", "--count", "6000", "--out", folder["out"], "--no-slides");
        var parts = output.Trim('\n').Split("\n\n").Select(part => part.Split('\n')).ToList();
        var (headline, map, table, below) = (parts[0], parts[1], parts[2], parts[3]);

        Assert.DoesNotContain("warning", errors, StringComparison.Ordinal);
        Assert.Matches("^writes +V1 +V1.5 +V2$", map[0]);
        Assert.Equal("█ catches up   ░ rebuilds   x never recovers   (with 16 GiB of retention)", map[^1]);
        Assert.Equal(2, headline.Length);
        MessageAssert.Fits("V1.5 never recovers in 11 % of outages. V2 always recovers, and so does a patched V1.5.", headline[0]);
        MessageAssert.Fits("V2 needs no rebuild in 4… %, and V1.5 in 3… %.", headline[1]);
        Assert.Matches("^retention 64 MiB to 16 GiB +no rebuild +never recovers +stalls over 1 min +p99 recovery +peak WAL$", table[0]);
        var labels = table.Skip(1).Select(row => row.Split("   ")[0]);
        Assert.Equal(["V1", "V1.5", "V1.5 patched", "V2", "V2 as advised", "V2 recommended"], labels);
        Assert.All(table, row => Assert.Equal(table[0].Length, row.Length));
        Assert.Equal(5, below.Length);
        Assert.Equal("The advice for V2 is retention_bytes=auto no_progress_rounds=none.", below[0]);
        MessageAssert.Fits("The progress check saves no time, and leaves too few copies in … of dead-disk tests.", below[1]);
        MessageAssert.Fits("The same advice helps V1.5 patched too: \"no rebuild\" rises from 4… to …", below[2]);
        Assert.Equal("If the primary fails too, V1 and V1.5 can lose acknowledged writes. V2 can only if a disk dies.", below[3]);
        MessageAssert.Fits("To try the advice: walsweep run … --set retention_bytes=auto …", below[4]);
    }

    /// <summary>With one outage there is no map over the write rate, and nothing else would show that writes outrun the replay.</summary>
    [Fact]
    public void Writes_that_outrun_the_replay_get_a_warning_if_no_map_shows_them() => MessageAssert.Names(
        TestCli.Expect(ExitCode.Done, "plan", "regions", "--count", "6000", "--set", "outage=1min").Errors, "exceeds catchup_rate");

    [Theory]
    [InlineData("1ms", "none", true)]
    [InlineData("100us", "100 %", false)]
    public void The_answer_says_so_if_a_slow_disk_hides_the_losses_of_best_effort(string fsync, string lost, bool isSaid)
    {
        using var sweep = new JudgedSweep($$"""
            { "name": "x", "count": 200, "protocols": ["v2"], "durability": "best_effort",
              "parameters": { "fsync": "{{fsync}}", "write_rate": "10MB/s" },
              "weather": { "outage": "30s", "primary_losses": 1, "primary_loss_delay": "5min" } }
            """);

        Assert.Equal(lost, Measure.Lost.Text(sweep.Findings.Deciding!.Rows[0].Result[Measure.Lost]).Replace('\u00a0', ' '));
        Assert.Equal(isSaid, sweep.Text.Contains("hides the writes that best_effort loses", StringComparison.Ordinal));
    }

    [Fact]
    public void What_is_said_of_V1_5_patched_holds_in_a_sweep_of_it()
    {
        using var sweep = new JudgedSweep("boundaries", "--count", "4000", "--protocols", "v1_5,v2");
        string[] advice = [.. sweep.Json["advised"]!.AsArray().GetValues<string>()];
        var asConfigured = RowsOf("boundaries", "4000", "v1_5_patched");
        var asAdvised = RowsOf("boundaries", "4000", "v1_5_patched", advice);

        var stranded = asConfigured.Average(row => row["ended"] == "completed" ? 0 : 1);
        Assert.InRange(stranded, 0.0001, 0.002);
        MessageAssert.Names(
            sweep.Text, $"and a patched V1.5 in {NumberText.RarePercent(stranded).Replace('\u00a0', ' ')}.",
            $"helps V1.5 patched too: \"no rebuild\" rises from {NoRebuildIn(asConfigured)} to {NoRebuildIn(asAdvised)}.");
        Assert.NotEqual(NoRebuildIn(asConfigured), NoRebuildIn(asAdvised));
    }

    /// <summary>Under sync_all, the replica misses next to nothing. Otherwise 10 min of 20 MB/s take 5 min to replay at 60 MB/s.</summary>
    [Fact]
    public void Advice_that_makes_recovery_slower_names_the_change_that_does_it() => MessageAssert.InOrder(
        DecidedSweep.Of("""
            "durability": "sync_all", "weather": { "outage": { "uniform": ["2min", "10min"] } },
            "parameters": { "write_rate": "20MB/s", "catchup_rate": "60MB/s", "retention_bytes": "32GiB", "volume_bytes": "1TiB" }
            """).Answer,
        "\nV2 as advised", "The advice for V2 is durability=sync_quorum.",
        "The advice has a cost: \"p99 recovery\" rises from 2.06 s to 5 min.", "The cause is durability=sync_quorum: writes go on",
        "In return, \"stalls over 1 min\" falls from 100 % to none.");

    /// <summary>A copy takes under a minute, and the longest replay 40 min.</summary>
    [Fact]
    public void Advice_that_adds_rebuilds_says_why()
    {
        const string Config = """
            { "name": "x", "count": 400, "protocols": ["v1_5", "v2"], "weather": { "outage": { "log_uniform": ["2s", "20min"] } },
              "parameters": { "write_rate": "20MB/s", "catchup_rate": "30MB/s", "retention_bytes": "32GiB", "volume_bytes": "10GiB",
                "reservation_ttl": "none" } }
            """;
        using var sweep = new JudgedSweep(Config);
        var advice = (string)Assert.Single(sweep.Json["advised"]!.AsArray())!;
        var before = NoRebuildIn(sweep.StoredRowsOf("v2"));
        var after = NoRebuildIn(RowsOf(Config, "400", "v2", advice));

        Assert.All([sweep.Text, sweep.Words], text => MessageAssert.InOrder(
            text, $"The advice has a cost: \"no rebuild\" falls from {before} to {after}.",
            $"The cause is {advice}: it replaces long replays with faster copies.", "In return, \"p99 recovery\" falls from"));
    }

    [Theory]
    [InlineData(300, false, 100)]
    [InlineData(300, true, 100)]
    [InlineData(72, true, 72)]
    public void Sentences_wrap_at_100_columns_or_at_a_narrower_terminal(int width, bool isTerminal, int longest)
    {
        using var sweep = new JudgedSweep("failover", "--count", "300");
        var lines = new TerminalAnswer(sweep.Opening, width, isTerminal).Lines();
        var prose = lines.TakeWhile(line => line.Length > 0).Concat(lines[lines.LastIndexOf("")..]);

        Assert.InRange(prose.Max(line => line.Length), longest - 20, longest);
    }

    [Theory]
    [InlineData("text", "The step after V2 as advised: V2 recommended")]
    [InlineData("md", "\n- The step after V2 as advised: V2 recommended")]
    public void Analyze_has_what_the_terminal_leaves_out(string format, string design)
    {
        using var sweep = new JudgedSweep("regions", "--count", "2000");
        var output = TestCli.Expect(ExitCode.Done, "analyze", sweep.Layout.Root, "--format", format).Output;
        string[] leftOut = ["V2 stalls writes mostly when", design, "retention_time=none", "V2 on a shared link", "(our advice)"];

        MessageAssert.InOrder(output.Replace("\\_", "_", StringComparison.Ordinal), leftOut);
        Assert.All(leftOut, words => Assert.DoesNotContain(words.Trim('\n', '-', ' '), sweep.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void V1_5_patched_shares_its_link_if_the_sweeps_V2_does()
    {
        var sweep = DecidedSweep.Of(
            """ "parameters": { "write_rate": "100k/s", "catchup_rate": "50k/s" }, "weather": { "outage": "1min" } """,
            """ "v1_5", { "name": "ours", "of": "v2", "parameters": { "rebuild_tail": "shared" } } """);

        MessageAssert.InOrder(sweep.Text, "\nV1.5 patched 0 % 100 %", "\nours 0 % 100 %");
    }

    [Fact]
    public void A_configs_own_variant_called_v1_5_patched_is_still_its_best_V1_5()
    {
        var sweep = DecidedSweep.Of(
            """ "parameters": { "retention_bytes": "8GiB", "volume_bytes": "1TiB" }, "weather": { "outage": "10min" } """,
            """ "v1_5", { "name": "v1_5_patched", "of": "v1_5", "parameters": { "retention_time": "1h" } }, "v2" """);

        MessageAssert.Names(sweep.Answer, "V2 and v1_5_patched both need no rebuild in 100 %");
        Assert.Null(sweep.Table.Patched);
    }

    [Fact]
    public void The_page_indents_the_advice_like_any_other_change()
    {
        using var sweep = new JudgedSweep("regions", "--count", "500");
        var labels = DecidingSection.Of(sweep.Findings).Tables[0].Rows.Select(row => row.Cells[0].Lines!.Single()).ToList();

        Assert.Equal(["V1", "V1.5", "V1.5 patched", "V2", "V2 recommended"], labels.Where(label => label[0] != ' '));
        Assert.Single(labels, label => Regex.IsMatch(label, @"^  retention_bytes=auto no_progress_rounds=none \(our\sadvice\)$"));
    }

    private static List<Dictionary<string, string>> RowsOf(string config, string count, string version, params string[] changes)
    {
        string[] options = [.. changes.Append("rows=all").SelectMany(change => new[] { "--set", change })];
        using var sweep = new JudgedSweep(config, ["--count", count, "--protocols", version, .. options]);
        return sweep.StoredRowsOf(version);
    }

    private static string NoRebuildIn(List<Dictionary<string, string>> rows) =>
        NumberText.Percent(rows.Average(row => row["ended"] == "completed" && row["rebuilds"] == "0" ? 1 : 0)).Replace('\u00a0', ' ');
}
