using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>Why the two versions of the headline differ: the steps from one to the other.</summary>
internal static class StepSection
{
    internal const string Id = "steps";

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Get(new StepStudy(findings)) is not { } chart)
        {
            return null;
        }

        var (plan, (sweep, count), rows) = chart.Table;
        var versions = ProtocolList.InOrder([.. rows.Select(row => row.Version).DistinctBy(version => version.Name)]);
        var file = new ReportConfig($"{Id}.json", sweep.Sibling("-steps", "What does each step change?", count, versions));
        return new(Id, $"Why does {plan.To.Label} differ from {plan.From.Label}?")
        {
            Figures = [new(StepFigure.Of(chart))],
            Remarks = findings.BeyondSample,
            Guide = [.. plan.Steps.Select(step => $"\"{StepWords.For(plan, step).Label}\" sets {step.Spelled}.")],
            Tables = [Table(chart.Table, rows)],
            Configs = [file],
            Commands = [findings.Commands.RunSaved("Run the steps as a sweep, with its own safety test", file)],
        };
    }

    private static ReportTable Table(StepTable steps, List<StepRow> rows)
    {
        string NameOf(Measure measure) => steps.HasSafetyTest && measure.IsOfFailovers ? $"test_{measure.Name}" : measure.Name;
        static ReportColumn Words(string name) => new(name, name, IsNumber: false);
        var columns = new TableColumns<Line>
        {
            { Words("step"), line => ReportCell.Of(line.Row.Name) },
            { Words("measure"), line => ReportCell.Of(NameOf(line.Measure)) },
            { "value", "value", line => TableCells.Number(line.Measure.Shown(line.Value), line.Measure.Text(line.Value)) },
            { "scenarios", "scenarios", line => TableCells.Count(line.Row.Results.For(line.Measure).TotalOf(line.Measure).Trials) },
            { Words("protocol"), line => ReportCell.Of(line.Row.Version.Name) },
        };
        var lines = rows.SelectMany(row => Measure.OfSteps.Select(measure => new Line(row, measure)));
        return columns.Of(Id, "Every measure after each step", lines) with { IsFileOnly = true };
    }

    private sealed record Line(StepRow Row, Measure Measure)
    {
        internal double Value => Row.Results.For(Measure)[Measure];
    }
}
