using WalSweep.Analysis.Maps;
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
    private readonly ProtocolTotals[] _totals;
    private readonly PairCounts[] _pairs;
    private readonly MapCounts[] _maps;
    private BatchPlaces _found;

    /// <summary>Makes empty counts.</summary>
    /// <param name="maps">The maps to count.</param>
    /// <param name="protocolCount">Protocols in the sweep, 1…<see cref="CellKinds.MaxProtocolCount"/>.</param>
    /// <param name="pairs">The pairs of protocols to compare.</param>
    public SweepAccumulator(IReadOnlyList<SweepMap> maps, int protocolCount, IReadOnlyList<ProtocolPair> pairs)
    {
        Pairs = pairs;
        _totals = [.. Enumerable.Range(0, protocolCount).Select(_ => new ProtocolTotals())];
        _pairs = [.. pairs.Select(_ => new PairCounts())];
        _maps = [.. maps.Select(map => new MapCounts(map, protocolCount, pairs))];
        _found = new BatchPlaces(maps, protocolCount);
    }

    /// <summary>The maps, in the given order.</summary>
    public IReadOnlyList<MapCounts> Maps => _maps;

    /// <summary>The pairs of protocols, in the given order.</summary>
    public IReadOnlyList<ProtocolPair> Pairs { get; }

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts => [.. _totals, .. _pairs, .. _maps];

    internal override IEnumerable<ICounts> LaterParts =>
        [.. Added, .. IsOfEarlierRelease ? [] : _totals.Select(totals => totals.WithoutTime), .. Appended];

    /// <summary>Counts that the folders of Releases 1 and 2 lack.</summary>
    internal IAddedCounts[] Added { get; init; } = [];

    /// <summary>Counts added in version 11 or later. They are saved after all of version 10, so its receipts can still be added.</summary>
    internal IAddedCounts[] Appended { get; init; } = [];

    /// <summary>Whether these are the counts of a folder that Release 1 or 2 began.</summary>
    internal bool IsOfEarlierRelease { get; init; }

    /// <summary>Counts of a certain kind; null unless they cover all scenarios.</summary>
    internal TCounts? Find<TCounts>()
        where TCounts : class, IAddedCounts =>
        Added.Concat(Appended).OfType<TCounts>().FirstOrDefault(counts => counts.Scenarios == _totals[0].TrialCount);

    /// <summary>Whether anything needs the values of a varying parameter.</summary>
    internal bool Reads(int variedIndex) =>
        _maps.Any(map => map.Map.X.Reads(variedIndex) || map.Map.Y.Reads(variedIndex))
        || Added.Concat(Appended).Any(counts => counts.Reads(variedIndex));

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

        foreach (var counts in Added)
        {
            counts.Add(batch, _found);
        }

        foreach (var counts in Appended)
        {
            counts.Add(batch, _found);
        }
    }

    /// <summary>Whether another accumulator has exactly the same counts.</summary>
    public bool HasCountsOf(SweepAccumulator other) => Save().AsSpan().SequenceEqual(other.Save());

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

/// <summary>Counts added in format version 10 or later. Folders with earlier counts lack them.</summary>
internal interface IAddedCounts : ICounts
{
    /// <summary>How many scenarios were counted.</summary>
    long Scenarios { get; }

    /// <summary>Whether it needs the values of a varying parameter.</summary>
    bool Reads(int variedIndex);

    /// <summary>Counts a batch without allocating.</summary>
    void Add(TrialBatch batch, BatchPlaces found);
}
