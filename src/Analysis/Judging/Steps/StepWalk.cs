using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Steps;

/// <summary>
/// Simulates the steps between two versions on the same scenarios, to find which of them causes a gap. A harm is a measure that counts
/// scenarios, such as those that lose writes. The gap is how many more scenarios have it under the worse version.
/// </summary>
internal sealed record StepWalk(StepPlan Plan, ScenarioSet Scenarios, ExperimentRunner Runner)
{
    /// <summary>A cause must make at least this part of the gap.</summary>
    private const double _leastPartOfGap = 0.5;

    /// <summary>A gap of fewer scenarios is too small to explain.</summary>
    private const int _leastGapScenarios = 10;

    /// <summary>
    /// The step that makes the largest part of the gap, if that is at least half. Steps can depend on each other, so it must also make half
    /// if it is taken first, and if it is taken last. Null if there is no such step.
    /// </summary>
    public Change? FindCause(Measure harm, ProtocolVersion worse)
    {
        var gap = CountGap(harm, worse);
        if (gap < _leastGapScenarios)
        {
            return null;
        }

        var steps = Plan.Steps;
        List<(Change Step, double Part)> partsInOrder = [];
        for (var index = 0; index < steps.Count; index++)
        {
            var part = PartOfGap(harm, before: steps[..index], after: steps[..(index + 1)]);
            partsInOrder.Add((steps[index], part));
        }

        var (cause, partInOrder) = partsInOrder.MaxBy(entry => entry.Part);
        if (partInOrder < _leastPartOfGap)
        {
            return null;
        }

        var partAsFirst = PartOfGap(harm, before: [], after: [cause]);

        // Lifting the timer cannot come last, because the later version's rules have no timer.
        if (cause.Name == StepPlan.NoTimeLimit)
        {
            return partAsFirst >= _leastPartOfGap ? cause : null;
        }

        var partAsLast = PartOfGap(harm, before: steps.FindAll(step => step != cause), after: steps);
        return partAsFirst >= _leastPartOfGap && partAsLast >= _leastPartOfGap ? cause : null;
    }

    /// <summary>The part of the whole gap that lies between two designs. Each is the first version with the given steps.</summary>
    private double PartOfGap(Measure harm, List<Change> before, List<Change> after)
    {
        var change = CountHarmed(harm, Plan.VersionAfter(after)) - CountHarmed(harm, Plan.VersionAfter(before));
        var wholeChange = CountHarmed(harm, Plan.To) - CountHarmed(harm, Plan.From);
        return (double)change / wholeChange;
    }

    private ProtocolVersion OtherThan(ProtocolVersion version) => version == Plan.From ? Plan.To : Plan.From;

    private long CountGap(Measure harm, ProtocolVersion worse) => CountHarmed(harm, worse) - CountHarmed(harm, OtherThan(worse));

    /// <summary>Simulates the version's design, unless the report has already done so.</summary>
    private long CountHarmed(Measure harm, ProtocolVersion version) => Runner.Run(version, Scenarios).CountOf(harm).Count;
}
