using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Settings;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The values that a config lists for one or two settings. Each runs on the same scenarios, as under <c>settings</c>.</summary>
internal sealed class ListedCandidates(SweepFindings findings, ProtocolVersion version, List<SettingRanges> candidates, int scenarios)
{
    internal List<SettingRanges> Ascending { get; } = [.. candidates.OrderBy(candidate => candidate.Parts.Sum(part => part.Range))];

    /// <summary>Null if a candidate is a range, if there are too many, or if this program cannot repeat the sweep's trials.</summary>
    internal static ListedCandidates? Find(SweepFindings findings, ProtocolVersion version, List<SettingRanges> candidates)
    {
        var hasChoices = candidates[0].Parts.TrueForAll(part => findings.Config.Specs[part.Knob.Definition] is ChoiceSpec);
        var areValues = hasChoices && !candidates.Exists(candidate => candidate.IsRange);
        var canSimulate = version.Record is null && findings.Config.ModelVersion == Simulation.ModelVersion;
        if (!areValues || !canSimulate || candidates.Count > SettingAdvice.MostValues)
        {
            return null;
        }

        var config = findings.Config.With([version]).EndingAt(findings.Scenarios);
        var scenarios = WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, WorkBudget.Events / candidates.Count, findings.Extra.Stop);
        return new(findings, version, candidates, scenarios);
    }

    /// <summary>Simulates every candidate, and chooses among them.</summary>
    internal Verdict Judge()
    {
        var results = Ascending.ConvertAll(Simulate);
        var names = Ascending.Select(candidate => candidate.Name);
        var usual = Ascending.Find(candidate => candidate.IsDefault);
        var modes = VersionMeasure.ModesText(findings.Config.Durability.Modes);
        return SettingAdvice.Choose(Ascending[0].Definitions, [.. names.Zip(results)], usual?.Name, modes);
    }

    internal IEnumerable<FinishedTrial> TrialsOf(SettingRanges candidate) =>
        new VersionTrials(ScenariosWith(candidate).Config, version, findings.Extra.Stop).FinishRange(0, scenarios);

    private SettingResult Simulate(SettingRanges candidate)
    {
        var experiment = SettingResult.ExperimentFor(version, ScenariosWith(candidate));
        var results = new ExperimentRunner(findings.Extra.Stop).Run([experiment]);
        return new(candidate.Moves.ConvertAll(move => move.Value), experiment, results[0], findings.Extra.Stop);
    }

    private ScenarioSet ScenariosWith(SettingRanges candidate)
    {
        var config = findings.Config;
        var values = candidate.Moves.ToDictionary(move => move.Setting, ParameterSpec (move) => new ConstantSpec(move.Value));
        return new(config.With(config.Specs.With(values), config.Durability), scenarios);
    }
}
