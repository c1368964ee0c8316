using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Outcomes on a sweep's first map in small cells, overall and for a few retentions. Cells do not depend on the scenario count, so a
/// sweep can be extended. The report merges them as needed.
/// </summary>
internal sealed class FineMaps : CountGroup, IBatchCounts
{
    /// <summary>Subdivisions of each cell, per axis.</summary>
    private const int _firstCuts = 4;

    /// <summary>The maps by retention are drawn half as large.</summary>
    private const int _retentionCuts = 2;

    private const int _mostRetentions = 5;

    /// <summary>This many maps fit side by side.</summary>
    private const int _fewVersions = 3;

    private readonly MapQuantity? _retention;
    private readonly VersionGroup[] _groups;

    /// <summary>The layer for each retention cell, or −1. Index 0 is for values outside the axis.</summary>
    private readonly int[] _layerOf = [];

    /// <summary>The only durability mode that <see cref="Panels"/> counts; null if the sweep has no other.</summary>
    private readonly Durability? _panelMode;
    private double[] _values = [];
    private int[] _columns = [], _rows = [], _layers = [];

    internal FineMaps(SweepConfig config)
    {
        var (maps, protocols) = (new MapPlan(config).Maps, config.Protocols);
        Map = maps.FirstOrDefault(map => !map.IsOfKnobs && map.Name != MapPlan.Plane);
        var (main, older) = (SplitVersion(protocols), protocols.ToList().IndexOf(ProtocolVersion.V15));

        // V1 has no catch-up limit worth the space in every receipt.
        int[] versions = [.. VersionsShown(protocols).Where(index => index == main || protocols[index] != ProtocolVersion.V1)];
        _groups = VersionGroup.Of(config, variant => variant == protocols[main] || Map is { X.IsOfTrial: true } or { Y.IsOfTrial: true });
        First = Map is null ? null : new OutcomeLayers(Map, _firstCuts, versions, 1);
        _retention = Map?.Name != MapPlan.OutageByWriteRate ? null : maps.Where(map => map.IsOfKnobs)
            .Select(map => map.X).FirstOrDefault(setting => setting.Axis.Column == VolumeParameters.RetentionBytes.Column);
        if (_retention is not null)
        {
            var cells = EvenlySpaced(_retention.Axis.CellCount);
            _layerOf = [.. Enumerable.Range(-1, _retention.Axis.CellCount + 1).Select(cell => cells.IndexOf(cell))];
            ByRetention = new OutcomeLayers(Map!, _retentionCuts, older < 0 || older == main ? [main] : [main, older], cells.Count);
        }

        var withPanel = PanelMaps.VersionsOf(protocols);
        if (_retention is { Axis: var axis } && withPanel.Exists(index => RetainedWal.UsesSweptRetention(protocols[index])))
        {
            Retentions = [.. EvenlySpaced(axis.CellCount).Select(axis.RangeOf).Select(range => new RetentionRange(range.From, range.To))];
        }

        _panelMode = PanelMaps.ModeIn(config);
        var (counted, cuts) = Retentions.Count > 0 ? (ByRetention, _retentionCuts) : (First, _firstCuts);
        var lacking = withPanel.FindAll(index => _panelMode is not null || counted?.Versions.Contains(index) != true);
        Panels = Map is null || lacking.Count == 0 ? null : new(new(Map, cuts, lacking, Math.Max(1, Retentions.Count)));
    }

    /// <summary>The first map; null if the sweep has none.</summary>
    internal SweepMap? Map { get; }

    /// <summary>Its outcomes, in a single layer.</summary>
    internal OutcomeLayers? First { get; }

    /// <summary>A layer for each of up to five retentions; null unless outage, write rate and retention vary.</summary>
    internal OutcomeLayers? ByRetention { get; }

    /// <summary>The retention of each layer, in ascending order. Empty without layers, or if no version with a panel uses them.</summary>
    internal List<RetentionRange> Retentions { get; } = [];

    /// <summary>Counted here, but saved as a block of its own. Null if it would be empty.</summary>
    internal PanelMaps? Panels { get; }

    internal int CounterCount => (First?.CounterCount ?? 0) + (ByRetention?.CounterCount ?? 0);

    protected override IReadOnlyList<ICounts> Parts => [.. new[] { First, ByRetention }.OfType<ICounts>()];

    /// <summary>
    /// Indexes of the versions on outcome maps. With more than three, built-in versions that name a partner are left to the difference
    /// maps.
    /// </summary>
    internal static IReadOnlyList<int> VersionsShown(IReadOnlyList<ProtocolVersion> versions)
    {
        List<int> all = [.. Enumerable.Range(0, versions.Count)];
        var shown = all.FindAll(index =>
            all.Count <= _fewVersions || versions[index].ComparedWith is null || !ProtocolVersion.All.Contains(versions[index]));
        return shown.Count > 0 ? shown : all;
    }

    /// <summary>The indexes of the versions on overview maps: those of the detailed maps, and the successors of V2.</summary>
    internal static IReadOnlyList<int> OnOverviews(SweepConfig config)
    {
        var versions = config.Protocols.ToList();
        var detailed = VersionsShown(versions);
        var successors = ProtocolVersion.Successors.Intersect(config.Protocols).ToList();
        var shown = versions.Where((version, index) => detailed.Contains(index) || successors.Contains(version));
        return [.. shown.OrderBy(ProtocolList.ReadingPlaceOf).Select(version => versions.IndexOf(version))];
    }

    /// <summary>The version whose counts are split by retention: V2, or else the last one shown. Saved counts depend on it.</summary>
    private static int SplitVersion(IReadOnlyList<ProtocolVersion> versions)
    {
        var indexOfV2 = versions.ToList().IndexOf(ProtocolVersion.V2);
        return indexOfV2 >= 0 ? indexOfV2 : VersionsShown(versions)[^1];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch)
    {
        if (Map is null)
        {
            return;
        }

        var capacity = batch.ScenarioCapacity;
        if (capacity > _values.Length)
        {
            (_values, _columns, _rows, _layers) = (new double[capacity], new int[capacity], new int[capacity], new int[capacity]);
        }

        foreach (var group in _groups)
        {
            Add(batch, group);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Add(TrialBatch batch, VersionGroup group)
    {
        var values = _values.AsSpan(0, batch.ScenarioCount);
        Map!.X.Of(batch, group.First, values);
        First!.X.FindCells(values, _columns);
        Map.Y.Of(batch, group.First, values);
        First.Y.FindCells(values, _rows);
        First.Add(batch, group, _columns, _rows, []);
        if (Panels is not null && Retentions.Count == 0)
        {
            Array.Clear(_layers);
            AddPanels(batch, group);
        }

        if (ByRetention is not null)
        {
            // Both grids are even, so halving the number of a small cell gives the larger one.
            var (xShift, yShift) = (First.X.HasListedValues ? 0 : 1, First.Y.HasListedValues ? 0 : 1);
            _retention!.Of(batch, group.First, values);
            _retention.Axis.FindCells(values, _layers);
            for (var scenario = 0; scenario < values.Length; scenario++)
            {
                _columns[scenario] >>= xShift;
                _rows[scenario] >>= yShift;
                _layers[scenario] = _layerOf[_layers[scenario] + 1];
            }

            ByRetention.Add(batch, group, _columns, _rows, _layers);
        }

        if (Panels is not null && Retentions.Count > 0)
        {
            AddPanels(batch, group);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddPanels(TrialBatch batch, VersionGroup group)
    {
        if (_panelMode is { } mode)
        {
            var (layers, modes) = (_layers, batch.Modes);
            for (var scenario = 0; scenario < batch.ScenarioCount; scenario++)
            {
                // Layer −1 leaves out the other modes, without a branch.
                layers[scenario] |= (modes[scenario] == mode ? 1 : 0) - 1;
            }
        }

        Panels!.Layers.Add(batch, group, _columns, _rows, _layers);
    }

    /// <summary>Evenly spaced cells ending at the last, so that the catch-up limit moves in equal steps.</summary>
    private static List<int> EvenlySpaced(int cellCount)
    {
        var stride = Math.Max(1, (cellCount + 1) / (_mostRetentions - 1));
        var count = Math.Min(_mostRetentions, ((cellCount - 1) / stride) + 1);
        var first = cellCount - 1 - ((count - 1) * stride);
        return [.. Enumerable.Range(0, count).Select(step => first + (step * stride))];
    }
}

/// <summary>Counts only outcomes, by layer, version and cell. Adding allocates nothing.</summary>
internal sealed class OutcomeLayers : CountGroup
{
    private readonly int[] _versions;
    private readonly CellNumbers _cells;

    /// <summary>One map per outcome, so that an absent outcome is a single run of zeros in a receipt.</summary>
    private readonly CountTable _counts;

    internal OutcomeLayers(SweepMap map, int cuts, IReadOnlyList<int> versions, int layerCount)
    {
        _versions = [.. versions];
        _cells = new CellNumbers(map.X.Axis.CutEvenly(cuts * map.X.Axis.CellCount), map.Y.Axis.CutEvenly(cuts * map.Y.Axis.CellCount));
        _counts = new CountTable(layerCount * _versions.Length * OutcomeKinds.Count * _cells.PerProtocol);
    }

    internal Axis X => _cells.X;

    internal Axis Y => _cells.Y;

    internal IReadOnlyList<int> Versions => _versions;

    internal int CounterCount => _counts.Length;

    protected override IReadOnlyList<ICounts> Parts => [_counts];

    /// <summary>The outcomes of a cell. With a column of −1, those of the scenarios outside the map.</summary>
    internal OutcomeCounts CellAt(int layer, int protocolIndex, int column, int row)
    {
        var first = _cells.Of(((layer * _versions.Length) + Array.IndexOf(_versions, protocolIndex)) * OutcomeKinds.Count, column, row);
        var step = _cells.PerProtocol;
        return new OutcomeCounts(_counts[first], _counts[first + step], _counts[first + (2 * step)], _counts[first + (3 * step)]);
    }

    /// <summary>Null if the version is not counted here.</summary>
    internal OutcomeGrid? GridOf(int layer, int protocolIndex) =>
        _versions.Contains(protocolIndex) ? new(X, Y, (column, row) => CellAt(layer, protocolIndex, column, row)) : null;

    /// <summary>Counts a group's trials at their places. Layer −1 is left out; without layers, all are in the first.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Add(TrialBatch batch, VersionGroup group, ReadOnlySpan<int> columns, ReadOnlySpan<int> rows, ReadOnlySpan<int> layers)
    {
        var counts = _counts.ForAdding(batch.ScenarioCount);
        var (kinds, protocols, step) = (batch.Kinds, batch.ProtocolCount, _cells.PerProtocol);
        for (var scenario = 0; scenario < batch.ScenarioCount; scenario++)
        {
            var layer = layers.IsEmpty ? 0 : layers[scenario];
            if (layer < 0)
            {
                continue;
            }

            var cell = _cells.Of(layer * _versions.Length * OutcomeKinds.Count, columns[scenario], rows[scenario]);
            foreach (var version in _versions)
            {
                counts[cell + ((kinds[(scenario * protocols) + version] & TrialKind.OutcomeMask) * step)] += group.Has(version) ? 1 : 0;
                cell += OutcomeKinds.Count * step;
            }
        }
    }
}
