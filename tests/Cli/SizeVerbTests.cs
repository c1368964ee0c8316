using WalSweep.Tests.Questions.Sizing;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>size</c>: its answers for an outage, a log and a config, and what it refuses.</summary>
public sealed class SizeVerbTests
{
    private const string Then = "Then 783 MiB of WAL is enough for an outage of 40 s.";
    private const string Link = "Its rebuilds need a link that carries more than the write rate: see --volume.";
    private const string Margin = "Sizes include 1 s to reconnect.";
    private const string Longer = "Also set reservation_ttl to 19.8min (default 5min).";
    private const string Rebuilds = "The catch-up is aborted, and a rebuild follows.";

    [Fact]
    public void One_outage_gets_a_short_answer() => AssertAnswer(
        $"""
        Raise the retention from 256 MiB to 801 MiB to avoid a rebuild after an outage of 40 s.
        The catch-up takes 11.2 s.
        Today's 256 MiB covers an outage of up to 12.1 s.

        Assumed: steady writes of 20.5 MB/s (5k entries of 4 KiB a second). Replay runs at 103 MB/s (a guess: --catchup-rate). {Margin}
        This is for WalSweep's V2. {Link} For a real server, add --system postgres, redis, valkey or galera.
        """,
        "--write-rate", "5k/s", "--outage", "40s", "--retention", "256MiB");

    [Fact]
    public void If_more_WAL_does_not_help_the_answer_says_what_would() => AssertAnswer(
        $"""
        More WAL does not help V2. The replica replays 20.2 MB/s while 20 MB/s is written. {Rebuilds}
        Raise max_rounds from 256 to 813. {Then} The catch-up takes 1.13 h. Also set reservation_ttl to 1.16h (default 5min).
        With max_rounds at 256, replay has to reach 20.7 MB/s. {Then} The catch-up takes 19.5 min. {Longer}

        Assumed: steady writes of 20 MB/s (4.88k entries of 4 KiB a second). Replay runs at 20.2 MB/s. {Margin}
        This is for WalSweep's V2. {Link} For a real server, add --system postgres, redis, valkey or galera.
        """,
        "--write-rate", "20MB/s", "--outage", "40s", "--catchup-rate", "20.2MB/s");

    [Fact]
    public void Units_are_read_as_in_files_and_configs() =>
        Assert.Equal(Answer("--write-rate", "2MB/s", "--outage", "90s", "--retention", "2GiB"),
            Answer("--write-rate", "2 MB/s", "--outage", "0:01:30", "--retention", "2Gi"));

    /// <summary>What the program prints can be typed.</summary>
    [Fact]
    public void Durations_are_read_as_they_are_printed() =>
        Assert.Equal(Answer("--write-rate", "2MB/s", "--outage", "4020s"), Answer("--write-rate", "2MB/s", "--outage", "1h07m"));

    [Fact]
    public void A_short_log_gets_a_size_and_the_share_that_it_is_sure_to_cover()
    {
        using var folder = new TemporaryFolder();
        string log = Log(folder, [20, 30, 40, 600]);
        var (exitCode, output, errors) =
            TestCli.Run("size", "--write-rate", "1MB/s", "--outages", log, "--retention", "100MB", "--per-month", "8");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.StartsWith(
            """
            Raise the retention from 100 MB to 602 MB to avoid a rebuild after any of the 4 outages in log.csv.
            The log has 4 outages: the median lasts 35 s, and the longest 10 min.
            The catch-up takes up to 151 s.
            Without the longest outage, 41.1 MB of WAL is enough.
            With 95 % confidence, this size covers at least 47 % of future outages. A reliable size for 99 % needs a log of 299 outages.
            At 8 outages a month, expect up to 4.24 rebuilds a month.
            Today's 100 MB covers 3 of 4 outages. That means 2 rebuilds a month.
            """,
            output.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Contains("Read 4 outages, beginning with \"20\" (20 s), \"30\" (30 s), \"40\" (40 s).", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_log_gets_a_confidence_interval_for_the_target()
    {
        using var folder = new TemporaryFolder();
        string log = Log(folder, Enumerable.Range(1, 1000));
        string output = TestCli.Run("size", "--write-rate", "1MB/s", "--outages", log, "--retention", "1GB").Output;
        MessageAssert.Names(output, "Only 992 MB is needed to avoid a rebuild after 990 of the 1,000 outages in log.csv.\n");
        Assert.Contains("\nFor all 1,000 outages, you need 1.01 GB.\n", output, StringComparison.Ordinal);
    }

    /// <summary>The saved config is complete, and its sweep gets through.</summary>
    [Fact]
    public void The_saved_config_can_be_swept()
    {
        using var folder = new TemporaryFolder();
        string log = Log(folder, [20, 30, 40, 600]);
        string config = folder["my.json"];
        Assert.Equal(ExitCode.Done, TestCli.Run("size", "--write-rate", "1MB/s", "--outages", log, "--save", config).ExitCode);
        Assert.Equal(1, SizingStudyTests.CaughtUp(ConfigReader.Load(config), 1000));
    }

    /// <summary>V2.1 copies the volume after a long outage. The advice is for the others, and so is the saved config.</summary>
    [Fact]
    public void If_no_size_covers_all_outages_the_size_is_for_the_rest()
    {
        using var folder = new TemporaryFolder();
        string config = folder["my.json"];
        var (exitCode, output, _) = TestCli.Run("size", "--write-rate", "5MB/s", "--outages", Log(folder, [20, 50, 6000]), "--protocol",
            "v2_1", "--save", config, "--per-month", "3");
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.StartsWith(
            """
            Keep 244 MiB of WAL to avoid a rebuild after 2 of the 3 outages in log.csv.
            The log has 3 outages: the median lasts 50 s, and the longest 1.66 h.
            The catch-up takes up to 13.7 s.
            More WAL does not help V2.1. After an outage of more than 260 s it rebuilds, because it expects that to be faster.
            At 3 outages a month, expect 1 rebuild a month.
            """,
            output.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Contains("\"retention_bytes\": \"244MiB\"", File.ReadAllText(config), StringComparison.Ordinal);
    }

    /// <summary>The fitted distributions may guess outages that V2.1 answers with a copy.</summary>
    [Fact]
    public void An_extrapolated_outage_may_be_too_long_for_any_size()
    {
        using var folder = new TemporaryFolder();
        string output = TestCli.Run("size", "--write-rate", "5MB/s", "--outages",
            Log(folder, Enumerable.Range(1, 25).Select(index => index * index / 3)), "--protocol", "v2_1").Output;
        Assert.Matches(@"Extrapolating from this log, you need at least [\d.]+ \w+ for 99 % of future outages\.", output);
    }

    /// <summary>10 MB/s × (35 min + 5 s) × 1.1 is 22096MB. Both fitted distributions put 99 % beyond 30 days.</summary>
    [Fact]
    public void A_log_with_a_few_very_long_outages_says_what_they_cost()
    {
        using var folder = new TemporaryFolder();
        int[] minutes = [3, 4, 4, 5, 6, 7, 7, 8, 9, 9, 10, 11, 11, 12, 13, 15, 21, 35, 1900, 14_000, 27_000];
        MessageAssert.InOrder(
            TestCli.Run("size", "--system", "postgres", "--write-rate", "10MB/s", "--outages", Log(folder, minutes.Select(one => 60 * one)))
                .Output,
            "room for 16.3 TiB",
            "Without the 3 longest outages, 22096MB is enough.",
            "Extrapolating from this log, you need 28749904MB to 49716160MB for 99 % of future outages.");
        MessageAssert.Names(
            TestCli.Run("size", "--system", "postgres", "--write-rate", "30MB/s", "--outages", folder["log.csv"]).Output,
            "Extrapolating from this log, no size covers 99 % of future outages.");
    }

    /// <summary>V2 has no more rounds for a long outage. Copying is not faster then, and more rounds would help.</summary>
    [Fact]
    public void The_reason_for_a_rebuild_is_the_one_for_the_outage_asked_about()
    {
        string answer = Answer("--write-rate", "20MB/s", "--outage", "1h", "--catchup-rate", "20.8MB/s");
        Assert.StartsWith(
            "More WAL does not help V2. After an outage of more than 288 s it rebuilds, "
                + "because the catch-up needs more rounds than max_rounds allows.\nRaise max_rounds from 256 to ",
            answer,
            StringComparison.Ordinal);
    }

    /// <summary>Monitors log an outage of less than a second as 0 s.</summary>
    [Fact]
    public void Outages_of_zero_length_are_sized_but_left_out_of_the_saved_sweep()
    {
        using var folder = new TemporaryFolder();
        string config = folder["my.json"];
        Assert.Equal(ExitCode.Done, TestCli.Run("size", "--write-rate", "1MB/s", "--outages", Log(folder, [0, 0])).ExitCode);
        Assert.Equal(
            ExitCode.Done, TestCli.Run("size", "--write-rate", "1MB/s", "--outages", Log(folder, [0, 20]), "--save", config).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("plan", config).ExitCode);
    }

    /// <summary>The WAL since the last checkpoint is always there, even if less than that is to be kept.</summary>
    [Fact]
    public void A_tiny_retention_lasts_as_long_as_the_checkpoint_window() =>
        Assert.Contains("today's 1 MiB is enough", Answer("--write-rate", "10kB/s", "--outage", "10s", "--retention", "1MiB"),
            StringComparison.Ordinal);

    [Theory]
    [InlineData("--outage: must lie between 1 µs and 30 d", "--write-rate", "1MB/s", "--outage", "400d")]
    [InlineData("Give the write rate and an outage, a log of outages, or a config.")]
    [InlineData("Add the rate at which the log grows", "--outage", "40s")]
    [InlineData("--outage or --outages, not both", "--write-rate", "1MB/s", "--outage", "40s", "--outages", "x.csv")]
    [InlineData("Give a config, or the write rate and the outages, not both.", "configs/regions.json", "--outage", "40s")]
    [InlineData("--write-rate: expected entries per second such as", "--write-rate", "fast", "--outage", "40s")]
    [InlineData("--write-rate: must lie between 0.001/s and", "--write-rate", "1B/s", "--outage", "40s")]
    [InlineData(
        "--write-rate: must lie between 0.001/s and 10M/s, found 122.0703125M/s entries of 4KiB; change their size with --entry-size",
        "--write-rate", "500GB/s", "--outage", "40s")]
    [InlineData("--per-month has no effect on a single outage.", "--write-rate", "1MB/s", "--outage", "40s", "--per-month", "8")]
    [InlineData("--per-month: expected a number of outages", "--write-rate", "1MB/s", "--outages", "log.csv", "--per-month", "Infinity")]
    [InlineData("--protocol has no effect with a config", "configs/regions.json", "--protocol", "v2")]
    [InlineData("--target: expected a share such as 99%", "--write-rate", "1MB/s", "--outage", "40s", "--target", "100%")]
    [InlineData("--protocol: expected one of v1, v1_5, v2", "--write-rate", "1MB/s", "--outage", "40s", "--protocol", "v3")]
    public void Invalid_or_conflicting_options_are_refused(string expected, params string[] arguments)
    {
        var (exitCode, output, errors) = TestCli.Run(["size", .. arguments]);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    /// <summary>The docs write V2.1, and configs v2_1.</summary>
    [Fact]
    public void A_version_can_be_named_by_its_label() =>
        Assert.Equal(Answer("--write-rate", "1MB/s", "--outage", "1h", "--protocol", "v2_1"),
            Answer("--write-rate", "1MB/s", "--outage", "1h", "--protocol", "V2.1"));

    /// <summary>A config that somebody has worked on, or the log itself, is not overwritten.</summary>
    [Fact]
    public void Saving_never_replaces_a_file()
    {
        using var folder = new TemporaryFolder();
        string log = Log(folder, [20]);
        string before = File.ReadAllText(log);
        var (exitCode, output, errors) = TestCli.Run("size", "--write-rate", "1MB/s", "--outages", log, "--save", log);
        Assert.Equal((ExitCode.Usage, "", before), (exitCode, output, File.ReadAllText(log)));
        Assert.Contains("exists already", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_is_made_for_the_saved_config()
    {
        using var folder = new TemporaryFolder();
        string config = Path.Combine(folder["new"], "my.json");
        Assert.Equal(ExitCode.Done, TestCli.Run("size", "--write-rate", "1MB/s", "--outage", "40s", "--save", config).ExitCode);
        Assert.True(File.Exists(config));
    }

    /// <summary>The slide's folder is a file: that is said, without a stack trace.</summary>
    [Fact]
    public void A_folder_that_cannot_be_made_is_named()
    {
        using var folder = new TemporaryFolder();
        string log = Log(folder, [20, 30]);
        var (exitCode, _, errors) = TestCli.Run("size", "--write-rate", "1MB/s", "--outages", log, "--out", log);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.DoesNotContain("internal error", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_log_in_place_of_a_config_is_recognized()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, _, errors) = TestCli.Run("size", Log(folder, [20]));
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains("Give it with --outages", errors, StringComparison.Ordinal);
    }

    private static void AssertAnswer(string expected, params string[] arguments) =>
        Assert.Equal(expected.ReplaceLineEndings("\n") + "\n", Answer(arguments));

    private static string Answer(params string[] arguments)
    {
        var (exitCode, output, errors) = TestCli.Run(["size", .. arguments]);
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        return output;
    }

    private static string Log(TemporaryFolder folder, IEnumerable<int> outagesS)
    {
        File.WriteAllText(folder["log.csv"], $"duration_s\n{string.Join('\n', outagesS)}\n");
        return folder["log.csv"];
    }
}
