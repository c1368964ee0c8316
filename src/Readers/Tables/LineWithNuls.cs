namespace WalSweep.Readers;

/// <summary>
/// A line with NUL bytes. Some programs pad their texts with them. A crash leaves them in place of what was not flushed, and the
/// next row then follows in the same line.
/// </summary>
/// <param name="Rows">What is left of the line.</param>
/// <param name="Removed">Describes the removed text, for a message.</param>
/// <param name="MayHideData">Whether a value may be cut short, or a row may be lost.</param>
internal sealed record LineWithNuls(List<string[]> Rows, string Removed, bool MayHideData)
{
    /// <summary>The width is that of the row before. The shape is null while the file is sampled.</summary>
    public static LineWithNuls Of(string[] cells, char delimiter, int width, RowShape? shape)
    {
        const string Nuls = "the NUL bytes";
        var lastBreak = Array.FindLastIndex(cells, cell => cell.TrimEnd('\0', ' ', '"').Contains('\0'));
        var isOneRow = cells.Length == width && !cells.Any(cell => cell.Trim('\0').Contains("\0\0", StringComparison.Ordinal));
        if (lastBreak < 0 || isOneRow)
        {
            var whole = Array.ConvertAll(cells, Clean);
            var areBesideText = cells.Where(cell => cell.Contains('\0')).Select(Clean).All(cell => cell is [not (>= '0' and <= '9'), ..]);
            var couldCoverRow = 2 * cells.Sum(cell => cell.AsSpan().Count('\0')) >= whole.Sum(cell => cell.Length);
            return new([whole], Nuls, MayHideData: !areBesideText || couldCoverRow);
        }

        var end = cells[lastBreak].TrimEnd('\0', ' ', '"').LastIndexOf('\0');
        var before = Array.ConvertAll([.. cells[..lastBreak], cells[lastBreak][..end]], Clean);
        var after = Array.ConvertAll([cells[lastBreak][end..], .. cells[(lastBreak + 1)..]], Clean);

        // An amount that is cut short is still a lower bound. A state or a time is not.
        var hasAmount = before.Skip(1).Any(cell => CellText.KindOf(cell) is CellKind.Number or CellKind.Duration);
        if (before.Length == after.Length && hasAmount && shape?.Fits(before) == true)
        {
            return new([before, after], Nuls, MayHideData: true);
        }

        var cut = string.Join(delimiter, before);
        return new([after], cut.Length > 0 ? $"{Nuls}, and without {QuotedText.Of(cut)}" : Nuls, MayHideData: true);
    }

    private static string Clean(string cell) => cell.Replace("\0", "", StringComparison.Ordinal).Trim(' ', '\t', '"');
}
