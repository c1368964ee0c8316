namespace WalSweep.Analysis.Text;

/// <summary>Lines of CSV (RFC 4180, but with \n).</summary>
internal static class CsvText
{
    public static string Line(IEnumerable<string> fields) => string.Join(',', Array.ConvertAll(fields.ToArray(), Quoted)) + "\n";

    private static string Quoted(string field) =>
        field.AsSpan().IndexOfAny(",\"\r\n") < 0 ? field : $"\"{field.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
