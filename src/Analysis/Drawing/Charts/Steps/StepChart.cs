using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>A measure, with its heading in the chart and its noun in a title.</summary>
internal sealed record StepColumn(Measure Measure, string Heading, string Noun);

/// <summary>The chart of the steps: its columns and its words. The page and the slides both draw it.</summary>
/// <param name="Table">The results.</param>
/// <param name="Headline">The measure of the report's headline, which the chart must show too.</param>
internal sealed record StepChart(StepTable Table, Measure? Headline)
{
    internal const string Guide = "Each row builds on the one above: green is clearly better, orange worse.";

    /// <summary>A title prefers a step that changes a measure by this factor, or a share by this much.</summary>
    private const double _largeFactor = 1.5, _largeShare = 0.05;

    /// <summary>A title prefers the earlier ones.</summary>
    internal List<StepColumn> Columns
    {
        get
        {
            List<StepColumn> all =
            [
                new(TrialMeasures.Lost, Table.HasSafetyTest ? "loses writes*" : "loses writes", "lost writes"),
                Headline == TrialMeasures.NoRebuild
                    ? new(TrialMeasures.NoRebuild, "avoids a rebuild", "recoveries without a rebuild")
                    : new(Measure.CaughtUp, "catches up", "catch-ups"),
                new(Measure.NotRecovered, "not recovered", "failed recoveries"),
            ];
            if (Headline == TrialMeasures.LongStop)
            {
                all.Add(new(TrialMeasures.LongStop, "no writes for over 1\u00a0min", "long write stops"));
            }

            all.Add(new(Measure.Mean, "mean time to first recovery", "the mean recovery time"));
            all.Add(new(TrialMeasures.WritePause, "median write pause*", "the median write pause"));
            all.Add(new(TrialMeasures.NeverResumes, "writes never resume*", "permanent write stops"));
            return all.FindAll(column => Table.Rows.Any(row => !double.IsNaN(row[column.Measure])));
        }
    }

    /// <summary>For the first measure that a step clearly moves, the step that moves it most.</summary>
    internal string Title
    {
        get
        {
            var plan = Table.Plan;
            var findings = Columns.SelectMany(column => FindingOn(column.Measure, column.Noun)).OrderBy(finding => !finding.IsLarge);
            return findings.FirstOrDefault() is { } first
                ? DisplayText.Capital(first.Text)
                : $"No step from {plan.From.Label} to {plan.To.Label} makes a clear difference";
        }
    }

    internal string Caption =>
        Table.HasSafetyTest ? $"{Guide} *\u00a0If {SafetyTest.Fault}." : $"{Guide} *\u00a0Only scenarios with a failover.";

    internal string Origin
    {
        get
        {
            var set = Table.Scenarios;
            var failing = Table.Rows[0].Results.InFailovers.CountOf(TrialMeasures.NeverResumes).Trials;
            var starred = failing == set.Count ? "" : $" (*\u00a0{NumberText.Count(failing)})";
            var strands = Table.Rows.Any(row => row[Measure.NotRecovered] > 0);
            var leftOut = strands ? " The mean time leaves out recoveries that never end." : "";
            return $"{set.Config.Name}: {set.Name}{starred}.{leftOut} {TableCaveats.For(set.Config.Specs)}".TrimEnd();
        }
    }

    internal static string TextOf(Measure measure, double value) =>
        measure.Statistic is null && measure.Shown(value) == 0 ? "none" : measure.Text(value);

    internal string LabelOf(StepRow row)
    {
        var hasName = row.Version == Table.Plan.To || row.Name == StepTable.Recommended;
        var name = row.Version == ProtocolVersion.V2Recommended ? " =\u00a0V2\u00a0recommended" : $" = {row.Version.Label}";
        return !row.IsStep ? row.Words.Label : $"+ {row.Words.Label}{(hasName ? name : "")}";
    }

    /// <summary>None if no step between the two versions clearly moves the measure.</summary>
    private IEnumerable<Finding> FindingOn(Measure measure, string noun)
    {
        var steps = Table.Rows.Where(row => row.IsStep).Take(Table.Plan.Steps.Count);
        var largest = steps.MaxBy(row => Math.Abs(Table.ClearChange(row, measure)))!;
        if (Table.ClearChange(largest, measure) == 0)
        {
            yield break;
        }

        var (before, after) = (Table.Above(largest)[measure], largest[measure]);
        var (less, more) = (Math.Min(before, after), Math.Max(before, after));
        var isLarge = more >= _largeFactor * less || (measure.Statistic is null && more - less >= _largeShare);
        var verb = measure.Shown(after) > measure.Shown(before) ? "raises" : "cuts";
        var condition = Table.HasSafetyTest && measure.IsOfFailovers ? "if the primary fails too, " : "";
        var change = $"from {TextOf(measure, before)} to {TextOf(measure, after)}";
        yield return new($"{condition}{largest.Words.Action} {verb} {noun} {change}", isLarge);
    }

    private sealed record Finding(string Text, bool IsLarge);
}
