using WalSweep.Sweep.Config;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Results;

/// <summary>
/// A finished part's checksum and tally. Reports add up tallies instead of reading rows. The receipt is written just before the part is
/// renamed into place; a part without one does not count.
/// </summary>
public sealed record PartReceipt
{
    /// <summary>The number of the part in the sweep, from 0.</summary>
    public required int Part { get; init; }

    /// <summary>Number of its first scenario.</summary>
    public required long FirstScenario { get; init; }

    /// <summary>How many scenarios it has.</summary>
    public required long Scenarios { get; init; }

    /// <summary>Rows stored.</summary>
    public required long Rows { get; init; }

    /// <summary>Bytes of its file.</summary>
    public required long Bytes { get; init; }

    /// <summary>SHA-256 of its file, in lower-case hexadecimal.</summary>
    public required string Sha256 { get; init; }

    /// <summary>What its rows depend on besides their scenario.</summary>
    public required SweepIdentity Sweep { get; init; }

    /// <summary>The saved counts of all scenarios of the part, with or without rows. Can be empty.</summary>
    public required byte[] Tally { get; init; }

    internal long EndScenario => FirstScenario + Scenarios;

    internal Part Range => new(Part, FirstScenario, Scenarios);
}

/// <summary>Everything that a sweep's rows and counts depend on. Parts of another sweep are rejected.</summary>
/// <param name="ConfigSha256">SHA-256 of the config without count, name, title and note.</param>
/// <param name="Seed">The seed of all random draws.</param>
/// <param name="ModelVersion">Goes up when the same scenario has another outcome.</param>
/// <param name="SchemaVersion">Goes up when the columns change.</param>
/// <param name="TallyFormat">Names what is counted, and in which cells.</param>
public sealed record SweepIdentity(string ConfigSha256, ulong Seed, int ModelVersion, int SchemaVersion, string TallyFormat)
{
    /// <summary>The identity of the parts of a sweep.</summary>
    public static SweepIdentity Of(SweepConfig config, string tallyFormat) =>
        new(ConfigLock.Digest(config), config.Seed, config.ModelVersion, RowColumns.SchemaVersion, tallyFormat);

    /// <summary>Whether parts with either identity can be in one folder. Only the version of their counts may differ.</summary>
    internal bool GoesWith(SweepIdentity other) =>
        CountsFormat.AddUp(TallyFormat, other.TallyFormat) && this with { TallyFormat = other.TallyFormat } == other;
}
