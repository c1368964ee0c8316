using System.Text.Json;
using System.Text.Unicode;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Parses JSON with comments and trailing commas into <see cref="LocatedValue"/>s. Limits on depth, size and value count keep hostile
/// input cheap.
/// </summary>
internal ref struct LocatedJson(ReadOnlySpan<byte> text, string file, ErrorList errors, bool hasLines)
{
    // Ample even for a config lock with embedded measured values.
    private const int _maxBytes = 128 << 20;

    public const int MaxDepth = 16;

    private const int _maxValues = 250_000;

    // In addition to _maxValues: numbers are cheap, and a config lock lists every measured value.
    private const int _maxListedNumbers = EmpiricalReader.MaxObservations;

    private readonly ReadOnlySpan<byte> _text = text;

    private Utf8JsonReader _reader = new(
        text, new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true, MaxDepth = MaxDepth });

    private bool _isUtf8;
    private int _valueCount;
    private int _listedNumbers;
    private int _placedTo;
    private int _lineNumber = 1;
    private int _columnNumber = 1;

    /// <summary>Reads a config or scenario file.</summary>
    /// <exception cref="ConfigException">It cannot be read.</exception>
    public static byte[] ReadFile(string path)
    {
        try
        {
            InputFiles.Note(path);
            BoundedFile.RequireRegular(path);
            return new FileInfo(path).Length > _maxBytes ? throw TooLarge(path) : BoundedFile.Read(path, _maxBytes);
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            throw Unreadable(path, refusal);
        }
    }

    public static ConfigException Unreadable(string path, Exception refusal) =>
        new([new(new(path), "", $"cannot be read: {BoundedFile.ReasonOf(refusal)}")]);

    /// <summary>Parses exactly one value. Pass false for <paramref name="hasLines"/> if it comes from the command line.</summary>
    /// <exception cref="ConfigException">The text is not JSON, or a key is given twice.</exception>
    public static LocatedValue Read(ReadOnlySpan<byte> text, string file, bool hasLines = true)
    {
        var errors = new ErrorList();
        var root = TryRead(text, file, errors, hasLines);
        errors.ThrowIfAny();
        return root!;
    }

    /// <summary>Collects errors instead of throwing; null if the text is not JSON.</summary>
    public static LocatedValue? TryRead(ReadOnlySpan<byte> text, string file, ErrorList errors, bool hasLines = true)
    {
        if (text.Length > _maxBytes)
        {
            throw TooLarge(file);
        }

        using var decoder = new StreamReader(new MemoryStream(text.ToArray()));
        var utf8 = Encoding.UTF8.GetBytes(decoder.ReadToEnd());

        // Lines and columns count characters, so they are the same in every encoding.
        var json = new LocatedJson(utf8, file, errors, hasLines) { _isUtf8 = Utf8.IsValid(text) };

        if (utf8 is [0, ..] or [_, 0, ..])
        {
            errors.Add(json.PlaceAt(0), "", "the file has NUL bytes, so it is damaged or in another encoding; save it as UTF-8");
            return null;
        }

        try
        {
            json._reader.Read();
            var root = json.ReadValue("");
            json._reader.Read();
            return root;
        }
        catch (JsonException refusal)
        {
            var offset = json.OffsetOf(refusal);
            errors.Add(json.PlaceAt(offset), "", JsonMistake.Explain(WithoutPosition(refusal.Message), utf8, offset));
            return null;
        }
        catch (TooManyValuesException)
        {
            errors.Add(json.PlaceHere(), "",
                string.Create(CultureInfo.InvariantCulture, $"expected at most {_maxValues} values in the file, found more"));
            return null;
        }
    }

    private static ConfigException TooLarge(string file) =>
        new([new(new(file), "", $"expected at most {_maxBytes >> 20} MiB, found a larger file")]);

    private LocatedValue ReadValue(string path)
    {
        _valueCount++;
        if (_valueCount > _maxValues)
        {
            throw new TooManyValuesException();
        }

        var place = PlaceHere();
        switch (_reader.TokenType)
        {
            case JsonTokenType.StartObject:
                var value = new LocatedValue(JsonKind.Object, place);
                ReadMembers(value, path);
                return value;
            case JsonTokenType.StartArray:
                var list = new LocatedValue(JsonKind.Array, place);
                while (_reader.Read() && _reader.TokenType != JsonTokenType.EndArray)
                {
                    if (_reader.TokenType == JsonTokenType.Number)
                    {
                        _listedNumbers++;
                        _valueCount -= _listedNumbers <= _maxListedNumbers ? 1 : 0;
                    }

                    list.Add(ReadValue(path));
                }

                return list;
            case JsonTokenType.String:
                return new(JsonKind.Text, place, ReadText(path, place));
            case JsonTokenType.Number:
                return new(JsonKind.Number, place, Encoding.UTF8.GetString(_reader.ValueSpan));
            case JsonTokenType.True:
                return new(JsonKind.True, place);
            case JsonTokenType.False:
                return new(JsonKind.False, place);
            default:
                return new(JsonKind.Null, place);
        }
    }

    private void ReadMembers(LocatedValue value, string path)
    {
        var lineByKey = new Dictionary<string, int>(StringComparer.Ordinal);
        while (_reader.Read() && _reader.TokenType != JsonTokenType.EndObject)
        {
            var place = PlaceHere();
            var key = ReadText(path, place);
            _reader.Read();
            var member = ReadValue(LocatedValue.PathOf(path, key));
            if (lineByKey.TryAdd(key, place.LineNumber))
            {
                value.Add(key, place, member);
            }
            else if (!errors.IsFull)
            {
                var first = lineByKey[key].ToString(CultureInfo.InvariantCulture);
                errors.Add(place, path, $"the key {QuotedText.Of(key)} is given twice, first in line {first}");
            }
        }
    }

    private string ReadText(string path, TextPlace place)
    {
        try
        {
            var read = _reader.GetString()!;
            if (!_isUtf8 && read.Contains('\uFFFD'))
            {
                errors.Add(place, path, "this text is not UTF-8; save the file as UTF-8");
            }

            return read;
        }
        catch (InvalidOperationException)
        {
            // The bytes are valid UTF-8, so the cause is an unpaired escape such as \ud800.
            errors.Add(place, path, "the text contains half of a surrogate pair, which is not a character");
            return "";
        }
    }

    private TextPlace PlaceHere() => PlaceAt((int)_reader.TokenStartIndex);

    /// <summary>Converts an offset to a line and character column. Offsets must ascend, so that the text is scanned once.</summary>
    private TextPlace PlaceAt(int offset)
    {
        if (!hasLines)
        {
            return new(file);
        }

        for (; _placedTo < offset; _placedTo++)
        {
            var isContinuation = (_text[_placedTo] & 0xC0) == 0x80;
            _columnNumber += isContinuation ? 0 : 1;
            if (_text[_placedTo] == (byte)'\n')
            {
                _lineNumber++;
                _columnNumber = 1;
            }
        }

        return new(file, _lineNumber, _columnNumber);
    }

    private readonly int OffsetOf(JsonException refusal)
    {
        var lineStart = 0;
        for (var lineIndex = refusal.LineNumber ?? 0; lineIndex > 0; lineIndex--)
        {
            lineStart += _text[lineStart..].IndexOf((byte)'\n') + 1;
        }

        return Math.Min(lineStart + (int)(refusal.BytePositionInLine ?? 0), _text.Length);
    }

    private static string WithoutPosition(string message)
    {
        var at = message.IndexOf(" LineNumber:", StringComparison.Ordinal);
        return at < 0 ? message : message[..at];
    }

    private sealed class TooManyValuesException : Exception;
}
