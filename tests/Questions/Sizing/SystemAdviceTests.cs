using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>What an answer says besides the size: slots, memory, copies and the disk.</summary>
public sealed class SystemAdviceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Galera needs 2 MB/s × (600 s + 6 s) × 1.2. A copy of 2 GB at 200 MB/s misses 500 MB, and gets twice that.</summary>
    [Theory]
    [InlineData("postgres --write-rate 20MB/s --outage 40s", "wal_keep_size = 960MB")]
    [InlineData("postgres --write-rate 20kB/s --outage 40s", "wal_keep_size = 128MB")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --retention wal_keep_segments=8", "wal_keep_segments = 60")]
    [InlineData("galera --write-rate 2MB/s --outage 10min", "gcache.size=1388M")]
    [InlineData("valkey --write-rate 2MB/s --outage 40s", "repl-backlog-size 94mb")]
    [InlineData("galera --write-rate 10kB/s --outage 30s --retention 64K", "gcache.size=128M")]
    [InlineData("valkey --write-rate 1kB/s --outage 30s --retention 16kb", "repl-backlog-size 10mb")]
    [InlineData("redis --write-rate 100kB/s --outage 1h",
        "repl-backlog-size 413mb", "client-output-buffer-limit replica 826mb 0 0", "repl-backlog-ttl 4322")]
    [InlineData("redis --write-rate 50MB/s --volume 2GB --rebuild-rate 200MB/s", "client-output-buffer-limit replica 954mb 0 0")]
    [InlineData("redis --write-rate 50MB/s --volume 2GB --rebuild-rate 200MB/s --outage 1s",
        "repl-backlog-size 115mb", "client-output-buffer-limit replica 954mb 0 0")]
    public void The_lines_to_paste_follow_the_action(string options, params string[] expected)
    {
        Assert.Equal(expected, Lines($"--system {options}").Skip(1).TakeWhile(line => char.IsLower(line[0])));
        Assert.Equal(expected, JsonOf($"--system {options}")["lines"]!.AsArray().Select(line => (string)line!));
    }

    [Theory]
    [InlineData("--write-rate 100kB/s --outage 10min")]
    [InlineData("--write-rate 1MB/s --volume 10GB --rebuild-rate 100MB/s")]
    public void Lifting_the_soft_buffer_limit_never_lowers_the_hard_one(string options) =>
        Assert.Contains("client-output-buffer-limit replica 256mb 0 0", Lines($"--system redis {options}"));

    [Theory]
    [InlineData("redis --write-rate 1MB/s --volume 1GB", "within the default client-output-buffer-limit replica.")]
    [InlineData("valkey --write-rate 1MB/s --outage 1s", "Sizes include 1 s to reconnect and 20 % headroom.")]
    [InlineData("galera --write-rate 2MB/s --outage 10min", "inside the quotes of wsrep_provider_options in my.cnf")]
    [InlineData("galera --write-rate 10kB/s --outage 30s --retention 64K", "restart the nodes one at a time")]
    [InlineData("galera --write-rate 2MB/s --outage 10s", "Check that gcache.recover is yes")]
    [InlineData("redis --write-rate 2MB/s --outage 40s", "needs 95mb of free RAM")]
    [InlineData("redis --write-rate 1kB/s --outage 2h", "The default of repl-backlog-ttl (3600) is too low")]
    [InlineData("postgres --write-rate 1MB/s --outage 1s --retention -1 --disk 9GB", "is invalidated, even a logical one")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --retention 8segments", "There, set wal_keep_segments to 60.")]
    [InlineData("postgres --write-rate 2MB/s --volume 40GB", "at 200 MiB/s (a guess: --rebuild-rate).")]
    [InlineData("redis --write-rate 2MB/s --rebuild-rate 50MB/s", "10 GiB (a guess: --volume) at 50 MB/s.")]
    [InlineData("galera --write-rate 1MiB/s --retention 1G", "Today's 1G covers an outage of up to 14.1 min")]
    [InlineData("galera --write-rate 2MB/s --outage 10s", "skips --wsrep-recover")]
    [InlineData("postgres --write-rate 20kB/s --outage 40s", "Only 16MB is needed, but do not go below Patroni's default.")]
    public void The_answer_names_the_caveats_and_assumptions_for_each_server(string options, string expected) =>
        Assert.Contains(expected, Answer($"--system {options}"), StringComparison.Ordinal);

    [Theory]
    [InlineData("galera --write-rate 10kB/s --outage 30s", "the default of 128M", "423K", "128M")]
    [InlineData("galera --write-rate 2MB/s --outage 10min --retention 2G", "today's 2G", "1388M", "1388M")]
    [InlineData("redis --write-rate 1kB/s --outage 30s", "the default of 1mb", "38kb", "38kb")]
    [InlineData("valkey --write-rate 1kB/s --outage 30s", "the default of 10mb (since Valkey 8)", "38kb", "10mb")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --retention 50GB --volume 1TB", "today's 50GB", "960MB", "960MB")]
    public void A_sufficient_size_leaves_nothing_to_paste(string options, string current, string needed, string inJson)
    {
        var lines = Lines($"--system {options}");
        Assert.Contains($" as it is: {current} is enough. Only {needed} is needed to ", lines[0], StringComparison.Ordinal);
        Assert.DoesNotMatch("raise |restart the nodes|patronictl", string.Join('\n', lines));
        var json = JsonOf($"--system {options}");
        Assert.Equal((true, "keep", inJson), ((bool)json["already_enough"]!, (string?)json["action"], (string?)json["setting"]!["value"]));
        Assert.Empty(json["lines"]!.AsArray());
    }

    [Theory]
    [InlineData("redis --write-rate 100B/s --outage 2h", "\nrepl-backlog-ttl 8642\n")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --retention 2GB --volume 1TB", "before you start the copy")]
    public void A_sufficient_size_does_not_hide_another_change(string options, string change) =>
        Assert.All([" is enough. Only ", change], words => Assert.Contains(words, Answer($"--system {options}"), StringComparison.Ordinal));

    [Fact]
    public void The_default_does_not_count_when_less_is_kept_today()
    {
        var json = JsonOf("--system redis --write-rate 1kB/s --outage 30s --retention 16kb");
        Assert.Equal((false, 23 << 10), ((bool)json["already_enough"]!, (int)json["raise_maxmemory_bytes"]!));
    }

    [Fact]
    public void Slots_stay_unlimited_without_an_outage()
    {
        const string Options = "--system postgres --write-rate 2MB/s --volume 40GB";
        Assert.Equal("wal_keep_size = 128MB", Lines(Options)[1]);
        Assert.DoesNotMatch("max_slot_wal_keep_size|second line", Answer(Options) + Answer($"--json {Options}"));
    }

    /// <summary>PostgreSQL needs 20128MB or 7568MB, and 1GB more. Galera's file grows by 62M, or not at all.</summary>
    [Theory]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --volume 1TB --disk 20GB", false, "add at least 2.18 GB")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --volume 1TB --disk 2GB", false, "add at least 20.2 GB")]
    [InlineData("postgres --write-rate 20MB/s --outage 40s --volume 1TB --disk 23GB", true, "The size for the new standby fits")]
    [InlineData("postgres --write-rate 2MB/s --outage 1h --disk 8GB", false, "Add at least 1.01 GB")]
    [InlineData("galera --write-rate 2MB/s --outage 1h --retention 8G --disk 2GB", true, "The advised size fits")]
    [InlineData("galera --write-rate 2MB/s --outage 1h --retention 8G --disk 50MB", false, "Add at least 15.1 MB")]
    [InlineData("galera --write-rate 10kB/s --outage 30s --disk 50MB", true, "Today's size fits")]
    public void The_disk_must_hold_all_that_the_advice_adds(string options, bool fits, string expected)
    {
        Assert.Contains(expected, Answer($"--system {options}"), StringComparison.Ordinal);
        Assert.Equal(fits, (bool)JsonOf($"--system {options}")["disk"]!["fits"]!);
    }

    [Fact]
    public void Patroni_is_given_the_same_lines() => Assert.Contains(
        "patronictl edit-config --pg wal_keep_size=960MB --pg max_slot_wal_keep_size=3072MB\n",
        Answer("--system postgres --write-rate 20MB/s --outage 40s --disk 5GiB",
            "--retention", "wal_keep_size = 0", "--retention", "max_slot_wal_keep_size = 9GB"),
        StringComparison.Ordinal);

    [Fact]
    public void The_JSON_has_a_Patroni_slot_timeout_only_for_a_long_outage()
    {
        const string Options = "--system postgres --write-rate 1MB/s --outage";
        Assert.Null(JsonOf($"{Options} 25min")["patroni_setting"]);
        var json = JsonOf($"{Options} 1h");
        Assert.Equal(("67min", "3792MB"), ((string?)json["patroni_setting"]!["value"], (string?)json["slot_setting"]!["value"]));
    }

    /// <summary>The backlog is 94mb, and Redis counts a little more for its blocks.</summary>
    [Theory]
    [InlineData("", 95)]
    [InlineData(" --retention 50mb", 45)]
    [InlineData(" --retention 1gb", null)]
    public void Maxmemory_grows_by_what_the_backlog_adds(string today, int? megabytes)
    {
        var options = $"--system redis --write-rate 2MB/s --outage 40s{today}";
        Assert.Equal(megabytes << 20, (int?)JsonOf(options)["raise_maxmemory_bytes"]);
        Assert.Equal(megabytes is not null, Answer(options).Contains($"raise maxmemory by {megabytes}", StringComparison.Ordinal));
    }

    /// <summary>The copy streams 100 GB, whose replay takes 1,000 s. Meanwhile 20 MB/s × 1,005 s × 1.1 is needed.</summary>
    [Theory]
    [InlineData("", "Raise wal_keep_size to 21088MB", "until then.")]
    [InlineData(" --outage 40s", "Raise wal_keep_size to 960MB", "Raise wal_keep_size to that before you start the copy.")]
    [InlineData(" --retention 30GB", "Keep wal_keep_size as it is", "today's 30GB is enough.")]
    public void A_new_standby_needs_the_wal_written_while_it_replays(string more, string first, string ending)
    {
        var options = $"--system postgres --write-rate 20MB/s --volume 1TB --rebuild-rate 200MB/s{more}";
        var (lines, copy) = (Lines(options), JsonOf(options)["copy"]!);
        Assert.StartsWith(first, lines[0], StringComparison.Ordinal);
        var standby = Assert.Single(lines, line => line.Contains("must keep 21088MB", StringComparison.Ordinal));
        Assert.EndsWith(ending, standby, StringComparison.Ordinal);
        Assert.Equal((100e9, 21088L << 20), ((double)copy["wal_bytes"]!, (long)copy["retention_bytes"]!));
    }

    [Theory]
    [InlineData("postgres")]
    [InlineData("redis")]
    public void There_is_nothing_to_paste_when_no_size_helps(string system) => Assert.StartsWith(
        "More WAL does not help",
        Answer($"--system {system} --write-rate 20MB/s --catchup-rate 10MB/s --outage 1h --volume 1TB"),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("--system postgres --outage 2h", true, "limit max_slot_wal_keep_size to 151168MB.")]
    [InlineData("--system galera --outage 3h", false, "Add at least 59.4 GB to the 200 GB of free space.")]
    [InlineData("--outage 3h", false, "an absent replica fills the 200 GB of free space in 2.77 h.\n")]
    [InlineData("--system postgres", null, "fills the 200 GB of free space in 2.77 h.\n")]
    public void The_disk_fills_at_the_write_rate(string question, bool? fits, string expected)
    {
        var options = $"--write-rate 20MB/s --disk 200GB {question}";
        Assert.Contains(expected, Answer(options), StringComparison.Ordinal);
        var disk = JsonOf(options)["disk"]!;
        Assert.Equal(fits, (bool?)disk["fits"]);
        Assert.Equal(10_000, (double)disk["fills_in_s"]!, 1e-3);
    }

    /// <summary>The spike adds 19 MB to each repetition of 900 s.</summary>
    [Theory]
    [InlineData("100MB", 81)]
    [InlineData("1938MB", 1881)]
    public void The_disk_fills_soonest_in_the_busiest_period(string free, double expectedS) =>
        Assert.Equal(expectedS, (double)JsonOf($"--disk {free} --writes", History(spike: 20))["disk"]!["fills_in_s"]!, 0.5);

    [Fact]
    [Heavy]
    public void A_spike_barely_changes_the_guessed_catchup_rate()
    {
        const string Options = "--system redis --outage 10min --writes";
        var (flat, spiked) = (JsonOf(Options, History(spike: 1)), JsonOf(Options, History(spike: 20)));
        Assert.InRange((double)spiked["catchup_s"]! / (double)flat["catchup_s"]!, 0.95, 1.05);
        Assert.Equal("client-output-buffer-limit replica", (string?)spiked["other_settings"]![0]!["name"]);
    }

    [Fact]
    public void The_guess_does_not_make_V2_give_up_at_a_spike() =>
        Assert.InRange(Bytes("--outage 1min --writes", History(spike: 20)), 80e6, 81e6);

    [Theory]
    [InlineData("v2_1", "Today's 1 GB covers an outage of up to 4")]
    [InlineData("v2_2", "Today's WAL device of 1 GB covers an outage of up to 48.9 s")]
    public void The_retention_is_judged_even_when_no_size_helps(string protocol, string expected)
    {
        var lines = Lines($"--protocol {protocol} --write-rate 20MB/s --outage 2h --retention 1GB");
        Assert.StartsWith("More WAL does not help", lines[0], StringComparison.Ordinal);
        Assert.Contains(lines, line => line.StartsWith(expected, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--system postgres --disk 1TB", "patronictl")]
    [InlineData("--system redis", "raise maxmemory by")]
    [InlineData("--system galera --disk 1TB", "restart")]
    [InlineData("--protocol v2_2 --disk 1TB", "free space")]
    public void The_fullest_answer_has_at_most_ten_lines_and_loses_nothing(string cluster, string expected)
    {
        File.WriteAllLines(_folder["outages.csv"], ["seconds", .. Enumerable.Range(1, 30).Select(at => $"{at * at}"), "7200"]);
        var today = cluster.Contains("postgres", StringComparison.Ordinal) ? "wal_keep_size=1GB" : "1GB";
        var options = $"{cluster} --write-rate 2MB/s --retention {today} --volume 1TB --per-month 3 --outages";
        var lines = Lines(options, _folder["outages.csv"]);
        Assert.InRange(lines.Length, 8, 10);
        Assert.All(
            [expected, "needs a log of 299", "a month", "Copying the volume"],
            words => Assert.Contains(words, string.Join('\n', lines), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--system mongodb", "check that storage.oplogMinRetentionHours is above")]
    [InlineData("--system MySQL --write-rate 1MB/s --outage 1h", "check that binlog_expire_logs_seconds is 0")]
    [InlineData("--system redis --write-rate 0B/s --outage 1s", "no replica has connected yet")]
    [InlineData("--system postgres --write-rate 0 --outage 1s", "The primary was probably idle")]
    [InlineData("--write-rate 0.0MB/s --outage 1s", "the log did not grow")]
    [InlineData("--system valkey --write-rate 1MB/s --disk 1GB", "keeps its backlog in memory")]
    public void A_question_that_cannot_be_sized_is_refused_in_one_line(string options, string expected) =>
        Assert.Contains(expected, Assert.Single(Refusal(options).Trim().Split('\n')), StringComparison.Ordinal);

    /// <summary>15 minutes at 1 MB/s, except for one second.</summary>
    private string History(int spike)
    {
        var path = _folder[$"spike-{spike}.csv"];
        File.WriteAllLines(
            path, ["time,MB/s", .. Enumerable.Range(0, 900).Select(at => $"{1_772_409_600 + at},{(at == 400 ? spike : 1)}")]);
        return path;
    }
}
