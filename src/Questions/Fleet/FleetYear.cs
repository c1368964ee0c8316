using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Fleet;

/// <summary>An experiment under one version. <paramref name="Values"/> are those that were compared, or that a goal found.</summary>
internal sealed record FleetPart(FleetExperiment Experiment, ProtocolVersion Version, Change[] Values, ExperimentResult Result)
{
    public SpaceSpecs Specs => Experiment.Config.Specs.For(OwnVersion);

    /// <summary>Whether it has rebuilds, and streams the writes during those on a link of their own.</summary>
    public bool StreamsOnOwnLink => Result[Measure.Rebuilt] > 0 && Experiment.Config.Specs.StreamsOnOwnLink(OwnVersion);

    private ProtocolVersion OwnVersion => Experiment.Config.Protocols.First(Version.Equals);

    /// <summary>A mean added up over a year's cases, or the number of those that a share counts. NaN if a mean has no value.</summary>
    public double Sum(Measure measure) => Experiment.PerYear * Result.Shown(measure).Value;
}

/// <summary>A year under one version: of the whole fleet, or of some of its experiments.</summary>
/// <param name="Parts">At least one.</param>
internal sealed record FleetYear(List<FleetPart> Parts)
{
    private static readonly Measure[] _measures =
        [.. ComparedColumn.OfTrials, .. CheapCopies.Measures, Measure.Stuck, Measure.MeanRebuilds];

    public ProtocolVersion Version => Parts[0].Version;

    /// <summary>What sets it apart from the version's other years, such as "retention_bytes 4GiB". Empty if it has none.</summary>
    public string Condition { get; init; } = "";

    /// <summary>What sets the files of its experiments apart from those of other years. Empty if all years have the same.</summary>
    public string FileTag { get; init; } = "";

    /// <summary>The further replicas that never recover if writes share the link. See <see cref="WithSharedLink"/>.</summary>
    public double StrandedOnSharedLink { get; private init; }

    public string Name => Condition.Length == 0 ? Version.Label : $"{Version.Label} with {Condition}";

    public long Volumes => ByClass.Sum(one => one.Parts[0].Experiment.Class.Volumes);

    public double Rebuilds => Sum(Measure.MeanRebuilds);

    /// <summary>Each class's peak for each of its volumes, on one node.</summary>
    public double WalBytes =>
        ByClass.Sum(one => one.Parts[0].Experiment.Class.Volumes * one.Parts.Max(part => part.Result[Measure.PeakWal]));

    /// <summary>One incident of the year, picked at random.</summary>
    public ExperimentResult Result =>
        field ??= WeighedResult.Mix(Parts.ConvertAll(part => new WeighedResult(part.Result, part.Experiment.PerYear)), _measures);

    public IEnumerable<FleetYear> ByClass => By(experiment => experiment.Class.Name);

    /// <summary>Simulates one version. The experiments take their size and their start from <paramref name="scenarios"/>.</summary>
    public static FleetYear Simulate(
        IEnumerable<(FleetExperiment Experiment, Change[] Values)> planned, ProtocolVersion version, ScenarioSet scenarios,
        Lab lab)
    {
        // Each class has a variant of its own, which is equal to the others' by name.
        Experiment Under(SweepConfig config) => new(config.Protocols.First(version.Equals), scenarios with { Config = config }, _measures)
        {
            SpreadOf = Measure.MedianRecovery,
        };
        var plan = planned.ToList();
        var results = lab.SimulateAll(plan.ConvertAll(one => Under(one.Experiment.Config)));
        return new([.. plan.Zip(results, (one, result) => new FleetPart(one.Experiment, version, one.Values, result))]);
    }

    /// <summary>A version that streams is assumed to have a link for that. So its rebuilds run again without one.</summary>
    public FleetYear WithSharedLink(Lab lab)
    {
        SweepConfig Shared(SweepConfig config) =>
            ChangeList.With(config, config.Protocols.First(Version.Equals), [RecommendedChanges.StreamOnSharedLink]);
        var streamed = Parts.FindAll(part => part.StreamsOnOwnLink);
        if (streamed.Count == 0)
        {
            return this;
        }

        var planned = streamed.Select(part => (part.Experiment with { Config = Shared(part.Experiment.Config) }, part.Values));
        var shared = Simulate(planned, Version, new(streamed[0].Experiment.Config, streamed[0].Result.Scenarios), lab);
        return this with { StrandedOnSharedLink = shared.Sum(Measure.NotRecovered) - streamed.Sum(part => part.Sum(Measure.NotRecovered)) };
    }

    /// <inheritdoc cref="FleetPart.Sum"/>
    public double Sum(Measure measure) => Parts.Sum(part => part.Sum(measure));

    /// <summary>Splits it, in the order of the config.</summary>
    public IEnumerable<FleetYear> By<TKey>(Func<FleetExperiment, TKey> keyOf) =>
        Parts.GroupBy(part => keyOf(part.Experiment), (_, parts) => new FleetYear([.. parts]) { Condition = Condition });
}
