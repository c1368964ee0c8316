using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A measure, with its noun in a title. A footnote says that it needs a failing primary.</summary>
internal sealed record StepColumn(Measure Measure, string Noun, bool HasFootnote = false)
{
    internal string Heading => HasFootnote ? $"{Measure.Heading}*" : Measure.Heading;
}

/// <summary>The chart of the steps: its columns and its words.</summary>
/// <param name="Table">The results.</param>
/// <param name="Headline">The measure of the report's headline, which the chart must show too.</param>
internal sealed record StepChart(StepTable Table, Measure? Headline)
{
    internal const string Guide = "Each row builds on the one above: green is clearly better, orange worse.";

    /// <summary>A title credits a step that makes more than this share of the difference.</summary>
    private const double _mainStepShare = 0.5;

    /// <summary>The first clear difference between the two versions, and the step behind it. It quotes no design in between.</summary>
    internal string Title => MainFinding is { } finding
        ? Describe(finding)
        : $"{Table.Plan.From.Label} and {Table.Plan.To.Label} do not clearly differ";

    internal string Caption
    {
        get
        {
            var starred = Table.HasSafetyTest ? $"If {SafetyTestConfig.Fault}" : "Only scenarios with a failover";
            return HasFootnote ? $"{Guide} *\u00a0{starred}." : Guide;
        }
    }

    internal string Origin
    {
        get
        {
            var set = Table.Scenarios;
            var failing = Table.Rows[0].Results.InFailovers.TotalOf(Measure.NeverResumes).Trials;
            var starred = failing == set.Count || !HasFootnote ? "" : $" (*\u00a0{NumberText.Count(failing)})";
            var strands = Table.Rows.Any(row => row[Measure.NotRecovered] > 0);
            var leftOut = strands ? " Means leave out failed recoveries." : "";
            return $"{set.Config.Name}: {set.Name}{starred}.{leftOut} {TableCaveats.For(set.Config.Specs)}".TrimEnd();
        }
    }

    private bool HasFootnote => Columns.Exists(column => column.HasFootnote);

    /// <summary>A title prefers the earlier ones.</summary>
    internal List<StepColumn> Columns
    {
        get
        {
            List<StepColumn> all =
            [
                new(Measure.Lost, "lost writes", Table.HasSafetyTest),
                new(Measure.NoRebuild, "the share with no rebuild"),
                new(Measure.NotRecovered, "failed recoveries"),
            ];
            if (Headline == Measure.WriteStall)
            {
                all.Add(new(Measure.WriteStall, "write stalls"));
            }

            all.Add(new(Measure.CompletedRecovery, "the mean completed recovery"));
            all.Add(new(Measure.WritePause, "the median write pause", HasFootnote: true));
            all.Add(new(Measure.NeverResumes, "permanent write stops", HasFootnote: true));
            return all.FindAll(column => Table.Rows.Any(row => !double.IsNaN(row[column.Measure])));
        }
    }

    /// <summary>Null if the two versions clearly differ in no measure.</summary>
    private Finding? MainFinding
    {
        get
        {
            var (older, newer) = (Table.Start, Table.PlannedRows[^1]);
            var differing = Columns.Where(column => StepTable.ClearChange(older.Results, newer.Results, column.Measure) != 0);
            var findings = differing.Select(column => new Finding(column, older[column.Measure], newer[column.Measure]));
            return findings.OrderBy(finding => !finding.IsLarge).FirstOrDefault();
        }
    }

    /// <summary>Whether somebody could run a row's design under a name of its own.</summary>
    internal bool IsVersion(StepRow row) => row == Table.Start || row.Version == Table.Plan.To || row.Name == StepTable.Recommended;

    internal string LabelOf(StepRow row)
    {
        var name = row.Version == ProtocolVersion.V2Recommended ? " =\u00a0V2\u00a0recommended" : $" = {row.Version.Label}";
        return !row.IsStep ? row.Words.Label : $"+ {row.Words.Label}{(IsVersion(row) ? name : "")}";
    }

    private string Describe(Finding finding)
    {
        var (column, before, after) = finding;
        var measure = column.Measure;
        var star = column.HasFootnote ? "*" : "";
        var verb = measure.Shown(after) > measure.Shown(before) ? "raises" : "cuts";
        var change = $"from {measure.Text(before)} to {measure.Text(after)}";

        double ShareOf(StepRow step) => Table.ClearChange(step, measure) / (after - before);
        var mainStep = Table.PlannedRows.MaxBy(ShareOf)!;
        var cause = ShareOf(mainStep) > _mainStepShare ? $", mostly through {mainStep.Words.Action}" : "";
        return $"Against {Table.Plan.From.Label}, {Table.Plan.To.Label} {verb} {column.Noun}{star} {change}{cause}";
    }

    /// <summary>A measure under the older version, and under the newer.</summary>
    private sealed record Finding(StepColumn Column, double Before, double After)
    {
        internal bool IsLarge => new Contrast(Column.Measure, After, Before, IsSignificant: true).IsLarge;
    }
}
