namespace WalSweep.Readers.Files;

/// <summary>Quotes file content for messages.</summary>
internal static class QuotedText
{
    private const int _longest = 40, _mostListed = 30;

    public static string OfAll(IReadOnlyCollection<string> texts) =>
        string.Join(", ", texts.Take(_mostListed).Select(Of)) + (texts.Count > _mostListed ? " and more" : "");

    /// <summary>Quotes and shortens text, escaping characters that a terminal would hide or interpret.</summary>
    public static string Of(string text)
    {
        var quoted = new StringBuilder("\"");
        var written = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if (written == _longest)
            {
                return quoted.Append("…\"").ToString();
            }

            written++;
            var isPlain =
                Rune.GetUnicodeCategory(rune) is not (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator or UnicodeCategory.OtherNotAssigned or UnicodeCategory.PrivateUse);
            quoted.Append(isPlain ? rune.ToString() : string.Create(CultureInfo.InvariantCulture, $"\\u{rune.Value:x4}"));
        }

        return quoted.Append('"').ToString();
    }
}
