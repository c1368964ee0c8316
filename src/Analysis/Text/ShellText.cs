using System.Text.RegularExpressions;

namespace WalSweep.Analysis.Text;

/// <summary>Shell-quotes the words of a printed command.</summary>
internal static partial class ShellText
{
    /// <summary>Quotes a word for this system's shell, if necessary.</summary>
    public static string Quote(string word) => OperatingSystem.IsWindows() ? QuoteForWindows(word) : QuoteForPosix(word);

    /// <summary>A word for sh, bash and zsh. zsh expands a leading equals sign.</summary>
    internal static string QuoteForPosix(string word) =>
        IsPlain(word, "_-./:=,+@%") && word[0] != '='
            ? word
            : $"'{Invisible().Replace(word.Replace("'", @"'\''", StringComparison.Ordinal), found => PrintfOf(found.Value))}'";

    /// <summary>
    /// A word in double quotes, which cmd and PowerShell both read. If PowerShell would expand something in there, the word gets
    /// PowerShell's single quotes. Backslashes at the end are doubled, or the program would read the last one as an escape.
    /// </summary>
    internal static string QuoteForWindows(string word) =>
        IsPlain(word, @"_-./:=+\") ? word
        : ExpandedByPowerShell().IsMatch(word) ? $"'{SingleQuote().Replace(word, "$0$0")}'"
        : $"\"{word}{word[word.TrimEnd('\\').Length..]}\"";

    /// <summary>JSON for <c>--set</c>, with single quotes. Windows PowerShell 5.1 drops the double quotes within an argument.</summary>
    internal static string WithSingleQuotes(string json) =>
        EscapeOrQuote().Replace(json, found => found.Value switch { "\"" => "'", "'" => @"\u0027", "\\\"" => @"\u0022", var same => same });

    private static bool IsPlain(string word, string punctuation) =>
        word.Length > 0 && word.All(letter => char.IsLetterOrDigit(letter) || punctuation.Contains(letter, StringComparison.Ordinal));

    /// <summary>Messages replace invisible characters, so the shell must generate them with printf, between two quoted pieces.</summary>
    private static string PrintfOf(string characters) =>
        $"'\"$(printf '{string.Concat(Encoding.UTF8.GetBytes(characters).Select(code => @"\" + Convert.ToString(code, 8)))}')\"'";

    /// <summary>Control and format characters, and no-break spaces. Not the line feed, which is printed as it is.</summary>
    [GeneratedRegex(@"[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u00a0-[\n]]+")]
    private static partial Regex Invisible();

    /// <summary>The dollar sign of a share, as in <c>\\server\c$\results</c>, starts no variable.</summary>
    [GeneratedRegex(@"[`""\u201c-\u201e]|\$[^\\]")]
    private static partial Regex ExpandedByPowerShell();

    /// <summary>PowerShell takes typographic quotes for plain ones.</summary>
    [GeneratedRegex(@"['\u2018-\u201b]")]
    private static partial Regex SingleQuote();

    [GeneratedRegex(@"\\.|[""']")]
    private static partial Regex EscapeOrQuote();
}
