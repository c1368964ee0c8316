using System.IO.Enumeration;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Results;

/// <summary>Keeps a sweep out of a folder with someone else's files, which it could overwrite or delete.</summary>
internal static class ForeignFiles
{
    private const string _runRecordPattern = "????????T??????.???Z-*.json";

    /// <summary>A subfolder can be a link to an empty disk, which has this entry.</summary>
    private const string _lostAndFound = "lost+found";

    /// <summary>Whether a sweep has stored parts here. If so, the subfolders are ours even if the config is lost.</summary>
    public static bool HasParts(ResultsLayout layout) =>
        FolderAudit.FindIdentity(layout) is not null || layout.FindRowFiles().Any(HasOurRows);

    /// <summary>The relative path of the first foreign entry in a folder without a config; null if there is none.</summary>
    public static string? Find(ResultsLayout layout)
    {
        string[] folders = [.. layout.Folders, Path.GetDirectoryName(layout.RowsFolder)!, Path.GetDirectoryName(layout.ReceiptsFolder)!];
        var ownFolders = folders.Select(folder => Path.GetRelativePath(layout.Root, folder));
        string[] searched = HasParts(layout) ? [layout.Root] : folders;
        return searched.Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFileSystemEntries(folder).Order(StringComparer.Ordinal))
            .Select(path => Path.GetRelativePath(layout.Root, path))
            .Except(ownFolders)
            .FirstOrDefault(path => !IsAllowed(layout, path));
    }

    /// <summary>Allows the leftovers of a killed run, and hidden files that a sweep never changes, such as <c>.gitignore</c>.</summary>
    private static bool IsAllowed(ResultsLayout layout, string relativePath)
    {
        string name = Path.GetFileName(relativePath);
        bool isInSubfolder = name != relativePath;
        if (PathText.IsSystemFile(name))
        {
            return true;
        }

        if (!name.StartsWith(AtomicFile.TemporaryPrefix, StringComparison.Ordinal))
        {
            return isInSubfolder && (name == _lostAndFound || FileSystemName.MatchesSimpleExpression(_runRecordPattern, name));
        }

        if (name.EndsWith(AtomicFile.TemporarySuffix, StringComparison.OrdinalIgnoreCase))
        {
            return IsOwnTemporary(layout, name);
        }

        return !isInSubfolder || name != OwnFiles.ListName;
    }

    private static bool IsOwnTemporary(ResultsLayout layout, string name)
    {
        string[] targets =
        [
            Path.GetFileName(layout.ConfigLockPath), Path.GetFileName(layout.ManifestPath), Path.GetFileName(layout.TimeLimitPath),
            "part-*.parquet", "part-*.json", "progress.*_*_*", _runRecordPattern,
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
