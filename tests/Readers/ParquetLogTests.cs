using Parquet;
using Parquet.Schema;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>Logs from a data lake.</summary>
public sealed class ParquetLogTests
{
    private static readonly DataField<double?> _seconds = new("seconds");
    private static readonly DataField<string> _event = new("Event");
    private static readonly DataField<DateTime> _start = new("start");
    private static readonly DataField<DateTime?> _end = new("end");
    private static readonly TimeDataField _clock = new("length", TimeUnitPrecision.Micros);

    private static readonly string[] _events = ["Up", "Down", "Down", "Down"];
    private static readonly double?[] _lengthsS = [86400, 41.5, null, 1205.25];
    private static readonly long[] _lengthsUs = [1, 41_500_000, 250_000, 1_205_250_000];

    [Fact]
    public async Task Numbers_times_and_lengths_are_read()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["log.parquet"], await WriteAsync());
        ObservedValues Read(ColumnChoice choice) => SizedLog.Read(folder["log.parquet"], choice with { Ongoing = ColumnChoice.Skip });

        RowFilter[] where = [new("Event", "=", "Down")];
        var numbers = Read(new() { Column = "seconds", Where = where });
        Assert.Equal([41.5, 1205.25, 41.5, 1205.25], numbers.Values);
        Assert.Equal(("seconds", "s"), (numbers.Column, numbers.Choice.Unit));
        Assert.Contains("Lines 3, 7 are left out: no value.", numbers.Notes);
        Assert.Equal([41, 1205, 41, 1205], Read(new() { Start = "start", End = "end", Where = where }).Values);
        Assert.Equal([41.5, 0.25, 1205.25, 41.5, 0.25, 1205.25], Read(new() { Column = "length", Where = where }).Values);
        Assert.Equal(where, SizedLog.Decide(folder["log.parquet"], new()).Question!.Offers[0].Choice.Where);
    }

    /// <summary>Without its last byte the footer has no end, and Parquet.Net alone would look for it for ever.</summary>
    [Fact]
    public async Task A_damaged_file_ends_in_a_message()
    {
        using var folder = new TemporaryFolder();
        var damaged = await WriteAsync();
        damaged[^9] = 1;
        File.WriteAllBytes(folder["log.parquet"], damaged);
        var refusal = Assert.Throws<ConfigException>(() => SizedLog.Read(folder["log.parquet"], new()));
        Assert.EndsWith(
            "the Parquet file is damaged or of a kind that cannot be read; export it again", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>DuckDB and PostgreSQL write "infinity" as the largest number, which is no <see cref="DateTime"/>.</summary>
    [Fact]
    public async Task A_column_that_cannot_be_decoded_matters_only_if_it_is_needed()
    {
        var validTo = new DateTimeDataField("valid_to", DateTimeFormat.DateAndTimeMicros);
        using var file = new MemoryStream();
        var options = new ParquetOptions { CompressionMethod = CompressionMethod.None };
        await using (var writer = await ParquetWriter.CreateAsync(new ParquetSchema(_seconds, validTo), file, options))
        {
            using var rows = writer.CreateRowGroup();
            await rows.WriteAsync<double>(_seconds, new double?[] { 30 });
            await rows.WriteAsync<DateTime>(validTo, new[] { DateTime.UnixEpoch.AddSeconds(1_772_409_600) });
        }

        var bytes = file.ToArray();
        while (bytes.AsSpan().IndexOf(BitConverter.GetBytes(1_772_409_600_000_000)) is >= 0 and var at)
        {
            BitConverter.GetBytes(long.MaxValue).CopyTo(bytes, at);
        }

        using var log = new SizedLog(bytes, "log.parquet");
        Assert.Equal("30", log.Outages("--column seconds"));
        Assert.Equal("30", log.Outages());
        Assert.Contains("column \"valid_to\" cannot be decoded", log.Refusal("--where valid_to=1"), StringComparison.Ordinal);
    }

    [Fact]
    public void Reading_ends_with_its_time_and_with_the_file()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["log"], new byte[1]);
        using var late = new GuardedFile(folder["log"], TimeSpan.FromSeconds(-1));
        Assert.Throws<TimeoutException>(() => late.ReadByte());
        Assert.Throws<TimeoutException>(() => late.Seek(0, SeekOrigin.Begin));
        using var whole = new GuardedFile(folder["log"], TimeSpan.FromHours(1));
        Assert.Equal(0, whole.ReadByte());
        Assert.Throws<EndOfStreamException>(() => whole.ReadByte());
    }

    /// <summary>Two row groups of four rows: one up, and three down.</summary>
    /// <summary>Berlin's clocks go forward during this outage of an hour and 40 s.</summary>
    [Theory]
    [InlineData(true, "", "3640")]
    [InlineData(true, "--zone Europe/Berlin", "3640")]
    [InlineData(true, "--zone America/New_York", "3640")]
    [InlineData(false, "--zone Europe/Berlin", "40")]
    public async Task Times_that_are_marked_as_UTC_are_UTC_in_every_zone(bool isUtc, string options, string expected)
    {
        DateTimeDataField Field(string name) => new(name, DateTimeFormat.Timestamp, isAdjustedToUTC: isUtc, DateTimeTimeUnit.Micros);
        var (start, end) = (Field("start"), Field("end"));
        var time = new DateTime(2026, 3, 29, 1, 59, 30, isUtc ? DateTimeKind.Utc : DateTimeKind.Unspecified);
        using var file = new MemoryStream();
        await using (var writer = await ParquetWriter.CreateAsync(new ParquetSchema(start, end), file))
        {
            using var rows = writer.CreateRowGroup();
            await rows.WriteAsync<DateTime>(start, new[] { time });
            await rows.WriteAsync<DateTime>(end, new[] { time.AddSeconds(3640) });
        }

        using var log = new SizedLog(file.ToArray(), "log.parquet");
        Assert.Equal(expected, log.Outages(options));
        var answer = TestCli.Run([.. "size --system postgres --write-rate 10MB/s --zone Europe/Berlin --outages".Split(' '), log.Path]);
        Assert.Contains(isUtc ? "= 38240MB" : "= 480MB", answer.Output, StringComparison.Ordinal);
    }

    private static async Task<byte[]> WriteAsync()
    {
        using var file = new MemoryStream();
        await using (var writer = await ParquetWriter.CreateAsync(new ParquetSchema(_seconds, _event, _start, _end, _clock), file))
        {
            for (var group = 0; group < 2; group++)
            {
                using var rows = writer.CreateRowGroup();
                var start = new DateTime(2026, 1, 5 + (2 * group), 10, 0, 0, DateTimeKind.Utc);
                await rows.WriteAsync<double>(_seconds, _lengthsS);
                await rows.WriteAsync(_event, _events);
                await rows.WriteAsync<DateTime>(_start, new[] { start.AddDays(-1), start, start.AddHours(1), start.AddHours(2) });
                await rows.WriteAsync<DateTime>(_end, new DateTime?[] { start, start.AddSeconds(41), null, start.AddSeconds(7200 + 1205) });
                await rows.WriteAsync<long>(_clock, _lengthsUs);
            }
        }

        return file.ToArray();
    }
}
