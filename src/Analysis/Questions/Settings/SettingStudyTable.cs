using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Settings;

internal static class SettingStudyTable
{
    /// <summary>The table for people. Where the first setting changes nothing, one row stands for all its values.</summary>
    internal static ReportTable Short(SettingStudy study)
    {
        var (table, runs) = (Of(study), study.Results.Chunk(study.Settings[0].Values.Count));

        // Even then the values may keep different amounts of WAL.
        ReportCell Merged(ReportRow[] rows, int column)
        {
            var (first, last) = (rows[0].Cells[column], rows[^1].Cells[column]);
            var differs = first.Text != last.Text && first.Text.Length > 0;
            return column == study.Settings.Count ? ReportCell.Of("any") : differs ? ReportCell.Of($"{first.Text} – {last.Text}") : first;
        }

        ReportRow ForAny(ReportRow[] rows) => rows[0] with { Cells = [.. rows[0].Cells.Select((_, column) => Merged(rows, column))] };
        var rows = runs.Zip(table.Rows.Chunk(study.Settings[0].Values.Count))
            .SelectMany(run => run.First.All(run.First[0].IsSameAs) ? [ForAny(run.Second)] : run.Second);
        return table with { Rows = [.. rows] };
    }

    internal static ReportTable Of(SettingStudy study)
    {
        var first = study.Settings[0];

        // The means leave out what does not recover. If that differs between values, they can fall while each scenario gets slower.
        var showsDifference = study.Results.Chunk(first.Values.Count)
            .All(run => run.All(result => result.NotRecoveredShare == run[0].NotRecoveredShare));
        var hasFailover = study.Results.Any(result => result.ShareOf(Promise.Lost) > 0 || result.LosesPrimary);
        string? IfBroken(Promise promise) => study.Results.Any(one => one.ShareOf(promise) > 0) ? Measure.For(promise)!.Heading : null;
        static Func<SettingResult, ReportCell> Breaking(Promise promise) => result => TableCells.Percent(result.ShareOf(promise));
        static Func<SettingResult, ReportCell> CellsOf(Measure measure) =>
            result => TableCells.Number(result.Sample[measure.InFiles], measure.Text(result.Sample[measure]));
        ReportCell Share(SettingResult result, double share) =>
            TableCells.Number(share, result.Values[0] == first.Values[0] ? "" : NumberText.Percent(share));
        return new TableColumns<SettingResult>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), result => TableCells.Version(result.Version) },
            study.Settings.Index().Reverse().Select(setting => (
                new ReportColumn(setting.Item.Definition.Column, setting.Item.Name),
                (Func<SettingResult, ReportCell>)(result =>
                    TableCells.Number(result.Values[setting.Index], setting.Item.Text(result.Values[setting.Index]))))),
            { "not_recovered", "not recovered", result => TableCells.Percent(result.NotRecoveredShare) },
            {
                new ReportColumn("recovery_s_mean", "recovery, mean"), result => (result.MeanRecoveryS, result.RecoveryIntervalS),
                (_, timeS) => NumberText.Duration(timeS)
            },
            {
                new ReportColumn("slower_s", showsDifference ? $"against {first.Text(first.Values[0])}" : null),
                result => (result.SlowerS, result.SlowerIntervalS),
                (result, timeS) => result.Values[0] == first.Values[0] ? "" : NumberText.DurationDifference(timeS)
            },
            { "recovery_s_p99", null, result => TableCells.Time(result.LongRecoveryS) },
            { "copied", "copied", result => TableCells.Percent(result.CopiedShare) },
            { "blocked_s_mean", "writes blocked, mean", CellsOf(Measure.Blocked) },
            { "sooner", null, result => Share(result, result.HowOften.Sooner) },
            { "later", null, result => Share(result, result.HowOften.Later) },
            {
                new ReportColumn("recovery_or_never_s_p99", "99 % take at most") { ShownAfter = "recovery_s_p99" },
                result => TableCells.TimeOrNever(result.LongOrNeverS)
            },
            {
                new ReportColumn("clearly_sooner", "clearly sooner") { ShownAfter = "slower_s" },
                result => Share(result, result.HowOftenClearly.Sooner)
            },
            {
                new ReportColumn("clearly_later", "clearly later") { ShownAfter = "slower_s" },
                result => Share(result, result.HowOftenClearly.Later)
            },
            { "losses", hasFailover ? $"{Measure.Lost.Heading} ({study.Modes})" : null, Breaking(Promise.Lost) },
            { "unavailable_s_mean", hasFailover ? "time without a primary, mean" : null, CellsOf(Measure.WithoutPrimary) },
            { Measure.Leaked.Name, IfBroken(Promise.CameBack), Breaking(Promise.CameBack) },
            { Measure.TwoPrimaries.Name, IfBroken(Promise.TwoPrimaries), Breaking(Promise.TwoPrimaries) },
            Measure.InEveryTable.Select(measure => (new ReportColumn(measure.Name, measure.Heading), CellsOf(measure))),
            { Measure.Stuck.Name, null, CellsOf(Measure.Stuck) },
        }.Of("settings", study.Config.Title, study.Results, result => result.Version.Name);
    }
}
