using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The table of a <see cref="SettingChoice"/>: what a few values of a setting gain and cost under one version.</summary>
internal static class SettingChoiceTable
{
    /// <summary>
    /// The verdict's choice and its equals are marked "best" if <paramref name="marksBest"/>. If the values are <paramref name="listed"/>,
    /// every row has the same scenarios.
    /// </summary>
    internal static ReportTable Build(
        SweepFindings findings, ProtocolVersion version, Verdict verdict, List<SettingRanges> rows, bool marksBest,
        ListedCandidates? listed = null)
    {
        var deviceBytes = findings.Config.Specs.For(version).Support(VolumeParameters.WalCapacityBytes).Max;
        var sums = listed is null ? SimulateByRow(findings, version, rows) : rows.ToDictionary(row => row, row => Sum(listed, row));
        var hasLaterRebuilds = Harm.HasLaterRebuilds(findings);
        var tailDecides = verdict.Gains.Count > 0 && verdict.Gains[0].Measure == Measure.Tail;
        bool IsMarkedBest(SettingRanges row) => marksBest && verdict.Equal.Contains(row.Name);
        ReportCell ShareCell(SettingRanges row, long stored, MeanSums simulated) =>
            listed is null ? TableCells.Share(stored, row.Costs.Trials) : TableCells.Share((long)simulated.Sum, (long)simulated.Count);

        // The page hides a column whose heading is null.
        var columns = new TableColumns<SettingRanges>
        {
            {
                new ReportColumn("setting", $"{version.Label} by {rows[0].Settings}", IsNumber: false),
                row => ReportCell.Of(row.Name.Label)
            },
            { "recovered", "recovers", row => ShareCell(row, row.Costs.Trials - row.Costs.NotRecovered, sums[row].Recovered) },
            {
                Measure.CaughtUp.Name, hasLaterRebuilds ? null : "catches up",
                row => ShareCell(row, row.Costs.CaughtUp, sums[row].CaughtUp)
            },
            { "no_rebuild", hasLaterRebuilds ? "no rebuild" : null, row => MeanCell(sums[row].NoRebuild, NumberText.Percent) },
            {
                "worst_recovery_s", tailDecides ? null : "slowest replica, mean",
                row => MeanCell(sums[row].WorstRecoveryS, NumberText.Duration)
            },
            { Measure.Tail.Name, tailDecides ? "p99" : null, row => new(Measure.Tail.Text(row.Costs.ValueOf(Measure.Tail).Value), "") },
            {
                Measure.WithoutWrites.Name, findings.Summary.TellsSafety ? "no writes, mean" : null,
                row => MeanCell(sums[row].WithoutWritesS, NumberText.Duration)
            },
            { Measure.WalKept.Name, "peak WAL", row => MeanCell(sums[row].WalPeakBytes, NumberText.Bytes) },
            { new ReportColumn("remark", "", IsNumber: false), row => ReportCell.Of(RemarkOn(row, deviceBytes, IsMarkedBest(row))) },
        };
        return columns.Of("setting-choice", "The answer by setting", rows) with { IsOfPageOnly = true };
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

    private static ReportCell MeanCell(MeanSums sums, Func<double, string> format) =>
        new(sums.Count == 0 ? "–" : format(sums.Mean.Value), "");

    /// <summary>
    /// The counts do not have everything by setting, so the first scenarios run again. The sums are empty if this program cannot simulate
    /// the version.
    /// </summary>
    private static Dictionary<SettingRanges, RowSums> SimulateByRow(
        SweepFindings findings, ProtocolVersion version, List<SettingRanges> rows)
    {
        var sums = rows.ToDictionary(row => row, _ => new RowSums());
        if (version.Record is not null || findings.Config.ModelVersion != Simulation.ModelVersion)
        {
            return sums;
        }

        var config = findings.Config.With([version]).EndingAt(findings.Scenarios);
        var scenarios = WorkBudget.ScenariosOf(config, WorkBudget.Scenarios, stop: findings.Extra.Stop);
        var drawn = new ScenarioBuffer(config.CreateSource(version));
        var events = 0L;
        var scenario = 0;
        foreach (var trial in findings.Extra.Saved.Shared.First(scenarios, config, version, findings.Extra.Stop))
        {
            drawn.Draw(scenario);
            scenario++;
            var matching = rows.Find(row => row.Contains(drawn.Parameters));
            if (matching is not null)
            {
                sums[matching].Add(trial);
            }

            events += trial.Outcome.Events;
            if (events >= WorkBudget.Events)
            {
                break;
            }
        }

        return sums;
    }

    private static RowSums Sum(ListedCandidates listed, SettingRanges row)
    {
        var sums = new RowSums();
        foreach (var trial in listed.TrialsOf(row))
        {
            sums.Add(trial);
        }

        return sums;
    }

    /// <summary>Adds up the trials of one row.</summary>
    private sealed class RowSums
    {
        public MeanSums Recovered, CaughtUp, NoRebuild, WorstRecoveryS, WithoutWritesS, WalPeakBytes;

        public void Add(FinishedTrial trial)
        {
            ref readonly var outcome = ref trial.Outcome;
            Recovered.Add(trial.Fate == Fate.NotRecovered ? 0 : 1);
            CaughtUp.Add(trial.Fate == Fate.CaughtUp ? 1 : 0);
            NoRebuild.Add(outcome is { Rebuilds: 0, Ended: Ending.Completed } ? 1 : 0);
            WalPeakBytes.Add(outcome.WalPeakBytes);
            WithoutWritesS.Add(Measure.WithoutWrites.InTrial!(trial));
            if (double.IsFinite(outcome.WorstRecoveryS))
            {
                WorstRecoveryS.Add(outcome.WorstRecoveryS);
            }
        }
    }
}
