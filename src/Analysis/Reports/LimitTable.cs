using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The verdict on each of V2's limits: as <c>v2-limits.csv</c>, and in short for the answer.</summary>
internal static class LimitTable
{
    internal static string Question(LimitStudy study) => $"Should {study.Version.Label} keep its limits?";

    /// <summary>A line for each limit that the sweep reaches; null if there is none.</summary>
    internal static ReportTable? Brief(SweepFindings findings)
    {
        if (findings.Limits is not { } study || study.Limits.FindAll(one => one.Advice != LimitAdvice.NotReached) is not [_, ..] reached)
        {
            return null;
        }

        var columns = new TableColumns<LimitFinding>
        {
            { Words("limit", $"{study.Version.Label}'s limits"), found => ReportCell.Of(LimitText.Name(study, found.Limit)) },
            { Words("advice", "advice"), found => ReportCell.Of(LimitText.Advice(found)) },
            { "decides", "affects", found => TableCells.Harm((found.Decided.Scenarios, study.Config.Count)) },
            { Words("effect", "in those, if lifted or raised"), found => ReportCell.Of(LimitText.BriefEffect(found)) },
        };
        return columns.Of("limits", "The answer on each limit", reached) with { IsOfPageOnly = true };
    }

    internal static string Spelled(Move move) => $"{move.Setting.Key}={Units.Format(move.Value, move.Setting.Unit)}";

    internal static ReportTable Of(LimitStudy study)
    {
        static ReportCell Number(double? value) => TableCells.Number(value ?? double.NaN, "");
        var columns = new TableColumns<LimitFinding>
        {
            { Words("limit", "limit"), found => ReportCell.Of(found.Limit.Name) },
            { "scenarios", null, _ => TableCells.Count(study.Config.Count) },
            { "decides", "scenarios that it decides", found => TableCells.Count(found.Decided.Scenarios) },
            { Words("advice", "advice"), found => new(LimitText.Advice(found), Spelling.Of(found.Advice)) },
            { "value", null, found => Number(found.Remedy?.Moves[0].Value) },
        };
        void Add(LimitMeasure measure)
        {
            columns.Add($"{measure.Name}_with", null, found => Number(found.Decided.Before(measure).Value));
            columns.Add($"{measure.Name}_without", null, found => Number(found.Decided.After(measure).Value));
        }

        // New columns are appended, so only these six may come before the others.
        List<LimitMeasure> first =
        [
            LimitMeasure.Lost, LimitMeasure.NotRecovered, LimitMeasure.WithoutWrites, LimitMeasure.Recovery, LimitMeasure.Sent,
            LimitMeasure.Wal,
        ];
        first.ForEach(Add);
        columns.Add(Words("changes", "to set"), found => ReportCell.Of(string.Join(' ', found.Remedy?.Moves.Select(Spelled) ?? [])));
        columns.Add(Words("confirmed_measure", null), found => ReportCell.Of(found.Remedy?.Measure.Name ?? ""));
        columns.Add("confirmed_scenarios", null, found => Number(found.Remedy?.Confirmed.Scenarios));
        columns.Add("confirmed_before", null, found => Number(found.Remedy?.Confirmed.Before(found.Remedy.Measure).Value));
        columns.Add("confirmed_after", null, found => Number(found.Remedy?.Confirmed.After(found.Remedy.Measure).Value));
        columns.Add(Words("verdict", "verdict"), found => ReportCell.Of(LimitText.Title(study, found).Replace('\u00a0', ' ')));
        LimitMeasure.All.Except(first).ToList().ForEach(Add);
        return columns.Of("v2-limits", "The verdict on each limit", study.Limits) with { IsFolded = true };
    }

    private static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);
}
