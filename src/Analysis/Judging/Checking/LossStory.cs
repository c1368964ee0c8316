using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence in which a version loses acknowledged writes, and the same faults under a rival, if any.</summary>
internal sealed record LossStory(Counterexample Sequence, SequenceStory Loser, SequenceStory? Rival)
{
    /// <summary>Null if it is the shortest loss that a search found, and not the commonest in a sample.</summary>
    public LossCounts? Counts { get; init; }

    public IEnumerable<SequenceStory> Stories => Rival is null ? [Loser] : [Loser, Rival];

    /// <summary>The claim of the picture.</summary>
    public string Title => Rival switch
    {
        null => $"In {NumberText.Counted(Sequence.Steps.Length, "step")}, {Loser.Version.Label} {Loser.Result()}",
        { LostWrites: > 0 } => $"{Loser.Version.Label} and {Rival.Version.Label} both lose acknowledged writes",
        _ when MainRule == Rule.Promotion && Loser.Failovers.Any() =>
            $"{Loser.Version.Label} promotes a replica that lacks writes; {Rival.Version.Label}'s promotion rule prevents "
                + $"{NumberText.Percent(PreventedShare)} of its losses",
        _ => $"{Loser.Version.Label} loses acknowledged writes that {Rival.Version.Label} keeps",
    };

    /// <summary>A sentence on the rule that prevents most losses in the sample; empty if there is none.</summary>
    public string Remedy => MainRule is null || Counts is not { } counts ? ""
        : $"{Rival!.Version.Label}'s {MainRule.Name.Replace('_', ' ')} rule alone cuts {Loser.Version.Label}'s sampled losses "
            + $"from {NumberText.Count(counts.Losses)} to {NumberText.Count(counts.Losses - counts.Prevented)}.";

    public string Setting
    {
        get
        {
            var parameters = Sequence.Space.Parameters;
            var typical = Counts is { } counts
                ? $"A simplified scenario. Of the first {counts.Sorted} losses, {counts.Alike} need these kinds of fault."
                : "It is the shortest such sequence of faults.";
            var rate = NumberText.Rate(parameters.WriteRatePerS);
            return $"Simulated under {Spelling.Of(parameters.Durability)}, with writes at {rate}. {typical}";
        }
    }

    private double PreventedShare => Counts is { } counts ? (double)counts.Prevented / counts.Losses : 0;

    /// <summary>The rival's rule that alone prevents most of the losses; null if none does.</summary>
    private Rule? MainRule => PreventedShare > 0.5 ? Rule.All[Counts!.Value.RuleIndex] : null;

    /// <summary>The shortest loss of V1.5, or else of the newest version that has one; null if none has.</summary>
    public static LossStory? Of(CheckResult check)
    {
        var sequence = check.Counterexamples.Where(one => one is { Promise: Promise.Lost, IsRandom: false })
            .Reverse().MaxBy(one => (one.Version == ProtocolVersion.V15, one.Version.Origin == ProtocolVersion.V15));
        return sequence is null
            ? null
            : Of(sequence, check.Plan.Versions, version => check.Plan.SpaceOf(version, check.Plan.Modes[0], sequence.Cluster));
    }

    /// <summary>The rival is V2 if it keeps the writes in this sequence, otherwise the newest version that does.</summary>
    public static LossStory Of(Counterexample sequence, IEnumerable<ProtocolVersion> versions, Func<ProtocolVersion, SequenceSpace> spaceOf)
    {
        SequenceStory Under(ProtocolVersion version) => new(version, spaceOf(version), sequence.Timeline);
        var rivals = versions.Except([sequence.Version]).Reverse().OrderBy(one => one != ProtocolVersion.V2).Select(Under);
        return new(sequence, Under(sequence.Version), rivals.FirstOrDefault(story => story.LostWrites == 0) ?? rivals.FirstOrDefault());
    }

    /// <summary>The phases that both stories share. The last one stands for the end of the trial.</summary>
    public List<Phase> Phases()
    {
        var (steps, timeline) = (Sequence.Steps, Sequence.Timeline);
        static Phase Of(Fault step, int number) =>
            new(number, step.TimeS, Counterexample.TextOf(step, $"node {step.Node}")) { Step = number };
        IEnumerable<Phase> phases =
        [
            new(0, 0, "start"),
            .. steps.Select((step, index) => Of(step, index + 1)),
            .. timeline.Length > steps.Length ? [new Phase(timeline.Length, timeline[^1].TimeS, "repairs")] : Array.Empty<Phase>(),
            .. Stories.SelectMany(story => story.Failovers),
            new(timeline.Length, double.PositiveInfinity, "end"),
        ];
        return [.. phases.DistinctBy(phase => (phase.Faults, phase.FromS)).OrderBy(phase => (phase.Faults, phase.FromS))];
    }
}
