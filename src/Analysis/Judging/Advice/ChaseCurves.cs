using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>The same scenarios under several designs, in ranges of write rate ÷ catch-up rate. No range straddles 1.</summary>
internal sealed record ChaseCurves(Dictionary<Design, List<ExperimentResult>> ByDesign)
{
    /// <summary>A range with fewer scenarios gets no point.</summary>
    private const int _leastScenarios = 30;

    /// <summary>A range takes up to this many scenarios. In a long study, it takes one for every so many of the study's.</summary>
    private const int _usualPerRange = 300, _studiedPerScenarioOfRange = 60;

    /// <summary>The edges of the ranges.</summary>
    internal static readonly double[] Edges = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.3, 1.5, 2, 3, 5];

    /// <summary>Null unless the sweep has V1.5, and its writes can outrun the replay.</summary>
    public static ChaseCurves? Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var specs = study.Config.Specs.For(study.Version);
        var canOutrun = specs.Support(VolumeParameters.WriteRate).Max > specs.Support(VolumeParameters.CatchupRate).Min;
        if (!canOutrun || !study.Replaying.Contains(ProtocolVersion.V15))
        {
            return null;
        }

        var key = new SavedKey(Study.RangesOfRatios, study.Config, study.Config.Count) { Options = [study.Scenarios] };
        List<List<long>> Ranges() => saved.GetOrSimulate(key, () => SortIntoRanges(study, stop));
        List<ExperimentResult> CurveOf(Design design)
        {
            var ofCurve = key with { Study = Study.CurvesOfRules, Designs = [design.AsVariant()] };
            return saved.GetOrSimulate(ofCurve, () => SimulateCurve(study.Config, design, Ranges(), stop));
        }

        Design[] designs =
            [.. study.Replaying.Select(Design.Of), study.Recommended, study.Recommended.With(FourChoices.StreamOnSharedLink)];
        return new(designs.Distinct().ToDictionary(design => design, CurveOf));
    }

    /// <summary>A point in the middle of each range that has enough scenarios.</summary>
    private static List<ExperimentResult> SimulateCurve(SweepConfig config, Design design, List<List<long>> ranges, CancellationToken stop)
    {
        var trials = new VersionTrials(config, design.AsVariant(), stop);
        List<ExperimentResult> points = [];
        foreach (var (range, scenarios) in ranges.Index().Where(range => range.Item.Count >= _leastScenarios))
        {
            var tally = new TrialTally(Tuning.ExperimentOn(new(config, scenarios.Count), design));
            scenarios.ForEach(scenario => tally.Add(trials.Finish(scenario)));
            points.Add(tally.Finish().AsPoint(Math.Round((Edges[range] + Edges[range + 1]) / 2, digits: 3)));
        }

        return points;
    }

    /// <summary>A range takes only the first scenarios that fall into it, so rare ranges are as precise as common ones.</summary>
    private static List<List<long>> SortIntoRanges(LimitStudy study, CancellationToken stop)
    {
        var trials = new VersionTrials(study.Config, study.Version, stop);
        var mostPerRange = Math.Max(_usualPerRange, study.Scenarios / _studiedPerScenarioOfRange);
        List<List<long>> ranges = [.. Edges.Skip(1).Select(_ => new List<long>())];
        for (var scenario = 0; scenario < study.Config.Count; scenario++)
        {
            trials.Drawn.Draw(scenario);
            var range = RangeOf(BoundaryRatios.Of(in trials.Parameters, backlogEntries: 0).ReplayRate);
            var isOnChart = range >= 0 && range < ranges.Count;
            if ( isOnChart && ranges[range].Count < mostPerRange)
            {
                ranges[range].Add(scenario);
            }
        }

        return ranges;
    }

    /// <summary>The index of the last edge that is not above the ratio; -1 if there is none.</summary>
    private static int RangeOf(double ratio)
    {
        var position = Array.BinarySearch(Edges,  ratio);
        return position >= 0 ? position : ~position - 1;
    }
}
