using WalSweep.Analysis.Experiments;

namespace WalSweep.Questions.Chains;

/// <summary>Simulates rounds of chains on the lab's threads. No result depends on their number.</summary>
/// <param name="sums">Where they are added up.</param>
/// <param name="sources">One for each class.</param>
/// <param name="version">The version under which they run.</param>
/// <param name="seed">The config's.</param>
/// <param name="lab">Its threads and its cancellation.</param>
internal sealed class ChainExperiment(ChainSums sums, ChainSource[] sources, ProtocolVersion version, ulong seed, Lab lab)
{
    private const int _batchSize = 256;

    /// <summary>The first round can only guess, so its chains say much less about a rare harm than those that follow.</summary>
    private const double _weightInFirstRound = 1.0 / 8;

    /// <summary>The number of its first chain.</summary>
    public long Start { get; init; }

    /// <summary>Each round learns from those before it. Its own estimate has no bias, whatever those found.</summary>
    public void AddRound(int chains)
    {
        var plan = new ChainPlan(sources, sums.Harmful);
        var first = Start + sums.Chains;
        ChainBatch Simulate(int[] indexes) =>
            new ChainBatch(plan, version).Run(indexes.Select(index => new ChainDraws(seed, first, index, chains)));
        var batches = lab.Map([.. Enumerable.Range(0, chains).Chunk(_batchSize)], Simulate);
        sums.Add(batches, chains, sums.Chains == 0 ? _weightInFirstRound : 1);
    }
}
