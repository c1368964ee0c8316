using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>A folder that began when <c>v2_amended</c> had four rules keeps them, so that all its rows are of one design.</summary>
internal static class StoredRules
{
    /// <summary>The config with four rules if that is the folder's sweep. Otherwise the config itself.</summary>
    public static SweepConfig ApplyTo(SweepConfig config, ResultsLayout layout)
    {
        var earlier = config.AsInRelease7();
        if (earlier == config)
        {
            return config;
        }

        var digest = DigestIn(layout);
        return digest is not null && digest == ConfigLock.Digest(earlier) ? earlier : config;
    }

    private static string? DigestIn(ResultsLayout layout)
    {
        try
        {
            // Users are told to delete a damaged config.lock.json. The receipts still have its digest.
            return SweepFolder.ReadLocked(layout) is { } stored
                ? ConfigLock.Digest(stored)
                : FolderAudit.FindIdentity(layout)?.ConfigSha256;
        }
        catch (Exception refusal) when (refusal is ConfigException or ResultsFolderException or StorageException)
        {
            // Opening the folder fails the same way, and says how to fix it.
            return null;
        }
    }
}
