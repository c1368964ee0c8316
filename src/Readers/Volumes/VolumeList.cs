namespace WalSweep.Readers;

/// <summary>A row of a list of volumes. <paramref name="Filter"/> says why the user's filters drop it, if they do.</summary>
internal sealed record VolumeRow(int Line, string[] Cells, string? Filter);

/// <summary>Reads a table with a row for each volume of a server.</summary>
internal sealed class VolumeList(LogTable table, VolumeRequest request, VolumeColumns columns, RowSelection selection)
{
    /// <summary>The states of a claim that Kubernetes has not bound yet, and of a shard that Elasticsearch has not placed.</summary>
    private static readonly string[] _withoutVolume = ["pending", "unassigned"];

    private readonly RowRemarks _remarks = new(table);
    private readonly List<Doubt> _doubts = [];
    private readonly HashSet<string> _seen = [];

    /// <summary>Includes the rows that a filter drops, because totals cover them too.</summary>
    private readonly List<VolumeRow> _rows = [];

    public static OrDoubt<ListedVolumes> Read(LogTable table, VolumeRequest request) =>
        VolumeColumns.Find(table).Then(columns => RowSelection.Of(table, table.Choice.Where).Then(selection =>
        {
            var list = new VolumeList(table, request, columns, selection);
            return list.ReadRows() ?? list.AskForHost() ?? list.ReadVolumes();
        }));

    private Doubt? ReadRows()
    {
        // Reading stops early in a huge file, but leaves room for a subtotal or a few snapshots of each volume.
        var (all, mostRows, taken) = (table.AllColumns.ToArray(), 10 * request.MostVolumes, 0);
        var last = selection.Columns.Append(columns.Size).Append(columns.Rate ?? 0).Max();
        foreach (var read in table.Open(all))
        {
            if (!_remarks.Admit(read, last))
            {
                _remarks.ThrowIfRefused();
            }

            var row = new VolumeRow(read.LineNumber, Array.ConvertAll(all, column => read[column].ToString()), selection.WhyFiltered(read));
            if (WhyNoVolume(row) is { } reason)
            {
                _remarks.LeaveOut(row.Line, reason);
            }
            else if (CellText.IsMissing(row.Cells[columns.Size]) && CellText.IsMissing(row.Cells[columns.Rate ?? columns.Size]))
            {
                // Any other row without a size may be damaged.
                var isHarmless = row.Filter is not null || row.Cells.Intersect(_withoutVolume, StringComparer.OrdinalIgnoreCase).Any();
                _remarks.LeaveOutIncomplete(read, "it has no size", isHarmless);
            }
            else if (row.Filter is not null && _rows.Count >= mostRows)
            {
                _remarks.LeaveOut(row.Line, row.Filter);
            }
            else if (AddUnlessRepeated(row) is { } doubt)
            {
                return doubt;
            }

            taken += row.Filter is null ? 1 : 0;
            if (taken > mostRows)
            {
                throw TooMany();
            }
        }

        selection.RequireSome();
        return null;
    }

    private LogException TooMany() => new(0, FormattableString.Invariant($"a server can have at most {request.MostVolumes:N0} volumes"));

    private string? WhyNoVolume(VolumeRow row)
    {
        var (name, size) = (row.Cells[0], row.Cells[columns.Size]);
        var mayBeTotal = _rows.Count > 0 && table.HasTotals && table.Choice.Totals != ColumnChoice.Keep;
        return row switch
        {
            _ when table.HeaderLine > 0 && size == table.NameOf(columns.Size) => "the header is repeated",
            _ when mayBeTotal && (CellText.IsTotal(name) || CellText.IsAverage(name)) => "its name says that it sums up other rows",
            _ => null,
        };
    }

    /// <summary>Rows without a name may well be alike.</summary>
    private Doubt? AddUnlessRepeated(VolumeRow row)
    {
        var text = string.Join('\n', row.Cells);
        var hasName = table.AllColumns.Any(column => column != columns.Size && column != columns.Rate && row.Cells[column].Length > 0);
        if (!hasName || row.Filter is not null || _seen.Add(text) || table.Choice.Repeats == ColumnChoice.Keep)
        {
            _rows.Add(row);
            return null;
        }

        if (table.Choice.Repeats == ColumnChoice.Skip)
        {
            _remarks.LeaveOut(row.Line, "it repeats an earlier row");
            return null;
        }

        return RowRemarks.AskForRepeat(row.Line, ColumnChoice.Skip, ColumnChoice.Keep);
    }

    /// <summary>
    /// A list with a row for each replica repeats a volume's name on several hosts. A list of shards always covers a whole cluster.
    /// A server has only its own rows.
    /// </summary>
    private Doubt? AskForHost()
    {
        int FirstNamed(params string[] names) => names.SelectMany(wanted => table.Columns.Where(column =>
            table.WordsOf(column) is [var word, .. var rest] && word == wanted && rest is [] or ["name" or "id"])).FirstOrDefault(-1);
        var host = FirstNamed("host", "hostname", "node", "server", "osd", "replica", "ip");
        var name = FirstNamed("volume", "resource", "image", "pvc", "disk", "lv", "name");
        var taken = _rows.FindAll(row => row.Filter is null);
        bool HasSeveralHosts(IEnumerable<VolumeRow> rows) => rows.DistinctBy(row => row.Cells[host]).Skip(1).Any();
        bool IsOfCluster() => table.Columns.Any(column => table.WordsOf(column).Contains("shard"))
            ? HasSeveralHosts(taken)
            : name >= 0 && taken.GroupBy(row => row.Cells[name]).Any(HasSeveralHosts);
        if (host < 0 || table.Choice.Repeats is not null || selection.Columns.Contains(host) || !IsOfCluster())
        {
            return null;
        }

        var each = taken.CountBy(row => row.Cells[host]).OrderByDescending(rows => rows.Value).Select(rows => table.Only(host, rows.Key));
        return Doubt.Ask(0, $"the list has the volumes of more than one {table.Quote(host)}", each);
    }

    private OrDoubt<ListedVolumes> ReadVolumes()
    {
        RemovePools();
        Remove(table.Choice.Nested == ColumnChoice.Keep ? [] : NestedRows.Find(table, _rows), "it is a snapshot or a partition");
        var cells = new VolumeCells(table, request, _rows);
        List<double>? rates = null;
        if (!cells.Sizes(columns.Size).TryGet(out var sizes, out var doubt)
            || (columns.Rate is { } rate && !cells.Rates(rate).TryGet(out rates, out doubt)))
        {
            return doubt;
        }

        var areInBytes = AreRatesInBytes();
        var (sums, volumes) = (SettleParents(sizes).ToHashSet(), new List<ListedVolume>());
        sums = sums.Count > 0 ? sums : SkippedSums(sizes, rates);
        foreach (var (index, row) in _rows.Index())
        {
            if ((sums.Contains(index) ? "it is the sum of other rows" : row.Filter) is { } reason)
            {
                _remarks.LeaveOut(row.Line, reason);
            }
            else
            {
                volumes.Add(new(row.Line, sizes[index], rates?[index]) { IsRateInBytes = areInBytes?[index] ?? false });
            }
        }

        Check(volumes);
        var rateSource = columns.Rate is { } column ? table.Quote(column) : "the config";
        var note = $"Sizes are from {table.Quote(columns.Size)}, and write rates from {rateSource}.";
        var notes = string.Join(' ', [note, _remarks.Account(volumes.Count), .. _remarks.Notes]);
        return new ListedVolumes(volumes, notes, _doubts, table.Naming(columns.Size));
    }

    /// <summary>For each row; null if the file has no rates. Without an entry size, only a rate in bytes has no value.</summary>
    private List<bool>? AreRatesInBytes()
    {
        var cells = new VolumeCells(table, request with { EntryBytes = double.NaN }, _rows);
        return columns.Rate is { } column && cells.Rates(column).TryGet(out var rates, out _) ? rates.ConvertAll(double.IsNaN) : null;
    }

    private void Check(List<ListedVolume> volumes)
    {
        if (volumes.Count == 0)
        {
            throw new LogException(0, "the file lists no volumes");
        }

        if (volumes.Count > request.MostVolumes)
        {
            throw TooMany();
        }

        if (volumes.Exists(volume => volume.WritesPerS is double.NaN))
        {
            throw new LogException(0, "bytes per second need a fixed entry_bytes, and in this config it varies");
        }
    }

    /// <summary>lvs lists a thin pool beside the volumes in it.</summary>
    private void RemovePools()
    {
        var pool = Array.IndexOf(table.Header, "Pool");
        if (pool > 0 && table.Choice.Totals != ColumnChoice.Keep)
        {
            var pools = _rows.Select(row => row.Cells[pool]).Where(name => name.Length > 0).ToHashSet();
            Remove(_rows.FindAll(row => pools.Contains(row.Cells[0])), "it is the pool that holds other volumes");
        }
    }

    /// <summary>zfs lists tank above tank/mail, and its USED includes that. Returns the parents without data of their own.</summary>
    private IEnumerable<int> SettleParents(List<double> sizes)
    {
        var below = _rows.Zip(sizes).Where(one => one.First.Cells[0].LastIndexOf('/') > 0 && table.Choice.Totals != ColumnChoice.Keep)
            .ToLookup(one => one.First.Cells[0][..one.First.Cells[0].LastIndexOf('/')], one => one.Second);
        var parents = _rows.Index().Where(one => one.Item.Cells[0] is not ['/', ..] && below.Contains(one.Item.Cells[0]))
            .Select(one => (one.Index, Below: below[one.Item.Cells[0]].Sum())).ToList();
        parents.ForEach(parent => sizes[parent.Index] -= table.NameOf(columns.Size) == "USED" ? parent.Below : 0);
        return parents.Where(parent => sizes[parent.Index] <= Math.Max(0.02 * parent.Below, 1 << 20)).Select(parent => parent.Index);
    }

    private void Remove(List<VolumeRow> rows, string reason)
    {
        rows.ForEach(row => _remarks.LeaveOut(row.Line, reason));
        _rows.RemoveAll(rows.ToHashSet().Contains);
    }

    /// <summary>The indexes of the rows that are left out as sums. One that may be chance stays, and raises a doubt.</summary>
    private HashSet<int> SkippedSums(List<double> sizes, List<double>? rates)
    {
        var totals = new Totals();
        foreach (var (index, row) in _rows.Index())
        {
            totals.Add(columns.Size == 0 || columns.Rate == 0 ? "" : row.Cells[0], sizes[index], rates?[index] ?? 0);
        }

        var (sums, areCertain) = totals.Find();
        if (sums.Count == 0 || table.Choice.Totals is not null)
        {
            return table.Choice.Totals == ColumnChoice.Skip ? [.. sums] : [];
        }

        var first = _rows[sums[0]];
        if (areCertain || CellText.IsTotal(first.Cells[0]))
        {
            return [.. sums];
        }

        _doubts.Add(Totals.Ask(first.Line));
        return [];
    }
}
