namespace WalSweep.Readers;

/// <summary>A column that gives the unit of each row's number, as in <c>45,seconds</c>.</summary>
/// <param name="Column">Its number.</param>
/// <param name="IsMixed">Whether its cells differ. Then a unit from an option cannot be meant for all rows, and only fills in.</param>
internal sealed record UnitColumn(int Column, bool IsMixed)
{
    private static readonly string[] _names = ["unit", "units", "uom", "einheit", "unité", "unite", "unidad"];

    /// <summary>The column for the numbers in <paramref name="values"/>, found by its name or its cells; null if there is none.</summary>
    public static UnitColumn? Find(LogTable table, int values, Func<string, bool> isUnit)
    {
        // A host may be called "b" or "h", so cells alone must be longer.
        bool HasUnits(int column) => IsNamed(table, column)
            ? table.WordsOf(column).Count == 1 || table.Has(column, 0.5, isUnit)
            : table.Has(column, 1, isUnit) && table.SampleOf(column).Any(cell => cell.Length > 1) && column == values + 1;

        // Of several, the one that shares a word with the values belongs to them, or else the next to the right.
        var found = table.AllColumns.Where(column => column != values && table.MayHaveWords(column) && HasUnits(column))
            .OrderBy(column => !table.IsNamed(column, table.WordsOf(values))).ThenBy(column => column < values).FirstOrDefault(-1);
        return found < 0 || BelongsToAnother(table, found, values) ? null : new(found, table.CountValues(found) > 1);
    }

    private static bool IsNamed(LogTable table, int column) => table.IsNamed(column, _names);

    /// <summary>"read_unit" is the unit of "read", not of "write".</summary>
    private static bool BelongsToAnother(LogTable table, int units, int values)
    {
        var words = table.WordsOf(units).Except(_names).ToList();
        return !table.IsNamed(values, words) && table.Columns.Any(column => column != units && table.IsNamed(column, words));
    }
}
