using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>Outages that begin before the previous catch-up ends.</summary>
public sealed class CloseOutageTests : IDisposable
{
    private const int _entryBytes = 4096;

    private readonly Readers.SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("db1", 1324e6)]
    [InlineData("db2", 802e6)]
    public void Backlogs_add_up_for_each_host(string host, double bytes) =>
        AssertGives(bytes, _files.Outages($"host,start,end\n{host},{At(411)},{At(711)}\ndb1,{At(0)},{At(400)}\n"));

    [Theory]
    [InlineData("id", "1", "2", 1324e6)]
    [InlineData("incident", "INC-1", "INC-2", 1324e6)]
    [InlineData("cluster,incident", "east,INC-1", "east,INC-2", 1324e6)]
    [InlineData("cluster,incident", "east,INC-1", "west,INC-2", 802e6)]
    [InlineData("id,url", "1,https://status.example/1", "2,https://status.example/2", 1324e6)]
    [InlineData("service", "billing", "search", 802e6)]
    public void Backlogs_add_up_across_incidents(string columns, string first, string second, double bytes) =>
        AssertGives(bytes, _files.Outages($"{columns},start,end\n{first},{At(0)},{At(400)}\n{second},{At(411)},{At(711)}\n"));

    [Fact]
    public void A_row_within_an_outage_does_not_hide_its_backlog() =>
        AssertGives(1324e6, _files.Outages($"id,start,end\n1,{At(0)},{At(400)}\n2,{At(50)},{At(60)}\n3,{At(411)},{At(711)}\n"));

    /// <summary>The burst is in fewer than 1 % of the starts, so it must neither raise nor lower the size.</summary>
    [Fact]
    [Heavy]
    public void A_rare_burst_does_not_change_the_carried_backlog()
    {
        var rates = Table("time,write_bytes_per_sec", 10_000, row => $"{At(60 * row)},{(row == 5000 ? 400_000_000 : 2_000_000)}");
        var log = _files.Save($"start,end\n{At(0)},{At(400)}\n{At(411)},{At(711)}\n");
        AssertGives(1324e6, Size("--threads 1 --catchup-rate 10MB/s", "--writes", _files.Save(rates, "writes.csv"), "--outages", log));
    }

    /// <summary>Each outage adds 2 MB/s × 100 s. In each gap of 11 s, the replay gains 10 s × 8 MB/s, and the wait loses 2 MB.</summary>
    [Fact]
    public void Backlogs_add_up_over_a_long_series_of_outages()
    {
        var log = Table("start,end", 50, row => $"{At(111 * row)},{At((111 * row) + 100)}");
        AssertGives(202e6 + (49 * 122e6), _files.Outages(log, "--catchup-rate 10MB/s"));
    }

    /// <summary>
    /// At the mean rate, each gap is long enough to catch up. In the busy hours, each outage adds 20 MB/s × 60 s. The replay then gains
    /// 29 s × 10 MB/s in each gap of 30 s, and the wait loses 20 MB.
    /// </summary>
    [Fact]
    [Heavy]
    public void Backlogs_add_up_over_a_long_series_in_the_busy_hours()
    {
        var rates = Table("time,write_bytes_per_sec", 1440, row => $"{At(60 * row)},{(row is >= 600 and < 780 ? 20_000_000 : 1_000_000)}");
        var log = _files.Save(Table("start,end", 60, row => $"{At(90 * row)},{At((90 * row) + 60)}"));
        const string Options = "--protocol v1_5 --threads 1 --target 99.99% --catchup-rate 30MB/s";
        AssertGives(1220e6 + (59 * 930e6), Size(Options, "--writes", _files.Save(rates, "writes.csv"), "--outages", log));
    }

    /// <summary>
    /// At worst, the first outage begins with a burst, and the replica is back for good 6 s before the next burst ends. In 1,580 s,
    /// 120 s × 100 MB/s and 1,460 s × 1 MB/s are written. The replay has then run for 49 s and 6 s, at 50 MB/s.
    /// </summary>
    [Fact]
    [Heavy]
    public void The_backlog_grows_until_the_end_of_a_burst_in_which_the_replica_returns()
    {
        var rates = Table("time,write_bytes_per_sec", 912, row => $"{At(20 * row)},{(row % 76 < 3 ? 100_000_000 : 1_000_000)}");

        // The longest outage is always tried at the end of a burst, so that must be another one.
        var log = _files.Save($"start,end\n{At(0)},{At(717)}\n{At(767)},{At(1573)}\n{At(10_800)},{At(11_630)}\n");
        const string Options = "--protocol v1_5 --threads 1 --target 99.99% --catchup-rate 50MB/s";
        const double WorstBytes = 13_460e6 - (55 * 50e6);
        var bytes = SizeCalls.Bytes(Options, "--writes", _files.Save(rates, "writes.csv"), "--outages", log);
        Assert.InRange(bytes, 0.998 * WorstBytes, 1.002 * WorstBytes);
    }

    /// <summary>The bursts are further apart than an outage lasts, but a series of outages can take in several.</summary>
    [Fact]
    [Sampled]
    public void With_bursts_of_writes_the_timeline_of_the_log_confirms_the_size()
    {
        const int StepS = 20, BurstS = 60, QuietPerS = 250, BurstPerS = 25_000, ReplayPerS = 12_000, Periods = 12;
        var random = new Random(TestSample.Seed + 37);
        for (int index = 0; index < TestSample.Size(small: 2, full: 60); index++)
        {
            var (log, outages) = DrawLog(random);
            int periodS = StepS * random.Next(47, 90);
            int RateAt(int timeS) => timeS % periodS < BurstS ? BurstPerS : QuietPerS;
            int rows = Periods * periodS / StepS;
            var writes = Table("time,write_bytes_per_sec", rows, row => $"{At(StepS * row)},{RateAt(StepS * row) * _entryBytes}");
            double bytes = SizeCalls.Bytes(
                $"--protocol v1_5 --threads 1 --target 99.99% --catchup-rate {ReplayPerS * _entryBytes}B/s",
                "--writes", _files.Save(writes, "writes.csv"), "--outages", _files.Save(log));

            var isTight = false;
            for (int shiftS = 0; shiftS < periodS; shiftS += StepS)
            {
                var changes = Enumerable.Range(0, (int)(outages[^1].TimeS + periodS) / StepS).Select(step => StepS * step)
                    .Where(atS => atS == 0 || RateAt(atS + shiftS) != RateAt(atS + shiftS - StepS))
                    .Select(atS => new Fault(atS, FaultKind.WriteRate, 0, RateAt(atS + shiftS)));
                Fault[] timeline = [.. outages.Concat(changes).OrderBy(fault => fault.TimeS)];
                var cluster = ClusterFor(timeline, QuietPerS, ReplayPerS, reconnectS: 1);
                var story = $"{bytes} B for bursts every {periodS} s, shifted by {shiftS} s, and\n{log}";
                Assert.True(CatchesUp(ProtocolVersion.V15, cluster with { RetentionBytes = bytes }, timeline), $"Too little: {story}");
                isTight |= !CatchesUp(ProtocolVersion.V15, cluster with { RetentionBytes = 0.6 * bytes }, timeline);
            }

            Assert.True(isTight, $"Too much: {bytes} B for bursts every {periodS} s, and\n{log}");
        }
    }

    [Fact]
    public void Backlogs_add_up_with_a_write_history()
    {
        var writes = _files.Save(Table("time,write_bytes_per_sec", 60, row => $"{At(60 * row)},2000000"), "writes.csv");
        var log = _files.Save($"start,end\n{At(0)},{At(400)}\n{At(411)},{At(711)}\n");
        AssertGives(1324e6, Size("--threads 1", "--writes", writes, "--outages", log));
    }

    [Fact]
    [Sampled]
    public void The_timeline_of_the_log_confirms_the_size()
    {
        (string Options, ProtocolVersion Version, double ReconnectS)[] clusters =
        [
            ("--system postgres", ProtocolVersion.V15, 5),
            ("--protocol v1_5", ProtocolVersion.V15, 1),
            ("--protocol v2", ProtocolVersion.V2, 1),
        ];
        var random = new Random(TestSample.Seed + 31);
        for (int index = 0; index < TestSample.Size(small: 6, full: 200); index++)
        {
            var (options, version, reconnectS) = clusters[index % clusters.Length];
            int writes = random.Next(500, 5000);
            int replay = writes * random.Next(4, 9);
            var (log, timeline) = DrawLog(random);
            options += $" --write-rate {writes * _entryBytes}B/s --catchup-rate {replay * _entryBytes}B/s";
            double bytes = SizeCalls.Bytes(options, "--outages", _files.Save(log));
            var cluster = ClusterFor(timeline, writes, replay, reconnectS);
            var story = $"{options} gives {bytes} B for\n{log}";
            Assert.True(CatchesUp(version, cluster with { RetentionBytes = bytes }, timeline), $"Too little: {story}");
            Assert.False(CatchesUp(version, cluster with { RetentionBytes = 0.6 * bytes }, timeline), $"Too much: {story}");
        }
    }

    private static ScenarioParameters ClusterFor(Fault[] timeline, double writesPerS, double replayPerS, double reconnectS) =>
        ScenarioParameters.For(timeline, defaults => defaults with
        {
            Replicas = 1,
            Durability = Durability.BestEffort,
            WriteRatePerS = writesPerS,
            CatchupRatePerS = replayPerS,
            ReconnectIntervalS = reconnectS,
            RetentionTimeS = double.PositiveInfinity,
            ReservationTtlS = double.PositiveInfinity,
            WalCapacityBytes = 1L << 46,
        });

    private static (string Log, Fault[] Timeline) DrawLog(Random random)
    {
        var (log, timeline, startS) = ("start,end\n", new List<Fault>(), 1);
        for (int left = random.Next(2, 8); left > 0; left--)
        {
            int endS = startS + random.Next(300, 900);
            log += $"{At(startS)},{At(endS)}\n";
            timeline.AddRange([new(startS, FaultKind.LinkDown, 1), new(endS, FaultKind.LinkUp, 1)]);
            startS = endS + random.Next(2, random.Next(4) == 0 ? 1000 : 60);
        }

        return (log, [.. timeline]);
    }

    private static bool CatchesUp(ProtocolVersion version, ScenarioParameters cluster, Fault[] timeline)
    {
        var state = default(TrialState);
        return Simulation.Run(version.Base, new Scenario(in cluster, timeline), ref state) is { Ended: Ending.Completed, Rebuilds: 0 };
    }
}
