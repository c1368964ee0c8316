namespace WalSweep.Analysis.Studies;

/// <summary>Chooses among candidates by one criterion after the other.</summary>
internal static class Preference
{
    /// <summary>The preferred candidates, or all of them if none is preferred.</summary>
    internal static List<T> Preferring<T>(this List<T> candidates, Predicate<T> isPreferred)
    {
        var preferred = candidates.FindAll(isPreferred);
        return preferred.Count > 0 ? preferred : candidates;
    }
}
