using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Two versions' mean recovery times in the scenarios in which both recover. A version that abandons its slow replicas looks faster in
/// its own mean than it is.
/// </summary>
internal sealed record CommonMeans(HeadlinePair HeadlinePair, double SubjectS, double RivalS)
{
    /// <summary>They are worth showing if they change the gap between the two means by more than this part of it.</summary>
    private const double _leastChange = 1.0 / 3;

    internal string Sentence => $"Where both recover, the mean time to first recovery is about {Measure.Mean.Text(RivalS)} "
        + $"under {HeadlinePair.Rival.Label}, and {Measure.Mean.Text(SubjectS)} under {HeadlinePair.Subject.Label}.";

    /// <summary>Null if they would say about the same as each version's own mean.</summary>
    internal static CommonMeans? Find(SweepFindings findings, HeadlinePair lead, ExperimentRunner runner)
    {
        ProtocolVersion[] pair = [lead.Subject, lead.Rival];
        var isAnyStranded = pair.Any(version => findings.TotalsOf(version).CountOf(OutcomeKind.NotRecovered) > 0);
        if (!isAnyStranded || !pair.All(findings.Config.CanRepeat))
        {
            return null;
        }

        var key = new SavedKey(Study.CommonMeans, findings.Config, findings.First.Count, pair);
        var factors = runner.Saved.GetOrSimulate(key, () => SimulateFactors(findings.First, lead, runner));
        var subjectS = VersionMeasure.Of(findings, Measure.Mean, lead.Subject).Value;
        var rivalS = VersionMeasure.Of(findings, Measure.Mean, lead.Rival).Value;
        var common = new CommonMeans(lead, factors[0] * subjectS, factors[1] * rivalS);

        var gapS = rivalS - subjectS;
        var changeS = common.RivalS - common.SubjectS - gapS;
        var isAnyGapClear = Differ(subjectS, rivalS) || Differ(common.SubjectS, common.RivalS);
        return isAnyGapClear && Math.Abs(changeS) > _leastChange * Math.Abs(gapS) ? common : null;
    }

    /// <summary>Adds them to the answer's table, after the versions' own means.</summary>
    internal ReportTable AddTo(ReportTable table)
    {
        Dictionary<string, double> meansS = new() { [HeadlinePair.Subject.Name] = SubjectS, [HeadlinePair.Rival.Name] = RivalS };
        ReportCell CellOf(ReportRow row) => ReportCell.Of(meansS.TryGetValue(row.Version ?? "", out var s) ? Measure.Mean.Text(s) : "");
        var column = new ReportColumn("common_mean", "· where both recover") { ShownAfter = Measure.Mean.Name };
        var rows = table.Rows.Select(row => row with { Cells = [.. row.Cells, CellOf(row)] });
        return table with { Columns = [.. table.Columns, column], Rows = [.. rows] };
    }

    private static bool Differ(double oneS, double otherS) => Margins.IsLonger(Math.Max(oneS, otherS), Math.Min(oneS, otherS));

    /// <summary>
    /// For the subject and the rival: its mean where both recover, divided by its own mean. Applied to the whole sweep's means, these
    /// factors cancel most of the sample's error. They are NaN if too few scenarios recover under both.
    /// </summary>
    private static double[] SimulateFactors(ScenarioSet scenarios, HeadlinePair lead, ExperimentRunner runner)
    {
        List<double> TimesOf(ProtocolVersion version) =>
            [.. runner.Saved.Shared.First(scenarios.Count, scenarios.Config, version, runner.Stop).Select(Measure.Mean.InTrial!)];
        var subjectS = TimesOf(lead.Subject);
        var rivalS = TimesOf(lead.Rival);
        var inBoth = Enumerable.Range(0, scenarios.Count).Where(index => double.IsFinite(subjectS[index] + rivalS[index])).ToList();
        double FactorOf(List<double> timesS) =>
            inBoth.Count < Sample.Least ? double.NaN : inBoth.Average(index => timesS[index]) / timesS.Where(double.IsFinite).Average();
        return [FactorOf(subjectS), FactorOf(rivalS)];
    }
}
