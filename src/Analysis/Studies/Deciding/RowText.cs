namespace WalSweep.Analysis.Studies;

/// <summary>A row of the answer's table in words, and as a command.</summary>
internal static class RowText
{
    /// <summary>A table has dozens of commands. With the usual short tag, two of them would now and then share a folder.</summary>
    private const int _tagBytes = 4;

    /// <summary>The row's changes for people, such as "retention_bytes=28GiB retention_time=none".</summary>
    internal static string Label(DecidingRow row) => row.Kind switch
    {
        RowRole.AsConfigured or RowRole.Reference => row.Version.Label,
        RowRole.SharedLink => "on a shared link",
        _ => string.Join(' ', row.Changes.Select(InWords)),
    };

    /// <summary>The same with its version.</summary>
    internal static string Description(DecidingRow row) => row.Kind switch
    {
        RowRole.AsConfigured or RowRole.Reference => Label(row),
        RowRole.SharedLink => $"{row.Version.Label} {Label(row)}",
        _ => $"{row.Version.Label} with {Label(row)}",
    };

    /// <summary>Sweeps the row's changes on the table's scenarios. Empty if only another program can simulate its version.</summary>
    internal static string[] Command(DecidingRow row, SweepCommands commands, int scenarios)
    {
        var (sweep, version) = (commands.Config, row.Version);
        if (!version.IsBuiltIn)
        {
            return [];
        }

        var ofVariant = row.Changes.FindAll(change => ChangeList.HasOwnValue(version, change));
        var isListed = sweep.Protocols.Contains(version);
        List<string> words = [.. row.Changes.Except(ofVariant).SelectMany(change => new[] { "--set", change.ToString() })];
        if (version is Variant && (ofVariant.Count > 0 || !isListed))
        {
            words.AddRange(SweepCommands.OnlyVariant((Variant)ChangeList.With(sweep, version, ofVariant).Protocols[0]));
        }
        else if (!isListed || sweep.Protocols.Any(other => !other.IsBuiltIn))
        {
            words.AddRange(ConfigChange.ProtocolsOption, version.Name);
        }

        if (scenarios != sweep.Count)
        {
            words.AddRange("--count", $"{scenarios}");
        }

        return (commands with { TagBytes = _tagBytes }).RunChanged("changed", [.. words]);
    }

    internal static string InWords(Change change) => change is SettingChange { Spec: not (ConstantSpec or AutoSpec { Unit: null }) }
        ? $"{change.Key} ({change.Text})".Replace(' ', '\u00a0')
        : change.ToString();
}
