using System.Text.Json.Nodes;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>For a sweep that varies settings: which values recover best under one version, and a small table with their price.</summary>
/// <param name="Sentence">The advice, without a full stop.</param>
/// <param name="Table">A row for the advised values, and for a few others.</param>
/// <param name="Json">The verdict, for verdict.json.</param>
internal sealed record SettingChoice(string Sentence, ReportTable Table, JsonObject Json)
{
    private const int _mostRows = 4;

    /// <summary>Ranges with too few scenarios are left out only if they are the tails of a distribution.</summary>
    private const double _mostLeftOut = 0.02;

    /// <summary>Null if no setting varies, or its values have too few scenarios to compare.</summary>
    internal static SettingChoice? Of(SweepFindings findings, ProtocolVersion chosen)
    {
        if (findings.Settings is not { } found)
        {
            return null;
        }

        if (found is { Varied: not [{ Knob.IsRetention: true }], MostTelling: { Defaults: { } defaults } pair })
        {
            return AgainstDefaults(findings, pair, defaults);
        }

        // One setting can cap what the other gains, so two are chosen together.
        if (found.MostTelling is { Knobs.Count: 2 } both)
        {
            var cells = both.Compared.OrderBy(cell => cell.X + cell.Y).Select(cell => new Values([.. both.PartsOf(cell)], both.At(cell)));
            return LeastThatSuffices(findings, found.Version, [.. cells]);
        }

        // V1 keeps no WAL, and a variant may have a value of its own.
        var version = chosen.IsVariant || chosen == ProtocolVersion.V1 ? found.Version : chosen;
        var setting = found.Varied.MaxBy(one => one.SpreadOf(findings.IndexOf(version)))!;
        var ranges = setting.Costs[findings.IndexOf(version)].Select((costs, range) => new Values([(setting.Knob, range)], costs));
        return LeastThatSuffices(findings, version, [.. ranges]);
    }

    private static SettingChoice? LeastThatSuffices(SweepFindings findings, ProtocolVersion version, List<Values> all)
    {
        var compared = all.FindAll(one => one.Costs.HasEnoughTrials);
        if (compared.Count < 2 || all.Except(compared).Sum(one => one.Costs.Trials) > _mostLeftOut * findings.Scenarios)
        {
            return null;
        }

        if (FollowingAdvice(findings, version, compared) is { } advised)
        {
            return advised;
        }

        var verdict = Decide(compared, compared.Find(one => one.IsDefault)).ExplainingSize();
        var choice = compared.Find(one => one.Name == verdict.Choice)!;
        var sentence = choice.Parts.Count == 1
            ? $"{version.Label} recovers best with {choice.Settings} {choice.Name.Label}"
            : $"Choose the {choice.Settings} of {version.Label} together";
        return Of(findings, version, sentence, verdict, Shown(compared, choice));
    }

    /// <summary>
    /// Decides among the defaults and the choices that are shown to beat them. A choice with few scenarios would otherwise win just
    /// because nothing can be shown against it.
    /// </summary>
    private static SettingChoice AgainstDefaults(SweepFindings findings, KnobPair pair, DefaultsVerdict defaults)
    {
        // The winner is picked after the fact, so all intervals share the 5 % error.
        var (found, confidence) = (findings.Settings!, 1 - ((1 - Interval.DefaultConfidence) / pair.Compared.Count));
        var all = pair.Compared.ToDictionary(
            cell => cell, cell => new Values([.. pair.PartsOf(cell)], SettingCosts.Of(pair.Map, found.Main, [cell], confidence)));
        if (FollowingAdvice(findings, found.Version, [.. all.Values]) is { } advised)
        {
            return advised;
        }

        var usual = all[defaults.Setting];
        Values[] cheaper = defaults is { IsEfficient: false, Instead: { } instead } ? [all[instead.Setting]] : [];
        var better = pair.Compared.OrderBy(cell => Math.Abs(cell.X - defaults.Setting.X) + Math.Abs(cell.Y - defaults.Setting.Y))
            .Select(cell => all[cell]).Where(one => one != usual && Decide([usual, one], usual).Choice != usual.Name);
        var verdict = Decide(cheaper.Append(usual).Union(better), usual);
        var choice = all.Values.First(one => one.Name == verdict.Choice);
        var sentence = choice != usual ? $"{found.Version.Label} does better with other settings than the defaults"
            : defaults.IsUndecided ? $"Too few scenarios to improve on the default {usual.Settings}"
            : $"Keep the default {usual.Settings}";
        var rows = pair.Knobs.Count == 1 ? Shown([.. all.Values], choice) : [.. new[] { usual, choice }.Distinct()];
        return Of(findings, found.Version, sentence, verdict, rows);
    }

    /// <summary>The values that the study of V2's limits advises for these settings.</summary>
    private static List<Move> AdviceOn(SweepFindings findings, ProtocolVersion version, Values any) =>
    [
        .. from part in any.Parts
           where version.Equals(findings.Limits?.Version)
           from move in ChosenValues(findings.Limits!)
           where move.Setting == part.Knob.Definition
           select move,
    ];

    /// <summary>A config that compares a few retentions is first told which of those to take.</summary>
    private static IEnumerable<Move> ChosenValues(LimitStudy study)
    {
        var kept = study.Limits.Select(found => found.Curve).OfType<ValueCurve>().Select(curve => new Move(curve.Setting, curve.Own.Min));
        return study.Moves.Prepend(study.Pick).OfType<Move>().UnionBy(kept, move => move.Setting);
    }

    /// <summary>A report advises one value for a setting, so the choice is the range nearest to it. Null without such advice.</summary>
    private static SettingChoice? FollowingAdvice(SweepFindings findings, ProtocolVersion version, List<Values> all)
    {
        if (AdviceOn(findings, version, all[0]) is not [_, ..] advice)
        {
            return null;
        }

        var nearest = all.GroupBy(one => advice.Sum(one.FactorTo)).MinBy(same => same.Key)!;
        var verdict = Decide(all, all.Find(one => one.IsDefault), [.. nearest.Select(one => one.Name)]).ExplainingSize();
        var rows = Shown(all, all.Find(one => one.Name == verdict.Choice)!);
        var sentence = advice.FindAll(findings.Limits!.Moves.Contains) is [_, ..] moves
            ? $"For {version.Label}, {LimitText.Instruction(moves)}"
            : $"No {SettingNames.Of(advice[0].Setting)} is clearly best for {version.Label}";
        if (findings.Limits.Pick is { } pick && advice.Contains(pick))
        {
            sentence = $"Of these retentions, take {LimitText.ValueOf(pick)} for {version.Label}";
        }

        return Of(findings, version, sentence, verdict, rows);
    }

    private static Verdict Decide(IEnumerable<Values> among, Values? usual, List<Alternative>? eligible = null) =>
        SettingCosts.Decide([.. among.Select(one => (one.Name, one.Costs))], usual?.Name, eligible);

    /// <summary>The choice, the two ends, and then the choice's neighbours.</summary>
    private static List<Values> Shown(List<Values> all, Values choice) =>
    [
        .. new[] { choice, all[0], all[^1] }.Union(all.OrderBy(one => Math.Abs(all.IndexOf(one) - all.IndexOf(choice))))
            .Take(_mostRows).OrderBy(all.IndexOf),
    ];

    private static SettingChoice Of(SweepFindings findings, ProtocolVersion version, string sentence, Verdict verdict, List<Values> rows)
    {
        var deviceBytes = findings.Config.Specs.For(version).Support(VolumeParameters.WalCapacityBytes).Max;
        var advice = AdviceOn(findings, version, rows[0]);
        string Remark(Values one) =>
            one.Parts.Exists(part => part.Knob.IsRetention && part.Knob.Axis.RangeOf(part.Range).From > deviceBytes) ? "exceeds the device"
            : one.Name == verdict.Choice && advice.Count == 0 ? "best"
            : one.IsDefault ? (one.IsRange ? "includes default" : "default")
            : "";

        var samples = Sample(findings, version, rows);
        ReportCell Mean(Values one, Func<Outcome, double> of, Func<double, string> text) =>
            new(samples[one].Select(of).Where(double.IsFinite).ToList() is [_, ..] some ? text(some.Average()) : "–", "");
        var (hasLater, showsTail) =
            (Harms.HasLaterRebuilds(findings), verdict.Gains is [var deciding, ..] && deciding.Measure == Measure.Tail);
        var columns = new TableColumns<Values>
        {
            {
                new ReportColumn("setting", $"{version.Label} by {rows[0].Settings}", IsNumber: false),
                one => ReportCell.Of(one.Name.Label)
            },
            { "recovered", "recovers", one => TableCells.Share(one.Costs.Trials - one.Costs.NotRecovered, one.Costs.Trials) },
            { Measure.CaughtUp.Name, hasLater ? null : "catches up", one => TableCells.Share(one.Costs.CaughtUp, one.Costs.Trials) },
            {
                "no_rebuild", hasLater ? "no rebuild" : null,
                one => Mean(one, trial => trial is { Rebuilds: 0, Ended: Ending.Completed } ? 1 : 0, NumberText.Percent)
            },
            {
                "worst_recovery_s", showsTail ? null : "slowest replica, mean",
                one => Mean(one, trial => trial.WorstRecoveryS, NumberText.Duration)
            },
            { Measure.Tail.Name, showsTail ? "p99" : null, one => new(Measure.Tail.Text(one.Costs.ValueOf(Measure.Tail).Value), "") },
            { Measure.WalKept.Name, "peak WAL", one => Mean(one, trial => trial.WalPeakBytes, NumberText.Bytes) },
            { new ReportColumn("remark", "", IsNumber: false), one => ReportCell.Of(Remark(one)) },
        };
        var json = VerdictText.Json(verdict);
        json["version"] = version.Name;
        return new(sentence, columns.Of("setting-choice", "The answer by setting", rows) with { IsOfPageOnly = true }, json);
    }

    /// <summary>The counts do not have everything by setting, so the first scenarios run again.</summary>
    private static Dictionary<Values, List<Outcome>> Sample(SweepFindings findings, ProtocolVersion version, List<Values> rows)
    {
        var samples = rows.ToDictionary(row => row, _ => new List<Outcome>());
        if (version.Record is not null || findings.Config.ModelVersion != Simulation.ModelVersion)
        {
            return samples;
        }

        var (trials, events) = (new VersionTrials(findings.Config, version, findings.Extra.Stop), 0L);
        for (var scenario = 0; scenario < Math.Min(findings.Scenarios, WorkBudget.Scenarios) && events < WorkBudget.Events; scenario++)
        {
            var outcome = trials.Run(scenario).Result;
            events += outcome.Events;
            if (rows.Find(row => row.Contains(trials.Parameters)) is { } own)
            {
                samples[own].Add(outcome);
            }
        }

        return samples;
    }

    /// <summary>A range of each of one or two settings.</summary>
    private sealed class Values(List<(Knob Knob, int Range)> parts, SettingCosts costs)
    {
        internal List<(Knob Knob, int Range)> Parts => parts;

        internal SettingCosts Costs => costs;

        internal Alternative Name => new(
            string.Join(',', parts.Select(part => part.Knob.NameOf(part.Range))),
            string.Join(", ", parts.Select(part => AxisText.Range(part.Knob.Axis, part.Range))));

        internal string Settings => DisplayText.Listed(parts.Select(part => SettingNames.Of(part.Knob.Definition)));

        internal bool IsRange => parts.Exists(part => part.Knob.Axis.RangeOf(part.Range) is var (from, to) && from < to);

        internal bool IsDefault => parts.TrueForAll(part => part.Range == part.Knob.DefaultSetting);

        /// <summary>How many times larger or smaller a value is than its range; 1 inside it.</summary>
        internal double FactorTo(Move move)
        {
            var (knob, range) = parts.Find(part => part.Knob.Definition == move.Setting);
            var (from, to) = knob.Axis.RangeOf(range);
            return move.Value < from ? from / move.Value : move.Value > to ? move.Value / to : 1;
        }

        internal bool Contains(ScenarioParameters scenario) =>
            parts.TrueForAll(part => part.Knob.Axis.CellOf(part.Knob.Definition.Field!.Value.Get(ref scenario)) == part.Range);
    }
}
