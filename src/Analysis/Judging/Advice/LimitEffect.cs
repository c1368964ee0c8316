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

    private const double _leastLaterShare = 0.1;

    /// <summary>The page's chart always has a column of stranded replicas, so its title prefers the other costs.</summary>
    private static readonly CostKind[] _byImportance =
        [CostKind.WithoutWritesS, CostKind.RecoveryS, CostKind.PeakWalBytes, CostKind.SentBytes, CostKind.NotRecovered];

    /// <summary>The share of V2's own trials that fill the device, and rebuild or fail. Null in the row of any other limit.</summary>
    public double? FullDeviceShare { get; init; }

    /// <summary>The share of the affected scenarios that recover at least a quarter later with the limit.</summary>
    public double LaterShare { get; init; }

    internal PairedCost this[CostKind kind] => Costs[(int)kind];

    internal double AffectedShare => (double)Affected / Studied;

    internal bool DelaysMany => LaterShare >= _leastLaterShare;

    internal static LimitEffect Of(V2Limit limit, LimitSums sums)
    {
        List<PairedCost> costs = [.. Enum.GetValues<CostKind>().Select(kind => PairedCost.Of(kind, sums.Costs[(int)kind]))];
        var stranded = costs[(int)CostKind.NotRecovered];
        var strandedShare = Math.Max(stranded.With.Mean, stranded.Without.Mean);
        if (strandedShare > MostStrandedShare)
        {
            costs[(int)CostKind.RecoveryS] = new(CostKind.RecoveryS, new(double.NaN, 0), new(double.NaN, 0), Impact.NotComparable);
        }

        var sent = costs[(int)CostKind.SentBytes];
        if (limit == V2Limit.Retention && strandedShare >= _leastHopelessShare && sent.Impact != Impact.Similar)
        {
            costs[(int)CostKind.SentBytes] = sent with { Impact = Impact.NotComparable };
        }

        double? fullDeviceShare = limit == V2Limit.FullDevice ? (double)sums.FullDevices / sums.Studied : null;
        return new(limit, sums.Studied, sums.Affected, costs)
        {
            FullDeviceShare = fullDeviceShare,
            LaterShare = (double)sums.Later / sums.Affected,
        };
    }

    /// <summary>The most important saving or cost; null if none is clear.</summary>
    internal PairedCost? Main(Impact impact) => _byImportance.Select(kind => this[kind]).FirstOrDefault(cost => cost.Impact == impact);

    /// <summary>The same among those that are steady enough to draw.</summary>
    internal PairedCost? Drawn(Impact impact)
    {
        // A longer horizon can undo a saving in recovery, so none is drawn. Among costs, stranded replicas are the worst.
        CostKind[] kinds = impact == Impact.Better
            ? [CostKind.WithoutWritesS, CostKind.PeakWalBytes, CostKind.SentBytes]
            : [CostKind.NotRecovered, .. _byImportance];
        return kinds.Select(kind => this[kind]).FirstOrDefault(cost => cost.Impact == impact && !cost.IsUnsteady);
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

    /// <summary>The two means cover different scenarios or different copies.</summary>
    NotComparable,
}

/// <summary>The mean of a cost where it ends, and the share of the scenarios in which it does not.</summary>
internal sealed record MeanCost(double Mean, double EndlessShare)
{
    private const double _leastEndlessShare = 0.01;

    internal bool IsEndless => EndlessShare >= _leastEndlessShare;

    internal static MeanCost Of(HalfSums sums, int scenarios) => new(sums.Mean, (double)(scenarios - sums.Count) / scenarios);
}

/// <summary>One cost with a limit and without it, on the same scenarios.</summary>
internal sealed record PairedCost(CostKind Kind, MeanCost With, MeanCost Without, Impact Impact)
{
    private const double _leastShareGap = 0.01, _leastTimeGapS = 1, _standardErrors = 2;

    /// <summary>Whether a few scenarios decide the larger mean. No chart draws such a pair.</summary>
    public bool IsUnsteady { get; init; }

    /// <summary>Shares are drawn from 0 to 100 %. Any other pair has a scale of its own, and gets null.</summary>
    internal double? FullScale => Kind == CostKind.NotRecovered ? 1 : null;

    internal static PairedCost Of(CostKind kind, CostSums sums)
    {
        var with = MeanCost.Of(sums.With, sums.Count);
        var without = MeanCost.Of(sums.Without, sums.Count);
        var larger = with.IsEndless || without.Mean > with.Mean ? (Mean: without, Sums: sums.Without) : (Mean: with, Sums: sums.With);
        var isUnsteady = kind != CostKind.NotRecovered && !larger.Mean.IsEndless && !larger.Sums.IsSteady;
        return new(kind, with, without, ImpactOf(kind, with, without, sums)) { IsUnsteady = isUnsteady };
    }

    private static Impact ImpactOf(CostKind kind, MeanCost with, MeanCost without, CostSums sums)
    {
        var isEndless = with.IsEndless || without.IsEndless;
        var saving = isEndless ? without.EndlessShare - with.EndlessShare : without.Mean - with.Mean;
        var isShare = isEndless || kind == CostKind.NotRecovered;
        var isTime = kind is CostKind.WithoutWritesS or CostKind.RecoveryS;
        var meansDiffer = FinalCosts.Exceeds(with.Mean, without.Mean) || FinalCosts.Exceeds(without.Mean, with.Mean);
        var isSimilar = isShare ? Math.Abs(saving) < _leastShareGap : !meansDiffer || (isTime && Math.Abs(saving) < _leastTimeGapS);
        if (isSimilar)
        {
            return isEndless ? Impact.NotComparable : Impact.Similar;
        }

        var isClear = (isEndless ? sums.CertaintyOfEnds : sums.Certainty) > _standardErrors;
        var direction = saving > 0 ? Impact.Better : Impact.Worse;
        return isClear ? direction : Impact.Unclear;
    }
}
