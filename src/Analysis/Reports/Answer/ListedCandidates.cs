using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The values that a config lists for one or two settings. Each runs on the same scenarios, as under <c>settings</c>.</summary>
internal sealed record ListedCandidates(List<SettingRanges> Ascending, Dictionary<SettingRanges, ExperimentResult> Results, Verdict Verdict)
{
    /// <summary>Null if a candidate is a range, if there are too many, or if this program cannot repeat the sweep's trials.</summary>
    internal static ListedCandidates? Judge(
        SweepFindings findings, ProtocolVersion version, List<SettingRanges> candidates, CancellationToken stop)
    {
        var hasChoices = candidates[0].Parts.TrueForAll(part => findings.Config.Specs[part.Knob.Definition] is ChoiceSpec);
        var areValues = hasChoices && !candidates.Exists(candidate => candidate.IsRange);
        var canSimulate = findings.Config.CanRepeat(version);
        if (!areValues || !canSimulate || candidates.Count > SettingResult.MostValues)
        {
            return null;
        }

        var config = findings.Config.With([version]).EndingAt(findings.Scenarios);
        var scenarios = WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, WorkBudget.Events / candidates.Count, stop);
        SettingResult Simulate(SettingRanges candidate)
        {
            var values =
                candidate.SettingChanges.ToDictionary(change => change.Setting, ParameterSpec (change) => new ConstantSpec(change.Value));
            var set = new ScenarioSet(config.With(config.Specs.With(values), config.Durability), scenarios);
            var experiment = SettingResult.ExperimentFor(version, set, SettingChoiceTable.Measures);
            return new(candidate.SettingChanges.ConvertAll(change => change.Value), experiment, new ExperimentRunner(stop)
                .Run(experiment), stop);
        }

        List<SettingRanges> ascending = [.. candidates.OrderBy(candidate => candidate.Parts.Sum(part => part.Range))];
        var results = InParallel.Map(ascending, Simulate, stop);
        var named = ascending.Select(candidate => candidate.Name).Zip(results);
        var usual = ascending.Find(candidate => candidate.IsDefault)?.Name;
        var verdict = SettingResult.Choose(ascending[0].Definitions, [.. named], usual, VersionMeasure.ModesText(config.Durability.Modes));
        return new(ascending, ascending.Zip(results.Select(result => result.Sample)).ToDictionary(), verdict);
    }
}
