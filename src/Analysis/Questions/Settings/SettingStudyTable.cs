using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Settings;

/// <summary>The estimates of a study, for the terminal, a file and a picture.</summary>
internal static class SettingStudyTable
{
    private const string _name = "settings", _tail = "recovery_or_never_s_p99", _difference = "slower_s";

    private static readonly string[] _drawn = [Measure.NotRecovered.Name, Measure.Mean.Name, _tail, Measure.Blocked.Name];

    internal static ReportTable Of(SettingStudy study) => Estimates(study).ToReport(_name, study.Config.Title);

    /// <summary>The table for people. Where the first setting changes nothing, one row stands for all its values.</summary>
    internal static ReportTable Short(SettingStudy study) => Estimates(study)
        .Folded(study.Settings[0].Values.Count, (first, other) => study.Results[first].IsSameAs(study.Results[other]))
        .ToReport(_name, study.Config.Title);

    /// <summary>A map of replay or copy if the study fits one, and otherwise bars.</summary>
    internal static IFigure Picture(SettingStudy study, FigureShape shape)
    {
        if (SettingStudyMap.Fits(study))
        {
            return new SettingStudyMap(study, shape);
        }

        var table = Estimates(study).Showing((column, cells) => _drawn.Contains(column.Name) && cells.Exists(cell => cell.Value > 0));
        var frame = FigureFrame.OnPage(study.Config.Name.Replace('_', '-'), shape);
        var note = table.Shows(Measure.NotRecovered.Name) ? "The mean recovery time leaves out the replicas that never recover." : "";
        return new EstimateFigure(table.Folded(study.Settings[0].Values.Count), frame, study.Config.Title, study.Origin, note);
    }

    private static EstimateTable Estimates(SettingStudy study)
    {
        var columns = new EstimateColumns<SettingResult> { { "protocol", "version", ColumnRole.Key, one => EstimateCell.Of(one.Version) } };
        foreach (var (index, setting) in study.Settings.Index().Reverse())
        {
            var key = new EstimateColumn(setting.Definition.Column, setting.Name, ColumnRole.Key) { IsNumber = true };
            columns.Add(key, result => EstimateCell.Of(result.Values[index], setting.Text));
        }

        columns.Add(OfRecovery(study));
        var hasFailover = study.Results.Any(result => result.ShareOf(Promise.Lost) > 0 || result.LosesPrimary);
        columns.Add(Measure.Lost.Name, hasFailover ? $"{Measure.Lost.Heading} ({study.Modes})" : null, SharesOf(Measure.Lost));
        columns.Add(Measure.WithoutPrimary.Name, hasFailover ? Measure.WithoutPrimary.Heading : null, CellsOf(Measure.WithoutPrimary));
        foreach (var harm in new[] { Measure.Leaked, Measure.TwoPrimaries })
        {
            columns.Add(harm.Name, study.Results.Any(result => result.Sample[harm] > 0) ? harm.Heading : null, SharesOf(harm));
        }

        foreach (var measure in Measure.InEveryTable)
        {
            columns.Add(measure.Name, measure.Heading, CellsOf(measure));
        }

        columns.Add(Measure.Stuck.Name, null, CellsOf(Measure.Stuck));
        return columns.Of(study.Results, result => result.Version);
    }

    private static EstimateColumns<SettingResult> OfRecovery(SettingStudy study)
    {
        var first = study.Settings[0];

        // The means leave out what does not recover. If that differs between values, they can fall while each scenario gets slower.
        var showsDifference = study.Results.Chunk(first.Values.Count)
            .All(run => run.All(result => result.NotRecoveredShare == run[0].NotRecoveredShare));
        EstimateCell UnlessBaseline(SettingResult result, EstimateCell cell) =>
            result.Values[0] == first.Values[0] ? cell with { Text = "", Detail = null } : cell;
        EstimateCell Share(SettingResult result, double share) => UnlessBaseline(result, EstimateCell.Percent(share));
        return new()
        {
            { Measure.NotRecovered.Name, Measure.NotRecovered.Heading, SharesOf(Measure.NotRecovered) },
            {
                new(Measure.Mean.Name, "recovery, mean") { Interval = IntervalColumns.Next },
                one => EstimateCell.Of(one.Sample.Estimate(Measure.Mean), NumberText.Duration)
            },
            {
                new(_difference, showsDifference ? $"against {first.Text(first.Values[0])}" : null) { Interval = IntervalColumns.Next },
                one => UnlessBaseline(one, EstimateCell.Of(new Measured(one.SlowerS, one.SlowerIntervalS), NumberText.DurationDifference))
            },
            { Measure.Tail.Name, null, one => EstimateCell.Of(one.LongRecoveryS, NumberText.Duration) },
            { "copied", "copied", one => EstimateCell.Percent(one.CopiedShare) },
            { Measure.Blocked.Name, Measure.Blocked.Heading, CellsOf(Measure.Blocked) },
            { "sooner", null, one => Share(one, one.HowOften.Sooner) },
            { "later", null, one => Share(one, one.HowOften.Later) },
            {
                new(_tail, "99 % take at most") { ShownAfter = Measure.Tail.Name },
                one => EstimateCell.Of(one.LongOrNeverS, NumberText.DurationOrNever)
            },
            { new("clearly_sooner", "clearly sooner") { ShownAfter = _difference }, one => Share(one, one.HowOftenClearly.Sooner) },
            { new("clearly_later", "clearly later") { ShownAfter = _difference }, one => Share(one, one.HowOftenClearly.Later) },
        };
    }

    private static Func<SettingResult, EstimateCell> SharesOf(Measure share) => result => EstimateCell.Percent(result.Sample[share]);

    /// <summary>A file has the released form of the measure, which includes the trials that never settle.</summary>
    private static Func<SettingResult, EstimateCell> CellsOf(Measure measure) => result =>
        EstimateCell.Of(result.Sample[measure], measure.Text) with { InFile = TableCells.Number(result.Sample[measure.InFiles], "").Value };
}
