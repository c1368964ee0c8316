using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Pairs;

/// <summary>
/// Compares two protocols on the same scenarios: outcomes, explicitness, safety and time differences. All counts are integers, so order
/// does not matter. Adding allocates nothing.
/// </summary>
internal sealed class PairCounts : CountGroup
{
    private readonly long[] _kinds = new long[TrialKind.Count * TrialKind.Count];

    /// <summary>For each time, scenarios by whether they have it under the first and under the second protocol.</summary>
    private readonly long[][] _having = [.. PairedTimes.All.Select(_ => new long[4])];
    private readonly PairedDifferences[] _differences = [.. PairedTimes.All.Select(_ => new PairedDifferences())];

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts =>
        [Counters(_kinds), Counters(_having[(int)PairedTime.Recovery]), Counters(_having[(int)PairedTime.Regret]), .. _differences];

    /// <summary>Scenarios with one outcome under the first protocol and another under the second.</summary>
    public long OutcomesOf(OutcomeKind first, OutcomeKind second) =>
        CountOf((one, other) => TrialKind.OutcomeOf(one) == first && TrialKind.OutcomeOf(other) == second);

    /// <summary>Scenarios by whether nothing was lost or leaked, under the first protocol and under the second.</summary>
    public long SafeOf(bool first, bool second) =>
        CountOf((one, other) => (one & TrialKind.Unsafe) == 0 == first && (other & TrialKind.Unsafe) == 0 == second);

    /// <summary>The time under the second protocol minus that under the first, over the scenarios that have both.</summary>
    public PairedDifferences DifferencesOf(PairedTime time) => _differences[(int)time];

    /// <summary>Counts one pair's trials in a batch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch, ProtocolPair pair)
    {
        var kinds = batch.Kinds.AsSpan(0, batch.TrialCount);
        for (var row = 0; row < kinds.Length; row += batch.ProtocolCount)
        {
            _kinds[(kinds[row + pair.First] * TrialKind.Count) + kinds[row + pair.Second]]++;
        }

        foreach (var time in PairedTimes.All)
        {
            _differences[(int)time].AddRows(
                PairedTimes.In(batch, time).AsSpan(0, batch.TrialCount), batch.ProtocolCount, pair.Second, pair.First, _having[(int)time]);
        }
    }

    private long CountOf(Func<int, int, bool> isCounted)
    {
        long count = 0;
        for (var index = 0; index < _kinds.Length; index++)
        {
            count += _kinds[index] != 0 && isCounted(index / TrialKind.Count, index % TrialKind.Count) ? _kinds[index] : 0;
        }

        return count;
    }
}

/// <summary>A time that is compared between two versions in the same scenario, in table order.</summary>
internal enum PairedTime : byte
{
    /// <summary>The first recovery.</summary>
    Recovery = 0,

    /// <summary>The first recovery without PromotionHold.</summary>
    RecoveryWithoutHold = 1,

    /// <summary>How much longer the first recovery took than <see cref="Outcome.BestRecoveryS"/>.</summary>
    Regret = 2,

    /// <summary>How long writes were blocked.</summary>
    Blocked = 3,

    /// <summary>How long acknowledged entries had fewer durable copies than promised.</summary>
    Exposed = 4,
}

/// <summary>All times that are compared.</summary>
internal static class PairedTimes
{
    /// <summary>All of them, in the order of tables.</summary>
    public static ImmutableArray<PairedTime> All { get; } = [.. Enum.GetValues<PairedTime>()];

    /// <summary>The values in a batch, by trial; NaN for a trial that has none.</summary>
    internal static double[] In(TrialBatch batch, PairedTime time) => time switch
    {
        PairedTime.Recovery => batch.RecoveryS,
        PairedTime.RecoveryWithoutHold => batch.RecoveryWithoutHoldS,
        PairedTime.Regret => batch.RegretS,
        PairedTime.Blocked => batch.BlockedS,
        _ => batch.ExposedS,
    };
}

/// <summary>Two protocols of a sweep that are compared scenario by scenario. Differences are second minus first.</summary>
/// <param name="First">The index of the baseline.</param>
/// <param name="Second">The index of the protocol compared with it.</param>
internal readonly record struct ProtocolPair(int First, int Second)
{
    /// <summary>
    /// The index of the protocol that all others without a named partner are compared with: V2 if present, else the last of them.
    /// </summary>
    public static int ReferenceOf(IReadOnlyList<ProtocolVersion> protocols)
    {
        var indexes = Enumerable.Range(0, protocols.Count);
        var reference = indexes.LastOrDefault(index => protocols[index].ComparedWith is null, protocols.Count - 1);
        return indexes.LastOrDefault(index => protocols[index] == ProtocolVersion.V2, reference);
    }

    /// <summary>
    /// The pairs of a sweep, in the order of its protocols: one for each protocol except that of <see cref="ReferenceOf"/>. Then
    /// come V2.2 and V2.3, each against V1.5 and against its predecessor, because it is meant to replace either. Last, each variant
    /// meets the version that the sweep proposes: the newer of these two, or else the reference.
    /// </summary>
    /// <remarks>Saved counts use this order, so it must not change for existing versions.</remarks>
    public static ImmutableArray<ProtocolPair> Of(IReadOnlyList<ProtocolVersion> protocols)
    {
        var reference = ReferenceOf(protocols);
        var indexes = Enumerable.Range(0, protocols.Count);
        List<ProtocolPair> basic = [];
        for (var index = 0; index < protocols.Count; index++)
        {
            if (index != reference)
            {
                basic.Add(PairOf(index));
            }
        }

        List<ProtocolPair> pairs = [.. basic];
        foreach (var newest in indexes.Where(IsProposal))
        {
            var predecessor = ProtocolVersion.Successors.TakeWhile(older => older != protocols[newest]).Last();
            foreach (var rival in indexes.Where(index => protocols[index] == ProtocolVersion.V15 || protocols[index] == predecessor))
            {
                AddUnlessBasic(rival, newest);
            }
        }

        var proposed = indexes.LastOrDefault(IsProposal, reference);
        foreach (var variant in indexes.Where(index => protocols[index].IsVariant && index != proposed))
        {
            AddUnlessBasic(variant, proposed);
        }

        return [.. pairs];

        void AddUnlessBasic(int first, int second)
        {
            if (!basic.Contains(new(first, second)) && !basic.Contains(new(second, first)))
            {
                pairs.Add(new(first, second));
            }
        }

        bool IsProposal(int index) => ProtocolVersion.Successors.Skip(1).Contains(protocols[index]);

        ProtocolPair PairOf(int index) =>
            protocols[index].ComparedWith is { } partner && protocols[reference].ComparedWith is null
                ? new ProtocolPair(IndexOf(partner), index)
                : new ProtocolPair(index, reference);

        // If the sweep lacks the partner, the newest generation before it takes its place.
        int IndexOf(ProtocolVersion partner)
        {
            List<ProtocolVersion> upToPartner = [.. ProtocolVersion.Generations.TakeWhile(older => older != partner), partner];
            return Enumerable.Range(0, protocols.Count).LastOrDefault(index => upToPartner.Contains(protocols[index]), reference);
        }
    }
}
