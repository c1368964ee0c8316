using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Chains;
using WalSweep.Questions.Nodes;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Fleet;

/// <summary>A year under one version: of the whole fleet, or of some of its experiments.</summary>
/// <param name="Parts">At least one.</param>
internal sealed record FleetYear(List<FleetPart> Parts)
{
    /// <summary>
    /// A sum is precise if its interval ends within this share above it. Intervals are computed as for random scenarios. With even
    /// sampling, such a sum is usually good to about a tenth.
    /// </summary>
    private const double _mostError = 0.25;

    /// <summary>Once in a century.</summary>
    private const double _leastStrandedByOverlaps = 0.01;

    /// <summary>What each experiment measures.</summary>
    public static IReadOnlyList<Measure> Measures { get; } =
    [
        .. ComparedColumn.OfTrials, .. CheapCopies.Measures, Measure.Stuck, Measure.MeanRebuilds, Measure.MeanRecovering,
        Measure.NeedsOperator,
    ];

    public ProtocolVersion Version => Parts[0].Version;

    /// <summary>What sets it apart from the version's other years, such as "retention_bytes 4GiB". Empty if it has none.</summary>
    public string Condition { get; init; } = "";

    /// <summary>What sets the files of its experiments apart from those of other years. Empty if all years have the same.</summary>
    public string FileTag { get; init; } = "";

    /// <summary>The further replicas that never recover if writes share the link. See <see cref="YearSimulator.WithSharedLink"/>.</summary>
    public double StrandedOnSharedLink { get; init; }

    /// <summary>What its chains show. Null if none have run, and for a part of a year.</summary>
    public ChainSummary? Chains { get; init; }

    public string Name => Condition.Length == 0 ? Version.Label : $"{Version.Label} with {Condition}";

    public long Volumes => ByClass.Sum(one => one.Parts[0].Experiment.Class.Volumes);

    /// <summary>A rolling incident waits until the volume is whole, so it takes another kind.</summary>
    public bool CanOverlap => Parts.Exists(part => !part.Experiment.Incident.IsRolling);

    public Measured Rebuilds => Yearly(Measure.MeanRebuilds);

    /// <summary>Whether replicas that never recover are worth naming. Some long chain strands one under nearly any version.</summary>
    public bool Strands =>
        Sum(Measure.NotRecovered) >= _leastStrandedByOverlaps || Parts.Exists(part => part.Result[Measure.NotRecovered] > 0);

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
    public double Sum(Measure measure) => Math.Max(0, Parts.Sum(part => part.Sum(measure)));

    /// <summary>The same with its interval. The parts share the draws of single incidents, so those errors add up in full.</summary>
    public Measured Yearly(Measure measure)
    {
        var singles = Parts.ConvertAll(part => part.WithoutOverlaps(measure));
        var (single, value, error) = (singles.Sum(sum => sum.Value), Sum(measure), ErrorOfOverlaps(measure));
        if (single == 0 && measure.IsShare && value > 0)
        {
            // A harm that takes an overlap has a few heavy chains, so its error is more a factor than a difference.
            var factor = DeterministicMath.Exp(error / value);
            return new(value, new(value / factor, value * factor));
        }

        var below = Combined(single - singles.Sum(sum => sum.Interval.Low), error);
        var above = Combined(singles.Sum(sum => sum.Interval.High) - single, error);
        return double.IsFinite(value) ? new(value, new(Math.Max(0, value - below), value + above)) : new(value, Interval.At(value));
    }

    /// <summary>How often volumes have a harm. One that was never seen, or that is rarer than is worth saying, gets only a bound.</summary>
    public Measured RiskOf(RareHarm harm)
    {
        var risk = Yearly(harm.Measure);
        if (IsVague(harm) && CanOverlap)
        {
            // A few light chains must not give a better bound than none at all.
            risk = risk with { Interval = new(0, Math.Max(risk.Value > 0 ? risk.Interval.High : 0, Chains?.UnseenPerYear ?? 0)) };
        }

        return risk.Value < YearlyRate.Least ? new(0, new(0, Math.Max(YearlyRate.Least, risk.Interval.High))) : risk;
    }

    /// <summary>Whether too few trials had a harm to give its rate.</summary>
    public bool IsVague(RareHarm harm) => Sum(harm.Measure) == 0 || YearlyRate.IsBound(Yearly(harm.Measure));

    /// <summary>The half width of the 95 % interval of what overlaps add to a sum.</summary>
    public double ErrorOfOverlaps(Measure measure) =>
        Interval.StandardErrors(Interval.DefaultConfidence) * Math.Sqrt(Parts.Sum(part => part.AdditionTo(measure).Variance));

    /// <summary>If a sum is not precise, the parts that add more than their share to its error.</summary>
    public IEnumerable<FleetPart> PartsThatBlur(Measure measure)
    {
        static double ErrorOf(Measured sum) => sum.Interval.High - sum.Value;
        var sum = Yearly(measure);
        return IsPrecise(sum) ? [] : Parts.Where(part => 2 * Parts.Count * ErrorOf(part.WithoutOverlaps(measure)) > ErrorOf(sum));
    }

    /// <summary>Splits it, in the order of the config.</summary>
    public IEnumerable<FleetYear> By<TKey>(Func<FleetExperiment, TKey> keyOf) =>
        Parts.GroupBy(part => keyOf(part.Experiment), (_, parts) => new FleetYear([.. parts]) { Condition = Condition, FileTag = FileTag });

    /// <summary>The error of a sum of two independent estimates.</summary>
    private static double Combined(double error, double other) => Math.Sqrt((error * error) + (other * other));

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

        // A goal takes a bound for the rate, so that a small sample cannot meet it by finding nothing.
        var losses = RiskOf(RareHarm.Loss);
        var judged = YearlyRate.IsBound(losses) ? losses with { Value = losses.Interval.High } : losses;
        return ofVolumes with
        {
            Keys = [.. ofVolumes.Keys, .. Measure.OfNodes.Select(measure => measure.Key), Measure.YearlyLosses.Key],
            Totals = [.. ofVolumes.Totals, .. Measure.OfNodes.Select(WorstOf), new(ofVolumes.Scenarios, Count: 0, judged)],
        };
    }
}
