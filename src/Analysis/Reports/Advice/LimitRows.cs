using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>Chooses the charts of V2's limits that a sweep gets. One that shows nothing is left out.</summary>
internal static class LimitRows
{
    internal static BoundaryRow? Examples(SweepFindings findings) => findings is { LimitStudy: { } study, LimitEvidence: { } evidence }
        ? Telling(ExampleRow.Of(evidence.Examples, study.Version, study.Config.Specs))
        : null;

    /// <summary>How much WAL to keep, what happens when writes outrun the replay, and where a copy becomes faster.</summary>
    internal static List<BoundaryRow> Of(SweepFindings findings)
    {
        if (findings is not { LimitStudy: { } study, LimitEvidence: { } evidence })
        {
            return [];
        }

        BoundaryRow?[] rows =
        [
            Telling(Retention(study)),
            evidence.Chase is { } chase ? ChaseRow.Of(chase) : null,
            Telling(BreakEven(study, evidence)) ?? Telling(Choice(study, evidence)),
        ];
        return [.. rows.OfType<BoundaryRow>()];
    }

    internal static ReportFigure FigureOf(BoundaryRow row) =>
        ReportFigure.Of(shape => new BoundaryFigure(row, shape)) with { Caption = row.Text };

    internal static ChartsContent SlideOf(SweepFindings findings, BoundaryRow row, string? note) =>
        new(row, $"{findings.Config.Name} · {row.Origin.TrimEnd('.')}. {note}");

    private static BoundaryRow? Telling(BoundaryRow? row) => row is { IsBlank: false } ? row : null;

    /// <summary>Null if less retention would do as well, and the advice leaves it alone.</summary>
    private static BoundaryRow? Retention(LimitStudy study)
    {
        var matters = study.Retention?.TooLow is not null || study.ChangesOf(V2Limit.Retention).Count > 0;
        return matters && study.Retention is { } curve ? ValueRow.Of(study, curve) : null;
    }

    private static BoundaryRow? BreakEven(LimitStudy study, LimitEvidence evidence) => new BreakEvenRow(evidence.BreakEven)
    {
        FillsDeviceFirst = BreakEvenStudy.FillsDeviceFirst(study),
        Limits = BreakEvenStudy.LimitsOf(study),
    }.Build();

    private static BoundaryRow? Choice(LimitStudy study, LimitEvidence evidence)
    {
        var row = evidence.Forced is null ? null : ChoiceRow.Of(evidence.Forced, study.Version, study.Config.Protocols);
        return row is null ? null : row with { Origin = DisplayText.Capital(LimitEvidence.ForcedIn(study).Name) };
    }
}
