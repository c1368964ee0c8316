using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Checking;

/// <summary>The shortest sequence in which a version loses acknowledged writes, and the same faults under a rival, if any.</summary>
internal sealed record LossStory(Counterexample Sequence, SequenceStory Loser, SequenceStory? Rival)
{
    public IEnumerable<SequenceStory> Stories => Rival is null ? [Loser] : [Loser, Rival];

    /// <summary>The claim of the picture.</summary>
    public string Title => Rival switch
    {
        null => $"In {NumberText.Counted(Sequence.Steps.Length, "step")}, {Loser.Version.Label} {Loser.Result()}",
        { LostWrites: 0 } => $"{Loser.Version.Label} loses acknowledged writes that {Rival.Version.Label} keeps",
        _ => $"{Loser.Version.Label} and {Rival.Version.Label} both lose acknowledged writes",
    };

    /// <summary>A report has tried every sequence of two steps, but only some of three.</summary>
    public string Setting => $"Simulated under {Spelling.Of(Sequence.Space.Parameters.Durability)}, with writes at "
        + $"{NumberText.Rate(Sequence.Space.Parameters.WriteRatePerS)}."
        + (Sequence.Steps.Length <= 3 ? " It is the shortest such sequence of faults." : "");

    /// <summary>
    /// Tells of V1.5 if it loses writes, otherwise of the newest version that does; null if none does. The rival is V2 if it keeps the
    /// writes in that sequence, otherwise the newest version that does.
    /// </summary>
    public static LossStory? Of(CheckResult check, CheckResult? longer = null)
    {
        var sequence = check.Counterexamples.Concat(longer?.Counterexamples ?? [])
            .Where(one => one is { Promise: Promise.Lost, IsRandom: false })
            .Reverse().MaxBy(one => (one.Version == ProtocolVersion.V15, one.Version.Origin == ProtocolVersion.V15));
        if (sequence is null)
        {
            return null;
        }

        SequenceStory Under(ProtocolVersion version) =>
            new(version, check.Plan.SpaceOf(version, check.Plan.Modes[0], sequence.Cluster), sequence.Timeline);
        var rivals = check.Plan.Versions.Except([sequence.Version]).Reverse().OrderBy(one => one != ProtocolVersion.V2).Select(Under);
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
