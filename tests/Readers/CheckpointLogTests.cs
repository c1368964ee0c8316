using static System.FormattableString;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>PostgreSQL's log as a write history. Its busiest five minutes write 3,000 KiB/s, and the others a third of that.</summary>
public sealed class CheckpointLogTests : IDisposable
{
    private const string Plain = "{0:yyyy-MM-dd HH:mm:ss.fff} UTC [77] LOG:  {1}";
    private const double PeakBytes = 900_000 * 1024.0;

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(Plain)]
    [InlineData("{0:yyyy-MM-dd HH:mm:ss} CEST [77]: [4-1] user=,db=,app=,client= LOG:  {1}")]
    [InlineData("{0:yyyy-MM-dd HH:mm:ss} UTC::@:[77]:LOG:  {1}")]
    [InlineData("< {0:yyyy-MM-dd HH:mm:ss.fff} -03 > LOG:  {1}")]
    [InlineData("db-1  | {0:yyyy-MM-dd HH:mm:ss.fff} MSK [77] LOG:  00000: {1}")]
    [InlineData("{0:MMM  d HH:mm:ss} db1 postgres[77]: [4-1] LOG:  {1}")]
    [InlineData("{2}.000 [77] LOG:  {1}")]
    [InlineData("{0:yyyy-MM-dd HH:mm:ss.fff} UTC,,,77,,6a.4d,1,,2026-01-01 00:00:00 UTC,,0,LOG,00000,\"{1}\",,,")]
    [InlineData("{{\"timestamp\":\"{0:yyyy-MM-dd HH:mm:ss.fff} UTC\",\"error_severity\":\"LOG\",\"message\":\"{1}\"}}")]
    public void Any_prefix_with_a_time_is_read(string format) => AssertPeak(Log(format));

    [Theory]
    [InlineData("WAL file(s)", "transaction log file(s)")]
    [InlineData("estimate=7 kB", "estimate=7 kB; lsn=2/A0000F8, redo lsn=2/9000028")]
    [InlineData("checkpoint", "restartpoint")]
    [InlineData("checkpoint starting: time", "connection received")]
    public void Other_versions_standbys_and_filtered_logs_are_read(string text, string instead) =>
        AssertPeak(Log(Plain).Replace(text, instead, StringComparison.Ordinal));

    [Theory]
    [InlineData(900)]
    [InlineData(86_400)]
    public void Skipped_checkpoints_do_not_dilute_the_next_distance(int idleS) => AssertPeak(Log(Plain, idleS));

    [Fact]
    public void Repeated_lines_count_once() => AssertPeak(Log(Plain) + Log(Plain));

    [Fact]
    public void The_logs_of_two_servers_are_refused() => AssertRefused("one server's log", Log(Plain) + Log(Plain, idleS: 40));

    [Fact]
    public void A_log_without_times_is_refused() => AssertRefused("log_line_prefix", Log("LOG:  {1}"));

    [Fact]
    public void A_log_without_checkpoints_is_refused() => AssertRefused("log_checkpoints", "LOG:  autovacuum launcher started\n");

    /// <summary>Slow and fast checkpoints alternate, so their ends are not evenly spaced.</summary>
    private static string Log(string format, int idleS = 0)
    {
        var log = new StringBuilder();
        void Add(int atS, string message)
        {
            var time = new DateTimeOffset(2026, 5, 4, 2, 0, 0, TimeSpan.Zero).AddSeconds(atS);
            log.AppendFormat(CultureInfo.InvariantCulture, format, time, message, time.ToUnixTimeSeconds()).Append('\n');
        }

        for (int index = 0; index < 8; index++)
        {
            int startS = (300 * index) + (index >= 4 ? idleS : 0), totalS = index % 2 == 0 ? 269 : 12;
            Add(startS, "checkpoint starting: time");
            Add(startS + 1, "duration: 812.5 ms  statement: select 1");
            Add(startS + totalS, "checkpoint complete: wrote 40 buffers (0.2%); 0 WAL file(s) added, 0 removed, 9 recycled; write=9.1 s, "
                + Invariant($"sync=0.1 s, total={totalS}.000 s; sync files=3; distance={(index == 4 ? 900 : 300)}000 kB, estimate=7 kB"));
        }

        return log.ToString();
    }

    private void AssertPeak(string log)
    {
        var reply = _files.Writes(log, "--outage 300s");
        AssertGives(PeakBytes, reply);
    }

    private void AssertRefused(string advice, string log) => Assert.Contains(advice, _files.Writes(log).Errors, StringComparison.Ordinal);
}
