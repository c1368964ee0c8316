using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's main figures, drawn for a projector: as PNG files, and as one PDF for a review.</summary>
internal static class ReportSlides
{
    internal const string ReviewFile = "review.pdf";

    private const int _mostInReview = 12;

    private const string _loss = "slide-lost-writes.png", _cluster = "slide-cluster-map.png", _regions = "slide-regions.png";
    private const string _steps = "slide-steps.png", _rightChoice = "slide-right-choice.png";
    private const string _limits = "slide-limits.png";

    /// <summary>These are tables, which only the PDF has.</summary>
    private const string _answer = "answer", _changes = "changes", _rare = "rare";

    private static readonly Maker[] _all =
    [
        new(_answer, StorySlides.Answer), new(_steps, StorySlides.Steps), new(_loss, StorySlides.Loss),
        new(_cluster, report => MapSlide.OfCluster(report.Findings())),
        new(_regions, report => MapSlide.OfSweep(report.Findings())),
        new(_rightChoice, report => MapSlide.OfChoices(report.Findings().RightChoice)),
        new("slide-recovery.png", report => RecoverySlide.Of(report.Findings())),
        new(_limits, StorySlides.Limits),
        new("slide-retention.png", report => MapSlide.ByRetention(report.Findings())),
        new(_changes, StorySlides.Changes), new(_rare, StorySlides.Rare),
    ];

    /// <summary>The slides that this sweep has, each with a name.</summary>
    internal static List<(string Name, Slide Slide)> Of(SweepReport report)
    {
        // Wait for the studies here, so that no pool thread has to.
        var findings = report.Findings();
        var made = InParallel.Map(_all, maker => maker.Make(report));
        List<(string Name, Slide Slide)> slides = [];
        for (var index = 0; index < _all.Length; index++)
        {
            if (made[index] is { } slide)
            {
                slides.Add((_all[index].Name, slide));
            }
        }

        return [.. slides, .. BoundarySlide.All(findings), .. BoundarySlide.WithoutCharts(findings)];
    }

    /// <summary>The files, each with its name.</summary>
    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report)
    {
        var slides = Of(report);
        var review = InReview(report, slides);
        List<SlideFile> files = [];
        if (review.Count > 0)
        {
            files.Add(new(ReviewFile, () => Slide.ToPdf(report.Findings().Config.Title, review)));
        }

        foreach (var (name, slide) in slides)
        {
            if (Path.HasExtension(name))
            {
                files.Add(new(name, slide.ToPng));
            }
        }

        return InParallel.Map(files, file => (file.Name, file.Draw()));
    }

    /// <summary>At most twelve slides, in the order of the proposal. What the sweep does not reach is left out.</summary>
    internal static List<Slide> InReview(SweepReport report, List<(string Name, Slide Slide)> slides)
    {
        var (findings, named) = (report.Findings(), slides.ToDictionary());
        Slide? First(params string[] names) =>
            names.Select(name => named.GetValueOrDefault(name)).FirstOrDefault(one => one is { IsBlank: false });
        IEnumerable<Slide> Drawn(IEnumerable<BoundaryRow> some) => some.Select(row => BoundarySlide.Of(findings, row));
        var rows = BoundarySection.RowsInReview(findings);
        var examples = rows.FindAll(row => row.Name == ExampleRow.Name);
        var breakEven = rows.FindAll(row => row.Name is BreakEvenRow.Name or ChoiceRow.Name);
        var map = First(named.ContainsKey(_regions) ? _regions : _cluster);
        Slide?[] whyV2IsBetter = [First(_answer), .. Drawn(examples), First(_loss), First(_steps)];
        Slide?[] itsBoundaries = [map, First(_limits), .. Drawn(rows.Except(examples).Except(breakEven)), First(_rightChoice)];
        Slide?[] whatWeWouldAdd = [First(_changes), .. Drawn(breakEven), First(_rare)];

        Slide?[] story = [.. whyV2IsBetter, .. itsBoundaries, .. whatWeWouldAdd];
        return [.. story.OfType<Slide>().Take(_mostInReview)];
    }

    /// <summary>A slide's name, and how to make it. That gives null if the sweep has no such slide.</summary>
    private sealed record Maker(string Name, Func<SweepReport, Slide?> Make);

    private sealed record SlideFile(string Name, Func<byte[]> Draw);
}
