using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>What a copy of a real server takes.</summary>
public sealed class SystemCopyTests
{
    [Theory]
    [InlineData("postgres")]
    [InlineData("postgres --retention max_slot_wal_keep_size=1GB")]
    [InlineData("postgres --retention max_slot_wal_keep_size=-1")]
    [InlineData("postgres --retention max_slot_wal_keep_size=1TB")]
    [InlineData("postgres --retention wal_keep_size=1TB")]
    [InlineData("galera --retention 1T")]
    [InlineData("redis")]
    [InlineData("galera")]
    public void A_faster_copy_comes_first(string system)
    {
        var options = $"--system {system} --write-rate 4MB/s --catchup-rate 6MB/s --outage 2h --rebuild-rate 100MB/s --volume";
        Assert.StartsWith("A rebuild at 100 MB/s is faster than a", Answer(options, "3GB"), StringComparison.Ordinal);
        Assert.DoesNotContain("is faster", Answer(options, "1TB"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("replica 300mb 100mb 30", "replica 954mb 0 0")]
    [InlineData("replica 4gb 100mb 30", "replica 4096mb 0 0")]
    [InlineData("replica 0 100mb 30", "replica 0 0 0")]
    [InlineData("replica 2gb 1gb 30", "within your client-output-buffer-limit")]
    [InlineData("normal 0 0 0 slave 0 0 0 pubsub 33554432 8388608 60", "within your client-output-buffer-limit")]
    public void The_buffer_limit_of_today_replaces_the_default(string limit, string expected)
    {
        const string Options = "--system redis --write-rate 5MB/s --outage 5s --volume 10GB --rebuild-rate 100MB/s --retention 50mb";
        var answer = Answer(Options, "--retention", $"client-output-buffer-limit {limit}");
        Assert.Contains(expected, answer, StringComparison.Ordinal);
        Assert.DoesNotContain("default", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_the_three_buffer_limits_in_a_config_that_of_replicas_counts()
    {
        const string Options = "--system redis --write-rate 5MB/s --outage 5s --volume 10GB --rebuild-rate 100MB/s --retention 50mb";
        string[] classes = ["normal 0 0 0", "replica 300mb 100mb 30", "pubsub 32mb 8mb 60"];
        var answer = Answer(Options, [.. classes.SelectMany(limit => new[] { "--retention", $"client-output-buffer-limit {limit}" })]);
        MessageAssert.InOrder(answer, "replica 954mb 0 0", "(300mb 100mb 30) is too low");
    }

    [Theory]
    [InlineData("5000", true)]
    [InlineData("86400", false)]
    [InlineData("0", false)]
    public void The_backlog_ttl_of_today_replaces_the_default(string seconds, bool isTooLow)
    {
        var answer = Answer("--system redis --write-rate 1kB/s --outage 2h --retention", $"repl-backlog-ttl {seconds}");
        Assert.Equal(isTooLow, answer.Contains("repl-backlog-ttl", StringComparison.Ordinal));
        Assert.Equal(isTooLow, answer.Contains($"Your repl-backlog-ttl ({seconds}) is too low", StringComparison.Ordinal));
    }

    [Fact]
    public void A_faster_copy_follows_a_limit_that_fills_the_disk()
    {
        const string Options = "--system postgres --write-rate 4MB/s --catchup-rate 6MB/s --outage 2h --volume 3GB --disk 90GB";
        var answer = Answer(Options, "--retention", "-1");
        Assert.StartsWith("Lower max_slot_wal_keep_size", answer, StringComparison.Ordinal);
        MessageAssert.Names(answer, "is faster");
    }

    [Fact]
    public void A_faster_copy_promises_no_size_if_none_fits_the_disk()
    {
        var answer = Answer("--system postgres --write-rate 4MB/s --catchup-rate 6MB/s --outage 2h --volume 3GB --disk 10GB");
        MessageAssert.InOrder(answer, "is faster", "Add at least");
        Assert.DoesNotContain("the size below", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void An_incomplete_buffer_limit_is_refused() => Assert.Contains(
        "expected one line such as",
        Refusal("--system redis --write-rate 5MB/s --outage 5s --retention", "client-output-buffer-limit replica 1gb"),
        StringComparison.Ordinal);
}
