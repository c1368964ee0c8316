namespace WalSweep.Readers;

/// <summary>A sample of the lists that JSON records have under one key. They do not fit in a cell, so they are not read.</summary>
internal sealed class NestedList(string name, int lineNumber)
{
    private const int _mostKeys = 50, _mostTokens = 10_000;

    private readonly Dictionary<string, string> _firstValues = [];
    private int _tokenCount;

    public string Name => name;

    public int LineNumber => lineNumber;

    /// <summary>A table of one row, with the first value of each key.</summary>
    public LogTable Table => field ??= ListedTable.Under([.. _firstValues.Keys], [(lineNumber, [.. _firstValues.Values])]);

    /// <summary>Samples one record's list, beginning at its first item.</summary>
    public void LookAt(JsonTokens tokens)
    {
        var (depth, key, followsValue) = (tokens.Depth, name, false);
        while (tokens.Depth >= depth && _tokenCount < _mostTokens && _firstValues.Count < _mostKeys)
        {
            var isValue = tokens.Kind is JsonTokenType.String or JsonTokenType.Number;
            if (isValue)
            {
                // The second item of a pair such as [time, value] has no key of its own.
                _firstValues.TryAdd(followsValue ? $"{key} 2" : key, tokens.Text.ToString());
            }
            else if (tokens.Kind == JsonTokenType.PropertyName)
            {
                key = tokens.Text.ToString();
            }

            followsValue = isValue;
            _tokenCount++;
            tokens.MoveNext();
        }
    }
}
