using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Steps;

/// <summary>Simulates the steps between two versions on the same scenarios, to find which of them causes a difference.</summary>
internal sealed record StepWalk(StepPlan Plan, DesignTrials Trials)
{
    /// <summary>A cause must make at least this share of the gap between the two versions.</summary>
    private const double _leastShareOfGap = 0.5;

    /// <summary>A cure leaves at most this share of the gap.</summary>
    private const double _mostLeftOfGap = 0.1;

    /// <summary>A gap of fewer scenarios is too small to explain.</summary>
    private const int _leastGapScenarios = 10;

    /// <summary>Null if a program defines one of the versions, or if they do not differ.</summary>
    public static StepWalk? Between(SweepConfig sweep, ProtocolVersion from, ProtocolVersion to, SavedTrials saved, CancellationToken stop)
    {
        if (from.Rules is null || to.Rules is null || sweep.ModelVersion != Simulation.ModelVersion)
        {
            return null;
        }

        var plan = new StepPlan(sweep.Specs, from, to);
        return plan.Steps.Count == 0 ? null : new(plan, new(sweep, plan.Versions, saved, stop));
    }

    /// <summary>Simulates every step now, on all processors, so that later questions find the results.</summary>
    public StepWalk Simulated()
    {
        InParallel.Map(Plan.Versions, version => (Trials.AsSwept(version), Trials.WithFailingPrimary(version)));
        return this;
    }

    /// <summary>
    /// The step that makes most of the gap in a share. Steps can depend on each other, so it must also do that as the first step and as the
    /// last. Null if there is no such step.
    /// </summary>
    public Change? CauseOf(Measure share, ProtocolVersion worse)
    {
        if (GapOf(share, worse) < _leastGapScenarios)
        {
            return null;
        }

        var steps = Plan.Steps;
        double CountAfter(List<Change> taken) => CountOf(share, Plan.VersionAfter(taken));
        double ShareOfGap(List<Change> before, List<Change> after) =>
            (CountAfter(after) - CountAfter(before)) / (CountAfter(steps) - CountAfter([]));
        double ShareInOrder(int index) => ShareOfGap(steps[..index], steps[..(index + 1)]);

        var largest = Enumerable.Range(0, steps.Count).MaxBy(ShareInOrder);
        var cause = steps[largest];
        if (ShareInOrder(largest) < _leastShareOfGap)
        {
            return null;
        }

        var asFirst = ShareOfGap([], [cause]);

        // The later version has no timer that could be put back.
        var asLast = cause.Name == StepPlan.NoTimeLimit ? asFirst : ShareOfGap(steps.FindAll(step => step != cause), steps);
        return Math.Min(asFirst, asLast) >= _leastShareOfGap ? cause : null;
    }

    /// <summary>One of V2's open choices that closes the gap for the worse version, or else all three. Empty if none does.</summary>
    public IReadOnlyList<Change> CureOf(Measure share, ProtocolVersion worse)
    {
        var gap = GapOf(share, worse);
        if (gap < _leastGapScenarios)
        {
            return [];
        }

        foreach (var choices in ThreeChoices.All.Select(IReadOnlyList<Change> (choice) => [choice]).Append(ThreeChoices.All))
        {
            var cured = Design.Of(worse).With(choices);
            if (!cured.Suits(Plan.Specs))
            {
                continue;
            }

            var left = CountOf(share, cured.AsVariant()) - CountOf(share, OtherThan(worse));
            if (left <= _mostLeftOfGap * gap)
            {
                return choices;
            }
        }

        return [];
    }

    private ProtocolVersion OtherThan(ProtocolVersion version) => version == Plan.From ? Plan.To : Plan.From;

    private long GapOf(Measure share, ProtocolVersion worse) => CountOf(share, worse) - CountOf(share, OtherThan(worse));

    private long CountOf(Measure share, ProtocolVersion version) => Trials.AsSwept(version).CountOf(share).Count;
}
