using WalSweep.Analysis.Measures;
using WalSweep.Questions.Alternatives;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Fleet;

/// <summary>
/// Whether each version keeps acknowledged writes in every short sequence of faults, however rare. As in a comparison, one search
/// covers all numbers. Each durability, quorum and option gets its own.
/// </summary>
/// <param name="Findings">Their values are those of these keys in which the searches differ.</param>
internal sealed record FleetSafety(List<SafetyFinding> Findings)
{
    private static readonly ParameterDefinition[] _keys =
        [VolumeParameters.Replicas, .. ParameterSpace.All.Where(key => Units.Words(key.Unit).Length > 0)];

    public static FleetSafety Search(IEnumerable<FleetExperiment> experiments, CancellationToken stop)
    {
        var designs = experiments.Select(experiment => experiment.Config)
            .GroupBy(config => Change.Describe(DesignOf(config))).ToList();
        var shared = designs.Select(same => DesignOf(same.First()).Select(TextOf)).Aggregate((some, more) => some.Intersect(more)).ToList();
        List<SafetyFinding> SearchIn(IGrouping<string, SweepConfig> same)
        {
            var config = same.First().With([.. same.SelectMany(one => one.Protocols).Distinct()]);
            Change[] values = [.. DesignOf(config).ExceptBy(shared, TextOf)];
            return SafetyFinding.SearchAll(config, new("", []), stop).ConvertAll(finding => finding with { Values = values });
        }

        return new([.. InParallel.Map(designs, SearchIn, stop).SelectMany(findings => findings)]);
    }

    /// <summary>A single incident can lose writes too, as under best_effort.</summary>
    public List<SafetyFinding> WithLossesIn(List<FleetYear> years)
    {
        var parts = years.SelectMany(year => year.Parts).Where(part => part.Result[Measure.Lost] > 0)
            .Select(part => (part, Design: DesignOf(part.Experiment.Config).Select(TextOf).ToList())).ToList();
        return Findings.ConvertAll(finding => finding.WithLossesIn(
        [
            .. parts.Where(one => !finding.Values.Select(TextOf).Except(one.Design).Any())
                .Select(one => new ComparedRow(one.part.Version, finding.Values, one.part.Result, one.part.Result, CutOff: default)),
        ]));
    }

    private static string TextOf(Change value) => Change.Describe([value]);

    private static List<Change> DesignOf(SweepConfig config) =>
    [
        new DurabilityChange(config.Durability),
        .. _keys.Select(key => new SettingChange(key, config.Specs[key], Units.Format(config.Specs.Support(key).Min, key.Unit))),
    ];
}
