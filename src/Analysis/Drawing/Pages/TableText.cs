using System.Text.Json;
using System.Text.RegularExpressions;

namespace WalSweep.Analysis.Pages;

/// <summary>Tables of a report as text: for a terminal, as Markdown, as JSON lines. Does not escape control characters.</summary>
internal static partial class TableText
{
    /// <summary>For people: aligned columns under their headings, in a terminal of this width.</summary>
    internal static IEnumerable<string> Aligned(ReportTable table, int width = int.MaxValue, bool isTerminal = false)
    {
        var (headings, rows, shown) = Shown(table);
        List<string[]> brief = [.. rows.Select(row => row.Select(Brief).ToArray())];
        var body = new TerminalLayout(headings, brief, [.. shown.Select(column => column.IsNumber)]);
        return [.. TerminalLayout.Wrap(table.Caption, width), .. body.Lines(width, isTerminal)];
    }

    /// <summary>The same as Markdown.</summary>
    public static IEnumerable<string> Markdown(ReportTable table)
    {
        var (headings, rows, shown) = Shown(table);
        static string Line(IEnumerable<string> cells) => $"| {string.Join(" | ", cells.Select(Escaped))} |";
        yield return $"## {Escaped(table.Caption)}";
        yield return "";
        yield return Line(headings);
        yield return Line(shown.Select(column => column.IsNumber ? "---:" : "---"));
        foreach (var row in rows)
        {
            yield return Line(row);
        }
    }

    /// <summary>Escapes text from a file, so that nothing in it is read as Markdown.</summary>
    internal static string Escaped(string text)
    {
        string clean = DisplayText.Clean(text, int.MaxValue);
        string escaped = string.Concat(clean.Select(c => @"\`*_[]<>|#&~".Contains(c, StringComparison.Ordinal) ? $"\\{c}" : c.ToString()));

        // GitHub makes a link of a bare address too.
        return escaped.Replace("://", @"\://", StringComparison.Ordinal).Replace("www.", @"www\.", StringComparison.Ordinal);
    }

    /// <summary>
    /// For programs: one JSON object per row, with the table's name and every column that has a value. Numbers keep all digits.
    /// </summary>
    public static IEnumerable<string> JsonLines(ReportTable table)
    {
        foreach (var row in table.Rows)
        {
            using var buffer = new MemoryStream();
            using (var json = new Utf8JsonWriter(buffer))
            {
                json.WriteStartObject();
                json.WriteString("table", table.Name);
                foreach (var (column, cell) in table.Columns.Zip(row.Cells).Where(pair => pair.Second.Value.Length > 0))
                {
                    if (column.IsNumber && double.TryParse(cell.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                        && double.IsFinite(number))
                    {
                        json.WritePropertyName(column.Name);
                        json.WriteRawValue(cell.Value);
                    }
                    else
                    {
                        json.WriteString(column.Name, cell.Value);
                    }
                }

                json.WriteEndObject();
            }

            yield return Encoding.UTF8.GetString(buffer.ToArray());
        }
    }

    /// <summary>Drops an interval whose ends read the same, and a unit that both ends repeat: 5.83 s (5.66 – 6).</summary>
    private static string Brief(string cell) => RepeatedUnit().Replace(EqualEnds().Replace(cell, ""), "$1 ($2 – $3)");

    [GeneratedRegex(@" \((.+) – \1\)$")]
    private static partial Regex EqualEnds();

    [GeneratedRegex(@"((?<unit>\s\S+)) \((\S+)\k<unit> – (\S+)\k<unit>\)$")]
    private static partial Regex RepeatedUnit();

    /// <summary>The visible part of a table: the columns with a heading, transposed if the table is turned.</summary>
    internal static (string[] Headings, List<string[]> Rows, List<ReportColumn> Columns) Shown(ReportTable table)
    {
        int[] places = table.ShownColumns();
        if (!table.IsTurned)
        {
            return ([.. places.Select(place => table.Columns[place].Heading!)],
                [.. table.Rows.Select(row => places.Select(place => row.Cells[place].Text).ToArray())],
                [.. places.Select(place => table.Columns[place])]);
        }

        List<string[]> lines =
        [
            .. places.Skip(1)
                .Select(place => (string[])[table.Columns[place].Heading!, .. table.Rows.Select(row => row.Cells[place].Text)]),
        ];
        return (["", .. table.Rows.Select(row => row.Cells[places[0]].Text)], lines,
            [new ReportColumn("", "", IsNumber: false), .. table.Rows.Select(_ => new ReportColumn("", ""))]);
    }
}
