namespace WalSweep.Tests.Analysis.Pages;

/// <summary>A page that also draws the figures to which the report only links, as another program can. Its maps have hover texts.</summary>
internal static class EveryMapPage
{
    internal const string FileName = "every-map.html";

    /// <summary>Runs a sweep, and writes its report with this page beside it.</summary>
    internal static void Run(string config, string root, params string[] options)
    {
        TestCli.Expect(ExitCode.Done, ["run", config, "--no-report", "--out", root, .. options]);
        var layout = new ResultsLayout(root);
        var sweep = SweepFolder.ReadLocked(layout)!;
        var counted = new ReceiptCounts(sweep, layout);
        var identity = SweepIdentity.Of(sweep, SweepTally.FormatOf(sweep));
        FolderAudit.Of(layout, new PartPlan(sweep.Count, sweep.RowsEvery), identity, sweep.Protocols.Count, counted.Add);
        var page = new SweepReport(sweep, counted.Scenarios, counted.Counts).Page();
        ReportFiles.Write(layout.ReportFolder, page);

        // The further overviews repeat the hover texts of the detailed maps.
        var figures = page.Sections.SelectMany(section => section.Figures)
            .Where(one => one.Wide is not (RegionMapFigure or BoundaryFigure) || one.IsLead);
        var all = new ReportSection("all", "All") { Figures = [.. figures.Select(figure => new ReportFigure(figure.Wide))] };
        File.WriteAllText(Path.Combine(layout.ReportFolder, FileName), PageWriter.Write(page with { Sections = [all] }));
    }
}
