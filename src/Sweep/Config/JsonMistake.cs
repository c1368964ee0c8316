using System.Buffers;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>Turns .NET's JSON syntax errors, which only name a character and a grammar rule, into advice.</summary>
internal static class JsonMistake
{
    private static readonly SearchValues<byte> _ends = SearchValues.Create("\"',:;{}[]() \t\r\n"u8);

    /// <summary>Falls back to .NET's message for unknown errors.</summary>
    public static string Explain(string platformMessage, ReadOnlySpan<byte> text, int offset)
    {
        bool Says(string words) => platformMessage.Contains(words, StringComparison.Ordinal);
        var next = offset < text.Length ? (char)text[offset] : '\0';

        // In a misspelt true, false or null, .NET points at the first wrong character, which may follow the word.
        var word = WordAround(text, Says("JSON literal") ? offset - 1 : offset);
        var found = word.Length > 0 ? QuotedText.Of(word) : offset < text.Length ? $"'{next}'" : "the end of the file";
        return platformMessage switch
        {
            _ when Says("does not contain any JSON tokens") => "expected JSON, found an empty file",
            _ when next == '\'' => "expected double quotes (\"), found a single quote (')",
            _ when Says("after a value") && next is '"' or '{' or '[' => "expected a comma before this",
            _ when Says("after a value") => $"expected a comma or a closing bracket, found {found}",
            _ when Says("after a property name") => $"expected a colon (:) after the key, found {found}",
            _ when Says("start of a property name") && char.IsAsciiDigit(next) =>
                $"expected a key, found {found}; if this is a decimal number, write a point instead of the comma",
            _ when Says("start of a property name") && word.Length > 0 => $"a key needs double quotes: write {found}",
            _ when Says("start of a property name") => $"expected a key in double quotes, found {found}",
            _ when Says("end of a number") => $"a number with a unit needs double quotes: write {found}",
            _ when (Says("JSON literal") || Says("start of a value")) && word.Length > 0 && char.IsAsciiLetter(word[0]) =>
                $"text needs double quotes: write {found}",
            _ when Says("start of a value") => $"expected a value, found {found}",
            _ when Says("escapable character") => "a backslash in a text is written twice (\\\\)",
            _ when Says("within a JSON string") => "expected a closing quote (\") before the end of the line",
            _ when Says("end of comment") => "expected */ at the end of the comment, found the end of the file",
            _ when Says("end of string") => "expected a closing quote (\"), found the end of the file",
            _ when Says("depth to be zero") || Says("reached end of data") =>
                "expected a closing bracket (} or ]), found the end of the file",
            _ when Says("without a matching open") => $"expected another closing bracket, found {found}",
            _ when Says("single JSON value") => $"expected the end of the file after the last closing bracket, found {found}",
            _ when Says("maximum configured depth") => $"expected at most {LocatedJson.MaxDepth} brackets inside each other, found more",
            _ => "not JSON: " + platformMessage,
        };
    }

    /// <summary>The word at an offset, such as 30ms; empty at punctuation.</summary>
    private static string WordAround(ReadOnlySpan<byte> text, int offset)
    {
        var start = text[..Math.Min(offset, text.Length)].LastIndexOfAny(_ends) + 1;
        var length = offset >= text.Length || _ends.Contains(text[offset]) ? 0 : text[start..].IndexOfAny(_ends);
        return Encoding.UTF8.GetString(length < 0 ? text[start..] : text.Slice(start, length));
    }
}
