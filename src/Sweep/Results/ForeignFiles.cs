using System.IO.Enumeration;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Results;

/// <summary>Keeps a sweep out of a folder in which it could overwrite, delete or misread someone else's file.</summary>
internal static class ForeignFiles
{
    /// <summary>A subfolder can be a link to an empty disk, which has this entry.</summary>
    private const string _lostAndFound = "lost+found";

    /// <summary>The names of a report's files depend on the results, so any file of these types is at risk.</summary>
    private static readonly string[] _reportTypes = [".html", ".csv", ".json", ".svg", ".png", ".pdf"];

    /// <summary>Whether a sweep has stored parts here. If so, the subfolders are ours even if the config is lost.</summary>
    public static bool HasParts(ResultsLayout layout) =>
        FolderAudit.FindIdentity(layout) is not null || layout.FindRowFiles().Any(HasOurRows);

    /// <summary>The relative path of the first entry at risk in a folder without a config; null if there is none.</summary>
    public static string? Find(ResultsLayout layout)
    {
        string[] folders = [.. layout.Folders, Path.GetDirectoryName(layout.RowsFolder)!, Path.GetDirectoryName(layout.ReceiptsFolder)!];
        var ownFolders = folders.Select(folder => Path.GetRelativePath(layout.Root, folder));
        string[] searched = HasParts(layout) ? [layout.Root] : folders;
        return searched.Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFileSystemEntries(folder).Order(StringComparer.Ordinal))
            .Select(path => Path.GetRelativePath(layout.Root, path))
            .Except(ownFolders)
            .FirstOrDefault(path => IsAtRisk(layout, path));
    }

    /// <summary>Whether an entry at the top of a results folder belongs to its sweep.</summary>
    public static bool IsOwn(ResultsLayout layout, string name) =>
        layout.Owns(name) || name == Path.GetFileName(layout.ReportFolder) || IsOwnTemporary(layout, name);

    private static bool IsAtRisk(ResultsLayout layout, string relativePath)
    {
        string name = Path.GetFileName(relativePath);
        bool IsNamedLike(string path) => name.Equals(Path.GetFileName(path), StringComparison.OrdinalIgnoreCase);
        bool EndsWith(string ending) => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase);
        bool IsIn(string folder) => Path.GetDirectoryName(relativePath) == Path.GetRelativePath(layout.Root, folder);
        if (name == relativePath)
        {
            return IsNamedLike(layout.ManifestPath) || IsNamedLike(layout.ConfigLockPath);
        }

        if (PathText.IsSystemFile(name) || name == _lostAndFound)
        {
            return false;
        }

        if (name.StartsWith(AtomicFile.TemporaryPrefix, StringComparison.Ordinal))
        {
            return EndsWith(AtomicFile.TemporarySuffix) ? !IsOwnTemporary(layout, name) : name == OwnFiles.ListName;
        }

        if (IsIn(layout.ReportFolder))
        {
            return _reportTypes.Any(EndsWith);
        }

        if (IsIn(layout.CellsFolder))
        {
            return EndsWith(".parquet");
        }

        // Other tools read everything under rows/ as one table.
        return IsIn(Path.GetDirectoryName(layout.RowsFolder)!) || IsIn(layout.RowsFolder) || IsIn(layout.ReceiptsFolder);
    }

    private static bool IsOwnTemporary(ResultsLayout layout, string name)
    {
        string[] targets =
        [
            Path.GetFileName(layout.ConfigLockPath), Path.GetFileName(layout.ManifestPath), Path.GetFileName(layout.TimeLimitPath),
            "part-*.parquet", "part-*.json", "progress.*_*_*", RunRecord.FilePattern,
        ];
        bool Matches(string pattern) =>
            FileSystemName.MatchesSimpleExpression($"{AtomicFile.TemporaryPrefix}{pattern}{AtomicFile.TemporarySuffix}", name);
        return targets.Any(target => Matches(target) || Matches($"{target}.*_*_*"));
    }

    /// <summary>Other tools name their files part-00000.parquet too.</summary>
    private static bool HasOurRows(string path)
    {
        try
        {
            using var reader = RowReader.Open(path);
            return true;
        }
        catch (ParquetFormatException)
        {
            return false;
        }
    }
}
