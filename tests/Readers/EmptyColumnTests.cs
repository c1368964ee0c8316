using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>If the column of writes has no numbers, no other column quietly takes its place.</summary>
public sealed class EmptyColumnTests : IDisposable
{
    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("wal_written", "", "fan_speed", "")]
    [InlineData("wal_written", "No data", "fan_speed", "")]
    [InlineData("wal_written", "-", "fan_speed", " --writes-are rate --writes-unit kB/s")]
    [InlineData("wal_written", "NaN", "fan_speed", " --writes-column wal_written")]
    [InlineData("wal_written", "", "download kB/s", "")]
    [InlineData("wal_bytes", "", "table_size_bytes", "")]
    [InlineData("disk", "", "fan_speed", "")]
    [InlineData("MB/s", "", "fan_speed", "")]
    public void The_empty_column_is_named_and_no_size_is_offered(string writes, string cell, string other, string options)
    {
        var history = Table($"time,{writes},{other}", 30, row => $"{At(row * 300)},{cell},{3000 + (row % 7)}");
        var reply = _files.Writes(history, $"--outage 1800s{options}");
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        Assert.Empty(reply.Offers);
        MessageAssert.Names(reply.Errors, $"column \"{writes}\" has no numbers");
    }

    [Fact]
    public void Different_error_texts_under_a_name_with_a_unit_are_no_numbers()
    {
        string[] errors = ["failed", "timed out", "refused"];
        var history = Table("time,wal_kb,fan_speed", 30, row => $"{At(row * 300)},{errors[row % 3]},{3000 + (row % 7)}");
        MessageAssert.Names(_files.Writes(history, "--outage 1800s").Errors, "column \"wal_kb\" has no numbers");
    }

    [Theory]
    [InlineData("time,disk_write,throughput MB/s", "", "", true)]
    [InlineData("time,disk_write,wal MB/s", "", "", false)]
    [InlineData("time,wal_level,throughput MB/s", "replica", "", false)]
    [InlineData("time,wal_level,value", "replica", " --writes-are rate --writes-unit MB/s", false)]
    [InlineData("time,disk,speed", "sda", " --writes-are rate --writes-unit MB/s", false)]
    [InlineData("time,disk_write,speed", "", " --writes-column speed --writes-are rate --writes-unit MB/s", false)]
    public void Another_column_with_evidence_of_its_own_is_still_read(string header, string cell, string options, bool asks)
    {
        var reply = _files.Writes(Table(header, 30, row => $"{At(row * 300)},{cell},6"), $"--outage 1800s{options}");
        AssertGives(10_806e6, asks ? Confirmed(reply, "has no numbers") : reply);
    }
}
