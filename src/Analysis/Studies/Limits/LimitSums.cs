using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What the trials with and without one limit add up to.</summary>
internal sealed class LimitSums
{
    /// <summary>How many scenarios were searched.</summary>
    public int Studied { get; set; }

    /// <summary>How many of V2's own trials met the limit.</summary>
    public int Met { get; set; }

    /// <summary>How many of V2's own trials gave up at a full device.</summary>
    public int FullDevices { get; set; }

    public int Affected { get; set; }

    /// <summary>How many of the affected scenarios recover clearly later with the limit.</summary>
    public int Later { get; private set; }

    /// <summary>For each of <see cref="FinalCosts.Measures"/>: with the limit and without it, in even and in odd scenarios.</summary>
    public PairedTally[] Costs { get; } = Array.ConvertAll(FinalCosts.Measures, measure => new PairedTally(measure, groups: 2));

    /// <summary>Adds a scenario that the limit affects.</summary>
    public void Add(int scenario, FinalCosts with, FinalCosts without)
    {
        Affected++;
        Later += Margins.IsLonger(with[Measure.CompletedRecovery], without[Measure.CompletedRecovery]) ? 1 : 0;
        foreach (var (measure, pairs) in FinalCosts.Measures.Zip(Costs))
        {
            pairs.Add([with[measure]], [without[measure]], [scenario % 2]);
        }
    }

    public LimitSums Merge(LimitSums other)
    {
        Studied += other.Studied;
        Met += other.Met;
        FullDevices += other.FullDevices;
        Affected += other.Affected;
        Later += other.Later;
        for (var kind = 0; kind < Costs.Length; kind++)
        {
            Costs[kind].Merge(other.Costs[kind]);
        }

        return this;
    }
}

/// <summary>The costs of a trial that ran to its end. A cost that never stops growing is infinite.</summary>
internal sealed class FinalCosts(FinishedTrial trial, double deviceBytes)
{
    /// <summary>A peak can miss the device's size by rounding.</summary>
    private const double _fullShare = 0.999;

    private readonly (bool Recovers, int Rebuilds, int Aborts) _course =
        (trial.Outcome.Ended == Ending.Completed, trial.Outcome.Rebuilds, trial.Outcome.Aborts);
    private readonly double[] _costs = Array.ConvertAll(Measures, measure => measure.Value!.In(trial));

    /// <summary>In the order of the file's columns.</summary>
    public static Measure[] Measures { get; } =
        [Measure.MeanStall, Measure.MeanPeakWal, Measure.MeanSent, Measure.CompletedRecovery, Measure.NotRecovered];

    public ulong CausesSeen { get; } = trial.CausesSeen;

    /// <summary>A retention that exceeds the device keeps it full, even while every replica catches up.</summary>
    public bool GivesUpAtFullDevice =>
        this[Measure.MeanPeakWal] >= _fullShare * deviceBytes && (_course.Rebuilds > 0 || !_course.Recovers);

    public ref double this[Measure cost] => ref _costs[Array.IndexOf(Measures, cost)];

    public bool DiffersFrom(FinalCosts other)
    {
        bool Differs(Measure cost) => Margins.IsMore(this[cost], other[cost]) || Margins.IsMore(other[cost], this[cost]);
        return _course != other._course || Array.Exists(Measures, cost => cost != Measure.MeanPeakWal && Differs(cost));
    }

    /// <summary>Counts the trial as one that never recovers, because it did not in time.</summary>
    public FinalCosts Stranded()
    {
        (this[Measure.CompletedRecovery], this[Measure.NotRecovered]) = (double.NaN, 1);
        return this;
    }

    /// <summary>A cost is endless if it is higher in a longer run. The device bounds the WAL.</summary>
    public void MarkEndless(FinalCosts longer)
    {
        foreach (var kind in (Measure[])[Measure.MeanStall, Measure.MeanSent])
        {
            this[kind] = Margins.IsMore(longer[kind], this[kind]) ? double.PositiveInfinity : this[kind];
        }
    }
}
