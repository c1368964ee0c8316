using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// Computes once per batch what all maps need: each trial's cell on each axis, its recovery-time slot, and its pinned WAL.
/// </summary>
internal sealed class BatchPlaces
{
    private readonly MapQuantity[] _quantities;
    private readonly int[][] _places;
    private readonly double[] _values;
    private readonly byte[] _slots;
    private readonly long[] _pinned;
    private readonly int[] _cells;
    private TrialBatch _batch;

    public BatchPlaces(IEnumerable<SweepMap> maps, int protocolCount, int capacity = TrialBatch.Capacity)
    {
        ScenarioCapacity = capacity;
        var rows = capacity * protocolCount;
        _batch = new TrialBatch(protocolCount, 0);
        _quantities = [.. maps.SelectMany(map => new[] { map.X, map.Y }).Distinct()];
        _places = [.. _quantities.Select(_ => new int[rows])];
        (_values, _slots, _pinned, _cells) = (new double[rows], new byte[rows], new long[rows], new int[rows]);
    }

    internal int ScenarioCapacity { get; }

    public ReadOnlySpan<byte> RecoverySlots => _slots.AsSpan(0, _batch.TrialCount);

    public ReadOnlySpan<long> PinnedUnits => _pinned.AsSpan(0, _batch.TrialCount);

    public void Find(TrialBatch batch)
    {
        _batch = batch;
        CellTimes.FindSlots(batch.RecoveryS.AsSpan(0, batch.TrialCount), _slots);
        CellPinned.FindUnits(batch.PinnedByteS.AsSpan(0, batch.TrialCount), _pinned);
        for (var index = 0; index < _quantities.Length; index++)
        {
            var quantity = _quantities[index];
            var values = _values.AsSpan(0, quantity.IsOfTrial ? batch.TrialCount : batch.ScenarioCount);
            quantity.Of(batch, values);
            quantity.Axis.FindCells(values, _places[index]);
        }
    }

    /// <summary>Each trial's cell number on one of the maps. Valid until the next call.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<int> CellsOf(SweepMap map, CellNumbers numbers)
    {
        ReadOnlySpan<int> x = PlacesOn(map.X), y = PlacesOn(map.Y);
        var cells = _cells.AsSpan(0, _batch.TrialCount);
        var protocols = _batch.ProtocolCount;
        var (isXOfTrial, isYOfTrial) = (map.X.IsOfTrial, map.Y.IsOfTrial);
        if (!isXOfTrial && !isYOfTrial)
        {
            FindByScenario(x[.._batch.ScenarioCount], y, numbers, protocols, cells);
            return cells;
        }

        for (int scenario = 0, trial = 0; trial < cells.Length; scenario++)
        {
            for (var protocol = 0; protocol < protocols; protocol++, trial++)
            {
                cells[trial] = numbers.Of(protocol, x[isXOfTrial ? trial : scenario], y[isYOfTrial ? trial : scenario]);
            }
        }

        return cells;
    }

    /// <summary>The cells on one axis, by scenario or by trial as the quantity says; −1 if outside.</summary>
    private ReadOnlySpan<int> PlacesOn(MapQuantity quantity) => _places[Array.IndexOf(_quantities, quantity)];

    /// <summary>For maps on which all trials of a scenario are at the same place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void FindByScenario(ReadOnlySpan<int> x, ReadOnlySpan<int> y, CellNumbers numbers, int protocols, Span<int> cells)
    {
        var perProtocol = numbers.PerProtocol;
        for (int scenario = 0, trial = 0; scenario < x.Length; scenario++)
        {
            var cell = numbers.Of(0, x[scenario], y[scenario]);
            for (var end = trial + protocols; trial < end; trial++, cell += perProtocol)
            {
                cells[trial] = cell;
            }
        }
    }
}
