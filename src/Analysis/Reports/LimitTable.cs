using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The verdict on each of V2's limits: as <c>v2-limits.csv</c>, and in short for the terminal.</summary>
internal static class LimitTable
{
    internal static string Question(LimitStudy study) => $"Should {study.Version.Label} keep its limits?";

    /// <summary>Null if there is nothing to say.</summary>
    internal static StoryPart? PartOf(SweepFindings findings, Opening opening)
    {
        if (findings.Limits is not { } study)
        {
            return null;
        }

        List<string> lines = [];
        foreach (var found in study.Limits.Where(one => one.Advice != LimitAdvice.NotReached))
        {
            var remedy = found.Remedy is null ? "" : $" {LimitText.Of(found.Remedy)}";
            var advice = found.Remedy is null ? LimitText.Advice(found) : Spelling.Of(found.Advice);
            lines.Add($"{found.Limit.Name}: {advice}. {LimitText.Title(study, found)}.{remedy}");
        }

        var rare = study.Limits.FindAll(found => found is { Advice: LimitAdvice.NotReached, Decided.Scenarios: > 0 });
        lines.AddRange(rare.Select(found => $"{found.Limit.Name}: met too rarely to judge."));
        var isTold = study.Limits.Exists(found => found.Remedy?.IsSameAs(study.Cure) == true);
        lines.AddRange(isTold ? [] : LimitText.Cure(study).Except(opening.Cautions));
        return lines.Count == 0 ? null : new(Question(study), lines, null, []);
    }

    /// <summary>The cure belongs beside the answer if it saves one replica in twenty.</summary>
    internal static IEnumerable<string> UrgentCure(SweepFindings findings) =>
        findings.Limits is { Cure: { } cure } study && 20 * cure.Confirmed.Gain(cure.Measure) >= cure.Confirmed.Scenarios
            ? LimitText.Cure(study)
            : [];

    internal static ReportTable Of(LimitStudy study)
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);
        static ReportCell Number(double? value) => TableCells.Number(value ?? double.NaN, "");
        static string Spelled(Move move) => $"{move.Setting.Key}={Units.Format(move.Value, move.Setting.Unit)}";
        var columns = new TableColumns<LimitFinding>
        {
            { Words("limit", "limit"), found => ReportCell.Of(found.Limit.Name) },
            { "scenarios", null, _ => TableCells.Count(study.Config.Count) },
            { "decides", "scenarios that it decides", found => TableCells.Count(found.Decided.Scenarios) },
            { Words("advice", "advice"), found => new(LimitText.Advice(found), Spelling.Of(found.Advice)) },
            { "value", null, found => Number(found.Remedy?.Moves[0].Value) },
        };
        foreach (var measure in LimitMeasure.All)
        {
            columns.Add($"{measure.Name}_with", null, found => Number(found.Decided.Before(measure).Value));
            columns.Add($"{measure.Name}_without", null, found => Number(found.Decided.After(measure).Value));
        }

        columns.Add(Words("changes", null), found => ReportCell.Of(string.Join(' ', found.Remedy?.Moves.Select(Spelled) ?? [])));
        columns.Add(Words("confirmed_measure", null), found => ReportCell.Of(found.Remedy?.Measure.Name ?? ""));
        columns.Add("confirmed_scenarios", null, found => Number(found.Remedy?.Confirmed.Scenarios));
        columns.Add("confirmed_before", null, found => Number(found.Remedy?.Confirmed.Before(found.Remedy.Measure).Value));
        columns.Add("confirmed_after", null, found => Number(found.Remedy?.Confirmed.After(found.Remedy.Measure).Value));
        columns.Add(Words("verdict", "verdict"), found => ReportCell.Of(LimitText.Title(study, found).Replace('\u00a0', ' ')));
        return columns.Of("v2-limits", "The verdict on each limit", study.Limits);
    }
}
