using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence in which a version loses acknowledged writes, and the same faults under a rival, if any.</summary>
internal sealed record LossStory(Counterexample Sequence, SequenceStory Loser, SequenceStory? Rival)
{
    /// <summary>A rule is the main remedy if it alone prevents more than this share of the losses.</summary>
    private const double _mainRuleShare = 0.5;

    /// <summary>How typical the loss is in a sample. Null if it is the shortest that a search found.</summary>
    public LossCounts? Counts { get; init; }

    /// <summary>Where the <see cref="Counts"/> come from.</summary>
    public ScenarioSet? Scenarios { get; init; }

    /// <summary>Whether the loser is V1.5, and the real one's limit on lag would prevent this loss.</summary>
    private bool LacksLagLimit { get; init; }

    /// <summary>Says so if the faults are not the sweep's own, and then names the remedy.</summary>
    public string Caption => this switch
    {
        { Counts: null } => "These faults come from a search for losses, not from the sweep's scenarios.",
        { Scenarios.IsSafetyTest: true } =>
            $"Here the primary fails during an outage, which never happens in the sweep itself. {Remedy}".TrimEnd(),
        _ => Remedy,
    };

    public IEnumerable<SequenceStory> Stories => Rival is null ? [Loser] : [Loser, Rival];

    /// <summary>The claim of the picture.</summary>
    public string Title
    {
        get
        {
            var loser = Loser.Version.Label;
            if (Rival is null)
            {
                return $"In {NumberText.Counted(Sequence.Steps.Length, "step")}, {loser} {Loser.Result()}";
            }

            var rival = Rival.Version.Label;
            if (Rival.LostWrites > 0)
            {
                return $"{loser} and {rival} both lose acknowledged writes";
            }

            if (MainRule == Rule.Promotion && Loser.Failovers.Any())
            {
                var prevented = NumberText.Percent(PreventedShare);
                return $"{loser} promotes a replica that lacks writes; {rival}'s promotion rule prevents {prevented} of {loser}'s losses";
            }

            return $"{loser} loses acknowledged writes that {rival} keeps";
        }
    }

    /// <summary>A sentence on the rule that prevents most losses in the sample; empty if there is none.</summary>
    public string Remedy
    {
        get
        {
            if (MainRule is null || Counts is not { } counts)
            {
                return "";
            }

            var rule = MainRule.Name.Replace('_', ' ');
            return $"In {Scenarios!.Name}, {Rival!.Version.Label}'s {rule} rule alone cuts {Loser.Version.Label}'s losses "
                + $"from {NumberText.Count(counts.Losses)} to {NumberText.Count(counts.Losses - counts.Prevented)}.";
        }
    }

    public string Setting
    {
        get
        {
            var parameters = Sequence.Space.Parameters;
            var typical = Counts is { } counts
                ? $"A simplified scenario. Of the first {counts.Sorted} losses, {counts.Alike} are like it."
                : "It is the shortest such sequence of faults.";
            var rate = NumberText.Rate(parameters.WriteRatePerS);
            var lag = LacksLagLimit ? "Unlike SeaweedFS's, this V1.5 has no limit on lag. " : "";
            return $"{lag}Simulated under {Spelling.Of(parameters.Durability)}, with writes at {rate}. {typical}";
        }
    }

    private double PreventedShare => Counts is { } counts ? (double)counts.Prevented / counts.Losses : 0;

    /// <summary>The rival's rule that alone prevents most of the losses; null if none does.</summary>
    private Rule? MainRule => PreventedShare > _mainRuleShare ? Rule.All[Counts!.RuleIndex] : null;

    /// <summary>The shortest loss of V1.5, or else of a variant of V1.5, or else of the newest version. Null if none has a loss.</summary>
    public static LossStory? FindShortest(CheckResult check)
    {
        var losses = check.Counterexamples.Where(example => example is { Promise: Promise.Lost, IsRandom: false }).ToList();
        var sequence = losses.FindLast(loss => loss.Version == ProtocolVersion.V15)
            ?? losses.FindLast(loss => loss.Version.Origin == ProtocolVersion.V15)
            ?? losses.LastOrDefault();
        if (sequence is null)
        {
            return null;
        }

        var plan = check.Plan;
        return Simulate(sequence, plan.Versions, version => plan.SpaceOf(version, plan.Modes[0], sequence.Cluster));
    }

    /// <summary>
    /// The rival is V2 if it keeps the writes in this sequence, otherwise the newest version that does. If all lose writes, it is V2 or
    /// else the newest.
    /// </summary>
    public static LossStory Simulate(
        Counterexample sequence, IEnumerable<ProtocolVersion> versions, Func<ProtocolVersion, SequenceSpace> spaceOf)
    {
        SequenceStory SimulateUnder(ProtocolVersion version) => new(version, spaceOf(version), sequence.Timeline);

        var loser = SimulateUnder(sequence.Version);
        var lacksLagLimit = sequence.Version == ProtocolVersion.V15 && SimulateUnder(Variant.V15AsBuilt).LostWrites == 0;
        var newestFirst = versions.Except([sequence.Version]).Reverse();
        SequenceStory? firstRival = null;
        foreach (var candidate in newestFirst.OrderBy(version => version != ProtocolVersion.V2))
        {
            var rival = SimulateUnder(candidate);
            if (rival.LostWrites == 0)
            {
                return new(sequence, loser, rival) { LacksLagLimit = lacksLagLimit };
            }

            firstRival ??= rival;
        }

        return new(sequence, loser, firstRival) { LacksLagLimit = lacksLagLimit };
    }

    /// <summary>The phases that both stories share. The last one stands for the end of the trial.</summary>
    public List<Phase> Phases()
    {
        List<Phase> phases = [new(0, 0, "start")];
        for (var index = 0; index < Sequence.Steps.Length; index++)
        {
            var step = Sequence.Steps[index];
            var heading = CounterexampleText.DescribeStep(step, $"node {step.Node}");
            phases.Add(new(index + 1, step.TimeS, heading) { Step = index + 1 });
        }

        var timeline = Sequence.Timeline;
        if (timeline.Length > Sequence.Steps.Length)
        {
            phases.Add(new(timeline.Length, timeline[^1].TimeS, "repairs"));
        }

        phases.AddRange(Stories.SelectMany(story => story.Failovers));
        phases.Add(new(timeline.Length, double.PositiveInfinity, "end"));

        // Of phases that begin together, the first one stays.
        List<Phase> inOrder = [];
        foreach (var phase in phases.OrderBy(phase => phase.Faults).ThenBy(phase => phase.FromS))
        {
            var isRepeat = inOrder.Exists(earlier => earlier.Faults == phase.Faults && earlier.FromS == phase.FromS);
            if (!isRepeat)
            {
                inOrder.Add(phase);
            }
        }

        return inOrder;
    }
}
