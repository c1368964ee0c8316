using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Checking;

/// <summary>A sequence in which a version loses acknowledged writes, and the same faults under a rival, if any.</summary>
internal sealed record LossStory(Counterexample Sequence, SequenceStory Loser, SequenceStory? Rival)
{
    /// <summary>The losses in a sample. Null if the story is the shortest that a search found.</summary>
    public LossCounts? Counts { get; init; }

    /// <summary>Where the <see cref="Counts"/> come from.</summary>
    public ScenarioSet? Scenarios { get; init; }

    /// <summary>How often the version loses writes.</summary>
    public string Caption => Counts is { } counts
        ? SayShares(counts)
        : "These faults come from a search for losses, not from the sweep's scenarios.";

    /// <summary>What avoids the losses. Empty without a rival or counts.</summary>
    public string Remedy => Counts is { } counts ? SayRemedy(counts) : "";

    public IEnumerable<SequenceStory> Stories => Rival is null ? [Loser] : [Loser, Rival];

    /// <summary>A rival that keeps the writes in the picture may lose them in most other scenarios, so the title has that share.</summary>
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
            var doBothLose = Rival.LostWrites > 0;
            if (Counts is not { } counts)
            {
                return doBothLose
                    ? $"{loser} {Loser.Result()}, and {rival} loses {NumberText.Count(Rival.LostWrites)}"
                    : $"{loser} {Loser.Result()} that {rival} keeps";
            }

            var remedy = $"{rival} avoids {ShareText(counts.Avoided, counts.Losses)} of {loser}'s losses";
            if (doBothLose)
            {
                return $"{loser} and {rival} both lose acknowledged writes; {remedy}";
            }

            var promotesBadly = MainRule == Rule.Promotion && Loser.Failovers.Any();
            return $"{loser} {(promotesBadly ? "promotes a replica that lacks writes" : "loses acknowledged writes")}; {remedy}";
        }
    }

    public string Setting
    {
        get
        {
            var parameters = Sequence.Space.Parameters;
            var rate = NumberText.Rate(parameters.WriteRatePerS);
            var source = Scenarios switch
            {
                null => "It is the shortest such sequence of faults.",
                { IsSafetyTest: true } => "A simplified scenario. In the sweep itself, no primary fails.",
                _ => "A simplified scenario.",
            };
            return $"Simulated under {Spelling.Of(parameters.Durability)}, with writes at {rate}. {source}";
        }
    }

    /// <summary>The rival's rule that alone avoids most of the losses; null if none does.</summary>
    private Rule? MainRule => Counts is { RuleIndex: >= 0 } counts ? Rule.All[counts.RuleIndex] : null;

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
        var newestFirst = versions.Except([sequence.Version]).Reverse();
        SequenceStory? firstRival = null;
        foreach (var candidate in newestFirst.OrderBy(version => version != ProtocolVersion.V2))
        {
            var rival = SimulateUnder(candidate);
            if (rival.LostWrites == 0)
            {
                return new(sequence, loser, rival);
            }

            firstRival ??= rival;
        }

        return new(sequence, loser, firstRival);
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
        var inOrder = phases.OrderBy(phase => phase.Faults).ThenBy(phase => phase.FromS);
        return [.. inOrder.DistinctBy(phase => (phase.Faults, phase.FromS))];
    }

    private static string ShareText(int avoided, int losses) => avoided switch
    {
        0 => "none",
        _ when avoided == losses => "all",
        _ when avoided > LossCounts.MostShare * losses => NumberText.Percent((double)avoided / losses),
        _ => $"only {NumberText.Percent((double)avoided / losses)}",
    };

    private string SayShares(LossCounts counts)
    {
        var scenarios = NumberText.Counted(counts.Trials, "scenario");
        var condition = Scenarios!.IsSafetyTest ? $"If {SafetyTestConfig.Fault}, " : "";
        var share = NumberText.RarePercent((double)counts.Losses / counts.Trials);
        return $"{condition}{Loser.Version.Label} loses writes in {share} of {scenarios}.";
    }

    /// <summary>Empty without a rival.</summary>
    private string SayRemedy(LossCounts counts)
    {
        if (Rival is null)
        {
            return "";
        }

        var avoided = counts.Avoided == counts.Losses
            ? "all of these losses"
            : $"{NumberText.Count(counts.Avoided)} of {DisplayText.Owned(Loser.Version, $"{NumberText.Count(counts.Losses)} losses")}";
        var byRule = MainRule is { } rule ? $", and its {rule.Name.Replace('_', ' ')} rule alone avoids most" : "";
        return $"{Rival.Version.Label} avoids {avoided}{byRule}.";
    }
}

/// <summary>How often a version loses writes, and what avoids those losses.</summary>
/// <param name="Trials">The scenarios that count.</param>
/// <param name="Losses">Those in which the version loses writes.</param>
/// <param name="Avoided">How many of these lose none under the rival.</param>
/// <param name="RuleIndex">The rival's rule that alone avoids most of them; −1 if none does.</param>
internal sealed record LossCounts(int Trials, int Losses, int Avoided, int RuleIndex)
{
    /// <summary>A rival or a rule avoids most of the losses if it avoids more than this share.</summary>
    internal const double MostShare = 0.5;
}
