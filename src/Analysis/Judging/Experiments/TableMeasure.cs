using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using AxisUnit = WalSweep.Analysis.Maps.AxisUnit;

namespace WalSweep.Analysis.Experiments;

/// <summary>A number that people see, with the one key and the one heading that it has everywhere. docs/glossary.md defines each.</summary>
/// <param name="Key">As it is typed after <c>--goal</c> and <c>--show</c>.</param>
/// <param name="Heading">In tables and on axes.</param>
/// <param name="Counted">What an experiment must measure for it. Less is better there, even for <see cref="NoRebuild"/>.</param>
/// <param name="Unit">None for a share of the scenarios.</param>
internal sealed record TableMeasure(string Key, string Heading, Measure Counted, AxisUnit Unit = AxisUnit.None)
{
    public static TableMeasure NoRebuild { get; } = new("no_rebuild", "no rebuild", TrialMeasures.NoRebuild);

    public static TableMeasure NeverRecovers { get; } = new("not_recovered", "never recovers", Measure.NotRecovered);

    public static TableMeasure WriteStall { get; } = new("write_stall", "write stall", TrialMeasures.LongStop);

    public static TableMeasure LostWrites { get; } = new("lost_writes", "lost writes", TrialMeasures.Lost);

    public static TableMeasure RecoveryP99 { get; } = new("recovery_p99", "p99 recovery", TrialMeasures.SlowestTail, AxisUnit.Seconds);

    public static TableMeasure PeakWal { get; } = new("peak_wal", "peak WAL", Measure.WalKept, AxisUnit.Bytes);

    public static TableMeasure Rebuilt { get; } =
        new("rebuilt", "rebuilt", Measure.Unweighed("rebuilt", trial => trial.Outcome.Rebuilds > 0 ? 1 : 0));

    public static TableMeasure Failover { get; } =
        new("failover", "failover", Measure.Unweighed("failover", trial => trial.Outcome.Promotions > 0 ? 1 : 0));

    public static TableMeasure MeanStall { get; } =
        new("write_stall_mean", "mean write stall", Measure.Unweighed("stall_s", trial => trial.WithoutWritesS), AxisUnit.Seconds)
        {
            Endless = Measure.Stuck,
        };

    public static TableMeasure MeanRecovery { get; } =
        new("recovery_mean", "mean recovery", TrialMeasures.Slowest, AxisUnit.Seconds) { Endless = Measure.NotRecovered };

    public static TableMeasure MeanSent { get; } =
        new("sent_mean", "mean data sent", Measure.Sent, AxisUnit.Bytes) { Endless = Measure.NotRecovered };

    /// <summary>The columns of the answer's table, in order.</summary>
    public static IReadOnlyList<TableMeasure> OfAnswer { get; } = [NoRebuild, NeverRecovers, WriteStall, LostWrites, RecoveryP99, PeakWal];

    public static IReadOnlyList<TableMeasure> All { get; } = [.. OfAnswer, Rebuilt, Failover, MeanStall, MeanRecovery, MeanSent];

    public bool IsShare => Unit == AxisUnit.None;

    public bool IsMoreBetter => Counted.ShowsComplement;

    /// <summary>The trials that leave a mean without a value. With them it would grow with the horizon, and without them flatter.</summary>
    private Measure? Endless { get; init; }

    /// <summary>The measures that an experiment needs for these.</summary>
    public static Measure[] CountedFor(params IEnumerable<TableMeasure> measures) =>
        [.. measures.SelectMany(measure => new[] { measure.Counted, measure.Endless }).OfType<Measure>().Distinct()];

    /// <summary>As people see it: a share from 0 to 1, seconds or bytes. NaN if it has no value.</summary>
    public double ValueIn(ExperimentResult result)
    {
        if (!IsShare)
        {
            return EstimateIn(result).Value;
        }

        var (count, trials) = CountIn(result);
        return (double)count / trials;
    }

    /// <summary>A share's interval is binomial, so it has a width even if nothing happened. A peak has none.</summary>
    public Measured EstimateIn(ExperimentResult result)
    {
        if (IsShare)
        {
            var (count, trials) = CountIn(result);
            return new((double)count / trials, Proportion.Of(count, trials));
        }

        var unknown = new Measured(double.NaN, new(double.NaN, double.NaN));
        if (this == PeakWal)
        {
            return unknown with { Value = result.MostWalBytes };
        }

        return Endless is not null && result[Endless] > 0 ? unknown : result.Estimate(Counted);
    }

    public string TextIn(ExperimentResult result) => Format(ValueIn(result));

    /// <summary>A harm that never happens is "none", and NaN is a dash.</summary>
    public string Format(double value) => Unit switch
    {
        AxisUnit.Seconds => double.IsPositiveInfinity(value) ? NumberText.Never : NumberText.CountedDuration(value),
        AxisUnit.Bytes => NumberText.Bytes(value),
        _ when IsMoreBetter => NumberText.Percent(value),
        _ => value == 0 ? "none" : NumberText.RarePercent(value),
    };

    private (long Count, long Trials) CountIn(ExperimentResult result)
    {
        var (harmed, trials) = result.CountOf(Counted);
        return (IsMoreBetter ? trials - harmed : harmed, trials);
    }
}
