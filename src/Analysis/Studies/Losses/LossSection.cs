using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on lost writes: a bar for each version, split by whether one replica or all dropped out.</summary>
internal static class LossSection
{
    internal const string Id = "losses";

    /// <summary>Versions that lose nothing fill the slide up to this many bars. One that loses writes always gets a bar.</summary>
    private const int _usualBars = 5;

    internal static ReportSection Of(SweepFindings findings)
    {
        var all = VersionLosses.In(findings);
        var drawn = OnSlide(findings, all);
        var text = new LossText(findings, drawn);
        var slide = new DeckSlide("lost-writes", text.Title(), PictureOf(findings, drawn), text.Line()) { FigureName = Id };
        var commands = findings.Commands;
        return ReportSection.Of(Id, slide) with
        {
            Remarks = [.. text.Remarks()],
            Tables = [FileOf(all)],
            Commands = [commands.Of("Try every sequence of up to four steps", "check", commands.Lock, "--out", commands.Beside("found"))],
        };
    }

    private static List<VersionLosses> OnSlide(SweepFindings findings, List<VersionLosses> all)
    {
        var main = all.Single(one => one.Version.Equals(findings.MainVersion));
        var needed = all.FindAll(one => one == main || one.Share > 0);

        // Beside a V2 that loses nothing, a second "none" would add nothing.
        var others = all.Except(needed).Where(one => one.Share == 0 && (main.Share > 0 || !findings.IsNextStep(one.Version)))
            .OrderBy(one => one.Version != ProtocolVersion.V15)
            .ThenBy(one => !one.Version.Equals(findings.Patched));
        return [.. all.Intersect(needed.Concat(others.Take(_usualBars - needed.Count)))];
    }

    private static HarmBars PictureOf(SweepFindings findings, List<VersionLosses> drawn)
    {
        const string Harm = "loses acknowledged writes";
        var allOutShare = drawn.Find(one => one.Share > 0 && !one.IsBeyondSample)?.AllOutShare ?? double.NaN;
        if (allOutShare is not (> 0 and < 1))
        {
            return new(Harm, drawn.ConvertAll(one => new HarmBar(one.Version.Label, one.Share, TextOf(one))));
        }

        var specs = findings.Config.Specs;
        var one = specs.Support(WeatherParameters.Outages).Min == 0 ? "at most one" : "one";
        var all = LossText.AllReplicas(specs);
        HarmBar BarOf(VersionLosses losses)
        {
            var part = losses switch
            {
                { WithOneOut: > 0 } => $" ({Measure.Lost.Text(losses.WithOneOut)} with one)",
                { WithAllOut: > 0 } => $" (only with {all})",
                _ => "",
            };
            return new(losses.Version.Label, losses.Share, TextOf(losses) + part) { LightShare = double.MaxNumber(0, losses.WithAllOut) };
        }

        var parts = ($"{one} replica out", $"{all} out ({NumberText.RarePercent(allOutShare)} of cases)");
        return new(Harm, drawn.ConvertAll(BarOf)) { Parts = parts };
    }

    private static string TextOf(VersionLosses losses) =>
        TableCells.Harm((losses.Lost.Count, losses.Lost.Trials)).Text + (losses.IsBeyondSample ? " of the whole sweep" : "");

    private static ReportTable FileOf(List<VersionLosses> all)
    {
        static ReportCell Share(double share) => TableCells.Number(share, Measure.Lost.Text(share));
        var columns = new TableColumns<VersionLosses>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), one => TableCells.Version(one.Version) },
            { Measure.Lost.Key, Measure.Lost.Heading, one => Share(one.Share) },
            { "lost_with_one_out", "with at most one replica out", one => Share(one.WithOneOut) },
            { Measure.AllOut.Lost.Key, "with all out", one => Share(one.WithAllOut) },
            { Measure.AllOut.Scenarios.Key, Measure.AllOut.Scenarios.Heading, one => Share(one.AllOutShare) },
            { "scenarios", "scenarios", one => TableCells.Count(one.Lost.Trials) },
        };
        return columns.Of(Id, "Lost writes", all, one => one.Version.Name) with { IsFileOnly = true };
    }
}
