using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs the same scenarios under several designs, in ranges of a ratio. No range straddles 1.</summary>
internal static class RatioCurves
{
    /// <summary>A range with fewer scenarios gets no point.</summary>
    private const int _leastScenarios = 30;

    /// <summary>A range takes up to this many scenarios. In a long study, it takes one for every so many of the study's.</summary>
    private const int _usualPerRange = 300, _studiedPerScenarioOfRange = 60;

    /// <summary>The edges of the ranges: of write rate ÷ catch-up rate, and of the WAL written during a copy ÷ WAL device.</summary>
    private static readonly double[] _loads = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.3, 1.5, 2, 3, 5];
    private static readonly double[] _fills = [0.01, 0.03, 0.1, 0.2, 0.4, 0.7, 1, 1.4, 2.5, 5, 10, 30, 100];

    /// <summary>
    /// For each design, a point in the middle of each range that has enough scenarios. A range takes only the first that fall into it, so
    /// rare ranges are as precise as common ones.
    /// </summary>
    public static List<List<StudyPoint>> Simulate(
        LimitStudy study, BoundaryKind kind, List<Design> designs, SavedTrials saved, CancellationToken stop)
    {
        List<List<StudyPoint>> SimulateAll()
        {
            var ranges = SavedRanges(study, kind, saved, stop);
            return designs.ConvertAll(design => SimulateCurve(new(study.Config, design.AsVariant(), stop), ranges, EdgesOf(kind)));
        }

        var names = string.Join("; ", designs.Select(design => $"{design.Rules} {design.SettingsKey}"));
        return saved.GetOrSimulate(
            "the charts of V2's rules", study.Config, $"{study.Config.Count} {study.Scenarios} {kind} {names}", SimulateAll);
    }

    public static double[] EdgesOf(BoundaryKind kind) => kind == BoundaryKind.ReplayRate ? _loads : _fills;

    private static List<StudyPoint> SimulateCurve(VersionTrials trials, List<List<long>> ranges, double[] edges)
    {
        List<StudyPoint> points = [];
        foreach (var (range, scenarios) in ranges.Index())
        {
            var sample = StudyPoint.NewSample(scenarios.Count).Fill(scenarios.Select(trials.Finish));
            var middle = Math.Round((edges[range] + edges[range + 1]) / 2, digits: 3);
            points.Add(StudyPoint.FromSample(sample, middle));
        }

        return points.FindAll(point => point.Scenarios >= _leastScenarios);
    }

    /// <summary>The numbers of the scenarios in each range. The charts of one ratio share them.</summary>
    private static List<List<long>> SavedRanges(LimitStudy study, BoundaryKind kind, SavedTrials saved, CancellationToken stop) =>
        saved.GetOrSimulate(
            "the scenarios for a chart", study.Config, $"{study.Config.Count} {study.Scenarios} {kind}",
            () => SortIntoRanges(study, kind, stop));

    /// <summary>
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
