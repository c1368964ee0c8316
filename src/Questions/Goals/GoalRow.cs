using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Goals;

internal enum GoalRowKind
{
    Version,

    /// <summary>The version above, with the values that it leaves out because they do harm.</summary>
    IgnoringHarm,

    /// <summary>The version above, if live writes and the copy share a link.</summary>
    SharedLink,

    /// <summary>The version above, without the limits that decide its answer, or with a change that meets the goals after all.</summary>
    Changed,
}

/// <summary>A line of the answer to <c>--goal</c>.</summary>
/// <param name="Kind">What was searched.</param>
/// <param name="Search">Its ranges and numbers.</param>
/// <param name="Changes">What differs from the config, besides the searched key.</param>
internal sealed record GoalRow(GoalRowKind Kind, GoalSearch Search, params List<Change> Changes)
{
    public ProtocolVersion Version => Search.Trials.Version;

    public bool IsMet => Search.IsMet;

    /// <summary>Whether it leaves out values that meet the goals, because they do harm.</summary>
    public bool AvoidsHarm { get; private init; }

    /// <summary>The results of the values that stand for it. If only the fresh scenarios miss a goal, it shows those.</summary>
    public List<ComparedRow> Shown { get; } = Search.IsBestAsConfigured
        ? [Search.Trials.RowOf(value: null, Search.Trials.Full)]
        : ValuesOf(Search, Changes).ConvertAll(value => ResultOf(Search, value));

    /// <summary>What the values that it names make clearly worse than as configured, unless a goal limits it.</summary>
    public List<Measure> Costs { get; } = Search.IsMet || (Search.Edges.Count > 0 && !Search.IsBestAsConfigured)
        ? Search.Trials.CostsOf(ValuesOf(Search, Changes))
        : [];

    /// <summary>False if the key keeps the config's value, and one of the changes was searched instead.</summary>
    public bool SearchesKey => Search.Setting == Search.Trials.Question.Setting;

    /// <summary>Whether it has trials of the key that no other row has.</summary>
    public bool HasCurve => SearchesKey && Kind != GoalRowKind.IgnoringHarm;

    /// <summary>The value that stands for its answer, which is its first edge. Empty if any value will do, or none.</summary>
    public Change[] Edge => IsMet && SearchesKey ? [.. Search.Edges.Take(1)] : [];

    /// <summary>What sets it apart from its version's own row.</summary>
    public string Condition => Kind switch
    {
        GoalRowKind.Version => "",
        GoalRowKind.IgnoringHarm => "ignoring harm",
        GoalRowKind.SharedLink => "on a shared link",
        _ => $"with {DisplayText.Listed(Changes.Select(change => $"{change.Key} {SpecText.Spaced(change)}"))}",
    };

    public string Name => $"{Version.Label} {Condition}".TrimEnd();

    /// <summary>Such as "at least 57 MiB/s", "2 GiB to 9 GiB" or "any".</summary>
    public string Answer => this switch
    {
        { SearchesKey: false } => "as configured",
        { IsMet: true } => string.Join(", or ", Search.Ranges.Select(range => TextOf(range))) + Proviso,
        { AvoidsHarm: true } => "no harmless value",
        _ => "no value",
    };

    /// <summary>A stream on a link of its own has no limit in the model, so a write rate without a limit needs this clause.</summary>
    public string Proviso => CopiesAtAnyWriteRate && StreamsForFree ? ", if the link carries the writes beside the copy" : "";

    /// <summary>If no value meets the goals, those that come closest, such as "9 GiB or more". Empty if all come equally close.</summary>
    public string BestText => Search.Best is not { } best ? "" : EndsOf(best) switch
    {
        _ when Search.IsBestAsConfigured => "the config's own value",
        (null, null) => "",
        (null, _) when best.Last == 0 => "its lowest value",
        (var first, _) when best.First == best.Last => first!,
        (null, var last) => $"{last} or less",
        (var first, null) => $"{first} or more",
        var (first, last) => $"{first} to {last}",
    };

    /// <summary>Whether the writes during a copy get a link of their own. A node's link carries them in any case.</summary>
    private bool StreamsForFree =>
        Search.Trials.Sweep.Specs.StreamsOnOwnLink(Version) && !NodeParameters.HasLink(Search.Trials.Sweep.Specs);

    /// <summary>Whether it allows the highest write rate, and a replica is rebuilt there.</summary>
    private bool CopiesAtAnyWriteRate => Search.Setting == VolumeParameters.WriteRate && Search.Includes(Search.Values[^1])
        && Search.Trials.RowOf(Search.Values[^1], GoalTrials.Scan)[Measure.Rebuilt] > 0;

    /// <summary>A version's row, and then those that say more. <paramref name="trialsOf"/> gives the trials of a config.</summary>
    public static List<GoalRow> Of(SweepConfig sweep, GoalQuestion question, Func<SweepConfig, GoalTrials> trialsOf)
    {
        GoalSearch SearchIn(SweepConfig config) => new(trialsOf(config), question.Setting, question.Conditions);
        var meeting = SearchIn(sweep).Run();
        var own = Offer(GoalRowKind.Version, meeting);
        var mayShareLink = own.IsMet && own.StreamsForFree;
        GoalRow?[] rows =
        [
            own,
            own.AvoidsHarm ? new(GoalRowKind.IgnoringHarm, meeting) : null,
            mayShareLink ? OnSharedLink(SearchIn(ChangeList.With(sweep, own.Version, [RecommendedChanges.StreamOnSharedLink]))) : null,
            new GoalChanges(own.Search).Find(),
        ];
        return [.. rows.OfType<GoalRow>()];

        GoalRow? OnSharedLink(GoalSearch shared)
        {
            if (shared.Scanned.SequenceEqual(meeting.Scanned))
            {
                return null;
            }

            var row = Offer(GoalRowKind.SharedLink, shared.Run(), RecommendedChanges.StreamOnSharedLink);
            bool IsKept(IndexRange range) => row.Search.Ranges.Exists(other => other.First <= range.First && other.Last >= range.Last);
            return own.Search.Ranges.TrueForAll(IsKept) ? null : row;
        }
    }

    /// <summary>The columns of a table of such rows: the goals, and then what any row makes worse.</summary>
    public static List<Measure> MeasuresOf(List<GoalRow> rows) =>
    [
        .. rows[0].Search.Trials.Question.Goals.Select(goal => goal.Measure),
        .. Measure.OfAnswer.Intersect(rows.SelectMany(row => row.Costs)),
    ];

    /// <summary>Its cell in one of those columns.</summary>
    public string TextOf(Measure measure) => Search.Trials.Question.Goals.Find(goal => goal.Measure == measure) switch
    {
        null => measure.Format(WorstIn(measure)) + (Costs.Contains(measure) ? "\u00a0!" : ""),
        var goal => IsIdleFor(goal) ? "–" : goal.Format(WorstIn(measure)),
    };

    /// <summary>Whether a goal is about recoveries, and there are none.</summary>
    public bool IsIdleFor(Goal goal) => !goal.IgnoresStranding && Shown.TrueForAll(shown => shown[Measure.MeanRecovery] == 0);

    public double WorstIn(Measure measure) => Shown.Select(shown => shown[measure]).MaxBy(value => measure.IsMoreBetter ? -value : value);

    private static ComparedRow ResultOf(GoalSearch search, SettingChange value)
    {
        var missesOnlyFresh = !search.IsMet && search.Meets(value, search.Trials.Full);
        return search.Trials.RowOf(value, missesOnlyFresh ? search.Trials.Fresh : search.Trials.Full);
    }

    /// <summary>If one of the changes was searched, the row has only the value that it names.</summary>
    private static List<SettingChange> ValuesOf(GoalSearch search, List<Change> changes) =>
        search.Setting == search.Trials.Question.Setting ? search.Shown : [(SettingChange)changes[0]];

    /// <summary>Leaves out the values of a setting that do harm. A fact is no choice, so it keeps them.</summary>
    private static GoalRow Offer(GoalRowKind kind, GoalSearch meeting, params List<Change> changes)
    {
        var (trials, question) = (meeting.Trials, meeting.Trials.Question);
        bool IsHarmless(SettingChange value) => trials.Meets(value, question.Harmless, trials.Full);
        if (question.IsAboutFact || !meeting.IsMet || meeting.Shown.TrueForAll(IsHarmless))
        {
            return new(kind, meeting, changes);
        }

        return new(kind, new GoalSearch(trials, meeting.Setting, question.Harmless).Run(), changes) { AvoidsHarm = true };
    }

    private string TextOf(IndexRange range) => EndsOf(range) switch
    {
        (null, null) => "any",
        var (first, last) when range.First == range.Last => $"only {first ?? last}",
        (null, var last) => $"at most {last}",
        (var first, null) => $"at least {first}",
        var (first, last) => $"{first} to {last}",
    };

    /// <summary>An end is null where the valid values end.</summary>
    private (string? First, string? Last) EndsOf(IndexRange range)
    {
        var ends = Search.EndsOf([range]).Select(end => end.IsEdge ? SpecText.Spaced(end.Value) : null).ToList();
        return (ends[0], ends[1]);
    }
}
