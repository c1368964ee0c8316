namespace WalSweep.Readers;

/// <summary>Streams the tokens of a JSON or JSON Lines file, so that large files need little memory.</summary>
internal sealed class JsonTokens : IDisposable
{
    private const int _longestToken = 16 << 20;

    private readonly Stream _stream;
    private readonly List<Token> _tokens = [];
    private JsonReaderState _state =
        new(new JsonReaderOptions { AllowMultipleValues = true, AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip });

    private byte[] _bytes = new byte[1 << 16];
    private char[] _text = new char[1 << 16];
    private Token _current;
    private int _length, _next, _lineNumber = 1;
    private bool _isAtEnd;

    public JsonTokens(string path)
    {
        // The parser takes bytes, so the text is converted from the encoding that its byte order mark names.
        using var text = new StreamReader(SharedFile.OpenRead(path));
        text.Peek();
        _stream = Encoding.CreateTranscodingStream(SharedFile.OpenRead(path), text.CurrentEncoding, Encoding.UTF8);
        var mark = "\uFEFF"u8;
        _length = _stream.ReadAtLeast(_bytes.AsSpan(0, mark.Length), mark.Length, throwOnEndOfStream: false);
        _length = _bytes.AsSpan().StartsWith(mark) ? 0 : _length;
    }

    public JsonTokenType Kind => _current.Kind;

    /// <summary>The token's nesting depth. A bracket counts as outside its own object or list.</summary>
    public int Depth => _current.Depth;

    public int LineNumber => _current.LineNumber;

    /// <summary>A name, a text, a number, true or false; empty for null.</summary>
    public ReadOnlySpan<char> Text => _text.AsSpan(_current.Start, _current.Length);

    public bool MoveNext()
    {
        while (_next == _tokens.Count)
        {
            if (_isAtEnd)
            {
                return false;
            }

            Fill();
        }

        _current = _tokens[_next++];
        return true;
    }

    /// <summary>Goes to the closing bracket at a depth.</summary>
    public void SkipTo(int depth)
    {
        while (!(Depth == depth && Kind is JsonTokenType.EndArray or JsonTokenType.EndObject) && MoveNext())
        {
            // Nothing in between is needed.
        }
    }

    public void Dispose() => _stream.Dispose();

    private void Fill()
    {
        if (_length == _bytes.Length)
        {
            _text = _length < _longestToken ? new char[2 * _length] : throw new LogException(_lineNumber, "a JSON string exceeds 16 MiB");
            Array.Resize(ref _bytes, 2 * _length);
        }

        _length += _stream.ReadAtLeast(_bytes.AsSpan(_length), _bytes.Length - _length, throwOnEndOfStream: false);

        (_isAtEnd, _next) = (_length < _bytes.Length, 0);
        _tokens.Clear();
        try
        {
            var used = Tokenize();
            _bytes.AsSpan(used.._length).CopyTo(_bytes);
            _length -= used;
        }
        catch (Exception refusal) when (refusal is JsonException or InvalidOperationException)
        {
            var line = (refusal as JsonException)?.LineNumber + 1 ?? _lineNumber;
            throw new LogException((int)line, "the JSON is cut off or not valid here; export it again");
        }
    }

    /// <returns>How many bytes were used. The rest is the beginning of a token.</returns>
    private int Tokenize()
    {
        var reader = new Utf8JsonReader(_bytes.AsSpan(0, _length), _isAtEnd, _state);
        var (counted, written) = (0, 0);
        var hasLines = _bytes.AsSpan(0, _length).Contains((byte)'\n');
        while (reader.Read())
        {
            _lineNumber += hasLines ? _bytes.AsSpan(counted..(int)reader.TokenStartIndex).Count((byte)'\n') : 0;
            counted = (int)reader.TokenStartIndex;
            var length = reader.TokenType switch
            {
                < JsonTokenType.PropertyName or JsonTokenType.Null => 0,
                _ when reader.ValueIsEscaped => reader.CopyString(_text.AsSpan(written)),
                _ => Encoding.UTF8.GetChars(reader.ValueSpan, _text.AsSpan(written)),
            };
            _tokens.Add(new(reader.TokenType, reader.CurrentDepth, _lineNumber, written, length));
            written += length;
        }

        _lineNumber += _bytes.AsSpan(counted..(int)reader.BytesConsumed).Count((byte)'\n');
        _state = reader.CurrentState;
        return (int)reader.BytesConsumed;
    }

    private readonly record struct Token(JsonTokenType Kind, int Depth, int LineNumber, int Start, int Length);
}
