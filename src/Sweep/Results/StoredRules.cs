using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Results;

/// <summary>
/// A folder keeps the designs that it began with. <c>v2_amended</c> had four rules in Release 7, and the sweep <c>boundaries</c> lacked
/// V2 recommended up to Release 9.
/// </summary>
internal static class StoredRules
{
    /// <summary>The config as an earlier release understood it, if that is the folder's sweep. Otherwise the config itself.</summary>
    public static SweepConfig ApplyTo(SweepConfig config, ResultsLayout layout)
    {
        var inRelease9 = config.AsInRelease9();
        List<SweepConfig> earlier = [.. new[] { inRelease9, inRelease9.AsInRelease7() }.Except([config])];
        if (earlier.Count == 0)
        {
            return config;
        }

        var digest = DigestIn(layout);
        return digest is null ? config : earlier.Find(one => ConfigLock.Digest(one) == digest) ?? config;
    }

    /// <summary>What to tell the user if <see cref="ApplyTo"/> changed the config.</summary>
    public static IEnumerable<string> Notices(SweepConfig config, SweepConfig kept, string root)
    {
        if (kept.Protocols.Count < config.Protocols.Count)
        {
            yield return $"{root} was started without v2_recommended, and stays without it.\n"
                + "To add that version, choose another folder with --out.";
        }

        if (kept.Protocols.Any(version => !config.Protocols.Any(today => today.Equals(version) && today.Rules == version.Rules)))
        {
            yield return $"{root} was started when v2_amended had four rules, and keeps them.\n"
                + "To add the fifth, rebuild_retries, choose another folder with --out.";
        }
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
