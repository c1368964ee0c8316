using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Nodes;

/// <summary>How a node came back in each of some consecutive scenarios.</summary>
internal sealed record NodeResult(NodeOutcome[] Outcomes)
{
    private const int _medianPerMille = 500, _p99PerMille = 990;

    /// <summary>The link idles notably if it does so for this share of the time until the node is whole.</summary>
    private const double _notableIdleShare = 0.25;

    /// <summary>Live writes crowd the link if they take this share of it.</summary>
    private const double _crowdingWritesShare = 0.8;

    /// <summary>
    /// How many times as much work all weather brings as that of these scenarios. It is 1 unless they are known to lack some rare weather.
    /// </summary>
    public double TimesWork { get; init; } = 1;

    public double MedianS => QuantileS(_medianPerMille).Value;

    /// <summary>The 95 % interval of the median. An end is NaN if there are too few scenarios.</summary>
    public Interval MedianIntervalS => QuantileS(_medianPerMille).Interval;

    public Measured P99S => QuantileS(_p99PerMille);

    /// <summary>+∞ if any node is never whole.</summary>
    public Measured MeanS => WithMissedWork(Batches.MeanOf(Outcomes, outcome => outcome.WholeS), TimesWork);

    public double NeverWholeShare => Outcomes.Average(outcome => double.IsInfinity(outcome.WholeS) ? 1.0 : 0);

    public double DegradedS => Outcomes.Average(outcome => outcome.DegradedS);

    public double BlockedS => Outcomes.Average(outcome => outcome.BlockedS);

    public double Copied => Outcomes.Average(outcome => outcome.Copied);

    public double CopiedForWaiting => Outcomes.Average(outcome => outcome.CopiedForWaiting);

    /// <summary>A note if live writes overload or crowd the link, or if it idles while volumes wait. Otherwise null.</summary>
    public string? OnLink
    {
        get
        {
            var overloadedShare = Outcomes.Average(outcome => outcome.WritesShare >= 1 ? 1.0 : 0);
            if (overloadedShare > 0)
            {
                return $"On {NumberText.RarePercent(overloadedShare)} of the nodes, clients write more than the link carries, "
                    + "so those are never whole.";
            }

            var writesShare = Outcomes.Average(outcome => outcome.WritesShare);
            if (writesShare >= _crowdingWritesShare)
            {
                return $"Live writes take {NumberText.Percent(writesShare)} of the link, and recoveries have only the rest.";
            }

            var whole = Array.FindAll(Outcomes, outcome => double.IsFinite(outcome.WholeS));
            var idleShare = whole.Sum(outcome => outcome.IdleS) / whole.Sum(outcome => outcome.WholeS);
            return idleShare >= _notableIdleShare
                ? $"The link idles for {NumberText.Percent(idleShare)} of the time until the node is whole, because each volume waits for "
                    + "the control plane while it has the turn. Let more volumes recover at once."
                : null;
        }
    }

    private double[] SortedS => field ??= [.. Outcomes.Select(outcome => outcome.WholeS).Order()];

    /// <summary>The time that an incident takes if it hits so many nodes one after the other, and waits until each is whole.</summary>
    public Measured RollingS(double nodes)
    {
        var seen = Batches.MeanOf(Outcomes, outcome => nodes * (outcome.AwayS + outcome.WholeS));
        var times = TimesWork == 1 ? 1 : nodes * Outcomes.Average(outcome => outcome.AwayS + (TimesWork * outcome.WholeS)) / seen.Value;
        return WithMissedWork(seen, times);
    }

    /// <summary>Scales a time from scenarios that lack some work. What that adds is a guess, which may be off by as much again.</summary>
    public static Measured WithMissedWork(Measured seen, double times) => times > 1 && double.IsFinite(seen.Value)
        ? new(times * seen.Value, new(seen.Interval.Low, ((2 * times) - 1) * seen.Interval.High))
        : seen;

    /// <summary>One of <see cref="Measure.OfNodes"/>. <paramref name="rollingNodes"/> is 0 unless the incident is a rolling one.</summary>
    public Total TotalOf(Measure measure, double rollingNodes)
    {
        var never = Outcomes.Count(outcome => double.IsInfinity(outcome.WholeS));
        if (measure == Measure.RollingTime)
        {
            return rollingNodes > 0 ? new(Outcomes.Length, never, RollingS(rollingNodes)) : Total.None;
        }

        return new(Outcomes.Length, never, measure == Measure.WholeP99 ? P99S : MeanS);
    }

    /// <summary>A node that is never whole ranks last.</summary>
    private Measured QuantileS(int perMille)
    {
        double At(long rank) => rank >= 1 && rank <= SortedS.Length ? SortedS[rank - 1] : double.NaN;
        var (low, high) = QuantileRanks.Of(SortedS.Length, perMille);
        return new(At(QuantileRanks.Nearest(SortedS.Length, perMille)), new(At(low), At(high)));
    }
}
