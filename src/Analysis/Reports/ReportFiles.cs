using System.Text.Encodings.Web;
using System.Text.Json;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>The files of a report.</summary>
/// <param name="Folder">Their folder.</param>
/// <param name="Paths">Their paths.</param>
/// <param name="Figures">The figures among them.</param>
internal sealed record ReportFiles(OwnFiles Folder, IReadOnlyList<string> Paths, IReadOnlyList<Figure> Figures)
{
    private const string _pageFile = "index.html", _verdictFile = "verdict.json";
    private const int _summaryStartBytes = 1 << 12;

    private static readonly JsonSerializerOptions _readable =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Writes the files, each atomically. The old page goes before the first change and the new one comes last, so a page always has
    /// its own files. Removes leftovers of an earlier report, and the PNGs of changed figures. The caller must have the
    /// <see cref="ReportLock"/>.
    /// </summary>
    /// <param name="folder">The report's folder.</param>
    /// <param name="page">The report.</param>
    /// <param name="stop">Cancels between two files.</param>
    /// <exception cref="StorageException">A file could not be written.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled.</exception>
    public static ReportFiles Write(string folder, ReportPage page, CancellationToken stop = default) =>
        WriteWithSlides(folder, page, _ => [], stop);

    /// <summary>
    /// <paramref name="writeSlides"/> replaces the slides and returns their paths. It runs before the page is written, so the slides
    /// beside an unchanged page are up to date.
    /// </summary>
    internal static ReportFiles WriteWithSlides(
        string folder, ReportPage page, Func<OwnFiles, List<string>> writeSlides, CancellationToken stop)
    {
        ReportTable[] tables = [.. page.Sections.SelectMany(section => section.Tables).Where(table => !table.IsOfPageOnly)];
        ReportFigure[] figures = [.. page.Sections.SelectMany(section => section.AllFigures)];
        Figure[] shapes = [.. figures.Select(figure => figure.File)];
        ReportConfig[] configs = [.. page.Sections.SelectMany(section => section.Configs)];
        string[] names =
        [
            .. tables.Select(one => one.FileName), .. configs.Select(one => one.FileName), .. figures.Select(one => one.FileName),
            .. page.Verdict is null ? Array.Empty<string>() : [_verdictFile], _pageFile,
        ];
        var files = OwnFiles.Begin(folder, names, _pageFile);
        var drawings = InParallel.Map(shapes, SvgWriter.ToBytes, stop);

        // Build the page while the other files wait for the disk.
        var html = InParallel.Begin(() => PageWriter.Write(page));
        foreach (var table in tables)
        {
            stop.ThrowIfCancellationRequested();
            using var csv = new StringWriter();
            table.WriteCsv(csv);
            files.Write(table.FileName, Encoding.UTF8.GetBytes(csv.ToString()));
        }

        foreach (var (name, sweep) in configs)
        {
            files.Write(name, ConfigLock.Write(sweep));
        }

        if (page.Verdict is { } verdict)
        {
            files.Write(_verdictFile, Encoding.UTF8.GetBytes(verdict.ToJsonString(_readable) + "\n"));
        }

        for (var index = 0; index < shapes.Length; index++)
        {
            stop.ThrowIfCancellationRequested();
            WriteFigure(files, figures[index].FileName, drawings[index]);
        }

        stop.ThrowIfCancellationRequested();
        string text = html.GetAwaiter().GetResult();
        var slides = writeSlides(files);
        var linked = slides.Count == 0 ? KeepSlides(files, text) : slides.ConvertAll(path => Path.GetFileName(path));

        // Clean up first, so that an old picture never sits beside the new page.
        foreach (var kept in page.Sections.SelectMany(section => section.KeptFiles).Append(_pageFile))
        {
            files.Keep(kept);
        }

        files.RemoveOthers();
        files.Write(_pageFile, Encoding.UTF8.GetBytes(SlideLinks.AddTo(text, linked)));
        return new ReportFiles(files, [.. slides, .. names.Select(files.PathOf)], shapes);
    }

    /// <summary>Notes that a report has begun, before it is simulated and drawn. An earlier one stays whole.</summary>
    /// <exception cref="StorageException">The folder could not be written.</exception>
    public static void Announce(string folder) => OwnFiles.Begin(folder, [_pageFile]);

    /// <summary>Whether a report was begun in the folder, but has no page.</summary>
    /// <exception cref="StorageException">The folder could not be read.</exception>
    public static bool IsUnfinished(string folder) => OwnFiles.Lacks(folder, _pageFile);

    /// <summary>How many scenarios the folder's report covers; null if there is none. Every release has them in the same cell.</summary>
    public static long? ScenariosOf(string folder)
    {
        var lines = ReadText(Path.Combine(folder, "summary.csv"), _summaryStartBytes).Split('\n');
        var trials = lines.ElementAtOrDefault(1)?.Split(',').ElementAtOrDefault(1);
        return long.TryParse(trials, CultureInfo.InvariantCulture, out var count) ? count : null;
    }

    /// <summary>Keeps the earlier slides if the page is unchanged. Returns those that it linked to and that still exist.</summary>
    private static List<string> KeepSlides(OwnFiles files, string page)
    {
        string earlier = ReadText(files.PathOf(_pageFile), Encoding.UTF8.GetByteCount(page) + SlideLinks.MostBytes);
        if (SlideLinks.RemoveFrom(earlier) != page)
        {
            return [];
        }

        var pictures = StorageException.Guard(files.Folder, () => Directory.GetFiles(files.Folder, "slide-*.png"));
        var inDeckOrder = pictures.Select(path => Path.GetFileName(path)).OrderBy(name => earlier.IndexOf(name, StringComparison.Ordinal));
        List<string> slides = [SlideLinks.Deck, .. inDeckOrder];
        slides.ForEach(files.Keep);
        return slides.FindAll(name => SlideLinks.Has(earlier, name) && File.Exists(files.PathOf(name)));
    }

    /// <summary>The start of a file; empty if it cannot be read. A page then counts as changed.</summary>
    private static string ReadText(string path, int mostBytes)
    {
        try
        {
            return File.Exists(path) && !BoundedFile.HasNoLength(path) ? Encoding.UTF8.GetString(BoundedFile.Read(path, mostBytes)) : "";
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>Writes a figure. If it has changed, its PNG is removed first, so that no stale picture remains.</summary>
    private static void WriteFigure(OwnFiles files, string name, byte[] content)
    {
        string png = Path.ChangeExtension(name, ".png");
        if (files.Holds(name, content))
        {
            files.Keep(png);
        }
        else if (!files.TryRemove(png))
        {
            // Keep the old pair, or the next report would take the PNG for current.
            files.Keep(png);
            files.Keep(name);
            return;
        }

        files.Write(name, content);
    }
}
