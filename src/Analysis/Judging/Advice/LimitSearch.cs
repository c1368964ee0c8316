using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Trials.Clearly.InAdvice;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Chooses values for V2's limits. Limits hide each other, so raising one at a time would stop too early. The search therefore lifts them
/// all, and then tightens each as far as it can (docs/boundaries.md). A setting without a move keeps the config's value.
/// </summary>
internal sealed class LimitSearch(Tuning trials, List<ParameterDefinition> settings)
{
    /// <summary>All limits lifted, with the best retention. If that does harm, a limit is put back wherever that helps.</summary>
    public List<Move> FindBestCase()
    {
        var now = trials.Simulate([]);
        var otherSettings = settings.Except([RetentionBytes]);
        List<Move> lifts = [.. otherSettings.Select(Move.InBestCase).Where(trials.IsRaise)];
        var bestCase = WithBestRetention(lifts);

        // While the best case is worse than the config in some measure, try putting the next limit back.
        foreach (var lift in lifts)
        {
            var lifted = trials.Simulate(bestCase);
            if (LimitCost.FindFlaw(lifted, now, OtherAllowance) is null)
            {
                break;
            }

            var otherLifts = bestCase.FindAll(move => lifts.Contains(move) && move != lift);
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
    public List<Move> Tighten(List<Move> bestCase)
    {
        var moves = bestCase;
        foreach (var lift in bestCase)
        {
            moves = lift.Setting == RetentionBytes ? FitToDevice(TightenRetention(moves)) : TightenOther(lift.Setting, moves);
        }

        return moves;
    }

    private static List<Move> WithValue(List<Move> moves, ParameterDefinition setting, double value) =>
        moves.ConvertAll(move => move.Setting == setting ? new Move(setting, value) : move);

    private static List<Move> WithConfigValue(List<Move> moves, ParameterDefinition setting) =>
        moves.FindAll(move => move.Setting != setting);

    /// <summary>Unlike the retention, the other limits are tried only above the config's lowest value. Listed ones come first.</summary>
    private List<Move> TightenOther(ParameterDefinition setting, List<Move> moves)
    {
        var configured = trials.Specs.Support(setting).Min;
        var listed = V2Limit.ChoicesOf(setting, trials.Specs).Order();
        var higherValues = listed.Union(trials.ValuesOf(setting)).Where(value => value > configured);
        List<List<Move>> choices = [WithConfigValue(moves, setting), .. higherValues.Select(value => WithValue(moves, setting, value))];
        return FirstThatPasses(choices, moves, OtherAllowance);
    }

    private List<Move> TightenRetention(List<Move> moves)
    {
        List<Move> WithSize(double size) => WithValue(moves, RetentionBytes, size);

        var (least, most) = trials.Specs.Support(RetentionBytes);
        double FactorFromOwn(double size) => Math.Max(1, Math.Max(least / size, size / most));
        var nearestFirst = trials.ValuesOf(RetentionBytes).OrderBy(FactorFromOwn).Select(WithSize);
        var chosen = FirstThatPasses([WithConfigValue(moves, RetentionBytes), .. nearestFirst], moves, RetentionAllowance);
        if (chosen.Find(move => move.Setting == RetentionBytes) is not { Value: var bytes })
        {
            return chosen;
        }

        // The config's own values are all equally near. A larger one is better if it saves traffic, and keeps hardly more WAL.
        var largestFirst = V2Limit.ChoicesOf(RetentionBytes, trials.Specs).Where(size => size > bytes).OrderDescending().Select(WithSize);
        var thrifty = largestFirst.FirstOrDefault(larger => SavesTraffic(larger, chosen) && IsAsGoodOnAverage(larger, moves));
        if (thrifty is not null)
        {
            return thrifty;
        }

        // Less retention means more copies. So the advice stays among the config's own values if their mean time is about as good.
        var isLowered = bytes < least;
        if (isLowered && least < most && IsAsGoodOnAverage(WithSize(least), moves))
        {
            return WithSize(least);
        }

        // Round sizes are four times apart, so the next power of two towards the config's value may do as well.
        var exponent = isLowered ? Math.ILogB(bytes) + 1 : Math.ILogB(Math.BitDecrement(bytes));
        var nearer = Math.ScaleB(1, exponent);
        var overshoots = isLowered ? nearer >= least : nearer <= least;
        return overshoots ? chosen : FirstThatPasses([WithSize(nearer), chosen], moves, RetentionAllowance);
    }

    /// <summary>
    /// The best case may use the config's largest device, but one advised retention must fit them all. If it does not, the config's value
    /// stays, unless a size that fits does better.
    /// </summary>
    private List<Move> FitToDevice(List<Move> moves)
    {
        if (!trials.FillsDevice(moves))
        {
            return moves;
        }

        var largest = V2Limit.LargestRetentionOn(trials.Specs.Support(WalCapacityBytes).Min);
        var sizes = trials.ValuesOf(RetentionBytes).Where(size => size < largest).Append(largest);
        var fitting = sizes.Select(size => WithValue(moves, RetentionBytes, size)).Where(trials.Suits);
        List<List<Move>> choices = [WithConfigValue(moves, RetentionBytes), .. fitting];
        return FirstThatPasses(choices, FindBest(choices), RetentionAllowance);
    }

    private bool SavesTraffic(List<Move> choice, List<Move> reference)
    {
        var (sample, other) = (trials.Simulate(choice), trials.Simulate(reference));
        var sendsLess = IsWorse(other[Measure.Sent], sample[Measure.Sent], floor: 0);
        return sendsLess && !LimitCost.IsWorse(sample, other, Measure.WalKept, OtherAllowance);
    }

    /// <summary>Whether a choice passes in every measure but the p99, which comes last.</summary>
    private bool IsAsGoodOnAverage(List<Move> choice, List<Move> reference)
    {
        var flaw = LimitCost.FindFlaw(trials.Simulate(choice), trials.Simulate(reference), RetentionAllowance);
        return flaw is null || flaw == Measure.Tail;
    }

    /// <summary>
    /// A choice passes if it is within the allowance of the reference, and does no clear harm compared with the config. If none passes,
    /// the reference stays.
    /// </summary>
    private List<Move> FirstThatPasses(List<List<Move>> choices, List<Move> reference, double allowance)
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
    private List<Move> WithBestRetention(List<Move> lifts)
    {
        if (!settings.Contains(RetentionBytes))
        {
            return FindBest([lifts]);
        }

        List<List<Move>> choices = [];
        foreach (var size in trials.ValuesOf(RetentionBytes))
        {
            choices.Add([new Move(RetentionBytes, size), .. lifts]);
        }

        return FindBest(choices);
    }

    /// <summary>
    /// Choices that do no clear harm come first. Each measure in turn then keeps those that are close to its best. Of the rest, the one
    /// with the shortest mean recovery wins.
    /// </summary>
    private List<Move> FindBest(List<List<Move>> choices)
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
