using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>V2 recommended as a column of the answer's table, in a sweep that lacks it. The sweep's scenarios run again.</summary>
internal sealed class ChoicesColumn(SweepFindings findings, OpenChoices choices, ExperimentResult asCounted)
{
    /// <summary>These take a fraction of a second. A longer sweep must not run twice.</summary>
    private const int _mostScenarios = 200_000;

    private const string _ofTest = "test_";

    // Each cell covers the same scenarios as its neighbours. Those come from the sweep's counts, its first trials or its safety test.
    private readonly ExperimentResult _inFirstTrials = choices.Results.AsSwept, _inFailovers = choices.Results.InFailovers;

    /// <summary>Null if the column covers all scenarios.</summary>
    internal string? Origin =>
        asCounted.Scenarios < findings.Scenarios ? $"{Label} ran the first {NumberText.Counted(asCounted.Scenarios, "scenario")}." : null;

    private string Label => choices.Recommended.Label;

    /// <summary>Null if no choice is advised, or if the sweep has V2 recommended.</summary>
    internal static ChoicesColumn? For(SweepFindings findings, ExperimentRunner runner)
    {
        if (findings.Choices is not { } choices || findings.Versions.Contains(choices.Recommended))
        {
            return null;
        }

        var sweep = findings.Config.With([choices.Recommended]).EndingAt(findings.Scenarios);
        var scenarios = Math.Max(findings.First.Count, WorkBudget.ScenariosOf(sweep, _mostScenarios, stop: runner.Stop));
        return new(findings, choices, runner.Run(choices.Recommended, findings.First with { Count = scenarios }));
    }

    internal ReportTable AddTo(ReportTable table)
    {
        var cells = table.Columns.Select(column => CellOf(column.Name)).ToList();
        return table with { Rows = [.. table.Rows, new(cells)] };
    }

    /// <summary>Only the sweep's own counts have the quantiles and the pairs.</summary>
    private ReportCell CellOf(string row) => row switch
    {
        "protocol" => ReportCell.Of(Label),
        "safe" => PromiseCell(Promise.Lost, TrialMeasures.Lost),
        "stays_out" => PromiseCell(Promise.CameBack, Measure.Leaked),
        "two_primaries_possible" when choices.Search.KeepsAll => ReportCell.Of("no"),
        "losses" => TableCells.Harm(asCounted.CountOf(TrialMeasures.Lost)),
        "test_losses" => TableCells.Harm(_inFailovers.CountOf(TrialMeasures.Lost)),
        "otherwise" => ReportCell.Of("–"),
        "recovered" => ShareWithout(Measure.NotRecovered),
        "explicit" => ShareWithout(TrialMeasures.NotExplicit),
        "blocked_long" => TableCells.Percent((findings.Summary.TellsSafety ? _inFirstTrials : asCounted)[TrialMeasures.LongStop]),
        "recovery_s_mean" => ReportCell.Of(Measure.Mean.Text(asCounted.MeanRecoveryS)),
        "writes_stuck" => CellOf(row, _inFirstTrials),
        _ => row.StartsWith(_ofTest, StringComparison.Ordinal) ? CellOf(row[_ofTest.Length..], _inFailovers) : CellOf(row, asCounted),
    };

    private static ReportCell CellOf(string name, ExperimentResult result) =>
        TrialMeasures.OfReport.FirstOrDefault(measure => measure.Name == name) switch
        {
            null => ReportCell.Of("not counted"),
            { Topic: Topic.Safety } harm => TableCells.Harm(result.CountOf(harm)),
            var measure => ReportCell.Of(measure.Text(result[measure])),
        };

    private ReportCell ShareWithout(Measure harm)
    {
        var (harmed, trials) = asCounted.CountOf(harm);
        return TableCells.Share(trials - harmed, trials);
    }

    private ReportCell PromiseCell(Promise promise, Measure harm)
    {
        var kept = choices.Search.Keeps(promise);
        var isBrokenOnlyInSample = kept is Kept.Yes or Kept.Undecided && (_inFailovers[harm] > 0 || asCounted[harm] > 0);
        return isBrokenOnlyInSample ? new("not always", "") { IsBroken = true } : AnswerTable.CellOf(kept);
    }
}
