using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Recordings with titles above their headers. At 9 MB/s, an outage of 1 min needs 549 MB.</summary>
public sealed class RecordingTests : IDisposable
{
    private const string _title = "Host:,alpha,,,,Date:,2026-05-19 02:00:00\n";

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("time,read,writ", "", 10)]
    [InlineData("time,read,writ", "", 60)]
    [InlineData("time,read,writ,usr,idl", ",3.5,1.5", 10)]
    [InlineData("time,read,writ,idl,usr", ",3.5,1.5", 10)]
    public void An_appended_recording_does_not_hide_the_first(string header, string more, int count)
    {
        var first = Table(header, count, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}{more}");
        AssertGives(549e6, _files.Writes(_title + first + Later(), "--outage 60s"));
    }

    /// <summary>300 rows are more than the sample from which the header is chosen.</summary>
    [Theory]
    [InlineData("time,writ", "{0}", 80)]
    [InlineData("time,writ,read,usr", "{0},700,2.5", 80)]
    [InlineData("time,usr,idl,read,writ", "2.5,1.5,700,{0}", 80)]
    [InlineData("time,usr,idl,read,writ", "2.5,1.5,700,{0}", 5)]
    [InlineData("time,usr,idl,read,writ", "2.5,1.5,700,{0}", 300)]
    public void Each_recording_is_read_by_its_own_header(string header, string cells, int quietRows)
    {
        string Busy(int fromS) => _title + Table(header, 10, row =>
            $"{At(fromS + (10 * row))},{string.Format(CultureInfo.InvariantCulture, cells, 9_000_000 + (row % 7))}");
        const string Options = "--outage 60s --writes-column writ";
        AssertGives(549e6, _files.Writes(Busy(fromS: 0) + Later(quietRows), Options));
        AssertGives(549e6, _files.Writes(Later(quietRows) + Busy(fromS: 4000), Options));
    }

    [Fact]
    public void Earlier_rows_whose_header_has_nothing_in_common_are_refused_unless_a_column_is_named()
    {
        var first = Table("when,written", 10, row => $"{At(10 * row)},9000000");
        var reply = _files.Writes(_title + first + Later(), "--outage 60s");
        Assert.True(reply.RefusesLine(3), $"{reply}");
        var named = _files.Writes(_title + first + Later(), "--outage 60s --writes-column writ");
        MessageAssert.Names(Confirmed(named, ":3:", "above the header").Errors, "Lines 3 to 12 are skipped");
    }

    [Fact]
    public void A_recording_that_cannot_be_matched_by_names_is_refused()
    {
        var twoDisks = Table("time,usr,read,writ,read,writ", 10, row => $"{At(4000 + (10 * row))},2.5,700,1000,700,9000000");
        var reply = _files.Writes(Later() + twoDisks, "--outage 60s --writes-column writ");
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        MessageAssert.InOrder(reply.Errors, "83", "put each recording in its own file");
    }

    [Fact]
    public void A_recording_of_other_figures_in_the_same_places_is_refused()
    {
        var network = Table("time,recv,send", 10, row => $"{At(4000 + (10 * row))},700,9000000");
        MessageAssert.InOrder(_files.Writes(Later() + network, "--outage 60s").Errors, "83", "put each recording in its own file");
    }

    [Theory]
    [InlineData("Time,Read,Writ,Usr")]
    [InlineData("time,reads,writ,user")]
    public void Letter_case_and_the_names_of_unused_columns_may_change(string header)
    {
        var busy = Table(header, 10, row => $"{At(1400 + (10 * row))},700,{9_000_000 + (row % 7)},2.5");
        AssertGives(549e6, _files.Writes(Later() + busy, "--outage 60s --writes-column writ"));
    }

    [Theory]
    [InlineData("time,write_kB/s", "time,write_MB/s", "")]
    [InlineData("datetime,write_kB/s", "datetime,write_MB/s", "")]
    [InlineData("# hostname;interval;timestamp;DEV;tps;wr_sec/s", "# hostname;interval;timestamp;DEV;tps;wkB/s", "db;10;{0} UTC;sda;9.5;")]
    public void A_recording_in_another_unit_is_refused(string before, string after, string start)
    {
        string Recording(string header, int fromS) => Table(header, 30, row =>
            $"{string.Format(CultureInfo.InvariantCulture, start is "" ? "{0}," : start, At(fromS + (10 * row)))}{900 + row}");
        var reply = _files.Writes(Recording(before, 0) + Recording(after, 300), "--outage 60s");
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        Assert.True(reply.RefusesLine(32), $"{reply}");
    }

    [Theory]
    [InlineData("write MB/s", "writes MB/s", "9", 30, "")]
    [InlineData("write MB/s", "writes MB/s", "9", 300, "")]
    [InlineData("write MB/s", "disk", "9", 300, "")]
    [InlineData("write MB/s", "disk", "9", 300, " --writes-column 2")]
    [InlineData("write MB/s", "write GB/min", "0.54", 300, " --writes-column 2")]
    [InlineData("writes", "write GB/s", "0.009", 300, " --writes-column 2 --writes-unit MB/s")]
    [InlineData("write GB/s", "write MB/s", "9", 300, " --writes-column 2 --writes-unit MB/s")]
    public void A_renamed_column_is_read_if_it_is_named(string before, string after, string value, int quietRows, string options)
    {
        // The peak is in the first rows under the new header.
        var quiet = Table($"time,{before}", quietRows, row => $"{At(60 * row)},1.{row % 7}");
        var busy = Table($"time,{after}", 10, row => $"{At(60 * (quietRows + row))},{(row < 2 ? value : "0.001")}");
        var reply = _files.Writes(quiet + busy, "--outage 60s" + options);
        AssertGives(549e6, options.Length == 0 ? Confirmed(reply) : reply);
        MessageAssert.InOrder(reply.Errors, $"line {quietRows + 2}", after, before);
    }

    [Theory]
    [InlineData("read MB/s", "")]
    [InlineData("written MB", " --writes-column 2")]
    [InlineData("write IOPS", " --writes-column 2")]
    [InlineData("net rx MB/s", "")]
    [InlineData("write Mb/s", "")]
    [InlineData("wal_bytes_delta", "", "wal_bytes_total")]
    public void A_renamed_column_that_may_hold_something_else_is_refused(string after, string options, string before = "write MB/s")
    {
        static string Recording(string name, int fromS) => Table($"time,{name}", 30, row => $"{At(fromS + (10 * row))},{9 + (row % 7)}");
        var reply = _files.Writes(Recording(before, 0) + Recording(after, 300), "--outage 60s" + options);
        MessageAssert.InOrder(reply.Errors, "32", "cannot find the column");
    }

    [Fact]
    public void A_summary_in_the_same_unit_is_no_renamed_column()
    {
        var table = Table("time,write MB/s", 30, row => $"{At(10 * row)},9.0{row % 7}");
        AssertGives(549e6, _files.Writes($"{table}time,peak MB/s\n{At(300)},500\n", "--outage 60s"));
    }

    /// <summary>Two files that were joined with <c>cat</c>.</summary>
    [Theory]
    [InlineData("time", "\uFEFFtime")]
    [InlineData("time", "\uFEFF\"time\"")]
    [InlineData("time", "timestamp")]
    [InlineData("sampled_at", "sampled_at")]
    public void Columns_may_swap_their_places(string first, string second)
    {
        var quiet = Table($"{first},read_bytes_per_sec,write_bytes_per_sec", 60, row => $"{At(10 * row)},{700 + row},{1_000_000 + row}");
        var busy = Table($"{second},write_bytes_per_sec,read_bytes_per_sec", 10, row => $"{At(600 + (10 * row))},9000000,{700 + row}");
        AssertGives(549e6, _files.Writes(quiet + busy, "--outage 60s"));
    }

    /// <summary>The second header may lie beyond the titles that are searched, and beyond the sample.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(45)]
    [InlineData(70)]
    [InlineData(150)]
    [InlineData(300)]
    public void A_wider_recording_may_begin_anywhere(int quietRows)
    {
        var busy = Table("time,usr,sys,wai,read,writ,recv", 200, row =>
            $"{At(600 + (10 * (quietRows + row)))},2.5,1.{row},0.{row},{700 + row},{9_000_000 + (row % 7)},{row}");
        AssertGives(549e6, _files.Writes(Later(quietRows) + _title + busy, "--outage 60s"));
    }

    [Fact]
    public void A_row_of_units_or_of_groups_is_no_recording()
    {
        static string Recording(int fromS, int rate) => Table(
            "epoch,dsk/total,\nepoch,read,writ", 20, row => $"{1_779_156_000 + fromS + (10 * row)},{700 + row},{rate + (row % 7)}");
        AssertGives(549e6, _files.Writes(Recording(0, 1_000_000) + Recording(200, 9_000_000), "--outage 60s"));
        var withUnits = Table("time,read,writ\ntime,bytes,bytes", 20, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}");
        var withTypes = Table("time,writ\ntimestamp,bigint", 20, row => $"{At(200 + (10 * row))},{1_000_000 + row}");
        AssertGives(549e6, _files.Writes(withUnits + withTypes, "--outage 60s"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void The_periods_of_a_report_are_no_recording(int count)
    {
        var periods = Table("start,end", count, row => $"{At(20_000 * row)},{At(20_000 * (row + 1))}");
        var log = Table("host,start,end", 12, row => $"db{row % 2},{At(1000 * row)},{At((1000 * row) + 89 + row)}");
        AssertGives(202e6, Confirmed(_files.Outages(periods + log), ":2:"));
    }

    [Theory]
    [InlineData("host,time,version,interval", "db,{0},12.5,10")]
    [InlineData("time,peak", "{0},50000000")]
    public void A_summary_with_a_time_is_no_recording(string header, string cells)
    {
        var summary = $"{header}\n{string.Format(CultureInfo.InvariantCulture, cells, At(0))}\n";
        var table = Table("time,read,writ", 20, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}");
        AssertGives(549e6, Confirmed(_files.Writes(summary + table, "--outage 60s"), ":2:"));
        AssertGives(549e6, _files.Writes(table + summary, "--outage 60s"));
    }

    [Fact]
    public void A_row_of_placeholders_is_no_header()
    {
        var table = Table("trigger,time,writ", 20, row => row == 9 ? (FormattableString)$"time,n/a,n/a" : $"wal,{At(10 * row)},9000000");
        AssertGives(549e6, _files.Writes(table, "--outage 60s"));
    }

    [Fact]
    public void A_recording_may_begin_with_an_empty_value()
    {
        var busy = Table($"time,writ\n{At(0)},", 10, row => $"{At(10 + (10 * row))},{9_000_000 + (row % 7)}");
        AssertGives(549e6, _files.Writes(busy + Later(), "--outage 60s"));
    }

    [Fact]
    public void An_earlier_recording_of_one_row_is_named() =>
        MessageAssert.InOrder(_files.Writes($"time,writ\n{At(0)},9000000\n{Later()}", "--outage 60s").Errors, ":2:", "above the header");

    [Fact]
    public void A_table_of_totals_below_a_log_is_no_recording()
    {
        var log = Table("host,duration_s,cause,ticket", 12, row => $"db{row % 2},{89 + row},net,T{row}");
        AssertGives(202e6, Confirmed(_files.Outages($"{log},,host,duration_s\n,,db0,564\n,,db1,570\n")));
    }

    [Fact]
    public void An_export_of_sysstat_may_gain_a_column()
    {
        const string Start = "# hostname;interval;timestamp;DEV;tps";
        var before = Table($"{Start};wkB/s;await", 20, row => $"db;10;{At(10 * row)} UTC;sda;9.5;{1000 + row}.5;0.5");
        var after = Table($"{Start};dkB/s;wkB/s;await", 10, row => $"db;10;{At(200 + (10 * row))} UTC;sda;9.5;0.5;{8789 + row}.5;0.5");
        AssertGives(549e6, _files.Writes(before + after, "--outage 60s"));
    }

    [Fact]
    public void Appended_JSON_of_iostat_is_read_without_the_reports_since_the_boot()
    {
        static string Report(int atS, int kibPerS) => FormattableString.Invariant(
            $$"""{ "timestamp": "{{At(atS)}}", "disk": [{ "disk_device": "sda", "wkB/s": {{kibPerS}}.5 }] }""");
        static string Recording(int fromS, int kibPerS)
        {
            var reports = Enumerable.Range(0, 20).Select(row => Report(fromS + (10 * row), row == 0 ? 90_000 : kibPerS + row));
            return $$"""{ "sysstat": { "hosts": [{ "nodename": "db", "statistics": [{{string.Join(",\n", reports)}}] }] } }""";
        }

        var file = _files.Save($"{Recording(0, 1000)}\n{Recording(200, 8789)}\n", "iostat.json");
        AssertGives(549e6, Size("--outage 60s", "--writes", file));
    }

    [Fact]
    public void Names_of_groups_are_not_the_header()
    {
        var table = Table("time,read,writ", 20, row => $"{At(10 * row)},{700 + row},{9_000_000 + (row % 7)}");
        AssertGives(549e6, _files.Writes($"{_title}system,dsk/sda,\n{table}", "--outage 60s"));
    }

    private static string Later(int rows = 80) =>
        _title + Table("time,read,writ,usr", rows, row => $"{At(600 + (10 * row))},{800 + row},{1_000_000 + (row % 7)},2.5");
}
