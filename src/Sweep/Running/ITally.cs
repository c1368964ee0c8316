using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Counts outcomes, with or without rows. A sweep saves a tally per part, and reports add them up. Counts must be order-independent,
/// like integer sums, so that threads and interruptions cannot change the total.
/// </summary>
public interface ITally
{
    /// <summary>Names what is counted, and in which cells. Counts with another name cannot be added.</summary>
    string Format { get; }

    /// <summary>Sets all counts to zero.</summary>
    void Clear();

    /// <summary>Counts one trial. <paramref name="varied"/> has the parameter columns of its row. Must not allocate.</summary>
    void Add(int protocolIndex, ReadOnlySpan<double> varied, in WeatherSummary weather, in Outcome outcome);

    /// <summary>Saves the counts since <see cref="Clear"/>: up to some hundred thousand bytes.</summary>
    byte[] Save();

    /// <summary>Adds saved counts, so that threads can share a part, and a large sweep can store one sum for many parts.</summary>
    /// <returns>False if adding is unsupported.</returns>
    /// <exception cref="InvalidDataException">The saved counts are damaged.</exception>
    bool TryAdd(byte[] saved) => false;
}

/// <summary>A tally with a faster path for batches of scenarios.</summary>
internal interface IBulkTally
{
    void Add(in SimulatedScenarios scenarios);
}

/// <summary>A tally that supports earlier releases' formats, so that their folders can be resumed and extended.</summary>
internal interface IVersionedTally
{
    /// <summary>A new tally in the stored format, or in the current one if that is unknown.</summary>
    ITally CountedAs(string storedFormat);
}

/// <summary>Counts nothing.</summary>
internal sealed class NoTally : ITally
{
    /// <inheritdoc/>
    public string Format => "none";

    /// <inheritdoc/>
    public void Clear()
    {
    }

    /// <inheritdoc/>
    public void Add(int protocolIndex, ReadOnlySpan<double> varied, in WeatherSummary weather, in Outcome outcome)
    {
    }

    /// <inheritdoc/>
    public byte[] Save() => [];

    /// <inheritdoc/>
    public bool TryAdd(byte[] saved) => saved.Length == 0;
}
