namespace WalSweep.Readers;

/// <summary>What the caller knows about a server.</summary>
/// <param name="EntryBytes">The size of a write; NaN if it varies.</param>
/// <param name="MostVolumes">A longer list is refused.</param>
/// <param name="ParseEntryRate">Reads a rate of writes such as 5k/s; null if it is none.</param>
internal sealed record VolumeRequest(double EntryBytes, int MostVolumes, Func<string, double?> ParseEntryRate);

/// <summary>The volumes of a list, and a note on how it was read.</summary>
internal sealed record ListedVolumes(List<ListedVolume> All, string Note, IReadOnlyList<Doubt> Doubts, Alternative Source) : IReading;

/// <summary>A real volume: its line, its size, and the entries that clients write per second if the file has them.</summary>
internal readonly record struct ListedVolume(int LineNumber, double Bytes, double? WritesPerS)
{
    /// <summary>Whether the file has its writes in bytes per second, which the size of an entry has converted.</summary>
    public bool IsRateInBytes { get; init; }
}
