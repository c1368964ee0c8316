namespace WalSweep.Readers;

/// <summary>Finds the time and the value columns of a write history.</summary>
internal sealed class WriteColumns(LogTable table)
{
    private static readonly string[] _timeWords = ["time", "timestamp", "ts", "t", "date", "datetime", "epoch", "clock", "zeit"];
    private static readonly string[] _writeWords =
        ["wal", "write", "writes", "written", "writ", "wrtn", "bwrtn", "wr", "wk", "w", "wsec", "xlog", "wbytes",
         "writebytes", "diskwrite"];

    private static readonly string[] _readWords =
        ["read", "reads", "bread", "r", "rk", "rkb", "rd", "rsec", "rbytes", "readbytes", "diskread", "fetched", "scanned", "gelesen"];

    /// <summary>Quantities that monitors record beside the bytes written.</summary>
    private static readonly string[] _otherQuantities =
        ["dscd", "cpu", "mem", "memory", "util", "latency", "await", "lag", "net", "network", "rx", "tx", "free", "used", "capacity",
         "connections", "sessions", "threads", "usr", "idl", "iowait", "temperature", "pids", .. _readWords];

    private static readonly string[] _otherWords =
        ["id", "label", "anomaly", "index", "count", "samplecount", "series", "port", "timeline", "interval", "iops", "ops", "tps", "wtps",
         "records", "fpi", "name", "xact", "failed", .. _otherQuantities];

    /// <summary>Quantities in bytes that are not writes. If no column names the writes, the user must confirm them.</summary>
    private static readonly string[] _otherBytes =
        ["cache", "cached", "heap", "rss", "swap", "available", "avail", "usage", "temp", "backup", "delay", "behind", "queue", "limit",
         "download", "downloaded", "upload", "uploaded", "inbound", "outbound", "ingress", "egress", "receive", "transmit", "discarded",
         "sent", "received", "recv", "database", "private", "virtual", "pool", "committed", "working"];

    private static readonly string[] _segmentWords = ["archived", "segment", "segments", "wals"];
    private static readonly string[] _statistics =
        ["avg", "average", "mean", "min", "minimum", "max", "maximum", "peak", "total", "all", "io"];

    /// <summary>Galera's cache holds the write sets of this node and those of all others.</summary>
    private static readonly string[] _galeraCounters = ["wsrep_replicated_bytes", "wsrep_received_bytes"];

    /// <summary>How much speaks for a column as the writes, from least to most.</summary>
    private enum Rank { Other, Unknown, Hint, Unit, WritesWithUnit }

    /// <summary>Names of positions in a log, which are always counters of bytes.</summary>
    public static string[] PositionWords { get; } = ["lsn", "offset", "position"];

    public static bool IsNumber(string cell) => CellText.KindOf(cell) == CellKind.Number;

    public static bool IsValue(string cell) => IsNumber(cell) || WriteCells.IsValue(cell);

    public static bool NamesWrites(List<string> words) => words.Exists(_writeWords.Contains) || NamesBlockIo(words, "o", "out", "output");

    /// <summary>Whether a column's new name suggests another quantity, or a change between a counter and its steps.</summary>
    public static bool ChangesMeaning(List<string> before, List<string> after)
    {
        string[] ofCounting = ["total", "counter", "cumulative", "delta", "diff", "increase", .. PositionWords];
        var namesOtherQuantity = after.Except(before).Intersect([.. _otherWords, .. _otherBytes]).Any();
        var changesCounting = ofCounting.Any(word => before.Contains(word) != after.Contains(word));
        return namesOtherQuantity || changesCounting || (NamesReads(after) && !NamesReads(before));
    }

    public static bool NamesReads(List<string> words) =>
        !NamesWrites(words) && (words.Exists(_readWords.Contains) || NamesBlockIo(words, "i", "in", "input"));

    /// <summary>Whether a column has Docker's "12MB / 100MB": the bytes read and written so far.</summary>
    public static bool HasBlockIo(LogTable table, int column) => table.IsNamed(column, ["block", "blk", "blkio", "blockio"])
        && table.Has(column, 0.5, cell => cell.Split('/', StringSplitOptions.TrimEntries) is [_, var written] && IsValue(written));

    /// <summary>Whether the sample has only zeros and negative values. A lone −1 stands for a failed reading.</summary>
    public static bool HasNoPositives(LogTable table, int column) =>
        table.Has(column, 1, cell => cell != "-1" && (cell[0] == '-' || !cell.AsSpan().ContainsAnyInRange('1', '9')));

    /// <summary>A clause for a column in which most cells of the sample are no values.</summary>
    public static string LackOfNumbers(LogTable table, int column)
    {
        var amount = table.SampleOf(column).Any(IsValue) ? "too few" : "no";
        var scope = table.SampleCount < TableHead.SampleRows ? "" : $" in its first {table.SampleCount} rows";
        return $"column {table.Quote(column)} has {amount} numbers{scope}";
    }

    /// <summary>A column that has the look or the name of a time is never replaced by another, even if it cannot be parsed.</summary>
    public OrDoubt<TimeColumn> FindTime()
    {
        var finder = new TimeFinder(table);
        if (table.Choice.Time is { } given)
        {
            return finder.At(table.Require(given, "time"));
        }

        var found = PossibleTimes(finder).Select(finder.At).Distinct().ToList();
        if (found is [var only])
        {
            return only;
        }

        if (found.Count > 0)
        {
            return Doubt.Ask(table.HeaderLine, "several columns have times", found.Select(time => TimesFrom(time.Column)));
        }

        var ordered = Fitting(column => table.Width > 1 && table.Has(column, 0.5, IsNumber) && IsInOrder(column));
        var advice = ordered.Count > 0 ? "no column has dates" : $"no column has times; name one with {table.Choice.Spell("time", "NAME")}";
        return Doubt.Confirm(table.HeaderLine, advice, ordered.Select(TimesFrom));
    }

    /// <summary>The column with the writes, or several that add up to them.</summary>
    public OrDoubt<int[]> FindValues(TimeColumn time)
    {
        if (table.Choice.Column is { } given)
        {
            var names = LogTable.Find(table.Header, given) == -1 ? given.Split('+', StringSplitOptions.TrimEntries) : [given];
            return Array.ConvertAll(names, name => table.Require(name, "column"));
        }

        var galera = Fitting(column =>
            _galeraCounters.Any(name => table.NameOf(column).EndsWith(name, StringComparison.OrdinalIgnoreCase)));
        if (galera is [var one, var other] && table.IsNamed(one, ["received"]) != table.IsNamed(other, ["received"]))
        {
            return galera.ToArray();
        }

        if (Fitting(column => HasBlockIo(table, column)) is [var pair])
        {
            var message = $"column {table.Quote(pair)} has two amounts, and the second is the bytes written if this is from docker stats";
            var half = From(pair) with { Meaning = $"from the second half of column {table.Quote(pair)}" };
            return Doubt.Confirm(table.HeaderLine, message, [half]);
        }

        var likely = table.SampleColumn is { } sample ? [sample] : LikelyValues(time);
        var reads = likely.FindAll(column => NamesReads(table.WordsOf(column)));
        likely.RemoveAll(column => !NamesWrites(table.WordsOf(column))
            && ((reads.Count > 0 && RankOf(column) == Rank.Other) || MeasuresOther(column)));
        if (WritesWithoutNumbers().Except(time.Columns).ToList() is [var empty, ..] && !likely.Exists(MayStandInForWrites))
        {
            var advice = $"export it again, or name another column with {table.Choice.Spell("column", "COLUMN")}";
            return RefuseWithColumns(time, $"{LackOfNumbers(table, empty)}; {advice}.");
        }

        return likely switch
        {
            [] when reads is [var first, ..] => Doubt.Refuse(
                table.HeaderLine, $"column {table.Quote(first)} seems to count reads, not writes; export the bytes written", ""),
            [] => AskForColumn(time),
            _ when likely.TrueForAll(column => WhyNotWrites(column) is not null) =>
                Doubt.Confirm(table.HeaderLine, WhyNotWrites(likely[0])!, likely.Take(Doubt.MostColumns).Select(From)),
            [var only] => new[] { only },
            _ when table.Header.Length == 0 && !likely.Exists(HasUnit) => AskForColumn(time),
            { Count: > Doubt.MostColumns } => Doubt.Confirm(
                table.HeaderLine, $"{likely.Count} columns could be the writes, and only the first {Doubt.MostColumns} were tried",
                likely.Take(Doubt.MostColumns).Select(From)),
            _ => Doubt.Ask(table.HeaderLine, DoubtAbout(likely), [.. likely.Select(From), .. Sums(likely)]),
        };
    }

    /// <summary>Whether neither an option, a name nor a unit suggests that a column has the writes.</summary>
    public bool LacksEvidence(int column) => table.Choice.Column is null && RankOf(column) <= Rank.Unknown;

    /// <summary>Objects if a column stands in for an empty one, or if its name speaks of something else.</summary>
    private string? WhyNotWrites(int column)
    {
        if (IsPosition(column))
        {
            return null;
        }

        if (!NamesWrites(table.WordsOf(column)) && WritesWithoutNumbers().Where(IsEmpty).ToList() is [var empty, ..])
        {
            return $"{LackOfNumbers(table, empty)}, and {table.Quote(column)} may be something else";
        }

        // In a long table, a column such as MetricName says what the values are.
        var metrics = table.Named("metric", "name", "measurement").Where(other => table.CountValues(other) == 1)
            .SelectMany(other => LogTable.Words(table.SampleOf(other)[0])).Intersect(_readWords.Where(word => word.Length > 2));
        var word = table.WordsOf(column).Intersect([.. _otherQuantities, .. _otherBytes]).Concat(metrics).FirstOrDefault();
        return word is null ? null : $"column {table.Quote(column)} does not seem to have writes, because the file calls it "
            + $"{QuotedText.Of(word)}. Export the bytes written if you can";
    }

    /// <summary>Docker calls reads "block input", and writes "block output". "Block I/O" is both.</summary>
    private static bool NamesBlockIo(List<string> words, params string[] directions) =>
        words is ["block" or "blk" or "blkio", var next, .. var rest] && directions.Contains(next) && !rest.Contains("o");

    private string DoubtAbout(List<int> likely)
    {
        var names = QuotedText.OfAll(likely.ConvertAll(table.NameOf));
        return likely.TrueForAll(LacksEvidence)
            ? $"cannot tell which column has the writes, if any ({names})"
            : $"several columns could be the writes ({names})";
    }

    private Doubt AskForColumn(TimeColumn time) =>
        RefuseWithColumns(time, $"cannot tell which column has the writes; name it with {table.Choice.Spell("column", "COLUMN")}.");

    private Doubt RefuseWithColumns(TimeColumn time, string problem)
    {
        var columns = table.AllColumns.Except(time.Columns).ToLookup(column => table.Has(column, 0.5, IsValue), table.NameOf);
        var lists = columns.Select(names => $" Columns {(names.Key ? "with" : "without")} numbers: {QuotedText.OfAll([.. names])}.");
        return Doubt.Refuse(table.HeaderLine, problem + string.Concat(lists), "");
    }

    /// <summary>The columns that are named like the writes, but have no values. A column "disk" with text names a device.</summary>
    private IEnumerable<int> WritesWithoutNumbers()
    {
        bool HintsAtWrites(int column) =>
            (table.ByteUnitOf(column) is not null || table.IsNamed(column, ["disk", "lsn"])) && !NamesOtherBytes(column);
        return table.Columns.Where(column => NamesWrites(table.WordsOf(column)) || (HintsAtWrites(column) && IsEmpty(column)))
            .Where(HasPlaceholders);
    }

    /// <summary>Whether most cells are empty, or have one text such as "No data". Different texts are names or times.</summary>
    private bool HasPlaceholders(int column)
    {
        if (table.SampleCount == 0 || table.Has(column, 0.5, IsValue))
        {
            return false;
        }

        // Under a name with a unit, such as wal_mb, any text stands in for a number.
        var texts = table.SampleOf(column).Where(cell => !CellText.IsMissing(cell) && !IsValue(cell)).Distinct();
        return table.ByteUnitOf(column) is not null || texts.Count() <= 1;
    }

    /// <summary>Without such evidence, a column only happens to have numbers. A name such as "value" fits any metric.</summary>
    private bool MayStandInForWrites(int column) => NamesWrites(table.WordsOf(column)) || IsPosition(column)
        || column == table.SampleColumn || table.WordsOf(column) is ["value" or "size" or "length"]
        || (RankOf(column) > Rank.Unknown && !NamesOtherBytes(column) && !table.IsNamed(column, ["size"]));

    private bool NamesOtherBytes(int column) => table.IsNamed(column, [.. _otherQuantities, .. _otherBytes]);

    private bool IsEmpty(int column) => table.SampleOf(column).All(cell => CellText.IsMissing(cell));

    private List<int> Fitting(Func<int, bool> fits) => [.. table.AllColumns.Where(fits)];

    private Alternative TimesFrom(int column) =>
        new($"with times from {table.Quote(column)}", choice => choice with { Time = table.KeyOf(column) });

    public Alternative From(int column) =>
        new($"from column {table.Quote(column)}", choice => choice with { Column = table.KeyOf(column) });

    /// <summary>Any large number could be Unix time, so numbers under another name count only if no column is plainly the time.</summary>
    private List<int> PossibleTimes(TimeFinder finder)
    {
        static bool IsTimeText(string cell) => !IsNumber(cell) && (TimeText.IsTime(cell) || TimeText.IsTimeOfDay(cell));
        var found = Fitting(column => table.Has(column, 0.5, IsTimeText) || (table.IsNamed(column, _timeWords) && finder.HasDates(column))
            || (table.WordsOf(column) is [var word] && _timeWords.Contains(word)));
        if (found.Count == 0)
        {
            var moments = finder.Moments();
            found = Fitting(column => !table.IsNamed(column, [.. _writeWords, .. PositionWords, .. _otherWords])
                && (finder.HasDates(column) || moments.Contains(new(column)) || HasSerialDays(column)));
            found = found.FindAll(IsInOrder) is [_, ..] ordered ? ordered : found;
        }

        var varying = found.FindAll(column => table.CountValues(column) > 1);
        return varying.Count > 0 ? varying : found;
    }

    private List<int> LikelyValues(TimeColumn time)
    {
        var ranked = table.AllColumns.Except(time.Columns).Where(column => table.Has(column, 0.5, IsValue))
            .Select(column => (Column: column, Rank: RankOf(column))).OrderByDescending(one => one.Rank)
            .ThenByDescending(one => table.WordsOf(one.Column).Intersect(["wal", "disk", "total", "out"]).Count()).ToList();

        // If a column names both the writes and a unit, only columns with a unit compete with it, unless they name something else. In a
        // wide table or beside dstat's "writ", only the columns of the best rank compete.
        var (best, bestRank) = ranked.FirstOrDefault();
        var isNamed = bestRank == Rank.WritesWithUnit;
        ranked.RemoveAll(one => isNamed && one.Rank == Rank.Unit
            && (table.IsNamed(one.Column, _otherBytes) || (table.IsNamed(one.Column, ["disk"]) && IsTotalOf(one.Column, best))));
        var least = bestRank switch
        {
            Rank.WritesWithUnit => ranked.Count(one => one.Rank == Rank.Unit) > 3 ? Rank.WritesWithUnit : Rank.Unit,
            Rank.Other => Rank.Other,
            > Rank.Unknown when ranked.Count(one => one.Rank == Rank.Unknown) > 3 || table.NameOf(best) == "writ" => Rank.Hint,
            _ => Rank.Unknown,
        };
        return [.. ranked.Where(one => one.Rank >= least).Select(one => one.Column)];
    }

    /// <summary>Different columns in the same unit may be parts of one log, such as the writes of two databases.</summary>
    private Alternative[] Sums(List<int> likely)
    {
        var unit = table.ByteUnitOf(likely[0]);
        var rank = unit is null ? RankOf(likely[0]) : Rank.Unit;
        var parts = likely.FindAll(column => table.ByteUnitOf(column) == unit && RankOf(column) >= rank && !IsPosition(column));
        var shared = parts.Select(table.WordsOf).Aggregate(table.WordsOf(likely[0]), (words, next) => [.. words.Intersect(next)]);
        parts.RemoveAll(column => table.IsNamed(column, _statistics.Except(shared)) || likely.Exists(part => IsTotalOf(column, part)));
        if (parts.DistinctBy(column => string.Join(' ', table.SampleOf(column))).Count() < Math.Max(2, parts.Count))
        {
            return [];
        }

        var key = string.Join('+', parts.Select(column => table.KeyOf(column).Contains('+') ? $"{column + 1}" : table.KeyOf(column)));
        return [new($"from the sum of {string.Join(" and ", parts.Select(table.Quote))}", choice => choice with { Column = key })];
    }

    /// <summary>A part has its total's name and more, as "Disk Write Bytes/sec" has that of "Disk Bytes/sec".</summary>
    private bool IsTotalOf(int total, int part) => table.WordsOf(total).ToHashSet().IsProperSubsetOf(table.WordsOf(part));

    /// <summary>Whether a column may have a spreadsheet's whole days: 46200, 46201 and so on.</summary>
    private bool HasSerialDays(int column)
    {
        if (!table.Has(column, LogTable.Most, cell => TimeText.IsSerialDay(cell)) || !IsInOrder(column))
        {
            return false;
        }

        var days = table.SampleOf(column).Select(CellText.NumberOf).Where(double.IsFinite).ToList();
        return days.Max() - days.Min() <= 2 * days.Count;
    }

    /// <summary>Whether numbers rise, or fall, nearly all the way. A total or a broken row may be among them.</summary>
    private bool IsInOrder(int column)
    {
        var numbers = table.SampleOf(column).Select(CellText.NumberOf).ToList();
        var signs = numbers.Zip(numbers.Skip(1), (from, to) => to.CompareTo(from)).Where(sign => sign != 0).ToList();
        return signs.Count > 0 && Math.Abs(signs.Sum()) >= 0.7 * signs.Count;
    }

    private bool IsPosition(int column) => table.IsNamed(column, PositionWords) || table.Has(column, LogTable.Most, WriteCells.IsLsn);

    private bool HasUnit(int column) => IsPosition(column) || table.ByteUnitOf(column) is not null
        || ByteUnit.IsScaled(table.NameOf(column)) || !table.Has(column, LogTable.Most, IsNumber);

    private bool MeasuresOther(int column) =>
        !HasUnit(column) && (table.IsNamed(column, ["temp", .. _otherQuantities]) || table.NameOf(column).AsSpan().ContainsAny('%', '°'));

    private Rank RankOf(int column)
    {
        // Beside their sizes, the names of segments are a list of files.
        var namesFiles = table.Has(column, 0.5, WriteSource.IsSegment) && table.Named("size", "length", "bytes") is [_, ..];
        if (namesFiles || table.Has(column, 1, CellText.IsAddress) || (NamesReads(table.WordsOf(column)) && !IsPosition(column)))
        {
            return Rank.Other;
        }

        var name = table.NameOf(column);
        var hasUnit = HasUnit(column);
        var words = table.WordsOf(column);
        var isWritten = NamesWrites(words) || (IsPosition(column) && words is not ["offset" or "position"]);
        if (table.IsNamed(column, _otherWords) || name.Contains('%', StringComparison.Ordinal) || RowIntervals.IsNamed(table, column))
        {
            return (isWritten && hasUnit) || table.IsNamed(column, _segmentWords) ? Rank.Hint : Rank.Other;
        }

        // iostat's kB_wrtn only repeats the rate beside it, and the size of a log is not its growth.
        if (hasUnit && !table.Header.Contains($"{name}/s") && !table.IsNamed(column, ["size"]))
        {
            return isWritten ? Rank.WritesWithUnit : Rank.Unit;
        }

        return isWritten || hasUnit ? Rank.Hint : Rank.Unknown;
    }
}
