namespace WalSweep.Readers;

/// <summary>
/// The columns that some <see cref="Recordings"/> have under another name. One pass over the rows finds them and the next reads them,
/// because only the number of its rows tells a recording from a summary.
/// </summary>
/// <param name="table">Its header has the usual names.</param>
/// <param name="factorFor">What converts a column's values under another name to its usual unit; null to refuse that name.</param>
internal sealed class RenamedColumns(LogTable table, Func<int, string, double?> factorFor)
{
    private readonly Dictionary<(int HeaderLine, int Column), (string Name, double Factor)> _found = [];

    /// <summary>A clause for each new name.</summary>
    public IEnumerable<string> Changes => _found.DistinctBy(one => one.Value.Name).Select(one =>
        $"line {one.Key.HeaderLine} has {QuotedText.Of(one.Value.Name)} in place of {table.Quote(one.Key.Column)}");

    public bool Contains(int headerLine, int column) => _found.ContainsKey((headerLine, column));

    public double FactorOf(LogRows row, int column) => _found.TryGetValue((row.HeaderLine, column), out var found) ? found.Factor : 1;

    public bool TryAdd(int headerLine, int column, string name)
    {
        if (factorFor(column, name) is not { } factor)
        {
            return false;
        }

        _found[(headerLine, column)] = (name, factor);
        return true;
    }
}
