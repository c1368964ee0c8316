using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>The names of the files and folders in a results folder (docs/results.md).</summary>
/// <param name="Root">The folder.</param>
public sealed record ResultsLayout(string Root)
{
    /// <summary>Constant even in a sharded sweep: paths do not depend on who simulates a part.</summary>
    private const string _shard = "shard=00000";

    private const string _prefix = "part-";
    private const string _extension = ".parquet";

    /// <summary>The resolved configuration.</summary>
    public string ConfigLockPath => Path.Combine(Root, ConfigLock.FileName);

    /// <summary>The table of contents.</summary>
    public string ManifestPath => Path.Combine(Root, "manifest.json");

    /// <summary>Locked by the process that runs the sweep. It is empty.</summary>
    public string WriterLockPath => Path.Combine(Root, ".lock");

    /// <summary>Locked by the process that writes cells and report. It is empty.</summary>
    public string ReportLockPath => Path.Combine(Root, ".report.lock");

    /// <summary>Folder of the parts.</summary>
    public string RowsFolder => Path.Combine(Root, "rows", _shard);

    /// <summary>Folder of their receipts.</summary>
    public string ReceiptsFolder => Path.Combine(Root, "receipts", _shard);

    /// <summary>Folder of the counts of maps.</summary>
    public string CellsFolder => Path.Combine(Root, "cells");

    /// <summary>Folder of the report.</summary>
    public string ReportFolder => Path.Combine(Root, "report");

    /// <summary>Folder of the table and slide of <c>--compare</c>.</summary>
    internal string ComparisonFolder => Path.Combine(Root, "comparison");

    /// <summary>Folder of the records of runs.</summary>
    public string RunsFolder => Path.Combine(Root, "runs");

    /// <summary>What the last report simulated itself. It only saves time, and can be deleted.</summary>
    internal string SavedTrialsPath => Path.Combine(RunsFolder, ".report.cache");

    /// <inheritdoc cref="TimeLimitNote"/>
    internal string TimeLimitPath => Path.Combine(RunsFolder, ".time-limit");

    /// <summary>Every folder that contains files.</summary>
    public IReadOnlyList<string> Folders => [Root, RowsFolder, ReceiptsFolder, CellsFolder, ReportFolder, RunsFolder];

    /// <summary>Checks that no file is in place of a folder.</summary>
    /// <exception cref="ResultsFolderException">A file or a broken link is.</exception>
    public void RequireFolders()
    {
        foreach (string folder in Folders.SelectMany<string, string>(folder =>
            folder == Root ? [folder] : [Path.GetDirectoryName(folder)!, folder]))
        {
            var file = new FileInfo(folder);
            if (!Directory.Exists(folder) && (file.Exists || file.LinkTarget is not null))
            {
                string found = file.LinkTarget is { } target && file.ResolveLinkTarget(returnFinalTarget: true) is not { Exists: true }
                    ? $"a link to \"{target}\", which is not there"
                    : "a file";
                throw new ResultsFolderException(FolderProblem.Unusable, $"{folder} is {found}; expected a folder for the results");
            }
        }
    }

    /// <summary>The file of a part.</summary>
    public string RowsPath(int part) => Path.Combine(RowsFolder, NameOf(part) + _extension);

    /// <summary>The files of rows that exist, in any order.</summary>
    internal IEnumerable<string> FindRowFiles() => Directory.Exists(RowsFolder)
        ? Directory.EnumerateFiles(RowsFolder).Where(path => PartOfFile(Path.GetFileName(path)) is not null)
        : [];

    /// <summary>The receipt of a part.</summary>
    public string ReceiptPath(int part) => Path.Combine(ReceiptsFolder, NameOf(part) + ".json");

    /// <summary>The receipts of many parts: see <see cref="ReceiptBundle"/>.</summary>
    internal string BundlePath(int bundle) =>
        Path.Combine(
            ReceiptsFolder,
            string.Create(CultureInfo.InvariantCulture,
                $"parts-{bundle * ReceiptBundle.PartCount:D5}-{((bundle + 1) * ReceiptBundle.PartCount) - 1:D5}.json"));

    /// <summary>The file of a part, relative to the folder and with forward slashes.</summary>
    public static string RelativeRowsPath(int part) => $"rows/{_shard}/{NameOf(part)}{_extension}";

    /// <summary>The part whose file has this name, or null.</summary>
    public static int? PartOfFile(string name)
    {
        string digits = name.StartsWith(_prefix, StringComparison.Ordinal) && name.EndsWith(_extension, StringComparison.Ordinal)
            ? name[_prefix.Length..^_extension.Length] : "";
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int part) && NameOf(part) + _extension == name
            ? part : null;
    }

    /// <summary>The results folder that owns a file, or null. Reports and users' files have no owner.</summary>
    /// <exception cref="IOException">A link on the way cannot be followed.</exception>
    internal static ResultsLayout? OwnerOf(string path)
    {
        string full = Path.GetFullPath(path);
        for (string? root = Path.GetDirectoryName(full); root is not null; root = Path.GetDirectoryName(root))
        {
            var layout = new ResultsLayout(root);
            if (File.Exists(layout.ConfigLockPath) && layout.Owns(Path.GetRelativePath(root, full)))
            {
                return layout;
            }

            // Windows fails to resolve the root of a drive or share, which is never a link.
            if (Path.GetDirectoryName(root) is not null && Directory.Exists(root)
                && Directory.ResolveLinkTarget(root, returnFinalTarget: true) is { } target)
            {
                return OwnerOf(Path.Combine(target.FullName, Path.GetRelativePath(root, full)));
            }
        }

        return null;
    }

    internal bool Owns(string relativePath)
    {
        string first = relativePath.Split(Path.DirectorySeparatorChar)[0];
        string[] owned =
        [
            ConfigLockPath, ManifestPath, WriterLockPath, ReportLockPath, Path.GetDirectoryName(RowsFolder)!,
            Path.GetDirectoryName(ReceiptsFolder)!, CellsFolder, RunsFolder,
        ];
        return owned.Any(path => first.Equals(Path.GetFileName(path), PathText.Comparison));
    }

    private static string NameOf(int part) => string.Create(CultureInfo.InvariantCulture, $"{_prefix}{part:D5}");
}
