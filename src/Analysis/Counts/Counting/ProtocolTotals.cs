using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// One protocol's totals: outcomes, causes, safety, times and costs. Saved counts add exactly, in any order. Counting allocates
/// nothing.
/// </summary>
internal sealed class ProtocolTotals : CountGroup
{
    // Larger than the number of reasons, and fixed so that saved counts stay readable.
    private const int _causeCount = 34;
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    /// <summary>Lost entries, then leaked entries.</summary>
    private readonly long[] _entries = new long[2];
    private readonly long[] _kinds = new long[TrialKind.Count];

    /// <summary>By cause: trials that are not explicit, then those that are.</summary>
    private readonly long[] _causes = new long[2 * _causeCount];

    /// <summary>By durability mode: all trials, those that lost entries, and those in which entries came back.</summary>
    private readonly long[] _safety = new long[3 * _modeCount];

    /// <summary>Trials examined, then those unrecovered and without a recovery time.</summary>
    private readonly long[] _withoutTime = new long[2];

    public long TrialCount => CountOfKinds(0);

    /// <summary>Trials in which every step followed a rule.</summary>
    public long ExplicitCount => CountOfKinds(TrialKind.Explicit);

    /// <summary>Trials that were rebuilt although catching up was faster.</summary>
    public long NeedlessRebuildCount => CountOfKinds(TrialKind.NeedlessRebuild);

    /// <summary>Trials that lost acknowledged entries, or in which excluded entries came back.</summary>
    internal long UnsafeCount => CountOfKinds(TrialKind.Unsafe);

    public long LostEntries => _entries[0];

    /// <summary>Entries that a later term had excluded and that came back.</summary>
    public long LeakedEntries => _entries[1];

    public long LossCount => Enumerable.Range(0, _modeCount).Sum(mode => LossCountOf((Durability)mode));

    /// <summary>Trials in which excluded entries came back.</summary>
    public long LeakCount => Enumerable.Range(0, _modeCount).Sum(mode => LeakCountOf((Durability)mode));

    /// <summary>Times of first recoveries in seconds. Trials without one are not in it.</summary>
    public LogHistogram RecoveryS { get; } = new();

    /// <summary>How long writes were blocked, in seconds.</summary>
    public LogHistogram BlockedS { get; } = new();

    /// <summary>Ranks <see cref="RecoveryS"/> among all trials, including those that never recover.</summary>
    internal AllRecoveries AllRecoveries
    {
        get
        {
            var all = new AllRecoveries(RecoveryS.Count, CountOf(OutcomeKind.NotRecovered), TrialCount);
            return _withoutTime[0] == TrialCount ? all with { WithoutTime = _withoutTime[1] } : all;
        }
    }

    /// <summary>The count of first recoveries that never ended. It is saved apart, because format 9 lacks it.</summary>
    internal ICounts WithoutTime => Counters(_withoutTime);

    /// <summary>A recovery quantile over all trials; ∞ means never.</summary>
    internal double RecoveryOrNeverS(int perMille) => AllRecoveries.Quantile(perMille, RecoveryS);

    protected override IReadOnlyList<ICounts> Parts =>
        [Counters(_entries), Counters(_kinds), Counters(_causes), Counters(_safety), RecoveryS, BlockedS];

    /// <summary>A measure, if these counts hold what it is made of. The modes matter only for writes that are lost or come back.</summary>
    internal Total? TotalOf(Measure measure, IReadOnlyList<Durability> modes) => measure switch
    {
        { Outcome: { } outcome } => Total.OfShare(measure.IsMoreBetter ? TrialCount - CountOf(outcome) : CountOf(outcome), TrialCount),
        { Statistic: Statistic.Median } when measure.Value == TrialValues.FirstOrNeverS => RecoveryQuantile(500),
        { Statistic: Statistic.P99 } when measure.Value == TrialValues.FirstOrNeverS => RecoveryQuantile(990),
        { Statistic: Statistic.Mean } when measure.Value == TrialValues.BlockedS =>
            new(BlockedS.Count, 0, new(BlockedS.Mean, BlockedS.MeanInterval())),
        _ when measure == Measure.Lost => Total.OfShare(modes.Sum(LossCountOf), modes.Sum(CountOf)),
        _ when measure == Measure.Leaked => Total.OfShare(modes.Sum(LeakCountOf), modes.Sum(CountOf)),
        _ => null,
    };

    public long CountOf(OutcomeKind outcome) => _kinds.Where((_, kind) => TrialKind.OutcomeOf(kind) == outcome).Sum();

    /// <summary>Trials by the cause of their first recovery, and by whether every step followed a rule.</summary>
    public long CountOf(Cause cause, bool isExplicit) =>
        Causes.Reasons.Contains(cause) ? _causes[(2 * Causes.NumberOf(cause)) + (isExplicit ? 1 : 0)] : 0;

    public long CountOf(Durability mode) => _safety[3 * (int)mode];

    public long LossCountOf(Durability mode) => _safety[(3 * (int)mode) + 1];

    /// <summary>Trials under one durability mode in which excluded entries came back.</summary>
    public long LeakCountOf(Durability mode) => _safety[(3 * (int)mode) + 2];

    /// <summary>Counts one protocol's trials in a batch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch, int protocolIndex)
    {
        var (withoutTime, protocols) = (0, batch.ProtocolCount);
        var (kinds, causes, recoveryS) = (batch.Kinds, batch.Causes, batch.RecoveryS);
        var (kindCounts, causeCounts) = (_kinds, _causes);
        for (int row = protocolIndex, end = batch.TrialCount; row < end; row += protocols)
        {
            var kind = kinds[row];
            kindCounts[kind]++;
            withoutTime += (TrialKind.OutcomeOf(kind) == OutcomeKind.NotRecovered ? 1 : 0) & (double.IsNaN(recoveryS[row]) ? 1 : 0);
            causeCounts[(2 * causes[row]) + ((kind & TrialKind.Explicit) != 0 ? 1 : 0)]++;
            if ((kind & TrialKind.Unsafe) != 0)
            {
                AddUnsafe(batch, row);
            }
        }

        var modes = MemoryMarshal.AsBytes(batch.Modes.AsSpan(0, batch.ScenarioCount));
        for (byte mode = 0; mode < _safety.Length / 3; mode++)
        {
            _safety[3 * mode] += modes.Count(mode);
        }

        _withoutTime[0] += batch.ScenarioCount;
        _withoutTime[1] += withoutTime;
        var first = Math.Min(protocolIndex, batch.TrialCount);
        RecoveryS.AddEvery(protocols, recoveryS.AsSpan(first..batch.TrialCount));
        BlockedS.AddEvery(protocols, batch.BlockedS.AsSpan(first..batch.TrialCount));
    }

    private void AddUnsafe(TrialBatch batch, int row)
    {
        var safety = _safety.AsSpan(3 * (int)batch.Modes[row / batch.ProtocolCount], 3);
        safety[1] += (long)Measure.Lost.Value!.In(batch, row);
        safety[2] += (long)Measure.Leaked.Value!.In(batch, row);
        _entries[0] += (long)batch.LostEntries[row];
        _entries[1] += (long)batch.LeakedEntries[row];
    }

    private Total RecoveryQuantile(int perMille) => new(
        AllRecoveries.Count, AllRecoveries.WithoutTime,
        new(RecoveryOrNeverS(perMille), AllRecoveries.QuantileInterval(perMille, RecoveryS)));

    private long CountOfKinds(int bits) => _kinds.Where((_, kind) => (kind & bits) == bits).Sum();
}
