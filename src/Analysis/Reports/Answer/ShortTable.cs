using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="AnswerTable"/> for a slide: only what an audience needs, with V2's gains and prices in colour.</summary>
internal sealed class ShortTable(SweepFindings findings, SweepAnswer answer)
{
    private const string _safe = "safe";

    /// <summary>The last would flatter a version that promotes any replica: it always finds a primary, but loses writes.</summary>
    private static readonly string[] _onlyOnPage = ["otherwise", "explicit", "finds_primary"];

    private static readonly string[] _lesserPromises = ["stays_out", "one_primary"];

    /// <summary>What decides the colour in each column.</summary>
    private static readonly Dictionary<string, Measure> _measures = new()
    {
        [Measure.Lost.Name] = TrialMeasures.Lost,
        [Measure.LostInTest.Name] = TrialMeasures.Lost,
        ["recovered"] = Measure.NotRecovered,
        [Measure.CaughtUp.Name] = Measure.CaughtUp,
        [TrialMeasures.NoRebuild.Name] = TrialMeasures.NoRebuild,
        ["blocked_long"] = TrialMeasures.LongStop,
        [Measure.Stuck.Name] = Measure.Stuck,
        [Measure.StuckInTest.Name] = Measure.StuckInTest,
        [Measure.Mean.Name] = Measure.Mean,
        [Measure.WalKept.Name] = Measure.WalKept,
    };

    private readonly ReportTable _full = answer.Table!;

    /// <summary>A table of one version or of rules is short already.</summary>
    internal ReportTable Build(string title)
    {
        if (_full.Name != AnswerTable.Name || findings.Versions.Count == 1)
        {
            return _full;
        }

        var quotesLaterRebuilds = title.Contains(Harm.Rebuilds(findings, countsLater: true).Verb, StringComparison.Ordinal);
        var columns = _full.Columns.Select(column => IsNeeded(column, quotesLaterRebuilds) ? column : column with { Heading = null });
        var table = _full with { Columns = [.. columns], Rows = [.. _full.Rows.Select(Coloured)] };
        return answer.CommonMeans?.AddTo(table) ?? table;
    }

    /// <summary>Losing writes is one way never to be stuck, so only versions that lose none are compared.</summary>
    internal static bool ShowsStuckWrites(SweepFindings findings, HeadlinePair lead) =>
        findings.Sampled[lead.Subject][TrialMeasures.Lost] == 0 && findings.Sampled[lead.Rival][TrialMeasures.Lost] == 0;

    private bool IsNeeded(ReportColumn column, bool quotesLaterRebuilds)
    {
        if (_lesserPromises.Contains(column.Name))
        {
            // It adds nothing to say more about a version that already loses writes.
            return _full.Rows.Any(row => CellOf(row, column.Name).IsBroken && !CellOf(row, _safe).IsBroken);
        }

        if (column.Name == VersionFlaws.StuckWrites(findings).Name)
        {
            return answer.HeadlinePair is { } lead && ShowsStuckWrites(findings, lead);
        }

        // With many variants, this is the only column on catch-ups.
        if (column.Name == TrialMeasures.NoRebuild.Name)
        {
            return quotesLaterRebuilds || !_full.IsTurned;
        }

        return !_onlyOnPage.Contains(column.Name);
    }

    private ReportCell CellOf(ReportRow row, string column) => row.Cells[_full.Columns.ToList().FindIndex(one => one.Name == column)];

    /// <summary>Compares the answer's subject and V2 recommended with the rival, by the rule of the chart of steps.</summary>
    private ReportRow Coloured(ReportRow row)
    {
        if (answer.HeadlinePair is not { } lead || ResultsOf(row, lead) is not { } results)
        {
            return row;
        }

        ReportCell Colour(ReportCell cell, ReportColumn column)
        {
            if (!_measures.TryGetValue(column.Name, out var measure))
            {
                return cell;
            }

            var change = StepTable.ClearChange(findings.Sampled[lead.Rival], results, measure);
            return cell with { IsGain = change < 0, IsBroken = change > 0 };
        }

        return row with { Cells = [.. row.Cells.Zip(_full.Columns, Colour)] };
    }

    /// <summary>Null for a version that gets no colours. Only the added column of V2 recommended has no version.</summary>
    private BothResults? ResultsOf(ReportRow row, HeadlinePair lead)
    {
        if (row.Version is null)
        {
            return findings.Choices!.Results;
        }

        var version = findings.Versions.Find(one => one.Name == row.Version)!;
        return version == lead.Subject || version == ProtocolVersion.V2Recommended ? findings.Sampled[version] : null;
    }
}
