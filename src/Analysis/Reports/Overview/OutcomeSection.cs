using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Deciding;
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
        var ownHarm = main switch
        {
            _ when main.ShareOf(Measure.Lost) > 0 => Measure.Lost,
            _ when main.ShareOf(Measure.WriteStall) >= _strikingStalls => Measure.WriteStall,
            _ => null,
        };
        var older = rows.Find(row => row.Label == ProtocolVersion.V15.Label);
        var stallsSaved = older?.ShareOf(Measure.WriteStall) - main.ShareOf(Measure.WriteStall);
        var further = ownHarm ?? (stallsSaved >= _strikingStalls ? Measure.WriteStall : null);

        // Our own design comes on the last slide. It gets a bar here only if it has a harm of V2 to cure.
        var isV2Harmless = findings.MainVersion.Base == ProtocolVersion.V2 && main.Stranded == 0 && ownHarm is null;
        rows.RemoveAll(row => isV2Harmless && row.Label == findings.Choices?.Recommended.Label);
        OutcomeBar BarOf(Row row) =>
            new(row.Label, row.NoRebuild, further is null ? [row.Stranded] : [row.Stranded, row.ShareOf(further)]);
        List<string> headings = [.. new[] { Measure.NotRecovered, further }.OfType<Measure>().Select(harm => harm.Heading)];
        var picture = new OutcomeBars(VersionMeasure.OfRebuilds(findings).Heading, headings, rows.ConvertAll(BarOf));
        var slide = new DeckSlide(Id, TitleOf(findings, main, ownHarm, rows), picture, LineOf(findings));
        return ReportSection.Of(Id, slide) with
        {
            Remarks =
            [
                findings.Deciding is { } table ? $"{DisplayText.Capital(table.Scenarios.Name)}, as in the table." : "The whole sweep.",
                .. findings.BeyondSample,
            ],
            Commands = [findings.Commands.Of("Print the totals and their causes", "analyze", findings.Commands.Folder)],
        };
    }

    private static List<Row> RowsOf(SweepFindings findings)
    {
        // Counts may lack the other harms, so the slide leaves them out.
        double CountedShare(ProtocolVersion version, Measure measure) => measure switch
        {
            _ when measure == Measure.NoRebuild => VersionMeasure.Of(findings, VersionMeasure.OfRebuilds(findings), version).Value,
            _ when measure == Measure.NotRecovered => VersionMeasure.Of(findings, measure, version).Value,
            _ => double.NaN,
        };
        Row Counted(ProtocolVersion version) => new(version.Label, RowRole.AsConfigured, measure => CountedShare(version, measure));
        if (findings.Deciding is not { } deciding)
        {
            return findings.OnSlides(findings.Versions).ConvertAll(Counted);
        }

        Row Simulated(DecidingRow row)
        {
            var label = row.Kind switch
            {
                RowRole.SharedLink => $"{row.Version.Label}, shared link",
                RowRole.Reference => $"{row.Version.Label}: no timer, V2's failover and rebuild",
                _ => row.Version.Label,
            };
            return new(label, row.Kind, measure => deciding.ValueOf(row, measure));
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
            var harm = $"{(further == Measure.Lost ? "loses" : "stalls")} writes in {further.Text(main.ShareOf(further))} {all}";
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

    private sealed record Row(string Label, RowRole Role, Func<Measure, double> ShareOf)
    {
        public double NoRebuild => 1 - ShareOf(Measure.NoRebuild);

        public double Stranded => ShareOf(Measure.NotRecovered);
    }
}
