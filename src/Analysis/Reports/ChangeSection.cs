using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>What to change in V2, and its price. The page and the last slide both show it. Every change has been simulated.</summary>
internal static class ChangeSection
{
    internal const string Id = "build";

    private static readonly string[][] _amendments =
    [
        ["keeps a fixed retention of WAL", "still limits the WAL, but reserves it as soon as a replica drops out"],
        [
            "gives up a slow replay and overwrites the replica, so one lost disk can lose writes",
            "keeps replaying, and slows writes if it must",
        ],
        ["refuses a copy whose WAL does not fit", "still refuses it, unless slower writes make it fit"],
        ["can be left without a primary if a disk dies", "lets a new primary wait for replicas to join before it takes writes"],
    ];

    private static readonly string[] _fifthAmendment = ["gives a replica up after too many failed copies", "keeps trying"];

    /// <summary>With today's five rules, or with the four that a folder of Release 7 keeps.</summary>
    internal static bool IsAmended(ProtocolVersion version) => version.Equals(Variant.V2Amended)
        && (HasAllAmendments(version) || Design.Of(version) == Design.Of(Variant.V2Amended.AsInRelease7()));

    internal static bool HasAllAmendments(ProtocolVersion version) => Design.Of(version) == Design.Of(Variant.V2Amended);

    /// <summary>Its first paragraph is its claim. Null if the sweep lacks V2 amended, and no other value of a setting helps.</summary>
    internal static ReportSection? Of(SweepFindings findings, SweepAnswer answer)
    {
        if (findings.Limits is not { } study)
        {
            return null;
        }

        var section = new ReportSection(Id, $"What should change in {study.Version.Label}, and at what price?");
        if (study.Version == ProtocolVersion.V2 && findings.Versions.Find(IsAmended) is { } amended
            && answer.Versions is { } verdict && verdict.Verdict.Alternatives.Count == findings.Versions.Count)
        {
            var (gains, prices) = verdict.Between(amended, study.Version);
            var catchUp = VersionMeasure.Compare(findings, Measure.CaughtUp, amended, study.Version);
            var plainest = catchUp is { IsGain: true, Weight: > Weight.None } ? catchUp : gains.FirstOrDefault();
            var gain = plainest is null ? "recovers no better than V2 here" : $"{plainest.Measure.Less} than V2";
            var blocked = VersionMeasure.HasFailovers(findings) ? Measure.WithoutWrites : Measure.Blocked;
            string Effects(IEnumerable<Measure> measures) => string.Join("; ", measures.Except([Measure.Later]).Select(measure =>
                $"{measure.Heading.Replace(", mean", "", StringComparison.Ordinal)} "
                + $"{VersionMeasure.Cell(findings, measure, study.Version).Text} → "
                + VersionMeasure.Cell(findings, measure, amended).Text));
            return section with
            {
                Paragraphs = [$"{amended.Label} {gain}."],
                Tables = [Table(["V2", amended.Label], HasAllAmendments(amended) ? [.. _amendments, _fifthAmendment] : _amendments)],
                Remarks =
                [
                    $"The effect: {Effects([Measure.NotRecovered, Measure.CaughtUp, .. gains.Take(1).Select(one => one.Measure)])}.",
                    $"The price: {Effects([Measure.WalKept, blocked, .. prices.Select(one => one.Measure)])}.",
                ],
            };
        }

        var rows = study.Limits.Where(one => one.Curve?.Move is not null).Select(one => new[] { ValueRow.Instruction(one), LimitText.Reason(one) });
        return study.Moves.Count == 0 ? null : section with
        {
            Paragraphs = [$"{study.Version.Label} does better with other settings."],
            Tables = [Table(["Change", "Why"], rows)],
            Remarks = [.. LimitText.Summary(study)],
            Commands =
            [
                new("Run the sweep with these changes", $"walsweep run {findings.UsualFolder}/config.lock.json"
                    + string.Concat(study.Moves.Select(move => $" --set {move.Setting.SectionKey}.{move}"))),
            ],
        };
    }

    private static ReportTable Table(string[] headings, IEnumerable<string[]> rows) => new(
        "changes", "The changes", [.. headings.Select(heading => new ReportColumn(heading, heading, IsNumber: false))],
        [.. rows.Select(row => new ReportRow([.. row.Select(ReportCell.Of)]))])
    { IsOfPageOnly = true };
}
