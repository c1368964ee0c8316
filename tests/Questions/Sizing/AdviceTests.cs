using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Advice for real servers, in people's units, and with all that is needed to follow it. .ci/real tries it on servers.</summary>
public sealed class AdviceTests
{
    /// <summary>20 MB/s × (40 s + 5 s) × 1.1 is 944.1 MiB. For Redis it is the rate × (40 s + 1 s) × 1.2.</summary>
    [Theory]
    [InlineData("postgres --write-rate 20MB/s", "wal_keep_size = 960MB", 960 << 20)]
    [InlineData("PostgreSQL --write-rate 20MB/s --segment-size 1MB", "wal_keep_size = 945MB", 945 << 20)]
    [InlineData("postgres --write-rate 20MB/s --segment-size 1GB", "wal_keep_size = 1024MB", 1024 << 20)]
    [InlineData("postgres --write-rate 1kB/s --retention 0", "wal_keep_size = 16MB", 16 << 20)]
    [InlineData("redis --write-rate 2MB/s", "repl-backlog-size 94mb", 94 << 20)]
    [InlineData("redis --write-rate 400B/s --retention 16kb", "repl-backlog-size 20kb", 20 << 10)]
    public void The_line_to_paste_follows_the_first_sentence(string options, string line, int bytes)
    {
        Assert.Equal(line, Lines($"--outage 40s --system {options}")[1]);
        var json = JsonOf($"--outage 40s --system {options}");
        Assert.Equal((line.Split(' ')[0], line.Split(' ')[^1]), ((string?)json["setting"]!["name"], (string?)json["setting"]!["value"]));
        Assert.Equal((bytes, bytes), ((int)json["retention_bytes"]!, (int)json["versions"]![0]!["sizes"]![0]!["retention_bytes"]!));
    }

    [Theory]
    [InlineData("--system redis --write-rate 2MB/s")]
    [InlineData("--write-rate 2MB/s")]
    public void The_size_does_not_depend_on_the_timing_of_reconnect_attempts(string options) =>
        Assert.InRange(Bytes($"{options} --outage 4.49s") / Bytes($"{options} --outage 4.51s"), 0.99, 1);

    [Theory]
    [InlineData("postgres", "0", 0)]
    [InlineData("postgres", "1024", 1 << 30)]
    [InlineData("postgres", "'1GB'", 1 << 30)]
    [InlineData("redis", "1mb", 1 << 20)]
    [InlineData("postgres", "512segments", 8L << 30)]
    [InlineData("postgres", "wal_keep_segments=512", 8L << 30)]
    [InlineData("postgres", "WAL_KEEP_SIZE='2GB'\t#in_megabytes", 2L << 30)]
    [InlineData("postgres", "max_slot_wal_keep_size=512", 512 << 20)]
    [InlineData("galera", "gcache.size=1G", 1 << 30)]
    [InlineData("galera", "wsrep_provider_options=\"gcache.size=2G\"", 2L << 30)]
    [InlineData("galera", "wsrep_provider_options='gcache.page_size=1G;gcache.size=300M;gcache.recover=yes'#gcache.size=9G", 300 << 20)]
    [InlineData("galera", "base_port\t=\t4567;\tgcache.size\t=\t1G;\tgcs.fc_limit\t=\t16", 1 << 30)]
    [InlineData("galera", "wsrep-provider-options=\"gcache.page_size=1G\"", 128 << 20)]
    [InlineData("redis", "repl-backlog-size\t1mb", 1 << 20)]
    [InlineData("redis", "1M", 1_000_000)]
    [InlineData("redis", "1048576", 1 << 20)]
    public void A_retention_is_parsed_in_the_units_of_its_server(string system, string value, long bytes) =>
        Assert.Equal(bytes, (double)JsonOf($"--system {system} --write-rate 1MB/s --retention {value}")["today"]!["retention_bytes"]!);

    /// <summary>PostgreSQL keeps whole segments, so 31MB is 16. Redis has no checkpoint window.</summary>
    [Theory]
    [InlineData("--system postgres --write-rate 1MB/s --retention 31MB", "Today's 31MB covers an outage of up to 10.2 s.")]
    [InlineData("--system postgres --write-rate 1MB/s --retention 0 --outage 1s", "Today's 0 is too little for even a brief outage")]
    [InlineData("--system redis --write-rate 200kB/s --retention 1mb --outage 8s", "1mb covers an outage of up to 3.36 s.")]
    [InlineData("--system redis --write-rate 1kB/s --outage 2h", "\nrepl-backlog-ttl 8642\n")]
    [InlineData("--system redis --write-rate 1MB/s --outage 10min", "\nclient-output-buffer-limit replica 1376mb 0 0\n")]
    [InlineData("--system redis --write-rate 1kB/s --outage 1s", "No size helps a replica that is killed without a recent RDB dump")]
    [InlineData("--system valkey --write-rate 1kB/s --outage 1s", "With appendonly yes, a replica is rebuilt after every restart")]
    [InlineData("--system redis --write-rate 50kB/s --outage 1s --retention 2gb", "repl-backlog-ttl frees the backlog after 1 h by")]
    [InlineData("--write-rate 200kB/s --retention 1MB --outage 8s", "thanks to the checkpoint window of 4 MiB")]
    [InlineData("--write-rate 200kB/s --retention 1MB --outage 8s --checkpoint-window 4KiB", "1 MB covers an outage of up to 3.96 s.")]
    [InlineData("--write-rate 1MB/s --outage 8s", "This is for WalSweep's V2.")]
    [InlineData("--write-rate 1MB/s --retention 10GB", "Today's 10 GB covers an outage of up to 2.77 h.")]
    [InlineData("--write-rate 100GB/day --outage 6h --retention 3d", "Only 6.01 h is needed")]
    [InlineData("--write-rate 8Mbit/s --outage 98s --retention 1GB", "Only 99.1 MB is needed")]
    [InlineData("--write-rate 50MB/s --outage 30min --catchup-rate 60MB/s", "Also set reservation_ttl to 2.53h")]
    [InlineData("--write-rate 3.6GB/h --outage 98s --retention 1GB", "Only 99.1 MB is needed")]
    [InlineData("--write-rate 0.5/s --entry-size 350B --outage 3h --retention 3000", "from 3,000 entries to 5,40")]
    [InlineData("--write-rate 120/min --entry-size 1MiB --outage 1h --retention 9k_entries", "today's 9,000 entries is enough")]
    [InlineData("--write-rate 1.16MB/s --outage 2d", "The catch-up takes 12 h. Also set reservation_ttl to 12.2h (default 5min)")]
    [InlineData("--write-rate 2MB/s --volume 500GB --rebuild-rate 20MB/s --retention 10GB", "would instead need 55 GB on the WAL device")]
    [InlineData("--write-rate 50MB/s --outage 30min --catchup-rate 52MB/s",
        "because the catch-up needs more rounds than max_rounds allows.")]
    public void The_answer_states_sizes_times_and_settings_in_the_units_of_the_question(string options, string expected)
    {
        var words = options.Split(' ').Select(word => word.Replace('_', ' ')).ToArray();
        Assert.Contains(expected, Answer(words[0], words[1..]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--system oracle --write-rate 1MB/s --outage 1s", "expected postgres, redis, valkey or galera")]
    [InlineData("--system redis --outage 1s", "master_repl_offset")]
    [InlineData("--system redis --write-rate 5k/s --outage 1s", "counts its log in bytes")]
    [InlineData("--system redis --write-rate 1MB/s --outage 1s --segment-size 1MB", "is for --system postgres")]
    [InlineData("--system postgres --write-rate 1MB/s --outage 1s --segment-size 3MB", "a power of 2")]
    [InlineData("--system postgres --write-rate 1MB/s --outage 1s --protocol v2", "no effect with --system")]
    [InlineData("--system postgres --write-rate 1MB/s --outage 1s --retention 3d", "expected a value of wal_keep_size")]
    [InlineData("--system postgres --write-rate 1MB/s --retention max_wal_size=1GB", "as --max-wal-size 1GB")]
    [InlineData("--system postgres --write-rate 1MB/s --retention 1GB --retention wal_segment_size=64MB", "as --segment-size 64MB")]
    [InlineData("--system redis --write-rate 1MB/s --retention 1gb --retention repl-timeout=90", "repl-timeout is not modelled")]
    [InlineData("--write-rate 1MB/s --retention 1GB --retention max_wal_size=2GB", "add --system")]
    [InlineData("--system postgres --write-rate 1MB/s --retention wal_keep_size=-1", "expected a value of wal_keep_size")]
    [InlineData("--system postgres --write-rate 1MB/s --retention 1GB --retention 2GB", "each once")]
    [InlineData("--write-rate 1MB/s --retention 1GB --retention 2GB", "Give --retention once")]
    [InlineData("--write-rate 1MB/s --outage 1:30", "or hours and minutes. Write 90s or 90min.")]
    [InlineData("--write-rate 1MB/s --outage 40", "--outage: expected a duration")]
    [InlineData("--write-rate 100Mb/s --outage 1s", "can be bits or bytes. Write 100Mbit/s or 100MB/s.")]
    [InlineData("--write-rate 1MB/s --outage 1s --rebuild-rate 2gb/h", "Write 2Gbit/h or 2GB/h.")]
    [InlineData("--write-rate 2MB --outage 1s", "Did you mean 2MB/s?")]
    [InlineData("--write-rate 1MB/s --retention 256M", "Did you mean 256MiB?")]
    [InlineData("--system galera --write-rate 1MB/s --retention wsrep_provider_options=gcache.size=big", "a value of gcache.size")]
    [InlineData("--system postgres --write-rate 1MB/s --retention -1", "Add --disk to get a limit.")]
    [InlineData("--write-rate 1MB/sprint --outage 1s", "--write-rate: expected")]
    [InlineData("--write-rate 1MB/s --outage 1s --retention 5000", "--retention: expected a size")]
    public void Invalid_input_is_refused_with_a_message_that_names_the_mistake(string options, string expected) =>
        Assert.Contains(expected, Refusal(options), StringComparison.Ordinal);

    [Theory]
    [InlineData("--write-rate 2MB/s --retention 1GB --outage 3d --volume 1GB")]
    [InlineData("--system postgres --write-rate 2MB/s --catchup-rate 1MB/s --outage 3h --volume 1GB")]
    [InlineData("--write-rate 20MB/s --catchup-rate 26MB/s --outage 3h --volume 1GB --retention 1GB")]
    public void An_answer_for_one_outage_has_at_most_eight_lines(string options) => Assert.InRange(Lines(options).Length, 5, 8);

    /// <summary>The scenario has a config's defaults, and only what the answer says to set. Without the other settings it fails.</summary>
    [Theory]
    [NightlyData("v2", "1.16MB/s", "5.8MB/s", 172_800)]
    [InlineData("v2", "20MB/s", "40MB/s", 400.51)]
    [NightlyData("v1_5", "1MB/s", "1.05MB/s", 7200)]
    [InlineData("v2_1", "30MB/s", "90GB/s", 3600)]
    [Sampled]
    [Heavy]
    public void The_replica_catches_up_only_when_the_other_advised_settings_are_applied(
        string protocol, string writeRate, string catchupRate, double outageS)
    {
        var advice = JsonOf($"--protocol {protocol} --write-rate {writeRate} --catchup-rate {catchupRate} --outage {outageS}s");
        var parameters = new JsonObject
        {
            ["replicas"] = 1,
            ["write_rate"] = writeRate,
            ["catchup_rate"] = catchupRate,
            ["retention_bytes"] = $"{advice["retention_bytes"]}B",
            ["wal_capacity_bytes"] = "16GiB",
        };
        int Compare()
        {
            using var folder = new TemporaryFolder();
            File.WriteAllText(folder["outage.json"], FormattableString.Invariant($$"""
                { "title": "x", "durability": "best_effort", "parameters": {{parameters}},
                  "timeline": [{ "time": "1s", "fault": "link_down", "node": 1 },
                      { "time": "{{1 + outageS}}s", "fault": "link_up", "node": 1 }],
                  "expect": { "{{protocol}}": { "path": "catchup", "ended": "completed", "blocked_s": 0 } } }
                """));
            return TestCli.Run("compare", folder["outage.json"]).ExitCode;
        }

        Assert.NotEqual(ExitCode.Done, Compare());
        foreach (var setting in advice["other_settings"]!.AsArray())
        {
            parameters[(string)setting!["name"]!] = (string?)setting["value"];
        }

        Assert.Equal(ExitCode.Done, Compare());
    }

    [Theory]
    [InlineData("--system postgres --write-rate 20MB/s --outage 40.6s", "\"reconnect_interval\": \"5s\"")]
    [InlineData("--write-rate 0.5/s --entry-size 350B --outage 10h", "\"entry_bytes\": \"350B\"")]
    [InlineData("--protocol v1_5 --write-rate 1MB/s --catchup-rate 1.05MB/s --outage 2h", "\"horizon\"")]
    public void The_replica_catches_up_with_the_saved_config(string options, string expected)
    {
        using var folder = new TemporaryFolder();
        Lines(options, "--save", folder["my.json"]);
        Assert.Contains(expected, File.ReadAllText(folder["my.json"]), StringComparison.Ordinal);
        Assert.Equal(1, SizingStudyTests.CaughtUp(ConfigReader.Load(folder["my.json"]), 1000));
    }

    [Fact]
    public void The_saved_device_holds_the_WAL_written_during_a_copy()
    {
        using var folder = new TemporaryFolder();
        Lines("--protocol v2_1 --write-rate 2MB/s --volume 500GB --rebuild-rate 20MB/s --save", folder["my.json"]);
        var config = ConfigReader.Load(folder["my.json"]);
        config.CreateSource().Draw(0, out var parameters, new Fault[ScenarioSource.TimelineCapacity], [], out _);
        var state = default(TrialState);
        var outcome =
            Simulation.Run(ProtocolVersion.V21, new Scenario(in parameters, [new(0, FaultKind.StartsNeedingRebuild, 1)]), ref state);
        Assert.Equal((Ending.Completed, 1), (outcome.Ended, outcome.Rebuilds));
    }

    /// <summary>.ci/real runs what follows "peak load:".</summary>
    [Fact]
    public void Without_a_rate_the_answer_ends_with_the_measuring_command() =>
        Assert.All(SystemProfiles.All, system => Assert.Matches(
            "peak load(, in PowerShell)?:\n    .*(psql .* -o wal-positions.csv|B/s.*r/60.*)$",
            TestCli.Run("size", "--system", system.Name).Errors.TrimEnd()));

    /// <summary>Configs may give lower values than the first releases allowed. Their distributions must not change with that.</summary>
    [Fact]
    public void A_distribution_without_a_minimum_keeps_its_released_lower_bound()
    {
        var config = ConfigReader.Parse(
            """
            { "name": "x", "count": 1, "parameters": { "write_rate": { "lognormal": { "median": "2/s", "sigma": 2 } },
              "entry_bytes": { "lognormal": { "median": "1KiB", "sigma": 2 } } } }
            """u8,
            "x.json",
            "");
        Assert.Equal(
            (1, 512), (config.Specs.Support(VolumeParameters.WriteRate).Min, config.Specs.Support(VolumeParameters.EntryBytes).Min));
    }
}
