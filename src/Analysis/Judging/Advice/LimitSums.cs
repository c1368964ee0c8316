using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Advice;

/// <summary>What the trials with and without one limit add up to.</summary>
internal sealed class LimitSums
{
    /// <summary>A recovery is later if it takes over a quarter longer.</summary>
    private const double _laterFactor = 1.25;

    /// <summary>How many scenarios were searched.</summary>
    public int Studied { get; set; }

    /// <summary>How many of V2's own trials met the limit.</summary>
    public int Met { get; set; }

    /// <summary>How many of V2's own trials gave up at a full device.</summary>
    public int FullDevices { get; set; }

    public int Affected { get; private set; }

    /// <summary>How many of the affected scenarios recover clearly later with the limit.</summary>
    public int Later { get; private set; }

    /// <summary>By <see cref="CostKind"/>.</summary>
    public CostSums[] Costs { get; } = Array.ConvertAll(Enum.GetValues<CostKind>(), _ => new CostSums());

    /// <summary>Adds a scenario that the limit affects.</summary>
    public void Add(int scenario, FinalCosts with, FinalCosts without)
    {
        Affected++;
        Later += with[CostKind.RecoveryS] > _laterFactor * without[CostKind.RecoveryS] ? 1 : 0;
        for (var kind = 0; kind < Costs.Length; kind++)
        {
            Costs[kind].Add(scenario, with[(CostKind)kind], without[(CostKind)kind]);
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

/// <summary>One cost on both sides of a limit.</summary>
internal sealed class CostSums
{
    private double _savings, _squares;
    private int _endsGained, _endsChanged;

    public HalfSums With { get; } = new();

    public HalfSums Without { get; } = new();

    public int Count { get; private set; }

    /// <summary>By how many standard errors the saving differs from 0, where both costs have an end. NaN if they are all equal.</summary>
    public double Certainty => Math.Abs(_savings) / Math.Sqrt(_squares);

    /// <summary>The same for the share of costs without an end.</summary>
    public double CertaintyOfEnds => Math.Abs(_endsGained) / Math.Sqrt(_endsChanged);

    /// <summary>Only a recovery time can be missing. It is compared where both sides have one.</summary>
    public void Add(int scenario, double with, double without)
    {
        if (double.IsNaN(with) || double.IsNaN(without))
        {
            return;
        }

        Count++;
        With.Add(scenario, with);
        Without.Add(scenario, without);
        var saving = without - with;
        if (double.IsFinite(saving))
        {
            _savings += saving;
            _squares += saving * saving;
        }
        else if (double.IsInfinity(saving))
        {
            _endsGained += Math.Sign(saving);
            _endsChanged++;
        }
    }

    public void Merge(CostSums other)
    {
        Count += other.Count;
        _savings += other._savings;
        _squares += other._squares;
        _endsGained += other._endsGained;
        _endsChanged += other._endsChanged;
        With.Merge(other.With);
        Without.Merge(other.Without);
    }
}

/// <summary>The costs that have an end, in two halves of the sample: the even scenarios and the odd ones.</summary>
internal sealed class HalfSums
{
    /// <summary>A mean is steady unless that of one half exceeds the other's by this factor.</summary>
    private const double _mostFactor = 1.25;

    private readonly double[] _sums = new double[2];
    private readonly int[] _counts = new int[2];

    public int Count => _counts[0] + _counts[1];

    public double Mean => (_sums[0] + _sums[1]) / Count;

    /// <summary>It is false if a half is empty.</summary>
    public bool IsSteady
    {
        get
        {
            var even = _sums[0] / _counts[0];
            var odd = _sums[1] / _counts[1];
            return Math.Max(even, odd) <= _mostFactor * Math.Min(even, odd);
        }
    }

    public void Add(int scenario, double cost)
    {
        if (double.IsFinite(cost))
        {
            _sums[scenario % 2] += cost;
            _counts[scenario % 2]++;
        }
    }

    public void Merge(HalfSums other)
    {
        for (var half = 0; half < _sums.Length; half++)
        {
            _sums[half] += other._sums[half];
            _counts[half] += other._counts[half];
        }
    }
}

/// <summary>The costs of a trial that ran to its end. A cost that never stops growing is infinite.</summary>
internal sealed class FinalCosts(FinishedTrial trial, double deviceBytes)
{
    /// <summary>A peak can miss the device's size by rounding.</summary>
    private const double _fullShare = 0.999;

    /// <summary>Two costs differ if one exceeds the other by this factor.</summary>
    private const double _leastFactor = 1.15;

    private readonly (bool Recovers, int Rebuilds, int Aborts) _course =
        (trial.Outcome.Ended == Ending.Completed, trial.Outcome.Rebuilds, trial.Outcome.Aborts);
    private readonly double[] _costs =
    [
        trial.WithoutWritesS, trial.Outcome.WalPeakBytes, trial.Outcome.TransferredBytes,
        trial.StrandedBy is null ? trial.SlowestRecoveryS : double.NaN, trial.StrandedBy is null ? 0 : 1,
    ];

    public ulong CausesSeen { get; } = trial.CausesSeen;

    /// <summary>A retention that exceeds the device keeps it full, even while every replica catches up.</summary>
    public bool GivesUpAtFullDevice =>
        this[CostKind.PeakWalBytes] >= _fullShare * deviceBytes && (_course.Rebuilds > 0 || !_course.Recovers);

    public double this[CostKind kind] => _costs[(int)kind];

    public static bool Exceeds(double cost, double other) => cost > _leastFactor * other;

    public bool DiffersFrom(FinalCosts other)
    {
        bool Differs(CostKind kind) => Exceeds(this[kind], other[kind]) || Exceeds(other[kind], this[kind]);
        return _course != other._course || Differs(CostKind.NotRecovered) || Differs(CostKind.WithoutWritesS)
            || Differs(CostKind.SentBytes) || Differs(CostKind.RecoveryS);
    }

    /// <summary>Counts the trial as one that never recovers, because it did not in time.</summary>
    public FinalCosts Stranded()
    {
        (_costs[(int)CostKind.RecoveryS], _costs[(int)CostKind.NotRecovered]) = (double.NaN, 1);
        return this;
    }

    /// <summary>A cost is endless if it is higher in a longer run. The device bounds the WAL.</summary>
    public void MarkEndless(FinalCosts longer)
    {
        foreach (var kind in (CostKind[])[CostKind.WithoutWritesS, CostKind.SentBytes])
        {
            _costs[(int)kind] = Exceeds(longer[kind], this[kind]) ? double.PositiveInfinity : this[kind];
        }
    }
}
