using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Sizes from a history of writes, against sums over a sliding window.</summary>
public sealed class WriteHistoryTests : IDisposable
{
    private const long Epoch = 1_772_409_600;

    /// <summary>Two days by the hour: 500 kB/s, and 20 MB/s from 02:00 to 03:00. Six hours with that job write 81 GB.</summary>
    private static readonly long[] _nightly = [.. Enumerable.Range(0, 48).Select(hour => hour % 24 == 2 ? 20_000_000L : 500_000)];

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string, string> Forms => new()
    {
        { Table("\"Time\",\"WAL written\"", hour => _nightly[hour] > 1e6 ? "20 MB/s" : "500 kB/s"), "" },
        { Table("Zeit;WAL (MB/s)", hour => _nightly[hour] > 1e6 ? "20" : "0,5", ';'), "" },
        { Table("time,wal", hour => $"{8 * _nightly[hour] / 1000} kbit/s"), "" },
        { Table("Timestamp,VolumeWriteBytes", hour => $"{3600 * _nightly[hour]}"), "" },
        { Table("timestamp,value", hour => $"{3600 * _nightly[hour]}"), "--writes-are bytes" },
        { Table("timestamp,value", hour => $"{_nightly[hour] / 1000}"), "--writes-unit kB/s" },
        { Table("time,wal_megabytes_total", hour => $"{Total(hour) / 1_000_000}"), "" },
        { Table("Timestamp,Sum,Unit", hour => $"{_nightly[hour] / 1000},Kilobytes/Second"), "" },
        { Table("time,offset", hour => $"{(hour == 12 ? 0 : Total(hour))}"), "" },
        { Table("time|lsn", hour => $"{Total(hour) >> 32:X}/{Total(hour) & uint.MaxValue:X}", '|') + "\n(48 rows)", "" },
        {
            $$"""{"MetricDataResults":[{"Id":"m1","Timestamps":[{{Hours(hour => Epoch + (3600 * hour))}}],"""
                + $$"""  "Values":[{{Hours(hour => 3600 * _nightly[hour])}}],"StatusCode":"Complete"}]}""",
            "--writes-are bytes"
        },
        { Table("", hour => $"{Total(hour) >> 32:X}/{Total(hour) & uint.MaxValue:X}", '|'), "" },
        { Table("time,master_repl_offset", hour => $"{Total(hour) - (hour > 9 ? Total(9) : 0)}"), "" },
        { Prometheus(Series("\"instance\":\"a\"", hour => _nightly[hour])), "--writes-are rate" },
        { Prometheus(Series("\"__name__\":\"pg_wal_bytes_total\"", Total)), "" },
        {
            Prometheus($"{Series("\"instance\":\"b\"", _ => 7)},{Series("\"instance\":\"a\"", hour => _nightly[hour])}"),
            "--writes-where instance=a --writes-are rate"
        },
    };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Forms))]
    [Heavy]
    public void Every_format_of_a_history_gives_the_same_size(string text, string options) =>
        Assert.InRange(Bytes($"--outage 6h {options}".Trim(), "--writes", Write(text)), 81e9, 81.03e9);

    [Fact]
    [Heavy]
    public void The_answer_gives_the_share_of_outages_that_no_size_covers()
    {
        using var files = new Readers.SizeFiles();
        var log = files.Save(Readers.SizeFiles.Table("duration_s", 200, row => $"{(row == 0 ? 40_000_000 : 100)}"));
        var lines = Lines("--threads 1", "--outages", log, "--writes", Write(Table("time,wal (B/s)", _ => "500000")));
        MessageAssert.InOrder(string.Join('\n', lines), "after 99 % of the outages in data.csv.\n", "No size covers the worst 0.5 %.");
    }

    [Fact]
    public void The_answer_summarises_the_history_and_names_the_worst_start()
    {
        var path = Write(Table("time,wal (B/s)", hour => hour == 30 ? "20000000" : "500000"));
        var lines = Lines("--outage 1h --retention 10GB --out", _folder["slide"], "--writes", path);
        Assert.Equal("Raise the retention from 10 GB to 72.1 GB to avoid a rebuild after an outage of 1 h, whenever it starts.", lines[0]);
        Assert.EndsWith("The worst start is 2026-03-03 06:00:00.", lines[2], StringComparison.Ordinal);
        Assert.Equal("The history has writes of 907 kB/s on average, and 20 MB/s at the peak.", lines[1]);
        Assert.StartsWith("Today's 10 GB covers an outage of up to 498 s", lines[3], StringComparison.Ordinal);
        Assert.StartsWith(
            "Read \"wal (B/s)\" as rates: 2 d from 2026-03-02 00:00:00, with its peak for 1 h from 2026-03-03 06:00:00.",
            lines[5],
            StringComparison.Ordinal);
        Assert.True(new FileInfo(Path.Combine(_folder["slide"], "sizing.png")).Length > 10_000);
    }

    /// <summary>Most periods are idle, and their rows are left out, as CloudWatch does.</summary>
    [Theory]
    [NightlyData(1, 48, 1.0)]
    [InlineData(2, 48, 0.99)]
    [NightlyData(3, 12, 0.9)]
    [Sampled]
    public void Sizes_match_the_sums_over_a_sliding_window(int seed, int periods, double share)
    {
        var random = new Random(seed);
        long[] bytes =
            [1, .. Enumerable.Range(0, 4000).Select(_ => random.Next(3) > 0 ? 0 : (long)(1e7 * Math.Pow(100, random.NextDouble()))), 1];
        var rows = bytes.Index().Where(row => row.Item > 0).Select(row => $"{Epoch + (300 * row.Index)},{row.Item}");
        var path = Write(string.Join('\n', rows.Prepend("Timestamp,Sum")));
        var sums = Enumerable.Range(0, bytes.Length - periods + 1).Select(start => bytes.Skip(start).Take(periods).Sum()).Order().ToList();
        var options = $"--outage {5 * periods}min{(share < 1 ? FormattableString.Invariant($" --target {share}") : "")}";
        Assert.InRange(Bytes(options, "--writes", path) / sums[(int)Math.Ceiling(share * sums.Count) - 1], 0.98, 1.02);
        Assert.Equal(Answer($"{options} --threads 1 --writes", path), Answer($"{options} --threads 3 --writes", path));
    }

    /// <summary>In 4 of 47 hours, an outage of an hour meets the job. 5 % of all starts meet at least 41 % of it: 31 GB.</summary>
    [Fact]
    public void An_outage_may_start_between_two_samples() =>
        Assert.InRange(
            Bytes("--outage 1h --target 95% --writes", Write(Table("time,wal (B/s)", hour => $"{_nightly[hour]}"))), 30.3e9, 31.3e9);

    [Theory]
    [InlineData("time,wal\n@0,5 MB/s\n@1,5 MB/s\n@2,5 MB/s\n@3,5 MB/s\n@9,5 MB/s", "1h", "1 gap counts as idle: 50 % of the history.")]
    [InlineData("time,offset\n@0,50000000\n@1,90000000\n@2,100\n@3,40000000", "1h --writes-are counter", "The counter restarts once.")]
    [InlineData("time,lsn\n@0,1/0\n@1,2/0\n@9,3/0", "2h", "Samples are up to 8 h apart")]
    [Heavy]
    public void Gaps_counter_restarts_and_sparse_samples_are_named(string csv, string options, string expected)
    {
        var path = Write(Regex.Replace(csv, "@([0-9])", "2026-03-02 0$1:00"));
        var (exitCode, _, errors) = TestCli.Run(["size", "--writes", path, "--outage", .. options.Split(' ')]);
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    [Fact]
    public void The_saved_config_catches_up_even_when_a_burst_outruns_the_replay()
    {
        var path = Write(Table("time,wal (B/s)", hour => $"{_nightly[hour]}"));
        Lines("--system postgres --outage 10min --catchup-rate 5MB/s --writes", path, "--save", _folder["my.json"]);
        Assert.Equal(1, SizingStudyTests.CaughtUp(ConfigReader.Load(_folder["my.json"]), 1000));
    }

    /// <summary>Ten minutes of the job leave 12 GB. Its other 50 min add 30 GB, since only half of it can be replayed.</summary>
    [Fact]
    public void Writes_during_the_catch_up_add_to_the_size()
    {
        var path = Write(Table("time,wal (B/s)", hour => $"{_nightly[hour]}"));
        Assert.InRange(Bytes("--protocol v1_5 --outage 10min --catchup-rate 10MB/s --writes", path), 41.9e9, 42.1e9);
        Assert.InRange(Bytes("--protocol v1_5 --outage 10min --writes", path), 12e9, 12.03e9);
        Assert.Contains("More WAL does not help V2. After an outage of 10 min from 2026-03-0",
            Answer("--outage 10min --catchup-rate 10MB/s --writes", path), StringComparison.Ordinal);
    }

    /// <summary>Half the outages last 1 min. Of those of 6 h, about a fifth meet the nightly job.</summary>
    [Theory]
    [NightlyData("40%", 30e6, 31e6)]
    [InlineData("80%", 10.8e9, 10.9e9)]
    [InlineData("99%", 81e9, 81.1e9)]
    [Sampled]
    [Heavy]
    public void With_an_outage_log_both_the_length_and_the_start_vary(string target, double least, double most)
    {
        File.WriteAllText(_folder["log.csv"], "duration\n1min\n6h\n");
        var path = Write(Table("time,wal (B/s)", hour => $"{_nightly[hour]}"));
        Assert.InRange(Bytes($"--target {target} --outages", _folder["log.csv"], "--writes", path), least, most);
    }

    [Theory]
    [InlineData("time,value\n@0,5\n@1,0\n@2,7", "--outage 1h", "--writes-are rate --writes-unit MB/s")]
    [InlineData("time,rate\n@0,5\n@1,0", "--outage 1h", "--writes-unit B/s")]
    [InlineData("time,wal\n@0,5 MB/s\n@1,3 MB/s", "--outage 3h", "covers 2 h, which is too short for an outage of 3 h")]
    [InlineData("time,wal\n@0,5 MB/s\n@1,3 MB/s", "--outage 1h --writes-are counter", "has rates; remove --writes-are counter")]
    [InlineData("time,wal\n@0,5 Mb/s\n@1,3 Mb/s", "--outage 1h", "--writes-unit bit/s")]
    [InlineData("time,wal\n@0,0 B/s\n@1,0 B/s", "--outage 1h", "no writes found")]
    [InlineData("time,wal\n31-12 23:00:00,5 MB/s\n01-01 00:00:00,5 MB/s", "--outage 1h", "need their year")]
    [InlineData("time,wal\n@0,5 MB/s", "--outage 1h", "at least two samples")]
    [InlineData("time,output_kbps\n@0,5000\n@1,3000", "--outage 1h --writes-are rate", "--writes-unit kbit/s")]
    [InlineData("time,rate(wal_bytes[5m]) / 1024\n@0,5000\n@1,3000", "--outage 1h", "--writes-unit KiB/s")]
    [InlineData("time,value\n@0,1.5\n@1,20", "--outage 1h --writes-are rate", "without a unit")]
    [InlineData("time,db-1 WAL,db-2\n@0,5 MB/s,1 MB/s\n@1,5 MB/s,1 MB/s", "--outage 1h", "--writes-column db-2")]
    [InlineData("time,a,b\n@0,5 MB/s,1 MB/s\n@1,5 MB/s,1 MB/s", "--outage 1h", "--writes-column a")]
    [InlineData("time,host,wal\n@0,a,5 MB/s\n@0,b,1 MB/s\n@1,a,5 MB/s", "--outage 1h", "--writes-where host=a")]
    [InlineData("time,wal\n@0,5 MB/s\n@1,3 MB/s", "--outage 1h --write-rate 1MB/s", "--write-rate or --writes, not both")]
    public void An_ambiguous_or_unusable_history_is_refused_with_a_hint(string csv, string options, string expected)
    {
        var path = Write(Regex.Replace(csv, "@([0-9])", "2026-03-02 0$1:00"));
        Assert.Contains(expected, Refusal(options, "--writes", path), StringComparison.Ordinal);
    }

    [Fact]
    public void Measured_write_rates_in_a_config_get_a_warning()
    {
        Write(Table("time,wal", hour => $"{_nightly[hour]}"));
        var text = """
            { "name": "x", "count": 1,
              "parameters": { "write_rate": { "empirical": { "file": "writes", "column": "wal", "unit": "B/s" } } } }
            """u8;
        var warning = Assert.Single(ConfigReader.Parse(text, "x.json", _folder.Path).Warnings);
        Assert.Contains("keeps one of these rates from start to end", warning.Message, StringComparison.Ordinal);
    }

    private static long Total(int hour) => 100_000_000_000 + (3600 * _nightly.Take(hour).Sum());

    private static string Hours(Func<int, long> value) => string.Join(',', Enumerable.Range(0, 48).Select(value));

    private static string Table(string header, Func<int, string> value, char separator = ',') => string.Join(
        '\n', Enumerable.Range(0, 48).Select(hour => $"{DateTime.UnixEpoch.AddSeconds(Epoch + (3600 * hour)):s}{separator}{value(hour)}")
            .Prepend(header));

    private static string Series(string labels, Func<int, long> value) => $$"""{"metric":{{{labels}}},"values":["""
        + string.Join(',', Enumerable.Range(0, 48).Select(hour => $"[{Epoch + (3600 * hour)},\"{value(hour)}\"]")) + "]}";

    private static string Prometheus(string series) => $$$"""{"status":"success","data":{"resultType":"matrix","result":[{{{series}}}]}}""";

    private string Write(string text)
    {
        File.WriteAllText(_folder["writes"], text);
        return _folder["writes"];
    }
}
