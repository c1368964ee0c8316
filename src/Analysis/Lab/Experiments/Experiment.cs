using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Experiments;

/// <summary>A version or variant on a set of scenarios, and what to measure there.</summary>
internal sealed record Experiment(ProtocolVersion Version, ScenarioSet Scenarios, IReadOnlyList<Measure> Measures)
    : ISavedStudy<ExperimentResult>
{
    public string Name => "the designs";

    /// <summary>Single trials and whole distributions are too large for the file.</summary>
    public JsonTypeInfo? Format => KeptPerTrial is null && SpreadOf is null ? PlainFormats.Default.ExperimentResult : null;

    /// <summary>The measures whose value in each trial is kept, for <see cref="ExperimentResult.Trials"/>. Null keeps no trial.</summary>
    public IReadOnlyList<Measure>? KeptPerTrial { get; init; }

    /// <summary>A median whose whole distribution is kept, as <see cref="ExperimentResult.Spread"/>.</summary>
    public Measure? SpreadOf { get; init; }

    public ExperimentResult Run(Lab lab) => new ExperimentTrials(this, lab, sharesTrials: true).Simulate();

    /// <summary>The same experiment, to be compared with another scenario by scenario. Only shares and mean times are kept.</summary>
    public Experiment Paired() => this with
    {
        KeptPerTrial = [.. Measures.Where(measure => measure.IsShare || measure is { Statistic: Statistic.Mean, Unit: AxisUnit.Seconds })],
    };

    /// <summary>Its measures, and those that are needed to read them, over the trials that each covers.</summary>
    public List<Measure> Tallied()
    {
        var all = Measures.Concat(Measures.Select(measure => measure.VoidedBy).Append(SpreadOf).OfType<Measure>());
        var promises = !TrialValues.IsBestEffort;
        Measure Limited(Measure measure) => Scenarios.SkipsBestEffort && measure.IsOfFailovers ? measure.OnlyIf(promises) : measure;
        return [.. all.Concat([Measure.Unsettled, Measure.EverWithoutPrimary]).DistinctBy(measure => measure.Key).Select(Limited)];
    }
}
