using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Goals;

internal enum GoalRowKind
{
    Version,

    /// <summary>The version above, if live writes and the copy share a link.</summary>
    SharedLink,

    /// <summary>The version above, with a change that meets a goal which the key alone cannot.</summary>
    Changed,
}

/// <summary>A line of the answer to <c>--goal</c>.</summary>
/// <param name="Kind">What was searched.</param>
/// <param name="Search">Its ranges and numbers.</param>
/// <param name="Changes">What differs from the config, besides the searched key.</param>
internal sealed record GoalRow(GoalRowKind Kind, GoalSearch Search, params List<ComparedValue> Changes)
{
    /// <summary>The list of changes takes these to their extremes, so a row narrows them.</summary>
    private static readonly ParameterDefinition[] _sizes = [VolumeParameters.RetentionBytes, VolumeParameters.WalCapacityBytes];

    public ProtocolVersion Version => Search.Trials.Version;

    public bool IsMet => Search.Ranges.Count > 0;

    /// <summary>Whether every valid value meets the goals.</summary>
    public bool IsAny => IsMet && Search.Edges.Count == 0;

    /// <summary>If no value meets the goals, the one that comes closest. Null if all come equally close.</summary>
    public ComparedValue? BestValue => IsMet || Search.Best.Count == Search.Grid.Count() ? null : Search.Shown[0].Values[0];

    /// <summary>False if the key keeps the config's value, and one of the changes was searched instead.</summary>
    public bool SearchesKey => Search.Setting == Search.Trials.Question.Setting;

    /// <summary>What sets it apart from its version's own row.</summary>
    public string Condition => Kind switch
    {
        GoalRowKind.Version => "",
        GoalRowKind.SharedLink => "on a shared link",
        _ => $"with {DisplayText.Listed(Changes.Select(change => $"{change.Key} {SpecText.Spaced(change)}"))}",
    };

    public string Name => $"{Version.Label} {Condition}".TrimEnd();

    /// <summary>Such as "at least 57 MiB/s", "2 GiB to 9 GiB" or "any".</summary>
    public string Answer => SearchesKey ? RangesText : "as configured";

    private string RangesText => IsMet ? string.Join(", or ", Search.Ranges.Select(TextOf)) : "no value";

    /// <summary>A version's row, and then the one on a shared link or with a change, if it says more.</summary>
    public static List<GoalRow> Of(SweepConfig sweep, GoalQuestion question, int scenarios, ExperimentRunner runner)
    {
        GoalSearch SearchIn(SweepConfig config) => new(new(config, question, scenarios, runner), question.Setting);
        var search = SearchIn(sweep);
        var scanned = search.Scan(GoalTrials.Scan);
        var own = new GoalRow(GoalRowKind.Version, search.Run());
        if (!own.IsMet)
        {
            return WithChange(search) is { } changed ? [own, changed] : [own];
        }

        if (!sweep.Specs.StreamsOnOwnLink(own.Version))
        {
            return [own];
        }

        var onSharedLink = SearchIn(new ChangeList(sweep, own.Version).With([ChangeList.SharedLink]));
        bool IsKept(IndexRange range) => onSharedLink.Ranges.Exists(other => other.First <= range.First && other.Last >= range.Last);
        var differs = !onSharedLink.Scan(GoalTrials.Scan).SequenceEqual(scanned);
        if (!differs)
        {
            return [own];
        }

        onSharedLink.Run();
        return search.Ranges.TrueForAll(IsKept) ? [own] : [own, new(GoalRowKind.SharedLink, onSharedLink, ChangeList.SharedLink)];
    }

    /// <summary>Takes the first change of the report's list that seems to do it, with the key as configured or at its best.</summary>
    private static GoalRow? WithChange(GoalSearch failed)
    {
        var (trials, best) = (failed.Trials, failed.Best);
        var list = new ChangeList(trials.Sweep, trials.Version);
        ComparedValue?[] probes = [null, best[0], best[^1]];
        Dictionary<string, GoalTrials> known = [];
        GoalTrials TrialsWith(List<ComparedValue> changes)
        {
            var name = ComparedValue.Describe(changes);
            return known[name] = known.GetValueOrDefault(name) ?? trials.For(list.With(changes));
        }

        bool Works(List<ComparedValue> changes) => Array.Exists(probes, TrialsWith(changes).SeemsToMeet);

        // Nobody can switch a fault off. And limits hide each other, so they are also lifted together.
        bool IsChoice(ComparedValue change) => change.Parameter != failed.Setting && change.Parameter != VolumeParameters.Latency
            && change.Parameter?.Section != ParameterSection.Weather;
        var limits = list.Lifts.Append(list.Retention).OfType<ComparedValue>().Where(IsChoice).ToList();
        var others = list.All.Where(IsChoice).Except(limits).Select(change => new List<ComparedValue> { change });
        foreach (var all in others.Prepend(limits).Where(changes => changes.Count > 0 && Works(changes)))
        {
            var needed = all;
            foreach (var change in all)
            {
                var without = needed.FindAll(other => other != change);
                needed = without.Count > 0 && Works(without) ? without : needed;
            }

            var size = TrialsWith(needed).SeemsToMeet(value: null) ? needed.Find(change => _sizes.Contains(change.Parameter)) : null;
            var rest = needed.FindAll(change => change != size);
            var search = new GoalSearch(trials.For(list.With(rest)), size?.Parameter ?? failed.Setting).Run();
            if (search.Ranges is [var first, ..])
            {
                return new(GoalRowKind.Changed, search, size is null ? rest : [search.Values[first.First], .. rest]);
            }
        }

        return null;
    }

    private string TextOf(IndexRange range)
    {
        var (first, last) = (SpecText.Spaced(Search.Values[range.First]), SpecText.Spaced(Search.Values[range.Last]));
        return (range.First == 0, range.Last == Search.Values.Count - 1) switch
        {
            (true, true) => "any",
            _ when range.First == range.Last => $"only {first}",
            (true, false) => $"at most {last}",
            (false, true) => $"at least {first}",
            _ => $"{first} to {last}",
        };
    }
}
