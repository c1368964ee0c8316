using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>What <c>size</c> says happens in a simulation of the same cluster.</summary>
public sealed class SimulatedAdviceTests
{
    private const string _slots = "--system postgres --outage 1min --retention -1 --disk 100GiB";

    [Fact]
    public void A_held_copy_that_runs_out_of_rounds_is_not_promised() => MessageAssert.Names(
        Answer("--write-rate 10MB/s --catchup-rate 10.2MB/s --outage 8min --volume 50GB"), "held) would never catch up");

    /// <summary>A replay of 31.5 MB/s takes 6.7 h. The rebuilds take 200 s and 14 h.</summary>
    [Theory]
    [InlineData("80GB", false)]
    [InlineData("20TB", true)]
    public void A_cure_is_offered_only_if_its_catch_up_beats_the_rebuild(string volume, bool isOffered) => Assert.Equal(
        isOffered,
        Answer($"--write-rate 30MB/s --catchup-rate 25MB/s --outage 20min --rebuild-rate 400MB/s --volume {volume}")
            .Contains("has to reach 31.5 MB/s", StringComparison.Ordinal));

    /// <summary>The copy takes 4 h, in which 28.8 GB is written.</summary>
    [Fact]
    public void V2_streams_and_the_answer_gives_its_link_and_the_WAL_of_a_held_copy()
    {
        const string Options = "--write-rate 2MB/s --outage 5min --volume 360GB --rebuild-rate 25MB/s --disk 1GB";
        var json = JsonOf(Options);

        MessageAssert.InOrder(Answer(Options), "V2 streams", "must carry 27 MB/s", "A held copy", "31.7 GB on the WAL device");
        Assert.Equal(27e6, (double)json["copy"]!["link_bytes_per_s"]!, 1.0);
        Assert.Equal(28.8e9, (double)json["copy"]!["wal_bytes"]!, 1.0);
        Assert.True((bool)json["disk"]!["fits"]!);
    }

    /// <summary>A config's default would replay this quiet volume at 5,000 entries a second.</summary>
    [Fact]
    public void The_saved_config_streams_and_has_the_estimated_catchup_rate()
    {
        using var folder = new TemporaryFolder();
        Lines("--write-rate 10/s --outage 1h --save", folder["my.json"]);
        var saved = new ScenarioBuffer(ConfigReader.Load(folder["my.json"]).CreateSource()).Draw(0).Parameters;

        Assert.Equal((50, RebuildTail.Auto), (saved.CatchupRatePerS, saved.RebuildTail));
    }

    /// <summary>The copy takes 1 s to plan and 20 s or 80 s to run. The replay is five times as fast as the writes.</summary>
    [Theory]
    [InlineData(2, 104)]
    [InlineData(8, 404)]
    public void The_outage_after_which_a_copy_is_chosen_grows_with_the_volume(int gigabytes, double expectedS)
    {
        var options = $"--protocol v2_amended --write-rate 50MB/s --outage 1h --volume {gigabytes}GB --rebuild-rate 100MB/s";

        Assert.Contains("\nIf another replica is in sync", Answer(options), StringComparison.Ordinal);
        var json = JsonOf(options);
        Assert.Equal(expectedS, (double)json["copies_after_s"]!, 1.0);
        Assert.True((bool)json["copies_only_with_replica_in_sync"]!);
    }

    [Theory]
    [InlineData("--outage 30min --retention 5h", "")]
    [InlineData("--outage 3min --retention 1min", "retention_time")]
    [InlineData("--outage 1h --retention 200GB", "retention_time")]
    public void Other_settings_are_advised_only_above_what_is_kept_today(string options, string expected) => Assert.Equal(
        expected, string.Join(' ', JsonOf($"--protocol v1_5 --write-rate 8MB/s {options}")["other_settings"]!.AsArray()
            .Select(setting => (string?)setting!["name"])));

    [Fact]
    public void A_log_of_entries_gets_the_need_of_a_copy_in_entries()
    {
        const string Options = "--protocol v1_5 --write-rate 300/s --outage 1min --retention 5000 --volume 2GB --rebuild-rate 10MB/s";

        Assert.Matches(@"^A rebuild needs 60,\d{3} entries of WAL, which is more than the outage needs\.", Answer(Options));
        Assert.Equal(60_000, (double)JsonOf(Options)["copy"]!["wal_entries"]!);
    }

    [Theory]
    [InlineData("", "= 76032MB", "max_wal_size of 1GB (the default: --max-wal-size).")]
    [InlineData(" --max-wal-size 60GB", "= 30720MB", "max_wal_size of 60GB.", "add it to --disk")]
    public void The_ceiling_leaves_room_for_max_wal_size(string option, params string[] facts) =>
        MessageAssert.Names(Answer($"{_slots} --write-rate 1MB/s{option}"), facts);

    [Fact]
    public void A_log_of_checkpoints_raises_the_guess_of_max_wal_size()
    {
        var answer = AnswerToCheckpoints(usualKiB: 6_400_000, largestKiB: 10_400_000);

        MessageAssert.Names(answer, "= 61440MB", "max_wal_size of 20GB (a guess from");
    }

    /// <summary>With the default of 1GB, a busy PostgreSQL starts a checkpoint every 528 MiB, or 672 MiB in versions 11 to 13.</summary>
    [Theory]
    [InlineData(100, "1GB (the default")]
    [InlineData(528, "1GB (the default")]
    [InlineData(672, "1GB (the default")]
    [InlineData(767, "1GB (the default")]
    [InlineData(769, "2GB (a guess from")]
    public void Checkpoints_that_the_default_max_wal_size_explains_do_not_raise_it(int distanceMiB, string expected) =>
        MessageAssert.Names(AnswerToCheckpoints(usualKiB: 50_000, largestKiB: 1024 * distanceMiB), $"max_wal_size of {expected}");

    [Theory]
    [InlineData("--system galera --outage 1s --max-wal-size 4GB", "is for --system postgres")]
    [InlineData($"{_slots} --max-wal-size 0", "expected a value of max_wal_size")]
    public void An_unused_or_invalid_max_wal_size_is_refused(string options, string expected) =>
        MessageAssert.Names(Refusal($"--write-rate 1MB/s {options}"), expected);

    [Fact]
    [Heavy]
    public void Every_printed_outcome_and_threshold_holds_on_200_generated_clusters()
    {
        var random = new Random(98);
        var clusters = Enumerable.Range(0, 200).Select(_ => new PrintedClaims(random)).ToList();
        var wrong = clusters.Select(cluster => cluster.Check()).OfType<string>().ToList();

        Assert.True(wrong.Count == 0, $"{wrong.Count} answers are wrong:\n{string.Join('\n', wrong)}");
        Assert.Empty(clusters[0].Patterns.Except(clusters.SelectMany(cluster => cluster.Matched)));
    }

    private static string AnswerToCheckpoints(int usualKiB, int largestKiB)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllLines(folder["server.log"], Enumerable.Range(2, 8).Select(index =>
            $"2026-05-04 02:{5 * index}:00.000 UTC [7] LOG:  checkpoint complete: wrote 40 buffers (0.2%); write=9.1 s, sync=0.1 s, "
            + $"total=10.000 s; sync files=3; distance={(index == 5 ? largestKiB : usualKiB)} kB, estimate=7 kB"));
        return Answer(_slots, "--writes", folder["server.log"]);
    }
}
