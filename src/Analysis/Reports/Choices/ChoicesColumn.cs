using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>V2 recommended as a column of the answer's table, in a sweep that lacks it. The sweep's scenarios run again.</summary>
internal sealed class ChoicesColumn(SweepFindings findings, OpenChoices choices)
{
    /// <summary>These take a fraction of a second. A longer sweep must not run twice.</summary>
    private const int _mostScenarios = 200_000;

    private const string _ofTest = "test_";

    // Each cell covers the same scenarios as its neighbours. Those come from the sweep's counts, its first trials or its safety test.
    private readonly DesignResult _asCounted = findings.FirstTrials.OnLargerSample(choices.Recommended, _mostScenarios);
    private readonly DesignResult _inFirstTrials = findings.FirstTrials.AsSwept(choices.Recommended);
    private readonly DesignResult _inFailovers = findings.FirstTrials.WithFailingPrimary(choices.Recommended);

    /// <summary>Null if the column covers all scenarios.</summary>
    internal string? Origin =>
        _asCounted.Scenarios < findings.Scenarios ? $"{Label} ran the first {NumberText.Counted(_asCounted.Scenarios, "scenario")}." : null;

    private string Label => choices.Recommended.Label;

    /// <summary>Null if no choice is advised, or if the sweep has V2 recommended.</summary>
    internal static ChoicesColumn? For(SweepFindings findings) =>
        findings.Choices is { } choices && !findings.Versions.Contains(choices.Recommended) ? new(findings, choices) : null;

    internal ReportTable AddTo(ReportTable table)
    {
        var cells = table.Columns.Select(column => CellOf(column.Name)).ToList();
        return table with { Rows = [.. table.Rows, new(cells)] };
    }

    /// <summary>Only the sweep's own counts have the quantiles and the pairs.</summary>
    private ReportCell CellOf(string row) => row switch
    {
        "protocol" => ReportCell.Of(Label),
        "safe" => PromiseCell(Promise.Lost, StepMeasures.Lost),
        "stays_out" => PromiseCell(Promise.CameBack, Measure.Leaked),
        "two_primaries_possible" when choices.Search!.KeepsAll => ReportCell.Of("no"),
        "losses" => TableCells.Harm(_asCounted.CountOf(StepMeasures.Lost)),
        "test_losses" => TableCells.Harm(_inFailovers.CountOf(StepMeasures.Lost)),
        "otherwise" => ReportCell.Of("–"),
        "recovered" => ShareWithout(Measure.NotRecovered),
        "explicit" => ShareWithout(StepMeasures.NotExplicit),
        "blocked_long" => TableCells.Percent((findings.Summary.TellsSafety ? _inFirstTrials : _asCounted)[StepMeasures.LongStop]),
        "writes_stuck" => CellOf(row, _inFirstTrials),
        _ => row.StartsWith(_ofTest, StringComparison.Ordinal) ? CellOf(row[_ofTest.Length..], _inFailovers) : CellOf(row, _asCounted),
    };

    private static ReportCell CellOf(string name, DesignResult result) =>
        StepMeasures.All.Concat(Measure.OfTrials).FirstOrDefault(measure => measure.Name == name) switch
        {
            null => ReportCell.Of("not counted"),
            { Topic: Topic.Safety } harm => TableCells.Harm(result.CountOf(harm)),
            var measure => ReportCell.Of(measure.Text(result[measure])),
        };

    private ReportCell ShareWithout(Measure harm)
    {
        var (harmed, trials) = _asCounted.CountOf(harm);
        return TableCells.Share(trials - harmed, trials);
    }

    private ReportCell PromiseCell(Promise promise, Measure harm)
    {
        var kept = choices.Search!.Keeps(promise);
        var isBrokenOnlyInSample = kept is Kept.Yes or Kept.Undecided && (_inFailovers[harm] > 0 || _asCounted[harm] > 0);
        return isBrokenOnlyInSample ? new("not always", "") { IsBroken = true } : AnswerTable.CellOf(kept);
    }
}
