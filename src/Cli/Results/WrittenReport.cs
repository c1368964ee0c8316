using WalSweep.Analysis.CellTables;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Slides;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>The result of writing a sweep's cells and report.</summary>
/// <param name="Sweep">The sweep, finished or not.</param>
/// <param name="Files">The files of the report; null if only cells were written.</param>
/// <param name="Answer">The report's answer; null if only cells were written.</param>
internal sealed record WrittenReport(StoredSweep Sweep, ReportFiles? Files, SweepAnswer? Answer)
{
    /// <summary>A sweep usually has three large tables of cells, and a few small ones.</summary>
    private const int _mostThreadsForCells = 4;

    /// <summary>The page is written last.</summary>
    public string Page => Files!.Paths[^1];

    /// <summary>Writes the cells, and the report if requested. Waits if another process is writing them.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static WrittenReport Write(ResultsLayout layout, ReportRequest request, Streams streams, CancellationToken stop) =>
        InParallel.Within(request.Threads, () => WriteWithinThreads(layout, request, streams, stop));

    private static WrittenReport WriteWithinThreads(ResultsLayout layout, ReportRequest request, Streams streams, CancellationToken stop)
    {
        // Fail early, before the lock creates a file in an unrelated folder.
        StoredSweep.ConfigOf(layout, request.Map);
        using var taken =
            ReportLock.Take(layout, () => streams.Say($"Waiting for another process that is writing the report in {layout.Root}"), stop);
        if (request.Report)
        {
            streams.Say("Drawing the report");
        }

        var (sweep, counted) = StoredSweep.Count(layout, streams, stop, request.Map);
        var mixed = request.Report ? MixedResults.WarningsOn(sweep, stop) : [];
        streams.Say(mixed.Select(warning => $"warning: {warning}"));
        var start = request.Start ?? (request.Report ? HeadStart.In(layout) : new());
        var report = new SweepReport(sweep.Config, counted.Scenarios, counted.Counts)
        { Stop = stop, Start = start, FolderWarnings = [.. mixed.Select(DisplayText.Capital)] };
        using var progress = ProgressDisplay.SayWhileWaiting(streams, () => start.Saved.Running);

        // Page and slides each take a fraction of a second of CPU time, so build them while the cells are written.
        var page = request.Report ? InParallel.Begin(report.Page) : null;
        var slides = request.Report && request.Slides ? PngPictures.BeginSlides(report) : null;

        // More threads beside those two would raise the peak memory.
        int threadsForCells = request.Report ? 1 : Math.Min(InParallel.Threads, _mostThreadsForCells);
        var cells = CellFiles.Write(layout.CellsFolder, sweep.Config, counted.Counts, counted.Scenarios, threadsForCells, stop);
        var written = page?.WaitAsync(stop).GetAwaiter().GetResult();
        List<string> WriteSlides(OwnFiles folder) => slides is null ? [] : PngPictures.WriteSlides(folder, slides, streams, stop);
        var files = written is null ? null : ReportFiles.WriteWithSlides(layout.ReportFolder, written, WriteSlides, stop);
        Save(start.Saved, layout, streams);
        if (request.Verbose)
        {
            foreach (string path in cells.Concat(files?.Paths ?? []).Where(path => !SkippedFiles.Contains(path)))
            {
                streams.Say($"wrote {path}");
            }
        }

        if (files is not null && request.Png)
        {
            PngPictures.WriteFigures(files, streams, stop);
        }

        return new WrittenReport(sweep, files, written is null ? null : report.Answer());
    }

    private static void Save(SavedTrials saved, ResultsLayout layout, Streams streams)
    {
        try
        {
            saved.Save(layout);
        }
        catch (StorageException failure)
        {
            streams.Say($"The next report will have to simulate again: {failure.Message}");
        }
    }

    private List<string> AnswerLines(Streams streams, TypedRun? typed = null)
    {
        // The new folder is named after this one, which "." and ".." do not allow.
        var root = Path.TrimEndingDirectorySeparator(Sweep.Layout.Root);
        var commands = new SweepCommands(Sweep.Config, root.EndsWith('.') ? Path.GetFullPath(root) : root);
        var command = Answer?.AdviceCommand(commands) is [_, .. var words] ? CommandText.Of(typed?.Shorten(words) ?? words) : "";
        return Answer?.Lines(streams.Width, streams.OutputIsTerminal, command) ?? [];
    }

    /// <summary>Prints the answer as the command's output.</summary>
    public void GiveAnswer(Streams streams, TypedRun? typed) => streams.Give(Answer is null ? [] : AnswerLines(streams, typed).Prepend(""));

    /// <summary>Prints the answer and the report's path as messages, and returns the exit code.</summary>
    public int Conclude(Streams streams)
    {
        streams.Say(AnswerLines(streams));
        return PointToFiles(streams);
    }

    /// <summary>Prints the report's path, and returns the exit code.</summary>
    public int PointToFiles(Streams streams)
    {
        if (Files is not null)
        {
            foreach (string slides in Files.Paths.Where(path => Path.GetFileName(path) == ReportSlides.ReviewFile))
            {
                FileLink.Say("Slides: ", slides, "", streams);
            }

            FileLink.Say("Report: ", Page, $" ({NumberText.Counted(Files.Paths.Count, "file")})", streams);
        }

        return Sweep.CheckFinished(Files is null ? "the cells cover" : "the report covers", streams);
    }
}

/// <summary>What to write besides the cells. <paramref name="Verbose"/> lists each file.</summary>
internal readonly record struct ReportRequest(bool Report, bool Slides, bool Png, bool Verbose)
{
    /// <summary>Changes to the map of one cluster.</summary>
    public ConfigChange[] Map { get; init; } = [];

    public int Threads { get; init; } = SweepArguments.OrAllProcessors(null);

    /// <summary>What was found while the sweep ran; null if it did not run.</summary>
    public HeadStart? Start { get; init; }
}
