using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Slides;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Simulates what <c>--compare</c> and <c>--goal</c> ask, prints its table, and writes <c>comparison/</c>.</summary>
internal sealed class WrittenComparison(ResultsLayout layout, ComparisonQuestion question, ReportRequest request, Streams streams)
{
    private const int _widestLine = 100;
    private const string _csvName = $"{ValueComparison.Name}.csv";

    private static readonly string[] _pictureNames = [ComparisonPage.PngName, ComparisonPage.SvgName];

    private Lab? _lab;
    private Task<IComparison>? _simulation;

    /// <summary>Whether <c>--set</c> can be added to the command: it is a <c>run</c> that names no folder.</summary>
    public bool TakesSettings { get; init; }

    /// <summary>The config as the user wrote it, if the command has that. The folder's lock has lost the units of its rates.</summary>
    public SweepConfig? Typed { get; init; }

    /// <summary>Fails before the work starts if a file cannot be written.</summary>
    /// <inheritdoc cref="OutputFile.Require"/>
    public void Reserve() => AnswerFolder.Reserve(layout.ComparisonFolder, [_csvName, ComparisonPage.FileName, .. _pictureNames]);

    /// <summary>Begins to simulate beside the sweep. <see cref="Write"/> then finds the result, or the failure.</summary>
    public Task Begin(SweepConfig config, CancellationToken stop)
    {
        _simulation = InParallel.Begin(() => Simulate(config, swept: config.Count, stop));
        return _simulation;
    }

    /// <summary>Also writes the sweep's cells. Returns the exit code.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public int Write(bool open, CancellationToken stop)
    {
        var sweep = WrittenReport.Write(layout, request with { Report = false }, streams, stop).Sweep;
        WarnOfOtherPrograms(sweep.Config);
        var comparison = AwaitResult(sweep, stop);

        // Reading the config has printed its own.
        streams.Say(comparison.Warnings.Except(sweep.Config.Warnings.Select(own => own.Message)).Select(text => $"warning: {text}"));
        try
        {
            WriteFiles(comparison, stop);
        }
        finally
        {
            // The answer is worth having even if the disk is full.
            Give(comparison);
        }

        var page = Path.Combine(layout.ComparisonFolder, ComparisonPage.FileName);
        FileLink.Say("Comparison: ", page, "", streams);
        if (open)
        {
            Browser.Open(page, streams);
        }

        var exitCode = sweep.CheckFinished("its stored rows cover", streams);
        return exitCode == ExitCode.Done && comparison is GoalAnswer { IsMet: false } ? ExitCode.Unequal : exitCode;
    }

    private void WarnOfOtherPrograms(SweepConfig config)
    {
        foreach (var version in config.Protocols.Where(version => version.Record is not null))
        {
            streams.Say($"warning: {version.Label} is left out, because only the program that defines it can simulate it.");
        }

        if (config.ModelVersion != Simulation.ModelVersion)
        {
            streams.Say("warning: the comparison uses today's model, but the stored rows are from an earlier one.");
        }
    }

    private IComparison AwaitResult(StoredSweep sweep, CancellationToken stop)
    {
        var swept = sweep.Audit.FinishedScenarios;
        var search = question as GoalQuestion;
        var scenarios = search?.SizeFor(sweep.Config, swept) ?? ValueComparison.SizeFor(sweep.Config, swept);
        streams.Say($"{(search is null ? "Comparing" : "Searching")} on the first {NumberText.Counted(scenarios, "scenario")}");
        string Work() => _lab?.Progress.DoneShare is < 1 and var share
            ? $"the comparison ({NumberText.Percent(share)})"
            : "short sequences of faults";
        using var progress = ProgressDisplay.SayWhileWaiting(streams, () => [search is null ? Work() : $"values of {search.Setting.Key}"]);
        return _simulation?.GetAwaiter().GetResult() ?? Simulate(sweep.Config, swept, stop);
    }

    private IComparison Simulate(SweepConfig stored, long swept, CancellationToken stop)
    {
        if (Typed is null && NeedsUnitsOfRates(stored))
        {
            throw new UsageException($"{CompareTerm.Option} {VolumeParameters.EntryBytes.Key}: a results folder does not say whether its "
                + "rates were given in MB/s, and that decides the answer. Use run with your config instead.");
        }

        var config = Typed?.EndingAt(stored.Count) ?? stored;
        _lab = new(stop);
        return InParallel.Within<IComparison>(request.Threads, () => question is GoalQuestion search
            ? GoalAnswer.Run(config, search, swept, _lab)
            : ValueComparison.Run(config, question, swept, _lab));
    }

    /// <summary>A config that varies or compares the size of entries cannot have its rates in MB/s.</summary>
    private bool NeedsUnitsOfRates(SweepConfig stored)
    {
        var size = VolumeParameters.EntryBytes;
        var isAsked = question.Keys.Any(key => key.Name == size.Key);
        return isAsked && stored.Specs[size] is ConstantSpec && !stored.Compare.Any(term => term.Key == size.Key);
    }

    private void Give(IComparison comparison)
    {
        IEnumerable<string> Wrap(string text) => TerminalLayout.Wrap(text, Math.Min(streams.Width, _widestLine));
        streams.Give(["", .. Wrap(DisplayText.Clean(comparison.Title)), ""]);
        foreach (var notice in comparison.Defaults)
        {
            streams.Give([.. Wrap(notice.Text), .. Remedy(notice, (ValueComparison)comparison)]);
        }

        streams.Give(comparison.Defaults.Count > 0 ? [""] : []);
        streams.Give(comparison.Table.Lines(streams.Width));
        streams.Give(comparison.Notes is [_, ..] notes ? ["", .. notes.SelectMany(Wrap)] : []);
    }

    private string[] Remedy(DefaultNotice notice, ValueComparison comparison)
    {
        if (TakesSettings || notice.Options.Length == 0)
        {
            return notice.Lines[1..];
        }

        string[] count = comparison.Scenarios < comparison.Sweep.Count ? ["--count", $"{comparison.Scenarios}"] : [];
        string[] changes = [.. notice.Options, .. question.Terms.SelectMany(term => new[] { CompareTerm.Option, $"{term}" }), .. count];
        var root = Path.TrimEndingDirectorySeparator(layout.Root);
        var named = Path.GetFileName(root) is "." or ".." ? Path.GetFullPath(root) : root;
        var folder = new SweepCommands(comparison.Sweep, named).Beside("lifted", changes);
        return [$"{notice.Purpose}:", $"    {CommandText.Of(["run", layout.ConfigLockPath, .. changes, "--out", folder])}"];
    }

    private void WriteFiles(IComparison comparison, CancellationToken stop)
    {
        var pictures = request.Slides ? Draw(comparison) : [];
        using var taken = ReportLock.Take(layout, () => streams.Say($"Waiting for another process that writes in {layout.Root}"), stop);
        var folder = new AnswerFolder(layout.ComparisonFolder, streams) { ListsFiles = request.Verbose };
        var page = Encoding.UTF8.GetBytes(ComparisonPage.Write(comparison, pictures.GetValueOrDefault(ComparisonPage.SvgName)));
        var csv = OutputFile.BytesOf(comparison.ForFile.WriteCsv);

        // After a kill, no picture of an earlier question may lie beside the new table.
        folder.Write(
            [(_csvName, csv), .. pictures.Select(picture => (picture.Key, picture.Value)), (ComparisonPage.FileName, page)],
            stale: [.. _pictureNames, ComparisonPage.FileName]);
    }

    private Dictionary<string, byte[]> Draw(IComparison comparison)
    {
        Dictionary<string, byte[]> pictures = [];
        var problem = PngPictures.ProblemOf(() =>
        {
            var slide = comparison is GoalAnswer { Chart: { } chart }
                ? Slide.Of(chart.Title, chart.Origin, chart.Picture)
                : EstimateSlide.Of((ValueComparison)comparison);
            var png = InParallel.Within(request.Threads, () => InParallel.Begin(slide.ToPng));
            pictures = new() { [ComparisonPage.SvgName] = slide.ToSvg(), [ComparisonPage.PngName] = png.GetAwaiter().GetResult() };
        });
        streams.Say(problem is null ? [] : [$"The comparison has no slide: {problem}"]);
        return pictures;
    }
}
