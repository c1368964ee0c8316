using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Studies;
using static WalSweep.Analysis.Trials.Margins.OfDefaults;

namespace WalSweep.Questions.Goals;

/// <summary>
/// Looks in the report's list of changes for the cause of an answer: the limits that decide an edge, or a change that meets a goal which
/// the key alone cannot. It takes the first that does no harm.
/// </summary>
/// <param name="own">The finished search of a version.</param>
internal sealed class GoalChanges(GoalSearch own)
{
    /// <summary>The list of changes takes these to their extremes, so a row narrows them.</summary>
    private static readonly ParameterDefinition[] _sizes = [VolumeParameters.RetentionBytes, VolumeParameters.WalCapacityBytes];

    private readonly ChangeList _list = new(own.Trials.Sweep, own.Trials.Version);
    private readonly GoalQuestion _question = own.Trials.Question;
    private readonly Dictionary<string, GoalTrials> _trials = [];

    public GoalRow? Find()
    {
        // Nobody can switch a fault off.
        var all = _list.All.FindAll(change => !change.Sets(own.Setting) && !_list.Causes.Contains(change));
        var limits = all.FindAll(IsLimit).ConvertAll(Rounded);

        // Limits hide each other, so they are lifted together first.
        var alone = own.IsMet ? limits : limits.UnionBy(all, change => change.Key);
        var candidates = alone.Select(change => new List<Change> { change }).Prepend(limits).Where(_list.Allows);
        Func<List<Change>, GoalRow?> rowWith = own.IsMet ? MoveEdge : Rescue;
        return candidates.Where(changes => changes.Count > 0).Select(rowWith).FirstOrDefault(row => row is not null);
    }

    /// <summary>Of course a size decides an edge, so it is news only if it is a default.</summary>
    private bool IsLimit(Change change)
    {
        var isDefaultSize = _sizes.Any(size => change.Sets(size) && ConfigLock.IsDefault(_list.Specs, size));
        return _list.Lifts.Contains(change) || isDefaultSize || (change == _list.Retention && !own.IsMet);
    }

    /// <summary>A retention of 7/8 of the device gets two digits, like every value of the answer.</summary>
    private Change Rounded(Change change) => change == _list.Retention && _list.Retention is { Spec: ConstantSpec } most
        ? ValueLadder.Of(most.Setting, _list.Specs).FindLast(value => value.Number <= most.Number) ?? change
        : change;

    /// <summary>It names every limit that stands between the edge and the furthest value.</summary>
    private GoalRow? MoveEdge(List<Change> lifts)
    {
        var far = own.Values.FindAll(IsFar);
        var probes = own.Edges.SelectMany(edge =>
            new[] { far.FindLast(value => value.Number < edge.Number), far.Find(value => value.Number > edge.Number) });
        if (!probes.OfType<SettingChange>().Any(value => SeemsToMeet(lifts, value, _question.WithChange)))
        {
            return null;
        }

        var lifted = SearchWith(lifts, own.Setting);
        var furthest = lifted.EndsOf(lifted.Scanned).Select(end => end.Value).Where(IsFar).ToList();
        bool GetsAsFar(List<Change> some) => furthest.TrueForAll(end => SeemsToMeet(some, end, _question.WithChange));
        var needed = NeededChanges.Among(lifts, (_, others) => !GetsAsFar(others));
        var search = needed.Count > 0 ? SearchWith(needed, own.Setting).Run() : null;
        var hasMoved = search?.EndsOf(search.Ranges).Any(end => IsFar(end.Value)) ?? false;
        return hasMoved ? new(GoalRowKind.Changed, search!, needed) : null;
    }

    /// <summary>The key is tried as configured and at its best. Other values may do less harm, so only the search judges that.</summary>
    private GoalRow? Rescue(List<Change> changes)
    {
        List<SettingChange?> probes = [null, .. own.Shown.Union(own.EndsOf([own.Best!.Value]).Select(end => end.Value))];
        bool Works(List<Change> some) => some.Count > 0 && probes.Exists(value => SeemsToMeet(some, value, _question.Conditions));
        if (!Works(changes))
        {
            return null;
        }

        var needed = NeededChanges.Among(changes, (_, others) => !Works(others));
        var worksAsConfigured = SeemsToMeet(needed, value: null, _question.Conditions);
        var size = worksAsConfigured ? needed.OfType<SettingChange>().FirstOrDefault(change => _sizes.Contains(change.Setting)) : null;
        var rest = needed.FindAll(change => change != size);
        var search = SearchWith(rest, size?.Setting ?? own.Setting);
        if (search.Scanned.Count == 0 || !search.Run().IsMet)
        {
            return null;
        }

        return new(GoalRowKind.Changed, search, size is null ? rest : [search.Values[search.Ranges[0].First], .. rest]);
    }

    private bool IsFar(SettingChange value) => !own.Ranges.Exists(range =>
        TimesOfEdge * value.Number >= own.Values[range.First].Number && value.Number <= TimesOfEdge * own.Values[range.Last].Number);

    private bool SeemsToMeet(List<Change> changes, SettingChange? value, List<ICondition> conditions) =>
        _list.Allows(value is null ? changes : [.. changes, value]) && TrialsWith(changes).Meets(value, conditions, GoalTrials.Scan);

    private GoalSearch SearchWith(List<Change> changes, ParameterDefinition setting) =>
        new(TrialsWith(changes), setting, setting == own.Setting ? _question.WithChange : _question.Harmless);

    private GoalTrials TrialsWith(List<Change> changes)
    {
        var name = Change.Describe(changes);
        return _trials[name] = _trials.GetValueOrDefault(name) ?? own.Trials.For(_list.With(changes));
    }
}
