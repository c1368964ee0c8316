using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// All counts that a report needs: totals, maps and pairs. Either a running sweep (<see cref="SweepTally"/>) or stored rows
/// (<see cref="SweepRows"/>) fill it, and a test checks that both give the same bytes. All counts are integers, so order does not
/// matter.
/// <para>The counting loops use AggressiveOptimization, because one call per batch is too few for prompt tiering.</para>
/// </summary>
internal sealed class SweepAccumulator : CountGroup
{
    private const string _withoutTimeName = "without_time";

    private readonly ProtocolTotals[] _totals;
    private readonly PairCounts[] _pairs;
    private readonly MapCounts[] _maps;
    private readonly IBatchCounts[] _optional;
    private readonly CountBlocks _blocks;
    private BatchPlaces _found;

    /// <summary>A report can do without the <paramref name="optional"/> counts. Those that are null do not apply.</summary>
    public SweepAccumulator(
        IReadOnlyList<SweepMap> maps, int protocolCount, IReadOnlyList<ProtocolPair> pairs,
        Dictionary<string, IBatchCounts?>? optional = null)
    {
        Pairs = pairs;
        _totals = [.. Enumerable.Range(0, protocolCount).Select(_ => new ProtocolTotals())];
        _pairs = [.. pairs.Select(_ => new PairCounts())];
        _maps = [.. maps.Select(map => new MapCounts(map, protocolCount, pairs))];
        _found = new BatchPlaces(maps, protocolCount);
        Dictionary<string, ICounts> blocks = new() { ["totals"] = Joined(_totals), ["pairs"] = Joined(_pairs), ["maps"] = Joined(_maps) };
        string[] required = [.. blocks.Keys];
        blocks.Add(_withoutTimeName, Joined(_totals.Select(totals => totals.WithoutTime)));
        foreach (var (name, counts) in optional ?? [])
        {
            if (counts is not null)
            {
                blocks.Add(name, counts);
            }
        }

        _optional = [.. blocks.Values.OfType<IBatchCounts>()];
        _blocks = new(blocks, required);
    }

    public IReadOnlyList<MapCounts> Maps => _maps;

    public IReadOnlyList<ProtocolPair> Pairs { get; }

    protected override IReadOnlyList<ICounts> Parts => [_blocks];

    /// <summary>Whether Release 1 or 2 counted some of the scenarios.</summary>
    internal bool IsOfEarlierRelease => !_blocks.IsCounted(_withoutTimeName);

    /// <summary>Counts of a certain kind; null unless every part counted them.</summary>
    internal TCounts? Find<TCounts>()
        where TCounts : class, IBatchCounts => _blocks.Counted.OfType<TCounts>().FirstOrDefault();

    /// <summary>Null unless every part counted the measure as a block of its own. By default, that is whole or by mode.</summary>
    internal MeasureCounts? Find(Measure measure, Grouping? by = null) => _blocks.Counted.OfType<MeasureCounts>()
        .FirstOrDefault(counts => counts.Measure == measure && (counts.By ?? Grouping.ByMode) == (by ?? Grouping.ByMode));

    /// <summary>A measure of one version; null if it was not counted. The modes matter only if it was counted by mode.</summary>
    internal Total? TotalOf(Measure measure, int version, IReadOnlyList<Durability> modes) =>
        Find(measure)?.TotalOf(version, modes) ?? _totals[version].TotalOf(measure, modes);

    /// <summary>Whether anything needs the values of a varying parameter.</summary>
    internal bool Reads(int variedIndex) =>
        _maps.Any(map => map.Map.X.Reads(variedIndex) || map.Map.Y.Reads(variedIndex))
        || _optional.Any(counts => counts.Reads(variedIndex));

    public ProtocolTotals TotalsOf(int protocolIndex) => _totals[protocolIndex];

    public PairCounts CountsOf(int pairIndex) => _pairs[pairIndex];

    public void Add(TrialBatch batch)
    {
        for (var protocolIndex = 0; protocolIndex < _totals.Length; protocolIndex++)
        {
            _totals[protocolIndex].Add(batch, protocolIndex);
        }

        for (var pair = 0; pair < _pairs.Length; pair++)
        {
            _pairs[pair].Add(batch, Pairs[pair]);
        }

        // Only a running sweep has larger batches, and their scratch space takes megabytes.
        if (batch.ScenarioCapacity > _found.ScenarioCapacity)
        {
            _found = new BatchPlaces(_maps.Select(map => map.Map), _totals.Length, batch.ScenarioCapacity);
        }

        _found.Find(batch);
        foreach (var map in _maps)
        {
            map.Add(batch, _found);
        }

        foreach (var counts in _optional)
        {
            counts.Add(batch);
        }
    }

    /// <summary>Whether another accumulator has exactly the same counts, in all blocks that both have.</summary>
    public bool HasCountsOf(SweepAccumulator other) => _blocks.AgreeWith(other._blocks);

    /// <summary>The totals with their versions, which must be those that were counted.</summary>
    public SweepSummary Summarize(IReadOnlyList<ProtocolVersion> protocols, bool hasFailover)
    {
        if (protocols.Count != _totals.Length)
        {
            throw new ArgumentException($"Expected {_totals.Length} protocols, found {protocols.Count}.", nameof(protocols));
        }

        return new SweepSummary([.. _totals.Select((totals, index) => new ProtocolSummary(protocols[index], totals))], hasFailover);
    }
}

/// <summary>An optional block of a sweep's counts. <see cref="SweepTally.CountsOf"/> lists them.</summary>
internal interface IBatchCounts : ICounts
{
    /// <summary>Whether it needs the values of a varying parameter that is on no map.</summary>
    bool Reads(int variedIndex) => false;

    /// <summary>Counts a batch without allocating.</summary>
    void Add(TrialBatch batch);
}
