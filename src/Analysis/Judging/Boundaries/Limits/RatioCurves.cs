using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs the same scenarios under several designs, in ranges of a ratio. No range straddles 1.</summary>
internal static class RatioCurves
{
    private const int _leastScenarios = 30;

    private static readonly double[] _loads = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.3, 1.5, 2, 3, 5];
    private static readonly double[] _fills = [0.01, 0.03, 0.1, 0.2, 0.4, 0.7, 1, 1.4, 2.5, 5, 10, 30, 100];

    /// <summary>
    /// For each design, a point in the middle of each range that has enough scenarios. A range takes only the first that fall into it, so
    /// rare ranges are as precise as common ones.
    /// </summary>
    public static List<List<StudyPoint>> Of(
        LimitStudy study, BoundaryKind kind, List<Design> designs, SavedTrials saved, CancellationToken stop)
    {
        void Simulate(BinaryWriter writer)
        {
            var ranges = saved.Of(
                "the scenarios for a chart", study.Config, $"{study.Config.Count} {study.Scenarios} {kind}",
                found => found.WriteEach(Sort(study, kind, stop), range => found.WriteAll<long>([.. range])),
                reader => reader.ReadEach(_ => reader.ReadAll<long>()));
            writer.WriteEach(designs, design =>
            {
                var (trials, edges) = (new VersionTrials(study.Config, design.AsVariant(), stop), EdgesOf(kind));
                var points = ranges.Select((some, at) =>
                    StudyPoint.Of(StudyPoint.NewSample(some.Length).Fill(trials, some), Math.Round((edges[at] + edges[at + 1]) / 2, 3)));
                StudyPoint.WriteAll(writer, [.. points.Where(point => point.Scenarios >= _leastScenarios)]);
            });
        }

        var names = string.Join("; ", designs.Select(design => $"{design.Rules} {design.SettingsKey}"));
        return saved.Of(
            "the charts of V2's rules", study.Config, $"{study.Config.Count} {study.Scenarios} {kind} {names}", Simulate,
            reader => reader.ReadEach(_ => StudyPoint.ReadAll(reader)));
    }

    public static double[] EdgesOf(BoundaryKind kind) => kind == BoundaryKind.ReplayRate ? _loads : _fills;

    /// <summary>
    /// The WAL device's chart takes only scenarios that need a copy, and whose replay is at least twice as fast as writes.
    /// </summary>
    private static List<List<long>> Sort(LimitStudy study, BoundaryKind kind, CancellationToken stop)
    {
        var (trials, edges, most) =
            (new VersionTrials(study.Config, study.Version, stop), EdgesOf(kind), Math.Max(300, study.Scenarios / 60));
        List<List<long>> ranges = [.. edges.Skip(1).Select(_ => new List<long>())];
        for (var scenario = 0; scenario < study.Config.Count; scenario++)
        {
            trials.Drawn.Draw(scenario);
            var ratios =
                BoundaryRatios.Of(in trials.Parameters, kind == BoundaryKind.WalDevice ? trials.RunDrawn().Result.BacklogEntries : 0);
            var range = Array.BinarySearch(edges, ratios[kind]) is var at and < 0 ? ~at - 1 : Array.IndexOf(edges, ratios[kind]);
            var belongs = kind == BoundaryKind.ReplayRate || ratios is { Retention: > 1, ReplayRate: < BoundaryRatios.WellInside };
            if (belongs && range >= 0 && range < ranges.Count && ranges[range].Count < most)
            {
                ranges[range].Add(scenario);
            }
        }

        return ranges;
    }
}
