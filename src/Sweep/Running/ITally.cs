using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Counts outcomes, with or without rows. A sweep saves a tally per part, and reports add them up. Counts must be order-independent,
/// like integer sums, so that threads and interruptions cannot change the total.
/// </summary>
internal interface ITally
{
    /// <summary>Names the version of the saved counts, and their cells. Counts with other cells cannot be added.</summary>
    string Format { get; }

    /// <summary>Sets all counts to zero.</summary>
    void Clear();

    /// <summary>Counts scenarios with all their trials. Must not allocate.</summary>
    void Add(in SimulatedScenarios scenarios);

    /// <summary>Saves the counts since <see cref="Clear"/>: up to some hundred thousand bytes.</summary>
    byte[] Save();

    /// <summary>Adds saved counts, so that threads can share a part, and a large sweep can store one sum for many parts.</summary>
    /// <exception cref="InvalidDataException">The saved counts are damaged.</exception>
    void AddSaved(byte[] saved);

    /// <summary>A tally with the cells of a stored folder, so that the folder can be extended.</summary>
    ITally CountedAs(string storedFormat) => this;
}

/// <summary>Counts nothing.</summary>
internal sealed class NoTally : ITally
{
    public string Format => "none";

    public void Clear()
    {
    }

    public void Add(in SimulatedScenarios scenarios)
    {
    }

    public byte[] Save() => [];

    public void AddSaved(byte[] saved)
    {
    }
}
