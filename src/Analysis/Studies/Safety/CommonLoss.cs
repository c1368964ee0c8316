using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Finds the commonest way in which a version loses writes, and makes one such scenario simple enough to draw.</summary>
/// <param name="set">The scenarios in which losses are counted.</param>
/// <param name="loser">The version.</param>
/// <param name="versions">All versions, among which a rival is found.</param>
/// <param name="lab">Counts the losses.</param>
internal sealed class CommonLoss(ScenarioSet set, ProtocolVersion loser, IReadOnlyList<ProtocolVersion> versions, Lab lab)
{
    /// <summary>How many losses are examined, and how many of the commonest kind are then shrunk.</summary>
    private const int _mostSorted = 200, _mostShrunk = 5;

    /// <summary>A picture has room for no more steps.</summary>
    private const int _mostSteps = 6;

    private readonly SweepConfig _config = set.IsSafetyTest ? SafetyTestConfig.Of(set.Config) : set.Config;

    private ScenarioBuffer Drawn => field ??= new(_config.CreateSource(loser));

    /// <summary>Null if no scenario loses writes under these modes, or if the commonest loss takes too many steps.</summary>
    public static LossStory? Find(
        ScenarioSet set, ProtocolVersion loser, IReadOnlyList<ProtocolVersion> versions, IReadOnlyList<Durability> modes, Lab lab)
    {
        if (lab.Get(new Search(set, loser, versions, modes)) is not { } loss)
        {
            return null;
        }

        var story = new CommonLoss(set, loser, versions, lab).SimulateStory(loss.Scenario, loss.Steps);
        return story with { Counts = loss.Counts, Scenarios = set };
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
        var trials = lab.Shared.First(set.Count, _config, loser, lab.Stop).Index();
        var lossy = trials.Where(trial => trial.Item.Outcome.LostEntries > 0 && modes.Contains(trial.Item.Durability));
        List<long> losses = [.. lossy.Select(trial => trial.Index)];
        var byPattern = losses.Take(_mostSorted).GroupBy(scenario => PatternOf(AsCounterexample(scenario).WithFewestFaults()));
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

        var rival = SimulateStory(chosen, simplest.Steps).Rival?.Version;
        return new(chosen, simplest.Steps, Count(losses, rival));
    }

    private LossCounts Count(List<long> losses, ProtocolVersion? rival)
    {
        var trials = (int)lab.ResultOf(loser, set).TotalOf(Measure.Lost).Trials;
        var avoided = rival is null ? 0 : CountAvoided(rival, losses);
        var rule = FindMainRule(rival, [.. losses.Take(_mostSorted)]);
        return new(trials, losses.Count, avoided, RuleIndex: rule?.Index ?? -1);
    }

    /// <summary>How many of some scenarios lose no write under a version.</summary>
    private int CountAvoided(ProtocolVersion version, List<long> losses)
    {
        var trials = lab.Shared.ForSingleScenarios(_config, version, lab.Stop);
        return losses.Count(scenario => trials.Finish(scenario).Outcome.LostEntries == 0);
    }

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
            var trials = lab.TrialsOf(_config, version);
            return SpaceOf(version, trials.Drawn.Draw(scenario));
        }

        var sequence = AsCounterexample(scenario) with { Steps = steps };
        return LossStory.Simulate(sequence, versions, SpaceUnder);
    }

    /// <summary>The rival's rule that alone avoids the most of the losses. Null unless that is over half of them.</summary>
    private Rule? FindMainRule(ProtocolVersion? rival, List<long> losses)
    {
        if (rival?.Rules is not { } rivalRules || loser.Rules is not { } loserRules)
        {
            return null;
        }

        int AvoidedBy(Rule rule) => CountAvoided(Design.Of(loser).With(new RuleChange(rule, rivalRules[rule])).AsVariant(), losses);
        var best = rivalRules.DifferencesFrom(loserRules).MaxBy(AvoidedBy);
        return best is not null && AvoidedBy(best) > LossCounts.MostShare * losses.Count ? best : null;
    }

    internal sealed record SavedLoss(long Scenario, Fault[] Steps, LossCounts Counts);

    private sealed record Search(
        ScenarioSet Scenarios, ProtocolVersion Loser, IReadOnlyList<ProtocolVersion> Versions, IReadOnlyList<Durability> Modes)
        : ISavedStudy<SavedLoss?>
    {
        public string Name => "the commonest loss";

        public JsonTypeInfo Format => SafetyFormats.Default.SavedLoss;

        public SavedLoss? Run(Lab lab) => new CommonLoss(Scenarios, Loser, Versions, lab).Simulate(Modes);
    }
}
