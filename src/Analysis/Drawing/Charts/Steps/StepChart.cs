using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>The chart of the steps: its columns and its words. The page and the slides both draw it.</summary>
/// <param name="Table">The results.</param>
/// <param name="CountsLaterRebuilds">Whether the headline counts a later rebuild against a catch-up, so that the chart must too.</param>
internal sealed record StepChart(StepTable Table, bool CountsLaterRebuilds)
{
    internal const string Guide = "Each row adds one change to the row above. Green: it clearly helps. Orange: it clearly costs.";

    private const int _mostFindingsInTitle = 2;

    /// <summary>Each has its heading in the chart, and its noun in a title. A title prefers the earlier ones.</summary>
    internal List<(Measure Measure, string Heading, string Noun)> Columns
    {
        get
        {
            var inFailover = Table.HasSafetyTest ? " in a failover" : "";
            List<(Measure Measure, string, string)> all =
            [
                (StepMeasures.Lost, $"loses writes{inFailover}", "lost writes"),
                CountsLaterRebuilds
                    ? (StepMeasures.NoRebuild, "avoids a rebuild", "recoveries without a rebuild")
                    : (Measure.CaughtUp, "catches up", "catch-ups"),
                (Measure.NotRecovered, "not recovered", "failed recoveries"),
                (StepMeasures.LongStop, "no writes for over 1\u00a0min", "long write stops"),
                (StepMeasures.ByAccident, "rebuilt by accident", "accidental rebuilds"),
                (Measure.WithoutWrites, Table.HasSafetyTest ? "write pause in a failover" : "time without writes", "the write pause"),
                (Measure.WalKept, "peak WAL, mean", "the peak WAL"),
            ];
            return all.FindAll(column => Table.Rows.Any(row => !double.IsNaN(row[column.Measure])));
        }
    }

    /// <summary>For the first measures that a step clearly moves, the step that moves each most.</summary>
    internal string Title
    {
        get
        {
            var plan = Table.Walk.Plan;
            var findings = Columns.Select(column => Finding(column.Measure, column.Noun)).OfType<string>().Take(_mostFindingsInTitle);
            var title = string.Join("; ", findings);
            return title.Length > 0
                ? DisplayText.Capital(title)
                : $"No step from {plan.From.Label} to {plan.To.Label} makes a clear difference";
        }
    }

    internal string Origin
    {
        get
        {
            var sweep = Table.Walk.Trials.Sweep;
            var hasTest = Table.HasSafetyTest && Table.Rows.Any(row => row.InFailovers.Scenarios > 0);
            var again = hasTest ? ", and the same again with a failing primary" : "";
            return $"{sweep.Name}: the first {NumberText.Counted(sweep.Count, "scenario")}{again}. Shares count scenarios.";
        }
    }

    /// <summary>A later promotion looks like a cost, but only the time without writes is one. Empty unless promotions are later.</summary>
    internal string PriceOfWaiting
    {
        get
        {
            var (from, to) = (Table.RowOf(Table.Walk.Plan.From), Table.RowOf(Table.Walk.Plan.To));
            if (StepTable.ClearChange(from, to, StepMeasures.WithoutPrimary) <= 0)
            {
                return "";
            }

            string Both(Measure measure) => $"{measure.Text(to[measure])} against {measure.Text(from[measure])}";
            var writes = to[Measure.WithoutWrites] > from[Measure.WithoutWrites] ? "and without writes" : "but not without writes";
            return $"{to.Version.Label} is without a primary for longer than {from.Version.Label} ({Both(StepMeasures.WithoutPrimary)}), "
                + $"{writes} ({Both(Measure.WithoutWrites)}).";
        }
    }

    internal static string TextOf(Measure measure, double value) =>
        measure.Statistic is null && measure.Shown(value) == 0 ? "none" : measure.Text(value);

    internal string LabelOf(StepRow row)
    {
        var isLast = row.Version == Table.Walk.Plan.To;
        return !row.IsStep ? row.Words.Label : $"+ {row.Words.Label}{(isLast ? $" = {row.Version.Label}" : "")}";
    }

    /// <summary>Null if no step between the two versions clearly moves the measure.</summary>
    private string? Finding(Measure measure, string noun)
    {
        var steps = Table.Rows.Index().Where(row => row.Item.IsStep && row.Item.Name != StepTable.OpenChoices);
        var (index, largest) = steps.MaxBy(row => Math.Abs(Table.ClearChange(row.Item, measure)));
        if (Table.ClearChange(largest, measure) == 0)
        {
            return null;
        }

        var (before, after) = (Table.Rows[index - 1][measure], largest[measure]);
        if (measure == StepMeasures.Lost && after == 0)
        {
            return $"{largest.Words.Action} stops the lost writes";
        }

        var verb = measure.Shown(after) > measure.Shown(before) ? "raises" : "cuts";
        return $"{largest.Words.Action} {verb} {noun} from {TextOf(measure, before)} to {TextOf(measure, after)}";
    }
}
