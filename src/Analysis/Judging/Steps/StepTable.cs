using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Steps;

/// <summary>One design on the way from one version to another, and its results.</summary>
/// <param name="Name">The name of its step, or of its version if it has no step.</param>
/// <param name="Words">Its step in words.</param>
/// <param name="Version">The design, as a sweep can run it.</param>
/// <param name="AsSwept">Its results in the sweep's first scenarios.</param>
/// <param name="InFailovers">The same with a failing primary.</param>
internal sealed record StepRow(string Name, StepWords Words, ProtocolVersion Version, DesignResult AsSwept, DesignResult InFailovers)
{
    /// <summary>False for a version that the table starts from.</summary>
    public bool IsStep { get; init; }

    public double this[Measure measure] => measure == Measure.Mean ? AsSwept.MeanRecoveryS : ResultFor(measure)[measure];

    public DesignResult ResultFor(Measure measure) => StepMeasures.OfFailovers.Contains(measure) ? InFailovers : AsSwept;
}

/// <summary>The results of a <see cref="StepWalk"/>: a row for each design, and which measures each step clearly moves.</summary>
internal sealed class StepTable
{
    public const string Streaming = "streaming", Recommended = "recommended";

    private readonly List<StepRow> _rows = [];

    /// <param name="walk">The steps.</param>
    /// <param name="earlier">A version for the row above them; null for none.</param>
    /// <param name="recommended">The last version with its open choices, for the row below them; null for none.</param>
    /// <param name="streaming">The last version with only the choice to stream, for the row before that; null for none.</param>
    public StepTable(StepWalk walk, ProtocolVersion? earlier, ProtocolVersion? recommended, ProtocolVersion? streaming = null)
    {
        Walk = walk.SimulateAll();
        if (earlier is not null)
        {
            AddStart(earlier);
        }

        var plan = walk.Plan;
        AddStart(plan.From);
        foreach (var (step, versionAfter) in plan.Steps.Zip(plan.Versions.Skip(1)))
        {
            Add(step.Name, StepWords.For(plan, step), versionAfter, isStep: true);
        }

        if (streaming is not null)
        {
            var words = new StepWords("stream during a copy", Action: "", Cause: "", "any version can do this");
            Add(Streaming, words, streaming, isStep: true);
        }

        if (recommended is not null)
        {
            var words = new StepWords("copy only if faster", Action: "", Cause: "", "with two safety fixes");
            Add(Recommended, words, recommended, isStep: true);
        }
    }

    public StepWalk Walk { get; }

    public IReadOnlyList<StepRow> Rows => _rows;

    public StepRow Above(StepRow row) => _rows[_rows.IndexOf(row) - 1];

    /// <summary>Whether its results with a failing primary come from scenarios that the sweep does not have.</summary>
    public bool HasSafetyTest => !SweepTally.CanLosePrimary(Walk.Trials.Sweep);

    /// <summary>A measure after a row's step, less the same before it. It is 0 unless the change is clear.</summary>
    public double ClearChange(StepRow row, Measure measure)
    {
        var index = _rows.IndexOf(row);
        return index == 0 ? 0 : ClearChange(_rows[index - 1], row, measure);
    }

    /// <summary>A change is clear if a verdict would count it, or if it is a significant and wide gap in a share. Otherwise 0.</summary>
    private static double ClearChange(StepRow before, StepRow after, Measure measure)
    {
        var change = after[measure] - before[measure];
        if (double.IsNaN(change))
        {
            return 0;
        }

        // The mean leaves out stranded replicas, which are the slow ones. So stranding them lowers it, and saving them raises it.
        if (measure == Measure.Mean && change * ClearChange(before, after, Measure.NotRecovered) < 0)
        {
            return 0;
        }

        var contrast = after.ResultFor(measure).Against(before.ResultFor(measure), measure);
        var isShare = measure.Statistic is null;
        var isWideGap = contrast.IsSignificant && isShare && Math.Abs(change) >= Clearly.InLead.WideGap;
        return isWideGap || contrast.Weight > Weight.None ? change : 0;
    }

    public StepRow Simulate(string name, StepWords words, ProtocolVersion version) =>
        new(name, words, version, Walk.Trials.AsSwept(version), Walk.Trials.WithFailingPrimary(version));

    private void AddStart(ProtocolVersion version) =>
        Add(version.Name, new StepWords(version.Label, Action: "", Cause: ""), version, isStep: false);

    private void Add(string name, StepWords words, ProtocolVersion version, bool isStep) =>
        _rows.Add(Simulate(name, words, version) with { IsStep = isStep });
}
