namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Counts that are saved by name, so that a release can add or drop some. Each block has a name, a length and its bytes. Unknown blocks
/// are skipped. A block that any of the added counts lack is not counted, and is not saved either.
/// <para>A released block must keep its layout and its meaning. To change either, give it a new name.</para>
/// </summary>
/// <param name="blocks">The counts by name.</param>
/// <param name="required">The blocks without which saved counts are damaged.</param>
internal sealed class CountBlocks(IDictionary<string, ICounts> blocks, IReadOnlyList<string> required) : ICounts
{
    private readonly SortedDictionary<string, ICounts> _blocks = new(blocks, StringComparer.Ordinal);
    private readonly HashSet<string> _lacking = [];
    private readonly CountWriter _content = new();

    /// <summary>The blocks that cover everything that was added.</summary>
    internal IEnumerable<ICounts> Counted => CountedNames.Select(name => _blocks[name]);

    private IEnumerable<string> CountedNames => _blocks.Keys.Where(IsCounted);

    /// <summary>Blocks begin with one that has no name and no bytes. Counts without names cannot begin like that.</summary>
    internal static bool AreIn(ReadOnlySpan<byte> saved) => saved is [0, 0, ..];

    internal static void WriteStart(CountWriter writer) => WriteBlock(writer, "", []);

    internal static void WriteBlock(CountWriter writer, string name, ReadOnlySpan<byte> content)
    {
        writer.WriteBytes(Encoding.UTF8.GetBytes(name));
        writer.WriteBytes(content);
    }

    internal bool IsCounted(string name) => _blocks.ContainsKey(name) && !_lacking.Contains(name);

    /// <summary>Whether all blocks that both have counted are equal.</summary>
    internal bool AgreeWith(CountBlocks other) =>
        CountedNames.Where(other.IsCounted).All(name => ContentOf(name).SequenceEqual(other.ContentOf(name)));

    public void Clear()
    {
        _lacking.Clear();
        foreach (var counts in _blocks.Values)
        {
            counts.Clear();
        }
    }

    public void Save(CountWriter writer)
    {
        WriteStart(writer);
        foreach (var name in CountedNames)
        {
            WriteBlock(writer, name, ContentOf(name));
        }
    }

    /// <summary>Reads to the end of the bytes.</summary>
    public void AddSaved(ref CountReader reader)
    {
        HashSet<string> unseen = [.. _blocks.Keys];
        while (!reader.IsAtEnd)
        {
            var name = Encoding.UTF8.GetString(reader.ReadBytes());
            var content = new CountReader(reader.ReadBytes());
            if (unseen.Remove(name))
            {
                _blocks[name].AddSaved(ref content);
                content.End();
            }
        }

        if (unseen.Overlaps(required))
        {
            throw CountReader.Damaged();
        }

        _lacking.UnionWith(unseen);
    }

    /// <summary>Valid until the next call.</summary>
    private ReadOnlySpan<byte> ContentOf(string name)
    {
        _content.Clear();
        _blocks[name].Save(_content);
        return _content.Written();
    }
}
