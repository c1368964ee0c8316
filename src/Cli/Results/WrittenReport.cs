using WalSweep.Analysis.CellTables;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Slides;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>The result of writing a sweep's cells and report.</summary>
/// <param name="Sweep">The sweep, finished or not.</param>
/// <param name="Files">The files of the report; null if only cells were written.</param>
/// <param name="Answered">The task that prints the answer. If it fails, the report is still written.</param>
internal sealed record WrittenReport(StoredSweep Sweep, ReportFiles? Files, Task Answered)
{
    /// <summary>A sweep usually has three large tables of cells, and a few small ones.</summary>
    private const int _mostThreadsForCells = 4;

    /// <summary>The page is written last.</summary>
    public string Page => Files!.Paths[^1];

    /// <summary>Writes the cells, and the answer and the report if requested. Waits if another process is writing them.</summary>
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
        if (request.Report)
        {
            ReportFiles.Announce(layout.ReportFolder);
        }

        var mixed = request.Report ? MixedResults.WarningsOn(sweep, stop) : [];
        streams.Say(mixed.Select(warning => $"warning: {warning}"));
        var lab = request.Lab ?? Lab.OfReport(request.Report ? layout : null, stop);
        var report = new SweepReport(sweep.Config, counted.Scenarios, counted.Counts, lab)
        {
            FolderWarnings = [.. mixed.Select(DisplayText.Capital)],
        };
        using var progress = ProgressDisplay.SayWhileWaiting(streams, () => lab.Progress.Running);

        // The answer comes first. Page and slides wait for it, and are built while the cells are written.
        var answered = request.Report ? InParallel.Begin(() => PrintAnswer(report.Answer(), sweep, request, streams)) : Task.CompletedTask;
        var page = request.Report ? InParallel.Begin(report.Page) : null;
        var slides = request.Report && request.Slides ? PngPictures.BeginSlides(report) : null;

        // More threads beside those two would raise the peak memory.
        int threadsForCells = request.Report ? 1 : Math.Min(InParallel.Threads, _mostThreadsForCells);
        var cells = CellFiles.Write(layout.CellsFolder, sweep.Config, counted.Counts, counted.Scenarios, threadsForCells, stop);
        var written = page?.WaitAsync(stop).GetAwaiter().GetResult();
        answered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        List<string> WriteSlides(OwnFiles folder) => slides is null ? [] : PngPictures.WriteSlides(folder, slides, streams, stop);
        var files = written is null ? null : ReportFiles.WriteWithSlides(layout.ReportFolder, written, WriteSlides, stop);
        Save(lab, layout, streams);
        if (request.Verbose)
        {
            streams.Say(cells.Concat(files?.Paths ?? []).Where(path => !SkippedFiles.Contains(path)).Select(path => $"wrote {path}"));
        }

        if (files is not null && request.Png)
        {
            PngPictures.WriteFigures(files, streams, stop);
        }

        return new WrittenReport(sweep, files, answered);
    }

    private static void Save(Lab lab, ResultsLayout layout, Streams streams)
    {
        try
        {
            lab.Saved?.Save(layout);
        }
        catch (StorageException failure)
        {
            streams.Say($"The next report will have to simulate again: {failure.Message}");
        }
    }

    private static void PrintAnswer(SweepAnswer answer, StoredSweep sweep, ReportRequest request, Streams streams)
    {
        // The new folder is named after this one, which "." and ".." do not allow.
        var root = Path.TrimEndingDirectorySeparator(sweep.Layout.Root);
        var commands = new SweepCommands(sweep.Config, root.EndsWith('.') ? Path.GetFullPath(root) : root);
        var command = answer.AdviceCommand(commands) is [_, .. var words] ? CommandText.Of(request.Typed?.Shorten(words) ?? words) : "";
        var isTerminal = request.GivesAnswer ? streams.OutputIsTerminal : streams.ErrorsAreTerminal;
        var unescaped = request.GivesAnswer ? streams.Output : streams.Errors;
        var hasColour = isTerminal && streams.TakesColours(unescaped);
        Action<IEnumerable<string>> print = request.GivesAnswer ? streams.Give : streams.Say;

        // All lines are ready before the first is printed, so that no note on the report's progress lands between them.
        var terminal = new TerminalAnswer(answer, streams.Width, isTerminal);
        var headline = terminal.Headline;
        var map = terminal.Map(hasColour);
        var table = terminal.Table(command);

        print(request.GivesAnswer ? headline.Prepend("") : headline);
        if (hasColour)
        {
            map.ForEach(unescaped.WriteLine);
        }
        else
        {
            print(map);
        }

        print(table);
    }

    /// <summary>Prints the report's path, and returns the exit code. Only then does it throw if printing the answer failed.</summary>
    public int Conclude(Streams streams, bool open = false)
    {
        if (Files is not null)
        {
            bool hasSlides = Files.Paths.Any(path => Path.GetFileName(path) == ReportSlides.ReviewFile);
            FileLink.Say("Report: ", Page, hasSlides ? $", with the slides in {ReportSlides.ReviewFile}" : "", streams);
        }

        var exitCode = Sweep.CheckFinished(Files is null ? "the cells cover" : "the report covers", streams);
        Answered.GetAwaiter().GetResult();
        if (open)
        {
            Browser.Open(Page, streams);
        }

        return exitCode;
    }
}

/// <summary>What to write besides the cells. <paramref name="Verbose"/> lists each file.</summary>
internal readonly record struct ReportRequest(bool Report, bool Slides, bool Png, bool Verbose)
{
    /// <summary>Changes to the map of one cluster.</summary>
    public ConfigChange[] Map { get; init; } = [];

    public int Threads { get; init; } = SweepArguments.OrAllProcessors(null);

    /// <summary>The lab whose studies began while the sweep ran, if it did.</summary>
    public Lab? Lab { get; init; }

    /// <summary>Whether the answer is the command's output. Otherwise it is a message.</summary>
    public bool GivesAnswer { get; init; }

    /// <summary>Null if the command cannot be repeated with a change: it names a folder, or its count depends on the time.</summary>
    public TypedRun? Typed { get; init; }
}
