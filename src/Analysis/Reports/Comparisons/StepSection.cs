using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>Why the two versions of the headline differ: the steps from one to the other.</summary>
internal static class StepSection
{
    internal const string Id = "steps";

    /// <summary>Null if the answer compares no two versions whose rules we know.</summary>
    internal static StepChart? ChartOf(SweepFindings findings, SweepAnswer answer)
    {
        if (answer.Lead is not { Walk: { } walk } lead)
        {
            return null;
        }

        var startsWithV1 = walk.Plan.From == ProtocolVersion.V15 && findings.Versions.Contains(ProtocolVersion.V1);
        var choices = findings.Choices?.Version == walk.Plan.To ? findings.Choices : null;
        var table = new StepTable(walk, startsWithV1 ? ProtocolVersion.V1 : null, choices?.Recommended, choices?.WithStreaming);
        return new(table, lead.Harm?.Measure);
    }

    internal static ReportSection? Of(SweepFindings findings, SweepAnswer answer)
    {
        if (ChartOf(findings, answer) is not { } chart)
        {
            return null;
        }

        var (plan, sweep) = (chart.Table.Walk.Plan, chart.Table.Walk.Trials.Sweep);
        var rows = RowsInFiles(chart.Table, findings.Choices);
        var versions = ProtocolList.InOrder([.. rows.Select(row => row.Version).DistinctBy(version => version.Name)]);
        var file = new ReportConfig($"{Id}.json", sweep.Sibling("-steps", "What does each step change?", sweep.Count, versions));
        return new(Id, $"Why does {plan.To.Label} differ from {plan.From.Label}?")
        {
            Figures = [ReportFigure.Of(shape => new StepFigure(chart, FigureFrame.OnPage(StepFigure.FileName, shape)))],
            Guide =
            [
                "The headline names a step as the cause if it makes at least half of the gap. It must also do so if it comes first, and "
                    + "if it comes last. A timer cannot come last, because the later rules have none.",
                .. plan.Steps.Select(step => $"\"{StepWords.For(plan, step).Label}\" sets {step.Spelled}."),
            ],
            Tables = [Table(chart.Table, rows)],
            Configs = [file],
            Commands = [findings.Commands.RunSaved("Run the steps as a sweep, with its own safety test", file)],
        };
    }

    /// <summary>Scripts also expect V2 with only the choices that it needs, which the chart leaves out.</summary>
    private static List<StepRow> RowsInFiles(StepTable steps, OpenChoices? choices)
    {
        List<StepRow> rows = [.. steps.Rows];
        if (rows[^1] is { Name: StepTable.Recommended, IsStep: true } last)
        {
            rows.Insert(rows.Count - 1, steps.Simulate("open_choices", last.Words, choices!.WithNeeded));
        }

        return rows;
    }

    private static ReportTable Table(StepTable steps, List<StepRow> rows)
    {
        string NameOf(Measure measure) =>
            steps.HasSafetyTest && StepMeasures.OfFailovers.Contains(measure) ? $"test_{measure.Name}" : measure.Name;
        static ReportColumn Words(string name) => new(name, name, IsNumber: false);
        var columns = new TableColumns<Line>
        {
            { Words("step"), line => ReportCell.Of(line.Row.Name) },
            { Words("measure"), line => ReportCell.Of(NameOf(line.Measure)) },
            { "value", "value", line => TableCells.Number(line.Measure.Shown(line.Value), line.Measure.Text(line.Value)) },
            { "scenarios", "scenarios", line => TableCells.Count(line.Row.ResultFor(line.Measure).CountOf(line.Measure.InFiles).Trials) },
            { Words("protocol"), line => ReportCell.Of(line.Row.Version.Name) },
        };
        var lines = rows.SelectMany(row => StepMeasures.InFile.Select(measure => new Line(row, measure)));
        return columns.Of(Id, "Every measure after each step", lines) with { IsFileOnly = true, IsFolded = true };
    }

    private sealed record Line(StepRow Row, Measure Measure)
    {
        internal double Value => Row.ResultFor(Measure)[Measure.InFiles];
    }
}
