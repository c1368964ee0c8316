using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's main figures, drawn for a projector: as PNG files, and as one PDF for a review.</summary>
internal static class ReportSlides
{
    internal const string ReviewFile = "review.pdf";

    private const string _loss = "slide-lost-writes.png", _cluster = "slide-cluster-map.png", _regions = "slide-regions.png";
    private const string _knobs = "slide-knobs.png", _steps = "slide-steps.png";

    /// <summary>These are tables, which only the PDF has.</summary>
    private const string _answer = "answer", _changes = "changes", _rare = "rare";

    private static readonly (string Name, Func<SweepReport, Slide?> Of)[] _all =
    [
        (_answer, StorySlides.Answer), (_steps, StorySlides.Steps), (_loss, StorySlides.Loss),
        (_cluster, report => MapSlide.OfCluster(report.Findings())),
        (_regions, report => MapSlide.OfSweep(report.Findings())),
        ("slide-recovery.png", report => RecoverySlide.Of(report.Findings())),
        (_knobs, report => SettingSlide.Of(report.Findings())), ("slide-retention.png", report => MapSlide.ByRetention(report.Findings())),
        (_changes, StorySlides.Changes), (_rare, StorySlides.Rare),
    ];

    /// <summary>The slides that this sweep has, each with a name.</summary>
    internal static List<(string Name, Slide Slide)> Of(SweepReport report) =>
    [
        .. InParallel.Map(_all, one => (one.Name, Slide: one.Of(report)))
            .Where(one => one.Slide is not null).Select(one => (one.Name, one.Slide!)),
        .. BoundarySlide.All(report.Findings()), .. BoundarySlide.WithoutCharts(report.Findings()),
    ];

    /// <summary>The files, each with its name.</summary>
    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report)
    {
        var slides = Of(report);
        var review = InReview(report, slides);
        List<(string Name, Func<byte[]> Draw)> files =
        [
            .. review.Count == 0 ? [] : new[] { (ReviewFile, (Func<byte[]>)(() => Slide.ToPdf(report.Findings().Config.Title, review))) },
            .. slides.Where(one => Path.HasExtension(one.Name)).Select(one => (one.Name, (Func<byte[]>)one.Slide.ToPng)),
        ];
        return InParallel.Map(files, file => (file.Name, file.Draw()));
    }

    /// <summary>At most eleven slides, in the order of the story. What the sweep does not reach is left out.</summary>
    internal static List<Slide> InReview(SweepReport report, List<(string Name, Slide Slide)> slides)
    {
        var (findings, named) = (report.Findings(), slides.ToDictionary());
        Slide? First(params string[] names) =>
            names.Select(name => named.GetValueOrDefault(name)).FirstOrDefault(one => one is { IsBlank: false });
        var limits = BoundarySection.RowsInReview(findings)
            .ToLookup(row => row.Name == ExampleRow.Name, row => BoundarySlide.Of(findings, row));
        var (examples, otherLimits) = (limits[true], limits[false]);
        var ofSettings = report.Answer().OwnSection == SettingSection.Id ? First(_knobs) : null;
        Slide?[] story =
        [
            First(_answer), First(named.ContainsKey(_regions) ? _regions : _cluster), First(_steps), .. examples, First(_loss),
            .. otherLimits, First(_changes), First(_rare), ofSettings,
        ];
        return [.. story.OfType<Slide>()];
    }
}
