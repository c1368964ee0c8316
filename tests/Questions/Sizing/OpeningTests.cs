using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>An answer of <c>size</c> opens with what decides it, so that someone who reads only two lines does no harm.</summary>
public sealed class OpeningTests
{
    private const string _slowReplay = "--write-rate 1MB/s --catchup-rate 2MB/s --outage 2h --volume 3GB --rebuild-rate 300MB/s";
    private const string _fewRounds = "--write-rate 10MB/s --catchup-rate 10.4MB/s --outage 8h";
    private const string _v2Copy = "--write-rate 2MB/s --outage 5min --volume 360GB --rebuild-rate 90GB/h";
    private const string _heldCopy = $"--protocol v2_1 {_v2Copy}";
    private const string _longCopy = $"--protocol v1_5 {_v2Copy}";

    [Theory]
    [InlineData($"{_slowReplay} --retention 500MB", "copy_is_faster", "instead of 2 h.", "So keep the retention as it is.")]
    [InlineData($"{_slowReplay} --retention 9GB", "copy_is_faster", "instead of 2 h.", "To get the rebuild, lower the retention to ")]
    [InlineData($"{_slowReplay} --retention 5MB", "copy_is_faster", "instead of 2 h.", "So raise the retention only to ")]
    [InlineData($"{_slowReplay} --disk 1GB", "copy_is_faster", "instead of 2 h.", "So keep only ")]
    [InlineData($"{_fewRounds} --volume 400GB --rebuild-rate 200MB/s", "copy_is_faster", "instead of 8.35 d.", "So keep only ")]
    [InlineData(_fewRounds, "no_size_helps", "More WAL does not help", "Raise max_rounds")]
    [InlineData($"{_longCopy} --retention 3h", "copy_needs_more", "4.01 h of WAL, which is more than today's 3 h", "today's 3 h is")]
    [InlineData($"{_longCopy} --retention 1min", "copy_needs_more", "more than the outage needs.", "Also set retention_time")]
    [InlineData($"{_longCopy} --retention 5h", "enough", "Keep the retention as it is", "The catch-up takes")]
    [InlineData($"{_longCopy} --retention 40GB --disk 35GB", "fills_disk", "Lower the retention to 28.9 GB", "The catch-up takes")]
    [InlineData($"{_longCopy} --retention 3h --disk 10GB", "fills_disk", "Lower the retention", "That does not fit in the 10 GB")]
    [InlineData($"{_v2Copy} --retention 1GB", "enough", "Keep the retention as it is", "The catch-up takes")]
    [InlineData($"{_heldCopy} --retention 1GB", "copy_needs_more", "A rebuild needs 31.7 GB on the WAL device", "today's 1 GB is enough")]
    [InlineData($"{_heldCopy} --disk 10GB", "copy_needs_more", "That does not fit in the 10 GB", "For the outage alone, 603 MB of WAL")]
    [InlineData($"{_v2Copy} --protocol v2_2",
        "copy_needs_more", "A rebuild needs 29.6 GiB on the WAL device (26.9 GiB", "alone, a WAL device of")]
    [InlineData($"{_longCopy} --retention 10GB", "copy_needs_more", "The WAL device must be larger still.", "today's 10 GB is enough")]
    [InlineData($"{_heldCopy} --disk 50GB", "outage_needs_more", "Keep 603 MB", "The catch-up takes")]
    [InlineData("--write-rate 1MB/s --outage 2h --disk 1GB", "does_not_fit",
        "Add at least 6.21 GB to the 1 GB of free space. You need 7.21 GB", "The catch-up takes")]
    [InlineData("--write-rate 1MB/s --catchup-rate 2MB/s --outage 2h", "outage_needs_more", "Keep 6.71 GiB", "The catch-up takes")]
    [InlineData("--system postgres --write-rate 9MB/s --outage 1min --retention wal_keep_size=1GB --volume 2TB",
        "copy_needs_more", "which is more than today's 1GB.", "For the outage alone, today's 1GB is enough.")]
    public void The_first_finding_that_applies_opens_the_answer(string options, string finding, string first, string second)
    {
        var lines = Lines(options);

        Assert.Contains(first, lines[0], StringComparison.Ordinal);
        Assert.Contains(second, lines[1], StringComparison.Ordinal);
        Assert.Equal(finding, (string?)JsonOf(options)["finding"]);
    }

    [Theory]
    [InlineData("--write-rate 100GB/h --catchup-rate 25MB/s --outage 2h", "replays 90 GB/h while 100 GB/h", "writes of 100 GB/h")]
    [InlineData("--write-rate 12.345MiB/s --outage 1s --rebuild-rate 100GB/h", "steady writes of 12.345 MiB/s", "at 100 GB/h.")]
    [InlineData("--write-rate 1MB/s --catchup-rate 2MB/s --outage 90min", "takes 1.5 h.", "reservation_ttl to 1.52h")]
    [InlineData("--protocol v2_1 --write-rate 1MB/s --retention 1h --volume 240GB --rebuild-rate 120GB/h", "needs 2 h of WAL")]
    [InlineData("--write-rate 1MB/s --outage 1min --volume 240GB", "Keep 58.3 MiB", "need 1.18 GiB on")]
    public void Each_quantity_has_one_unit_and_rates_are_repeated_as_typed(string options, params string[] facts) =>
        Assert.All(facts, fact => Assert.Contains(fact, Answer(options), StringComparison.Ordinal));

    /// <summary>The reader sets each value that the first two lines advise. Sweeps then compare that cluster with today's.</summary>
    [Theory]
    [InlineData("v2", "4MB/s", "20MB/s", "3min", "500GB", "200MB/s", "100MB")]
    [InlineData("v2", "4MB/s", "20MB/s", "3min", "500GB", "200MB/s", "2GB")]
    [InlineData("v2", "300kB/s", "450kB/s", "4h", "5GB", "150MB/s", "200MB")]
    [InlineData("v2", "300kB/s", "450kB/s", "4h", "5GB", "150MB/s", "5MB")]
    [InlineData("v2", "30MB/s", "25MB/s", "20min", "80GB", "400MB/s", "1GB")]
    [InlineData("v2", "10MB/s", "11MB/s", "8min", "50GB", "100MB/s", "1GB")]
    [NightlyData("v2", "50MB/s", "200MB/s", "1d", "1TB", "500MB/s", "8GB")]
    [InlineData("v1_5", "2MB/s", "10MB/s", "2min", "400GB", "50MB/s", "1GB")]
    [InlineData("v1_5", "2MB/s", "10MB/s", "40min", "400GB", "50MB/s", "1GB")]
    [InlineData("v1_5", "2MB/s", "10MB/s", "40min", "360GB", "25MB/s", "10GB")]
    [NightlyData("v2", "10MB/s", "15MB/s", "8h", "400GB", "200MB/s", "1GB")]
    [InlineData("v2", "10MB/s", "15MB/s", "2h", "20GB", "200MB/s", "100GB")]
    [NightlyData("v1_5", "1MB/s", "1.3MB/s", "6h", "20GB", "100MB/s", "50MB")]
    [Heavy]
    [Sampled]
    public void Following_the_first_two_lines_recovers_every_replica_and_is_no_slower(
        string protocol, string writes, string replay, string outage, string volume, string copyRate, string retention)
    {
        var cluster = $"--write-rate {writes} --catchup-rate {replay} --volume {volume} --rebuild-rate {copyRate} --retention {retention}";
        var opening = string.Join(' ', Lines($"--protocol {protocol} --outage {outage} {cluster}").Take(2));
        var today = new JsonObject
        {
            ["replicas"] = 1,
            ["write_rate"] = writes,
            ["catchup_rate"] = replay,
            ["volume_bytes"] = volume,
            ["rebuild_rate"] = copyRate,
            ["retention_bytes"] = retention,
            ["rebuild_tail"] = protocol == "v2" ? "auto" : "rolling",
        };

        var (before, after) = (Sweep(protocol, outage, today), Sweep(protocol, outage, Followed(opening, today)));

        Assert.True(after.Recovered == 1, $"{after.Recovered} recover after: {opening}");
        Assert.True(before.Recovered < 1 || after.MeanS <= 1.1 * before.MeanS, $"{before} becomes {after} after: {opening}");
    }

    private static JsonObject Followed(string opening, JsonObject today)
    {
        const string Size = @"([\d.]+ ?[kMGT]i?B)";
        (string Key, string Pattern)[] settings =
        [
            ("retention_bytes", $"(?:retention from .*? to|retention (?:only )?to|A rebuild needs|keep only|alone,|Then) {Size}(?! on)"),
            ("wal_capacity_bytes", $"(?:wal_capacity_bytes to|device must hold|A rebuild needs) {Size}(?! of WAL)"),
            ("catchup_rate", @"(?:has to reach|A replay of) ([\d.]+ \w+/s)"), ("max_rounds", @"max_rounds from \d+ to (\d+)"),
            ("reservation_ttl", @"reservation_ttl to (\S+)"), ("retention_time", @"retention_time to (\S+)"),
        ];
        var followed = today.DeepClone().AsObject();
        foreach (var (key, pattern) in settings.Where(setting => Regex.IsMatch(opening, setting.Pattern)))
        {
            followed[key] = Regex.Match(opening, pattern).Groups[1].Value.Replace(" ", "", StringComparison.Ordinal);
        }

        return followed;
    }

    private static (double Recovered, double MeanS) Sweep(string protocol, string outage, JsonObject parameters)
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Write(folder, $$"""
            { "name": "asked", "count": 50, "protocols": ["{{protocol}}"], "durability": "best_effort",
              "parameters": {{parameters}}, "weather": { "outage": "{{outage}}" } }
            """);
        TestCli.Expect(ExitCode.Done, "run", config, "--no-report", "--out", folder["results"]);
        var rows = StoredRows.Of(folder["results"]);
        var timesS = rows.Where(row => row["ended"] == "completed").Select(row => row.Number("recovery_s")).ToList();
        return ((double)timesS.Count / rows.Count, timesS.DefaultIfEmpty().Average());
    }
}
