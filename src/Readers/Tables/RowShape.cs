namespace WalSweep.Readers;

/// <summary>Where a table's rows have their times and amounts. It tells data from titles, names and notes.</summary>
internal sealed class RowShape
{
    public const string Spaces = "spaces";

    /// <summary>The shape is that of the fullest among this many rows from the middle of the sample.</summary>
    private const int _candidates = 5;

    private static readonly (char Mark, string Name)[] _separators = [('\t', "tabs"), (';', "semicolons"), ('|', "bars"), (',', "commas")];

    private readonly Content[] _usual;
    private readonly int[] _valueColumns;
    private readonly List<string[]> _sample;

    private RowShape(string[] cells, List<string[]> sample)
    {
        (Example, _sample) = (cells, sample);
        _usual = Array.ConvertAll(cells, ContentOf);
        _valueColumns = [.. Enumerable.Range(0, cells.Length).Where(column => IsValue(_usual[column]))];
    }

    /// <summary>OtherValue is any other cell that starts with a digit, such as 10Gi or 16/B374D848.</summary>
    private enum Content { Nothing, Text, Time, Amount, OtherValue }

    /// <summary>A typical row; empty if no row has a value.</summary>
    public string[] Example { get; }

    /// <summary>A row with just one value can look like a title, such as "Outages,2026".</summary>
    public bool HasSeveralValues => _valueColumns.Length > 1;

    public static RowShape Of(IEnumerable<string[]> rows, int width)
    {
        var data = rows.Where(cells => cells.Length == width && !IsLabelled(cells) && cells.Any(LooksLikeValue)).ToList();
        var shapes = data.Skip((data.Count - 1) / 2).Take(_candidates).Select(cells => new RowShape(cells, data));
        return shapes.MaxBy(shape => shape._valueColumns.Length) ?? new([], []);
    }

    /// <summary>Whether a row gives a fact about the file, as in "Host:,db-1".</summary>
    public static bool IsLabelled(string[] cells) => cells is [[.., ':'], not [.., ':'], ..];

    public static bool IsComment(string[] cells) => IsLabelled(cells) || cells is [['#', not (>= '0' and <= '9'), ..], ..];

    /// <summary>The cells of a row if it has another separator than the file. They are joined first, to restore decimal commas.</summary>
    public static IEnumerable<(string Separator, string[] Cells)> OtherSplits(string[] cells)
    {
        var isOneCell = cells.Skip(1).All(cell => cell.Length == 0);
        var line = string.Join(',', isOneCell ? cells.Take(1) : cells);
        return from separator in _separators
               where line.Contains(separator.Mark) && (isOneCell || separator.Mark != ',')
               select (separator.Name, Array.ConvertAll(line.Split(separator.Mark), cell => cell.Trim(' ', '\t', '"')));
    }

    /// <summary>The cells of a row under each separator that it may have.</summary>
    public static IEnumerable<string[]> SplitsOf(string[] cells) =>
        [cells is [var line] ? SpacedTable.Split(line) : cells, .. OtherSplits(cells).Select(split => split.Cells)];

    /// <summary>Whether a row has a value, whatever its separator.</summary>
    public static bool HasValue(string[] cells) =>
        cells.Any(LooksLikeValue) || OtherSplits(cells).Any(split => split.Cells.Any(LooksLikeValue));

    /// <summary>Whether a row has at least one of the usual values, and nothing else in their places.</summary>
    public bool Fits(string[] cells)
    {
        var filled = Array.FindAll(_valueColumns, column => !CellText.IsMissing(cells.ElementAtOrDefault(column)));
        return filled.Length > 0 && Array.TrueForAll(filled, column => ContentOf(cells[column]) == _usual[column]);
    }

    /// <summary>Whether some cells are a whole row of the table, and no note or total.</summary>
    public bool IsRow(string[] cells)
    {
        if (cells.Length != _usual.Length || !Fits(cells) || IsComment(cells) || CellText.IsTotal(cells[0]))
        {
            return false;
        }

        // Where rows have one value, only the words before it tell them from a note such as "Outage report, 2026".
        return HasSeveralValues || !cells[0].Contains(' ') || _sample.Exists(row => row[0].Contains(' '));
    }

    /// <summary>Whether a row has a name where the others have a value.</summary>
    public bool HasNames(string[] cells) => Array.Exists(_valueColumns, column => ContentOf(cells[column]) == Content.Text);

    /// <summary>The name of another separator with which a line is a whole row of the table; null if there is none.</summary>
    public string? OtherSeparatorOf(string[] cells)
    {
        // "2026-12-31 2" is a time that was cut short.
        var words = HasSeveralValues && cells is [var line] ? SpacedTable.Split(line) : [];
        var isSpaced = IsRow(words) && !TimeText.IsDate(words[0]);
        return OtherSplits(cells).FirstOrDefault(split => IsRow(split.Cells)).Separator ?? (isSpaced ? Spaces : null);
    }

    /// <summary>Whether a row is wide enough to be data and has the usual values, in whatever places.</summary>
    public bool HasUsualValues(string[] cells)
    {
        var found = cells.CountBy(ContentOf).ToDictionary();
        return _valueColumns.Length > 0 && cells.Length >= _usual.Length
            && _usual.Where(IsValue).CountBy(content => content).All(usual => found.GetValueOrDefault(usual.Key) >= usual.Value);
    }

    /// <summary>Whether a row that could not be used may be a damaged row of data, rather than a note.</summary>
    public bool MayBeData(string[] cells)
    {
        if (cells.Any(cell => CellText.IsSpreadsheetError(cell)) && HasValue(cells))
        {
            return true;
        }

        var filled = cells.Index().Where(cell => !CellText.IsMissing(cell.Item)).ToList();
        if (filled is [var only] && !OtherSplits(cells).Any() && SpacedTable.Split(only.Item) is [_, _, ..] words)
        {
            return !IsComment(words) && (BeginsLikeData(words[0]) || (HasSeveralValues && HasUsualValues(words)));
        }

        // A footer such as "Acme Ltd., 2026" has a number only if it is split at another separator than the table's.
        if (filled is [{ Item: var note }] && note.Split(", ")[0].Contains(' ') && !BeginsLikeData(note.Split(' ')[0]))
        {
            return false;
        }

        var hasWordForTime = filled.Exists(cell => _usual.ElementAtOrDefault(cell.Index) == Content.Time && !HasDigit(cell.Item));
        if (IsComment(cells) || hasWordForTime)
        {
            return false;
        }

        var hasOnlyTexts = filled.TrueForAll(cell => !IsValue(_usual.ElementAtOrDefault(cell.Index)));
        var mayBeName = _usual is [Content.Text, ..] && cells[0].Any(char.IsLetter) && !cells[0].Contains(' ')
            && _sample.Exists(row => row[0].Length >= cells[0].Length);
        return HasValue(cells) || (hasOnlyTexts && (cells.Length >= _usual.Length || mayBeName || BeginsLikeData(cells[0])));
    }

    public static bool LooksLikeValue(string cell) => IsValue(ContentOf(cell));

    public static bool HasDigit(string cell) => cell.Any(char.IsAsciiDigit);

    /// <summary>"db-7" and a time do. The 30 of "30 rows selected" does not, unless the rows begin with numbers.</summary>
    private bool BeginsLikeData(string word) => _sample.Exists(cells => cells[0].StartsWith(word, StringComparison.Ordinal))
        || (HasDigit(word) && (ContentOf(word) != Content.Amount || _usual is [Content.Amount, ..]));

    private static bool IsValue(Content content) => content is not (Content.Nothing or Content.Text);

    private static Content ContentOf(string cell) => CellText.KindOf(cell) switch
    {
        _ when CellText.IsMissing(cell) => Content.Nothing,
        CellKind.Time => Content.Time,
        CellKind.Number or CellKind.Duration => Content.Amount,
        _ => cell.TrimStart('<', '>', '~', '[', ' ') is [>= '0' and <= '9', ..] ? Content.OtherValue : Content.Text,
    };
}
