using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's deck: the answer, and then the slides of its sections. It is one PDF, and a PNG file for each picture.</summary>
internal static class ReportSlides
{
    internal const string ReviewFile = SlideLinks.Deck;

    /// <summary>The slides in order, each with the name of its PNG file. A table has none.</summary>
    internal static List<(string? File, Slide Slide)> Of(SweepReport report)
    {
        // Wait for the sections here, so that no pool thread has to.
        List<SlideContent> contents = [.. report.Sections().SelectMany(section => section.Slides)];
        var slides = InParallel.Map(contents, content => SlideOf(content, report.Findings()));
        List<(string? File, Slide Slide)> deck = [.. contents.Select(FileOf).Zip(slides)];
        return StorySlides.Answer(report) is { } answer ? [(null, answer), .. deck] : deck;
    }

    /// <summary>The files, each with its name.</summary>
    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report)
    {
        var deck = Of(report);
        List<SlideFile> files = [];
        if (deck.Count > 0)
        {
            files.Add(new(ReviewFile, () => Slide.ToPdf(report.Findings().Config.Title, deck.ConvertAll(one => one.Slide))));
        }

        foreach (var (name, slide) in deck)
        {
            if (name is not null)
            {
                files.Add(new(name, slide.ToPng));
            }
        }

        return InParallel.Map(files, file => (file.Name, file.Draw()));
    }

    private static string? FileOf(SlideContent content) => content.Name is null ? null : $"slide-{content.Name}.png";

    private static Slide SlideOf(SlideContent content, SweepFindings findings) => content switch
    {
        TableContent table => StorySlides.Table(table, findings),
        ChartsContent charts => BoundarySlide.Of(charts.Row, charts.Origin),
        LossContent loss => StorySlides.Loss(loss.Story),
        StepsContent steps => StorySlides.Steps(steps.Chart),
        RegionContent region => MapSlide.Of(region.Chart),
        ClusterContent cluster => MapSlide.Of(cluster.Row),
        RightChoiceContent choice => MapSlide.Of(choice.Map),
        _ => throw new ArgumentException($"No slide can draw a {content.GetType().Name}.", nameof(content)),
    };

    private sealed record SlideFile(string Name, Func<byte[]> Draw);
}
