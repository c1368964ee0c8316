namespace WalSweep.Readers;

/// <summary>The columns of a list of volumes: the size, and the write rate unless the config gives it.</summary>
internal sealed record VolumeColumns(int Size, int? Rate)
{
    private static readonly string[] _sizeWords = ["size", "lsize", "capacity", "provisioned"];
    private static readonly string[] _writeWords = ["write", "writes", "written", "w"], _rateWords = ["rate", "iops", "ops", "throughput"];

    private static readonly string[] _notSizeWords =
        ["avail", "available", "free", "id", "nr", "number", "minor", "port", "count", "replicas", "age", "pid", "vmid", "cpu", "cpus",
         "uptime", "ram", "vram", "rss", "swap", "read", "reads", .. _writeWords, .. _rateWords];

    /// <summary>These count only as a whole name, because "shard_size" is a size.</summary>
    private static readonly string[] _notSizeNames = ["docs", "shard", "ip"];

    private static readonly string[] _notRateWords =
        ["r", "rk", "rd", "read", "reads", "cpu", "processor", "mem", "memory",
         "latency", "error", "errors", "limit", "max", "quota", "cap", "burst", "baseline", "qos", .. _sizeWords];

    private static readonly Alternative _fromConfig =
        new("with the config's write rate", choice => choice with { Rate = ColumnChoice.None });

    public static OrDoubt<VolumeColumns> Find(LogTable table)
    {
        int[] numbers = [.. table.AllColumns.Where(column => table.SampleOf(column).Any(VolumeCells.IsAmount))];
        return FindSize(table, numbers).Then(size => table.Choice.Rate switch
        {
            null => WithRate(table, size, [.. numbers.Where(column => column != size && !table.IsNamed(column, _notRateWords))]),
            ColumnChoice.None => new VolumeColumns(size, null),
            var name => new VolumeColumns(size, table.Require(name, "write_rate")),
        });
    }

    private static OrDoubt<int> FindSize(LogTable table, int[] numbers)
    {
        if (table.Choice.Column is { } name)
        {
            return table.Require(name, "size");
        }

        bool IsMemory(int column) => Regex.IsMatch(table.NameOf(column), "mem(?!ber)", RegexOptions.IgnoreCase);
        bool IsOther(int column) =>
            table.IsNamed(column, _notSizeWords) || _notSizeNames.Contains(table.NameOf(column), StringComparer.OrdinalIgnoreCase);
        int[] possible = [.. numbers.Where(column => !IsOther(column) && !IsMemory(column))];
        var named = Array.FindAll(possible, column => table.IsNamed(column, _sizeWords) || table.ByteUnitOf(column) is { PerS: null });
        if (named is [var only])
        {
            return only;
        }

        var withUnits = Array.FindAll(possible, column => table.Has(column, 0.5, VolumeCells.IsSize));
        var each = (named.Length > 0 ? named : withUnits.Length > 0 ? withUnits : possible).Select(column =>
            new Alternative($"with sizes from {table.Quote(column)}", choice => choice with { Column = table.KeyOf(column) }));
        var message = possible.Length == 0 ? "the file lists no volumes with sizes" : "cannot tell which column has the sizes";
        return Doubt.Ask(table.HeaderLine, message, each);
    }

    private static OrDoubt<VolumeColumns> WithRate(LogTable table, int size, int[] others)
    {
        Alternative From(int column) =>
            new($"with write rates from {table.Quote(column)}", choice => choice with { Rate = table.KeyOf(column) });
        var named = Array.FindAll(others, column => table.WordsOf(column) is ["iops"] || table.IsNamed(column, _writeWords));
        if (named is [var only])
        {
            // Cloud providers list the IOPS that a volume may use, which are round numbers. Measured IOPS may include reads.
            var isOfWrites = table.IsNamed(only, _writeWords) && !table.NameOf(only).Contains("read", StringComparison.OrdinalIgnoreCase);
            if (isOfWrites)
            {
                return new VolumeColumns(size, only);
            }

            return table.Has(only, 1, cell => CellText.NumberOf(cell) % 100 == 0)
                ? Doubt.Ask(table.HeaderLine, $"{table.Quote(only)} may be a limit, not a load", [_fromConfig, From(only)])
                : Doubt.Ask(table.HeaderLine, $"{table.Quote(only)} may include reads", [From(only), _fromConfig]);
        }

        var possible = named.Length > 0 ? named : Array.FindAll(others, column => MayBeRate(table, column));
        if (possible.Length == 0)
        {
            return new VolumeColumns(size, null);
        }

        // The config's rate must be among the few offers that are shown.
        var offers = possible.Select(From).ToList();
        offers.Insert(Math.Min(offers.Count, 2), _fromConfig);
        return Doubt.Ask(table.HeaderLine, "cannot tell which column has the write rates", offers);
    }

    private static bool MayBeRate(LogTable table, int column)
    {
        static bool IsRate(string text) => text.Contains('/') || text.EndsWith("ps", StringComparison.Ordinal) || text.Contains("per_");
        return table.HeaderLine == 0 || table.IsNamed(column, _rateWords) || table.ByteUnitOf(column)?.PerS > 0
            || table.SampleOf(column).Append(table.NameOf(column)).Any(IsRate);
    }
}
