namespace WalSweep.Readers;

/// <summary>The records of a JSON file, one at a time. Without the path of a list, they are at the top level.</summary>
internal sealed class JsonRows(JsonTokens tokens, string? list, JsonColumns columns) : LogRows(tokens)
{
    /// <summary>The column of a sample's value, and of a record that is a bare value.</summary>
    public const string Value = "value";

    private readonly List<(char[] Text, int Length)> _cells = [];
    private readonly JsonPath _path = new();

    /// <summary>CloudWatch lists all times of a series, and then all values.</summary>
    private readonly Queue<string> _timestamps = [];
    private char[] _key = new char[256];
    private int _lineNumber, _recordDepth, _seriesCount, _timeColumn, _valueColumn;
    private bool _isInList, _hasLabels, _isInSeries;

    public bool HasSeries => _seriesCount > 0;

    public override int LineNumber => _lineNumber;

    public override int Count => _cells.Count;

    public override ReadOnlySpan<char> this[int column] => column < Count ? _cells[column].Text.AsSpan(0, _cells[column].Length) : [];

    /// <summary>Whether the token can be the time or the value of a sample. A null is an empty cell.</summary>
    private bool IsAtCell => tokens.Kind is JsonTokenType.String or JsonTokenType.Number or JsonTokenType.Null;

    public override bool MoveNext()
    {
        while (!(_isInSeries && ReadSeriesSample()))
        {
            if (!FindRecord())
            {
                return false;
            }

            ReadRecord();
            if (!_isInSeries && FindFilled() >= 0)
            {
                break;
            }
        }

        return true;
    }

    /// <summary>Goes to the first token of the next record.</summary>
    private bool FindRecord()
    {
        while (tokens.MoveNext())
        {
            if (_isInList)
            {
                _isInList = tokens.Kind != JsonTokenType.EndArray;
                if (_isInList)
                {
                    return true;
                }
            }
            else if (list is null && tokens.Kind != JsonTokenType.StartArray)
            {
                return true;
            }
            else if (_path.ListAt(tokens) is { } found)
            {
                _isInList = list is null || found == list;
                if (!_isInList)
                {
                    tokens.SkipTo(tokens.Depth);
                }
            }
        }

        return false;
    }

    private void ReadRecord()
    {
        _timestamps.Clear();
        (_lineNumber, _recordDepth, _hasLabels) = (tokens.LineNumber, tokens.Depth, false);
        for (var column = 0; column < _cells.Count; column++)
        {
            _cells[column] = (_cells[column].Text, 0);
        }

        if (tokens.Kind == JsonTokenType.StartObject)
        {
            ReadMembers(0);
        }
        else if (tokens.Kind == JsonTokenType.StartArray)
        {
            for (var place = 1; tokens.MoveNext() && tokens.Depth > _recordDepth; place++)
            {
                ReadCell(place.ToString(CultureInfo.InvariantCulture));
            }
        }
        else if (tokens.Kind != JsonTokenType.Null)
        {
            ReadCell(list ?? Value);
        }
    }

    /// <summary>Reads an object, prefixing its keys with the start of <see cref="_key"/>. Stops where samples begin.</summary>
    private void ReadMembers(int prefixLength)
    {
        while (!_isInSeries && tokens.MoveNext() && tokens.Kind == JsonTokenType.PropertyName)
        {
            var length = prefixLength + tokens.Text.Length;
            if (_key.Length <= length)
            {
                Array.Resize(ref _key, 2 * length);
            }

            tokens.Text.CopyTo(_key.AsSpan(prefixLength));
            tokens.MoveNext();
            ReadMember(_key.AsSpan(0, length));
        }
    }

    private void ReadMember(ReadOnlySpan<char> key)
    {
        switch (tokens.Kind, _hasLabels)
        {
            case (JsonTokenType.StartObject, _) when key is "metric":
                _hasLabels = true;
                ReadMembers(0);
                break;
            case (JsonTokenType.StartObject, _):
                _key[key.Length] = '.';
                ReadMembers(key.Length + 1);
                break;
            case (JsonTokenType.StartArray, true) when key is "values":
                (_timeColumn, _valueColumn, _isInSeries) = (columns.NumberOf("time"), columns.NumberOf(Value), true);
                _seriesCount++;
                Set(columns.NumberOf("series"), _seriesCount.ToString(CultureInfo.InvariantCulture));
                break;
            case (JsonTokenType.StartArray, _) when key is "Timestamps":
                while (tokens.MoveNext() && IsAtCell)
                {
                    _timestamps.Enqueue(tokens.Text.ToString());
                }

                break;
            case (JsonTokenType.StartArray, _) when key is "Values" && _timestamps.Count > 0:
                (_timeColumn, _valueColumn, _isInSeries) = (columns.NumberOf("time"), columns.NumberOf(Value), true);
                break;
            case (JsonTokenType.StartArray, true) when key is Value:
                throw new LogException(0, "this is a Prometheus instant query; use query_range instead of query");
            case (JsonTokenType.String, true) when key is "__name__":
                columns.Metrics.Add(tokens.Text.ToString());
                ReadCell(key);
                break;
            default:
                ReadCell(key);
                break;
        }
    }

    /// <summary>Skips lists nested in a record, and notes those that are not empty.</summary>
    private void ReadCell(ReadOnlySpan<char> key)
    {
        if (tokens.Kind is JsonTokenType.StartArray or JsonTokenType.StartObject)
        {
            var depth = tokens.Depth;
            if (tokens.MoveNext() && tokens.Depth > depth)
            {
                columns.NoteSkipped(key.ToString(), tokens);
            }

            tokens.SkipTo(depth);
        }
        else
        {
            Set(columns.NumberOf(key), tokens.Text.Trim());
        }
    }

    /// <summary>Reads <c>[time, "value"]</c>, a bare value or a null. After the last sample, skips to the end of the record.</summary>
    private bool ReadSeriesSample()
    {
        _isInSeries = tokens.MoveNext() && tokens.Kind == JsonTokenType.StartArray;
        if (tokens.Kind == JsonTokenType.Null || (IsAtCell && _timestamps.Count > 0))
        {
            _lineNumber = tokens.LineNumber;
            Set(_timeColumn, _timestamps.TryDequeue(out var time) ? time : "");
            Set(_valueColumn, tokens.Text);
            _isInSeries = true;
            return true;
        }

        if (!_isInSeries)
        {
            EndSeries();
            return false;
        }

        (_lineNumber, var depth) = (tokens.LineNumber, tokens.Depth);
        Set(_timeColumn, tokens.MoveNext() ? tokens.Text : []);
        Set(_valueColumn, tokens.Depth > depth && tokens.MoveNext() ? tokens.Text : []);
        tokens.SkipTo(depth);
        return true;
    }

    /// <summary>Checks that no sample is left, and notes the lists in the rest of the record.</summary>
    private void EndSeries()
    {
        if (tokens.Kind != JsonTokenType.EndArray || _timestamps.Count > 0)
        {
            throw new LogException(tokens.LineNumber, "a sample of this series lacks its time or its number; export it again");
        }

        while (tokens.MoveNext() && tokens.Depth > _recordDepth)
        {
            var key = tokens.Text.ToString();
            if (tokens.Kind == JsonTokenType.PropertyName && tokens.MoveNext() && tokens.Kind == JsonTokenType.StartArray)
            {
                ReadCell(key);
            }
        }
    }

    private void Set(int column, ReadOnlySpan<char> text)
    {
        while (_cells.Count <= column)
        {
            _cells.Add(([], 0));
        }

        var buffer = _cells[column].Text.Length < text.Length ? new char[2 * text.Length] : _cells[column].Text;
        text.CopyTo(buffer);
        _cells[column] = (buffer, text.Length);
    }
}
