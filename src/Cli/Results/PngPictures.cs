using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Slides;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>Writes a report's PNG files. A failed picture is reported, but only a full disk fails the report.</summary>
internal static class PngPictures
{
    public static Task<IReadOnlyList<(string Name, byte[] Content)>> BeginSlides(SweepReport report) =>
        InParallel.Begin(() => ReportSlides.Draw(report));

    /// <summary>Writes the slides from <see cref="BeginSlides"/>, and returns their paths.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static List<string> WriteSlides(
        OwnFiles files, Task<IReadOnlyList<(string Name, byte[] Content)>> slides, Streams streams, CancellationToken stop)
    {
        var written = new List<string>();
        if (ProblemOf(() => slides.WaitAsync(stop).GetAwaiter().GetResult()) is { } problem)
        {
            streams.Say($"The report has no slides: {problem}");
            return written;
        }

        foreach (var (name, content) in slides.Result)
        {
            stop.ThrowIfCancellationRequested();
            if (ProblemOf(() => files.Write(name, content)) is { } refusal)
            {
                streams.Say($"Not written: {name} ({refusal})");
            }
            else
            {
                written.Add(files.PathOf(name));
            }
        }

        return written;
    }

    /// <summary>Draws each figure of the page as PNG, and prints a one-line summary.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static void WriteFigures(ReportFiles files, Streams streams, CancellationToken stop)
    {
        (string PngName, string? Problem) Write(Figure figure) =>
            ($"{figure.Name}.png", ProblemOf(() => files.Folder.Write($"{figure.Name}.png", Slide.ToPng(figure))));
        var problems = InParallel.Within(threads: 8, () => InParallel.Map(files.Figures, Write, stop))
            .Where(picture => picture.Problem is not null).ToList();
        streams.Say(problems.Count == 0
            ? $"Wrote {NumberText.Counted(files.Figures.Count, "PNG file")} beside the SVG files"
            : $"Not written: {problems[0].PngName} ({problems[0].Problem}); "
                + $"{files.Figures.Count - problems.Count} of {NumberText.Counted(files.Figures.Count, "PNG file")} written");
    }

    /// <summary>Draws a picture, blaming failures on its file.</summary>
    /// <exception cref="StorageException">It could not be drawn.</exception>
    public static byte[] Draw(string path, Func<byte[]> draw)
    {
        byte[] png = [];
        return ProblemOf(() => png = draw()) is { } problem ? throw new StorageException(path, new InvalidDataException(problem)) : png;
    }

    /// <summary>The error message, or null on success. Catches any library failure, such as a missing native file.</summary>
    public static string? ProblemOf(Action act)
    {
        try
        {
            act();
            return null;
        }
        catch (Exception problem) when (problem is not (OperationCanceledException or StorageException { IsOutOfSpace: true }))
        {
            return problem.GetBaseException().Message;
        }
    }
}
