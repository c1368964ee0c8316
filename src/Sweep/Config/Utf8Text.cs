using System.Buffers;
using System.Text.Unicode;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>Converts a config from UTF-16 or Windows-1252, as some editors save it.</summary>
internal static class Utf8Text
{
    private static readonly SearchValues<byte> _unusedIn1252 = SearchValues.Create([0x81, 0x8D, 0x8F, 0x90, 0x9D]);

    /// <summary>Converts text to UTF-8 without a BOM. <paramref name="firstInvalid"/> is the first invalid byte's offset, or −1.</summary>
    public static ReadOnlySpan<byte> From(ReadOnlySpan<byte> text, out int firstInvalid)
    {
        firstInvalid = -1;
        var encoding = TextEncoding.Find(text);
        if (encoding is not UTF8Encoding)
        {
            return WithoutMark(Encoding.UTF8.GetBytes(encoding.GetString(text)));
        }

        if (Utf8.IsValid(text))
        {
            return WithoutMark(text);
        }

        // Windows-1252 text rarely contains a valid multi-byte UTF-8 sequence, so finding one means damaged UTF-8.
        var isMixed = false;
        for (var at = 0; at < text.Length;)
        {
            var isLetter = Rune.DecodeFromUtf8(text[at..], out var rune, out var length) == OperationStatus.Done;
            isMixed |= isLetter && !rune.IsAscii;
            firstInvalid = !isLetter && firstInvalid < 0 ? at : firstInvalid;
            at += length;
        }

        if (isMixed || text.ContainsAny(_unusedIn1252))
        {
            return text;
        }

        firstInvalid = -1;
        return Encoding.UTF8.GetBytes(TextEncoding.Windows1252.GetString(text));
    }

    private static ReadOnlySpan<byte> WithoutMark(ReadOnlySpan<byte> utf8) => utf8.StartsWith("\uFEFF"u8) ? utf8[3..] : utf8;
}
