using System.Text.RegularExpressions;

namespace WalSweep.Tests;

/// <summary>Checks the facts in a message (a file, key, option or number), so that rewording it breaks no test.</summary>
internal static class MessageAssert
{
    /// <summary>The message contains every fact, in any order.</summary>
    public static void Names(string message, params string[] facts)
    {
        Assert.NotEmpty(facts);
        foreach (string fact in facts)
        {
            Assert.True(Regex.IsMatch(message, Literal(fact)), $"expected \"{fact}\" in:\n{message}");
        }
    }

    /// <summary>The whole message fits the pattern, in which … stands for any text within one line.</summary>
    public static void Fits(string pattern, string message) =>
        Assert.True(Regex.IsMatch(message, $@"\A{ExpressionFor(pattern)}\z"), $"expected:\n{pattern}\nfound:\n{message}");

    /// <summary>Some part of the message fits the pattern; see <see cref="Fits"/>.</summary>
    public static void Has(string pattern, string message) =>
        Assert.True(Regex.IsMatch(message, ExpressionFor(pattern)), $"expected:\n{pattern}\nin:\n{message}");

    /// <summary>
    /// The text contains the facts in this order, so that swapped versions or numbers fail. Only whole words and numbers match: "0 %" is
    /// not found in "100 %", nor "V2" in "V2.1". A no-break space counts as a space.
    /// </summary>
    public static void InOrder(string? text, params string[] facts)
    {
        Assert.NotNull(text);
        Assert.NotEmpty(facts);
        var (plain, from) = (text.Replace('\u00a0', ' '), 0);
        foreach (var fact in facts)
        {
            var before = char.IsLetterOrDigit(fact[0]) ? @"(?<!\w|\d[.,])" : "";
            var after = char.IsLetterOrDigit(fact[^1]) ? @"(?!\w|[.,]\d)" : "";
            var match = new Regex(before + Regex.Escape(fact.Replace('\u00a0', ' ')) + after).Match(plain, from);
            Assert.True(match.Success, $"expected \"{fact}\" after position {from} in:\n{text}");
            from = match.Index + match.Length;
        }
    }

    private static string ExpressionFor(string pattern) => string.Join(".*", pattern.Split('…').Select(Literal));

    /// <summary>A space also matches a no-break space.</summary>
    private static string Literal(string text) => string.Join("[ \u00a0]", text.Split(' ').Select(Regex.Escape));
}
