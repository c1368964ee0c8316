using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>How typical a story is, and what prevents such losses.</summary>
/// <param name="Losses">The scenarios in which the version loses writes.</param>
/// <param name="Sorted">How many of them were sorted by the faults that they need.</param>
/// <param name="Alike">How many of those need the same kinds of fault as the story.</param>
/// <param name="RuleIndex">The rival's rule that alone prevents the most losses; −1 for none.</param>
/// <param name="Prevented">How many fewer losses the same scenarios have with it.</param>
internal readonly record struct LossCounts(int Losses, int Sorted, int Alike, int RuleIndex, int Prevented);

/// <summary>Finds the commonest way in which a version loses writes, and makes one such scenario simple enough to draw.</summary>
/// <param name="sweep">The scenarios, in which primaries fail.</param>
/// <param name="loser">The version.</param>
/// <param name="versions">All versions, among which a rival is found.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class CommonLoss(SweepConfig sweep, ProtocolVersion loser, IReadOnlyList<ProtocolVersion> versions, CancellationToken stop)
{
    private const int _mostRetried = 1_000, _mostSorted = 200, _mostShrunk = 5;

    /// <summary>A picture has room for no more.</summary>
    private const int _mostSteps = 6;

    private readonly VersionTrials _trials = new(sweep, loser, stop);

    /// <summary>Null if no scenario loses writes under these modes, or if the commonest loss takes too many steps.</summary>
    public LossStory? Find(IReadOnlyList<Durability> modes, SavedTrials saved) => saved.Of(
        "the commonest loss", sweep, $"{loser.Name} {sweep.Count} {string.Join(',', versions)} {string.Join(',', modes)}",
        writer => Simulate(modes, writer), Read);

    /// <summary>The kinds of fault that a loss needs. It does not matter how a node drops out, but whether it is the primary.</summary>
    private static string PatternOf(Example example)
    {
        static string KindOf(Fault start) => start.Kind switch
        {
            FaultKind.LinkDown or FaultKind.Crash or FaultKind.DiskLoss or FaultKind.IsolationStart =>
                start.Node == 0 ? "primary" : "replica",
            _ => Spelling.Of(start.Kind),
        };
        var faults = example.Episodes.Select(episode => (episode.Start.Node, Kind: KindOf(episode.Start))).Distinct();
        return string.Join(' ', faults.Select(fault => fault.Kind).Order(StringComparer.Ordinal));
    }

    private static bool CanBeDrawn(Counterexample loss) =>
        loss.Steps.Length <= _mostSteps && !loss.Steps.Any(step => step.Kind is FaultKind.BaseNewerStart or FaultKind.BaseNewerEnd);

    private void Simulate(IReadOnlyList<Durability> modes, BinaryWriter writer)
    {
        var losses = ScenariosWithLoss(_trials, modes);
        var sorted = losses.Take(_mostSorted).ToList();
        var byPattern = sorted.GroupBy(scenario => PatternOf(Drawn(scenario).WithFewestFaults()));
        var commonest = byPattern.MaxBy(same => same.Count())?.ToList() ?? [];
        var candidates = commonest.Take(_mostShrunk).Select(scenario => (Scenario: scenario, Loss: Drawn(scenario).Shrunk()));
        var simplest = candidates.Where(one => CanBeDrawn(one.Loss)).OrderBy(one => one.Loss.Steps.Length).Take(1).ToList();
        writer.WriteEach(simplest, found =>
        {
            var best = BestRuleOf(StoryOf(found.Scenario, found.Loss.Steps).Rival?.Version, losses);

            // A rule can also cause new losses, so all scenarios run again.
            var prevented = best is null ? 0 : losses.Count - ScenariosWithLoss(TrialsWith(best), modes).Count;
            var ruleIndex = best?.Rules[0].Rule.Index ?? -1;
            writer.Write(found.Scenario);
            writer.WriteAll<Fault>(found.Loss.Steps);
            writer.WriteAll([new LossCounts(losses.Count, sorted.Count, commonest.Count, ruleIndex, prevented)]);
        });
    }

    private LossStory? Read(BinaryReader reader) => reader.ReadEach(_ =>
        StoryOf(reader.ReadInt64(), reader.ReadAll<Fault>()) with { Counts = reader.ReadAll<LossCounts>()[0] }).FirstOrDefault();

    private List<long> ScenariosWithLoss(VersionTrials trials, IReadOnlyList<Durability> modes)
    {
        List<long> losses = [];
        for (long scenario = 0; scenario < sweep.Count; scenario++)
        {
            var lostEntries = trials.Run(scenario).Result.LostEntries;
            if (lostEntries > 0 && modes.Contains(trials.Parameters.Durability))
            {
                losses.Add(scenario);
            }
        }

        return losses;
    }

    /// <summary>A scenario with all its faults as steps.</summary>
    private Counterexample Drawn(long scenario)
    {
        var drawn = _trials.Drawn.Draw(scenario);
        var cluster = new CheckCluster(0, Example.Of(drawn.Scenario, sweep.Specs.For(loser)));
        return new(loser, Promise.Lost, cluster, SpaceOf(loser, drawn), [.. drawn.Faults]);
    }

    private static SequenceSpace SpaceOf(ProtocolVersion version, ScenarioBuffer drawn) =>
        new(version.Base, in drawn.Parameters, StepKinds.All, CheckPlan.DefaultLostDisks);

    private LossStory StoryOf(long scenario, Fault[] steps) => LossStory.Of(
        Drawn(scenario) with { Steps = steps }, versions,
        version => SpaceOf(version, new VersionTrials(sweep, version, stop).Drawn.Draw(scenario)));

    /// <summary>Gives the loser one of the rival's rules at a time, and repeats its losses. Null if there is no such rule.</summary>
    private Change? BestRuleOf(ProtocolVersion? rival, List<long> losses)
    {
        if (rival?.Rules is not { } rivalRules || loser.Rules is not { } ownRules)
        {
            return null;
        }

        int LossesLeft(Change rule)
        {
            var trials = TrialsWith(rule);
            return losses.Take(_mostRetried).Count(scenario => trials.Run(scenario).Result.LostEntries > 0);
        }

        return rivalRules.DifferencesFrom(ownRules).Select(rule => Change.Of(rule, rivalRules[rule])).MinBy(LossesLeft);
    }

    private VersionTrials TrialsWith(Change rule) => new(sweep, Design.Of(loser).With(rule).AsVariant(), stop);
}
