using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Analysis.Sizing;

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
            var cluster = ScenarioParameters.For(timeline, defaults => defaults with
            {
                Replicas = 1,
                Durability = Durability.BestEffort,
                WriteRatePerS = writes,
                CatchupRatePerS = replay,
                ReconnectIntervalS = reconnectS,
                RetentionTimeS = double.PositiveInfinity,
                ReservationTtlS = double.PositiveInfinity,
                WalCapacityBytes = 1L << 46,
            });
            var story = $"{options} gives {bytes} B for\n{log}";
            Assert.True(CatchesUp(version, cluster with { RetentionBytes = bytes }, timeline), $"Too little: {story}");
            Assert.False(CatchesUp(version, cluster with { RetentionBytes = 0.6 * bytes }, timeline), $"Too much: {story}");
        }
    }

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
