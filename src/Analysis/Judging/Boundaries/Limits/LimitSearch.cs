using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Trials.Clearly.InAdvice;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Chooses values for V2's limits. Limits hide each other, so raising one at a time would stop too early. The search therefore lifts them
/// all, and then tightens each as far as it can (docs/boundaries.md). A setting without a move keeps the config's value.
/// </summary>
internal sealed class LimitSearch(LimitTrials trials, List<ParameterDefinition> settings)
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
    /// Tightens one limit after another, the retention first. Each keeps the config's value if that passes, and otherwise gets the smallest
    /// value that does. A value is compared with the result of the step before.
    /// </summary>
    public List<Move> Tighten(List<Move> bestCase)
    {
        var moves = bestCase;
        foreach (var lift in bestCase)
        {
            moves = lift.Setting == RetentionBytes ? TightenRetention(moves) : TightenOther(lift.Setting, moves);
        }

        return moves;
    }

    /// <summary>The smallest of the config's own retentions that does about as well as the best of them.</summary>
    public Move PickRetention(IEnumerable<double> sizes)
    {
        List<List<Move>> choices = [];
        foreach (var size in sizes.Order())
        {
            choices.Add([new Move(RetentionBytes, size)]);
        }

        var best = FindBest(choices);
        var picked = FirstThatPasses(choices, best, RetentionAllowance);
        return picked[0];
    }

    private static List<Move> WithValue(List<Move> moves, ParameterDefinition setting, double value) =>
        moves.ConvertAll(move => move.Setting == setting ? new Move(setting, value) : move);

    private static List<Move> WithConfigValue(List<Move> moves, ParameterDefinition setting) =>
        moves.FindAll(move => move.Setting != setting);

    /// <summary>Unlike the retention, the other limits are tried only above the config's lowest value.</summary>
    private List<Move> TightenOther(ParameterDefinition setting, List<Move> moves)
    {
        var configured = trials.Specs.Support(setting).Min;
        var higherValues = ValuesByPreference(setting).Where(value => value > configured);
        List<List<Move>> choices = [WithConfigValue(moves, setting), .. higherValues.Select(value => WithValue(moves, setting, value))];
        return FirstThatPasses(choices, moves, OtherAllowance);
    }

    private List<Move> TightenRetention(List<Move> moves)
    {
        List<Move> WithSize(double size) => WithValue(moves, RetentionBytes, size);

        List<List<Move>> choices = [WithConfigValue(moves, RetentionBytes), .. ValuesByPreference(RetentionBytes).Select(WithSize)];
        var chosen = FirstThatPasses(choices, moves, RetentionAllowance);
        var retention = chosen.Find(move => move.Setting == RetentionBytes);
        if (retention is null || retention.Value <= DefaultOf(RetentionBytes))
        {
            return chosen;
        }

        // Round sizes are four times apart, so the power of two below the chosen one may do as well.
        var exponentBelow = Math.ILogB(Math.BitDecrement(retention.Value));
        var powerOfTwoBelow = Math.ScaleB(1, exponentBelow);
        return FirstThatPasses([WithSize(powerOfTwoBelow), chosen], moves, RetentionAllowance);
    }

    /// <summary>Ascending from the default. Less than the default gains next to nothing, so those values come last.</summary>
    private List<double> ValuesByPreference(ParameterDefinition setting)
    {
        var defaultValue = DefaultOf(setting);
        var ascending = trials.ValuesOf(setting);
        return [.. ascending.Where(value => value >= defaultValue), .. ascending.Where(value => value < defaultValue)];
    }

    /// <summary>0 if the default is no fixed value. A default of "none" counts only if the config has it.</summary>
    private double DefaultOf(ParameterDefinition setting)
    {
        if (setting.Default is not ConstantSpec constant)
        {
            return 0;
        }

        var counts = double.IsFinite(constant.Value) || constant.Value == trials.Specs.Support(setting).Max;
        return counts ? constant.Value : 0;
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
            var leader = remaining.MinBy(sample => sample[measure].Value)!;
            remaining = Array.FindAll(remaining, sample => !LimitCost.IsWorse(sample, leader, measure, OtherAllowance));
        }

        var fastest = remaining.MinBy(sample => sample[Measure.Mean].Value);
        return choices[Array.IndexOf(samples, fastest)];
    }
}
