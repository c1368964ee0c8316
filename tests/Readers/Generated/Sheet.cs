using System.Text.Json;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>A cell. A number is spelled with a decimal point until the file is written.</summary>
internal readonly record struct Entry(string Text, bool IsNumber = false)
{
    public static implicit operator Entry(string text) => new(text);

    public static Entry Of(double number, int decimals = 0) => new(number.ToString($"F{decimals}", CultureInfo.InvariantCulture), true);

    /// <summary>Enough decimals to show three digits of the number, and sometimes more.</summary>
    public static int DecimalsFor(double number, Form form) => Math.Max(form.Any(0, 0, 1, 2, 3), 2 - (int)Math.Floor(Math.Log10(number)));
}

/// <summary>A table that is written in a random layout.</summary>
internal sealed class Sheet(Form form, int rowCount)
{
    private readonly List<string> _names = [];
    private readonly List<List<Entry>> _rows = [.. Enumerable.Range(0, rowCount).Select(_ => new List<Entry>())];

    public bool HasHeader { get; set; } = true;

    public void Add(string name, Func<int, Entry> cellOf)
    {
        _names.Add(name);
        for (int row = 0; row < _rows.Count; row++)
        {
            _rows[row].Add(cellOf(row));
        }
    }

    /// <summary>Adds up to three columns that have no bearing on the answer.</summary>
    public void AddExtras(params (string Name, Func<int, Entry> CellOf)[] extras)
    {
        foreach (var (name, cellOf) in form.Shuffled(extras).Take(form.Any(0, 0, 1, 2, 3)))
        {
            form.Traits.Add($"extra column {name}");
            Add(name, cellOf);
        }
    }

    /// <summary>Inserts a row that is empty but for the given cells.</summary>
    public void Insert(int row, params (string Column, Entry Cell)[] cells) => _rows.Insert(
        row, [.. _names.Select(name => cells.Where(cell => cell.Column == name).Select(cell => cell.Cell).FirstOrDefault(""))]);

    public void Reverse() => _rows.Reverse();

    public ExportText Write(Damage damage)
    {
        if (damage == Damage.RepeatedRows)
        {
            Repeat();
        }

        int[] order = [.. Enumerable.Range(0, _names.Count)];
        order = form.Has("shuffled columns", 0.3) ? [.. form.Shuffled(order)] : order;
        List<Entry[]> rows = [.. _rows.Prepend([.. _names.Select(name => new Entry(name))])
            .Select(row => Array.ConvertAll(order, column => row[column])).Skip(HasHeader ? 0 : 1)];
        if (damage == Damage.TooManyFields)
        {
            return WithTooManyFields(rows);
        }

        string layout = HasHeader
            ? form.Pick("layout", ",", ",", ",", ",", ";", ";", "tab", "|", ", ", ";tab", "aligned", "psql", "json", "json lines")
            : form.Pick("layout", ",", ", ", ";", "tab");
        return layout switch
        {
            "aligned" => new(Aligned(rows), ".txt"),
            "psql" => new(Psql(rows), ".txt"),
            "json" or "json lines" => new(Json(rows, layout == "json"), ".json"),
            _ => new(Separated(rows, layout.Replace("tab", "\t", StringComparison.Ordinal)), ".csv"),
        };
    }

    private static string Lines(IEnumerable<string> lines, string end = "\n") => string.Concat(lines.Select(line => line + end));

    private static string Quoted(string text, string separator, bool always = false) =>
        always || text.Contains(separator[0], StringComparison.Ordinal) || text.Contains('"', StringComparison.Ordinal)
            ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
            : text;

    private static IEnumerable<string> Padded(List<Entry[]> rows, string between, bool numbersRight)
    {
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Text.Length))];
        bool IsRight(int column) => numbersRight && rows.Exists(row => row[column].IsNumber);
        return rows.Select(row => string.Join(
            between, row.Select((cell, at) => IsRight(at) ? cell.Text.PadLeft(widths[at]) : cell.Text.PadRight(widths[at]))));
    }

    private static string Psql(List<Entry[]> rows)
    {
        string[] lines = [.. Padded(rows, " | ", numbersRight: true).Select(line => $" {line} ")];
        string rule = string.Concat(lines[0].Select(letter => letter == '|' ? '+' : '-'));
        return Lines([lines[0], rule, .. lines.Skip(1).Select(line => line.TrimEnd()), $"({rows.Count - 1} rows)", ""]);
    }

    /// <summary>A row is sent twice, or two exports overlap.</summary>
    private void Repeat()
    {
        if (form.Has("overlapping exports", 0.3))
        {
            int first = form.Whole(0, _rows.Count - 2), count = form.Whole(2, Math.Min(8, _rows.Count - first));
            _rows.InsertRange(first + count, _rows.GetRange(first, count));
            return;
        }

        foreach (int row in form.Shuffled(Enumerable.Range(0, _rows.Count)).Take(form.Whole(1, 1 + (_rows.Count / 3))).OrderDescending())
        {
            _rows.Insert(row, _rows[row]);
        }
    }

    /// <summary>One row has a comma without quotes: in a number of four digits or more, as a decimal comma, or else in a text.</summary>
    private ExportText WithTooManyFields(List<Entry[]> rows)
    {
        int broken = form.Whole(1, rows.Count - 1);
        var lines = rows.ConvertAll(row => Array.ConvertAll(row, cell => Quoted(cell.Text, ",")));
        int column = form.Shuffled(Enumerable.Range(0, rows[0].Length)).OrderBy(at => !rows[broken][at].IsNumber).First();
        string text = lines[broken][column];
        lines[broken][column] = !rows[broken][column].IsNumber ? $"{text}, again"
            : text.Contains('.', StringComparison.Ordinal) ? text.Replace('.', ',')
            : text.Length > 3 ? long.Parse(text, CultureInfo.InvariantCulture).ToString("N0", CultureInfo.InvariantCulture)
            : $"{text},0";
        return new(Lines(lines.Select(line => string.Join(',', line))), ".csv", broken + 1);
    }

    private string Separated(List<Entry[]> rows, string separator)
    {
        bool hasCommas = separator != ", " && form.Has("decimal commas", separator == ";" ? 0.6 : 0.08);
        bool quotesAll = separator.Length == 1 && form.Has("all cells quoted", 0.1);
        string Spelled(Entry cell) => Quoted(cell.IsNumber && hasCommas ? cell.Text.Replace('.', ',') : cell.Text, separator, quotesAll);
        string mark = form.Has("a byte order mark", 0.1) ? "\uFEFF" : "";
        return mark + Lines(rows.Select(row => string.Join(separator, row.Select(Spelled))), form.Has("CRLF", 0.2) ? "\r\n" : "\n");
    }

    private string Aligned(List<Entry[]> rows) =>
        Lines(Padded(rows, form.Any("  ", "   "), form.Has("numbers aligned right", 0.5)).Select(line => line.TrimEnd()));

    private string Json(List<Entry[]> rows, bool isList)
    {
        static string Value(Entry cell) => cell.IsNumber ? cell.Text : cell.Text.Length == 0 ? "null" : JsonSerializer.Serialize(cell.Text);
        var records = rows.Skip(1)
            .Select(row => $"{{{string.Join(", ", row.Select((cell, at) => $"{Value(rows[0][at])}: {Value(cell)}"))}}}");
        string list = $"[\n{string.Join(",\n", records)}\n]";
        return !isList ? Lines(records) : form.Has("a list inside an object", 0.3) ? $"{{\"page\": 1, \"items\": {list}}}" : list;
    }
}
