namespace WalSweep.Sweep.Parquet;

/// <summary>
/// A file is truncated, damaged, not Parquet, or not written by walsweep. The message gives file, position and expectation.
/// </summary>
/// <param name="message">Its unprintable characters are replaced.</param>
public sealed class ParquetFormatException(string message) : Exception(Printable(message))
{
    /// <summary>Text from a damaged file may contain line breaks, terminal escapes or bidirectional marks.</summary>
    private static string Printable(string message) => string.Create(message.Length, message, static (target, source) =>
    {
        for (int i = 0; i < source.Length; i++)
        {
            bool isShown = char.GetUnicodeCategory(source[i]) is not (UnicodeCategory.Control or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator);
            target[i] = isShown ? source[i] : '\uFFFD';
        }
    });
}

/// <summary>A location for errors, such as "footer". The text is built only on failure, so valid files allocate nothing for it.</summary>
internal sealed class Place(string file, string part)
{
    /// <summary>Negative outside row groups.</summary>
    public int RowGroup { get; set; } = -1;

    public ParquetFormatException Error(long offset, string problem) =>
        new(FormattableString.Invariant(
            $"{file}: {part}{(RowGroup < 0 ? "" : FormattableString.Invariant($", row group {RowGroup}"))}, byte {offset}: {problem}"));
}
