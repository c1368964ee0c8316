using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.RuleOrder;

/// <summary>A rule that does harm unless another one comes with it.</summary>
/// <param name="Rule">The rule.</param>
/// <param name="AfterSteps">The steps of the route after which it does the harm.</param>
/// <param name="Promise">What it breaks more often than before.</param>
/// <param name="Harm">How much more often in the sample; null if only a sequence shows it.</param>
/// <param name="Cures">Each of these prevents the harm. The first does so best.</param>
/// <param name="Sequence">The shortest that shows it; null if no short one does.</param>
internal sealed record Trap(
    ChangeSet Rule, int AfterSteps, Promise Promise, Contrast? Harm, List<ChangeSet> Cures, Counterexample? Sequence);

/// <summary>Adds each rule alone to a design, and looks for the rule that undoes its harm.</summary>
internal sealed class Traps(DesignJudge samples, DesignFlaws? flaws, CancellationToken stop)
{
    private readonly HashSet<ChangeSet> _named = [];

    /// <summary>
    /// The traps of one design, without the rules that an earlier call has named. <paramref name="kept"/> are the promises that the design
    /// is known to keep.
    /// </summary>
    public IEnumerable<Trap> Of(Design design, int afterSteps, int kept, List<ChangeSet> changes)
    {
        var open = changes.FindAll(change => change.Kind != ChangeKind.Tuning && design.With(change) != design);
        var suspects = open.FindAll(rule => !_named.Contains(rule));
        samples.Prepare([design, .. suspects.Select(rule => design.With(rule))]);
        foreach (var rule in suspects)
        {
            var harmed = design.With(rule);
            if (GravestHarmOf(harmed, design, kept) is not var (promise, harm))
            {
                continue;
            }

            List<ChangeSet> cures =
            [
                .. open.Where(other => !Harms(harmed.With(other), design, kept, promise))
                    .OrderBy(other => samples.ShareThatBreaks(harmed.With(other), promise)),
            ];
            if (cures.Count > 0)
            {
                _named.Add(rule);
                var cured = harmed.With(cures[0]);
                yield return new(rule, afterSteps, promise, harm, cures, Shortest(promise, harmed, design, cured));
            }
        }
    }

    /// <summary>A harm in the sample comes before one that only a sequence shows.</summary>
    private (Promise Promise, Contrast? Harm)? GravestHarmOf(Design changed, Design before, int kept)
    {
        foreach (var promise in Promises.InOrder)
        {
            if (samples.HarmOf(changed, before, promise) is { } harm)
            {
                return (promise, harm);
            }
        }

        return BrokenBySequence(changed, kept) is { } broken ? (broken, null) : null;
    }

    private bool Harms(Design changed, Design before, int kept, Promise promise) =>
        samples.HarmOf(changed, before, promise) is not null || (Promises.Has(kept, promise) && BrokenBySequence(changed, kept) == promise);

    private Promise? BrokenBySequence(Design design, int kept) => kept == 0 ? null : flaws!.QuickFlawOf(design, kept)?.Sequence?.Promise;

    /// <summary>
    /// The first of the shortest sequences that break a promise under a design, but under neither of two others. The search of
    /// <c>check</c> cannot find it, because it reports only one sequence for each promise.
    /// </summary>
    private Counterexample? Shortest(Promise promise, Design harmed, Design before, Design cured)
    {
        if (flaws is null)
        {
            return null;
        }

        var plan = flaws.PlanOf(harmed);
        bool Breaks(SequenceSpace space, Fault[] steps) => Promises.Has(space.BrokenBy(steps), promise);
        Counterexample? FirstOn(Durability mode, CheckCluster cluster, int length)
        {
            var spaces = Array.ConvertAll([harmed, before, cured], design => plan.SpaceOf(design.AsVariant(), mode, cluster));
            var found = Sequences(new SequenceSearch(new(sizeBits: 12), stop), spaces[0], length)
                .FirstOrDefault(steps => Breaks(spaces[0], steps) && !Breaks(spaces[1], steps) && !Breaks(spaces[2], steps));
            return found is null ? null : new(plan.Versions[0], promise, cluster, spaces[0], found);
        }

        var places = from length in Enumerable.Range(1, Math.Min(plan.Faults, DesignFlaws.FewFaults))
                     from mode in plan.Modes
                     from cluster in plan.Clusters
                     select (Mode: mode, Cluster: cluster, Length: length);
        return places.Chunk(InParallel.Threads)
            .SelectMany(some => InParallel.Map(some, place => FirstOn(place.Mode, place.Cluster, place.Length), stop))
            .FirstOrDefault(example => example is not null);
    }

    private IEnumerable<Fault[]> Sequences(SequenceSearch search, SequenceSpace space, int length)
    {
        foreach (var start in length == 1 ? [[]] : Sequences(search, space, length - 1))
        {
            stop.ThrowIfCancellationRequested();
            foreach (var step in search.StepsAfter(space, start))
            {
                yield return [.. start, step];
            }
        }
    }
}
