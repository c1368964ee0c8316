namespace WalSweep.Sweep.Results;

/// <summary>The format of a receipt's counts, such as "counts 14, 3 maps 908b5983873af474": a version, and the cells of its maps.</summary>
internal static class CountsFormat
{
    /// <summary>
    /// The version that this program writes. Raise it only if earlier releases could not do without a block that is gone. A new block,
    /// or one under a new name, needs no new version.
    /// </summary>
    private const int _version = 14;

    private const int _firstReleasedVersion = 9;

    public static string WithCells(string cells) => FormattableString.Invariant($"counts {_version}, {cells}");

    /// <summary>Null for a format that this program cannot read.</summary>
    public static int? VersionOf(string format)
    {
        if (format.Split(' ', ',') is not ["counts", var number, ..]
            || !int.TryParse(number, CultureInfo.InvariantCulture, out int version))
        {
            return null;
        }

        return version is >= _firstReleasedVersion and <= _version ? version : null;
    }

    public static bool AreReadable(string one, string other) => VersionOf(one) is not null && VersionOf(other) is not null;

    /// <summary>Counts of any readable versions add up, if their maps have the same cells.</summary>
    public static bool AddUp(string one, string other) => one == other || (AreReadable(one, other) && CellsOf(one) == CellsOf(other));

    private static string CellsOf(string format) => format.Split(',', 2)[^1];
}
