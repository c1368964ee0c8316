using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The table of a <see cref="SettingChoice"/>: what a few values of a setting gain and cost under one version.</summary>
internal static class SettingChoiceTable
{
    private static readonly Measure _worstS = Measure.Unweighed(
        "worst_recovery_s", trial => double.IsFinite(trial.Outcome.WorstRecoveryS) ? trial.Outcome.WorstRecoveryS : double.NaN);

    /// <summary>The columns that the counts lack.</summary>
    internal static Measure[] Measures { get; } = [TrialMeasures.NoRebuild, _worstS, Measure.WithoutWrites, Measure.WalKept];

    /// <summary>
    /// The verdict's choice and its equals are marked "best" if <paramref name="marksBest"/>. If the values are <paramref name="listed"/>,
    /// every row has the same scenarios.
    /// </summary>
    internal static ReportTable Build(
        SweepFindings findings, ExperimentRunner runner, ProtocolVersion version, Verdict verdict, List<SettingRanges> rows, bool marksBest,
        ListedCandidates? listed = null)
    {
        var deviceBytes = findings.Config.Specs.For(version).Support(VolumeParameters.WalCapacityBytes).Max;
        var results = listed?.Results ?? SimulateByRow(findings, runner, version, rows);
        var hasLaterRebuilds = Harm.HasLaterRebuilds(findings);
        var tailDecides = verdict.Gains.Count > 0 && verdict.Gains[0].Measure == Measure.Tail;
        bool IsMarkedBest(SettingRanges row) => marksBest && verdict.Equal.Contains(row.Name);
        EstimateCell MeanCell(SettingRanges row, Measure measure, Func<double, string> format) =>
            double.IsNaN(results[row][measure]) ? new("–") : EstimateCell.Of(measure.Shown(results[row][measure]), format);
        EstimateCell ShareWithout(Measure harm, SettingRanges row, long counted) => listed is null
            ? EstimateCell.Share(counted, row.Costs.Trials)
            : EstimateCell.Share(results[row].Scenarios - results[row].CountOf(harm).Count, results[row].Scenarios);

        // The page hides a column whose heading is null.
        var columns = new EstimateColumns<SettingRanges>
        {
            { "setting", $"{version.Label} by {rows[0].Settings}", ColumnRole.Key, row => EstimateCell.Of(row.Name.Label) },
            { "recovered", "recovers", row => ShareWithout(Measure.NotRecovered, row, row.Costs.Trials - row.Costs.NotRecovered) },
            {
                Measure.CaughtUp.Name, hasLaterRebuilds ? null : "catches up",
                row => ShareWithout(Measure.CaughtUp, row, row.Costs.CaughtUp)
            },
            { "no_rebuild", hasLaterRebuilds ? "no rebuild" : null, row => MeanCell(row, TrialMeasures.NoRebuild, NumberText.Percent) },
            { _worstS.Name, tailDecides ? null : "slowest replica, mean", row => MeanCell(row, _worstS, NumberText.Duration) },
            { Measure.Tail.Name, tailDecides ? "p99" : null, row => new(Measure.Tail.Text(row.Costs.ValueOf(Measure.Tail).Value)) },
            {
                Measure.WithoutWrites.Name, findings.Summary.TellsSafety ? "no writes, mean" : null,
                row => MeanCell(row, Measure.WithoutWrites, NumberText.Duration)
            },
            { Measure.WalKept.Name, "peak WAL", row => MeanCell(row, Measure.WalKept, NumberText.Bytes) },
            { "remark", "", ColumnRole.Remark, row => EstimateCell.Of(RemarkOn(row, deviceBytes, IsMarkedBest(row))) },
        };
        return columns.Of(rows, versionOf: _ => null).ToReport("setting-choice", "The answer by setting") with { IsOfPageOnly = true };
    }

    private static string RemarkOn(SettingRanges row, double deviceBytes, bool isBest)
    {
        if (row.HasRetentionAbove(deviceBytes))
        {
            return "exceeds the device";
        }

        if (isBest)
        {
            return "best";
        }

        if (row.IsDefault)
        {
            return row.IsRange ? "includes default" : "default";
        }

        return "";
    }

    /// <summary>
    /// The counts do not have everything by setting, so the first scenarios run again. The results are empty if this program cannot
    /// simulate the version.
    /// </summary>
    private static Dictionary<SettingRanges, ExperimentResult> SimulateByRow(
        SweepFindings findings, ExperimentRunner runner, ProtocolVersion version, List<SettingRanges> rows)
    {
        if (!findings.Config.CanRepeat(version))
        {
            return rows.ToDictionary(row => row, _ => ExperimentResult.Empty);
        }

        var config = findings.Config.With([version]).EndingAt(findings.Scenarios);
        var scenarios = WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, stop: runner.Stop);
        var tallies = rows.ToDictionary(row => row, _ => new TrialTally(new(version, new(config, scenarios), Measures)));
        var drawn = new ScenarioBuffer(config.CreateSource(version));
        var events = 0L;
        var scenario = 0;
        foreach (var trial in runner.Saved.Shared.First(scenarios, config, version, runner.Stop))
        {
            drawn.Draw(scenario);
            scenario++;
            var matching = rows.Find(row => row.Contains(drawn.Parameters));
            if (matching is not null)
            {
                tallies[matching].Add(trial);
            }

            events += trial.Outcome.Events;
            if (events >= WorkBudget.Events)
            {
                break;
            }
        }

        return rows.ToDictionary(row => row, row => tallies[row].Finish());
    }
}
