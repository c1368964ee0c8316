using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts outcomes, recovery times and blocked writes over each of V2's four ratios, and why replicas did not recover. All versions use
/// the missed WAL of V2's trial, so a scenario has one set of ratios. Only a variant has its own, from its own settings.
/// </summary>
internal sealed class BoundaryCounts : CountGroup, IAddedCounts
{
    private const int _kindCount = 4;
    private const int _scenariosPerChunk = 512;

    /// <summary>Ratios are clamped to these, just outside the edges.</summary>
    private const double _leastRatio = 1.0 / 128, _mostRatio = 128;

    /// <summary>Blocked time is added up in whole milliseconds, so that sums do not depend on the order.</summary>
    private const double _blockedUnitsPerS = 1000;

    /// <summary>The edges of a ratio's ranges, densest around 1.</summary>
    private static readonly double[] _edges =
    [
        0.01, 0.015, 0.02, 0.03, 0.05, 0.07, 0.1, 0.15, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.65, 0.7, 0.75, 0.78, 0.8, 0.82, 0.84, 0.86,
        0.88, 0.9, 0.92, 0.95, 0.98, 1, 1.02, 1.05, 1.1, 1.2, 1.3, 1.5, 2, 3, 4, 5, 7, 10, 20, 30, 50, 100,
    ];

    /// <summary>The upper end of each range.</summary>
    private static readonly double[] _ends = [.. _edges, double.PositiveInfinity];
    private static readonly byte[] _firstRanges =
    [
        .. Enumerable.Range(0, SliceOf(_mostRatio) + 1).Select(slice => (byte)_edges.Count(edge => SliceOf(edge) < slice)),
    ];

    private static readonly int _cellsPerVersion = _kindCount * 2 * RangeCount;

    /// <summary>A streamed copy needs neither a fast replay nor room on the WAL device, so neither is blamed for its failures.</summary>
    private static readonly byte[] _noFlaws = new byte[_scenariosPerChunk];

    private readonly bool[] _streams;
    private readonly BatchRatios _ratios;
    private readonly int _main;
    private readonly VersionGroup[] _groups;
    private readonly long[] _scenarios = new long[1];
    private readonly long[] _fates;
    private readonly CellTimes _recoveryS;
    private readonly CellPinned _blocked;

    // Scratch space for one chunk of scenarios: their places on the charts, and one version's results there.
    private readonly (int Scenario, int Cell)[] _places = new (int, int)[_kindCount * _scenariosPerChunk];
    private readonly double[] _placedRatios = new double[_kindCount * _scenariosPerChunk];
    private readonly byte[] _flaws = new byte[_scenariosPerChunk];
    private readonly int[] _cells = new int[_kindCount * _scenariosPerChunk];
    private readonly byte[] _slots = new byte[_kindCount * _scenariosPerChunk];
    private readonly int[] _blockedCells = new int[_kindCount * _scenariosPerChunk];
    private readonly long[] _blockedUnits = new long[_kindCount * _scenariosPerChunk];

    internal BoundaryCounts(SweepConfig config)
    {
        var cellCount = config.Protocols.Count * _cellsPerVersion;
        (_ratios, _main) = (new BatchRatios(config), ProtocolPair.ReferenceOf(config.Protocols));
        (_fates, _recoveryS, _blocked) = (new long[cellCount * OutcomeKinds.Count], new(cellCount), new(cellCount, hasSquares: true));
        _groups = VersionGroup.Of(config, variant => variant.ChangesIn(config.Specs).Overlaps(BoundaryRatios.Parameters));
        _streams = [.. config.Protocols.Select(config.Specs.Streams)];
        Failures = new FailureCounts(config.Protocols.Count);
    }

    /// <summary>How many ranges a ratio has. The first begins at 0, and the last has no end.</summary>
    internal static int RangeCount => _edges.Length + 1;

    public long Scenarios => _scenarios[0];

    internal FailureCounts Failures { get; }

    protected override IReadOnlyList<ICounts> Parts => [Counters(_scenarios), Counters(_fates), _recoveryS, _blocked, Failures];

    /// <summary>Uses a lookup table, because a search would mispredict its branches. No slice has more than one edge.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static int RangeOf(double ratio)
    {
        ratio = Branchless.Min(Branchless.Max(ratio, _leastRatio), _mostRatio);
        int range = _firstRanges[SliceOf(ratio)];
        return range + (ratio >= _ends[range] ? 1 : 0);
    }

    public bool Reads(int variedIndex) => _ratios.Reads(variedIndex);

    public void Add(TrialBatch batch, BatchPlaces found)
    {
        _scenarios[0] += batch.ScenarioCount;
        for (var first = 0; first < batch.ScenarioCount; first += _scenariosPerChunk)
        {
            var count = Math.Min(_scenariosPerChunk, batch.ScenarioCount - first);
            foreach (var group in _groups)
            {
                var places = Place(batch, first, count, group.First);
                for (var version = group.First; version < batch.ProtocolCount; version++)
                {
                    if (group.Has(version))
                    {
                        Add(batch, found.RecoverySlots, places, version);
                        Failures.Add(batch, first, (_streams[version] ? _noFlaws : _flaws).AsSpan(0, count), version);
                    }
                }
            }
        }
    }

    /// <summary>A double's top bits divide each doubling into 64 slices.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int SliceOf(double ratio) =>
        (int)((BitConverter.DoubleToInt64Bits(ratio) - BitConverter.DoubleToInt64Bits(_leastRatio)) >> 46);

    private static int CellOf(BoundaryKind kind, bool isStrict, int range) => ((((int)kind * 2) + (isStrict ? 0 : 1)) * RangeCount) + range;

    /// <summary>Finds the places of some scenarios on the four charts, and fills <see cref="_flaws"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<(int Scenario, int Cell)> Place(TrialBatch batch, int first, int scenarioCount, int version)
    {
        var count = 0;
        for (var scenario = first; scenario < first + scenarioCount; scenario++)
        {
            var ratios = _ratios.Of(batch, scenario, version, batch.BacklogEntries[(scenario * batch.ProtocolCount) + _main]);
            _flaws[scenario - first] = FailureCounts.FlawsOf(in ratios);
            if (double.IsNaN(ratios.Retention + ratios.ReplayRate + ratios.WalDevice))
            {
                continue;
            }

            var hasOneOutage = batch.HasOneOutage[scenario];
            count += Place(BoundaryKind.Retention, in ratios, scenario, hasOneOutage, count);
            count += Place(BoundaryKind.ReplayRate, in ratios, scenario, hasOneOutage, count);
            count += Place(BoundaryKind.ReservationTime, in ratios, scenario, hasOneOutage, count);
            count += Place(BoundaryKind.WalDevice, in ratios, scenario, hasOneOutage, count);
        }

        // Most scenarios are on few charts, so look up ranges only for the places that count.
        var places = _places.AsSpan(0, count);
        for (var place = 0; place < places.Length; place++)
        {
            places[place].Cell += RangeOf(_placedRatios[place]);
        }

        return places;
    }

    /// <summary>Always writes a place, in the chart's first range, and returns 1 if it counts. A branch would be mispredicted.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int Place(BoundaryKind kind, in BoundaryRatios ratios, int scenario, bool hasOneOutage, int place)
    {
        var (ratio, others) = (ratios[kind], ratios.LargestOther(kind));
        _places[place] = (scenario, CellOf(kind, hasOneOutage & (others < BoundaryRatios.WellInside), range: 0));
        _placedRatios[place] = ratio;
        return (others < 1 ? 1 : 0) & (ratio >= 0 ? 1 : 0);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Add(TrialBatch batch, ReadOnlySpan<byte> recoverySlots, ReadOnlySpan<(int Scenario, int Cell)> places, int version)
    {
        var (protocols, firstCell, blockedCount) = (batch.ProtocolCount, version * _cellsPerVersion, 0);
        var (kinds, blockedS) = (batch.Kinds, batch.BlockedS);
        var (outcomes, cells, slots) = (_fates, _cells, _slots);
        for (var place = 0; place < places.Length; place++)
        {
            var (row, cell) = ((places[place].Scenario * protocols) + version, firstCell + places[place].Cell);
            outcomes[(cell * OutcomeKinds.Count) + (kinds[row] & TrialKind.OutcomeMask)]++;
            (cells[place], slots[place]) = (cell, recoverySlots[row]);
            if (blockedS[row] > 0)
            {
                _blockedCells[blockedCount] = cell;
                _blockedUnits[blockedCount++] = double.ConvertToIntegerNative<long>(Math.Round(blockedS[row] * _blockedUnitsPerS));
            }
        }

        _recoveryS.Add(_cells.AsSpan(0, places.Length), _slots);
        _blocked.Add(_blockedCells.AsSpan(0, blockedCount), _blockedUnits);
    }
}
