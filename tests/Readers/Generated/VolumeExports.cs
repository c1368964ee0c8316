namespace WalSweep.Tests.Readers.Generated;

/// <summary>Lists of volumes, from a spreadsheet, <c>kubectl get pvc</c> or <c>lvs</c>.</summary>
internal static class VolumeExports
{
    /// <summary>A volume without a write rate of its own has 1 MB/s.</summary>
    public const string Config = """
        { "name": "list", "count": 1, "protocols": ["v2"], "server": { "volumes": 1, "bandwidth": "none" },
          "parameters": { "write_rate": "1MB/s", "entry_bytes": "4KiB" }, "weather": { "outage": "1s" } }
        """;

    private const double _gi = 1 << 30, _entryBytes = 4096, _configBytesPerS = 1e6;

    public static Export Any(Form form) => form.Any<Func<Form, Export>>(Table, Table, Table, Table, Kubectl, Lvs)(form);

    private static Export Table(Form form)
    {
        var damage = form.Harm("volumes", Damage.RepeatedRows, Damage.TooManyFields, Damage.Totals, Damage.Totals);
        int count = form.Whole(damage == Damage.Totals ? 2 : 3, 8);
        var sheet = new Sheet(form, count);
        string name = form.Any("name", "volume", "Volume ID");
        sheet.Add(name, row => $"vol-{(char)('a' + row)}");
        var size = form.Header<Heading>(
            [new("size_gb", 1e9), new("Size (GiB)", _gi), new("capacity_bytes", 1), new("size_mib", 1 << 20), new("size", _gi)],
            [new("GB", 1e9), new("provisioned [TiB]", 1024 * _gi), new("disk_gb", 1e9), new("quota_gib", _gi)]);
        var sizes = AddColumn(form, sheet, count, size, size.Name == "size" ? form.Any("GiB", " GiB", "Gi") : "", (10 * _gi, 900 * _gi));
        var (rates, rate) = (default(Column?), form.Header<Heading>(
            [new("writes_per_s", _entryBytes), new("write_iops", _entryBytes), new("write MB/s", 1e6), new("write_rate", 1e6)],
            [new("wkB/s", 1024), new("w/s", _entryBytes), new("write Mbit/s", 1e6 / 8), new("ingest MiB/s", 1 << 20)]));
        if (!form.Has("sizes only", 0.25))
        {
            rates = AddColumn(form, sheet, count, rate, rate.Name == "write_rate" ? "MB/s" : "", (2e5, 8e6));
        }

        sheet.AddExtras(
            ("pool", _ => form.Any("ssd", "hdd")), ("replicas", _ => Entry.Of(form.Whole(2, 3))), ("status", _ => "in-use"),
            ("read_iops", _ => Entry.Of(form.Whole(10, 9000))), ("created", row => $"2026-01-{13 + row}"));
        if (damage == Damage.Totals)
        {
            int row = form.Has("the total comes first", 0.15) ? 0 : count;
            sheet.Insert(row, (name, Sums.Label(form)), (size.Name, sizes.Total), (rate.Name, rates?.Total ?? ""));
        }

        return new(Subject.Volumes, sheet.Write(damage), sizes.Bytes, rates?.Bytes ?? (count * _configBytesPerS));
    }

    private static Column AddColumn(Form form, Sheet sheet, int count, Heading heading, string unit, (double Least, double Most) bytes)
    {
        int decimals = bytes.Least / heading.Bytes >= 10 ? 0 : form.Whole(2, 3);
        Entry[] cells =
            [.. Enumerable.Range(0, count).Select(_ => Entry.Of(form.Between(bytes.Least, bytes.Most) / heading.Bytes, decimals))];
        Entry WithUnit(Entry cell) => unit.Length == 0 ? cell : cell.Text + unit;
        sheet.Add(heading.Name, row => WithUnit(cells[row]));
        var total = Sums.Of(cells);
        return new(WithUnit(total), double.Parse(total.Text, CultureInfo.InvariantCulture) * heading.Bytes);
    }

    /// <summary>Round sizes, of which one is often the sum of others by chance.</summary>
    private static int[] RoundSizes(Form form) =>
        [.. Enumerable.Range(0, form.Whole(2, 8)).Select(_ => form.Any(1, 5, 8, 10, 20, 40, 50, 100, 250, 500, 2048))];

    private static Export Kubectl(Form form)
    {
        form.Harm("kubectl get pvc");
        int[] sizes = RoundSizes(form);
        var rows = sizes.Select((size, row) => $"{$"data-db-{row}",-12}Bound    pvc-{form.Whole(1 << 28, 1 << 30):x8}   "
            + $"{(size == 2048 ? "2Ti" : $"{size}Gi"),-11}RWO            standard       {form.Whole(2, 400)}d\n");
        const string Header = "NAME        STATUS   VOLUME         CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n";
        return new(Subject.Volumes, new(Header + string.Concat(rows), ".txt"), sizes.Sum() * _gi, sizes.Length * _configBytesPerS);
    }

    /// <summary>Its units are powers of 1,024, a size that was rounded up has a &lt;, and most columns are empty.</summary>
    private static Export Lvs(Form form)
    {
        form.Harm("lvs");
        int[] sizes = RoundSizes(form);
        string[] cells = Array.ConvertAll(sizes, size => (form.Chance(0.2) ? "<" : "") + (size == 2048 ? "2.00t" : $"{size}.00g"));
        int width = cells.Max(cell => cell.Length);
        var rows = cells.Select((cell, row) => $"  data{row} vg0 -wi-ao---- {cell.PadLeft(width)}{new string(' ', 52)}\n");
        string header = $"  LV    VG  Attr       {"LSize".PadRight(width)} Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert\n";
        return new(Subject.Volumes, new(header + string.Concat(rows), ".txt"), sizes.Sum() * _gi, sizes.Length * _configBytesPerS);
    }

    /// <summary>The sum of a column, as a cell and in bytes.</summary>
    private readonly record struct Column(Entry Total, double Bytes);
}
