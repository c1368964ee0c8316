using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>V2 recommended as a column of the first slide, in a sweep that lacks it. The first scenarios run again.</summary>
internal sealed class ChoicesColumn(SweepFindings findings, OpenChoices choices)
{
    private const string _ofTest = "test_";

    private readonly DesignResult _asSwept = findings.FirstTrials.AsSwept(choices.Recommended);
    private readonly DesignResult _inFailovers = findings.FirstTrials.WithFailingPrimary(choices.Recommended);

    internal string Origin => $"{Label} is from the first {NumberText.Count(_asSwept.Scenarios)}.";

    private string Label => choices.Recommended.Label;

    /// <summary>Null if no choice is advised, if the sweep has V2 recommended, or if the table has a row for each version.</summary>
    internal static ChoicesColumn? For(SweepFindings findings, ReportTable table) =>
        findings.Choices is { } choices && table.IsTurned && !findings.Versions.Contains(choices.Recommended)
            ? new(findings, choices)
            : null;

    internal ReportTable AddTo(ReportTable table)
    {
        var rows = table.Rows.ToList();
        var cells = table.Columns.Select(column => CellOf(column.Name)).ToList();
        rows.Insert(rows.FindIndex(row => row.Version == choices.Version.Name) + 1, new(cells));
        return table with { Rows = rows };
    }

    /// <summary>A dash stands for a measure that only the sweep's own counts have.</summary>
    private ReportCell CellOf(string row) => row switch
    {
        "protocol" => ReportCell.Of(Label),
        "safe" => PromiseCell(Promise.Lost, StepMeasures.Lost),
        "stays_out" => PromiseCell(Promise.CameBack, Measure.Leaked),
        "losses" or "test_losses" => TableCells.Harm(_inFailovers.CountOf(StepMeasures.Lost)),
        "recovered" => TableCells.Percent(1 - _asSwept[Measure.NotRecovered]),
        "explicit" => TableCells.Percent(1 - _asSwept[StepMeasures.NotExplicit]),
        "blocked_long" => TableCells.Percent(_asSwept[StepMeasures.LongStop]),
        "recovery_s_mean" => ReportCell.Of(Measure.Mean.Text(_asSwept[Measure.Mean])),
        _ => row.StartsWith(_ofTest, StringComparison.Ordinal) ? CellOf(row[_ofTest.Length..], _inFailovers) : CellOf(row, _asSwept),
    };

    private static ReportCell CellOf(string name, DesignResult result) =>
        ReportCell.Of(StepMeasures.All.Find(measure => measure.Name == name) is { } found ? found.Text(result[found]) : "–");

    private ReportCell PromiseCell(Promise promise, Measure harm)
    {
        var kept = choices.Search!.Keeps(promise);
        var isBrokenOnlyInSample = kept is Kept.Yes or Kept.Undecided && _inFailovers[harm] > 0;
        return isBrokenOnlyInSample ? new("not always", "") { IsBroken = true } : AnswerTable.CellOf(kept);
    }
}
