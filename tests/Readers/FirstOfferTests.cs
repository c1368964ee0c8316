using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>A file gives the right value, or a question whose first offer does. No offer is senseless.</summary>
public sealed class FirstOfferTests : IDisposable
{
    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("", "172.116.200.10", 3)]
    [InlineData("", "70", 3)]
    [InlineData("", "70", 40)]
    [InlineData("time,box,status", "172.116.200.10", 3)]
    [InlineData("time,box,status", "70", 40)]
    public void Hosts_that_look_like_numbers_are_kept_apart(string header, string prefix, int apartS)
    {
        static string State(int row) => row % 3 == 1 && row / 3 is >= 2 and < 7 ? "down" : "up";
        string log = Table(header, 30, row => $"{At((row / 3 * 120) + (row % 3 * apartS))},{prefix}{row % 3},{State(row)}");
        AssertFirstOffer(1202e6, _files.Outages(log));
    }

    [Theory]
    [InlineData("172.116.200.10")]
    [InlineData("70")]
    public void Series_that_look_like_numbers_are_kept_apart(string prefix) => AssertFirstOffer(
        10_806e6, _files.Writes(Table("time,box,wal_mb_per_s", 80, row => $"{At(row * 60)},{prefix}{row % 2},{1 + (row % 2 * 5)}")));

    [Theory]
    [InlineData("Written K B/s", "6000")]
    [InlineData("Log K B Per Sec", "6000")]
    [InlineData("wal_m_b_per_s", "6")]
    [InlineData("write_m_b/s", "6")]
    [InlineData("Write Ki B/min", "351562")]
    [InlineData("Write Bytes/s (K)", "6000")]
    [InlineData("Write K-Bytes/s", "6000")]
    [InlineData("wkbytes/s", "6000")]
    [InlineData("writes,unit", "6000,K B/s")]
    public void A_partly_understood_unit_gets_a_question(string header, string cells) => AssertFirstOffer(10_806e6, Steady(header, cells));

    [Theory]
    [InlineData(@"PhysicalDisk(1 G:)\Disk Write Bytes/sec", "6000000")]
    [InlineData("Disk Bytes/sec,Disk Write Bytes/sec,Disk Read Bytes/sec", "9000000,6000000,3000000")]
    [InlineData("diskread,diskwrite", "9 MB/s,6 MB/s")]
    public void The_writes_of_a_disk_need_no_offer(string header, string cells) => AssertGives(10_806e6, Steady(header, cells));

    [Fact]
    public void Block_output_is_a_running_total_of_writes() => AssertGives(
        10_806e6, _files.Writes(Table("time,BlockInput,BlockOutput", 20, row => $"{At(row * 300)},{row * 2500}MB,{row * 1800}MB")));

    [Fact]
    public void A_series_of_reads_is_not_offered() => AssertGives(
        10_806e6, _files.Writes(Table("time,op,MB/s", 40, row => $"{At(row / 2 * 300)},{(row % 2 == 0 ? "read,9" : "write,6")}")));

    [Fact]
    public void A_column_of_reads_is_not_offered() => Assert.Empty(Steady("read_mb_per_s", "6").Offers);

    [Fact]
    public void A_total_is_not_added_to_its_part() =>
        Assert.DoesNotContain("sum of", Steady("wal_mb_per_s,index_wal_mb_per_s", "6,2").Errors, StringComparison.Ordinal);

    [Theory]
    [InlineData("Processor DPC Rate", "")]
    [InlineData("busy", "%")]
    [InlineData("speed", ".5")]
    public void A_measured_number_is_not_offered_as_a_filter(string name, string suffix) => AssertGives(
        6304e6, _files.Writes(Table($"time,{name},wal_mb_per_s", 80, row => $"{At(row * 60)},{row % 2}{suffix},{1 + (row % 2 * 5)}")));

    [Theory]
    [InlineData("VMID,NAME,MEM(MB),BOOTDISK(GB),PID\n100,a,8192,32.00,911\n101,b,1024,64.00,0\n")]
    [InlineData("name,Memory Size,disk\na,8GiB,32GiB\nb,1GiB,64GiB\n")]
    public void Memory_is_not_the_size_of_a_volume(string list) => Assert.Equal(96L << 30, _files.Volumes(list).Volumes.Bytes);

    [Theory]
    [InlineData("Size")]
    [InlineData("Allocated")]
    public void A_table_with_the_borders_of_LINSTOR_is_read(string name)
    {
        string list = $"╭─────╮\n┊ ResourceName ┊ VolumeNr ┊ VolumeMinor ┊ {name} ┊ Gross ┊ State ┊\n╞═════╡\n"
            + "┊ a ┊ 0 ┊ 1000 ┊ 32 GiB ┊ ┊ \e[0;32mok\e[0m ┊\n╞┄┄┄┄┄╡\n┊ b ┊ 0 ┊ 1001 ┊ 64.00 GiB ┊ ┊ ok ┊\n╰─────╯\n";
        Assert.Equal(96L << 30, _files.Volumes(list).Volumes.Bytes);
    }

    private static void AssertFirstOffer(double bytes, Reply reply)
    {
        Assert.True(reply.ExitCode == ExitCode.Usage && reply.Offers.Count > 0, $"{reply}");
        AssertGives(bytes, Reply.To(reply.Offers[0]));
    }

    private Reply Steady(string header, string cells) => _files.Writes(Table($"time,{header}", 30, row => $"{At(row * 300)},{cells}"));
}
