using WalSweep.Questions.Alternatives;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Alternatives.ValueComparisonTests;

namespace WalSweep.Tests.Questions.Alternatives;

/// <summary>A comparison says what it assumed, and which defaults decide it.</summary>
[Heavy]
public sealed class UnseenDefaultsTests
{
    /// <summary>The outage leaves 28 GiB to replay in 30 min, which exceeds both timers and the default device.</summary>
    private static readonly string[] _longOutage = ["weather.outage=2h", "weather.correlated_probability=0"];

    [Fact]
    public void Defaults_that_hide_each_other_are_all_named() => Assert.Equal(
        [
            "wal_capacity_bytes has its default of 16\u00a0GiB, which decides this table. Set it to your device's size.",
            "Two defaults decide this table: V1.5 drops WAL after 5\u00a0min, and V2 ends a replay after the time of a copy "
                + "(at least 5\u00a0min).",
            "To lift them, add --set parameters.retention_time=none --set parameters.reservation_ttl=none",
        ],
        Compare("retention_bytes=8GiB,64GiB", _longOutage).Defaults.SelectMany(notice => notice.Lines));

    [Fact]
    public void Only_defaults_that_matter_are_named()
    {
        var ofV2 = Compare("retention_bytes=8GiB,64GiB", [.. _longOutage, "parameters.wal_capacity_bytes=1TiB", "protocols=['v2']"]);
        Assert.Equal(["--set", "parameters.reservation_ttl=none"], Assert.Single(ofV2.Defaults).Options);
        Assert.Empty(Compare("catchup_rate=5k/s,9k/s", "weather.outage=3s").Defaults);
    }

    [Fact]
    public void One_timer_is_lifted_together_with_that_of_the_other_version()
    {
        var comparison = Compare("replicas=1,2", "weather.outage=6min", "parameters.retention_bytes=8GiB", "durability=best_effort");
        Assert.Equal(
            [
                "A default decides this table: V1.5 drops WAL after 5\u00a0min.",
                "To lift both versions' timers, add --set parameters.retention_time=none --set parameters.reservation_ttl=none",
            ],
            Assert.Single(comparison.Defaults).Lines);
        MessageAssert.Names(ComparisonPage.Write(comparison, slideSvg: null), "run the sweep with --set parameters.retention_time=none");
    }

    [Fact]
    public void A_default_is_named_although_another_size_is_tied_to_it()
    {
        var comparison = Compare("replicas=2,3", "parameters.wal_capacity_bytes={'of': 'retention_bytes', 'times': 256}");
        Assert.Contains(comparison.Defaults, notice => notice.Text.StartsWith("retention_bytes has its default", StringComparison.Ordinal));
    }

    [Fact]
    public void A_budget_that_the_rows_state_as_their_reason_is_tried_too()
    {
        string[] flapping = ["weather.outages=16", "weather.outage=20s", "weather.outage_gap=2s", "weather.correlated_probability=0"];
        var comparison = Compare("retention_bytes=4GiB,8GiB", [.. flapping, "protocols=['v2']"]);
        Assert.Contains(comparison.Defaults, notice => notice.Options is [_, "parameters.max_sessions=none"]);
    }

    /// <summary>The replay needs over 256 rounds. The row states only that a timer ended it, or why the held copy was refused.</summary>
    [Theory]
    [InlineData("auto")]
    [InlineData("held")]
    public void A_budget_behind_a_timer_or_a_failed_copy_is_named(string tail)
    {
        string[] cluster = ["parameters.catchup_rate=1.02k/s", "parameters.volume_bytes=2TiB", "parameters.retention_bytes=8GiB"];
        var comparison = Compare(
            "replicas=2,3", [.. cluster, "weather.outage=4min", "protocols=['v2']", $"parameters.rebuild_tail={tail}"]);
        Assert.Contains(comparison.Defaults, notice => notice.Options is [_, "parameters.max_rounds=none"]);
    }

    [Fact]
    public void A_comparison_of_the_three_generations_says_how_to_add_V2_recommended() =>
        MessageAssert.Names(NotesOf(Compare("protocol", "protocols=['v1', 'v1_5', 'v2']")), "--protocols v1,v1_5,v2,v2_recommended");

    [Theory]
    [InlineData("replicas=2,3", "weather.correlated_probability=0", "weather.correlated_probability=0.5", "hits only one replica")]
    [InlineData("lease_timeout=2s,9s", "weather.primary_losses=0", "weather.primary_losses=1", "To time a failover")]
    [InlineData("durability=best_effort,sync_all", "parameters.latency=100us", "parameters.latency=9ms", "latency is at most fsync")]
    public void Faults_that_are_too_mild_for_the_question_get_a_note(string words, string mild, string severe, string note)
    {
        MessageAssert.Names(NotesOf(Compare(words, mild, "protocols=['v2']")), note);
        Assert.DoesNotContain(note, NotesOf(Compare(words, severe, "protocols=['v2']")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_default_return_of_a_lost_primary_is_named()
    {
        var comparison = Compare("replicas=1,2", "weather.primary_losses=1", "protocols=['v2']");
        Assert.Contains(comparison.Defaults, notice => notice.Options is [_, "weather.primary_loss=1h"]);
        MessageAssert.InOrder(NotesOf(comparison), "Defaults:", "primary_loss 1min", "control_cycle 10s");
    }

    [Fact]
    public void The_cluster_has_only_the_faults_that_happen_and_says_who_ignores_a_value()
    {
        var notes = NotesOf(Compare("burst_probability=0,1", "weather.outages=0", "protocols=['v2', 'v2_recommended']"));
        MessageAssert.Names(notes, "burst_delay 0s", "retention_bytes 64MiB (not for V2 recommended)");
        Assert.DoesNotMatch("spike|primary_loss|outage 100ms", notes);
    }

    [Fact]
    public void The_device_is_blamed_only_where_it_caps_the_retention()
    {
        MessageAssert.Names(NotesOf(Compare("retention_bytes=1GiB,30GiB", "protocols=['v2']")), "so the device caps them");
        foreach (var version in new[] { "v1", "v2_recommended" })
        {
            var notes = NotesOf(Compare("retention_bytes=17GiB,30GiB", $"protocols=['{version}']", "weather.outage=2h"));
            Assert.DoesNotContain("caps them", notes, StringComparison.Ordinal);
        }
    }

    /// <summary>No single row changes clearly, but the timer makes a further 10 GB of WAL look useless.</summary>
    [Fact]
    public void A_default_that_hides_the_gain_of_a_value_is_named()
    {
        string[] cluster =
        [
            "parameters.write_rate=5k/s", "parameters.catchup_rate=20k/s", "parameters.volume_bytes=500GiB", "protocols=['v1_5']",
            "parameters.wal_capacity_bytes=100GiB", "weather.outage={'log_uniform': ['1s', '1h']}", "weather.correlated_probability=0",
        ];
        MessageAssert.Names(Assert.Single(Compare("retention_bytes=6GB,16GB", cluster).Defaults).Text, "V1.5 drops WAL");
    }

    [Theory]
    [InlineData("1h", "none recover")]
    [InlineData("{'choice': ['1s', '1h']}", "not all recover")]
    public void A_missing_mean_says_whether_any_replica_recovers(string outage, string text)
    {
        string[] settings = [$"weather.outage={outage}", "weather.correlated_probability=0", "protocols=['v2']", Held];
        var mean = ComparedColumn.All.Single(measure => measure.Name == "slowest_s_mean");
        Assert.Equal(text, mean.CellOf(Compare("wal_capacity_bytes=99MiB,1GiB", settings).Rows[0]).EndlessText);
    }

    [Fact]
    public void A_version_that_cannot_copy_is_offered_streaming_and_is_not_called_safe()
    {
        string[] cluster = ["parameters.wal_capacity_bytes=1GiB", "parameters.volume_bytes=1TiB", "parameters.write_rate=9k/s"];
        var comparison = Compare("rebuild_rate=10MB/s,20MB/s", [.. cluster, "protocols=['v2_1']"]);
        Assert.Contains(comparison.Defaults, notice => notice.Options is [_, "parameters.rebuild_tail=streamed"]);
        MessageAssert.Names(NotesOf(comparison), "safe? V2.1: yes, unless a disk dies");
    }

    [Fact]
    public void The_notes_and_the_slide_describe_the_cluster()
    {
        var comparison = Compare("outage=1s,1h", "parameters.write_rate=8MB/s", "parameters.replicas={'choice': [1, 3]}");
        MessageAssert.InOrder(NotesOf(comparison), "write_rate 8MB/s", "Defaults:", "volume_bytes 10GiB", "averages over replicas 1 or 3.");
        MessageAssert.Names(Encoding.UTF8.GetString(EstimateSlide.Of(comparison).ToSvg()), "write_rate 8MB/s", "decides this table");
    }

    [Theory]
    [InlineData("rebuild_tail=held,streamed")]
    [InlineData("rebuild_target=in_place,beside")]
    [InlineData("retention_bytes=1GiB,2GiB")]
    public void A_key_that_a_version_ignores_gives_one_row_and_a_note(string words)
    {
        var comparison = Compare(words, "protocols=['v2_recommended']");
        MessageAssert.Names(NotesOf(comparison), $"V2 recommended has its own {words.Split('=')[0]}");
        var folded = Assert.Single(comparison.Table.Rows);
        Assert.Equal(words.Split('=')[1].Replace(",", " or ", StringComparison.Ordinal), folded.Cells[1].Text);
        Assert.Equal(2, comparison.ForFile.Rows.Count);
    }

    [Theory]
    [InlineData("spike_latency=1s,3s", ", because weather.spike_probability is 0.")]
    [InlineData("retention_bytes=17GiB,30GiB", ", because wal_capacity_bytes caps them at 16\u00a0GiB.")]
    [InlineData("max_sessions=50,60", ".")]
    public void A_key_without_effect_gets_its_real_cause_or_none(string words, string cause) =>
        MessageAssert.Names(NotesOf(Compare(words, "protocols=['v2']")), $"change nothing in these scenarios{cause}\n");

    [Theory]
    [InlineData("lease_timeout=2s,20s", "A lease also ends while the control plane is down")]
    [InlineData("barrier_timeout=1s,20s", "spike_probability")]
    [InlineData("rebuild_tail=held,streamed", "\"shared\" puts them on the copy's link")]
    public void An_assumption_of_the_model_is_named_where_it_matters(string words, string assumption)
    {
        MessageAssert.Names(NotesOf(Compare(words, "protocols=['v2']")), assumption);
        Assert.DoesNotContain(assumption, NotesOf(Compare("max_rounds=8,9", "protocols=['v2']")), StringComparison.Ordinal);
    }

    /// <summary>The faults that are drawn are the independent witness.</summary>
    [Fact]
    public void Weather_gets_a_warning_exactly_if_it_changes_no_fault()
    {
        static List<Fault> FaultsOf(SweepConfig config)
        {
            var drawn = new ScenarioBuffer(config.CreateSource());
            return [.. Enumerable.Range(0, 100).SelectMany(scenario => drawn.Draw(scenario).Scenario.Timeline.ToArray())];
        }

        const string WithPayloads = "parameters.extent_fraction=0.5";
        var usual = FaultsOf(Changed(WithPayloads));
        Assert.All(WeatherParameters.All, key =>
        {
            var config = Changed(WithPayloads, $"{key.Path}={Units.Format(key.Max == 1 ? 0.9 : 2.0 + (key.IsWhole ? 0 : 5), key.Unit)}");
            Assert.Equal(usual.SequenceEqual(FaultsOf(config)), config.Warnings.Any(warning => warning.Path == key.Path));
        });
    }

    [Theory]
    [InlineData("max_rounds=8,1,000", "write 10,000 as 10000")]
    [InlineData("rebuild_rate=1Gb/s,2Gb/s", "did you mean \"1Gbit/s\"?")]
    [InlineData("rebuild_rate=1Gib/s,2Gib/s", "did you mean \"1Gbit/s\"?")]
    public void Ambiguous_values_are_refused(string words, string hint) =>
        MessageAssert.Names(Assert.Throws<ConfigException>(() => Compare(words)).Message, hint);

    [Fact]
    public void The_hint_to_split_a_table_stays_within_the_rows_of_a_comparison()
    {
        var eleven = $"{{'choice': [{string.Join(',', Enumerable.Range(1, 11))}]}}";
        var sweep = Changed($"parameters.max_rounds={eleven}", $"parameters.max_sessions={eleven}");
        Assert.EndsWith("add --compare max_rounds.", MixedChoices.Find(sweep, sweep.Protocols)!.Notice, StringComparison.Ordinal);
    }

    [Fact]
    public void A_report_prints_a_command_that_lifts_the_defaults()
    {
        using var folder = new TemporaryFolder();
        string[] settings = ["--set", "weather.outage=20min", "--set", "parameters.wal_capacity_bytes=1TiB"];
        TestCli.Expect(ExitCode.Done, ["run", ConfigFiles.Write(folder, Cluster), .. settings, "--out", folder["a"], "--no-report"]);
        var output = TestCli.Expect(ExitCode.Done, "report", folder["a"], "--compare", "retention_bytes=1GiB,9GiB", "--no-slides").Output;
        var lifted = TestCli.Expect(ExitCode.Done, Assert.Single(CommandsIn(output))).Output;
        MessageAssert.Names(lifted, "9GiB");
        Assert.DoesNotContain("this table", lifted, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--compare entry_bytes=1KiB,8KiB --set parameters.write_rate=2MB/s")]
    [InlineData("--compare entry_bytes=1KiB,8KiB --compare replicas=1,2 --set parameters.write_rate=2MB/s")]
    [InlineData("--compare replicas=2,3 --compare fsync=1ms,2ms --compare durability=sync_all,sync_quorum")]
    public void Setups_that_need_separate_runs_get_commands_that_work(string options)
    {
        using var folder = new TemporaryFolder();
        var refusal = TestCli.Expect(ExitCode.Usage, ["run", ConfigFiles.Write(folder, Cluster), .. options.Split(' ')]);
        var commands = CommandsIn(refusal.Errors);
        Assert.Equal(["run", "run", "diff"], commands.Select(words => words[0]));
        Assert.Equal(options.Contains("replicas=1,2", StringComparison.Ordinal), commands[0].Contains("replicas=1,2"));
        string InFolder(string word) => word.StartsWith("results", StringComparison.Ordinal) ? folder[word] : word;
        Assert.All(commands, words => TestCli.Expect(ExitCode.Done, [.. words.Select(InFolder)]));
    }

    /// <summary>After "--", an option would be taken for an argument.</summary>
    [Fact]
    public void The_commands_for_separate_runs_keep_other_options_however_they_were_typed()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Write(folder, Cluster);
        var options = "--out=old --threads=1 --no-slides --compare=entry_bytes=1KiB,8KiB --set write_rate=2MB/s --".Split(' ');

        var command = CommandsIn(TestCli.Expect(ExitCode.Usage, ["run", .. options, config]).Errors)[0];

        Assert.Equal(["run", config, "--threads", "1", "--no-slides", "--set", "write_rate=2MB/s"], command[..7]);
        Assert.Empty(command.Intersect(["--", "old"]));
    }

    private static List<string[]> CommandsIn(string text) =>
    [
        .. text.Split('\n').Where(line => line.StartsWith("    walsweep ", StringComparison.Ordinal))
            .Select(line => line.Trim().Split(' ')[1..].Select(word => word.Trim('\'', '"')).ToArray()),
    ];
}
