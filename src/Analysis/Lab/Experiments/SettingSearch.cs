using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Experiments;

/// <summary>Consecutive values of a <see cref="SettingSearch"/>, as indexes. Both ends belong to it.</summary>
internal readonly record struct IndexRange(int First, int Last);

/// <summary>
/// Finds the values of a setting that pass a test. It tries only two-digit values, and each end of a range has passed. So an edge is
/// always rounded to the safe side.
/// </summary>
internal sealed class SettingSearch
{
    /// <summary>The ratio of neighbours on the grid. A narrower range can slip through.</summary>
    private const double _gridRatio = 2;

    /// <summary>It takes the values with which the version can run in this sweep, up to <paramref name="most"/>.</summary>
    public SettingSearch(
        SweepConfig sweep, ProtocolVersion version, ParameterDefinition setting, double most = double.PositiveInfinity,
        IReadOnlyDictionary<ParameterDefinition, string>? typed = null, Predicate<SettingChange>? allows = null)
    {
        bool IsAllowed(SettingChange value) => value.Number <= most && IsValid(sweep, version, value) && allows?.Invoke(value) != false;
        Values = ValueLadder.Of(setting, sweep.Specs, typed).FindAll(IsAllowed);
        for (var index = 0; index < Values.Count; index++)
        {
            var isEnd = index == 0 || index == Values.Count - 1 || double.IsInfinity(Values[index + 1].Number);
            if (isEnd || Values[index + 1].Number > _gridRatio * Values[Grid[^1]].Number)
            {
                Grid.Add(index);
            }
        }
    }

    /// <summary>Ascending. The last may be "none".</summary>
    public List<SettingChange> Values { get; }

    /// <summary>The indexes that <see cref="Find"/> always tries.</summary>
    public List<int> Grid { get; } = [];

    public static bool IsValid(SweepConfig sweep, ProtocolVersion version, SettingChange value)
    {
        try
        {
            var changed = Change.SetAll(sweep.With([version]), [value]);
            SpaceSpecs[] specs = [changed.Specs, changed.Specs.For(changed.Protocols[0])];
            return specs.Distinct().All(own => SpaceRules.Check(own).Count == 0);
        }
        catch (ConfigException)
        {
            return false;
        }
    }

    /// <summary>Tries the grid in parallel, and narrows each edge. The ranges ascend.</summary>
    public List<IndexRange> Find(Func<SettingChange, bool> passes, CancellationToken stop)
    {
        var passed = InParallel.Map(Grid, index => passes(Values[index]), stop);
        int EdgeToward(int point, int next) => next < 0 || next == Grid.Count ? Grid[point] : Narrow(Grid[point], Grid[next], passes);

        var points = Enumerable.Range(0, Grid.Count).Where(point => passed[point]).ToList();
        var firsts = points.Where(point => !points.Contains(point - 1)).Select(point => EdgeToward(point, point - 1));
        var lasts = points.Where(point => !points.Contains(point + 1)).Select(point => EdgeToward(point, point + 1));
        return [.. firsts.Zip(lasts, (first, last) => new IndexRange(first, last))];
    }

    /// <summary>For a setting of which more never fails: it needs about ten tests, and no grid. Null if the largest value fails.</summary>
    public SettingChange? Smallest(Func<SettingChange, bool> passes) =>
        Values.Count > 0 && passes(Values[^1]) ? Values[Narrow(Values.Count - 1, failing: -1, passes)] : null;

    /// <summary>
    /// Moves the edges of a range to where a costlier test puts them. That takes few tests if they are nearly right. An end of the valid
    /// values is no edge, and stays. Null if nothing is left.
    /// </summary>
    public IndexRange? Confirm(IndexRange range, Func<SettingChange, bool> passes)
    {
        var end = Values.Count - 1;
        if ((range.First == 0 ? 0 : MoveEdge(range.First, outermost: 0, innermost: range.Last, passes)) is not { } first)
        {
            return null;
        }

        var last = range.Last == end ? end : MoveEdge(range.Last, outermost: end, innermost: first, passes);
        return last is null ? null : new(first, last.Value);
    }

    /// <summary>
    /// A periodic probe makes a saw-tooth of a result, so values can pass and fail in turn. This moves each edge inward, until no value
    /// within a step of the grid fails a cheap test. A new edge must pass the costly one. Null if nothing is left.
    /// </summary>
    public IndexRange? WithoutGaps(IndexRange range, Func<SettingChange, bool> mayPass, Func<SettingChange, bool> passes)
    {
        int? PastGaps(int edge, int innermost)
        {
            var inward = Math.Sign(innermost - edge);
            var (index, isInGap) = (edge, false);
            while (index != innermost && (isInGap || AreNear(edge, index)))
            {
                index += inward;
                if (!isInGap)
                {
                    isInGap = !mayPass(Values[index]);
                }
                else if (passes(Values[index]))
                {
                    (edge, isInGap) = (index, false);
                }
            }

            return isInGap ? null : edge;
        }

        if ((range.First == 0 ? 0 : PastGaps(range.First, range.Last)) is not { } first)
        {
            return null;
        }

        var last = range.Last == Values.Count - 1 ? range.Last : PastGaps(range.Last, first);
        return last is null ? null : new(first, last.Value);
    }

    private bool AreNear(int one, int other) => Values[Math.Max(one, other)].Number < _gridRatio * Values[Math.Min(one, other)].Number;

    /// <summary>Walks in doubling steps: outward while values pass, or inward while they fail.</summary>
    private int? MoveEdge(int edge, int outermost, int innermost, Func<SettingChange, bool> passes)
    {
        var isPassing = passes(Values[edge]);
        var limit = isPassing ? outermost : innermost;
        for (var step = 1; edge != limit; step *= 2)
        {
            var next = edge + Math.Clamp(limit - edge, -step, step);
            if (passes(Values[next]) != isPassing)
            {
                return isPassing ? Narrow(edge, next, passes) : Narrow(next, edge, passes);
            }

            edge = next;
        }

        return isPassing ? edge : null;
    }

    private int Narrow(int passing, int failing, Func<SettingChange, bool> passes) =>
        (int)Bisection.Whole(passing, failing, index => passes(Values[(int)index]));
}
