using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts the scenarios in which the second version of a pair recovers clearly sooner or clearly later, by the outcomes under both: in
/// total, and on every map that is not of settings. Most scenarios are about the same. They are the rest, and are not counted here.
/// </summary>
internal sealed class TimingCounts : CountGroup, IAddedCounts
{
    /// <summary>Sooner or later, by the outcome under each version.</summary>
    private const int _kindCount = 2 * OutcomeKinds.Count * OutcomeKinds.Count;

    private readonly long[] _scenarios = new long[1];
    private readonly ProtocolPair[] _pairs;
    private readonly long[] _totals;

    /// <summary>Each table has one map for each pair and kind, so that an absent kind is a single run of zeros in a receipt.</summary>
    private readonly (SweepMap Map, CellNumbers Cells, CountTable Counts)[] _maps;

    /// <summary>The times of a batch, by trial.</summary>
    private double[] _timesS = [];

    /// <summary>The scenarios of a batch that differ clearly under one pair, each as scenario × <see cref="_kindCount"/> + kind.</summary>
    private int[] _differing = [];

    internal TimingCounts(SweepConfig config, IEnumerable<SweepMap> maps)
    {
        _pairs = [.. ProtocolPair.Of([.. config.Protocols])];
        _totals = new long[_pairs.Length * _kindCount];
        List<(SweepMap Map, CellNumbers Cells, CountTable Counts)> counted = [];
        foreach (var map in maps.Where(map => !map.IsOfKnobs))
        {
            var cells = new CellNumbers(map.X.Axis, map.Y.Axis);
            counted.Add((map, cells, new CountTable(_totals.Length * cells.PerProtocol)));
        }

        _maps = [.. counted];
    }

    public long Scenarios => _scenarios[0];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_scenarios), Counters(_totals), .. _maps.Select(map => map.Counts)];

    /// <summary>The scenarios in which a pair's second version recovers clearly sooner, or clearly later, by the two outcomes.</summary>
    internal Func<Timing, OutcomeKind, OutcomeKind, long> TotalOf(int pairIndex) =>
        (timing, first, second) => _totals[IndexOf(pairIndex, timing, first, second)];

    /// <summary>The sweep's maps already read everything needed here.</summary>
    public bool Reads(int variedIndex) => false;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch, BatchPlaces found)
    {
        _scenarios[0] += batch.ScenarioCount;
        if (_pairs.Length > 0 && batch.ScenarioCapacity > _differing.Length)
        {
            (_timesS, _differing) = (new double[batch.ScenarioCapacity * batch.ProtocolCount], new int[batch.ScenarioCapacity]);
        }

        var timesS = _timesS.AsSpan(0, _pairs.Length == 0 ? 0 : batch.TrialCount);
        for (var row = 0; row < timesS.Length; row++)
        {
            timesS[row] = Timings.TimeOf(batch, row);
        }

        for (var pair = 0; pair < _pairs.Length; pair++)
        {
            var differing = FindDiffering(batch, _pairs[pair]);
            foreach (var entry in differing)
            {
                _totals[(pair * _kindCount) + (entry & (_kindCount - 1))]++;
            }

            for (var map = 0; map < _maps.Length; map++)
            {
                AddToMap(map, pair, differing, found, batch.ProtocolCount);
            }
        }
    }

    private static int IndexOf(int pairIndex, Timing timing, OutcomeKind first, OutcomeKind second)
    {
        ArgumentOutOfRangeException.ThrowIfEqual((int)timing, (int)Timing.AboutTheSame, nameof(timing));
        return (pairIndex * _kindCount) + KindOf(timing, first, second);
    }

    private static int KindOf(Timing timing, OutcomeKind first, OutcomeKind second) =>
        (((((int)timing >> 1) * OutcomeKinds.Count) + (int)first) * OutcomeKinds.Count) + (int)second;

    /// <summary>Writes every scenario and moves on only if it differs, because a branch would often be mispredicted.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private ReadOnlySpan<int> FindDiffering(TrialBatch batch, ProtocolPair pair)
    {
        var (timesS, kinds, differing, step, count) = (_timesS, batch.Kinds, _differing, batch.ProtocolCount, 0);
        var (first, second) = pair;
        for (int entry = 0, end = batch.ScenarioCount * _kindCount; entry < end; entry += _kindCount, first += step, second += step)
        {
            var timing = Timings.Of(timesS[first], timesS[second]);
            differing[count] = entry + KindOf(timing, TrialKind.OutcomeOf(kinds[first]), TrialKind.OutcomeOf(kinds[second]));
            count += timing != Timing.AboutTheSame ? 1 : 0;
        }

        return differing.AsSpan(0, count);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private void AddToMap(int mapIndex, int pairIndex, ReadOnlySpan<int> differing, BatchPlaces found, int protocolCount)
    {
        var (map, cells, table) = _maps[mapIndex];
        var counts = table.ForAdding(differing.Length);
        var (xStep, yStep) = (map.X.IsOfTrial ? protocolCount : 1, map.Y.IsOfTrial ? protocolCount : 1);
        var x = found.PlacesOn(map.X)[(map.X.IsOfTrial ? _pairs[pairIndex].Second : 0)..];
        var y = found.PlacesOn(map.Y)[(map.Y.IsOfTrial ? _pairs[pairIndex].Second : 0)..];
        foreach (var entry in differing)
        {
            var (scenario, kind) = ((int)((uint)entry / _kindCount), entry & (_kindCount - 1));
            counts[cells.Of((pairIndex * _kindCount) + kind, x[scenario * xStep], y[scenario * yStep])]++;
        }
    }
}
