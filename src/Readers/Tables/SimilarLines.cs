namespace WalSweep.Readers;

/// <summary>Several unread lines in a row that have digits in the same places are data, however unlike the table they are.</summary>
internal sealed class SimilarLines
{
    private bool[] _pattern = [];
    private int _first, _last;

    /// <summary>Returns the first line of the run that this line continues; null while the run is too short.</summary>
    public int? Add(int lineNumber, string[] cells)
    {
        var words = cells is [var line] ? SpacedTable.Split(line) : cells;
        var pattern = Array.ConvertAll(words, RowShape.HasDigit);
        var isNote = RowShape.IsComment(words) || CellText.IsTotal(cells[0]) || CellText.IsAverage(cells[0]);
        if (isNote || !pattern.Contains(true))
        {
            return null;
        }

        var continuesRun = lineNumber == _last + 1 && pattern.SequenceEqual(_pattern);
        (_first, _last, _pattern) = (continuesRun ? _first : lineNumber, lineNumber, pattern);
        return _last - _first + 1 >= Recordings.LeastRows ? _first : null;
    }
}
