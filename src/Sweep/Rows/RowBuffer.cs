using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// One row group. For each scenario, call <see cref="Begin"/>, then <see cref="Add"/> for each version in order. Single-threaded; filling
/// allocates nothing.
/// </summary>
internal sealed class RowBuffer
{
    private readonly bool _poison;
    private readonly int _protocolCount;
    private readonly RowGroupBuffer _buffer;
    private readonly long[] _scenarios;
    private readonly byte[] _protocols;
    private readonly ColumnBuffer[] _varied;
    private readonly WeatherColumns _weather;
    private readonly OutcomeColumns _outcome;
    private int _rowCount;
    private int _nextProtocol;

    /// <summary>With <paramref name="poison"/>, <see cref="Clear"/> writes impossible values, so that tests expose stale reads.</summary>
    public RowBuffer(RowSchema schema, int scenarioCapacity, bool poison = false)
    {
        (ScenarioCapacity, _poison, _protocolCount) = (scenarioCapacity, poison, schema.Protocols.Count);
        _buffer = new RowGroupBuffer(schema.Table, checked(scenarioCapacity * _protocolCount));
        ColumnBuffer Of(RowColumn column) => _buffer.Columns[schema.IndexOf(column)];

        _scenarios = Of(RowColumns.Scenario).Int64s;
        _protocols = Of(schema.Protocol).Bytes;
        _varied = [.. _buffer.Columns.Skip(2).Take(schema.Varied.Count)];
        (_weather, _outcome) = (new(Of), new(Of));
        Clear();
    }

    public int ScenarioCapacity { get; }

    /// <summary>Includes the scenario being added.</summary>
    public int ScenarioCount { get; private set; }

    /// <summary>Whether it has no room for another scenario.</summary>
    public bool IsFull => ScenarioCount == ScenarioCapacity;

    /// <summary>The rows, for <see cref="ParquetTableWriter.WriteRowGroup"/>.</summary>
    /// <exception cref="InvalidOperationException">Rows of the last scenario are missing.</exception>
    public RowGroupBuffer Rows
    {
        get
        {
            if (_nextProtocol != _protocolCount)
            {
                throw new InvalidOperationException($"the last scenario has {_nextProtocol} rows instead of {_protocolCount}");
            }

            _buffer.RowCount = _rowCount;
            return _buffer;
        }
    }

    public void Clear()
    {
        (ScenarioCount, _rowCount, _nextProtocol) = (0, 0, _protocolCount);
        if (_poison)
        {
            _buffer.Poison();
            _outcome.StopSkipping();
        }
    }

    /// <summary>Begins a scenario. <paramref name="varied"/> has the varying parameters' values in schema order.</summary>
    /// <exception cref="InvalidOperationException">The buffer is full, or the previous scenario is incomplete.</exception>
    /// <exception cref="ArgumentException">The value count is wrong, or an integer column gets a fraction.</exception>
    public void Begin(long scenario, ReadOnlySpan<double> varied, in WeatherSummary weather)
    {
        if (_nextProtocol != _protocolCount || IsFull)
        {
            throw new InvalidOperationException(
                IsFull ? "the buffer is full" : $"the last scenario has {_nextProtocol} rows instead of {_protocolCount}");
        }

        if (varied.Length != _varied.Length)
        {
            throw new ArgumentException($"expected {_varied.Length} values of varied parameters, found {varied.Length}");
        }

        int index = ScenarioCount;
        for (int i = 0; i < varied.Length; i++)
        {
            PutVaried(_varied[i], index, varied[i]);
        }

        (ScenarioCount, _nextProtocol) = (index + 1, 0);
        _scenarios[index] = scenario;
        _weather.Store(new(in weather), index);
    }

    /// <summary>Adds the next version's row. Indices must come in schema order, from 0.</summary>
    /// <exception cref="InvalidOperationException">Another version comes next, or no scenario was begun.</exception>
    /// <exception cref="ArgumentException">A number of entries lost or leaked is not whole.</exception>
    public void Add(int protocolIndex, in Outcome outcome)
    {
        if (protocolIndex != _nextProtocol || protocolIndex >= _protocolCount)
        {
            throw new InvalidOperationException($"expected protocol {_nextProtocol} of {_protocolCount}, found {protocolIndex}");
        }

        _nextProtocol = protocolIndex + 1;
        int row = _rowCount++;
        _protocols[row] = (byte)protocolIndex;
        _outcome.StopSkipping(); // Other programs can reach the columns through Rows.
        _outcome.Store(new(in outcome), row);
    }

    /// <summary>Adds consecutive scenarios with all their rows.</summary>
    internal void AddScenarios(long first, in SimulatedScenarios scenarios)
    {
        for (int i = 0, own = 0; i < _varied.Length; i++)
        {
            if (!_varied[i].Column.IsOncePerRun)
            {
                PutOwn(_varied[i], own, in scenarios);
                own++;
                continue;
            }

            if (_varied[i].Column.Type == ColumnType.Double)
            {
                scenarios.CopyVaried(i, _varied[i].Doubles.AsSpan(ScenarioCount));
                continue;
            }

            for (int index = 0; index < scenarios.Count; index++)
            {
                PutVaried(_varied[i], ScenarioCount + index, scenarios.VariedOf(index)[i]);
            }
        }

        _weather.Store(scenarios.Weather, ScenarioCount);
        _outcome.Store(scenarios.Outcomes, _rowCount);
        int row = _rowCount;
        foreach (ref long scenario in _scenarios.AsSpan(ScenarioCount, scenarios.Count))
        {
            scenario = first;
            first++;
            for (int protocol = 0; protocol < _protocolCount; protocol++)
            {
                _protocols[row++] = (byte)protocol;
            }
        }

        (ScenarioCount, _rowCount) = (ScenarioCount + scenarios.Count, row);
    }

    private void PutOwn(ColumnBuffer column, int parameter, in SimulatedScenarios scenarios)
    {
        for (int row = 0, step = scenarios.OwnCount; row < scenarios.Outcomes.Length; row++)
        {
            PutVaried(column, _rowCount + row, scenarios.OwnValues[(row * step) + parameter]);
        }
    }

    private static void PutVaried(ColumnBuffer column, int index, double value)
    {
        switch (column.Column.Type)
        {
            case ColumnType.Double:
                column.Doubles[index] = value;
                break;
            case ColumnType.Enumeration:
                column.Bytes[index] = (byte)value;
                break;
            default:
                column.Int64s[index] = Whole(value, column.Column.Name);
                break;
        }
    }

    /// <exception cref="ArgumentException">It is not whole.</exception>
    internal static long Whole(double value, string name)
    {
        // Most are 0, and converting takes longer than comparing.
        if (BitConverter.DoubleToInt64Bits(value) == 0)
        {
            return 0;
        }

        return (long)value == value ? (long)value : throw NotWhole(name, value);
    }

    private static ArgumentException NotWhole(string name, double value) =>
        new(FormattableString.Invariant($"'{name}' is declared whole, but is {value:R}"));

    private sealed class WeatherColumns(Func<RowColumn, ColumnBuffer> of)
    {
        private readonly int[] _outages = of(RowColumns.Outages).Int32s;
        private readonly double[] _firstOutageS = of(RowColumns.FirstOutageS).Doubles;
        private readonly double[] _outageTotalS = of(RowColumns.OutageTotalS).Doubles;
        private readonly byte[] _restarted = of(RowColumns.Restarted).Bytes;
        private readonly byte[] _addressChanged = of(RowColumns.AddressChanged).Bytes;
        private readonly byte[] _correlated = of(RowColumns.Correlated).Bytes;
        private readonly byte[] _burst = of(RowColumns.Burst).Bytes;
        private readonly byte[] _spike = of(RowColumns.Spike).Bytes;
        private readonly byte[] _controlOutage = of(RowColumns.ControlOutage).Bytes;
        private readonly byte[] _primaryLost = of(RowColumns.PrimaryLost).Bytes;
        private readonly int[] _primaryLosses = of(RowColumns.PrimaryLosses).Int32s;
        private readonly byte[] _primaryIsolated = of(RowColumns.PrimaryIsolated).Bytes;
        private readonly byte[] _payloadLost = of(RowColumns.PayloadLost).Bytes;
        private readonly byte[] _baseNewer = of(RowColumns.BaseNewer).Bytes;

        public void Store(ReadOnlySpan<WeatherSummary> weather, int firstIndex)
        {
            for (int index = 0; index < weather.Length; index++)
            {
                _primaryLost[firstIndex + index] = weather[index].PrimaryLosses > 0 ? (byte)1 : (byte)0;
            }

            var fields = new Fields<WeatherSummary>(weather, firstIndex);
            ref readonly var first = ref weather[0];
            fields.Copy(in first.Outages, _outages);
            fields.Copy(in first.FirstOutageS, _firstOutageS);
            fields.Copy(in first.OutageTotalS, _outageTotalS);
            fields.Copy(in first.Restarted, _restarted);
            fields.Copy(in first.AddressChanged, _addressChanged);
            fields.Copy(in first.Correlated, _correlated);
            fields.Copy(in first.Burst, _burst);
            fields.Copy(in first.Spike, _spike);
            fields.Copy(in first.ControlOutage, _controlOutage);
            fields.Copy(in first.PrimaryLosses, _primaryLosses);
            fields.Copy(in first.PrimaryIsolated, _primaryIsolated);
            fields.Copy(in first.PayloadLost, _payloadLost);
            fields.Copy(in first.BaseNewer, _baseNewer);
        }
    }
}
