namespace WalSweep.Sweep.Results;

/// <summary>
/// A consecutive range of parts for one machine. Paths do not depend on the number of shards, so it may change between runs.
/// </summary>
/// <param name="Index">The number of the shard, from 0.</param>
/// <param name="Count">The number of shards.</param>
internal readonly record struct Shard(int Index, int Count)
{
    /// <summary>The only shard of a sweep that runs on one machine.</summary>
    public static Shard Whole { get; } = new(0, 1);

    /// <summary>The shard that a part belongs to.</summary>
    public static int Of(int part, int partCount, int shards) => (int)((long)part * shards / partCount);

    /// <summary>Empty for some shards if there are fewer parts than shards.</summary>
    public Range PartsOf(int partCount) => FirstOf(Index, partCount)..FirstOf(Index + 1, partCount);

    private int FirstOf(int index, int partCount) => (int)((((long)index * partCount) + Count - 1) / Count);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Index}/{Count}");

    /// <summary>Parses "3/40"; null if invalid.</summary>
    public static Shard? Parse(string text) =>
        text.Split('/') is [var first, var second]
        && int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out int index)
        && int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out int count) && index < count
            ? new Shard(index, count)
            : null;
}
