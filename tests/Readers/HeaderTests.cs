using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>The header is the last line of names above the data. At 9 MB/s, an outage of 1 min needs 549 MB.</summary>
public sealed class HeaderTests : IDisposable
{
    private static readonly string[] _names = ["time", "writ", "read", "usr", "sys", "idl", "wai", "recv", "send", "in", "out", "1m"];

    private readonly SizeFiles _files = new();

    public static TheoryData<int> Widths => [.. Enumerable.Range(2, 11)];

    public void Dispose() => _files.Dispose();

    [Theory]
    [MemberData(nameof(Widths))]
    public void A_title_may_have_as_many_cells_as_the_header(int width)
    {
        string Line(params string[] cells) => string.Join(',', Enumerable.Range(0, width).Select(at => cells[at % cells.Length])) + "\n";
        string[] titles =
        [
            Line("Owner:", "storage team", "", ""),
            Line("Owner", "storage team", "Site", "west"),
            Line("Host db-1", "Disk writes (kB)", "west", "rack", "a", "b", "c", "d", "e", "f", "g", "h"),
            Line("Host", "db-1") + Line("Interval", "10"),
            Line("Owner:", "storage team") + Line("Date:", At(0)) + Line("system", "disk", ""),
            string.Concat(Enumerable.Repeat("Made by a logger\n", 8)),
        ];
        var others = string.Concat(Enumerable.Repeat(",4", width - 2));
        var table = Table(string.Join(',', _names[..width]), 6, row => $"{At(10 * row)},{9_000_000 + row}{others}");
        Assert.All(titles, title =>
        {
            using var log = new SizedLog(title + table);
            Assert.Equal(table.TrimEnd().Replace(',', '|'), PrintedTableTests.CellsOf(log));
        });
    }

    [Theory]
    [MemberData(nameof(Widths))]
    public void An_aligned_table_may_have_a_title(int width)
    {
        string[] names = [.. _names[..^1].Append("csw").Take(width)];
        string[][] rows = [names, .. Enumerable.Range(0, 6).Select(row => (string[])[At(10 * row), .. names.Skip(1).Select(_ => "25")])];
        var table = string.Join('\n', rows.Select(cells => string.Concat(cells.Select(cell => cell.PadRight(22)))));
        Assert.All(["name: wal\n", "Writes\n======\n", "Writes of db-1, May 2026\ntags: site=west, rack=4\n\n"], title =>
        {
            using var log = new SizedLog(title + table);
            Assert.Equal(string.Join('\n', rows.Select(cells => string.Join('|', cells))), PrintedTableTests.CellsOf(log));
        });
    }

    [Theory]
    [InlineData("UTC,MB/s")]
    [InlineData("Sample time,Bytes written")]
    [InlineData("timestamp,double")]
    [InlineData("Time of the sample,Data written")]
    public void A_line_that_describes_the_header_does_not_replace_it(string line)
    {
        var reply = _files.Writes(Table($"time,write MB/s\n{line}", 20, row => $"{At(10 * row)},9.0{row % 3}"), "--outage 60s");
        AssertGives(549e6, reply);
        Assert.DoesNotContain("too small", reply.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("time,MB/s\nsample time,bytes written")]
    [InlineData("time,db1 MB/s\nsample time,bytes written")]
    [InlineData("time,MB/s (1 min avg)\nsample time,average bytes written per second")]
    [InlineData("minute,MB/s\nDateTime,Float64")]
    [InlineData("Uhr,Rate MB/s\ntimestamp,write rate")]
    [InlineData("Host db1,Cache 512 GB\nSample time,WAL written (MB/s)")]
    [InlineData("Disks,sizes in GB\nSample time,WAL written (MB/s)")]
    public void Neither_a_description_nor_a_title_replaces_the_unit_of_the_header(string top) =>
        AssertGives(549e6, _files.Writes(Table(top, 20, row => $"{At(10 * row)},9.0{row % 3}"), "--outage 60s"));

    [Theory]
    [InlineData("time wal_MB/s", "[{0}] {1}")]
    [InlineData("time wal MB/s", "{0} {1}")]
    [InlineData("Writes\ntime host wal", "[{0} UTC] db-1 {1} MB/s")]
    [InlineData("time,wal_MB/s", "[{0}],{1}")]
    [InlineData("time                   wal_MB/s", "[{0}]  {1}")]
    public void A_time_may_be_in_brackets_and_followed_by_one_space(string header, string format)
    {
        string Row(int row) => string.Format(CultureInfo.InvariantCulture, format, At(10 * row), row is > 4 and < 14 ? 9 : 0.5);
        AssertGives(549e6, _files.Writes(Table(header, 20, row => $"{Row(row)}"), "--outage 60s"));
    }

    [Fact]
    public void A_title_that_looks_like_a_row_is_skipped_on_request()
    {
        var reply = _files.Outages("Site,west\nYear,2026\nnode,seconds\na,20\nb,600\nc,45\n");
        AssertGives(1202e6, Confirmed(reply, ":2:", "above the header"));
    }

    [Fact]
    public void A_row_between_spaces_that_lacks_a_cell_is_refused()
    {
        var reply = _files.Writes(Table("time wal_MB/s iops", 20, row => $"[{At(10 * row)}] {(row == 7 ? "" : "9 ")}3"), "--outage 60s");
        MessageAssert.Names(reply.Errors, "cannot tell where the columns end");
    }
}
