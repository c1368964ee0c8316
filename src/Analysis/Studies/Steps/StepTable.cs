using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>One design on the way from one version to another, and its results.</summary>
/// <param name="Name">The name of its step, or of its version if it has no step.</param>
/// <param name="Words">Its step in words.</param>
/// <param name="Version">The design, as a sweep can run it.</param>
internal sealed record StepRow(string Name, StepWords Words, ProtocolVersion Version)
{
    /// <summary>False for a version that the table starts from.</summary>
    public bool IsStep { get; init; } = true;

    public BothResults Results { get; init; } = new(ExperimentResult.Empty, ExperimentResult.Empty);

    public double this[Measure measure] => ValueIn(Results, measure);

    /// <summary>If most scenarios never recover, the mean of the others would mislead.</summary>
    public static double ValueIn(BothResults results, Measure measure) =>
        measure == Measure.CompletedRecovery && results[Measure.NotRecovered] > 0.5 ? double.NaN : results[measure];

    public static StepRow StartingAt(ProtocolVersion version) => new(version.Name, new(version.Label), version) { IsStep = false };
}

/// <summary>A row for each design on the way from one version to another, and which measures each step clearly moves.</summary>
internal sealed record StepTable(StepPlan Plan, ScenarioSet Scenarios, List<StepRow> RowsInFiles)
{
    public const string Streaming = StepPlan.Streaming, OpenChoices = "open_choices", KeepWal = "keep_wal", Recommended = "recommended";

    /// <summary>The chart leaves out V2 with only the choices that it needs, which scripts expect.</summary>
    public List<StepRow> Rows { get; } = RowsInFiles.FindAll(row => row is not { Name: OpenChoices, IsStep: true });

    /// <summary>Whether its results with a failing primary come from scenarios that the sweep does not have.</summary>
    public bool HasSafetyTest => !Scenarios.Config.CanLosePrimary;

    /// <summary>The steps of a plan, between the rows that come <paramref name="before"/> and <paramref name="after"/> them.</summary>
    public static StepTable Simulate(
        StepPlan plan, ScenarioSet scenarios, ScenarioSet failovers, Lab lab, IEnumerable<StepRow> before,
        IEnumerable<StepRow> after)
    {
        var steps = plan.Steps.Zip(plan.Versions.Skip(1), (step, version) => new StepRow(step.Name, StepWords.For(plan, step), version));
        StepRow Run(StepRow row) => row with { Results = new(lab.ResultOf(row.Version, scenarios), lab.ResultOf(row.Version, failovers)) };
        return new(plan, scenarios, [.. lab.Map([.. before, StepRow.StartingAt(plan.From), .. steps, .. after], Run)]);
    }

    /// <summary>The rows of the plan's steps. The last one is its newer version.</summary>
    public List<StepRow> PlannedRows => [.. Rows.Where(row => row.IsStep).Take(Plan.Steps.Count)];

    /// <summary>The row of the plan's older version.</summary>
    public StepRow Start => Above(PlannedRows[0]);

    public StepRow Above(StepRow row) => Rows[Rows.IndexOf(row) - 1];

    /// <summary>A measure after a row's step, less the same before it. It is 0 unless the change is clear.</summary>
    public double ClearChange(StepRow row, Measure measure) => row == Rows[0] ? 0 : ClearChange(Above(row).Results, row.Results, measure);

    /// <summary>The change in a measure if the judge finds it better or worse. Otherwise 0.</summary>
    public static double ClearChange(BothResults before, BothResults after, Measure measure)
    {
        var change = StepRow.ValueIn(after, measure) - StepRow.ValueIn(before, measure);
        if (double.IsNaN(change))
        {
            return 0;
        }

        // The mean leaves out stranded replicas, which are the slow ones. So stranding them lowers it, and saving them raises it.
        if (measure == Measure.CompletedRecovery && change * ClearChange(before, after, Measure.NotRecovered) < 0)
        {
            return 0;
        }

        return after.For(measure).Against(before.For(measure), measure).Standing is Standing.Better or Standing.Worse ? change : 0;
    }
}
