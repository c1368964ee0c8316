using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>A year under one version: of the whole fleet, or of some of its experiments.</summary>
/// <param name="Parts">At least one.</param>
internal sealed record FleetYear(List<FleetPart> Parts)
{
    /// <summary>
    /// A sum is precise if its interval ends within this share above it. Intervals are computed as for random scenarios. With even
    /// sampling, such a sum is good to about a tenth.
    /// </summary>
    private const double _mostError = 0.25;

    /// <summary>What each experiment measures.</summary>
    public static IReadOnlyList<Measure> Measures { get; } =
        [.. ComparedColumn.OfTrials, .. CheapCopies.Measures, Measure.Stuck, Measure.MeanRebuilds, Measure.MeanRecovering];

    public ProtocolVersion Version => Parts[0].Version;

    /// <summary>What sets it apart from the version's other years, such as "retention_bytes 4GiB". Empty if it has none.</summary>
    public string Condition { get; init; } = "";

    /// <summary>What sets the files of its experiments apart from those of other years. Empty if all years have the same.</summary>
    public string FileTag { get; init; } = "";

    /// <summary>The further replicas that never recover if writes share the link. See <see cref="YearSimulator.WithSharedLink"/>.</summary>
    public double StrandedOnSharedLink { get; init; }

    public string Name => Condition.Length == 0 ? Version.Label : $"{Version.Label} with {Condition}";

    public long Volumes => ByClass.Sum(one => one.Parts[0].Experiment.Class.Volumes);

    public Measured Rebuilds => Yearly(Measure.MeanRebuilds);

    /// <summary>The room that a node needs: each class's peak, for each of its copies on the fullest node.</summary>
    public double WalBytes => ByClass.Sum(one =>
        Math.Ceiling(NodeClass.CopiesPerNode(one.Volumes, one.Parts[0].Specs)) * one.Parts.Max(part => part.Result[Measure.PeakWal]));

    /// <summary>One incident of the year, picked at random. A measure of whole nodes is that of the worst kind of incident.</summary>
    public ExperimentResult Result => field ??= Mixed();

    public IEnumerable<FleetYear> ByClass => By(experiment => experiment.Class.Name);

    public IEnumerable<FleetYear> ByIncident => By(experiment => experiment.Incident.Name);

    public static bool IsPrecise(Measured sum) => sum.Value > 0 && !(sum.Interval.High - sum.Value > _mostError * sum.Value);

    public FleetYear After(Incident incident) => ByIncident.First(one => one.Parts[0].Experiment.Incident.Name == incident.Name);

    /// <inheritdoc cref="FleetPart.Sum"/>
    public double Sum(Measure measure) => Parts.Sum(part => part.Sum(measure));

    /// <summary>The same with its interval. The parts share their draws, so their errors add up in full.</summary>
    public Measured Yearly(Measure measure)
    {
        var sums = Parts.ConvertAll(part => part.Yearly(measure));
        return new(sums.Sum(sum => sum.Value), new(sums.Sum(sum => sum.Interval.Low), sums.Sum(sum => sum.Interval.High)));
    }

    /// <summary>If a sum is not precise, the parts that add more than their share to its error.</summary>
    public IEnumerable<FleetPart> PartsThatBlur(Measure measure)
    {
        static double ErrorOf(Measured sum) => sum.Interval.High - sum.Value;
        var sum = Yearly(measure);
        return IsPrecise(sum) ? [] : Parts.Where(part => 2 * Parts.Count * ErrorOf(part.Yearly(measure)) > ErrorOf(sum));
    }

    /// <summary>Splits it, in the order of the config.</summary>
    public IEnumerable<FleetYear> By<TKey>(Func<FleetExperiment, TKey> keyOf) =>
        Parts.GroupBy(part => keyOf(part.Experiment), (_, parts) => new FleetYear([.. parts]) { Condition = Condition, FileTag = FileTag });

    private ExperimentResult Mixed()
    {
        var ofVolumes = WeighedResult.Mix(Parts.ConvertAll(part => new WeighedResult(part.Result, part.Experiment.PerYear)), Measures);
        if (Parts[0].Nodes is null)
        {
            return ofVolumes;
        }

        // NaN is less than any number, so an incident that does not roll is never the worst.
        Total WorstOf(Measure measure) => ByIncident.Select(incident => incident.Parts[0])
            .Select(part => part.Nodes!.TotalOf(measure, part.RollingNodes)).MaxBy(total => total.Estimate.Value);
        return ofVolumes with
        {
            Keys = [.. ofVolumes.Keys, .. Measure.OfNodes.Select(measure => measure.Key)],
            Totals = [.. ofVolumes.Totals, .. Measure.OfNodes.Select(WorstOf)],
        };
    }
}
