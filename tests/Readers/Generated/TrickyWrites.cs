namespace WalSweep.Tests.Readers.Generated;

/// <summary>Write histories whose first reading is often wrong.</summary>
internal static class TrickyWrites
{
    private const double _ki = 1024, _mi = _ki * _ki, _gi = _mi * _ki, _segment = 16 * _mi;

    /// <summary>What <c>size</c> adds for these systems.</summary>
    private const double _postgresHeadroom = 1.1, _galeraHeadroom = 1.2;

    private static readonly Heading[] _rates =
    [
        new("write_MB/s", 1e6), new("WAL (MiB/s)", _mi), new("wal_bytes_per_sec", 1), new("Disk writes [kB/s]", 1e3),
        new("written_mb_per_s", 1e6),
    ];

    public static Export Restarts(Form form)
    {
        form.Harm("restarts");
        var (load, burst) = Load(form, form.Any(15, 60, 300, 3600));
        var restarts = new List<int>();
        int wanted = form.Pick("restarts:", 2, 2, 3, 4);
        foreach (int step in form.Shuffled(Enumerable.Range(2, load.Count - 4)))
        {
            bool isApart = restarts.TrueForAll(other => Math.Abs(other - step) >= 3);
            if (restarts.Count < wanted && isApart && (step < burst.First || step > burst.Last + 1))
            {
                restarts.Add(step);
            }
        }

        var heading = form.Pick<Heading>(
            "header", new("wal_bytes_total", 1), new("master_repl_offset", 1), new("Innodb_os_log_written", 1),
            new("node_disk_written_bytes_total", 1), new("total_written_mb", 1e6), new("wal_bytes", 1));
        double[] counter = new double[load.Count];
        counter[0] = load.BytesPerS[0] * load.StepS * form.Pick("steps before the first row:", 1, 5, 40, 300, 5000);
        for (int step = 1; step < load.Count; step++)
        {
            double written = load.BytesPerS[step - 1] * load.StepS;
            counter[step] = restarts.Contains(step) ? written * form.Between(0.02, 0.9) : counter[step - 1] + written;
        }

        var sheet = Timed(form, load);
        sheet.Add(heading.Name, row => Entry.Of(counter[row] / heading.Bytes, heading.Bytes == 1 ? 0 : 2));
        return load.In(Finish(form, sheet));
    }

    public static Export NamedHost(Form form)
    {
        form.IsOdd("--writes-host");
        var (load, _) = Load(form, form.Any(60, 300, 900));
        int servers = form.Whole(2, 4), lagS = form.Pick("series apart by", 0, 1, 7, 14);
        var loads = form.Shuffled(Enumerable.Range(0, servers).Select(server => server == 0 ? load : load.Quieter(form)));
        var names = form.Any<string[]>(
            ["alpha", "beta", "gamma", "delta"], ["10.0.0.4", "10.0.0.5", "10.0.1.4", "10.0.1.5"], ["1", "2", "3", "4"],
            ["pg-0:9187", "pg-1:9187", "pg-2:9187", "pg-3:9187"]);
        string host = form.Pick("hosts in", "host", "instance", "pod", "shard", "Cluster Member");
        var (clock, sheet) = (new Clock(form, 1), new Sheet(form, load.Count * servers));
        sheet.Add(TimeName(form), row => clock.At((row / servers * load.StepS) + (row % servers * lagS)));
        sheet.Add(host, row => names[row % servers]);
        if (form.Has("counters", 0.35))
        {
            sheet.Add("wal_bytes_total", row => Entry.Of((4e10 * (1 + (row % servers))) + loads[row % servers].BytesBefore(row / servers)));
        }
        else
        {
            var heading = form.Pick("header", _rates);
            sheet.Add(heading.Name, row => Entry.Of(loads[row % servers].BytesPerS[row / servers] / heading.Bytes, 3));
        }

        return load.In(Finish(form, sheet)) with { Options = ["--writes-host", host] };
    }

    public static Export UnitColumn(Form form)
    {
        form.Harm("writes with a unit column");
        var (load, _) = Load(form, form.Any(10, 60, 300, 3600));
        var units = form.Any<Heading[]>(
            [new("B/s", 1), new("kB/s", 1e3), new("MB/s", 1e6)], [new("B/s", 1), new("KiB/s", _ki), new("MiB/s", _mi)],
            [new("bit/s", 0.125), new("kbit/s", 125), new("Mbit/s", 125e3)], [new("MB/min", 1e6 / 60), new("GB/min", 1e9 / 60)],
            [new("Bytes/Second", 1), new("Kilobytes/Second", 1e3), new("Megabytes/Second", 1e6)], [new("KB/sec", 1e3), new("MB/sec", 1e6)]);
        form.Traits.Add($"units like {units[^1]}");
        units = form.Has("one unit for all rows", 0.25) ? [form.Any(units)] : units;
        Heading UnitOf(int row) => units.LastOrDefault(unit => unit.Bytes <= load.BytesPerS[row], units[0]);
        var sheet = Timed(form, load);
        sheet.Add(
            form.Pick("header", "write_rate", "WAL rate", "Write throughput", "writes", "value"),
            row => Entry.Of(load.BytesPerS[row] / UnitOf(row).Bytes, 3));
        sheet.Add(form.Pick("units in", "unit", "Unit", "units", "uom", "rate_unit"), row => UnitOf(row).Name);
        return load.In(Finish(form, sheet));
    }

    /// <summary>The gcache holds what a node replicates and what it receives.</summary>
    public static Export GaleraCounters(Form form)
    {
        form.IsOdd("two Galera counters");
        var (load, _) = Load(form, form.Any(60, 300, 900));
        double share = form.Between(0.15, 0.85), before = form.Between(1e9, 9e11);
        string prefix = form.Pick("prefix", "wsrep_", "wsrep_", "WSREP_", "mysql_global_status_wsrep_");
        string Name(string rest) => prefix + (prefix == "WSREP_" ? rest.ToUpperInvariant() : rest);
        var sheet = Timed(form, load);
        sheet.Add(Name("replicated_bytes"), row => Entry.Of(share * (before + load.BytesBefore(row))));
        sheet.Add(Name("received_bytes"), row => Entry.Of((1 - share) * (before + load.BytesBefore(row))));
        sheet.AddExtras(
            (Name("cluster_size"), _ => Entry.Of(3)), (Name("last_committed"), row => Entry.Of((before + load.BytesBefore(row)) / 1700)),
            (Name("local_recv_queue"), _ => Entry.Of(form.Whole(0, 4))));
        return load.In(Finish(form, sheet)) with { Options = ["--system", "galera"], Headroom = _galeraHeadroom };
    }

    /// <summary>The file has no writes at all, so it has no truth.</summary>
    public static Export OtherQuantity(Form form)
    {
        form.IsOdd("not bytes written");
        var (load, _) = Load(form, form.Any(60, 300, 3600));
        var heading = form.Pick<Heading>(
            "header", new("read_bytes_per_s", 1), new("rkB/s", _ki), new("Disk Read Bytes/sec", 1), new("ReadThroughput (MB/s)", 1e6),
            new("node_disk_read_bytes_total", 1), new("mem_used_bytes", 1), new("free_space_mb", 1e6), new("replication_lag_bytes", 1),
            new("kB_dscd/s", _ki), new("download Mbit/s", 125e3), new("cache_size_mb", 1e6), new("bytes_scanned_per_sec", 1));
        bool isCounter = heading.Name.EndsWith("_total", StringComparison.Ordinal);
        var sheet = Timed(form, load);
        sheet.Add(heading.Name, row => Entry.Of(isCounter ? 5e10 + load.BytesBefore(row) : load.BytesPerS[row] / heading.Bytes, 1));
        return load.In(Finish(form, sheet)) with { Truth = [] };
    }

    public static Export CompressedSegments(Form form)
    {
        form.IsOdd("compressed segments");
        int gapS = form.Any(5, 12, 30, 60), inOutage = form.Whole(50, 60), quiet = form.Whole(5, 30), busy = form.Whole(70, 100);
        int count = quiet + busy + form.Whole(5, 30), first = form.Whole(0, 90000), timeline = form.Whole(1, 12), slower = form.Whole(1, 5);
        int[] times = new int[count];
        for (int row = 1; row < count; row++)
        {
            times[row] = times[row - 1] + (gapS * (row > quiet && row <= quiet + busy ? 1 : slower));
        }

        string ending = form.Pick("ending", ".gz", ".gz", ".zst", ".lz4", ".bz2", ".xz", ".br", ".lzo");
        string folder = form.Pick("folder", "", "", "wal_005/", "/var/lib/pgsql/archive/");
        bool hasChecksum = form.Has("pgBackRest's checksums", 0.2);
        string Checksum() => hasChecksum ? "-" + string.Concat(Enumerable.Range(0, 5).Select(_ => $"{form.Whole(0, 1 << 30):x8}")) : "";
        double bytes = _segment * form.Between(0.05, 0.6);
        var (clock, sheet) = (new Clock(form, 1), new Sheet(form, count));
        var (name, size, time) = form.Pick(
            "headers", ("name", "size", "modification"), ("Key", "Size", "LastModified"), ("file", "bytes", "mtime"),
            ("Name", "Length", "LastWriteTime"));
        sheet.Add(name, row => $"{folder}{timeline:X8}{(first + row) / 256:X8}{(first + row) % 256:X8}{Checksum()}{ending}");
        sheet.Add(size, _ => Entry.Of(bytes * form.Between(0.8, 1.2)));
        sheet.Add(time, row => clock.At(times[row]));
        return ForPostgres(new(Subject.Writes, sheet.Write(Damage.None), inOutage * _segment) { OutageS = inOutage * gapS });
    }

    public static Export PeriodInWords(Form form)
    {
        form.IsOdd("a period in words");
        var (load, _) = Load(form, form.Any(10, 60, 300, 900));
        var heading = form.Pick<Heading>(
            "header", new("hourly_rate_mb", 1e6 / 3600), new("wal_gb_hourly", 1e9 / 3600), new("Daily write rate (GB)", 1e9 / 86400),
            new("WAL MB (per hour)", 1e6 / 3600), new("write rate, MiB a minute", _mi / 60), new("wal_gib_per_day", _gi / 86400),
            new("per_minute_rate_kb", 1e3 / 60), new("Write rate [MB/15min]", 1e6 / 900), new("weekly_rate_gb", 1e9 / 604800),
            new("writeRateMbPerHr", 1e6 / 3600), new("WAL rate (thousand bytes/s)", 1e3), new("write rate (GB/24h)", 1e9 / 86400));
        int decimals = Entry.DecimalsFor(load.BytesPerS[0] / heading.Bytes, form);
        var sheet = Timed(form, load);
        sheet.Add(heading.Name, row => Entry.Of(load.BytesPerS[row] / heading.Bytes, decimals));
        return load.In(Finish(form, sheet));
    }

    /// <summary>A row is stored only when the rate changes, so the burst is a single row.</summary>
    public static Export StoredOnChange(Form form)
    {
        form.IsOdd("stored on change");
        var (load, burst) = Load(form, form.Any(10, 60, 300, 900));
        double repeats = form.Pick("share of quiet rows left out:", 0, 0, 0.2, 0.4);
        for (int step = 1; step < load.Count - 1; step++)
        {
            bool isQuiet = step < burst.First || step > burst.Last + 1;
            if ((step > burst.First && step <= burst.Last) || (isQuiet && form.Chance(repeats)))
            {
                load.BytesPerS[step] = load.BytesPerS[step - 1];
            }
        }

        int[] steps = [.. Enumerable.Range(0, load.Count).Where(step => step == 0 || load.BytesPerS[step] != load.BytesPerS[step - 1])];
        var (clock, sheet, heading) = (new Clock(form, load.StepS), new Sheet(form, steps.Length), form.Pick("header", _rates));
        sheet.Add(TimeName(form), row => clock.At(steps[row] * load.StepS));
        sheet.Add(heading.Name, row => Entry.Of(load.BytesPerS[steps[row]] / heading.Bytes, 3));
        return load.In(Finish(form, sheet));
    }

    public static Export SegmentCounts(Form form)
    {
        form.IsOdd("segment counts");
        var (load, _) = Load(form, form.Any(300, 900, 3600), leastBytesPerS: 2e6);
        bool isRunning = form.Has("a running count", 0.6);
        int before = form.Whole(100, 900000);
        double Count(int row) => before + Math.Floor(load.BytesBefore(row) / _segment);
        var sheet = Timed(form, load);
        if (isRunning)
        {
            string name = form.Pick("header", "archived_count", "pg_stat_archiver_archived_count", "wal_segments_total", "WALs archived");
            sheet.Add(name, row => Entry.Of(Count(row)));
            sheet.AddExtras(("failed_count", _ => Entry.Of(2)));
        }
        else
        {
            sheet.Add(form.Pick("header", "segments", "wal_files", "new WAL segments"), row => Entry.Of(Count(row + 1) - Count(row)));
        }

        return ForPostgres(load.In(Finish(form, sheet)));
    }

    /// <summary>Each row covers the interval before its time. One row covers the whole burst, as when the collector was held up.</summary>
    public static Export Intervals(Form form)
    {
        form.Harm("intervals");
        var (load, burst) = Load(form, form.Any(10, 60, 600));
        Array.Fill(load.BytesPerS, load.BytesPerS[burst.First], burst.First, burst.Last - burst.First + 1);
        int[] steps = [.. Enumerable.Range(0, load.Count).Where(step => step < burst.First || step >= burst.Last)];
        int LengthS(int step) => load.StepS * (step == burst.Last ? burst.Last - burst.First + 1 : 1);
        if (form.Has("sadf", 0.5))
        {
            return load.In(Sadf(form, load, steps, LengthS));
        }

        form.IsOdd("a script's own names");
        var (clock, sheet, heading) = (new Clock(form, load.StepS), new Sheet(form, steps.Length), form.Pick("header", _rates));
        sheet.Add(form.Pick("time in", "timestamp", "end_time", "sampled_at"), row => clock.At((steps[row] + 1) * load.StepS));
        var (name, unitS) = form.Pick(
            "interval in", ("interval", 1.0), ("interval_s", 1), ("elapsed_seconds", 1), ("period_ms", 0.001), ("Window (s)", 1));
        sheet.Add(name, row => Entry.Of(LengthS(steps[row]) / unitS));
        if (form.Has("the bytes of each interval", 0.4))
        {
            sheet.Add("bytes_written", row => Entry.Of(load.BytesPerS[steps[row]] * LengthS(steps[row])));
        }
        else
        {
            sheet.Add(heading.Name, row => Entry.Of(load.BytesPerS[steps[row]] / heading.Bytes, 3));
        }

        return load.In(Finish(form, sheet));
    }

    /// <summary>The rate is steady, and the last digit steps once in 40 rows or more.</summary>
    public static Export RoundedCounter(Form form)
    {
        form.IsOdd("a rounded counter");
        var (unit, decimals) = form.Pick<(Heading, int)>(
            "rounded to", (new("TB", 1e12), 2), (new("TiB", _ki * _gi), 2), (new("GB", 1e9), 0), (new("GiB", _gi), 1),
            (new("TB", 1e12), 3));
        int stepS = form.Any(10, 30, 60), outageS = stepS * form.Whole(3, 10);
        double digit = unit.Bytes / Math.Pow(10, decimals), rowsPerDigit = form.Between(40, 90), start = digit * form.Between(120, 900);
        double bytesPerS = digit / rowsPerDigit / stepS;
        var (clock, sheet) = (new Clock(form, stepS), new Sheet(form, (int)(rowsPerDigit * form.Between(3.2, 6))));
        sheet.Add(TimeName(form), row => clock.At(row * stepS));
        Entry Value(int row) => Entry.Of((start + (bytesPerS * stepS * row)) / unit.Bytes, decimals);
        if (form.Has("units in the cells", 0.5))
        {
            sheet.Add(form.Pick("header", "wal_bytes_total", "Total written", "Data Units Written"), row => $"{Value(row).Text} {unit}");
        }
        else
        {
            sheet.Add($"{form.Pick("header", "Total written", "WAL total")} ({unit})", Value);
        }

        // A shorter outage would be covered by the 4 MiB that are always kept.
        outageS = Math.Max(outageS, 60);
        return new(Subject.Writes, Finish(form, sheet), bytesPerS * outageS) { OutageS = outageS };
    }

    /// <summary>The burst outlasts the outage, so the steps outside it decide nothing.</summary>
    private static (TrueWrites Load, (int First, int Last) Burst) Load(Form form, int stepS, double leastBytesPerS = 3e5)
    {
        int outageSteps = form.Whole(stepS < 60 ? 6 : 2, 8), first = form.Whole(8, 30), last = first + outageSteps + form.Whole(0, 4);
        double usual = leastBytesPerS * Math.Pow(30, form.Next()), burst = form.Between(2.5, 10);
        double Share(int step) => step >= first && step <= last ? burst * form.Between(0.95, 1.05) : form.Between(0.8, 1.2);
        double[] rates = [.. Enumerable.Range(0, last + form.Whole(8, 30)).Select(step => usual * Share(step))];
        return (new(rates, stepS, outageSteps), (first, last));
    }

    private static ExportText Sadf(Form form, TrueWrites load, int[] steps, Func<int, int> lengthS)
    {
        var (columns, before, after, unit) = form.Any(
            ("DEV;tps;rkB/s;wkB/s;dkB/s;areq-sz;aqu-sz;await;%util", "nvme0n1;41.20;3.10", "0.00;64.00;0.02;0.41;3.50", _ki),
            ("DEV;tps;rd_sec/s;wr_sec/s;avgrq-sz;avgqu-sz;await;svctm;%util", "dev8-0;41.20;6.20", "128.00;0.02;0.41;0.30;3.50", 512),
            ("tps;rtps;wtps;dtps;bread/s;bwrtn/s;bdscd/s", "41.20;1.20;40.00;0.00;6.20", "0.00", 512));
        form.Traits.Add($"columns {columns}");
        var start = new DateTime(2026, 5, 4).AddDays(form.Whole(0, 100)).AddSeconds(form.Whole(0, 3));
        bool isEpoch = form.Has("sadf -U", 0.25);
        string Time(DateTime time) =>
            isEpoch ? Entry.Of((time - DateTime.UnixEpoch).TotalSeconds).Text : Clock.Spell(time, "u")[..^1] + " UTC";
        var rows = steps.Select(step => $"db1;{lengthS(step)};{Time(start.AddSeconds((step + 1) * load.StepS))};{before};"
            + $"{Entry.Of(load.BytesPerS[step] / unit, 2).Text};{after}\n");
        return new($"# hostname;interval;timestamp;{columns}\n{string.Concat(rows)}", ".csv");
    }

    private static Export ForPostgres(Export export) => export with { Options = ["--system", "postgres"], Headroom = _postgresHeadroom };

    private static string TimeName(Form form) => form.Any("time", "Time", "timestamp", "ts", "date");

    private static Sheet Timed(Form form, TrueWrites load)
    {
        var (clock, sheet) = (new Clock(form, load.StepS), new Sheet(form, load.Count));
        sheet.Add(TimeName(form), row => clock.At(row * load.StepS));
        return sheet;
    }

    private static ExportText Finish(Form form, Sheet sheet)
    {
        sheet.AddExtras(
            ("cpu_percent", _ => Entry.Of(form.Between(2, 90), 1)), ("connections", _ => Entry.Of(form.Whole(20, 400))),
            ("region", _ => "eu-west-1"));
        if (form.Has("newest first", 0.1))
        {
            sheet.Reverse();
        }

        return sheet.Write(Damage.None);
    }
}
