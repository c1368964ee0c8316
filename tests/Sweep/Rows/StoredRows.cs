using Microsoft.VisualBasic.FileIO;
namespace WalSweep.Tests.Sweep.Rows;

/// <summary>All rows of a results folder, each as its values by column name.</summary>
internal static class StoredRows
{
    /// <summary>Names and flags are as the docs spell them, and numbers have every digit.</summary>
    public static List<Dictionary<string, string>> Of(string root, string[]? only = null)
    {
        var rows = new List<Dictionary<string, string>>();
        foreach (string path in Directory.GetFiles(new ResultsLayout(root).RowsFolder).Order(StringComparer.Ordinal))
        {
            using var reader = RowReader.Open(path);
            var columns = reader.Schema.Columns.Where(column => only?.Contains(column.Name) ?? true).ToList();
            var cursor = reader.Read([.. columns]);
            while (cursor.MoveNext())
            {
                rows.AddRange(Enumerable.Range(0, cursor.RowCount).Select(row => columns.Index()
                    .ToDictionary(column => column.Item.Name, column => column.Item.Text(cursor.Number(column.Index, row)))));
            }
        }

        return rows;
    }

    /// <summary>The lines of a CSV file of the report that has no quoted field.</summary>
    public static List<Dictionary<string, string>> OfCsv(string text)
    {
        string[][] lines = [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Fields)];
        return [.. lines.Skip(1).Select(line => lines[0].Zip(line).ToDictionary(field => field.First, field => field.Second))];
    }

    private static string[] Fields(string line)
    {
        using var parser = new TextFieldParser(new StringReader(line)) { Delimiters = [","], TrimWhiteSpace = false };
        return parser.ReadFields()!;
    }

    public static double Number(this Dictionary<string, string> row, string column) =>
        double.Parse(row[column], CultureInfo.InvariantCulture);
}
