using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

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

    /// <summary>Makes empty counts.</summary>
    /// <param name="maps">The maps to count.</param>
    /// <param name="protocolCount">Protocols in the sweep, 1…<see cref="CellKinds.MaxProtocolCount"/>.</param>
    /// <param name="pairs">The pairs of protocols to compare.</param>
    /// <param name="optional">Further counts by name, which a report can do without. Those that are null do not apply.</param>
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

    /// <summary>The maps, in the given order.</summary>
    public IReadOnlyList<MapCounts> Maps => _maps;

    /// <summary>The pairs of protocols, in the given order.</summary>
    public IReadOnlyList<ProtocolPair> Pairs { get; }

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts => [_blocks];

    /// <summary>Whether Release 1 or 2 counted some of the scenarios.</summary>
    internal bool IsOfEarlierRelease => !_blocks.IsCounted(_withoutTimeName);

    /// <summary>Counts of a certain kind; null unless every part counted them.</summary>
    internal TCounts? Find<TCounts>()
        where TCounts : class, IBatchCounts => _blocks.Counted.OfType<TCounts>().FirstOrDefault();

    /// <summary>Null unless every part counted the measure as a block of its own.</summary>
    internal MeasureCounts? Find(Measure measure) =>
        _blocks.Counted.OfType<MeasureCounts>().FirstOrDefault(counts => counts.Measure == measure);

    /// <summary>Whether anything needs the values of a varying parameter.</summary>
    internal bool Reads(int variedIndex) =>
        _maps.Any(map => map.Map.X.Reads(variedIndex) || map.Map.Y.Reads(variedIndex))
        || _optional.Any(counts => counts.Reads(variedIndex));

    /// <summary>The totals of a protocol.</summary>
    public ProtocolTotals TotalsOf(int protocolIndex) => _totals[protocolIndex];

    /// <summary>The counts of a pair.</summary>
    public PairCounts CountsOf(int pairIndex) => _pairs[pairIndex];

    /// <summary>Counts a batch.</summary>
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

    /// <summary>The summary of everything counted so far.</summary>
    /// <param name="protocols">The protocols, in the order of their indexes.</param>
    /// <param name="hasFailover">Whether primaries can be lost in the sweep.</param>
    /// <exception cref="ArgumentException">There are more or fewer protocols than were counted.</exception>
    public SweepSummary Summarize(IReadOnlyList<ProtocolVersion> protocols, bool hasFailover)
    {
        if (protocols.Count != _totals.Length)
        {
            throw new ArgumentException($"Expected {_totals.Length} protocols, found {protocols.Count}.", nameof(protocols));
        }

        return new SweepSummary([.. _totals.Select((totals, index) => ProtocolSummary.Of(protocols[index], totals))], hasFailover);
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
