using System.CommandLine;
using WalSweep.Analysis.CellTables;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>run</c>: simulates a sweep's missing parts, then writes its report.</summary>
internal sealed class RunVerb() : Verb("run", "walsweep run regions")
{
    private const long _mostScenariosOfShortSweep = 1_000_000;

    /// <summary>When the disk fails, finished parts are kept and the same command resumes.</summary>
    public override int StorageFailureCode => ExitCode.Incomplete;

    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var config = new ConfigArguments(SweepArguments.Config()) { Compare = new() };
        var folder = SweepArguments.Out();
        var threads = SweepArguments.Threads();
        var noReport = CommandSyntax.Flag("--no-report", "Writes only the rows and cells, without a summary or report.");
        var check = CommandSyntax.Flag("--check", "Checks invariants after every event. Slower, same results.");
        var noSlides = SweepArguments.NoSlides();
        var png = SweepArguments.Png();
        var open = SweepArguments.Open();
        var verbose = SweepArguments.Verbose();
        var shard = ShardRun.Option();
        var duration = DurationOption();
        const string Purpose = "Runs a sweep and writes its report. Run it again to resume, or with a larger count to add scenarios.";
        var command = new Command(Name, Purpose) { folder, duration, threads, noReport, open, noSlides, png, check, verbose, shard };
        config.AddTo(command);
        command.Add(config.Compare.Goals);
        command.Validators.Add(result =>
        {
            string? without = result.GetValue(noReport) ? "--no-report" : result.GetResult(shard) is not null ? "--shard" : null;
            if (without is not null && result.GetValue(png))
            {
                result.AddError($"--png: without a report there are no figures. Leave out {without} or --png.");
            }

            if (without is not null && result.GetValue(open))
            {
                result.AddError($"--open: without a report there is no page to open. Leave out {without} or --open.");
            }

            if (result.GetValue(noReport) && result.GetResult(config.Compare.Goals) is not null)
            {
                result.AddError("--goal: --no-report would skip the search. Leave out one of the two.");
            }

            if (result.GetResult(duration) is not null && result.GetResult(shard) is not null)
            {
                result.AddError("--for: shards need a fixed count. Find one that fits with \"walsweep plan\", and use --count.");
            }
        });
        command.SetAction(result =>
        {
            WarmUpOnIdleCore();
            var sweep = config.LoadToRun(result, result.GetValue(folder), streams);
            CommandFiles.Current.RequireNoInputIn(new(sweep.Root));
            if (result.GetValue(shard) is { } share)
            {
                var options = new RunOptions
                {
                    Origin = sweep.Root,
                    Threads = SweepArguments.OrAllProcessors(result.GetValue(threads)),
                    Check = result.GetValue(check),
                    Shard = share,
                };
                return ShardRun.Run(sweep.Config, sweep.Root, options, config.Compare.ArgumentsIn(result), streams);
            }

            var request = new RunRequest(
                SweepArguments.OrAllProcessors(result.GetValue(threads)),
                result.GetValue(check),
                new ReportRequest(!result.GetValue(noReport), !result.GetValue(noSlides), result.GetValue(png), result.GetValue(verbose)),
                result.GetValue(open),
                result.GetValue(duration));
            bool hasDefaultFolder = result.GetValue(folder) is null;
            var typed = hasDefaultFolder && request.Duration is null ? new TypedRun(result, config) : null;
            request = request with { Report = request.Report with { GivesAnswer = true, Typed = typed } };
            return Run(sweep, canStartOver: hasDefaultFolder, request, streams);
        });
        return command;
    }

    public override string? Hint(Exception failure, ParseResult? call) => failure switch
    {
        ConfigException refusal => PathSuggestion.ForConfig(refusal, OptionsToKeep(call)),
        StorageException => "Finished parts are kept. Fix this, then run the same command again to resume.",
        OperationCanceledException => "Finished parts are kept. Run the same command again to resume.",
        DamagedResultsException { IsDisagreement: true } => StoredSweep.DisagreementHint,
        DamagedResultsException => StoredSweep.RunAgainHint("Remove that file", "run the same command"),
        OtherSweepException { IsOfReceipt: true } => $"{StoredSweep.StrayReceiptHint} Otherwise choose another folder with --out.",
        OtherSweepException { IsOtherVersion: true } =>
            "Choose another folder with --out, or add scenarios to this one with the version that wrote it.",
        OtherSweepException { IsOfCount: true, Folder: { } root, LeastCount: { } least } =>
            $"To end the sweep with the scenarios that are finished: {CommandText.ToEndAt(new(root), least)}\n"
            + "Or choose another folder with --out.",
        OtherSweepException { IsOfCount: true } => "Repeat the --count that it was run with, or choose another folder with --out.",
        OtherSweepException { Folder: { } root } =>
            $"To resume the existing sweep: {CommandText.ToResume(new ResultsLayout(root), OptionsToKeep(call))}\n"
            + "Choose another folder with --out, or delete this one if you no longer need its rows.",
        ResultsFolderException { Problem: FolderProblem.OtherSweep } =>
            "Choose another folder with --out, or delete this one if you no longer need its rows.",
        ResultsFolderException { Problem: FolderProblem.InUse } => "Wait until it ends, or choose another folder with --out.",
        ResultsFolderException { Problem: FolderProblem.NoRoom } =>
            "Choose another disk with --out, a smaller count, or store every k-th scenario only: \"rows\": {\"every\": k}.",
        ResultsFolderException { Problem: FolderProblem.Unusable or FolderProblem.NotEmpty } => "Choose another folder with --out.",
        _ => null,
    };

    /// <summary>The options that were typed, except those that say which sweep to run and where.</summary>
    private static string[] OptionsToKeep(ParseResult? call) => call is null
        ? []
        : CommandSyntax.TypedOptions(
            call, option => option.Name is not ("--out" or "--set" or ConfigChange.ProtocolsOption or SweepId.Option));

    /// <summary>Loads code while the config is read. Nobody waits for it: a failure happens again in the work that needs it.</summary>
    private static void WarmUpOnIdleCore() => _ = Task.Run(() =>
    {
        ResultsJson.WarmUp();
        CellTable.WarmUp();
    });

    private static int Run(SweepToRun sweep, bool canStartOver, RunRequest request, Streams streams)
    {
        var (config, root, origin) = sweep;
        using var interruption = new Interruption();
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(interruption.Token);
        var lab = request.Report.Report && sweep.Question is null ? Lab.OfReport(new(root), ending.Token) : null;
        var options = new RunOptions
        {
            Origin = origin,
            Threads = request.Threads,
            Check = request.Check,
            CreateTally = () => new SweepTally(config),
            Duration = request.Duration,

            // Its final count is not known yet, and a small sweep has no bundles.
            MostSingleReceipts = request.Duration is null ? PartPlan.ManyParts : int.MaxValue,
        };
        var start = new SweepStart(config, root, options, folder => Announce(folder, request, streams));
        request = request with { Report = request.Report with { Threads = request.Threads, Lab = lab } };
        if (request.Report.Report && sweep.Question is not null)
        {
            var comparison = new WrittenComparison(new(root), sweep.Question, request.Report, streams)
            {
                TakesSettings = canStartOver,
                Typed = config,
            };
            request = request with { Comparison = comparison };
            request.Comparison.Reserve();
        }

        Task? Begin(SweepConfig final) => request.Comparison?.Begin(final, ending.Token) ?? lab?.Begin(SweepReport.HeadStart(final));

        // The report begins beside the sweep only if threads are not limited, and the final count is known. It waits for a folder that
        // exists, which can change the config, and for a long sweep, which the disk may be too small for.
        bool beginsEarly = request.Threads >= InParallel.Threads && request.Duration is null;
        bool beginsAtOnce = beginsEarly && !Path.Exists(root) && config.Count <= _mostScenariosOfShortSweep;
        var early = beginsAtOnce ? Begin(config.SimulatedBy(Simulation.ModelVersion)) : null;
        try
        {
            var (runner, audit) = canStartOver ? start.OpenOrSetAside(streams) : start.Open();
            using var folder = runner.Folder;
            early ??= beginsEarly && !audit.IsComplete ? Begin(folder.Config) : null;
            request = request with { SharesCores = early is not null };
            return request.Duration is null || audit.IsComplete
                ? Run(runner, audit, request, streams, interruption.Token)
                : RunWhileDiskLasts(runner, audit, request, () => SweepEstimate.FreeBytes(root), streams, interruption.Token);
        }
        finally
        {
            ending.Cancel();
            early?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }
    }

    internal static int RunWhileDiskLasts(
        SweepRunner runner, FolderAudit audit, RunRequest request, Func<long> freeBytes, Streams streams, CancellationToken stop)
    {
        var config = runner.Folder.Config;
        var disk = new DiskGuard(SweepEstimate.OfSize(config, audit, runner.Options), config, freeBytes, request.Report.Report);
        streams.Say(disk.Warnings());
        runner.EndsEarly = disk.MustStop;
        int exitCode = Run(runner, audit, request, streams, stop);
        if (!disk.HasStopped)
        {
            return exitCode;
        }

        streams.Say("The run stopped early, because the disk is nearly full. To resume, free some space and run it again.");
        streams.Say(disk.Remedy);
        return exitCode == ExitCode.Done ? ExitCode.Incomplete : exitCode;
    }

    private static int Run(SweepRunner runner, FolderAudit audit, RunRequest request, Streams streams, CancellationToken stop)
    {
        if (audit.IsComplete)
        {
            runner.MendManifest(audit);
            streams.Say($"Nothing to simulate: all scenarios are done{(request.Duration is null ? "" : ". To add more, raise --count.")}");
        }
        else
        {
            SayWhatIsDone(runner, audit, streams);
            Simulate(runner, audit, streams, stop, request.SharesCores);
            if (streams.OwnsProcess && request.Comparison is null)
            {
                // Gives back the threads' buffers, so that the report's memory does not come on top of them.
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            }
        }

        using var ended = request.Duration is null || audit.IsComplete ? null : EndWhereItIs(runner, streams);
        return request.Comparison?.Write(request.Open, stop)
            ?? WrittenReport.Write(runner.Folder.Layout, request.Report, streams, stop).Conclude(streams, request.Open);
    }

    private static void SayWhatIsDone(SweepRunner runner, FolderAudit audit, Streams streams)
    {
        if (audit.FinishedScenarios == 0)
        {
            return;
        }

        streams.Say($"Resuming: {NumberText.Counted(audit.FinishedScenarios, "scenario")} done already");
        if (runner.Options.Duration is null)
        {
            return;
        }

        long gaps = audit.Finished[^1].EndScenario - audit.FinishedScenarios;
        if (gaps > 0)
        {
            streams.Say($"Gaps of {NumberText.Counted(gaps, "scenario")} must be filled first, even if that takes longer than --for");
        }
    }

    /// <summary>Lowers the sweep's count to what a run with a duration has reached, and returns the folder for that count.</summary>
    /// <remarks>A run with that count gives the same rows and report. Up to 4,096 parts, the files are byte-identical too.</remarks>
    private static SweepFolder EndWhereItIs(SweepRunner runner, Streams streams)
    {
        var (layout, config) = (runner.Folder.Layout, runner.Folder.Config);
        long count = FolderAudit.FinishedCount(layout, runner.Folder.Plan);
        runner.Folder.Dispose();
        var (ended, audit) = new SweepStart(config.EndingAt(count), layout.Root, runner.Options, _ => { }).Open();
        ended.MendManifest(audit);
        streams.Say(
            FormattableString.Invariant($"Reached {NumberText.Counted(count, "scenario")}: --count {count} gives the same results"));
        return ended.Folder;
    }

    private static Option<TimeSpan?> DurationOption() => CommandSyntax.ParsedOption(
        "--for", "TIME",
        "Simulates for this long, such as 8h, and ends the sweep with the count that it reached. Run it again to add more.",
        "a time of up to 30d, such as 20s, 30min or 8h", TimeLimitNote.Parse);

    /// <summary>Prints the header before any slow work.</summary>
    private static void Announce(SweepFolder folder, RunRequest request, Streams streams)
    {
        var config = folder.Config;
        int threads = Workers.ThreadsFor(request.Threads, FolderAudit.OfNothing(folder.Plan).Missing);
        string limit = request.Duration is { } time ? $"for {NumberText.Duration(time.TotalSeconds)}, up to " : "";
        streams.Say($"Sweep {config.Name}: {limit}{NumberText.Counted(config.Count, "scenario")} under "
            + $"{string.Join(", ", config.Protocols.Select(version => version.Label))}, on {NumberText.Counted(threads, "thread")}");
        streams.Say($"Results folder: {folder.Layout.Root}");
    }

    /// <summary>Simulates the missing parts and shows progress. <paramref name="sharesCores"/> says that the report has begun.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    internal static void Simulate(SweepRunner runner, FolderAudit audit, Streams streams, CancellationToken stop, bool sharesCores = false)
    {
        streams.Say(audit.Damage.Select(damage => $"{damage}; this part is simulated again"));

        // Each part leaves a few megabytes of garbage, and .NET would let hundreds pile up.
        using var collector = new Timer(_ => GC.Collect(), null, TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(20));
        using var awake = new Awake();
        long scenarios = audit.MissingPartCount * (long)audit.Plan[0].ScenarioCount;
        if (awake.NoteFor(scenarios * runner.Folder.Config.Protocols.Count) is { } note)
        {
            streams.Say(note);
        }

        var shortParts = ShortPart.AllIn(runner.Folder.Layout, audit);
        var errors = streams.ErrorsAreTerminal ? streams.Errors : streams.Messages;
        var record = ProgressDisplay.Show(errors, streams.ErrorsAreTerminal, progress => runner.Run(audit, progress, stop));
        if (record.Scenarios > 0)
        {
            var trialsPerS = NumberText.Plain(record.ScenariosPerS * runner.Folder.Config.Protocols.Count);
            streams.Say(
                $"Simulated {NumberText.Counted(record.Scenarios, "scenario")} in {NumberText.Duration(record.ElapsedS)} "
                + $"({trialsPerS} trials/s{(sharesCores ? ", while also working on the report" : "")}):"
                + $" {NumberText.Counted(record.Rows, "row")}, {NumberText.Bytes(record.Bytes)}");
        }

        ChangedRows.Report(shortParts, "this release corrects their trials", streams);
        if (record.Ended == RunEnding.Interrupted)
        {
            streams.Say(runner.Folder.IsShared ? [] : StoredSweep.FinishHint(runner.Folder.Layout, audit.Plan));
            throw new OperationCanceledException(stop);
        }
    }

    internal readonly record struct RunRequest(int Threads, bool Check, ReportRequest Report, bool Open, TimeSpan? Duration)
    {
        public bool SharesCores { get; init; }

        /// <summary>Null unless a comparison takes the place of the report.</summary>
        public WrittenComparison? Comparison { get; init; }
    }
}
