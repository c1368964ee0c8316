using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Chains;

/// <summary>The random numbers of one chain. They depend only on the seed and on its number.</summary>
internal sealed class ChainDraws
{
    /// <summary>Beyond the purposes of a sweep's draws, and of a node's.</summary>
    private const uint _purpose = 1_002;

    private readonly ulong _seed;
    private readonly long _number;
    private uint _drawn;

    /// <summary>Where the chain lies among those of its round that have made the same choices so far, from 0 to 1.</summary>
    private double _place;

    /// <summary>How many such chains there are, on average.</summary>
    private double _alike;

    /// <param name="seed">The config's.</param>
    /// <param name="first">The number of the first chain of its round.</param>
    /// <param name="index">Its place in the round.</param>
    /// <param name="count">The chains of the round.</param>
    public ChainDraws(ulong seed, long first, int index, int count)
    {
        (_seed, _number, _alike) = (seed, first + index, count);
        _place = (index + Next()) / count;
    }

    /// <summary>From 0 to 1, without either.</summary>
    public double Next() => CounterRandom.Uniform(_seed, _number, _purpose, _drawn++);

    /// <summary>Picks an index with its chance. The picks are stratified: each sequence comes nearly as often as expected.</summary>
    public int Pick(ReadOnlySpan<double> chances)
    {
        var place = _alike < 1 ? Next() : _place;
        var index = 0;
        while (index < chances.Length - 1 && place >= chances[index])
        {
            place -= chances[index++];
        }

        _place = place / chances[index];
        _alike *= chances[index];
        return index;
    }
}
