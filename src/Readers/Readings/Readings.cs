namespace WalSweep.Readers;

/// <summary>
/// Works out every reading that a file leaves open, and applies the 5 % rule. If the answers of all likely readings agree, the largest is
/// taken; otherwise they make a question. A less likely rival with another answer is a warning.
/// <para>A <em>reading</em> is what a reader makes of a file with some options. If it cannot decide, it returns a <em>doubt</em> with
/// <em>alternatives</em>, each of which adds options. If it can, it may still name <em>rivals</em>: less likely alternatives. An
/// <em>offer</em> is a reading that was worked out, with its answer.</para>
/// </summary>
internal sealed class Readings<T>(string path, Func<ColumnChoice, OrDoubt<T>> read, Func<T, Answer?> answerOf)
    where T : class, IReading
{
    private const int _mostReads = 200, _leastReads = 6;

    /// <summary>All readings together read no more than this, which limits the time spent on a large file.</summary>
    private const long _mostBytesRead = 1L << 30;

    private readonly long _budget =
        Math.Clamp(_mostBytesRead / Math.Max(1, File.Exists(path) ? new FileInfo(path).Length : 0), _leastReads, _mostReads);

    /// <summary>The options of each reading that was wanted, even after the budget was used up.</summary>
    private readonly HashSet<string> _tried = [];

    public Verdict<T> Decide(ColumnChoice choice)
    {
        var (attempts, best) = Explore(new(choice, Meaning: "", Rank: 0));
        var failure = attempts.Find(attempt => attempt.Refusal is not null);
        if (best is null)
        {
            // The last attempt is the deepest, and says best why the file fits no reading.
            var deepest = attempts.Find(attempt => attempt.Doubt?.RulesOut == true) ?? attempts[^1];
            throw failure?.Refusal ?? new LogException([deepest.Doubt!.Problem]);
        }

        if (best.Answer is not { } answer)
        {
            return new() { Value = best.Value };
        }

        // A reading that failed on a typo, or that was never tried, may still be the right one.
        var areAllKnown = failure is null && _tried.Count <= _budget && !attempts.Exists(attempt => attempt.Doubt?.NeedsConsent == true);
        var offers = OffersOf(attempts);
        var rivals = OffersOf(FollowRivals(attempts));
        if (areAllKnown && offers.TrueForAll(offer => offer.Answer.AgreesWith(answer)))
        {
            rivals.RemoveAll(rival => rival.Answer.AgreesWith(answer));
            string[] unread = best.Route.Choice.Sheet == choice.Sheet ? []
                : [$"Warning: {attempts[0].Doubt!.Problem.Message}, and only one is read."];
            return new() { Value = best.Value, Notes = [.. unread, .. NotesOn(best.Route, offers.Count)], Rivals = Likeliest(rivals) };
        }

        return new() { Question = Ask(attempts[0].Doubt!.Problem, failure, [.. offers, .. rivals]) };
    }

    private static List<Offer> OffersOf(IEnumerable<Attempt> attempts) =>
    [
        .. from attempt in attempts
           where attempt.Answer is not null
           orderby attempt.Route.Rank
           select new Offer(attempt.Route.Meaning, attempt.Route.Choice, attempt.Answer!),
    ];

    private static string[] NotesOn(Route taken, int count)
    {
        if (taken.Meaning.Length == 0)
        {
            return [];
        }

        return count == 1
            ? [$"Only one reading fits the file: {taken.Meaning}."]
            : [$"{count} readings fit the file, and their answers agree within 5 %. This is the largest: {taken.Meaning}."];
    }

    private static FileQuestion Ask(LogProblem problem, Attempt? failure, List<Offer> offers)
    {
        if (failure is not null)
        {
            var refusal = failure.Refusal!.Problems[0];
            var place = refusal.LineNumber > 0 ? FormattableString.Invariant($", because of line {refusal.LineNumber}") : "";
            var cause = $"It cannot be read {failure.Route.Meaning}{place}: {refusal.Message}";
            problem = problem with { Message = $"{problem.Message}.\n{cause}" };
        }

        var shown = Likeliest(offers);
        return new(problem, shown, HasMore: offers.Exists(offer => !shown.Exists(one => one.Answer.AgreesWith(offer.Answer))));
    }

    /// <summary>If there are too many offers, those that repeat the answer of a likelier one are dropped first.</summary>
    private static List<Offer> Likeliest(List<Offer> offers)
    {
        var distinct = new List<Offer>();
        foreach (var offer in offers.Where(offer => !distinct.Exists(other => other.Answer.AgreesWith(offer.Answer))))
        {
            distinct.Add(offer);
        }

        return [.. distinct.Union(offers).Take(FileQuestion.MostOffers).OrderBy(offers.IndexOf)];
    }

    /// <summary>All attempts that a route leads to, and the one with the largest answer. Only that one keeps its value in memory.</summary>
    private (List<Attempt> All, Attempt? Best) Explore(Route start)
    {
        var (all, best) = (new List<Attempt>(), default(Attempt));
        foreach (var attempt in Follow(start))
        {
            all.Add(attempt with { Value = null });
            if (attempt.Value is not null && (best is null || attempt.Size > best.Size))
            {
                best = attempt;
            }
        }

        return (all, best);
    }

    /// <summary>A rival that changes the answer may have rivals of its own, such as another unit for another kind of value.</summary>
    private List<Attempt> FollowRivals(List<Attempt> attempts)
    {
        var found = new List<Attempt>();
        var waiting = new Queue<Attempt>(attempts);
        while (waiting.TryDequeue(out var parent))
        {
            // The rivals of a doubt are less likely than all its alternatives.
            var firstRank = 1 + (parent.Doubt?.Alternatives.Count ?? 0);
            foreach (var rival in parent.Route.Branches(parent.Rivals, firstRank).SelectMany(route => Explore(route).All))
            {
                found.Add(rival);
                if (rival.Answer is { } answer && parent.Answer?.AgreesWith(answer) != true)
                {
                    waiting.Enqueue(rival);
                }
            }
        }

        return found;
    }

    /// <summary>Tries a route, and then each alternative of its doubt, depth first.</summary>
    private IEnumerable<Attempt> Follow(Route route)
    {
        if (!_tried.Add(route.Choice.Key) || _tried.Count > _budget)
        {
            return [];
        }

        var attempt = Try(route);
        return route.Branches(attempt.Doubt?.Alternatives ?? [], firstRank: 0).SelectMany(Follow).Prepend(attempt);
    }

    private Attempt Try(Route route)
    {
        OrDoubt<T> result;
        try
        {
            result = read(route.Choice);
        }
        catch (LogException refusal)
        {
            return refusal.Repair is { } repair
                ? new(route) { Doubt = Doubt.Confirm(refusal.Problems[0].LineNumber, refusal.Message, [repair]) }
                : new(route) { Refusal = refusal };
        }

        if (result.TryGet(out var value, out var doubt))
        {
            var isOnlyReading = route.Meaning.Length == 0 && value.Rivals.Count == 0;
            return new(route) { Value = value, Answer = isOnlyReading ? null : answerOf(value), Rivals = value.Rivals };
        }

        return doubt is { Alternatives: [], RulesOut: false }
            ? new(route) { Refusal = new([doubt.Problem]) }
            : new(route) { Doubt = doubt, Rivals = doubt.Rivals };
    }

    /// <summary>The alternatives that were taken so far. <paramref name="Rank"/> counts the likelier ones that were passed over.</summary>
    private sealed record Route(ColumnChoice Choice, string Meaning, int Rank)
    {
        public IEnumerable<Route> Branches(IEnumerable<Alternative> alternatives, int firstRank) => alternatives.Select((next, index) =>
            new Route(next.Apply(Choice), Meaning.Length == 0 ? next.Meaning : $"{Meaning}, {next.Meaning}", Rank + firstRank + index));
    }

    /// <summary>One reading of the file. It ends with a value, a doubt or a refusal.</summary>
    private sealed record Attempt(Route Route)
    {
        public T? Value { get; init; }

        public Answer? Answer { get; init; }

        public Doubt? Doubt { get; init; }

        public LogException? Refusal { get; init; }

        public IReadOnlyList<Alternative> Rivals { get; init; } = [];

        public double Size => Answer?.Numbers[0] ?? double.NegativeInfinity;
    }
}
