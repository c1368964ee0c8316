using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Trials.Margins.InAdvice;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Chooses values for V2's limits. Limits hide each other, so raising one at a time would stop too early. The search therefore lifts them
/// all, and then tightens each as far as it can (docs/boundaries.md). A setting without a change keeps the config's value.
/// </summary>
internal sealed class LimitSearch(Tuning trials, List<ParameterDefinition> settings)
{
    /// <summary>All limits lifted, with the best retention. If that does harm, a limit is put back wherever that helps.</summary>
    public List<SettingChange> FindBestCase()
    {
        var now = trials.Simulate([]);
        var otherSettings = settings.Except([RetentionBytes]);
        List<SettingChange> lifts = [.. otherSettings.Select(SettingChange.InBestCase).Where(trials.IsRaise)];
        var bestCase = WithBestRetention(lifts);

        // While the best case is worse than the config in some measure, try putting the next limit back.
        foreach (var lift in lifts)
        {
            var lifted = trials.Simulate(bestCase);
            if (LimitCost.FindFlaw(lifted, now, OtherAllowance) is null)
            {
                break;
            }

            var otherLifts = bestCase.FindAll(change => lifts.Contains(change) && change != lift);
            var withLimitBack = WithBestRetention(otherLifts);
            var limited = trials.Simulate(withLimitBack);
            if (LimitCost.IsBetter(limited, lifted))
            {
                bestCase = withLimitBack;
            }
        }

        return bestCase;
    }

    /// <summary>
    /// Tightens one limit after another, the retention first. Each keeps the config's value if that passes, and otherwise gets the nearest
    /// value that does. A value is compared with the result of the step before.
    /// </summary>
    public List<SettingChange> Tighten(List<SettingChange> bestCase)
    {
        var changes = bestCase;
        foreach (var lift in bestCase)
        {
            changes = lift.Setting == RetentionBytes ? FitToDevice(TightenRetention(changes)) : TightenOther(lift.Setting, changes);
        }

        return changes;
    }

    private static List<SettingChange> WithValue(List<SettingChange> changes, ParameterDefinition setting, double value) =>
        changes.ConvertAll(change => change.Setting == setting ? new SettingChange(setting, value) : change);

    private static List<SettingChange> WithConfigValue(List<SettingChange> changes, ParameterDefinition setting) =>
        changes.FindAll(change => change.Setting != setting);

    /// <summary>Unlike the retention, the other limits are tried only above the config's lowest value. Listed ones come first.</summary>
    private List<SettingChange> TightenOther(ParameterDefinition setting, List<SettingChange> changes)
    {
        var configured = trials.Specs.Support(setting).Min;
        var listed = V2Limit.ChoicesOf(setting, trials.Specs).Order();
        var higherValues = listed.Union(trials.ValuesOf(setting)).Where(value => value > configured);
        List<List<SettingChange>> choices =
            [WithConfigValue(changes, setting), .. higherValues.Select(value => WithValue(changes, setting, value))];
        return FirstThatPasses(choices, changes, OtherAllowance);
    }

    private List<SettingChange> TightenRetention(List<SettingChange> changes)
    {
        List<SettingChange> WithSize(double size) => WithValue(changes, RetentionBytes, size);

        var (least, most) = trials.Specs.Support(RetentionBytes);
        double FactorFromOwn(double size) => Math.Max(1, Math.Max(least / size, size / most));
        var nearestFirst = trials.ValuesOf(RetentionBytes).OrderBy(FactorFromOwn).Select(WithSize);
        var chosen = FirstThatPasses([WithConfigValue(changes, RetentionBytes), .. nearestFirst], changes, RetentionAllowance);
        if (chosen.Find(change => change.Setting == RetentionBytes) is not { Value: var bytes })
        {
            return chosen;
        }

        // The config's own values are all equally near. A larger one is better if it saves traffic, and keeps hardly more WAL.
        var largestFirst = V2Limit.ChoicesOf(RetentionBytes, trials.Specs).Where(size => size > bytes).OrderDescending().Select(WithSize);
        var thrifty = largestFirst.FirstOrDefault(larger => SavesTraffic(larger, chosen) && IsAsGoodOnAverage(larger, changes));
        if (thrifty is not null)
        {
            return thrifty;
        }

        // Less retention means more copies. So the advice stays among the config's own values if their mean time is about as good.
        var isLowered = bytes < least;
        if (isLowered && least < most && IsAsGoodOnAverage(WithSize(least), changes))
        {
            return WithSize(least);
        }

        // Round sizes are four times apart, so the next power of two towards the config's value may do as well.
        var exponent = isLowered ? Math.ILogB(bytes) + 1 : Math.ILogB(Math.BitDecrement(bytes));
        var nearer = Math.ScaleB(1, exponent);
        var overshoots = isLowered ? nearer >= least : nearer <= least;
        return overshoots ? chosen : FirstThatPasses([WithSize(nearer), chosen], changes, RetentionAllowance);
    }

    /// <summary>
    /// The best case may use the config's largest device, but one advised retention must fit them all. If it does not, the config's value
    /// stays, unless a size that fits does better.
    /// </summary>
    private List<SettingChange> FitToDevice(List<SettingChange> changes)
    {
        if (!trials.FillsDevice(changes))
        {
            return changes;
        }

        var largest = V2Limit.LargestRetentionOn(trials.Specs.Support(WalCapacityBytes).Min);
        var sizes = trials.ValuesOf(RetentionBytes).Where(size => size < largest).Append(largest);
        var fitting = sizes.Select(size => WithValue(changes, RetentionBytes, size)).Where(trials.Suits);
        List<List<SettingChange>> choices = [WithConfigValue(changes, RetentionBytes), .. fitting];
        return FirstThatPasses(choices, FindBest(choices), RetentionAllowance);
    }

    private bool SavesTraffic(List<SettingChange> choice, List<SettingChange> reference)
    {
        var (sample, other) = (trials.Simulate(choice), trials.Simulate(reference));
        var sendsLess = IsWorse(other[Measure.Sent], sample[Measure.Sent], floor: 0);
        return sendsLess && !LimitCost.IsWorse(sample, other, Measure.WalKept, OtherAllowance);
    }

    /// <summary>Whether a choice passes in every measure but the p99, which comes last.</summary>
    private bool IsAsGoodOnAverage(List<SettingChange> choice, List<SettingChange> reference)
    {
        var flaw = LimitCost.FindFlaw(trials.Simulate(choice), trials.Simulate(reference), RetentionAllowance);
        return flaw is null || flaw == Measure.Tail;
    }

    /// <summary>
    /// A choice passes if it is within the allowance of the reference, and does no clear harm compared with the config. If none passes,
    /// the reference stays.
    /// </summary>
    private List<SettingChange> FirstThatPasses(List<List<SettingChange>> choices, List<SettingChange> reference, double allowance)
    {
        var wanted = trials.Simulate(reference);
        var now = trials.Simulate([]);
        foreach (var choice in choices.Where(trials.Suits))
        {
            var sample = trials.Simulate(choice);
            var isCloseEnough = LimitCost.FindFlaw(sample, wanted, allowance) is null;
            if (isCloseEnough && !LimitCost.DoesClearHarm(sample, now))
            {
                return choice;
            }
        }

        return reference;
    }

    /// <summary>These lifts, preceded by the retention that does best with them, unless the retention may not change.</summary>
    private List<SettingChange> WithBestRetention(List<SettingChange> lifts)
    {
        if (!settings.Contains(RetentionBytes))
        {
            return FindBest([lifts]);
        }

        List<List<SettingChange>> choices = [];
        foreach (var size in trials.ValuesOf(RetentionBytes))
        {
            choices.Add([new SettingChange(RetentionBytes, size), .. lifts]);
        }

        return FindBest(choices);
    }

    /// <summary>
    /// Choices that do no clear harm come first. Each measure in turn then keeps those that are close to its best. Of the rest, the one
    /// with the shortest mean recovery wins.
    /// </summary>
    private List<SettingChange> FindBest(List<List<SettingChange>> choices)
    {
        var now = trials.Simulate([]);
        var samples = InParallel.Map(choices, trials.Simulate);
        var harmless = Array.FindAll(samples, sample => !LimitCost.DoesClearHarm(sample, now));
        var remaining = harmless.Length > 0 ? harmless : samples;
        foreach (var measure in LimitCost.Measures)
        {
            var leader = remaining.MinBy(sample => sample[measure])!;
            remaining = Array.FindAll(remaining, sample => !LimitCost.IsWorse(sample, leader, measure, OtherAllowance));
        }

        var fastest = remaining.MinBy(sample => sample[Measure.Mean]);
        return choices[Array.IndexOf(samples, fastest)];
    }
}
