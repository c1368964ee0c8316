using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts lost writes by version and by whether the first recovery was a catch-up or a rebuild. Best effort is excluded, because it
/// loses writes either way.
/// </summary>
internal sealed class RebuildRiskCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private const int _catchup = 0, _rebuild = 1, _other = 2, _wayCount = 3;

    private readonly long[] _trials = new long[protocolCount * _wayCount];
    private readonly long[] _losses = new long[protocolCount * _wayCount];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_trials), Counters(_losses)];

    internal (long Lost, long Trials) AfterCatchup(int version) => Of(version, _catchup);

    internal (long Lost, long Trials) AfterRebuild(int version) => Of(version, _rebuild);

    public void Add(TrialBatch batch)
    {
        for (var row = 0; row < batch.TrialCount; row++)
        {
            var (scenario, version) = Math.DivRem(row, protocolCount);
            var way = batch.Modes[scenario] == Durability.BestEffort ? _other : WayOf((RecoveryPath)batch.Paths[row]);
            _trials[(version * _wayCount) + way]++;
            _losses[(version * _wayCount) + way] += batch.LostEntries[row] > 0 ? 1 : 0;
        }
    }

    private static int WayOf(RecoveryPath path) => path switch
    {
        RecoveryPath.Catchup => _catchup,
        RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild => _rebuild,
        _ => _other,
    };

    private (long Lost, long Trials) Of(int version, int way) =>
        (_losses[(version * _wayCount) + way], _trials[(version * _wayCount) + way]);
}
