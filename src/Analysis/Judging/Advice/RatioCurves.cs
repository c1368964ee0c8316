using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>The same scenarios under several designs, in ranges of a ratio. No range straddles 1.</summary>
/// <param name="Limits">The study whose scenarios they have.</param>
/// <param name="OfRules">For each rule that the sweep reaches.</param>
/// <param name="OfChase">By design, over write rate ÷ catch-up rate. Empty unless the sweep has V1.5 and can outrun its replay.</param>
internal sealed record RatioCurves(LimitStudy Limits, List<RuleCurves> OfRules, Dictionary<Design, List<ExperimentResult>> OfChase)
{
    /// <summary>A range with fewer scenarios gets no point.</summary>
    private const int _leastScenarios = 30;

    /// <summary>A range takes up to this many scenarios. In a long study, it takes one for every so many of the study's.</summary>
    private const int _usualPerRange = 300, _studiedPerScenarioOfRange = 60;

    /// <summary>The edges of the ranges: of write rate ÷ catch-up rate, and of the WAL written during a copy ÷ WAL device.</summary>
    private static readonly double[] _loads = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.3, 1.5, 2, 3, 5];
    private static readonly double[] _fills = [0.01, 0.03, 0.1, 0.2, 0.4, 0.7, 1, 1.4, 2.5, 5, 10, 30, 100];

    public static RatioCurves Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        List<ExperimentResult> CurveOf(Design design, BoundaryKind kind)
        {
            var key = new SavedKey(Study.RangesOfRatios, study.Config, study.Config.Count) { Options = [study.Scenarios, kind] };
            List<List<long>> Ranges() => saved.GetOrSimulate(key, () => SortIntoRanges(study, kind, stop));
            var ofCurve = key with { Study = Study.CurvesOfRules, Designs = [design.AsVariant()] };
            return saved.GetOrSimulate(ofCurve, () => SimulateCurve(study.Config, design, Ranges(), EdgesOf(kind), stop));
        }

        RuleCurves CurvesOf(LimitFinding rule)
        {
            var kind = rule.Limit == V2Limit.Grant ? BoundaryKind.WalDevice : BoundaryKind.ReplayRate;
            var design = Design.Of(study.Version).With(rule.Limit.Setup);
            return new(rule, kind, CurveOf(design, kind), CurveOf(design.With(rule.Limit.Lift), kind), CurveOf(study.Recommended, kind));
        }

        var specs = study.Config.Specs.For(study.Version);
        var canOutrun = specs.Support(VolumeParameters.WriteRate).Max > specs.Support(VolumeParameters.CatchupRate).Min;
        var rules = study.Findings.FindAll(found => found.Limit.Setting is null && found.Advice != LimitAdvice.NotReached);
        rules.RemoveAll(found => found.Limit == V2Limit.FullDevice && !canOutrun);
        Design[] chasing = canOutrun && study.Replaying.Contains(ProtocolVersion.V15)
            ? [.. study.Replaying.Select(Design.Of), study.Recommended, study.Recommended.With(FourChoices.StreamOnSharedLink)]
            : [];
        var ofChase = chasing.Distinct().ToDictionary(design => design, design => CurveOf(design, BoundaryKind.ReplayRate));
        return new(study, rules.ConvertAll(CurvesOf), ofChase);
    }

    public static double[] EdgesOf(BoundaryKind kind) => kind == BoundaryKind.ReplayRate ? _loads : _fills;

    /// <summary>A point in the middle of each range that has enough scenarios.</summary>
    private static List<ExperimentResult> SimulateCurve(
        SweepConfig config, Design design, List<List<long>> ranges, double[] edges, CancellationToken stop)
    {
        var trials = new VersionTrials(config, design.AsVariant(), stop);
        List<ExperimentResult> points = [];
        foreach (var (range, scenarios) in ranges.Index().Where(range => range.Item.Count >= _leastScenarios))
        {
            var tally = new TrialTally(Tuning.ExperimentOn(new(config, scenarios.Count), design));
            scenarios.ForEach(scenario => tally.Add(trials.Finish(scenario)));
            points.Add(tally.Finish().AsPoint(Math.Round((edges[range] + edges[range + 1]) / 2, digits: 3)));
        }

        return points;
    }

    /// <summary>
    /// A range takes only the first scenarios that fall into it, so rare ranges are as precise as common ones.
    /// The WAL device's chart takes only scenarios that need a copy, and whose replay is at least twice as fast as writes.
    /// </summary>
    private static List<List<long>> SortIntoRanges(LimitStudy study, BoundaryKind kind, CancellationToken stop)
    {
        var trials = new VersionTrials(study.Config, study.Version, stop);
        var edges = EdgesOf(kind);
        var mostPerRange = Math.Max(_usualPerRange, study.Scenarios / _studiedPerScenarioOfRange);
        List<List<long>> ranges = [.. edges.Skip(1).Select(_ => new List<long>())];
        for (var scenario = 0; scenario < study.Config.Count; scenario++)
        {
            trials.Drawn.Draw(scenario);
            var backlogEntries = 0.0;
            if (kind == BoundaryKind.WalDevice)
            {
                backlogEntries = trials.RunDrawn().Result.BacklogEntries;
            }

            var ratios = BoundaryRatios.Of(in trials.Parameters, backlogEntries);
            var belongs = kind == BoundaryKind.ReplayRate || ratios is { Retention: > 1, ReplayRate: < BoundaryRatios.WellInside };
            var range = RangeOf(ratios[kind], edges);
            var isOnChart = range >= 0 && range < ranges.Count;
            if (belongs && isOnChart && ranges[range].Count < mostPerRange)
            {
                ranges[range].Add(scenario);
            }
        }

        return ranges;
    }

    /// <summary>The index of the last edge that is not above the ratio; -1 if there is none.</summary>
    private static int RangeOf(double ratio, double[] edges)
    {
        var position = Array.BinarySearch(edges, ratio);
        return position >= 0 ? position : ~position - 1;
    }
}

/// <summary>V2 with a rule and without it, and V2 recommended.</summary>
internal sealed record RuleCurves(
    LimitFinding Rule, BoundaryKind Kind, List<ExperimentResult> With, List<ExperimentResult> Without, List<ExperimentResult> Recommended);
