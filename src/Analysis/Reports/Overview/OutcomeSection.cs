using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide of outcomes. Its bars are rows of the answer's table, and its title names the main version's worst harm.</summary>
internal static class OutcomeSection
{
    internal const string Id = "outcomes";

    /// <summary>Write stalls get a column if V2 has this share of them, or saves it. A few are beyond any design.</summary>
    private const double _strikingStalls = 0.1;

    /// <summary>Null if no replica ever falls behind.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Versions.TrueForAll(version => findings.IsCalm(version)))
        {
            return null;
        }

        var rows = RowsOf(findings);
        var main = rows.Find(row => row.Label == findings.MainVersion.Label)!;
        var ownHarm = main.Result switch
        {
            { } result when result[Measure.Lost] > 0 => Measure.Lost,
            { } result when result[Measure.WriteStall] >= _strikingStalls => Measure.WriteStall,
            _ => null,
        };
        var older = rows.Find(row => row.Label == ProtocolVersion.V15.Label)?.Result;
        var stallsSaved = older?[Measure.WriteStall] - main.Result?[Measure.WriteStall];
        var further = ownHarm ?? (stallsSaved >= _strikingStalls ? Measure.WriteStall : null);

        // Our own design comes on the last slide. It gets a bar here only if it has a harm of V2 to cure.
        var isV2Harmless = findings.MainVersion.Base == ProtocolVersion.V2 && main.Stranded == 0 && ownHarm is null;
        rows.RemoveAll(row => isV2Harmless && row.Label == findings.Choices?.Recommended.Label);
        OutcomeBar BarOf(Row row) =>
            new(row.Label, row.NoRebuild, further is null ? [row.Stranded] : [row.Stranded, row.Result![further]]);
        List<string> headings = [.. new[] { Measure.NotRecovered, further }.OfType<Measure>().Select(harm => harm.Heading)];
        var picture = new OutcomeBars(VersionMeasure.OfRebuilds(findings).Heading, headings, rows.ConvertAll(BarOf));
        var slide = new DeckSlide(Id, TitleOf(findings, main, ownHarm, rows), picture, LineOf(findings));
        return ReportSection.Of(Id, slide) with
        {
            Remarks =
            [
                findings.Deciding is { } table ? $"{DisplayText.Capital(table.Scenarios.Name)}, as in the table." : "The whole sweep.",
            ],
            Commands = [findings.Commands.Of("Print the totals and their causes", "analyze", findings.Commands.Folder)],
        };
    }

    private static List<Row> RowsOf(SweepFindings findings)
    {
        Row Counted(ProtocolVersion version) => new(
            version.Label, RowRole.AsConfigured, 1 - VersionMeasure.Of(findings, VersionMeasure.OfRebuilds(findings), version).Value,
            VersionMeasure.Of(findings, Measure.NotRecovered, version).Value, Result: null);
        if (findings.Deciding is not { } deciding)
        {
            return findings.OnSlides(findings.Versions).ConvertAll(Counted);
        }

        Row Simulated(DecidingRow row)
        {
            // A long sweep can strand a replica beyond the table's scenarios, and "none" must not hide that.
            var stranded = row.Result[Measure.NotRecovered];
            var isSwept = row.Kind == RowRole.AsConfigured && findings.Versions.Contains(row.Version);
            var label = row.Kind switch
            {
                RowRole.SharedLink => $"{row.Version.Label}, shared link",
                RowRole.Reference => $"{row.Version.Label}: no timer, V2's failover and rebuild",
                _ => row.Version.Label,
            };
            var shown = stranded == 0 && isSwept ? Counted(row.Version).Stranded : stranded;
            return new(label, row.Kind, row.Result.Shown(Measure.NoRebuild).Value, shown, row.Result);
        }

        // The slide on the chase has the shared link already.
        var versions = findings.OnSlides([.. deciding.Rows.Where(row => row.Kind == RowRole.AsConfigured).Select(row => row.Version)]);
        var sharedLink = findings.LimitEvidence?.Chase?.OnSharedLink is null ? deciding.WorseOnSharedLink : null;
        bool IsShown(DecidingRow row) =>
            row.Kind == RowRole.Reference || row == sharedLink || (row.Kind == RowRole.AsConfigured && versions.Contains(row.Version));
        return deciding.Rows.FindAll(IsShown).ConvertAll(Simulated);
    }

    private static string TitleOf(SweepFindings findings, Row main, Measure? further, List<Row> rows)
    {
        var all = $"of {findings.Noun}s";
        var noRebuild = $"{Harm.In(findings)[^1].Verb} in {NumberText.Percent(main.NoRebuild)}";
        var strands = $"never recovers in {NumberText.RarePercent(main.Stranded)}";
        if (further is not null)
        {
            var harm = $"{(further == Measure.Lost ? "loses" : "stalls")} writes in {main.Result!.TextOf(further)} {all}";
            return main.Stranded > 0 ? $"{main.Label} {harm}, and {strands}" : $"{main.Label} recovers every replica, but {harm}";
        }

        if (main.Stranded > 0)
        {
            return $"{main.Label} {strands} {all}{(main.NoRebuild > 0 ? $", and {noRebuild}" : "")}";
        }

        if (rows.Find(row => row.Role == RowRole.SharedLink) is { Stranded: > 0 } shared)
        {
            return $"{main.Label} {noRebuild} {all}; on a shared link, it never recovers in {NumberText.RarePercent(shared.Stranded)}";
        }

        var patched = rows.Find(row => row.Role == RowRole.Reference);
        return patched is { Stranded: > 0 } && Math.Abs(patched.NoRebuild - main.NoRebuild) < Margins.InPicture.LeastChange
            ? $"{main.Label} {noRebuild}, much like a patched V1.5; but it never strands a replica"
            : $"{main.Label} recovers every replica, and {noRebuild} {all}";
    }

    private static string LineOf(SweepFindings findings) => findings.NeedsOwnLink
        ? "V2's rebuild needs its own link, or it strands replicas."
        : "A replica catches up by replaying WAL. A rebuild copies the volume.";

    /// <summary><c>Result</c> is null if the report could not simulate the version.</summary>
    private sealed record Row(string Label, RowRole Role, double NoRebuild, double Stranded, ExperimentResult? Result);
}
