using System.Buffers;

namespace WalSweep.Cli;

/// <summary>Escapes text from files, which could otherwise move the cursor or hide output.</summary>
internal static class TerminalText
{
    /// <summary>
    /// Escapes control characters, invisible characters and unpaired surrogates (\u001b), but not line ends. Replaces the no-break
    /// spaces before units, because awk and similar tools split only at plain spaces.
    /// </summary>
    public static string Plain(string text)
    {
        var plain = new StringBuilder(text.Length);
        var rest = text.Replace("\r\n", "\n", StringComparison.Ordinal).AsSpan();
        while (!rest.IsEmpty)
        {
            bool isPaired = Rune.DecodeFromUtf16(rest, out var rune, out int length) == OperationStatus.Done;
            if (rune.Value == '\u00a0')
            {
                plain.Append(' ');
            }
            else if (isPaired && (rune.Value == '\n' || IsPlain(rune)))
            {
                plain.Append(rest[..length]);
            }
            else
            {
                plain.Append(CultureInfo.InvariantCulture, $"\\u{(isPaired ? rune.Value : rest[0]):x4}");
            }

            rest = rest[length..];
        }

        return plain.ToString();
    }

    private static bool IsPlain(Rune rune) => Rune.GetUnicodeCategory(rune)
        is not (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator);
}

/// <summary>Escapes messages with <see cref="TerminalText"/>.</summary>
internal sealed class MessageWriter(TextWriter inner) : LenientWriter(inner)
{
    public override void Write(string? value) => base.Write(TerminalText.Plain(value ?? ""));

    public override void WriteLine(string? value) => base.WriteLine(TerminalText.Plain(value ?? ""));
}

/// <summary>Ignores write errors, so that the work continues if its terminal is gone.</summary>
internal class LenientWriter(TextWriter inner) : TextWriter
{
    public override Encoding Encoding => inner.Encoding;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value) => Try(() => inner.Write(value));

    public override void WriteLine() => Try(inner.WriteLine);

    public override void WriteLine(string? value) => Try(() => inner.WriteLine(value));

    private static void Try(Action write)
    {
        try
        {
            write();
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            // There is nowhere to report this.
        }
    }
}
