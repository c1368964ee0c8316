using System.Text.Json.Nodes;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;
using SizeFiles = WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>PostgreSQL's two settings: the outage decides wal_keep_size, and the disk decides max_slot_wal_keep_size.</summary>
public sealed class FloorAndCeilingTests
{
    private const string _floor = "wal_keep_size", _ceiling = "max_slot_wal_keep_size";

    /// <summary>1 MiB/s × (3,600 s + 5 s) × 1.1 is 3968MB in whole segments.</summary>
    private const string _server = "--system postgres --write-rate 1MiB/s --outage 1h";

    /// <summary>A ceiling takes three quarters of the free space, after 1GB for max_wal_size.</summary>
    [Theory]
    [InlineData($"{_floor}=80GB --disk 2GiB", "keep", true)]
    [InlineData($"{_floor}=3GB --disk 2GiB", "raise", true, $"{_floor} = 3968MB")]
    [InlineData($"{_floor}=1GB --disk 2GiB", "no_size", false)]
    [InlineData($"{_ceiling}=80GB --disk 41GiB", "lower", true, $"{_ceiling} = 30720MB")]
    [InlineData($"{_ceiling}=1GB --disk 41GiB", "raise", true, $"{_ceiling} = 30720MB")]
    [InlineData($"{_ceiling}=8GB --disk 41GiB", "keep", true)]
    [InlineData($"{_ceiling}=1GB", "raise", null, $"{_ceiling} = 3968MB")]
    [InlineData("-1", "keep", null)]
    [InlineData("-1 --disk 5GiB", "lower", true, $"{_ceiling} = 3968MB")]
    [InlineData("-1 --disk 3GiB", "lower", false, $"{_ceiling} = 1536MB")]
    [InlineData("-1 --disk 1.5GiB", "no_size", false)]
    [InlineData($"{_floor}=8GB --retention {_ceiling}=-1 --disk 5GiB", "lower", true, $"{_ceiling} = 11264MB")]
    [InlineData($"{_floor}=0 --retention {_ceiling}=-1 --disk 41GiB", "raise", true, $"{_floor} = 3968MB", $"{_ceiling} = 30720MB")]
    public void A_known_setting_gets_one_answer(string retention, string action, bool? fits, params string[] lines)
    {
        var json = JsonOf($"{_server} --retention {retention}");

        Assert.Equal((action, fits), ((string?)json["action"], (bool?)json["disk"]?["fits"]));
        Assert.Equal(lines, LinesOf(json));
        Assert.Equal(lines, Lines($"{_server} --retention {retention}").Where(line => line.Contains(" = ", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_value_without_a_name_gets_both_answers_and_their_conditions() => Assert.Collection(
        Lines($"{_server} --retention 80GB --disk 41GiB").Take(3),
        line => Assert.StartsWith($"If 80GB is your {_floor}, keep it.", line, StringComparison.Ordinal),
        line => Assert.StartsWith($"If 80GB is your {_ceiling}, lower it to 30720MB", line, StringComparison.Ordinal),
        line => Assert.Equal($"{_ceiling} = 30720MB", line));

    [Theory]
    [InlineData($"{_floor}=0", "Check that pg_wal has room for 4.88 GiB: wal_keep_size plus a max_wal_size of 1GB")]
    [InlineData("-1", "add --disk to get a limit")]
    [InlineData($"{_floor}=0 --retention {_ceiling}=8GB", $"So {_floor} matters only for a standby without a slot")]
    [InlineData($"{_floor}=0 --disk 7936MiB", "permanently takes 50 % of that space")]
    [InlineData($"{_floor}=8GB --disk 100MB", "An unlimited slot, the default, fills the 100 MB of free space")]
    public void The_answer_names_the_cost_and_the_risk(string retention, string expected) =>
        Assert.Contains(expected, Answer($"{_server} --retention {retention}"), StringComparison.Ordinal);

    /// <summary>Three quarters of what is left of 20 GB after 1GB for max_wal_size.</summary>
    [Fact]
    public void An_unlimited_slot_needs_no_outage_to_get_a_limit()
    {
        const string Options = "--system postgres --write-rate 10GB/day --disk 20GB";

        Assert.Equal(Answer(Options), Answer($"{Options} --retention {_ceiling}=-1"));
        MessageAssert.InOrder(Lines(Options)[0], $"{_ceiling} to 13552MB", "fills the 20 GB of free space in 2 d");
    }

    [Fact]
    public void A_limit_that_fills_the_disk_is_not_said_to_cover_an_outage() => Assert.DoesNotContain(
        "covers", Answer($"--system postgres --write-rate 10GB/day --disk 20GB --retention {_ceiling}=50GB"), StringComparison.Ordinal);

    [Fact]
    [Sampled]
    public void Each_case_is_the_answer_for_that_name_and_no_line_fills_the_disk()
    {
        var random = new Random(86);
        var actions = new HashSet<string>();
        for (int index = 0; index < TestSample.Size(small: 30, full: 150); index++)
        {
            var (todayMb, freeMb) = (16 << random.Next(12), random.Next(500, 12_000));
            JsonNode Ask(string name) => JsonOf($"{_server} --disk {freeMb}MiB --retention {name}{todayMb}");
            var bare = Ask("");
            foreach (var name in (string[])[_floor, _ceiling])
            {
                var named = Ask($"{name}=");
                var roomMb = freeMb - 1024 + (name == _floor ? todayMb : 0);
                actions.Add($"{name} {named["action"]}");

                Assert.Equal(LinesOf(named), LinesOf(bare["cases"]?[name] ?? bare));
                Assert.All(
                    [.. LinesOf(named), .. LinesOf(bare)],
                    line => Assert.InRange(int.Parse(line.Split(' ')[^1][..^2], CultureInfo.InvariantCulture), 1024, roomMb));
            }

            Assert.Equal(LinesOf(bare).Length > 0, (string?)bare["action"] is "raise" or "lower");
        }

        Assert.DoesNotContain($"{_floor} lower", actions);
        if (TestSample.IsFull)
        {
            Assert.Equal(7, actions.Count);
        }
    }

    /// <summary>An hour and the time to reconnect span 13 forced switches of 16 MiB. With the headroom, that makes 15.</summary>
    [Fact]
    [Heavy]
    public void Recorded_positions_do_not_take_a_forced_switch_for_the_rate()
    {
        using var files = new SizeFiles();
        var positions =
            SizeFiles.Table("time,lsn", 4200, at => $"{1_790_000_000 + at}.25,0/{((1 + (at / 300)) << 24) + (at % 300 * 80):X}");

        SizeFiles.AssertGives(240 << 20, files.Writes(positions, "--system postgres --outage 1h"));
    }

    [Fact]
    public void A_history_that_is_too_short_offers_its_mean_rate()
    {
        using var files = new SizeFiles();
        var positions = SizeFiles.Table("time,lsn", 100, at => $"{1_790_000_000 + at},0/{(1 + at) << 20:X}");

        SizeFiles.AssertGivesOrOffers(3968L << 20, files.Writes(positions, "--system postgres --outage 1h --target 90%"));
    }

    private static string[] LinesOf(JsonNode answer) => [.. answer["lines"]!.AsArray().Select(line => (string)line!)];
}
