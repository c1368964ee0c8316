using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The causes of "not recovered", as lines below it in the tables of versions.</summary>
internal static class FailureColumns
{
    /// <summary>A column for each cause, shown only if it occurs. They are empty for folders of earlier releases.</summary>
    internal static IEnumerable<(ReportColumn Column, Func<ProtocolSummary, ReportCell> Of)> Of(
        SweepSummary summary, FailureCounts? failures)
    {
        var (lines, notRecovered) = (summary.Protocols.ToList(), Fates.Column(Fate.NotRecovered));
        foreach (var cause in Enum.GetValues<FailureCause>())
        {
            long CountOf(ProtocolSummary line) => failures?.CountOf(lines.IndexOf(line), cause) ?? 0;
            ReportCell Cell(ProtocolSummary line) =>
                TableCells.Share(CountOf(line), line.TrialCount) with
                {
                    Value = failures is null ? "" : TableCells.Count(CountOf(line)).Value,
                };
            var (words, name) = CauseWords.Of(cause);
            var heading = lines.Exists(line => CountOf(line) > 0) ? $"· {words}" : null;
            yield return (new ReportColumn($"{notRecovered}_{name}", heading) { ShownAfter = notRecovered }, Cell);
        }
    }

    /// <summary>A version's most frequent causes in a sentence; nothing if there are none, or if a simulated cure says more.</summary>
    internal static IEnumerable<string> Sentence(SweepFindings findings, ProtocolSummary line)
    {
        const double LeastShareOfSecond = 0.2;
        if (findings.Failures is not { } failures || line.Fates.NotRecovered == 0 || findings.HasCureFor(line.Protocol))
        {
            return [];
        }

        List<CauseCount> counts = [];
        foreach (var cause in Enum.GetValues<FailureCause>())
        {
            counts.Add(new(CauseWords.Of(cause).Words, failures.CountOf(findings.IndexOf(line.Protocol), cause)));
        }

        var commonestFirst = counts.OrderByDescending(cause => cause.Count).ToList();
        var causes = commonestFirst.Take(3)
            .Where((cause, place) => place == 0 || cause.Count >= LeastShareOfSecond * line.Fates.NotRecovered)
            .Select((cause, place) =>
                $"{cause.Words} ({NumberText.Percent(line.ShareOf(cause.Count))}{(place == 0 ? " of all scenarios" : "")})");
        return [$"Why {line.Protocol.Label} does not recover: {string.Join(", or ", causes)}."];
    }

    private sealed record CauseCount(string Words, long Count);
}
