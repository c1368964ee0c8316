using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

internal static class PairTables
{
    /// <summary>How often each version recovers clearly sooner or later. There is no table if the counts lack that.</summary>
    internal static ReportTable[] Timing(IReadOnlyList<ComparedPair> pairs, string name)
    {
        static ReportCell Share(ComparedPair pair, long count) =>
            TableCells.Share(count, pair.Changes.Total) with { Value = TableCells.Count(count).Value };
        var columns = new TableColumns<ComparedPair>
        {
            Versions<ComparedPair>(pair => pair),
            { "scenarios", null, pair => TableCells.Count(pair.Changes.Total) },
            { "clearly_sooner", "clearly sooner", pair => Share(pair, pair.Changes.Gains) },
            { "about_the_same", "about the same", pair => Share(pair, pair.Changes.Counts[Changes.None]) },
            { "clearly_later", "clearly later", pair => Share(pair, pair.Changes.Losses) },
        };
        return pairs[0].Changes.AreOfTimes
            ? [columns.Of(name, "How often each version recovers sooner than its baseline", pairs, pair => pair.Versions)]
            : [];
    }

    /// <summary>
    /// For each question: the discordant scenarios, the difference of shares with Tango's interval, and McNemar's exact test.
    /// </summary>
    internal static ReportTable Questions(SweepFindings findings, IReadOnlyList<ComparedPair> pairs, string name, string caption) =>
        new TableColumns<QuestionLine>
        {
            Versions<QuestionLine>(line => line.Pair),
            { new ReportColumn("question", "outcome", IsNumber: false), line => new(line.Question.Name, line.Question.Column) },
            { "only_first", "baseline only", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, true, false)) },
            { "only_second", "version only", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, false, true)) },
            {
                new ReportColumn("difference", "difference"),
                line => DifferenceOf(line.Pair, line.Question, findings.Scenarios),
                (_, share) => NumberText.Difference(share)
            },
            { "p", "p-value", line => Test(line.Pair, line.Question)[0] },
            { "log10_p", null, line => Test(line.Pair, line.Question)[1] },
        }.Of(name, caption, QuestionLines(pairs, PairQuestion.All), line => line.Pair.Versions) with
        { IsFolded = true };

    private static (double Difference, Interval Interval) DifferenceOf(ComparedPair pair, PairQuestion question, long scenarios)
    {
        var line = question.LineOf(pair, scenarios);
        return (line.Difference, line.Interval);
    }

    /// <summary>The full 2×2 counts behind <see cref="Questions"/>, for "explicit" and "safe".</summary>
    internal static ReportTable Answers(IReadOnlyList<ComparedPair> pairs, string name) =>
        new TableColumns<QuestionLine>
        {
            Versions<QuestionLine>(line => line.Pair),
            { new ReportColumn("question", "outcome", IsNumber: false), line => new(line.Question.Name, line.Question.Column) },
            { "both", "both", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, true, true)) },
            { "only_first", "baseline only", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, true, false)) },
            { "only_second", "version only", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, false, true)) },
            { "neither", "neither", line => TableCells.Count(line.Question.CountOf(line.Pair.Counts, false, false)) },
        }.Of(name, "Scenarios that follow the rules, and scenarios that are safe",
            QuestionLines(pairs, PairQuestion.Verdicts), line => line.Pair.Versions) with
        { IsFolded = true };

    /// <summary>
    /// For each time: how many scenarios have it under both versions or only one, the mean difference with its interval, how many are
    /// shorter, equal and longer, and the sign test.
    /// </summary>
    internal static ReportTable Times(IReadOnlyList<ComparedPair> pairs, string name, string caption) =>
        new TableColumns<TimeLine>
        {
            Versions<TimeLine>(line => line.Pair),
            { new ReportColumn("time", "time", IsNumber: false), line => new(PairedTimes.Label(line.Time), PairedTimes.Column(line.Time)) },
            { new ReportColumn("scenarios", "measured in both", BeginsGroup: true), line => TableCells.Count(line.Differences.Count) },
            { "only_first", "baseline only", line => TableCells.Count(line.Pair.Counts.HavingOf(line.Time, true, false)) },
            { "only_second", "version only", line => TableCells.Count(line.Pair.Counts.HavingOf(line.Time, false, true)) },
            {
                new ReportColumn("difference_s", "difference, mean", BeginsGroup: true),
                line => (line.Differences.MeanS, line.Differences.MeanIntervalS()), (_, timeS) => NumberText.DurationDifference(timeS)
            },
            { new ReportColumn("shorter", "shorter", BeginsGroup: true), line => TableCells.Count(line.Differences.Below) },
            { "equal", "equal", line => TableCells.Count(line.Differences.Equal) },
            { "longer", "longer", line => TableCells.Count(line.Differences.Above) },
            { "p", "p-value", line => TableCells.Probability(line.Differences.LogSignTestPValue)[0] },
            { "log10_p", null, line => TableCells.Probability(line.Differences.LogSignTestPValue)[1] },
        }.Of(name, caption, TimeLines(pairs), line => line.Pair.Versions) with
        { IsFolded = true };

    /// <summary>The outcomes under one version, cross-tabulated with those under the other.</summary>
    internal static ReportTable Outcomes(IReadOnlyList<ComparedPair> pairs)
    {
        var columns = new TableColumns<OutcomeLine>
        {
            Versions<OutcomeLine>(line => line.Pair),
            {
                new ReportColumn("first_fate", "baseline's outcome", IsNumber: false),
                line => new(OutcomeKinds.Label(line.First), OutcomeKinds.Column(line.First))
            },
        };
        foreach (var second in OutcomeKinds.All)
        {
            var column = new ReportColumn(
                $"second_{OutcomeKinds.Column(second)}", OutcomeKinds.Label(second), BeginsGroup: second == OutcomeKinds.All[0]);
            columns.Add(column, line => TableCells.Count(line.Pair.Counts.OutcomesOf(line.First, second)));
        }

        return columns.Of("fates", "How outcomes change from the baseline to the version", OutcomeLines(pairs), line => line.Pair.Versions);
    }

    private static IEnumerable<QuestionLine> QuestionLines(IReadOnlyList<ComparedPair> pairs, IEnumerable<PairQuestion> questions) =>
        pairs.SelectMany(pair => questions.Select(question => new QuestionLine(pair, question)));

    private static IEnumerable<TimeLine> TimeLines(IReadOnlyList<ComparedPair> pairs)
    {
        foreach (var pair in pairs)
        {
            foreach (var time in PairedTimes.All)
            {
                yield return new(pair, time, pair.Counts.DifferencesOf(time));
            }
        }
    }

    private static IEnumerable<OutcomeLine> OutcomeLines(IReadOnlyList<ComparedPair> pairs)
    {
        foreach (var pair in pairs)
        {
            foreach (var first in OutcomeKinds.All)
            {
                yield return new(pair, first);
            }
        }
    }

    private static IEnumerable<(ReportColumn Column, Func<TRow, ReportCell> Of)> Versions<TRow>(Func<TRow, ComparedPair> pairOf) =>
    [
        (new("first", "baseline", IsNumber: false), row => TableCells.Version(pairOf(row).First)),
        (new("second", "version", IsNumber: false), row => TableCells.Version(pairOf(row).Second)),
    ];

    private static ReportCell[] Test(ComparedPair pair, PairQuestion question) =>
        TableCells.Probability(McNemar.LogPValue(question.CountOf(pair.Counts, true, false), question.CountOf(pair.Counts, false, true)));

    private sealed record QuestionLine(ComparedPair Pair, PairQuestion Question);

    private sealed record TimeLine(ComparedPair Pair, PairedTime Time, PairedDifferences Differences);

    private sealed record OutcomeLine(ComparedPair Pair, OutcomeKind First);
}
