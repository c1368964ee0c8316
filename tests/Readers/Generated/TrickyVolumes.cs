namespace WalSweep.Tests.Readers.Generated;

/// <summary>Lists of volumes whose first reading is often wrong. All have the config's write rate.</summary>
internal static class TrickyVolumes
{
    private const double _gi = 1 << 30, _configBytesPerS = 1e6;

    private static readonly string[] _names = ["mail", "wiki", "orders", "vm-101-disk-0", "pgdata", "build-cache", "media"];

    public static Export UnitColumn(Form form)
    {
        form.Harm("volumes with a unit column");
        var units = form.Any<Heading[]>(
            [new("MiB", 1 << 20), new("GiB", _gi), new("TiB", 1024 * _gi)], [new("MB", 1e6), new("GB", 1e9), new("TB", 1e12)],
            [new("Mi", 1 << 20), new("Gi", _gi), new("Ti", 1024 * _gi)],
            [new("megabytes", 1e6), new("gigabytes", 1e9), new("terabytes", 1e12)]);
        form.Traits.Add($"units like {units[1]}");
        var rows = Enumerable.Range(0, form.Whole(2, 7)).Select(_ => form.Any(0, 1, 1, 2))
            .Select(unit => (Unit: units[unit], Number: unit == 2 ? form.Between(1, 3) : form.Between(100, 900))).ToList();
        var sheet = new Sheet(form, rows.Count);
        sheet.Add(form.Any("name", "volume"), row => _names[row]);
        sheet.Add(form.Pick("header", "size", "Capacity"), row => Entry.Of(rows[row].Number, 2));
        sheet.Add(form.Pick("units in", "unit", "Units", "size_unit", "uom"), row => rows[row].Unit.Name);
        return Of(sheet, rows.Sum(row => row.Number * row.Unit.Bytes), rows.Count);
    }

    /// <summary>Snapshots are marked by their names, as in <c>rbd du</c> and <c>zfs list</c>, or by a column.</summary>
    public static Export Snapshots(Form form)
    {
        form.IsOdd("snapshots");
        int[] sizes = Sizes(form);
        string mark = form.Pick("snapshots marked by", "@", "@", "type", "snapshot_of"), pool = form.Any("", "", "tank/");
        var rows = new List<(string Name, int Size, string Parent)>();
        for (int volume = 0; volume < sizes.Length; volume++)
        {
            string name = pool + _names[volume];
            int snapshots = form.Whole(volume == 0 ? 1 : 0, 3);
            char separator = mark == "@" ? '@' : '-';
            rows.AddRange(Enumerable.Range(1, snapshots).Select(day => ($"{name}{separator}daily-{day}", sizes[volume], name)));
            rows.Add((name, sizes[volume], ""));
        }

        var sheet = new Sheet(form, rows.Count);
        var (nameColumn, sizeColumn) = form.Pick("headers", ("NAME", "PROVISIONED"), ("NAME", "VOLSIZE"), ("volume", "size"));
        string unit = form.Any(" GiB", "GiB", "Gi");
        sheet.Add(nameColumn, row => rows[row].Name);
        sheet.Add(sizeColumn, row => $"{rows[row].Size}{unit}");
        if (mark == "type")
        {
            sheet.Add(form.Any("TYPE", "kind"), row => rows[row].Parent.Length > 0 ? "snapshot" : "volume");
        }
        else if (mark == "snapshot_of")
        {
            sheet.Add(mark, row => rows[row].Parent);
        }

        if (form.Has("a total", 0.5))
        {
            string label = form.Pick("total named", "<TOTAL>", "Total", "TOTAL:");
            sheet.Insert(rows.Count, (nameColumn, label), (sizeColumn, $"{sizes.Sum()}{unit}"));
        }

        return Of(sheet, sizes.Sum() * _gi, sizes.Length);
    }

    /// <summary>A cloud's list of disks gives their limits, which say nothing about their load.</summary>
    public static Export ProvisionedIops(Form form)
    {
        form.IsOdd("provisioned IOPS");
        int[] sizes = Sizes(form);
        var (size, type, iops, throughput) = form.Pick(
            "headers", ("Size (GiB)", "gp3", "Iops", "Throughput"), ("size_gib", "io2", "provisioned_iops", "provisioned_throughput_mbps"),
            ("Size (GiB)", "PremiumV2_LRS", "diskIOPSReadWrite", "diskMBpsReadWrite"), ("capacity_gib", "ssd", "Max IOPS", "Max MB/s"),
            ("size_gib", "gold", "write_iops_limit", "write MB/s limit"));
        var sheet = new Sheet(form, sizes.Length);
        sheet.Add(form.Any("VolumeId", "name"), row => _names[row]);
        sheet.Add(size, row => Entry.Of(sizes[row]));
        sheet.Add(form.Any("VolumeType", "sku"), _ => type);
        bool areAlike = form.Has("one limit for all", 0.4);
        sheet.Add(iops, _ => Entry.Of(areAlike ? 3000 : form.Any(3000, 5000, 6000, 16000)));
        if (form.Has("a throughput limit", 0.6))
        {
            sheet.Add(throughput, _ => Entry.Of(areAlike ? 125 : form.Any(125, 250, 500)));
        }

        return Of(sheet, sizes.Sum() * _gi, sizes.Length);
    }

    private static int[] Sizes(Form form) => [.. Enumerable.Range(0, form.Whole(2, 7)).Select(_ => form.Whole(10, 900))];

    private static Export Of(Sheet sheet, double bytes, int count) =>
        new(Subject.Volumes, sheet.Write(Damage.None), bytes, count * _configBytesPerS);
}
