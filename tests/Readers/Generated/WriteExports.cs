namespace WalSweep.Tests.Readers.Generated;

/// <summary>Write histories as a table of times and values, from a dashboard, a script or a spreadsheet.</summary>
internal static class WriteExports
{
    private const double _ki = 1024, _mi = _ki * _ki, _gi = _mi * _ki;

    private static readonly Heading[] _rates =
    [
        new("wal MB/s", 1e6), new("MB/s", 1e6), new("WAL (MiB/s)", _mi), new("write_bytes_per_second", 1), new("wal_kb_per_s", 1e3),
        new("Disk write throughput [KB/s]", 1e3), new("wal_bytes_per_sec", 1), new("Write rate (Mbit/s)", 1e6 / 8),
        new("wal GB/h", 1e9 / 3600), new("wal_mb_per_min", 1e6 / 60), new("rate(pg_stat_wal_bytes_total[5m])", 1), new("wkB/s", _ki),
    ];

    private static readonly Heading[] _oddRates =
    [
        new("value", 1), new("WAL (Mb/s)", 1e6 / 8), new("wal_Mbps", 1e6 / 8), new("wal MBps", 1e6), new("kbit/s", 125),
        new("Gbps", 1e9 / 8), new("MByte/sec", 1e6), new("wal Mo/s", 1e6), new("wMB/s", _mi), new("kB_wrtn/s", _ki),
        new("bwrtn/s", 512), new("wr_sec/s", 512), new("TransactionLogsGeneration", 1), new("bits_per_second", 0.125),
    ];

    private static readonly Heading[] _amounts =
        [new("VolumeWriteBytes", 1), new("Sum", 1), new("bytes_written", 1), new("wal_mb", 1e6), new("WAL written (GiB)", _gi)];

    private static readonly Heading[] _oddAmounts = [new("value", 1), new("wal_gb", 1e9), new("delta", 1), new("kB_wrtn", _ki)];

    private static readonly Heading[] _counters =
        [new("wal_bytes_total", 1), new("master_repl_offset", 1), new("wal_bytes", 1), new("total_written_mb", 1e6)];

    private static readonly Heading[] _oddCounters = [new("value", 1), new("pos", 1), new("wal_gb", 1e9), new("written KiB", _ki)];

    public static Export Table(Form form)
    {
        string kind = form.Any("rates", "rates", "rates", "bytes per period", "a counter", "a counter", "LSNs", "increase");
        Damage[] own = kind switch
        {
            "a counter" => [Damage.FailedReadings, Damage.Restart],
            "LSNs" => [Damage.FailedReadings],
            "bytes per period" => [Damage.Totals],
            _ => [],
        };
        var damage = form.Harm(kind, [Damage.ClocksGoBack, Damage.RepeatedRows, Damage.TooManyFields, .. own, .. own]);
        int stepS = damage == Damage.ClocksGoBack ? form.Any(300, 600, 900) : form.Pick("step", 10, 15, 60, 60, 300, 900, 3600, 86400);
        var truth = TrueWrites.Of(form, stepS);
        var heading = HeadingOf(form, kind);
        int servers = damage != Damage.Totals && form.IsOdd("several series", 0.15) ? form.Whole(2, 3) : 1;
        var loads = form.Shuffled(Enumerable.Range(0, servers).Select(server => server == 0 ? truth : truth.Quieter(form)));
        var values = loads.ConvertAll(load => ValuesOf(form, kind, heading, load, damage));

        bool isWide = servers > 1 && form.Has("a column for each series", 0.3);
        int lagS = servers > 1 && !isWide && form.Has("series sampled apart", 0.5) ? 3 : 0;
        var rows = Enumerable.Range(0, truth.Count)
            .SelectMany(step => Enumerable.Range(0, isWide ? 1 : servers).Select(server => (Step: step, Server: server))).ToList();
        rows = servers > 1 && form.Has("one series after the other", 0.3) ? [.. rows.OrderBy(row => row.Server)] : rows;
        int? changeS = damage == Damage.ClocksGoBack ? stepS * form.Whole(4, truth.Count - 4) : null;
        var clock = new Clock(form, lagS > 0 ? 1 : stepS, changeS, stepS <= 60 ? ["serial", "dd-MM HH:mm:ss"] : ["serial"]);

        var sheet = new Sheet(form, rows.Count);
        string time = form.Header(["time", "Time", "timestamp", "ts", "date"], ["sampled", "t", "collected_at", "bucket"], 0.08);
        sheet.Add(time, row => clock.At((rows[row].Step * stepS) + (rows[row].Server * lagS)));
        if (servers > 1 && !isWide)
        {
            sheet.Add(form.Header(["instance", "host", "server"], ["box", "src"]), row => $"db-{rows[row].Server + 1}");
        }

        foreach (int column in Enumerable.Range(0, isWide ? servers : 1))
        {
            sheet.Add(isWide ? $"db-{column + 1} {heading}" : heading.Name, row => values[rows[row].Server + column][rows[row].Step]);
        }

        AddExtras(form, sheet);
        if (form.Has("newest first", 0.12))
        {
            sheet.Reverse();
        }

        if (damage == Damage.Totals)
        {
            sheet.Insert(rows.Count, (time, Sums.Label(form)), (heading.Name, Sums.Of(values[0])));
        }

        return truth.In(sheet.Write(damage));
    }

    private static Heading HeadingOf(Form form, string kind) => kind switch
    {
        "rates" => form.Header(_rates, _oddRates, 0.3),
        "bytes per period" => form.Header(_amounts, _oddAmounts, 0.3),
        "a counter" => form.Header(_counters, _oddCounters, 0.3),
        "LSNs" => new(form.Header(["lsn", "pg_current_wal_lsn", "sent_lsn"], ["position", "x"]), 1),
        _ => form.Pick<Heading>(
            "header", new("increase(pg_stat_wal_bytes_total[1m])", 1 / 60.0), new("sum(increase(wal_bytes_total[5m]))", 1 / 300.0),
            new("increase(node_disk_written_bytes_total{device=\"sdb\"}[1h])", 1 / 3600.0)),
    };

    private static Entry[] ValuesOf(Form form, string kind, Heading heading, TrueWrites load, Damage damage)
    {
        double scale = (kind is "rates" or "increase" ? 1 : load.StepS) / heading.Bytes;
        int decimals = heading.Bytes == 1 && kind != "rates" ? 0 : Entry.DecimalsFor(load.BytesPerS[0] * scale, form);
        if (kind is not ("a counter" or "LSNs"))
        {
            return Array.ConvertAll(load.BytesPerS, rate => Entry.Of(rate * scale, decimals));
        }

        int harmed = form.Whole(2, TrueWrites.QuietSteps - 3), failures = form.Whole(1, 2);
        double stepBytes = load.BytesPerS[0] * load.StepS, start = stepBytes * form.Any(20, 300, 5000) * form.Between(1, 2);
        double sinceRestart = load.BytesPerS[harmed - 1] * load.StepS * form.Next();
        return [.. Enumerable.Range(0, load.Count).Select(step =>
        {
            double bytes = damage == Damage.FailedReadings && step >= harmed && step < harmed + failures ? 0
                : damage == Damage.Restart && step >= harmed ? sinceRestart + load.BytesBefore(step) - load.BytesBefore(harmed)
                : start + load.BytesBefore(step);
            return kind == "LSNs" ? $"{(long)bytes >> 32:X}/{(long)bytes & uint.MaxValue:X}" : Entry.Of(bytes / heading.Bytes, decimals);
        })];
    }

    private static void AddExtras(Form form, Sheet sheet)
    {
        sheet.AddExtras(
            ("cpu_percent", _ => Entry.Of(form.Between(2, 90), 1)),
            ("connections", _ => Entry.Of(form.Whole(20, 400))),
            ("id", row => Entry.Of(row + 1)),
            ("region", _ => "eu-west-1"),
            ("latency_ms", _ => Entry.Of(form.Between(0.2, 9), 2)));
        if (form.IsOdd("a column that looks like writes", 0.1))
        {
            string name = form.Pick("extra column", "mem_used_bytes", "read MB/s", "xact_commit");
            sheet.Add(name, row => name == "read MB/s" ? Entry.Of(form.Between(1, 300), 1) : Entry.Of(1.4e9 + (4096.0 * row * row)));
        }
    }
}

/// <summary>A column's name, and the bytes, or bytes per second, that a value of 1 stands for.</summary>
internal sealed record Heading(string Name, double Bytes)
{
    public override string ToString() => Name;
}

/// <summary>The sums that spreadsheets add.</summary>
internal static class Sums
{
    public static string Label(Form form) => form.Pick("total named", "Total", "Grand Total", "", "all", "Yhteensä", "合計");

    public static Entry Of(IEnumerable<Entry> cells) => new(
        cells.Sum(cell => decimal.Parse(cell.Text, CultureInfo.InvariantCulture)).ToString(CultureInfo.InvariantCulture), IsNumber: true);
}
