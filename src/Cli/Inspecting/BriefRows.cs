using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Rows;

namespace WalSweep.Cli;

/// <summary>A trial's row, and its heading in a table.</summary>
internal sealed record NamedRow(string Name, TrialRow Row)
{
    /// <summary>The row's own column of that name, if it has one. Each sweep declares its parameters anew.</summary>
    public RowColumn? Find(RowColumn column) => Row.Schema.Columns.FirstOrDefault(own => own.Name == column.Name);

    public string? TextOf(RowColumn column) => Find(column) is { } own ? Row.Text(own) : null;
}

/// <summary>The few differences between two rows that matter most, with rounded values.</summary>
internal static class BriefRows
{
    /// <summary>Enough for every column that can make a scenario worse.</summary>
    private const int _mostColumns = 8;

    private static readonly RowColumn[] _firstColumns =
    [
        RowColumns.LostEntries, RowColumns.LeakedEntries, RowColumns.Ended, RowColumns.Path, RowColumns.Explicit, RowColumns.UnavailableS,
        RowColumns.BlockedS, RowColumns.WorstRecoveryS, RowColumns.Rebuilds, RowColumns.Reason,
    ];

    public static ReportTable Table(List<RowColumn> differing, NamedRow first, NamedRow second)
    {
        var visible = differing.FindAll(column => Rounded(first, column) != Rounded(second, column));
        var isRounded = visible.Count > 0;
        var candidates = isRounded ? visible : differing;
        ReportCell CellOf(NamedRow side, RowColumn column) => ReportCell.Of(isRounded ? Rounded(side, column) : side.TextOf(column)!);
        var table = new TableColumns<RowColumn>
        {
            { new ReportColumn("column", "", IsNumber: false), column => ReportCell.Of(column.Name) },
            { "first", first.Name, column => CellOf(first, column) },
            { "second", second.Name, column => CellOf(second, column) },
        };

        var settings = candidates.Except(RowColumns.Outcome);
        RowColumn[] order = [.. _firstColumns, .. settings, RowColumns.TransferredBytes, RowColumns.WalPeakBytes, .. candidates];
        List<RowColumn> shown = [.. order.Intersect(candidates).Take(_mostColumns)];
        var which = shown.Count == differing.Count ? "these columns" : $"{NumberText.Count(differing.Count)} columns, including";
        return table.Of("differences", $"The rows differ in {which}:", shown);
    }

    private static string Rounded(NamedRow side, RowColumn column)
    {
        var own = side.Find(column)!;
        var value = side.Row[own];
        return column.Unit switch
        {
            _ when !double.IsFinite(value) => side.Row.Text(own),
            "s" => NumberText.CountedDuration(value),
            "bytes" => NumberText.Bytes(value),
            "byte·s" => NumberText.ByteSeconds(value),
            _ => side.Row.Text(own),
        };
    }
}
