using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The causes of "never recovers", as lines below it in the tables of versions.</summary>
internal static class FailureColumns
{
    /// <summary>A column for each cause, shown only if it occurs. They are empty for folders of earlier releases.</summary>
    internal static IEnumerable<(ReportColumn Column, Func<ProtocolSummary, ReportCell> Of)> Of(
        SweepSummary summary, FailureCounts? failures)
    {
        var (lines, notRecovered) = (summary.Protocols.ToList(), OutcomeKinds.Column(OutcomeKind.NotRecovered));
        foreach (var cause in Enum.GetValues<FailureCause>())
        {
            long CountOf(ProtocolSummary line) => failures?.CountOf(lines.IndexOf(line), cause) ?? 0;
            ReportCell Cell(ProtocolSummary line) =>
                TableCells.Share(CountOf(line), line.Totals.TrialCount) with
                {
                    Value = failures is null ? "" : TableCells.Count(CountOf(line)).Value,
                };
            var (words, name) = CauseWords.Of(cause);
            var heading = lines.Exists(line => CountOf(line) > 0) ? $"· {words}" : null;
            yield return (new ReportColumn($"{notRecovered}_{name}", heading) { ShownAfter = notRecovered }, Cell);
        }
    }
}
