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

    public bool IsEmpty => _found.Count == 0;

    public IEnumerable<string> Warnings
    {
        get
        {
            foreach (var ((line, column), (name, factor)) in _found.DistinctBy(one => one.Value.Name))
            {
                var unit = factor == 1 ? "in the same unit" : "and convert its unit";
                yield return $"Warning: line {line} has {QuotedText.Of(name)} in place of {table.Quote(column)}. "
                    + $"We assume that it is the same measurement, {unit}.";
            }
        }
    }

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
