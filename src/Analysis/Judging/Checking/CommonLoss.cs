using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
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
internal sealed record LossCounts(int Losses, int Sorted, int Alike, int RuleIndex, int Prevented);

/// <summary>Finds the commonest way in which a version loses writes, and makes one such scenario simple enough to draw.</summary>
/// <param name="set">The scenarios in which losses are counted.</param>
/// <param name="loser">The version.</param>
/// <param name="versions">All versions, among which a rival is found.</param>
/// <param name="runner">Counts the losses.</param>
internal sealed class CommonLoss(ScenarioSet set, ProtocolVersion loser, IReadOnlyList<ProtocolVersion> versions, ExperimentRunner runner)
{
    /// <summary>How many losses are examined, and how many of the commonest kind are then shrunk.</summary>
    private const int _mostSorted = 200, _mostShrunk = 5;

    /// <summary>A picture has room for no more steps.</summary>
    private const int _mostSteps = 6;

    private readonly SweepConfig _config = set.IsSafetyTest ? SafetyTest.ConfigOf(set.Config) : set.Config;

    private ScenarioBuffer Drawn => field ??= new(_config.CreateSource(loser));

    /// <summary>Null if no scenario loses writes under these modes, or if the commonest loss takes too many steps.</summary>
    public LossStory? Find(IReadOnlyList<Durability> modes)
    {
        var key = new SavedKey(Study.CommonestLoss, _config, set.Count, [loser, .. versions]) { Options = [.. modes] };
        var loss = runner.Saved.GetOrSimulate(key, () => Simulate(modes));
        return loss is null ? null : SimulateStory(loss.Scenario, loss.Steps) with { Counts = loss.Counts, Scenarios = set };
    }

    /// <summary>The kinds of fault that a loss needs. It does not matter how a node drops out, but whether it is the primary.</summary>
    private static string PatternOf(Example example)
    {
        static string KindOf(Fault start)
        {
            var dropsNode = start.Kind is FaultKind.LinkDown or FaultKind.Crash or FaultKind.DiskLoss or FaultKind.IsolationStart;
            if (!dropsNode)
            {
                return Spelling.Of(start.Kind);
            }

            return start.Node == 0 ? "primary" : "replica";
        }

        var faults = example.Episodes.Select(episode => (episode.Start.Node, Kind: KindOf(episode.Start))).Distinct();
        return string.Join(' ', faults.Select(fault => fault.Kind).Order(StringComparer.Ordinal));
    }

    private static bool CanBeDrawn(Counterexample loss) =>
        loss.Steps.Length <= _mostSteps && !loss.Steps.Any(step => step.Kind is FaultKind.BaseNewerStart or FaultKind.BaseNewerEnd);

    /// <summary>The simplest loss of the commonest kind; null if none can be drawn.</summary>
    private SavedLoss? Simulate(IReadOnlyList<Durability> modes)
    {
        var trials = runner.Saved.Shared.First(set.Count, _config, loser, runner.Stop).Index();
        var lossy = trials.Where(trial => trial.Item.Outcome.LostEntries > 0 && modes.Contains(trial.Item.Durability));
        List<long> losses = [.. lossy.Select(trial => trial.Index).Take(_mostSorted)];
        var byPattern = losses.GroupBy(scenario => PatternOf(AsCounterexample(scenario).WithFewestFaults()));
        var commonest = byPattern.MaxBy(alike => alike.Count())?.ToList() ?? [];

        // A dead disk in the picture would take the blame for a loss that a crash causes too.
        var candidates = commonest.OrderBy(scenario => AsCounterexample(scenario).LosesDisk).Take(_mostShrunk);
        var shrunk = candidates.Select(scenario => (Scenario: scenario, Loss: AsCounterexample(scenario).Shrunk(keepsKinds: true)));
        var drawable = shrunk.Where(candidate => CanBeDrawn(candidate.Loss));
        var (chosen, simplest) = drawable.OrderBy(candidate => candidate.Loss.Steps.Length).FirstOrDefault();
        if (simplest is null)
        {
            return null;
        }

        var story = SimulateStory(chosen, simplest.Steps);
        var counts = new LossCounts(CountLosses(loser), losses.Count, commonest.Count, RuleIndex: -1, Prevented: 0);
        var bestRule = FindBestRule(story.Rival?.Version, losses);
        if (bestRule is not null)
        {
            // A rule can also cause new losses, so all scenarios run again.
            var lossesLeft = CountLosses(Design.Of(loser).With(bestRule).AsVariant());
            counts = counts with { RuleIndex = bestRule.Rules[0].Rule.Index, Prevented = counts.Losses - lossesLeft };
        }

        return new(chosen, simplest.Steps, counts);
    }

    private int CountLosses(ProtocolVersion version) => (int)runner.Run(version, set).CountOf(TrialMeasures.Lost).Count;

    /// <summary>A scenario with all its faults as steps.</summary>
    private Counterexample AsCounterexample(long scenario)
    {
        var drawn = Drawn.Draw(scenario);
        var cluster = new CheckCluster(0, Example.FromScenario(drawn.Scenario, _config.Specs.For(loser)));
        return new(loser, Promise.Lost, cluster, SpaceOf(loser, drawn), [.. drawn.Faults]);
    }

    private static SequenceSpace SpaceOf(ProtocolVersion version, ScenarioBuffer drawn) =>
        new(version.Base, in drawn.Parameters, StepKinds.All, CheckPlan.DefaultLostDisks);

    /// <summary>The story of some steps on a scenario's cluster.</summary>
    private LossStory SimulateStory(long scenario, Fault[] steps)
    {
        SequenceSpace SpaceUnder(ProtocolVersion version)
        {
            var trials = new VersionTrials(_config, version, runner.Stop);
            return SpaceOf(version, trials.Drawn.Draw(scenario));
        }

        var sequence = AsCounterexample(scenario) with { Steps = steps };
        return LossStory.Simulate(sequence, versions, SpaceUnder);
    }

    /// <summary>The rival's rule that alone leaves the fewest of the losses. Null if the rival has no other rules.</summary>
    private Change? FindBestRule(ProtocolVersion? rival, List<long> losses)
    {
        if (rival?.Rules is not { } rivalRules || loser.Rules is not { } loserRules)
        {
            return null;
        }

        int LossesLeft(Change rule)
        {
            var trials = new VersionTrials(_config, Design.Of(loser).With(rule).AsVariant(), runner.Stop);
            var left = 0;
            foreach (var scenario in losses)
            {
                var lostEntries = trials.Run(scenario).Result.LostEntries;
                left += lostEntries > 0 ? 1 : 0;
            }

            return left;
        }

        var changes = rivalRules.DifferencesFrom(loserRules).Select(rule => Change.Of(rule, rivalRules[rule]));
        return changes.MinBy(LossesLeft);
    }

    internal sealed record SavedLoss(long Scenario, Fault[] Steps, LossCounts Counts);
}
