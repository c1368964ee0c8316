using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>
/// The measured values that an earlier walsweep stored in a results folder. While their file is unchanged they count, however it is
/// read today, so that the sweep can be resumed and extended.
/// </summary>
/// <param name="folder">The folder given with <c>--out</c>, if any.</param>
internal sealed class StoredValues(string? folder)
{
    private SweepConfig? _stored;
    private string? _root;
    private bool _isUsed;

    /// <summary>Reads a config. The notice is null unless it has stored values that differ from today's reading.</summary>
    /// <param name="read">Reads the config, with or without stored values.</param>
    public (SweepConfig Config, string? Notice) Load(Func<StoredSpecs?, SweepConfig> read)
    {
        var kept = read(Find);
        if (!_isUsed)
        {
            return (kept, null);
        }

        if (ConfigLock.Digest(StoredRules.ApplyTo(kept, new(_root!))) != ConfigLock.Digest(_stored!))
        {
            return (read(null), null);
        }

        try
        {
            var today = read(null);
            if (ConfigLock.Digest(today) == ConfigLock.Digest(kept))
            {
                return (today, null);
            }
        }
        catch (ConfigException)
        {
            // Today's reader refuses the file or has a question, which only matters for a new sweep.
        }

        return (kept, $"{_root} keeps the measured values that an earlier version of walsweep stored. Their file is unchanged, "
            + "but now reads differently.\nTo use the new reading instead, choose another folder with --out.");
    }

    private EmpiricalSpec? Find(string name, string key, string sha256)
    {
        if (_root is null)
        {
            _root = SweepArguments.FolderFor(name, folder);
            _stored = EarlierSweepIn(new(_root));
        }

        var definition = ParameterSpace.All.FirstOrDefault(one => key.StartsWith($"{one.Path}.", StringComparison.Ordinal));
        var spec = definition is null ? null : _stored?.Specs[definition];
        var found = ((spec as RelativeSpec)?.Ratio ?? spec) is EmpiricalSpec values && values.SourceSha256 == sha256 ? values : null;
        _isUsed |= found is not null;
        return found;
    }

    /// <summary>If this version began the sweep, other values mean that the config now selects other rows or columns.</summary>
    private static SweepConfig? EarlierSweepIn(ResultsLayout layout)
    {
        try
        {
            FolderAudit.RequireThisModel(layout);
            return RunRecord.FirstProgramVersion(layout) == HostFacts.ProgramVersion ? null : SweepFolder.ReadLocked(layout);
        }
        catch (Exception refusal) when (refusal is ConfigException or ResultsFolderException or StorageException)
        {
            // Opening the folder fails the same way, and says how to fix it.
            return null;
        }
    }
}
