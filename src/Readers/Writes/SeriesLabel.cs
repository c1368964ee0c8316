namespace WalSweep.Readers;

/// <summary>A column of a write history that may tell several series apart.</summary>
internal sealed class SeriesLabel(LogTable table, int column)
{
    private const int _mostSeries = 1000;

    private static readonly string[] _words =
        ["host", "hostname", "node", "server", "instance", "device", "dev", "disk", "volume", "pod", "cluster", "series", "metric", "id",
         "name", "port", "shard", "db", "database", "datname"];

    private readonly Dictionary<string, Series>.AlternateLookup<ReadOnlySpan<char>> _series =
        new Dictionary<string, Series>(StringComparer.OrdinalIgnoreCase).GetAlternateLookup<ReadOnlySpan<char>>();

    private Series? _last;
    private int _rows, _changes;

    public static Alternative OneSeries { get; } = new("as one series", choice => choice with { Host = [ColumnChoice.None] });

    public int Column => column;

    public int Count => _series.Dictionary.Count;

    public bool IsNamed { get; } =
        table.WordsOf(column).Except(["no", "nr", "num", "number", "index"]).ToList() is [.., var last] && _words.Contains(last);

    public bool HasNames { get; } = !table.Has(column, LogTable.Most, cell => WriteColumns.IsValue(cell) && !CellText.IsAddress(cell));

    public bool MayNameSeries => IsNamed || !(table.HasMeasurements(column) || RowIntervals.IsNamed(table, column));

    /// <summary>False if one series is the total of the others, or counts reads.</summary>
    public bool AddsUp => !_series.Dictionary.Keys.Any(name => IsOfReads(name) || name == "all" || CellText.IsTotal(name.Trim('_')));

    /// <summary>Whether it has a few values that repeat.</summary>
    public bool Varies => Count is > 1 and <= _mostSeries && Count < _rows;

    public bool Alternates => 5 * _changes >= 4 * _rows;

    /// <summary>Whether its values share a time span, instead of following each other.</summary>
    public bool Overlaps
    {
        get
        {
            var sorted = _series.Dictionary.Values.OrderBy(series => series.From).ToList();
            return sorted.Zip(sorted.Skip(1)).Any(pair => pair.Second.From <= pair.First.To);
        }
    }

    /// <summary>A reading for each series, the busiest first, since that one needs the most WAL.</summary>
    public IEnumerable<Alternative> Each => _series.Dictionary.Values.Where(series => !IsOfReads(series.Name))
        .OrderByDescending(series => series.Load).Select(series => table.Only(column, series.Name));

    public void LookAt(LogRows row, WriteSample sample)
    {
        var cell = row[column];
        _rows++;
        if (Count <= _mostSeries && (_last is null || !cell.SequenceEqual(_last.Name)))
        {
            if (!_series.TryGetValue(cell, out _last))
            {
                _last = new(cell.ToString(), sample);
                _series[cell] = _last;
            }

            _changes++;
        }

        _last!.Add(sample);
    }

    /// <summary>A host may be called "read-1", so another series must be named as the writes.</summary>
    private bool IsOfReads(string name) =>
        WriteColumns.NamesReads(LogTable.Words(name)) && _series.Dictionary.Keys.Select(LogTable.Words).Any(WriteColumns.NamesWrites);

    private sealed class Series(string name, WriteSample first)
    {
        private double _previous = first.Value, _largest, _rise, _fall;
        private int _rises, _falls;

        public string Name => name;

        public long From { get; private set; } = first.Ticks;

        public long To { get; private set; } = first.Ticks;

        /// <summary>Values that run one way are a counter, whose load is its change. The load of others is their peak.</summary>
        public double Load => (_rises, _falls) switch
        {
            _ when _rises > 4 * _falls => _rise,
            _ when _falls > 4 * _rises => _fall,
            _ => _largest,
        };

        public void Add(WriteSample sample)
        {
            (From, To, _largest) = (Math.Min(From, sample.Ticks), Math.Max(To, sample.Ticks), Math.Max(_largest, sample.Value));
            if (sample.Value > _previous)
            {
                (_rises, _rise) = (_rises + 1, _rise + sample.Value - _previous);
            }
            else if (sample.Value < _previous)
            {
                (_falls, _fall) = (_falls + 1, _fall + _previous - sample.Value);
            }

            _previous = sample.Value;
        }
    }
}
