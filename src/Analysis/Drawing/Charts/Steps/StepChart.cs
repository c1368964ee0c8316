using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>A measure, with its heading in the chart and its noun in a title.</summary>
internal sealed record StepColumn(Measure Measure, string Heading, string Noun);

/// <summary>The chart of the steps: its columns and its words. The page and the slides both draw it.</summary>
/// <param name="Table">The results.</param>
/// <param name="CountsLaterRebuilds">Whether the headline counts a later rebuild against a catch-up, so that the chart must too.</param>
internal sealed record StepChart(StepTable Table, bool CountsLaterRebuilds)
{
    internal const string Guide = "Each row adds one change to the row above. Green: it clearly helps. Orange: it clearly costs.";

    private const int _mostFindingsInTitle = 2;

    /// <summary>A title prefers a step that changes a measure by this factor, or a share by this much.</summary>
    private const double _largeFactor = 1.5, _largeShare = 0.05;

    /// <summary>A title prefers the earlier ones.</summary>
    internal List<StepColumn> Columns
    {
        get
        {
            var inFailover = Table.HasSafetyTest ? " in a failover" : "";
            List<StepColumn> all =
            [
                new(StepMeasures.Lost, $"loses writes{inFailover}", "lost writes"),
                CountsLaterRebuilds
                    ? new(StepMeasures.NoRebuild, "avoids a rebuild", "recoveries without a rebuild")
                    : new(Measure.CaughtUp, "catches up", "catch-ups"),
                new(Measure.NotRecovered, "not recovered", "failed recoveries"),
                new(StepMeasures.LongStop, "no writes for over 1\u00a0min", "long write stops"),
                new(StepMeasures.ByAccident, "rebuilt by accident", "accidental rebuilds"),
                new(Measure.WithoutWrites, Table.HasSafetyTest ? "write pause in a failover" : "time without writes", "the write pause"),
                new(Measure.WalKept, "peak WAL, mean", "the peak WAL"),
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
            var findings = Columns.SelectMany(column => FindingOn(column.Measure, column.Noun)).OrderBy(finding => !finding.IsLarge);
            var title = string.Join("; ", findings.Take(_mostFindingsInTitle).Select(finding => finding.Text));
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
            var tested = Table.HasSafetyTest ? Table.Rows[0].InFailovers.Scenarios : 0;
            var which = tested == sweep.Count ? "the same" : NumberText.Count(tested);
            var again = tested > 0 ? $", and {which} again with a failing primary" : "";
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
            var isSooner = to[Measure.WithoutWrites] < from[Measure.WithoutWrites];
            var writes = isSooner ? "but resumes writes sooner" : "and resumes writes no sooner";
            return $"In a failover, {to.Version.Label} waits longer for a primary than {from.Version.Label} "
                + $"({Both(StepMeasures.WithoutPrimary)}), {writes} ({Both(Measure.WithoutWrites)}).";
        }
    }

    internal static string TextOf(Measure measure, double value) =>
        measure.Statistic is null && measure.Shown(value) == 0 ? "none" : measure.Text(value);

    internal string LabelOf(StepRow row)
    {
        var hasName = row.Version == Table.Walk.Plan.To || row.Name == StepTable.Recommended;
        var name = row.Version == ProtocolVersion.V2Recommended ? " =\u00a0V2\u00a0recommended" : $" = {row.Version.Label}";
        return !row.IsStep ? row.Words.Label : $"+ {row.Words.Label}{(hasName ? name : "")}";
    }

    /// <summary>None if no step between the two versions clearly moves the measure.</summary>
    private IEnumerable<Finding> FindingOn(Measure measure, string noun)
    {
        var steps = Table.Rows.Where(row => row.IsStep && row.Name != StepTable.Recommended);
        var largest = steps.MaxBy(row => Math.Abs(Table.ClearChange(row, measure)))!;
        if (Table.ClearChange(largest, measure) == 0)
        {
            yield break;
        }

        var (before, after) = (Table.Above(largest)[measure], largest[measure]);
        var (less, more) = (Math.Min(before, after), Math.Max(before, after));
        var isLarge = more >= _largeFactor * less || (measure.Statistic is null && more - less >= _largeShare);
        var verb = measure.Shown(after) > measure.Shown(before) ? "raises" : "cuts";
        yield return new($"{largest.Words.Action} {verb} {noun} from {TextOf(measure, before)} to {TextOf(measure, after)}", isLarge);
    }

    private sealed record Finding(string Text, bool IsLarge);
}
