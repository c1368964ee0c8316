namespace WalSweep.Analysis.Experiments;

/// <summary>Finds which of several changes matter. The report, <c>--compare</c>, <c>--goal</c> and <c>size</c> all ask that.</summary>
internal static class NeededChanges
{
    /// <summary>Limits hide each other, so all changes are made at once. Then each is taken back in turn, unless it is needed.</summary>
    /// <param name="all">The changes, in the order in which to take them back.</param>
    /// <param name="isNeeded">Gets a change, and the others that are still made.</param>
    public static List<T> Among<T>(List<T> all, Func<T, List<T>, bool> isNeeded)
    {
        var kept = all;
        foreach (var change in all)
        {
            List<T> others = [.. kept.Except([change])];
            kept = isNeeded(change, others) ? kept : others;
        }

        return kept;
    }
}
