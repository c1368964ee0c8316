using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// The version of a shipped config that began a results folder. With it, the command that began a sweep still resumes it after an update.
/// </summary>
/// <param name="Name">The shipped config's name.</param>
/// <param name="Config">That version, with the command's overrides.</param>
/// <param name="Layout">The results folder.</param>
internal sealed record EarlierConfig(string Name, SweepConfig Config, ResultsLayout Layout)
{
    /// <summary>The subfolder of <c>configs</c> with the earlier versions, such as <c>overnight.release-3.json</c>.</summary>
    public const string Folder = "earlier";

    /// <summary>The file in <see cref="Folder"/> with a line for each version of each shipped sweep, oldest first.</summary>
    public const string DigestsFile = "digests.txt";

    public string Notice =>
        $"{Layout.Root} was started with an earlier version of the {Name} config, and keeps that version.\n"
        + "To run the new config instead, choose another folder with --out.";

    /// <summary>Null if the folder fits today's config, or if no earlier version explains why it does not.</summary>
    /// <param name="path">The config's file.</param>
    /// <param name="changes">The command's overrides.</param>
    /// <param name="today">The file with these overrides.</param>
    /// <param name="layout">The results folder.</param>
    public static EarlierConfig? Find(string path, IReadOnlyList<ConfigChange> changes, SweepConfig today, ResultsLayout layout)
    {
        string name = Path.GetFileNameWithoutExtension(path), configs = Path.GetDirectoryName(Path.GetFullPath(path))!;
        if (!File.Exists(Path.Combine(configs, Folder, DigestsFile)) || SweepIn(layout, changes) is not var (digest, count))
        {
            return null;
        }

        bool Fits(SweepConfig? config) =>
            config is not null && ConfigLock.Digest(StoredRules.ApplyTo(config, layout)) == digest && config.Count >= count;
        if (Fits(today) || !IsAsShipped(path, name, configs))
        {
            return null;
        }

        var earlier = FilesOf(name, configs).Select(file => TryLoad(file, changes, configs)).Where(Fits).MinBy(config => config!.Count);
        return earlier is null ? null : new(name, earlier, layout);
    }

    /// <summary>The earlier versions of a config in the folder <paramref name="configs"/>.</summary>
    public static IEnumerable<string> FilesOf(string name, string configs) =>
        PathText.FilesIn(Path.Combine(configs, Folder), $"{name}.*.json").Order(StringComparer.Ordinal);

    /// <summary>A config's line in <see cref="DigestsFile"/>. With Release 7's rules, an unchanged file keeps its digest.</summary>
    public static string LineOf(string name, SweepConfig config) =>
        FormattableString.Invariant($"{name} {config.Count} {ConfigLock.Digest(config.AsInRelease9().AsInRelease7())}");

    /// <summary>The last line for a config in <see cref="DigestsFile"/>; null if it has none.</summary>
    public static string? LatestLine(string name, IEnumerable<string> lines) =>
        lines.LastOrDefault(line => line.StartsWith($"{name} ", StringComparison.Ordinal));

    /// <summary>
    /// Tells an update from a user's edit. Comparing with the installed file would not, because a build copies an edited config there.
    /// </summary>
    private static bool IsAsShipped(string path, string name, string configs) => TryLoad(path, [], configs) is { } config
        && LineOf(name, config) == LatestLine(name, SharedFile.ReadLines(Path.Combine(configs, Folder, DigestsFile)));

    /// <summary>The digest and count of a folder's sweep; null if it has none that this program can add to.</summary>
    private static (string Digest, long Count)? SweepIn(ResultsLayout layout, IReadOnlyList<ConfigChange> changes)
    {
        // A count in the command may end the sweep early.
        long LeastCount(SweepConfig stored) => changes.Any(change => change.Path == ConfigKeys.Count)
            ? FolderAudit.FinishedCount(layout, FolderAudit.InFolder(layout, new(stored.Count, stored.RowsEvery)))
            : stored.Count;
        try
        {
            FolderAudit.RequireThisModel(layout);

            // Users are told to delete a damaged config.lock.json. The receipts still have its digest.
            return SweepFolder.ReadLocked(layout) is { } stored ? (ConfigLock.Digest(stored), LeastCount(stored))
                : FolderAudit.FindIdentity(layout) is { } parts ? (parts.ConfigSha256, 0)
                : null;
        }
        catch (Exception refusal) when (refusal is ConfigException or ResultsFolderException or StorageException)
        {
            // Opening the folder fails the same way, and says how to fix it.
            return null;
        }
    }

    /// <summary>Null if the overrides do not suit this version, which then cannot have begun the sweep.</summary>
    private static SweepConfig? TryLoad(string file, IReadOnlyList<ConfigChange> changes, string configs)
    {
        try
        {
            return ConfigReader.LoadChanged(file, changes, configs);
        }
        catch (ConfigException)
        {
            return null;
        }
    }
}
