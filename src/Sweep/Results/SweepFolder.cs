using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>A results folder locked for a run. It can be reopened after a crash at any point.</summary>
public sealed class SweepFolder : IDisposable
{
    private const string _partsAreKept = "finished parts are kept.";

    private readonly FolderLock _lock;
    private readonly bool _isNew;
    private readonly byte[] _configText;
    private bool _isReady;

    private SweepFolder(ResultsLayout layout, SweepConfig config, byte[] configText, PartPlan plan, FolderLock taken, bool isNew) =>
        (Layout, Config, _configText, Plan, _lock, _isNew) = (layout, config, configText, plan, taken, isNew);

    /// <summary>The names of its files and folders.</summary>
    public ResultsLayout Layout { get; }

    /// <summary>The config that it was opened for.</summary>
    public SweepConfig Config { get; }

    /// <summary>All parts of the sweep.</summary>
    public PartPlan Plan { get; }

    /// <summary>The least count that keeps all the rows that the folder had when it was opened.</summary>
    internal long FinishedCountBefore { get; private init; }

    /// <summary>Whether other processes may be writing parts too.</summary>
    internal bool IsShared { get; private init; }

    private TimeSpan? TimeLimit { get; init; }

    /// <summary>
    /// Opens or creates a folder, and removes leftover temporary files. The config may differ from a stored one only in name, title,
    /// note and a larger count.
    /// </summary>
    /// <exception cref="OtherSweepException">It contains another sweep.</exception>
    /// <exception cref="ResultsFolderException">It is not a folder, has files in the way, is not writable, or is in use.</exception>
    /// <exception cref="ConfigException">Its copy of the config is damaged.</exception>
    public static SweepFolder Open(string root, SweepConfig config)
    {
        var folder = OpenUnchanged(root, config);
        try
        {
            folder.GetReady();
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Opens a folder for one shard. While another process has it exclusively, waits and calls <paramref name="wait"/> once.
    /// </summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    /// <inheritdoc cref="Open(string, SweepConfig)"/>
    internal static SweepFolder OpenShared(
        string root, SweepConfig config, Action wait, CancellationToken stop, int scenariosPerFullPart = PartPlan.ScenariosPerFullPart) =>
        Open(root, config, scenariosPerFullPart, layout => FolderLock.TakeShared(layout, wait, stop), isShared: true);

    /// <summary>Opens a folder but changes nothing until a sweep runs. Tests pass another part size.</summary>
    internal static SweepFolder OpenUnchanged(string root, SweepConfig config, int scenariosPerFullPart = PartPlan.ScenariosPerFullPart) =>
        Open(root, config, scenariosPerFullPart, FolderLock.Take, isShared: false);

    /// <summary>
    /// The same for <c>run</c>, which may lower the count as long as no stored row is dropped. With a time limit, its parts are
    /// those of a small sweep.
    /// </summary>
    internal static SweepFolder OpenToRun(string root, SweepConfig config, TimeSpan? timeLimit) =>
        Open(root, config, PartPlan.ScenariosPerFullPart, FolderLock.Take, isShared: false, mayShrink: true, timeLimit);

    private static SweepFolder Open(string root, SweepConfig config, int scenariosPerFullPart, Func<ResultsLayout, FolderLock> take,
        bool isShared, bool mayShrink = false, TimeSpan? timeLimit = null) => GuardUse(root, () =>
    {
        var layout = new ResultsLayout(root);
        layout.RequireFolders();
        bool isNew = !Directory.Exists(root);
        CheckContent(layout, isKnown: ReadLock(layout) is not null);
        FolderFlush.Create(root);
        var taken = take(layout);
        try
        {
            // Read again, because another process may have written to the folder before the lock was taken.
            var before = ReadLock(layout);
            PartPlan PlanOf(SweepConfig sweep) => new(sweep.Count, sweep.RowsEvery, scenariosPerFullPart);
            var planBefore = before is null ? null : FolderAudit.InFolder(layout, PlanOf(before));
            long finished = mayShrink && planBefore is not null ? FolderAudit.FinishedCount(layout, planBefore) : 0;
            CheckConfig(layout, before, config, mayShrink ? finished : null);
            FolderAudit.RequireThisModel(layout);
            var plan = FolderAudit.InFolder(layout, timeLimit is null ? PlanOf(config) : PlanOf(config).Unstretched());

            // The config may come from an older folder and carry its model version.
            var today = config.SimulatedBy(Simulation.ModelVersion).CountedAs(FolderAudit.FindIdentity(layout)?.TallyFormat);
            return new SweepFolder(layout, today, ConfigLock.Write(today), plan, taken, isNew && !isShared)
            {
                IsShared = isShared,
                FinishedCountBefore = finished,
                TimeLimit = mayShrink || config.Count != before?.Count ? timeLimit : TimeLimitNote.Find(layout),
            };
        }
        catch
        {
            taken.Undo();
            throw;
        }
    });

    /// <summary>The folder's config, with its parts' model version and tally format; null if there is none.</summary>
    /// <exception cref="ConfigException">The config is damaged.</exception>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    public static SweepConfig? ReadLocked(ResultsLayout layout)
    {
        var config = ReadLock(layout);
        return config is null ? null
            : FolderAudit.FindIdentity(layout) is { } parts ? config.SimulatedBy(parts.ModelVersion).CountedAs(parts.TallyFormat)
            : StoredModel.Find(layout) is { } model ? config.SimulatedBy(model.Version)
            : config;
    }

    /// <summary>Moves <c>results/regions</c> to <c>results/regions-1</c>, or the next free number. Users' files stay.</summary>
    /// <returns>The new path.</returns>
    internal static string SetAside(string root) => GuardUse(root, () =>
    {
        var layout = new ResultsLayout(root);
        FolderLock.Take(layout).Undo();
        string path = Path.TrimEndingDirectorySeparator(root);
        string aside = Enumerable.Range(1, int.MaxValue).Select(number => string.Create(CultureInfo.InvariantCulture, $"{path}-{number}"))
            .First(free => !Path.Exists(free));
        string[] entries = Directory.GetFileSystemEntries(root);
        string[] own = Array.FindAll(entries, entry => ForeignFiles.IsOwn(layout, Path.GetFileName(entry)));
        if (own.Length == entries.Length)
        {
            BusyFile.Change(path, () => Directory.Move(path, aside));
        }
        else
        {
            MoveEntries(layout, own, aside);
        }

        return aside;
    });

    /// <summary>The config moves last, so that what a crash leaves behind is still known as the old sweep.</summary>
    private static void MoveEntries(ResultsLayout layout, string[] entries, string target)
    {
        using var taken = FolderLock.Take(layout);
        FolderFlush.Create(target);
        foreach (string entry in entries.Except([layout.WriterLockPath]).OrderBy(entry => entry == layout.ConfigLockPath))
        {
            BusyFile.Change(entry, () => Directory.Move(entry, Path.Combine(target, Path.GetFileName(entry))));
        }
    }

    private static SweepConfig? ReadLock(ResultsLayout layout)
    {
        try
        {
            return File.Exists(layout.ConfigLockPath) ? ConfigReader.LoadRecord(layout.ConfigLockPath) : null;
        }
        catch (ConfigException damage)
        {
            string remedy = damage.Errors.Any(error => error.IsUnknownName)
                ? "A newer WalSweep wrote this folder. Keep it as it is, and update this program to use it."
                : $"This copy of the config is damaged. Remove it and {Path.GetFileName(layout.ManifestPath)}, then run the same "
                    + $"config again: {_partsAreKept}";
            throw new ConfigException([.. damage.Errors, new ConfigError(new TextPlace(layout.ConfigLockPath), "", remedy)]);
        }
    }

    /// <summary>Closes the folder. If it is unchanged, removes whatever opening it created.</summary>
    public void Dispose()
    {
        if (_isReady)
        {
            _lock.Dispose();
            return;
        }

        try
        {
            _lock.Undo();
            if (_isNew && Directory.Exists(Layout.Root))
            {
                Directory.Delete(Layout.Root);
            }
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            // Another process has changed the folder, so leave it.
        }
    }

    /// <summary>Prepares the folder for new parts. Nothing changes before this call.</summary>
    /// <exception cref="ResultsFolderException">It cannot be written to.</exception>
    internal void GetReady()
    {
        if (!_isReady)
        {
            _isReady = GuardUse(Layout.Root, Prepare);
        }
    }

    private bool Prepare()
    {
        foreach (string folder in Layout.Folders)
        {
            FolderFlush.Create(folder);
        }

        // Skip cells and report, where another process may be writing: see ReportLock.
        foreach (string folder in Layout.Folders.Where(folder => folder != Layout.CellsFolder && folder != Layout.ReportFolder))
        {
            AtomicFile.RemoveTemporaries(folder, name => folder != Layout.Root || ForeignFiles.IsOwn(Layout, name));
        }

        PartSwitch.Recover(Layout, IsShared);

        // Write this first: without it, nothing shows that a timed run's count is only an upper limit.
        TimeLimitNote.Set(Layout, TimeLimit);
        AtomicFile.WriteIfOther(Layout.ConfigLockPath, _configText);
        return true;
    }

    /// <summary>
    /// Checks that the folder still has this config. Two processes can start different sweeps in the same empty folder, and the later
    /// one overwrites the config. If only the counts differ, the larger wins.
    /// </summary>
    /// <exception cref="OtherSweepException">Another sweep replaced the config.</exception>
    internal void RequireOwnConfig()
    {
        if (AtomicFile.HasContent(Layout.ConfigLockPath, _configText) || ReadLock(Layout) is not { } found)
        {
            return;
        }

        if (ChangesIn(ConfigDifference.Between(found, Config)) is { Count: > 0 } changes)
        {
            throw OtherSweepException.OfOtherProcess(Layout.Root, changes);
        }

        if (found.Count < Config.Count)
        {
            AtomicFile.WriteIfOther(Layout.ConfigLockPath, _configText);
        }
    }

    /// <summary>Reports file system errors as an unusable folder. A file that is only open for now does not make it one.</summary>
    private static T GuardUse<T>(string root, Func<T> action)
    {
        try
        {
            return action();
        }
        catch (Exception refusal)
            when (refusal is IOException or UnauthorizedAccessException or StorageException { InnerException: not BusyFileException })
        {
            throw new ResultsFolderException(FolderProblem.Unusable, $"{root} cannot be used for results: {refusal.Message}", refusal);
        }
    }

    /// <summary>A folder without a config must contain no file that a sweep would put at risk.</summary>
    private static void CheckContent(ResultsLayout layout, bool isKnown)
    {
        if (isKnown || !Directory.Exists(layout.Root))
        {
            return;
        }

        string? foreign = ForeignFiles.Find(layout);

        // If the config exists now, another process has just started a sweep, and its lock will keep us out.
        if (foreign is null || File.Exists(layout.ConfigLockPath))
        {
            return;
        }

        throw foreign == Path.GetFileName(layout.ManifestPath) && ForeignFiles.HasParts(layout)
            ? new ResultsFolderException(FolderProblem.StrayFile,
                $"{layout.Root} has lost its {Path.GetFileName(layout.ConfigLockPath)}. Remove {foreign} too, then run the same config "
                    + $"again: {_partsAreKept}")
            : new ResultsFolderException(
                FolderProblem.NotEmpty,
                $"{layout.Root} is not a results folder: it contains \"{foreign}\", which a sweep could overwrite, delete or misread. "
                    + "Nothing in it was changed.");
    }

    /// <summary>Rejects a different sweep, unless no part is finished yet.</summary>
    private static void CheckConfig(ResultsLayout layout, SweepConfig? before, SweepConfig now, long? leastCount)
    {
        if (before is null || !layout.FindRowFiles().Any())
        {
            return;
        }

        var difference = ConfigDifference.Between(before, now);
        var changes = now.Count >= leastCount ? [.. difference.Changes] : ChangesIn(difference);
        if (changes.Count > 0)
        {
            throw difference.IsOfProtocolsOnly(now) && changes.Count == difference.Changes.Count
                ? OtherSweepException.OfOtherVersion(layout.Root, changes)
                : new OtherSweepException(layout.Root, changes) { LeastCount = leastCount };
        }
    }

    /// <summary>The forbidden changes: anything that alters rows, and a smaller count.</summary>
    private static List<string> ChangesIn(ConfigDifference difference)
    {
        List<string> changes = [.. difference.Changes];
        if (difference.CountAfter < difference.CountBefore)
        {
            changes.Add(string.Create(
                CultureInfo.InvariantCulture,
                $"count was {difference.CountBefore} and is now {difference.CountAfter}: a sweep cannot drop scenarios"));
        }

        return changes;
    }
}
