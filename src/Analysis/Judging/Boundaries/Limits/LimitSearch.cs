using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Chooses values for V2's limits. Limits hide each other, so raising one at a time would stop too early. The search therefore lifts them
/// all, and then tightens each as far as it can (docs/boundaries.md). A setting without a move keeps the config's value.
/// </summary>
internal sealed class LimitSearch(LimitTrials trials, List<ParameterDefinition> settings)
{
    /// <summary>How much worse a tighter value may do. The retention gets more, because it takes disk space all the time.</summary>
    internal const double RetentionAllowance = 0.15, OtherAllowance = 0.05;

    /// <summary>All limits lifted, with the best retention. A limit stays if lifting it does harm.</summary>
    public List<Move> FindBestCase()
    {
        var now = trials.Simulate([]);
        List<Move> lifts = [.. settings.Except([RetentionBytes]).Select(Move.InBestCase).Where(trials.IsRaise)];
        var best = WithBestRetention(lifts);
        foreach (var lift in lifts)
        {
            var lifted = trials.Simulate(best);
            if (LimitCost.Find(lifted, now, OtherAllowance) is null)
            {
                break;
            }

            var restored = WithBestRetention([.. best.Intersect(lifts).Except([lift])]);
            var limited = trials.Simulate(restored);
            best = LimitCost.IsBetter(limited, lifted) ? restored : best;
        }

        return best;
    }

    /// <summary>Tightens one limit after another, the retention first.</summary>
    public List<Move> Tighten(List<Move> bestCase)
    {
        var moves = bestCase;
        foreach (var setting in bestCase.Select(move => move.Setting))
        {
            moves = Tighten(setting, moves);
        }

        return moves;
    }

    /// <summary>The smallest of the config's own retentions that does about as well as the best of them.</summary>
    public Move PickRetention(IEnumerable<double> sizes)
    {
        List<List<Move>> choices = [.. sizes.Order().Select(List<Move> (size) => [new(RetentionBytes, size)])];
        return FirstThatPasses(choices, Best(choices), RetentionAllowance)[0];
    }

    /// <summary>The config's value if it passes, and otherwise the smallest that does.</summary>
    private List<Move> Tighten(ParameterDefinition setting, List<Move> moves)
    {
        List<Move> With(double value) => moves.ConvertAll(move => move.Setting == setting ? new(setting, value) : move);
        var own = moves.FindAll(move => move.Setting != setting);

        // Less than the default gains next to nothing, so it comes last. A default of "none" counts only if the config has it.
        var (least, most) = trials.Specs.Support(setting);
        var usual = setting.Default is ConstantSpec { Value: var given } && (double.IsFinite(given) || given == most) ? given : 0;
        var values = trials.ValuesOf(setting).OrderBy(value => value < usual);
        if (setting != RetentionBytes)
        {
            return FirstThatPasses([own, .. values.Where(value => value > least).Select(With)], moves, OtherAllowance);
        }

        var chosen = FirstThatPasses([own, .. values.Select(With)], moves, RetentionAllowance);
        if (chosen.Find(move => move.Setting == RetentionBytes) is not { } retention || retention.Value <= usual)
        {
            return chosen;
        }

        // Round sizes are four times apart, so the power of two below the chosen one may do as well.
        var between = Math.ScaleB(1, Math.ILogB(Math.BitDecrement(retention.Value)));
        return FirstThatPasses([With(between), chosen], moves, RetentionAllowance);
    }

    /// <summary>A choice must also do no clear harm compared with today. If none passes, the reference stays.</summary>
    private List<Move> FirstThatPasses(List<List<Move>> choices, List<Move> reference, double allowance)
    {
        var (wanted, now) = (trials.Simulate(reference), trials.Simulate([]));
        foreach (var choice in choices.Where(trials.Suits))
        {
            var sample = trials.Simulate(choice);
            if (LimitCost.Find(sample, wanted, allowance) is null && LimitCost.Find(sample, now, LimitCost.ClearHarm) is null)
            {
                return choice;
            }
        }

        return reference;
    }

    private List<Move> WithBestRetention(List<Move> lifts)
    {
        var choices = trials.ValuesOf(RetentionBytes).ConvertAll(List<Move> (size) => [new(RetentionBytes, size), .. lifts]);
        return Best(settings.Contains(RetentionBytes) ? choices : [lifts]);
    }

    /// <summary>Choices that do no clear harm come first. Each measure in turn then keeps those that are close to its best.</summary>
    private List<Move> Best(List<List<Move>> choices)
    {
        var (now, samples) = (trials.Simulate([]), InParallel.Map(choices, trials.Simulate));
        var harmless = Array.FindAll(samples, sample => LimitCost.Find(sample, now, LimitCost.ClearHarm) is null);
        var left = harmless.Length > 0 ? harmless : samples;
        foreach (var measure in LimitCost.Measures)
        {
            var best = left.MinBy(sample => sample[measure].Value)!;
            left = Array.FindAll(left, sample => !LimitCost.IsWorse(sample, best, measure, OtherAllowance));
        }

        return choices[Array.IndexOf(samples, left.MinBy(sample => sample[Measure.Mean].Value))];
    }
}
