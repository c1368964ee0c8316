using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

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
    /// <summary>The traps of one design. <paramref name="kept"/> are the promises that it is known to keep.</summary>
    public IEnumerable<Trap> Of(Design design, int afterSteps, int kept, List<ChangeSet> changes)
    {
        var open = changes.FindAll(change => change.Kind != ChangeKind.Tuning && design.With(change) != design);
        samples.Prepare([design, .. open.Select(change => design.With(change))]);
        foreach (var rule in open)
        {
            var harmed = design.With(rule);
            if (HarmsOf(harmed, design, kept) is not [var (promise, harm), ..])
            {
                continue;
            }

            samples.Prepare(open.Select(other => harmed.With(other)));
            List<ChangeSet> cures =
            [
                .. open.Where(other => !HarmsOf(harmed.With(other), design, kept).Exists(left => left.Promise == promise))
                    .OrderBy(other => samples.ShareThatBreaks(harmed.With(other), promise)),
            ];
            if (cures.Count > 0)
            {
                var cured = harmed.With(cures[0]);
                yield return new(rule, afterSteps, promise, harm, cures, Shortest(promise, harmed, design, cured));
            }
        }
    }

    private List<(Promise Promise, Contrast? Harm)> HarmsOf(Design changed, Design before, int kept)
    {
        var prices = samples.Compare(samples[changed], samples[before])
            .Where(one => one is { IsGain: false, Weight: > Weight.None }).ToList();
        List<(Promise, Contrast?)> harms =
        [
            .. from promise in Promises.InOrder
               from price in prices
               where price.Measure == samples.MeasureOf(promise)
               select (promise, price),
        ];
        if (kept != 0 && flaws!.QuickFlawOf(changed, kept) is { Sequence: { } sequence })
        {
            harms.Add((sequence.Promise, null));
        }

        return harms;
    }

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

        var (plan, search) = (flaws.PlanOf(harmed), new SequenceSearch(new(sizeBits: 12), stop));
        bool Breaks(SequenceSpace space, Fault[] steps) => (space.BrokenBy(steps) & Promises.Only(promise)) != 0;
        var found = from length in Enumerable.Range(1, Math.Min(plan.Faults, DesignFlaws.FewFaults))
                    from mode in plan.Modes
                    from cluster in plan.Clusters
                    let spaces = Array.ConvertAll([harmed, before, cured], design => plan.SpaceOf(design.AsVariant(), mode, cluster))
                    from steps in Sequences(search, spaces[0], length)
                    where Breaks(spaces[0], steps) && !Breaks(spaces[1], steps) && !Breaks(spaces[2], steps)
                    select new Counterexample(plan.Versions[0], promise, cluster, spaces[0], steps);
        return found.FirstOrDefault();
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
