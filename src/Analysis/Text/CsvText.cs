namespace WalSweep.Analysis.Text;

/// <summary>Lines of CSV (RFC 4180, but with \n).</summary>
internal static class CsvText
{
    public static string Line(IEnumerable<string> fields) => string.Join(',', Array.ConvertAll(fields.ToArray(), Quoted)) + "\n";

    /// <summary>A spreadsheet runs a cell that starts like a formula, unless an apostrophe comes first. A label can start so.</summary>
    public static string Prose(string text) => (text is ['=' or '+' or '-' or '@', ..] ? "'" : "") + text.Replace('\u00a0', ' ');

    private static string Quoted(string field) =>
        field.AsSpan().IndexOfAny(",\"\r\n") < 0 ? field : $"\"{field.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
