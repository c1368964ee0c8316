using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Reports;

internal static class PairFigures
{
    internal static ReportFigure[] Questions(SweepFindings findings, IReadOnlyList<ComparedPair> pairs, string name, string title) =>
        Of(new ForestFigureContent(
            name, title, MapFigures.Subtitle(findings), pairs[0].Second,
            [
                .. PairQuestion.All.Select(question => new ForestMeasure(
                    question.Name, question.Better, [.. pairs.Select(pair => question.LineOf(pair, findings.Scenarios))])),
            ],
            AreShares: true));

    internal static ReportFigure[] Times(SweepFindings findings, IReadOnlyList<ComparedPair> pairs, string name, string title)
    {
        static ForestLine LineOf(ComparedPair pair, PairedDifferences differences) =>
            new(pair.First, differences.Count, differences.Count - differences.Equal, differences.MeanS, differences.MeanIntervalS());
        return Of(new ForestFigureContent(
            name, title, MapFigures.Subtitle(findings), pairs[0].Second,
            [
                .. PairedTimes.All.Select(time => new ForestMeasure(
                    PairedTimes.Label(time), -1, [.. pairs.Select(pair => LineOf(pair, pair.Counts.DifferencesOf(time)))])),
            ],
            AreShares: false)
        { Remarks = [.. pairs.Select(pair => TimeDifference.Describe(pair, findings.Scenarios)).OfType<string>()] });
    }

    /// <summary>The maps of what changes, one for each pair.</summary>
    internal static ReportFigure Maps(SweepFindings findings, IReadOnlyList<ComparedPair> pairs, MapCounts map, string name)
    {
        var content = ContentOf(findings, pairs, map, name);
        return ReportFigure.Of(shape => new DifferenceFigure(content, shape));
    }

    /// <summary>Whether any cell under any pair would have a colour.</summary>
    internal static bool HasColour(SweepFindings findings, IReadOnlyList<ComparedPair> pairs, MapCounts map)
    {
        var content = ContentOf(findings, pairs, map, "");
        return pairs.Any(pair => PlotArea.CellsOf(map.Kinds.X, map.Kinds.Y)
            .Any(cell => content.ChangesAt(pair.Index, cell.X, cell.Y).Shown.Kind != Changes.None));
    }

    /// <summary>Whether the outcomes of any pair differ significantly in any cell, however little.</summary>
    internal static bool HasSignificantChange(IReadOnlyList<ComparedPair> pairs, MapCounts map)
    {
        bool DiffersIn(ComparedPair pair, int x, int y)
        {
            var changes = new ChangeCounts((first, second) => map.PairAt(pair.Index, x, y, first, second));
            return McNemar.PValue(changes.Better, changes.Worse) < ChangeCounts.Significance;
        }

        return pairs.Any(pair => PlotArea.CellsOf(map.Kinds.X, map.Kinds.Y).Any(cell => DiffersIn(pair, cell.X, cell.Y)));
    }

    /// <summary>The page has no figure of a pair with a hidden version.</summary>
    internal static bool IsShown(SweepFindings findings, ComparedPair pair) =>
        findings.Config.Shown.Contains(pair.First) && findings.Config.Shown.Contains(pair.Second);

    private static DifferenceFigureContent ContentOf(SweepFindings findings, IEnumerable<ComparedPair> pairs, MapCounts map, string name) =>
        new(name, "", MapFigures.Subtitle(findings), map,
            [
                .. pairs.Select(pair => new DifferencePair(pair.First, pair.Second, new ChangeCounts(pair.Counts.OutcomesOf), pair.Index)
                {
                    OfTimes = pair.Changes.AreOfTimes ? pair.Changes : null,
                }),
            ])
        { Timings = findings.Counts.Find<TimingCounts>() };

    private static ReportFigure[] Of(ForestFigureContent content) =>
        content.HasDifferences ? [ReportFigure.Of(shape => new ForestFigure(content, shape))] : [];
}
