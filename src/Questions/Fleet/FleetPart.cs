using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Chains;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>An experiment under one version. <paramref name="Values"/> are those that were compared, or that a goal found.</summary>
internal sealed record FleetPart(FleetExperiment Experiment, ProtocolVersion Version, Change[] Values, ExperimentResult Result)
{
    /// <summary>How whole nodes come back from its incident. Null if its volumes were simulated alone.</summary>
    public NodeResult? Nodes { get; init; }

    /// <summary>What chains need from those nodes. It is dropped once they have run.</summary>
    public Crowding? Crowding { get; init; }

    /// <summary>What overlaps add to each of <see cref="ChainMeasures.All"/> in a year; null if no chains have run.</summary>
    public Addition[]? Additions { get; init; }

    public SpaceSpecs Specs => Experiment.Config.Specs.For(OwnVersion);

    /// <summary>Whether it has rebuilds, and no link has to carry the writes that are streamed during those.</summary>
    public bool StreamsOnOwnLink =>
        Result[Measure.Rebuilt] > 0 && Experiment.Config.Specs.StreamsOnOwnLink(OwnVersion) && !NodeParameters.HasLink(Specs);

    /// <summary>The nodes that its incident takes one after the other; 0 unless it is a rolling one.</summary>
    public double RollingNodes => Experiment.Incident.IsRolling ? NodeParameters.ValueIn(Specs, NodeParameters.Nodes) : 0;

    /// <summary>Each class has a form of its own of a variant.</summary>
    public ProtocolVersion OwnVersion => Experiment.Config.Protocols.First(Version.Equals);

    /// <summary>A mean added up over a year's cases, or the number of those that a share counts. NaN if a mean has no value.</summary>
    public double Sum(Measure measure) => (Experiment.PerYear * Result.Shown(measure).Value) + AdditionTo(measure).Value;

    public Addition AdditionTo(Measure measure)
    {
        var index = Array.IndexOf(ChainMeasures.All, measure);
        return Additions is null || index < 0 ? default : Additions[index];
    }

    /// <summary>The sum if no incidents overlapped, with its 95 % interval.</summary>
    public Measured WithoutOverlaps(Measure measure)
    {
        var (value, (low, high)) = Result.Shown(measure);
        if (measure == Measure.MeanRebuilds)
        {
            // The interval of a mean is too narrow for few cases, and has no width without any.
            var share = Result.TotalOf(Measure.NoRebuild).Estimate;
            high = double.MaxNumber(high, value + share.Interval.High - share.Value);
        }

        return new(Experiment.PerYear * value, new(Experiment.PerYear * low, Experiment.PerYear * high));
    }
}
