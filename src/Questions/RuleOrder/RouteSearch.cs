namespace WalSweep.Questions.RuleOrder;

/// <summary>Changes that are made together, and the design after them.</summary>
internal sealed record RouteStep(IReadOnlyList<ChangeSet> Changes, Design Design);

/// <summary>The way from a design towards a target.</summary>
/// <param name="Kept">The promises that the first step secures, and that every later one keeps; 0 if no set of rules secures any.</param>
/// <param name="Smallest">Every smallest set that secures them, the best first. It has one empty set if the start is safe already.</param>
/// <param name="Steps">The best of these sets unless it is empty, and then each step that gains clearly.</param>
internal sealed record Route(int Kept, List<List<ChangeSet>> Smallest, List<RouteStep> Steps)
{
    /// <summary>Whether the promises are kept only while no disk dies.</summary>
    public bool NeedsAllDisks { get; init; }
}

/// <summary>Finds the smallest safe change, and then takes the step that gains most, until none gains clearly.</summary>
/// <param name="specs">The config's parameters, which a tuning must suit.</param>
/// <param name="samples">The scenarios on which steps are chosen.</param>
/// <param name="flaws">Null under best_effort, where nothing is safe.</param>
internal sealed class RouteSearch(SpaceSpecs specs, DesignJudge samples, DesignFlaws? flaws)
{
    /// <summary>If no rules keep one set of promises, the search settles for the next.</summary>
    private static readonly int[] _aims =
        [Promises.OfSafety, Promises.OfData, Promises.OfWrites | Promises.Only(Promise.NoPrimary), Promises.OfWrites];

    /// <summary>All subsets of a size, in the order of the items.</summary>
    public static IEnumerable<List<ChangeSet>> Subsets(List<ChangeSet> items, int size) => size == 0 ? [[]]
        : from first in items.Index()
          from rest in Subsets(items[(first.Index + 1)..], size - 1)
          select (List<ChangeSet>)[first.Item, .. rest];

    public Route Run(Design start, List<ChangeSet> changes, int mostSteps = int.MaxValue)
    {
        var (kept, smallest) = SmallestSafe(start, changes.FindAll(change => change.Kind != ChangeKind.Tuning));
        List<RouteStep> forSafety = smallest is [[_, ..] best, ..] ? [new(best, start.With(best))] : [];
        var safe = forSafety is [var only] ? only.Design : start;

        // A whole search is slow, so only the designs of a finished way get one. If one of them fails, the next way avoids it.
        List<RouteStep> steps;
        do
        {
            steps = LastingStepsFrom(safe, changes, kept, mostSteps - forSafety.Count);
        }
        while (kept != 0 && steps.Exists(step => flaws!.FlawOf(step.Design, kept) is not null));

        return new(kept, smallest, [.. forSafety, .. steps]);
    }

    /// <summary>Nobody should build what later steps replace. So it starts over without such a step, unless it then ends worse.</summary>
    private List<RouteStep> LastingStepsFrom(Design start, List<ChangeSet> changes, int kept, int mostSteps)
    {
        var steps = StepsFrom(start, changes, kept, mostSteps);
        while (FirstReplaced(start, steps, kept) is { } replaced)
        {
            changes = [.. changes.Except(replaced.Changes)];
            var others = StepsFrom(start, changes, kept, mostSteps);
            if (others.Count == 0 || samples.EffectOf(steps[^1].Design, others[^1].Design).IsWorthIt)
            {
                break;
            }

            steps = others;
        }

        return steps;
    }

    private List<RouteStep> StepsFrom(Design design, List<ChangeSet> changes, int kept, int mostSteps)
    {
        List<RouteStep> steps = [];
        while (steps.Count < mostSteps && NextStep(design, changes.FindAll(change => design.With(change) != design), kept) is { } next)
        {
            design = design.With(next);
            steps.Add(new(next, design));
            changes = [.. changes.Except(next)];
        }

        return steps;
    }

    /// <summary>The first step without which the final design is as good, and as safe. Null if each step still pays at the end.</summary>
    private RouteStep? FirstReplaced(Design start, List<RouteStep> steps, int kept) => steps.SkipLast(1).FirstOrDefault(step =>
    {
        var without = start.With(steps.Except([step]).SelectMany(other => other.Changes));
        return without.Suits(specs) && !samples.EffectOf(steps[^1].Design, without).IsWorthIt
            && (kept == 0 || flaws!.FlawOf(without, kept) is null);
    });

    /// <summary>Adding a rule can break a promise, so a safe set may exist even if the target is not safe.</summary>
    private (int Kept, List<List<ChangeSet>> Sets) SmallestSafe(Design start, List<ChangeSet> rules)
    {
        foreach (var promises in flaws is null ? [] : _aims)
        {
            for (var size = 0; size <= rules.Count; size++)
            {
                List<List<ChangeSet>> safe = [.. Subsets(rules, size).Where(some => flaws!.IsProven(start.With(some), promises))];
                if (safe.Count > 0)
                {
                    var best = safe[samples.BestOf(safe.ConvertAll(some => start.With(some)))];
                    return (promises, [best, .. safe.Where(some => some != best)]);
                }
            }
        }

        return (0, []);
    }

    /// <summary>Settings come first. Rules that gain only together are one step: every such pair is tried, and then all at once.</summary>
    private List<ChangeSet>? NextStep(Design design, List<ChangeSet> changes, int kept)
    {
        var tunings = changes.FindAll(change => change.Kind == ChangeKind.Tuning && design.With(change).Suits(specs));
        if (BestSafe(design, Gaining(design, Subsets(tunings, 1)), kept, cures: []) is { } tuning)
        {
            return tuning;
        }

        var singles = Gaining(design, Subsets(changes.FindAll(change => change.Kind != ChangeKind.Tuning), 1));
        var rules = changes.FindAll(change => change.Kind == ChangeKind.Rule);
        List<ChangeSet> idle = [.. rules.Except(singles.SelectMany(single => single))];
        return BestSafe(design, [.. singles, .. Gaining(design, Subsets(idle, 2))], kept, idle)
            ?? BestSafe(design, Gaining(design, [rules]).ConvertAll(all => Pruned(design, all)), kept, idle);
    }

    private List<List<ChangeSet>> Gaining(Design design, IEnumerable<List<ChangeSet>> steps)
    {
        List<List<ChangeSet>> all = [.. steps];
        samples.Prepare([design, .. all.Select(step => design.With(step))]);
        return all.FindAll(step => samples.EffectOf(design.With(step), design).IsWorthIt);
    }

    /// <summary>For rules that help only in threes or more: drops each rule without which the step is as good.</summary>
    private List<ChangeSet> Pruned(Design design, List<ChangeSet> all) => all.Aggregate(all, (step, rule) =>
    {
        var fewer = step.FindAll(other => other != rule);
        var isNeeded = samples.EffectOf(design.With(step), design.With(fewer)).IsWorthIt;
        return isNeeded || !samples.EffectOf(design.With(fewer), design).IsWorthIt ? step : fewer;
    });

    /// <summary>If the best step is unsafe, one of the <paramref name="cures"/> may join it to make it safe.</summary>
    private List<ChangeSet>? BestSafe(Design design, List<List<ChangeSet>> steps, int kept, List<ChangeSet> cures)
    {
        while (steps.Count > 0)
        {
            var best = steps[samples.BestOf(steps.ConvertAll(step => design.With(step)))];
            if (kept == 0 || flaws!.EarlyFlawOf(design.With(best), kept) is null)
            {
                return best;
            }

            var cured = from cure in best.TrueForAll(change => change.Kind == ChangeKind.Rule) ? cures.Except(best) : []
                        let next = design.With([.. best, cure])
                        where flaws.IsProven(next, kept) && samples.EffectOf(next, design).IsWorthIt
                        select (List<ChangeSet>)[.. best, cure];
            steps.Remove(best);
            steps.AddRange(cured.Take(1));
        }

        return null;
    }
}
