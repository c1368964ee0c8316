using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>PostgreSQL 18's limit on how long a slot may be unused.</summary>
public sealed class SlotTimeoutTests
{
    private const string _timeout = "idle_replication_slot_timeout";
    private const string _postgres = "--system postgres --write-rate 1MB/s";
    private const string _slot = $"{_postgres} --retention max_slot_wal_keep_size=100GB";

    [Fact]
    public void Advice_on_a_slot_names_the_timeout() => MessageAssert.InOrder(Answer($"{_slot} --outage 5h"), "Keep", _timeout, "off by");

    /// <summary>5 h and 5 s to reconnect, plus 10 %.</summary>
    [Theory]
    [InlineData("2h")]
    [InlineData("7200")]
    [InlineData("'120 min' # two hours")]
    public void An_outage_that_outlasts_the_timeout_needs_a_copy(string value)
    {
        var answer = Answer($"{_slot} --outage 5h --retention", $"{_timeout} = {value}");
        Assert.StartsWith($"Raise {_timeout}", answer, StringComparison.Ordinal);
        MessageAssert.InOrder(answer, "after 2 h", "an outage of 5 h ends in a rebuild", $"\n{_timeout} = 19806s\n");
        MessageAssert.InOrder(Answer($"{_slot} --outage 5h --json --retention", $"{_timeout}={value}"), "slot_times_out", "19806s");
    }

    [Theory]
    [InlineData("0")]
    [InlineData("7d")]
    public void A_timeout_that_is_off_or_long_is_not_mentioned(string value) =>
        Assert.DoesNotContain(_timeout, Answer($"{_slot} --outage 5h --retention {_timeout}={value}"), StringComparison.Ordinal);

    [Fact]
    public void The_timeout_limits_how_long_a_slot_lasts() =>
        MessageAssert.InOrder(Answer($"{_slot} --retention {_timeout}=2h"), "covers an outage of up to", "invalidates the slot after 2 h");

    [Fact]
    public void With_enough_WAL_kept_anyway_only_the_slot_is_lost()
    {
        var answer = Answer($"{_postgres} --outage 5h --retention wal_keep_size=100GB --retention {_timeout}=2h");
        MessageAssert.InOrder(answer, "Keep wal_keep_size", $"Your {_timeout} (2 h) is too low");
        Assert.DoesNotContain("ends in a rebuild", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void A_slot_that_times_out_does_not_make_the_kept_WAL_needless() => MessageAssert.Names(
        Answer($"{_slot} --outage 5h --retention wal_keep_size=1GB --retention {_timeout}=2h"), "also depend on wal_keep_size");

    [Theory]
    [InlineData("soon", "expected one line such as")]
    [InlineData("-1", "expected one line such as")]
    [InlineData("1h --retention wal_keep_segments=64", "no version of PostgreSQL has both")]
    public void A_wrong_timeout_is_refused(string value, string message) =>
        MessageAssert.Names(Refusal($"{_postgres} --outage 5h --retention {_timeout}={value}"), message);
}
