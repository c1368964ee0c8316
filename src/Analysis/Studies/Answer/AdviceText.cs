using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The sentences on the advice: what it costs and why, and what it does for V1.5 patched.</summary>
internal sealed class AdviceText(DecidingFindings deciding, DecidingRow advice)
{
    private readonly ExperimentResult _asConfigured = deciding.ResultOf(advice.Version)!;

    private Measure MainGain => RowRules.MainGain(advice.Result, _asConfigured);

    private bool HelpsInTable => RowRules.Helps(advice.Result, _asConfigured);

    private string? Retention => DecidingFindings.RetentionIn(advice);

    /// <summary>Its changes. Null if the row's own label gives them.</summary>
    internal string? SayChanges() => Retention is null ? $"The advice for {advice.Version.Label} is {RowText.Label(advice)}." : null;

    /// <summary>Null if it makes no column clearly worse.</summary>
    internal string? SayCosts()
    {
        if (deciding.AdviceCosts.Count == 0)
        {
            return null;
        }

        var costs = deciding.AdviceCosts.Select((cost, place) => SayCost(cost, place == 0 ? "The advice has a cost:" : "Also,"));
        var inReturn = HelpsInTable ? $" In return, {Movement(MainGain, _asConfigured, advice.Result)}." : "";
        return string.Join(' ', costs) + inReturn;
    }

    /// <summary>The gains that only the curves of V2's limits show. Null if the table's columns explain all changes.</summary>
    /// <param name="check">The progress check, if the advice drops it.</param>
    internal string? SayHiddenGains(CheckEffect? check)
    {
        List<string> sentences = [];
        if (!HelpsInTable && advice.Tuning?.LessLate is { } late)
        {
            var (from, to) = (late.Before.TextOf(LimitCurve.Late), late.After.TextOf(LimitCurve.Late));
            sentences.Add($"The advice cuts the share that recovers later than it could from {from} to {to}.");
        }

        if (check is { OnlyCosts: true })
        {
            sentences.Add($"The progress check {ProgressWords.SayNoGain(check)}, and {ProgressWords.SayCost(check)}.");
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    /// <summary>Null unless V1.5 patched was simulated with the same changes, and the table shows what they gain.</summary>
    internal string? SayOfPatched()
    {
        if (!HelpsInTable || deciding is not { Patched: { } patched, PatchedAsAdvised: { } advised })
        {
            return null;
        }

        var name = patched.Version.Label;
        var gain = MainGain;
        var isBehind = RowRules.IsWorse(patched.Result, than: advice.Result, gain);
        var halfway = (patched.Result[gain] + advice.Result[gain]) / 2;
        var closesMostOfGap = isBehind && advised[gain] < halfway;
        if (!closesMostOfGap && !RowRules.IsClear(advised, patched.Result, gain))
        {
            return isBehind
                ? $"The same advice does little for {name}, which is left with {advised.TextOf(gain)} under {Quoted(gain)}."
                : $"{name} does as well without the advice, with {patched.Result.TextOf(gain)} under {Quoted(gain)}.";
        }

        if (Retention is null || gain != Measure.NoRebuild)
        {
            return $"The same advice helps {name} too: {Movement(gain, patched.Result, advised)}.";
        }

        var too = advised.TextOf(gain) == advice.Result.TextOf(gain) ? " too" : "";
        var mostBytes = deciding.Scenarios.Config.Specs.For(patched.Version).Support(VolumeParameters.RetentionBytes).Max;
        var subject = ((SettingChange)advice.Changes[0]).Number > mostBytes ? "More retention" : "The advised retention";
        return $"{subject} helps both: with {Retention}, {name} needs no rebuild in {advised.TextOf(gain)}{too}.";
    }

    private static string Quoted(Measure column) => $"\"{DecidingSection.HeadingOf(column)}\"";

    /// <summary>Such as: "no rebuild" falls from 43 % to 19 %.</summary>
    private static string Movement(Measure column, ExperimentResult before, ExperimentResult after)
    {
        var verb = column.Shown(after[column]) < column.Shown(before[column]) ? "falls" : "rises";
        return $"{Quoted(column)} {verb} from {before.TextOf(column)} to {after.TextOf(column)}";
    }

    private string SayCost(AdviceCost cost, string opening)
    {
        var movements = DisplayText.Listed(cost.Columns.Select(column => Movement(column, _asConfigured, advice.Result)));
        var cause = RowText.InWords(cost.Cause);
        return MechanismOf(cost) is { } mechanism
            ? $"{opening} {movements}. The cause is {cause}: {mechanism}."
            : $"{opening} {movements}. The cause is {cause}.";
    }

    /// <summary>Read from what else the change does in the same trials. Null if that explains nothing.</summary>
    private string? MechanismOf(AdviceCost cost)
    {
        var makesQuorum = cost.Cause is DurabilityChange || cost.Cause.Sets(VolumeParameters.Replicas);
        if (makesQuorum && RowRules.IsWorse(cost.WithoutCause, than: advice.Result, Measure.WriteStall))
        {
            return "writes go on during an outage, so the replica misses more WAL";
        }

        if (RowRules.IsWorse(cost.WithoutCause, than: advice.Result, Measure.NoRebuild))
        {
            return "it replaces copies with long replays";
        }

        return CheapCopies.Explain(advice.Result, cost.WithoutCause) ? "it replaces long replays with faster copies" : null;
    }
}
