using System.Numerics;

namespace WalSweep.Analysis.Counting;

/// <summary>Versions whose trials of a scenario lie at the same place on a chart, so that the place is found only once.</summary>
/// <param name="Members">A bit for the index of each.</param>
internal readonly record struct VersionGroup(ulong Members)
{
    internal int First => BitOperations.TrailingZeroCount(Members);

    /// <summary>
    /// A variant whose settings move it on the chart (<paramref name="isApart"/>) gets a group of its own. The other versions share one.
    /// That group starts with a version that is no variant, because its values stand for the group.
    /// </summary>
    internal static VersionGroup[] Of(SweepConfig config, Func<Variant, bool> isApart)
    {
        var firstPlain = config.Protocols.TakeWhile(version => version.IsVariant).Count();
        List<VersionGroup> groups = [];
        var shared = -1;
        for (var index = 0; index < config.Protocols.Count; index++)
        {
            var member = 1UL << index;
            if (config.Protocols[index] is Variant variant && (index < firstPlain || isApart(variant)))
            {
                groups.Add(new(member));
            }
            else if (shared < 0)
            {
                shared = groups.Count;
                groups.Add(new(member));
            }
            else
            {
                groups[shared] = new(groups[shared].Members | member);
            }
        }

        return [.. groups];
    }

    internal bool Has(int version) => ((Members >> version) & 1) != 0;
}
