using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Alternatives;

/// <summary>The columns of a comparison. People see the measures that move, and the file has them all.</summary>
internal static class ComparisonColumns
{
    private const string _reason = "reason";

    public static EstimateColumns<ComparedRow> Of(ComparisonQuestion question)
    {
        var columns = new EstimateColumns<ComparedRow> { { "protocol", "version", ColumnRole.Key, row => EstimateCell.Of(row.Version) } };
        foreach (var (index, key) in question.Keys.Index())
        {
            columns.Add(key.Name, key.Name, ColumnRole.Key, row => EstimateCell.Of(row.Values[index].Text));
        }

        columns.Add("scenarios", null, row => EstimateCell.Count(row.Result.Scenarios));
        foreach (var measure in ComparedColumn.All.Concat(ComparedColumn.OfFile))
        {
            var heading = ComparedColumn.All.Contains(measure) ? measure.Shown.Heading : null;
            var interval = measure.Shown.Statistic == Statistic.Peak ? IntervalColumns.None : IntervalColumns.Last;
            columns.Add(new(measure.Name, heading) { Interval = interval }, measure.CellOf);
        }

        columns.Add(_reason, "stated reason", ColumnRole.Remark, row => EstimateCell.Of(row.Reason, ReasonInFile(row)));
        columns.Add(Measure.Stuck.Name, null, row => EstimateCell.Percent(row.Result[Measure.Stuck]));
        columns.Add("lost_writes_scenarios", null, row => EstimateCell.Count(row.WithFailingPrimary?.Scenarios ?? 0));
        return columns;
    }

    /// <summary>The sentence for the measures that do not move; null if all do.</summary>
    public static string? InEveryRow(EstimateTable table, ComparedRow first)
    {
        var constant = ComparedColumn.All.Where(measure => !table.Shows(measure.Name));
        var clauses = constant.Select(measure => measure.ClauseOf(first)).OfType<string>().ToList();
        if (!table.Shows(_reason) && first.Result.CommonestReason is not null)
        {
            clauses.Add($"the stated reason is \"{first.Reason}\"");
        }

        return clauses switch
        {
            [] => null,
            [var only] => $"In every row, {only}.",
            _ => $"In every row, {string.Join(", ", clauses[..^1])}, and {clauses[^1]}.",
        };
    }

    private static string ReasonInFile(ComparedRow row) => row.Result.CommonestReason switch
    {
        null => "",
        Cause.Recovered => CauseWords.Of(FailureCause.LaterFault).Name,
        var cause => Spelling.Of(cause.Value),
    };
}
