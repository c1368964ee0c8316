using System.Text.RegularExpressions;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Reads the answers for random clusters as an operator would, and checks what pasting their lines would do.</summary>
public sealed partial class HarmlessAdviceTests
{
    private const double _mebibyte = 1 << 20, _gibibyte = 1 << 30;

    /// <summary>The highest default of each setting, by the servers' manuals. That of wal_keep_size is Patroni's.</summary>
    private static readonly Dictionary<string, double> _defaults = new()
    {
        ["postgres wal_keep_size"] = 128 * _mebibyte,
        ["redis repl-backlog-size"] = _mebibyte,
        ["valkey repl-backlog-size"] = 10 * _mebibyte,
        ["galera gcache.size"] = 128 * _mebibyte,
    };

    [Fact]
    [Sampled]
    public void No_line_lowers_a_setting_or_fills_the_disk_against_the_advice()
    {
        var random = new Random(75);
        long Between(double least, double most) => (long)(least * Math.Pow(most / least, random.NextDouble()));
        var actions = new List<string>();
        for (int index = 0; index < TestSample.Size(small: 120, full: 600); index++)
        {
            string system = ((string[])["postgres", "postgres", "redis", "valkey", "galera"])[random.Next(5)];
            long? today = random.Next(3) == 0 ? null : Between(1, 1e6) << 20;
            long? disk = system is "redis" or "valkey" || random.Next(3) == 0 ? null : Between(5e7, 1e12);
            actions.Add(Check(new(system, Between(1e3, 1e8), Between(5, 2e5), today, disk, HasCopy: random.Next(5) == 0)));
        }

        if (TestSample.IsFull)
        {
            var frequent = actions.CountBy(action => action).Where(action => action.Value >= 10).Select(action => action.Key);
            Assert.Equal(["keep", "no_size", "raise"], frequent.Order());
        }
    }

    private static string Check(Cluster cluster)
    {
        var (answer, json) = (Answer(cluster.Options), JsonOf(cluster.Options));
        var story = $"size {cluster.Options}\n{answer}";
        string advice = answer.Split('\n')[(string?)json["finding"] == "copy_is_faster" ? 1 : 0];
        string action = advice.Split(' ')[0] switch { "Add" or "More" => "no_size", var verb => verb.ToLowerInvariant() };
        Assert.True(action == (string?)json["action"] && answer.Split('\n').All(line => line.Length < 300), story);

        // Every value that could be pasted counts, also in a command for Patroni.
        var sizes = SizeLine().Matches(answer).Select(line => (Name: line.Groups["name"].Value, Bytes: BytesOf(line))).ToList();
        Assert.True(sizes.Count > 0 == (action == "raise"), story);
        foreach (var (name, bytes) in sizes)
        {
            Assert.True(bytes >= (cluster.Today ?? _defaults[$"{cluster.System} {name}"]), story);
            Assert.True(bytes >= (double)cluster.Rate * cluster.OutageS && cluster.Fits(bytes), story);
        }

        Assert.True(action != "keep" || (cluster.Today ?? 128 * _mebibyte) >= (double)cluster.Rate * cluster.OutageS, story);
        return action;
    }

    private static double BytesOf(Match line) => double.Parse(line.Groups["number"].Value, CultureInfo.InvariantCulture)
        * (line.Groups["unit"].Value is "k" or "K" ? 1024 : _mebibyte);

    [GeneratedRegex(@"(?<name>\w*wal_keep_size|repl-backlog-size|gcache\.size)( = |=| )(?<number>[0-9]+)(?<unit>[kKmM])")]
    private static partial Regex SizeLine();

    private sealed record Cluster(string System, long Rate, long OutageS, long? Today, long? Disk, bool HasCopy)
    {
        public string Options => $"--system {System} --write-rate {Rate}B/s --outage {OutageS}s{(HasCopy ? " --volume 300GB" : "")}"
            + (Today is null ? "" : $" --retention {(System == "postgres" ? "wal_keep_size=" : "")}{Today >> 20}MiB")
            + (Disk is null ? "" : $" --disk {Disk}B");

        /// <summary>PostgreSQL needs room for max_wal_size too. Today's size is on the disk already.</summary>
        public bool Fits(double bytes) => !(bytes - (Today ?? 0) + (System == "postgres" ? _gibibyte : 0) > Disk);
    }
}
