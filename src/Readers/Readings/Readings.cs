namespace WalSweep.Readers;

/// <summary>
/// Works out every reading that a file leaves open, and applies the one rule for doubt: if the answers agree within 5 %, the file is read.
/// Otherwise they make a question.
/// <para>A <em>reading</em> is what a reader makes of a file with some options. A <em>doubt</em> has <em>alternatives</em>, each of which
/// adds options. An <em>offer</em> is a reading that needs no further option, with its answer.</para>
/// </summary>
internal sealed class Readings<T>(string path, Func<ColumnChoice, OrDoubt<T>> read, Func<T, Answer?> answerOf)
    where T : class, IReading
{
    private const int _mostReads = 200, _leastReads = 6;

    /// <summary>The search ends after it has read this much, which limits the time spent on a large file.</summary>
    private const long _mostBytesRead = 1L << 30;

    private readonly long _budget =
        Math.Clamp(_mostBytesRead / Math.Max(1, File.Exists(path) ? new FileInfo(path).Length : 0), _leastReads, _mostReads);

    /// <summary>The attempts by their options. They do not keep their values, which may be large.</summary>
    private readonly Dictionary<string, Attempt> _attempts = [];

    private readonly List<(Route Route, Attempt Attempt)> _visited = [];
    private readonly List<(string Turns, Offer Offer)> _offers = [];
    private (Route Route, Attempt Attempt)? _largest;

    /// <summary>The two readings between which all others within a leeway lie.</summary>
    public Func<T, Leeway, T[]>? ExtremesOf { get; init; }

    public Verdict<T> Decide(ColumnChoice choice)
    {
        var isComplete = Search(new(choice, Meaning: "", Turns: ""));
        var (failedRoute, failure) = _visited.Find(step => step.Attempt.Refusal is not null);
        if (_largest is not var (route, largest))
        {
            // The last attempt is the deepest, and says best why the file fits no reading.
            var deepest = _visited.Find(step => step.Attempt.Doubt?.RulesOut == true).Attempt ?? _visited[^1].Attempt;
            // A damaged line may be why the rest fits no reading.
            var problems = (_visited[0].Attempt.Damage?.Problems ?? []).Union(failure?.Refusal!.Problems ?? [deepest.Doubt!.Problem]);
            throw new LogException([.. problems.Select(problem => TextFile.Explain(problem, path))]);
        }

        // A reading that failed on a typo, or that was never tried, may still be the right one.
        var areAllKnown = isComplete && failure is null && !_visited.Exists(step => step.Attempt.Doubt?.NeedsConsent == true);
        if (largest.Answer is not { } answer || (areAllKnown && _offers.TrueForAll(one => one.Offer.Answer.AgreesWith(answer))))
        {
            var isOnlyReading = _offers.Count == 1 && route.Meaning.Length > 0;
            var isOneSheetOfSeveral = route.Choice.Sheet != choice.Sheet;
            string[] notes = isOnlyReading || isOneSheetOfSeveral ? [$"The file is read {route.Meaning}."] : [];
            return new() { Value = largest.Value ?? Read(route.Choice, needsAnswer: false).Value, Notes = notes };
        }

        var doubts = _visited.FindAll(step => step.Attempt.Doubt is not null);
        var asked = doubts.FirstOrDefault(step => step.Attempt.Doubt!.NeedsConsent || Splits(step.Route), doubts[0]).Attempt.Doubt!.Problem;
        if (failure?.Refusal!.Problems[0] is { } refusal)
        {
            var place = refusal.LineNumber > 0 ? FormattableString.Invariant($", because of line {refusal.LineNumber}") : "";
            asked = asked with { Message = $"{asked.Message}.\nIt cannot be read {failedRoute.Meaning}{place}: {refusal.Message}" };
        }

        // If there are too many offers, those that repeat the answer of an earlier one are dropped first.
        var (all, distinct) = (_offers.ConvertAll(one => one.Offer), DistinctOffers());
        List<Offer> shown = [.. distinct.Union(all).Take(FileQuestion.MostOffers).OrderBy(all.IndexOf).Select(WithColumn)];
        shown = shown.ConvertAll(offer => offer with { NeedsConsent = !areAllKnown });
        return new() { Question = new(TextFile.Explain(asked, path), shown, HasMore: distinct.Count > FileQuestion.MostOffers) };
    }

    /// <summary>Follows the alternatives of each doubt, the earliest first. Returns false if it stops before the last.</summary>
    private bool Search(Route start)
    {
        var byRank = Comparer<Route>.Create((one, other) =>
            one.Rank != other.Rank ? one.Rank - other.Rank : string.CompareOrdinal(one.Turns, other.Turns));
        var (waiting, seen) = (new SortedSet<Route>(byRank) { start }, new HashSet<string>());
        while (waiting.Min is { } route)
        {
            if (_visited.Count >= (_offers.Count > 0 ? _budget : _mostReads) || DistinctOffers().Count > FileQuestion.MostOffers)
            {
                return false;
            }

            waiting.Remove(route);
            if (seen.Add(route.Choice.Key))
            {
                waiting.UnionWith(route.Branches(Visit(route)?.Alternatives ?? []));
            }
        }

        return true;
    }

    /// <summary>Tries a route, and returns the doubt at its end, if any.</summary>
    private Doubt? Visit(Route route)
    {
        var attempt = Try(route.Choice, needsAnswer: route.Turns.Length > 0);
        if (attempt.Answer is { } answer && Open(attempt.Doubts, route.Choice, answer) is { } open)
        {
            attempt = new() { Doubt = open };
        }

        _visited.Add((route, attempt with { Value = null }));
        if (attempt is not { Doubt: null, Refusal: null })
        {
            return attempt.Doubt;
        }

        if (_largest is null || attempt.Size > _largest.Value.Attempt.Size)
        {
            _largest = (route, attempt);
        }

        if (attempt is { Answer: not null, Source: { } source })
        {
            var meaning = route.Meaning.Contains(source.Meaning) ? route.Meaning : $"{route.Meaning} ({source.Meaning})";
            _offers.Add((route.Turns, new(meaning, route.Choice, attempt.Answer)));
        }

        return null;
    }

    /// <summary>Joins those doubts of a finished reading that change its answer; null if none does.</summary>
    private Doubt? Open(IReadOnlyList<Doubt> doubts, ColumnChoice choice, Answer answer)
    {
        var seen = new HashSet<string>();
        bool Differs(ColumnChoice other)
        {
            var attempt = seen.Add(other.Key) ? Try(other, needsAnswer: true) : new();
            var deeper = attempt.Doubt?.Alternatives ?? [];
            return attempt.Answer?.AgreesWith(answer) == false || deeper.Any(next => Differs(next.Apply(other)));
        }

        var open = doubts.Where(doubt => doubt.Alternatives.Skip(1).Any(other => Differs(other.Apply(choice)))).ToList();
        if (open.Count == 0)
        {
            return null;
        }

        var taken = open.Select(doubt => doubt.Alternatives[0]).Aggregate((one, next) => one.And(next));
        return new(open[0].Problem, [taken, .. open.SelectMany(doubt => doubt.Alternatives.Skip(1))]);
    }

    /// <summary>Whether one alternative at the end of a route leads to an answer that another does not.</summary>
    private bool Splits(Route route)
    {
        var branches = _offers.Where(one => one.Turns.StartsWith(route.Turns, StringComparison.Ordinal))
            .ToLookup(one => one.Turns[route.Turns.Length], one => one.Offer.Answer);
        return branches.SelectMany(answers => answers).Any(answer => branches.Any(others => !others.Any(answer.AgreesWith)));
    }

    /// <summary>Names the column in an offer's options too, unless that would select another header of the file.</summary>
    private Offer WithColumn(Offer offer)
    {
        var named = _attempts[offer.Choice.Key].Source!.Apply(offer.Choice);
        var attempt = Try(named, needsAnswer: true);
        var isSame = attempt.Answer?.Text == offer.Answer.Text && Open(attempt.Doubts, named, offer.Answer) is null;
        return isSame ? offer with { Choice = named } : offer;
    }

    private List<Offer> DistinctOffers()
    {
        var distinct = new List<Offer>();
        foreach (var (_, offer) in _offers.Where(one => !distinct.Exists(other => other.Answer.AgreesWith(one.Offer.Answer))))
        {
            distinct.Add(offer);
        }

        return distinct;
    }

    private Attempt Try(ColumnChoice choice, bool needsAnswer)
    {
        if (!_attempts.TryGetValue(choice.Key, out var attempt))
        {
            attempt = Read(choice, needsAnswer);
            _attempts[choice.Key] = attempt with { Value = null };
        }

        return attempt;
    }

    private Attempt Read(ColumnChoice choice, bool needsAnswer)
    {
        OrDoubt<T> result;
        try
        {
            result = read(choice);
        }
        catch (LogException refusal)
        {
            return refusal.Repair is { } repair
                ? new() { Doubt = Doubt.Confirm(refusal.Problems[0].LineNumber, refusal.Message, [repair]), Damage = refusal }
                : new() { Refusal = refusal };
        }

        if (result.TryGet(out var value, out var doubt))
        {
            var answer = needsAnswer || value.Doubts.Count > 0 ? answerOf(value) : null;
            List<Doubt> doubts = [.. value.Doubts.Where(one => answer is null || !IsHarmless(one, value, answer))];
            return new() { Value = value, Answer = answer, Doubts = doubts, Source = value.Source };
        }

        return doubt is { Alternatives: [], RulesOut: false } ? new() { Refusal = new([doubt.Problem]) } : new() { Doubt = doubt };
    }

    /// <summary>If even its extremes keep the answer, a doubt needs no pass over the file for each alternative.</summary>
    private bool IsHarmless(Doubt doubt, T value, Answer answer) =>
        doubt.Leeway is { } leeway && ExtremesOf is not null
        && Array.TrueForAll(ExtremesOf(value, leeway), extreme => answerOf(extreme)?.AgreesWith(answer) == true);

    /// <summary>The alternatives that were taken so far. Each character of <paramref name="Turns"/> is the index of one.</summary>
    private sealed record Route(ColumnChoice Choice, string Meaning, string Turns)
    {
        /// <summary>How many earlier alternatives were passed over.</summary>
        public int Rank { get; } = Turns.Sum(turn => turn);

        public IEnumerable<Route> Branches(IEnumerable<Alternative> alternatives) => alternatives.Take(_mostReads).Select((next, index) =>
            new Route(next.Apply(Choice), Meaning.Length == 0 ? next.Meaning : $"{Meaning}, {next.Meaning}", Turns + (char)index));
    }

    /// <summary>One reading of the file. It ends with a value, a doubt or a refusal.</summary>
    private sealed record Attempt
    {
        public T? Value { get; init; }

        public Answer? Answer { get; init; }

        public IReadOnlyList<Doubt> Doubts { get; init; } = [];

        public Alternative? Source { get; init; }

        public Doubt? Doubt { get; init; }

        public LogException? Refusal { get; init; }

        /// <summary>The refusal that the doubt offers to get past.</summary>
        public LogException? Damage { get; init; }

        public double Size => Answer?.Numbers[0] ?? double.NegativeInfinity;
    }
}
