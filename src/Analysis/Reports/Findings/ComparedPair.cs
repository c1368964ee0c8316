using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;

namespace WalSweep.Analysis.Reports;

/// <summary>Two versions compared on the same scenarios. Differences are <c>Second</c> minus <c>First</c>.</summary>
internal sealed record ComparedPair(int Index, ProtocolVersion First, ProtocolVersion Second, PairCounts Counts)
{
    /// <summary>How often <c>Second</c> recovers clearly sooner and clearly later; null if the folder's counts lack that.</summary>
    internal (long Sooner, long Later)? Clearly { get; private init; }

    internal static List<ComparedPair> All(SweepFindings findings)
    {
        var (versions, timings) = (findings.Config.Protocols, findings.Counts.Find<TimingCounts>());
        return
        [
            .. findings.Counts.Pairs.Select((pair, index) =>
                new ComparedPair(index, versions[pair.First], versions[pair.Second], findings.Counts.CountsOf(index))
                {
                    Clearly = timings?.Of(index),
                }),
        ];
    }
}
