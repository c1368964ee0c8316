using System.Runtime.CompilerServices;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// The counts of one map: outcomes, recovery times and pinned WAL by protocol and cell, and paired outcomes by pair and cell. All are
/// integers, so order does not matter. Adding allocates nothing.
/// </summary>
internal sealed class MapCounts : CountGroup
{
    private const int _fatePairCount = OutcomeKinds.Count * OutcomeKinds.Count;

    private readonly IReadOnlyList<ProtocolPair> _pairs;
    private readonly CountTable _fatePairs;

    public MapCounts(SweepMap map, int protocolCount, IReadOnlyList<ProtocolPair> pairs)
    {
        (Map, _pairs) = (map, pairs);
        Kinds = new CellKinds(map.X.Axis, map.Y.Axis, protocolCount);
        RecoveryS = new CellTimes(protocolCount * Cells.PerProtocol);
        Pinned = new CellPinned(protocolCount * Cells.PerProtocol);
        _fatePairs = new CountTable(pairs.Count * Cells.PerProtocol * _fatePairCount);
    }

    public SweepMap Map { get; }

    /// <summary>Outcomes, needless rebuilds and aborts, by protocol and cell.</summary>
    public CellKinds Kinds { get; }

    /// <summary>First recovery times, indexed by <see cref="Cells"/>.</summary>
    public CellTimes RecoveryS { get; }

    /// <summary>WAL pinned beyond what is always kept.</summary>
    public CellPinned Pinned { get; }

    public CellNumbers Cells => Kinds.Cells;

    protected override IReadOnlyList<ICounts> Parts => [Kinds, RecoveryS, Pinned, _fatePairs];

    /// <summary>
    /// Scenarios of a cell with one outcome under the first protocol of a pair and another under the second. If an axis
    /// differs between the trials of a scenario, the cell is that of the second protocol's trial.
    /// </summary>
    public long PairAt(int pairIndex, int xIndex, int yIndex, OutcomeKind first, OutcomeKind second) =>
        _fatePairs[(Cells.Of(pairIndex, xIndex, yIndex) * _fatePairCount) + ((int)first * OutcomeKinds.Count) + (int)second];

    public void Add(TrialBatch batch, BatchPlaces found)
    {
        var cells = AddOutcomes(batch, found);
        Pinned.Add(cells, found.PinnedUnits);
        AddPairs(batch, cells);
    }

    /// <summary>Counts only outcomes and recovery times. Reads only the trials' kinds, and what the axes and places need.</summary>
    /// <returns>The cells, valid until the next call.</returns>
    public ReadOnlySpan<int> AddOutcomes(TrialBatch batch, BatchPlaces found)
    {
        var cells = found.CellsOf(Map, Cells);
        Kinds.Add(cells, batch.Kinds);
        RecoveryS.Add(cells, found.RecoverySlots);
        return cells;
    }

    private void AddPairs(TrialBatch batch, ReadOnlySpan<int> cells)
    {
        for (var pair = 0; pair < _pairs.Count && !cells.IsEmpty; pair++)
        {
            var (first, second) = (_pairs[pair].First, _pairs[pair].Second);
            var length = cells.Length - batch.ProtocolCount + 1;
            AddPair(_fatePairs.ForAdding(batch.ScenarioCount), Cells.FromProtocolToPair(second, pair), cells.Slice(second, length),
                batch.Kinds.AsSpan(first), batch.Kinds.AsSpan(second), batch.ProtocolCount);
        }
    }

    /// <summary>Each span begins at its protocol's first trial. In a method of its own, the loop has enough registers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void AddPair(
        Span<int> counts, int toPair, ReadOnlySpan<int> cells, ReadOnlySpan<byte> firstKinds, ReadOnlySpan<byte> secondKinds, int step)
    {
        firstKinds = firstKinds[..cells.Length];
        secondKinds = secondKinds[..cells.Length];
        for (var row = 0; (uint)row < (uint)cells.Length; row += step)
        {
            var outcomes = ((firstKinds[row] & TrialKind.OutcomeMask) * OutcomeKinds.Count) + (secondKinds[row] & TrialKind.OutcomeMask);
            counts[((cells[row] + toPair) * _fatePairCount) + outcomes]++;
        }
    }
}

/// <summary>
/// Counts trials by protocol, cell and kind: outcome, needless rebuild and abort. Takes 64 bytes per cell and protocol; adding
/// allocates nothing.
/// </summary>
internal sealed class CellKinds : CountGroup
{
    public const int MaxProtocolCount = 64;

    private readonly CountTable _kinds;

    public CellKinds(Axis x, Axis y, int protocolCount)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(protocolCount, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(protocolCount, MaxProtocolCount);
        Cells = new CellNumbers(x, y);
        _kinds = new CountTable(protocolCount * Cells.PerProtocol * TrialKind.CountInCells);
    }

    public Axis X => Cells.X;

    public Axis Y => Cells.Y;

    public CellNumbers Cells { get; }

    protected override IReadOnlyList<ICounts> Parts => [_kinds];

    /// <summary>Counts each trial's <see cref="TrialKind"/> in its cell. Trials without a cell go to <see cref="OutsideCount"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<int> cells, ReadOnlySpan<byte> kinds)
    {
        var counts = _kinds.ForAdding(cells.Length);
        for (var trial = 0; trial < cells.Length; trial++)
        {
            counts[(cells[trial] * TrialKind.CountInCells) + (kinds[trial] & (TrialKind.CountInCells - 1))]++;
        }
    }

    internal OutcomeGrid GridOf(int protocolIndex) => new(X, Y, (column, row) => CellAt(protocolIndex, column, row));

    public OutcomeCounts CellAt(int protocolIndex, int xIndex, int yIndex)
    {
        Span<long> outcomes = stackalloc long[OutcomeKinds.Count];
        var first = Cells.Of(protocolIndex, xIndex, yIndex) * TrialKind.CountInCells;
        for (var kind = 0; kind < TrialKind.CountInCells; kind++)
        {
            outcomes[(int)TrialKind.OutcomeOf(kind)] += _kinds[first + kind];
        }

        return new OutcomeCounts(outcomes[0], outcomes[1], outcomes[2], outcomes[3]);
    }

    /// <summary>Trials of a cell that were rebuilt although catching up was faster.</summary>
    public long NeedlessRebuildsAt(int protocolIndex, int xIndex, int yIndex) =>
        CountAt(Cells.Of(protocolIndex, xIndex, yIndex), TrialKind.NeedlessRebuild);

    /// <summary>Trials of a cell in which a catch-up or a rebuild was given up, and not because of a fault.</summary>
    public long AbortedAt(int protocolIndex, int xIndex, int yIndex) => CountAt(Cells.Of(protocolIndex, xIndex, yIndex), TrialKind.Aborted);

    /// <summary>Trials of a protocol that are in no cell.</summary>
    public long OutsideCount(int protocolIndex) => CountAt(Cells.Outside(protocolIndex), 0);

    private long CountAt(int cell, int bits)
    {
        long count = 0;
        for (var kind = 0; kind < TrialKind.CountInCells; kind++)
        {
            count += (kind & bits) == bits ? _kinds[(cell * TrialKind.CountInCells) + kind] : 0;
        }

        return count;
    }
}

/// <summary>
/// Numbers a map's cells by protocol, then row by row from the bottom. Each protocol has one extra number, for trials outside the map.
/// </summary>
internal sealed class CellNumbers(Axis x, Axis y)
{
    private readonly int _perRow = x.CellCount;

    public Axis X { get; } = x;

    public Axis Y { get; } = y;

    public int PerProtocol { get; } = (x.CellCount * y.CellCount) + 1;

    /// <summary>The number of a cell. If an index is −1, the number for trials outside.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Of(int protocolIndex, int xIndex, int yIndex) =>
        (protocolIndex * PerProtocol) + ((xIndex | yIndex) < 0 ? PerProtocol - 1 : (yIndex * _perRow) + xIndex);

    /// <summary>The offset from a protocol's cell number to a pair's. Pairs are numbered like protocols.</summary>
    public int FromProtocolToPair(int protocolIndex, int pairIndex) => (pairIndex - protocolIndex) * PerProtocol;

    /// <summary>The number for a protocol's trials that are in no cell.</summary>
    public int Outside(int protocolIndex) => Of(protocolIndex, -1, -1);

    /// <summary>A value for each cell, by column and row.</summary>
    internal T[,] Each<T>(Func<int, int, T> valueAt)
    {
        var values = new T[X.CellCount, Y.CellCount];
        for (var cell = 0; cell < values.Length; cell++)
        {
            var (row, column) = Math.DivRem(cell, _perRow);
            values[column, row] = valueAt(column, row);
        }

        return values;
    }
}

/// <summary>How often each outcome occurred under one protocol, in a cell or in all scenarios.</summary>
internal readonly record struct OutcomeCounts(long CaughtUp, long RebuiltByDecision, long RebuiltByAccident, long NotRecovered)
{
    public long Total => CaughtUp + RebuiltByDecision + RebuiltByAccident + NotRecovered;

    internal long Rebuilt => RebuiltByDecision + RebuiltByAccident;

    internal OutcomeCounts Plus(OutcomeCounts other) => new(
        CaughtUp + other.CaughtUp, RebuiltByDecision + other.RebuiltByDecision, RebuiltByAccident + other.RebuiltByAccident,
        NotRecovered + other.NotRecovered);

    /// <summary>NaN without trials.</summary>
    internal double ShareOf(OutcomeKind outcome) => (double)this[outcome] / Total;

    public long this[OutcomeKind outcome] => outcome switch
    {
        OutcomeKind.CaughtUp => CaughtUp,
        OutcomeKind.RebuiltByDecision => RebuiltByDecision,
        OutcomeKind.RebuiltByAccident => RebuiltByAccident,
        _ => NotRecovered,
    };
}
