using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Pairs;

/// <summary>Compares two protocols on the same scenarios. All counts are integers, so order does not matter.</summary>
internal sealed class PairCounts : CountGroup
{
    private readonly long[] _outcomes = new long[OutcomeKinds.Count * OutcomeKinds.Count];

    /// <summary>How long writes were blocked under the second protocol, minus that under the first.</summary>
    public TimeDifferences BlockedS { get; } = new();

    protected override IReadOnlyList<ICounts> Parts => [Counters(_outcomes), BlockedS];

    /// <summary>Scenarios with one outcome under the first protocol and another under the second.</summary>
    public long OutcomesOf(OutcomeKind first, OutcomeKind second) => _outcomes[IndexOf(first, second)];

    /// <summary>Counts one pair's trials in a batch, without allocating.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch, ProtocolPair pair)
    {
        var kinds = batch.Kinds.AsSpan(0, batch.TrialCount);
        for (var row = 0; row < kinds.Length; row += batch.ProtocolCount)
        {
            _outcomes[IndexOf(TrialKind.OutcomeOf(kinds[row + pair.First]), TrialKind.OutcomeOf(kinds[row + pair.Second]))]++;
        }

        BlockedS.Add(batch.BlockedS.AsSpan(0, batch.TrialCount), batch.ProtocolCount, pair.Second, pair.First);
    }

    private static int IndexOf(OutcomeKind first, OutcomeKind second) => ((int)first * OutcomeKinds.Count) + (int)second;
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
