using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>The sentences of an answer agree with each other, with its lines to paste, and with its JSON.</summary>
public sealed class ConsistentAdviceTests
{
    private const string _floor = "wal_keep_size", _ceiling = "max_slot_wal_keep_size", _buffer = "client-output-buffer-limit replica";

    /// <summary>An outage of an hour needs 3968MB.</summary>
    private const string _postgres = "--system postgres --write-rate 1MiB/s";

    /// <summary>100 GB is written during this copy.</summary>
    private const string _longCopy = "--write-rate 5MB/s --volume 800GB --rebuild-rate 40MB/s";

    /// <summary>300 MB is written during this one.</summary>
    private const string _redisCopy = "--write-rate 3MB/s --volume 8GB --rebuild-rate 80MB/s";

    [Theory]
    [InlineData("1GB --outage 1h", $"{_floor}=3968MB --pg {_ceiling}=3968MB", $"leave out {_floor} if yours is higher")]
    [InlineData("-1 --outage 1h --disk 41GiB", $"{_floor}=3968MB --pg {_ceiling}=30720MB", "9.5 % of the free space permanently")]
    [InlineData("16MB --outage 30s", $"{_floor}=128MB --pg {_ceiling}=48MB", $"set {_floor} to at least 128MB")]
    [InlineData("1GB --outage 1h --disk 5GiB", $"{_floor}=3968MB --pg {_ceiling}=3968MB", "of the free space permanently")]
    [InlineData("-1 --outage 1h --disk 3GiB", $"{_ceiling}=1536MB", "Under Patroni, run this instead:")]
    [InlineData("-1 --outage 1h --disk 3GiB", $"{_ceiling}=1536MB", "the disk has too little room")]
    public void The_Patroni_command_covers_the_outage_without_a_slot_if_that_fits(string options, string settings, string caveat) =>
        MessageAssert.InOrder(
            Answer($"{_postgres} --retention {_ceiling}={options}"), "Patroni drops", caveat, $"patronictl edit-config --pg {settings}\n");

    [Fact]
    public void No_sentence_follows_the_Patroni_command_in_a_crowded_answer()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllLines(folder["outages.csv"], ["seconds", "60", "900", "3600"]);
        var options = $"{_postgres} --retention -1 --disk 3GiB --volume 1TB --per-month 2 --outages";

        Assert.Matches(@"patronictl edit-config( --pg \w+=\w+)+\n", Answer(options, folder["outages.csv"]));
    }

    /// <summary>2048 MiB ÷ 1.1 ÷ 1 MiB/s, less 5 s to reconnect.</summary>
    [Theory]
    [InlineData("10min", "A slot lasts 30.9 min. So")]
    [InlineData("1h", "A slot lasts only 30.9 min, so")]
    public void The_answer_says_how_long_a_slot_lasts_even_if_the_outage_is_longer(string outage, string expected) => Assert.Contains(
        expected, Answer($"{_postgres} --outage {outage} --retention {_floor}=64MB --retention {_ceiling}=2GB"), StringComparison.Ordinal);

    [Theory]
    [InlineData("--outage 2min --disk 105GB --protocol v2_1", false)]
    [InlineData("--outage 2min --disk 105GB --retention 5GB --protocol v2_1", false)]
    [InlineData("--outage 2min --disk 105GB --protocol v2_2", false)]
    [InlineData("--outage 2min --disk 90GB --protocol v1_5", false)]
    [InlineData("--disk 105GB --protocol v2_1", false)]
    [InlineData("--outage 2min --disk 110GB --protocol v2_1", true)]
    [InlineData("--outage 2min --disk 1GB", true)]
    public void The_disk_gets_one_verdict_that_includes_the_copy(string options, bool fits)
    {
        var verdicts = Regex.Matches(Answer($"{_longCopy} {options}"), "does not fit|fits").Select(match => match.Value).Distinct();

        Assert.Equal([fits ? "fits" : "does not fit"], verdicts);
        Assert.Equal(fits, (bool?)JsonOf($"{_longCopy} {options}")["disk"]!["fits"]);
    }

    [Theory]
    [InlineData("--protocol v2_1 --outage 2min --retention 5GB", "110 GB on the WAL device (100 GB plus 10 % headroom)")]
    [InlineData("--protocol v2_1 --disk 105GB", "(100 GB plus 10 % headroom) does not fit, so add at least 5 GB to")]
    [InlineData("--protocol v2_1 --outage 8h --disk 105GB", "(100 GB plus 10 % headroom) does not fit either.")]
    [InlineData("--protocol v2_1 --outage 2min --disk 115GB", "needs 100 GB of WAL. The WAL device must hold that, plus 10 % headroom,")]
    [InlineData("--outage 3d --catchup-rate 10MB/s --protocol v1_5", "for that, including 10 % headroom.")]
    public void The_headroom_of_a_copy_is_named(string options, string expected) =>
        Assert.Contains(expected, Answer($"{_longCopy} {options}"), StringComparison.Ordinal);

    [Theory]
    [InlineData("redis --outage 10s --retention 1gb", "0 0", false, "That fits in today's backlog.")]
    [InlineData("valkey --retention 1gb", "0 0", false, "That fits in today's backlog.")]
    [InlineData("redis --outage 5min", "0 0", false, "That fits in the advised backlog.")]
    [InlineData("redis --outage 10s --retention 400mb", "0 0", true, "is too low.")]
    [InlineData("redis --outage 10s --retention 1gb", "32mb 20", true, "is too low because of its soft limit.")]
    public void A_larger_backlog_lifts_only_the_hard_buffer_limit(string server, string soft, bool needsLine, string expected)
    {
        var (options, limit) = ($"{_redisCopy} --system {server} --retention", $"{_buffer} 128mb {soft}");
        var answer = Answer(options, limit);

        Assert.Contains(expected, answer, StringComparison.Ordinal);
        Assert.Equal(needsLine, answer.Contains("too low", StringComparison.Ordinal));
        Assert.Equal(needsLine, JsonOf(options, limit).ToJsonString().Contains(_buffer, StringComparison.Ordinal));
    }

    [Fact]
    public void A_soft_limit_must_go_even_if_the_hard_limit_is_high_enough() => MessageAssert.InOrder(
        Answer($"{_redisCopy} --system redis --outage 5min"),
        "because of its soft limit", "keep it as the first number", "That fits in the advised backlog. But the default");

    [Fact]
    public void The_buffer_limit_has_one_value_for_a_copy_and_for_the_longest_outage()
    {
        var answer = Answer($"{_redisCopy} --system redis --retention 3gb");
        var values = Regex.Matches(answer, @"\d+mb 0 0").Select(match => match.Value).Distinct();

        Assert.Equal(["6144mb 0 0"], values);
        Assert.StartsWith("Today's 3gb covers", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("redis --outage 2min", true)]
    [InlineData("valkey --outage 2min", false)]
    [InlineData("redis --outage 10s", false)]
    [InlineData("redis --outage 20min", false)]
    public void Older_Redis_is_mentioned_if_only_it_needs_a_higher_buffer_limit(string server, bool isMentioned) =>
        Assert.Equal(isMentioned, Answer($"--write-rate 3MB/s --system {server}").Contains("Older versions", StringComparison.Ordinal));
}
