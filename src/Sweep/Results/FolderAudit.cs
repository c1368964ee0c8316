using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>Which parts of a sweep are in a results folder.</summary>
public sealed class FolderAudit
{
    private readonly List<PartReceipt> _finished = [];
    private readonly List<string> _damage = [];
    private readonly Range _parts;

    private FolderAudit(PartPlan plan, Shard shard) => (Plan, _parts) = (plan, shard.PartsOf(plan.PartCount));

    /// <summary>All parts of the sweep.</summary>
    public PartPlan Plan { get; }

    /// <summary>
    /// The receipts of the finished parts, in order, without their tallies. The short last part of an earlier, smaller count is among
    /// them. It is <see cref="Missing"/> too, until the whole part replaces it.
    /// </summary>
    public IReadOnlyList<PartReceipt> Finished => _finished;

    /// <summary>The finished parts that need no more scenarios.</summary>
    internal IEnumerable<PartReceipt> Whole => _finished.Where(receipt => receipt.Scenarios == Plan[receipt.Part].ScenarioCount);

    /// <summary>One message per damaged part. Such parts count as missing.</summary>
    public IReadOnlyList<string> Damage => _damage;

    /// <summary>Whether every part is finished.</summary>
    public bool IsComplete => MissingPartCount == 0;

    /// <summary>Number of parts that are missing.</summary>
    public int MissingPartCount => _parts.End.Value - _parts.Start.Value - Whole.Count();

    /// <summary>Scenarios of the finished parts.</summary>
    public long FinishedScenarios => _finished.Sum(receipt => receipt.Scenarios);

    /// <summary>Scenarios of the missing parts.</summary>
    internal long MissingScenarios => IsComplete
        ? 0
        : Plan[_parts.End.Value - 1].EndScenario - Plan[_parts.Start.Value].FirstScenario - Whole.Sum(receipt => receipt.Scenarios);

    /// <summary>Rows of the finished parts.</summary>
    public long FinishedRows => _finished.Sum(receipt => receipt.Rows);

    /// <summary>The missing parts, in order.</summary>
    public IEnumerable<Part> Missing
    {
        get
        {
            HashSet<int> whole = [];
            foreach (var receipt in Whole)
            {
                whole.Add(receipt.Part);
            }

            for (var index = _parts.Start.Value; index < _parts.End.Value; index++)
            {
                if (!whole.Contains(index))
                {
                    yield return Plan[index];
                }
            }
        }
    }

    /// <summary>The audit of a folder that does not exist.</summary>
    public static FolderAudit OfNothing(PartPlan plan) => new(plan, Shard.Whole);

    /// <summary>
    /// Scans a folder without reading rows. A part is finished if its receipt matches the sweep and its scenarios, and its file has the
    /// stated length. Finished receipts are passed to <paramref name="visit"/> with their tallies. Parts from an earlier release are
    /// accepted if they share one model version, but <see cref="SweepFolder.Open(string, SweepConfig)"/> will not add to them.
    /// </summary>
    /// <exception cref="OtherSweepException">A part belongs to another sweep.</exception>
    /// <exception cref="ResultsFolderException">A file or folder is where it does not belong.</exception>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    public static FolderAudit Of(
        ResultsLayout layout, PartPlan plan, SweepIdentity sweep, int protocolCount, Action<PartReceipt>? visit = null) =>
        Of(layout, plan, InCellsOf(FindIdentity(layout), sweep), protocolCount, Shard.Whole, visit);

    /// <summary>An earlier release may have chosen other cells than today's, and a folder keeps them.</summary>
    private static SweepIdentity InCellsOf(SweepIdentity? stored, SweepIdentity sweep) =>
        stored is not null && CountsFormat.AreReadable(stored.TallyFormat, sweep.TallyFormat)
            ? sweep with { TallyFormat = stored.TallyFormat }
            : sweep;

    /// <summary>Scans only one shard's parts.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    /// <inheritdoc cref="Of(ResultsLayout, PartPlan, SweepIdentity, int, Action{PartReceipt}?)"/>
    internal static FolderAudit Of(ResultsLayout layout, PartPlan plan, SweepIdentity sweep, int protocolCount, Shard shard,
        Action<PartReceipt>? visit, CancellationToken stop = default)
    {
        plan = InFolder(layout, plan);
        var audit = new FolderAudit(plan, shard);
        SweepIdentity? expected = null, latest = null;
        StorageException.Guard(layout.Root, () =>
        {
            layout.RequireFolders();
            RequireNoDirectories(layout);
            var files = PartFiles(layout, plan, audit._parts);
            foreach (var bundle in PartsByBundle(files))
            {
                foreach (var (path, read) in ReceiptsOf(bundle, layout, withTally: visit is not null))
                {
                    stop.ThrowIfCancellationRequested();
                    if (read is not { } receipts)
                    {
                        audit._damage.Add($"{path} is not a receipt");
                        continue;
                    }

                    var found = receipts.Parts[0].Sweep;
                    expected ??= AsStored(sweep, found);
                    if (!found.GoesWith(expected))
                    {
                        throw OtherSweepException.Of(layout.Root, path, found, expected);
                    }

                    // Equal identities share one object, because a sweep can have a million receipts.
                    latest = found == latest ? latest : found;
                    var finished = new List<PartReceipt>();
                    for (var place = 0; place < receipts.Parts.Count; place++)
                    {
                        var stored = receipts.Parts[place];
                        if (audit.IsFinished(receipts.First + place, stored, path, layout, files, protocolCount))
                        {
                            finished.Add(stored);
                        }
                    }

                    if (finished.Count > 0)
                    {
                        // A bundle still counts parts whose rows were lost. Those counts are valid, and the rows will be simulated
                        // again.
                        visit?.Invoke(receipts.Sum);
                        audit._finished.AddRange(finished.Select(receipt => receipt with { Sweep = latest }));
                    }
                }
            }
        });
        return audit;
    }

    /// <summary>The least count that keeps all stored rows; 0 if there are none. A part without a receipt counts as whole.</summary>
    internal static long FinishedCount(ResultsLayout layout, PartPlan plan)
    {
        if (layout.FindRowFiles().Max(path => ResultsLayout.PartOfFile(Path.GetFileName(path))) is not { } last)
        {
            return 0;
        }

        var part = plan[Math.Min(last, plan.PartCount - 1)];
        return ReceiptFile.Read(layout, last, withTally: false)?.Parts[0] is { } receipt && IsCutShort(receipt, part)
            ? receipt.EndScenario
            : part.EndScenario;
    }

    /// <summary>A part's receipt; null unless the part is finished.</summary>
    internal static PartReceipt? FindFinished(ResultsLayout layout, Part part, long rows)
    {
        int bundle = ReceiptBundle.Of(part.Index);
        var found = ReceiptFile.Read(layout, part.Index, withTally: false)?.Parts[0]
            ?? ReceiptFile.ReadBundle(layout, bundle, withTally: false)?.Parts[part.Index % ReceiptBundle.PartCount];
        return found is not null && Contradiction(found, part, rows) is null
            && new FileInfo(layout.RowsPath(part.Index)) is { Exists: true } file && LengthOf(file) == found.Bytes ? found : null;
    }

    /// <summary>The numbers of the parts that have files, in order, and split where a bundle ends.</summary>
    private static List<int[]> PartsByBundle(Dictionary<int, FileInfo> files)
    {
        int[] parts = [.. files.Keys];
        Array.Sort(parts);
        List<int[]> bundles = [];
        var first = 0;
        for (var end = 1; end <= parts.Length; end++)
        {
            if (end == parts.Length || ReceiptBundle.Of(parts[end]) != ReceiptBundle.Of(parts[first]))
            {
                bundles.Add(parts[first..end]);
                first = end;
            }
        }

        return bundles;
    }

    /// <summary>
    /// Reads the receipts of one bundle's parts; the content of a damaged file is null. Another process may be bundling them
    /// concurrently, but it writes the bundle before deleting the single receipts.
    /// </summary>
    private static List<FoundFile> ReceiptsOf(int[] parts, ResultsLayout layout, bool withTally)
    {
        int bundle = ReceiptBundle.Of(parts[0]);
        string path = layout.BundlePath(bundle);
        var bundled = ReceiptFile.ReadBundle(layout, bundle, withTally);
        if (bundled is not null && !Array.Exists(parts, part => AwaitsLongerRows(layout, part, bundled)))
        {
            return [new(path, bundled)];
        }

        List<FoundFile> single = [];
        foreach (int part in parts)
        {
            if (Path.Exists(layout.ReceiptPath(part)))
            {
                single.Add(new(layout.ReceiptPath(part), ReceiptFile.Read(layout, part, withTally)));
            }
        }

        bool isWhole = single.Count == parts.Length && single.TrueForAll(file => file.Content is not null);
        if (isWhole || bundled is not null || !Path.Exists(path))
        {
            return single;
        }

        var newer = ReceiptFile.ReadBundle(layout, bundle, withTally);
        return newer is null ? [.. single, new(path, Content: null)] : [new(path, newer)];
    }

    /// <summary>A merge copies a bundle before the rows that replace a short part. Until then, the single receipts count.</summary>
    private static bool AwaitsLongerRows(ResultsLayout layout, int part, ReceiptFile bundle) =>
        File.Exists(layout.ReceiptPath(part))
        && ReceiptFile.Read(layout, part, withTally: false)?.Parts[0] is { } single
        && single.Scenarios < bundle.Parts[part - bundle.First].Scenarios
        && single.Bytes == LengthOf(new FileInfo(layout.RowsPath(part)));

    /// <summary>Whether a part matches its receipt. Records any damage.</summary>
    private bool IsFinished(
        int index, PartReceipt receipt, string path, ResultsLayout layout, Dictionary<int, FileInfo> files, int protocolCount)
    {
        // A bundle also has parts of other shards, and parts whose rows were lost.
        if (!files.TryGetValue(index, out var file))
        {
            return false;
        }

        var part = IsCutShort(receipt, Plan[index]) ? receipt.Range : Plan[index];
        if (Contradiction(receipt, part, Plan.StoredScenariosOf(part) * protocolCount) is { } contradiction)
        {
            _damage.Add($"{path} {contradiction}");
            return false;
        }

        var bytes = LengthOf(file);
        if (bytes != receipt.Bytes)
        {
            var rowsPath = layout.RowsPath(index);
            _damage.Add(string.Create(CultureInfo.InvariantCulture, $"{rowsPath} has {bytes} bytes instead of {receipt.Bytes}"));
            return false;
        }

        return true;
    }

    /// <summary>Adapts a plan to the folder's existing part length.</summary>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    internal static PartPlan InFolder(ResultsLayout layout, PartPlan plan) => plan.CutAs(FindReceipt(layout, plan.IsWhole));

    /// <summary>The identity of the folder's first receipt; null if it has no receipts.</summary>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    internal static SweepIdentity? FindIdentity(ResultsLayout layout) => FindReceipt(layout, _ => true)?.Sweep;

    /// <summary>Prevents mixing the outcomes of two model versions.</summary>
    /// <exception cref="OtherSweepException">The folder has another model version.</exception>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    internal static void RequireThisModel(ResultsLayout layout)
    {
        if (StoredModel.Find(layout) is { Version: not Simulation.ModelVersion } model)
        {
            throw OtherSweepException.OfOtherModel(layout.Root, model);
        }
    }

    internal static PartReceipt? FindReceipt(ResultsLayout layout, Func<PartReceipt, bool> isWanted) =>
        StorageException.Guard(layout.Root, () => Directory.Exists(layout.ReceiptsFolder)
            ? PathText.FilesIn(layout.ReceiptsFolder, "*.json").Order(StringComparer.Ordinal)
                .SelectMany(ReceiptFile.ReadAny).FirstOrDefault(isWanted)
            : null);

    /// <summary>The identity to expect of stored parts. An earlier release may have had another model.</summary>
    private static SweepIdentity AsStored(SweepIdentity sweep, SweepIdentity stored) =>
        stored.ModelVersion == sweep.ModelVersion ? sweep : InCellsOf(stored, sweep) with { ModelVersion = stored.ModelVersion };

    /// <summary>Whether an earlier, smaller count ended within this part.</summary>
    private static bool IsCutShort(PartReceipt receipt, Part part) =>
        receipt.Part == part.Index && receipt.FirstScenario == part.FirstScenario && receipt.Scenarios > 0
        && receipt.Scenarios < part.ScenarioCount;

    /// <summary>How a receipt contradicts the part or the config; null if it does not.</summary>
    private static string? Contradiction(PartReceipt receipt, Part part, long rows) =>
        receipt.Range != part ? "is the receipt of other scenarios"
        : receipt.Rows != rows ? string.Create(CultureInfo.InvariantCulture, $"states {receipt.Rows} rows instead of {rows}")
        : !FieldRules.IsSha256(receipt.Sha256) ? "states no SHA-256"
        : null;

    /// <summary>Follows symbolic links.</summary>
    private static long LengthOf(FileInfo file) =>
        file.LinkTarget is null ? file.Length
            : file.ResolveLinkTarget(returnFinalTarget: true) is FileInfo { Exists: true } target ? target.Length : 0;

    /// <summary>A directory in place of a file would otherwise fail the run only after the work.</summary>
    private static void RequireNoDirectories(ResultsLayout layout)
    {
        var receipts = new DirectoryInfo(layout.ReceiptsFolder);
        string? directory = (receipts.Exists ? receipts.EnumerateDirectories() : []).Select(found => found.FullName)
            .Append(layout.ManifestPath).FirstOrDefault(Directory.Exists);
        if (directory is not null)
        {
            throw new ResultsFolderException(
                FolderProblem.StrayFile, $"{directory} is a folder where only files belong. Move it elsewhere.");
        }
    }

    /// <summary>The row files of a range of parts. Rejects stray files.</summary>
    private static Dictionary<int, FileInfo> PartFiles(ResultsLayout layout, PartPlan plan, Range parts)
    {
        var files = new Dictionary<int, FileInfo>();
        var folder = new DirectoryInfo(layout.RowsFolder);
        foreach (var found in folder.Exists ? folder.EnumerateFileSystemInfos() : [])
        {
            if (found is not FileInfo file)
            {
                throw new ResultsFolderException(FolderProblem.StrayFile,
                    $"{Path.Combine(layout.RowsFolder, found.Name)} is a folder among the rows. Move it elsewhere.");
            }

            if (ResultsLayout.PartOfFile(file.Name) is { } part && part < plan.PartCount)
            {
                if (part >= parts.Start.Value && part < parts.End.Value)
                {
                    files.Add(part, file);
                }
            }
            else if (!file.Name.StartsWith(AtomicFile.TemporaryPrefix, StringComparison.Ordinal) && !PathText.IsSystemFile(file.Name))
            {
                throw new ResultsFolderException(
                    FolderProblem.StrayFile,
                    $"{Path.Combine(layout.RowsFolder, file.Name)} does not belong to this sweep. Move it elsewhere: "
                        + "whoever reads the rows would read it too.");
            }
        }

        return files;
    }

    private sealed record FoundFile(string Path, ReceiptFile? Content);
}
