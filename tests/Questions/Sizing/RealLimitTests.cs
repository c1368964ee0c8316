using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Limits of real servers that the model alone would overlook.</summary>
public sealed class RealLimitTests
{
    [Theory]
    [InlineData("--protocol v1_5 --write-rate 4/s --catchup-rate 3/s")]
    [InlineData("--protocol v2 --write-rate 4/s --catchup-rate 4/s")]
    [InlineData("--protocol v2_recommended --write-rate 4/s --catchup-rate 3/s")]
    [InlineData("--system redis --write-rate 2kB/s --catchup-rate 1kB/s")]
    public void No_size_helps_a_slow_replay_even_if_the_backlog_is_tiny(string rates)
    {
        var options = $"{rates} --outage 5s --retention 1GB";
        Assert.Equal("no_size_helps", (string?)JsonOf(options)["finding"]);
        MessageAssert.Names(Lines(options)[0], "The replica replays", "never catches up");
    }

    [Theory]
    [InlineData("4kB/s", "No size or time helps")]
    [InlineData("1/s", "No size or time helps")]
    [InlineData("2/s", "oplogMinRetentionHours")]
    public void No_time_helps_a_slow_replay(string replay, string expected) =>
        MessageAssert.Names(Refusal($"--system mongodb --write-rate 5kB/s --catchup-rate {replay} --outage 5s"), expected);

    /// <summary>The outage needs a wal_keep_size of 688MB.</summary>
    [Theory]
    [InlineData("", "room for 1.68 GiB")]
    [InlineData(" --max-wal-size 4GB", "room for 4.68 GiB")]
    public void The_room_in_pg_wal_includes_max_wal_size(string option, string expected) =>
        MessageAssert.Names(Answer($"--system postgres --write-rate 10MB/s --outage 1min{option}"), expected);

    [Fact]
    public void The_answer_for_Redis_names_the_timeout_of_a_rebuild() =>
        MessageAssert.Names(Answer("--system redis --write-rate 1MB/s --outage 1min"), "repl-timeout");
}
