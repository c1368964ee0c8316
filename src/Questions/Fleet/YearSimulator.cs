using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>Simulates years under one version: first each experiment with lone volumes, and then each incident on whole nodes.</summary>
internal sealed class YearSimulator(ProtocolVersion version, Lab lab)
{
    /// <summary>A sample of lone volumes that is too small is replaced by one of this many times the size.</summary>
    private const int _growth = 4;

    /// <summary>The lone trials of one year, which take up to ten seconds. It gets fewer while it has found no case of a harm.</summary>
    private const long _mostTrials = 1 << 23, _mostTrialsWithoutCase = 1 << 18;

    /// <summary>An incident's nodes start at their usual number divided by this, and can grow to it multiplied by this.</summary>
    private const int _mostTimesUsual = 4;

    /// <summary>Two for each batch.</summary>
    private const int _leastNodes = 32;

    /// <summary>What nodes add may be uncertain by this share of a printed number, with 95 % confidence.</summary>
    private const double _mostErrorOfNodes = 0.15;

    /// <summary>If lone volumes have over this many times the work of those on the nodes, the nodes lack some rare weather.</summary>
    private const double _mostTimesWorkByChance = 1.2;

    /// <summary>A group with fewer volumes than this share of the nodes gets nodes of its own, which each have one.</summary>
    private const double _leastShareOfNodes = 1.0 / 16;

    /// <summary>The sums of a year that are printed, besides the rebuilds.</summary>
    private static readonly Measure[] _otherSums =
        [Measure.NotRecovered, Measure.Lost, Measure.MeanSent, Measure.MeanRecovering, Measure.MeanStall];

    /// <summary>The year of a plan, with as many scenarios as its printed numbers need, within a budget.</summary>
    public FleetYear Precisely(FleetPlan plan)
    {
        var lone = Refine(WithoutNodes(plan.Experiments(), new(plan.Fleet.Common, (int)plan.Fleet.Common.Count)));
        var onNodes = OnNodes(WithSharedLink(lone), plan, NodeSampleSize.Usual, mayGrow: true);
        return YearOverlaps.AddTo(onNodes, (int)plan.Fleet.Common.Count, start: 0, lab);
    }

    /// <summary>
    /// The year of a plan if no incidents overlap. An experiment has the same share of <paramref name="scenarios"/> as of the usual nodes.
    /// </summary>
    public FleetYear Of(FleetPlan plan, int scenarios, NodeSampleSize nodes)
    {
        var lone = new ScenarioSet(plan.Fleet.Common, (int)(scenarios * nodes.ShareOfUsual)) { Start = nodes.Start };
        return OnNodes(WithoutNodes(plan.Experiments(), lone), plan, nodes, mayGrow: false);
    }

    /// <summary>The year if each volume had its nodes to itself. The experiments take their size and their start from the set.</summary>
    public FleetYear WithoutNodes(IEnumerable<(FleetExperiment Experiment, Change[] Values)> planned, ScenarioSet scenarios)
    {
        var plan = planned.ToList();
        var results = lab.SimulateAll(plan.ConvertAll(one => ExperimentOf(one.Experiment, scenarios)));
        return new([.. plan.Zip(results, (one, result) => new FleetPart(one.Experiment, version, one.Values, result))]);
    }

    /// <summary>Counts the further replicas that never recover if streamed writes share the copy's link.</summary>
    public FleetYear WithSharedLink(FleetYear year)
    {
        SweepConfig Shared(SweepConfig config) =>
            ChangeList.With(config, config.Protocols.First(version.Equals), [RecommendedChanges.StreamOnSharedLink]);
        var streamed = year.Parts.FindAll(part => part.StreamsOnOwnLink);
        if (streamed.Count == 0)
        {
            return year;
        }

        var scenarios = new ScenarioSet(streamed[0].Experiment.Config, year.Parts.Min(part => part.Result.Scenarios));
        double StrandedIn(Func<SweepConfig, SweepConfig> change)
        {
            var planned = streamed.Select(part => (part.Experiment with { Config = change(part.Experiment.Config) }, part.Values));
            return WithoutNodes(planned, scenarios).Sum(Measure.NotRecovered);
        }

        return year with { StrandedOnSharedLink = StrandedIn(Shared) - StrandedIn(config => config) };
    }

    /// <summary>Each class has a variant of its own, which is equal to the others' by name.</summary>
    private Experiment ExperimentOf(FleetExperiment planned, ScenarioSet scenarios) =>
        new(planned.Config.Protocols.First(version.Equals), scenarios with { Config = planned.Config }, FleetYear.Measures)
        {
            SpreadOf = Measure.MedianRecovery,
        };

    private FleetYear Refine(FleetYear year)
    {
        while (true)
        {
            var budget = year.Rebuilds.Value > 0 ? _mostTrials : _mostTrialsWithoutCase;
            var vague = SmallestWithin(budget - year.Parts.Sum(part => (long)part.Result.Scenarios), VagueParts(year));
            if (vague.Count == 0)
            {
                return year;
            }

            ScenarioSet Larger(FleetPart part) => new(part.Experiment.Config, _growth * part.Result.Scenarios);
            FleetPart Grown(FleetPart part) => part with { Result = lab.SimulateAll([ExperimentOf(part.Experiment, Larger(part))])[0] };
            year = new([.. lab.Map(year.Parts, part => vague.Contains(part) ? Grown(part) : part)]);
        }
    }

    /// <summary>Those that can grow with so many more trials. Parts of one size grow together.</summary>
    private static HashSet<FleetPart> SmallestWithin(long trials, IEnumerable<FleetPart> parts)
    {
        HashSet<FleetPart> growing = [];
        foreach (var alike in parts.Distinct().GroupBy(part => part.Result.Scenarios).OrderBy(alike => alike.Key))
        {
            trials -= (_growth - 1L) * alike.Key * alike.Count();
            growing.UnionWith(trials >= 0 ? alike : []);
        }

        return growing;
    }

    /// <summary>The parts that keep a printed number from being precise. A class or an incident without a case keeps its bound.</summary>
    private static IEnumerable<FleetPart> VagueParts(FleetYear year)
    {
        var rows = year.ByClass.Concat(year.ByIncident).Where(row => row.Rebuilds.Value > 0).Prepend(year);
        var ofRebuilds = rows.SelectMany(row => row.PartsThatBlur(Measure.MeanRebuilds));
        return ofRebuilds.Concat(_otherSums.Where(measure => year.Sum(measure) > 0).SelectMany(year.PartsThatBlur));
    }

    private FleetYear OnNodes(FleetYear lone, FleetPlan plan, NodeSampleSize nodes, bool mayGrow)
    {
        var byIncident = lab.Map([.. lone.ByIncident], incident => OnNodes(incident.Parts, plan, nodes, mayGrow));
        var parts = byIncident.SelectMany(some => some).ToDictionary(part => part.Experiment);
        return new(lone.Parts.ConvertAll(part => parts[part.Experiment])) { StrandedOnSharedLink = lone.StrandedOnSharedLink };
    }

    /// <summary>The parts of one incident.</summary>
    private List<FleetPart> OnNodes(List<FleetPart> lone, FleetPlan plan, NodeSampleSize nodes, bool mayGrow)
    {
        var source = new NodeSource(plan.NodeAfter(lone[0].Experiment.Incident), version);
        var measures = ExperimentOf(lone[0].Experiment, new(plan.Fleet.Common, Count: 0)).Tallied();
        var experiment = new NodeExperiment(source, plan.Fleet.Order, measures, lab);
        var usual = nodes.CountFor(source);
        var sample = experiment.Simulate(nodes.Start, mayGrow ? Math.Max(_leastNodes, usual / _mostTimesUsual) : usual);
        while (true)
        {
            var batches = lone.ConvertAll(part => BatchesOf(GroupOf(part, plan), sample, experiment, nodes.Start));
            var corrections = batches.ConvertAll(ofGroup => new NodeCorrection(ofGroup, measures));
            var result = sample.Nodes with { TimesWork = TimesWork(lone, corrections) };
            FleetPart OnNode(FleetPart part, int index)
            {
                var group = GroupOf(part, plan);
                var crowding = new Crowding(source.SourceOf(group), group, [.. batches[index].SelectMany(batch => batch?.Samples ?? [])]);
                var corrected = corrections[index].ApplyTo(part.Result, result.TimesWork);
                return part with { Result = corrected, Nodes = result, Crowding = crowding };
            }

            List<FleetPart> parts = [.. lone.Select(OnNode)];
            var count = sample.Nodes.Outcomes.Length;
            if (!mayGrow || count >= _mostTimesUsual * usual || ArePrecise(parts, corrections))
            {
                return parts;
            }

            sample = sample.Then(experiment.Simulate(nodes.Start + count, count));
        }
    }

    /// <summary>Finds <see cref="NodeResult.TimesWork"/> from the bytes and the times of the many more lone volumes.</summary>
    private static double TimesWork(List<FleetPart> lone, List<NodeCorrection> corrections)
    {
        double RatioOf(Measure measure) => lone.Sum(part => part.Experiment.PerYear * part.Result[measure])
            / lone.Zip(corrections, (part, correction) => part.Experiment.PerYear * correction.BaselineOf(measure)).Sum();
        var ratio = double.MaxNumber(RatioOf(Measure.MeanSent), RatioOf(Measure.CompletedRecovery));
        return ratio is > _mostTimesWorkByChance and < double.PositiveInfinity ? ratio : 1;
    }

    private static VolumeGroup GroupOf(FleetPart part, FleetPlan plan) =>
        new(plan.Fleet.AllClasses.FindIndex(one => one.Name == part.Experiment.Class.Name), part.Experiment.Role);

    private static GroupBatch?[] BatchesOf(VolumeGroup group, NodeSample sample, NodeExperiment experiment, long start)
    {
        var batches = sample.BatchesOf(group);
        var needed = (int)Math.Ceiling(_leastShareOfNodes * sample.Nodes.Outcomes.Length);
        return batches.Sum(batch => batch?.Volumes ?? 0) >= needed ? batches : experiment.Simulate(start, needed, group).BatchesOf(group);
    }

    private static bool ArePrecise(List<FleetPart> parts, List<NodeCorrection> corrections)
    {
        var wholeS = parts[0].Nodes!.MeanS;
        var errors = parts.Zip(corrections, (part, correction) => part.Experiment.PerYear * correction.ErrorOf(Measure.MeanRebuilds));
        var isTimeVague = wholeS.Interval.High - wholeS.Value > _mostErrorOfNodes * wholeS.Value;
        return !isTimeVague && errors.Sum() <= _mostErrorOfNodes * parts.Sum(part => part.Sum(Measure.MeanRebuilds));
    }
}
