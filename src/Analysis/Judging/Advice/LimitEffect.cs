using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Advice;

/// <summary>What one of V2's limits saves and costs, in the scenarios that it affects (docs/boundaries.md).</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Studied">How many scenarios were searched.</param>
/// <param name="Affected">How many of them it affects.</param>
/// <param name="Costs">By <see cref="CostKind"/>.</param>
internal sealed record LimitEffect(V2Limit Limit, int Studied, int Affected, List<PairedCost> Costs)
{
    /// <summary>If more do not recover, the recovery time of the others would mislead.</summary>
    internal const double MostStrandedShare = 0.1;

    /// <summary>From this share on, hopeless copies decide the traffic, and the retention's two sides refuse different ones.</summary>
    private const double _leastHopelessShare = 0.01;

    /// <summary>The share of V2's own trials that fill the device, and rebuild or fail. Null in the row of any other limit.</summary>
    public double? FullDeviceShare { get; init; }

    internal PairedCost this[CostKind kind] => Costs[(int)kind];

    internal static LimitEffect Of(V2Limit limit, int studied, List<FinalCosts> with, List<FinalCosts> without)
    {
        List<PairedCost> costs = [.. Enum.GetValues<CostKind>().Select(kind => PairedCost.Of(kind, with, without))];
        var stranded = costs[(int)CostKind.NotRecovered];
        var strandedShare = Math.Max(stranded.With.Mean, stranded.Without.Mean);
        if (strandedShare > MostStrandedShare)
        {
            costs[(int)CostKind.RecoveryS] = new(new(double.NaN, 0), new(double.NaN, 0), Impact.Unclear);
        }

        var sent = costs[(int)CostKind.SentBytes];
        if (limit == V2Limit.Retention && strandedShare >= _leastHopelessShare && sent.Impact != Impact.Similar)
        {
            costs[(int)CostKind.SentBytes] = sent with { Impact = Impact.Unclear };
        }

        return new(limit, studied, with.Count, costs);
    }
}

internal enum CostKind
{
    WithoutWritesS,
    PeakWalBytes,
    SentBytes,
    RecoveryS,
    NotRecovered,
}

/// <summary>What a limit does to a cost.</summary>
internal enum Impact
{
    /// <summary>The means differ, but only because of a few scenarios.</summary>
    Unclear,
    Similar,
    Better,
    Worse,
}

/// <summary>The costs of a trial that ran to its end. A cost that never stops growing is infinite.</summary>
internal sealed class FinalCosts(FinishedTrial trial, double deviceBytes)
{
    /// <summary>A peak can miss the device's size by rounding.</summary>
    private const double _fullShare = 0.999;

    /// <summary>Two costs differ if one exceeds the other by this factor.</summary>
    private const double _leastFactor = 1.15;

    private readonly (bool Recovers, int Rebuilds, int Aborts) _course = DecidedScenarios.CourseOf(in trial.Outcome);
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
        return _course != other._course || Differs(CostKind.WithoutWritesS) || Differs(CostKind.SentBytes) || Differs(CostKind.RecoveryS);
    }

    /// <summary>A cost is endless if it is higher in a run of twice the length. The device bounds the WAL.</summary>
    public void MarkEndless(FinalCosts twiceAsLong)
    {
        foreach (var kind in (CostKind[])[CostKind.WithoutWritesS, CostKind.SentBytes])
        {
            _costs[(int)kind] = Exceeds(twiceAsLong[kind], this[kind]) ? double.PositiveInfinity : this[kind];
        }
    }
}

/// <summary>The mean of a cost where it ends, and the share of the scenarios in which it does not.</summary>
internal sealed record MeanCost(double Mean, double EndlessShare)
{
    private const double _leastEndlessShare = 0.01;

    internal bool IsEndless => EndlessShare >= _leastEndlessShare;

    internal static MeanCost Of(List<double> costs)
    {
        var finite = costs.FindAll(double.IsFinite);
        return new(finite.Sum() / finite.Count, (double)(costs.Count - finite.Count) / costs.Count);
    }
}

/// <summary>One cost with a limit and without it, on the same scenarios.</summary>
internal sealed record PairedCost(MeanCost With, MeanCost Without, Impact Impact)
{
    private const double _leastShareGap = 0.01, _leastTimeGapS = 1, _standardErrors = 2;

    /// <summary>A mean counts as better only if the scenarios that gain outnumber those that lose by this share of all.</summary>
    private const double _leastLead = 1.0 / 3;

    internal static PairedCost Of(CostKind kind, List<FinalCosts> withLimit, List<FinalCosts> withoutLimit)
    {
        // Only a recovery time can be missing. It is compared where both sides have one.
        var known = Enumerable.Range(0, withLimit.Count).Where(at => !double.IsNaN(withLimit[at][kind] + withoutLimit[at][kind])).ToList();
        var with = MeanCost.Of(known.ConvertAll(at => withLimit[at][kind]));
        var without = MeanCost.Of(known.ConvertAll(at => withoutLimit[at][kind]));
        var isEndless = with.IsEndless || without.IsEndless;
        var saving = isEndless ? without.EndlessShare - with.EndlessShare : without.Mean - with.Mean;
        var isShare = isEndless || kind == CostKind.NotRecovered;
        var isTime = kind is CostKind.WithoutWritesS or CostKind.RecoveryS;
        var meansDiffer = FinalCosts.Exceeds(with.Mean, without.Mean) || FinalCosts.Exceeds(without.Mean, with.Mean);
        var isSimilar = isShare ? Math.Abs(saving) < _leastShareGap : !meansDiffer || (isTime && Math.Abs(saving) < _leastTimeGapS);
        if (isSimilar)
        {
            return new(with, without, isEndless ? Impact.Unclear : Impact.Similar);
        }

        var gains = known.Count(at => FinalCosts.Exceeds(withoutLimit[at][kind], withLimit[at][kind]));
        var losses = known.Count(at => FinalCosts.Exceeds(withLimit[at][kind], withoutLimit[at][kind]));
        var lead = saving > 0 ? gains - losses : losses - gains;
        var isClear = lead > _standardErrors * Math.Sqrt(gains + losses) && (isShare || lead >= _leastLead * known.Count);
        var direction = saving > 0 ? Impact.Better : Impact.Worse;
        return new(with, without, isClear ? direction : Impact.Unclear);
    }
}
