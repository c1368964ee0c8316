namespace WalSweep.Readers;

/// <summary>A column that gives the unit of each row's number, as in <c>45,seconds</c>. No option overrides mixed units.</summary>
internal sealed record UnitColumn(int Column, bool IsMixed)
{
    private static readonly string[] _names = ["unit", "units", "uom", "einheit", "unité", "unite", "unidad"];

    /// <summary>Words beside "unit" that fit any value. "business_unit" and "read_unit" are the units of something else.</summary>
    private static readonly string[] _neutral = ["time", "duration", "size", "rate", "value", "data", "of", "measure", "measurement"];

    /// <summary>The column for the numbers in <paramref name="values"/>, found by its name or its cells; null if there is none.</summary>
    public static UnitColumn? Find(LogTable table, int values, Func<string, bool> isUnit, bool hasNamedUnit)
    {
        var own = table.WordsOf(values);
        bool Fits(int column)
        {
            var others = table.WordsOf(column).Except(_names).ToList();
            if (!table.IsNamed(column, _names))
            {
                // A host may be called "b" or "h", so cells alone must be longer.
                return !hasNamedUnit && Math.Abs(column - values) == 1 && table.Has(column, 1, isUnit)
                    && table.SampleOf(column).Any(cell => cell.Length > 1);
            }

            var isForValues = others.Intersect(own).Any() || (others.All(_neutral.Contains) && (!hasNamedUnit || column == values + 1));
            return isForValues && ((others.Count == 0 && !hasNamedUnit) || table.Has(column, 0.5, isUnit));
        }

        // Of several, the one that shares a word with the values belongs to them, or else the next to the right.
        return table.AllColumns.Where(column => column != values && table.MayHaveWords(column) && Fits(column))
            .OrderBy(column => !table.IsNamed(column, own)).ThenBy(column => column < values)
            .Select(column => new UnitColumn(column, table.CountValues(column) > 1)).FirstOrDefault();
    }
}
