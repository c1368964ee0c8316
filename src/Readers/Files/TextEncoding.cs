namespace WalSweep.Readers.Files;

/// <summary>Tells UTF-8 from UTF-16, with or without a BOM.</summary>
internal static class TextEncoding
{
    public const int JudgedBytes = 4096;

    public static UTF8Encoding StrictUtf8 { get; } = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public static Encoding Windows1252 { get; } = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>The encoding of a text. The UTF-8 decoder throws <see cref="DecoderFallbackException"/> on invalid bytes.</summary>
    public static Encoding Find(ReadOnlySpan<byte> start)
    {
        if (start.StartsWith<byte>([0xFF, 0xFE]) || start.StartsWith<byte>([0xFE, 0xFF]))
        {
            return start[0] == 0xFF ? Encoding.Unicode : Encoding.BigEndianUnicode;
        }

        // In UTF-16, nearly every other byte is zero: the odd ones if it is little-endian. A crash leaves both kinds.
        var zeros = new int[2];
        var judged = Math.Min(start.Length, JudgedBytes);
        for (var at = 0; at < judged; at++)
        {
            zeros[at % 2] += start[at] == 0 ? 1 : 0;
        }

        if (judged == 0 || Math.Abs(zeros[0] - zeros[1]) * 4 < judged)
        {
            return StrictUtf8;
        }

        return zeros[1] > zeros[0] ? Encoding.Unicode : Encoding.BigEndianUnicode;
    }
}
