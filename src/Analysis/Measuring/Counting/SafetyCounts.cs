using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>One version's results in some scenarios of a <see cref="SafetyTest"/>. They do not depend on the order of the trials.</summary>
internal sealed class SafetyCounts : CountGroup
{
    private const int _all = 0, _withoutLoss = 1, _withoutLeak = 2;

    private readonly ExactMean _withoutPrimaryS = ExactMean.OfSeconds();
    private readonly long[] _cutShort = new long[3];

    internal long Scenarios => WithoutWritesS.Count;

    /// <summary>Trials that used up their events. They might still have done harm, so they are no evidence of safety.</summary>
    internal long CutShort => _cutShort[_all];

    internal VersionFailures Failures { get; } = new();

    /// <summary>Scenarios that lose acknowledged writes.</summary>
    internal FailureCases Losses => Failures[RareFailure.LostWrites];

    /// <summary>Scenarios in which discarded writes come back.</summary>
    internal FailureCases Leaks => Failures[RareFailure.ReturnedWrites];

    /// <summary>The time without a primary, plus the time in which a primary blocks writes.</summary>
    internal ExactMean WithoutWritesS { get; } = ExactMean.OfSeconds();

    internal double MeanWithoutWritesS => WithoutWritesS.Value;

    internal double MeanWithoutPrimaryS => _withoutPrimaryS.Value;

    protected override IReadOnlyList<ICounts> Parts => [Failures, Counters(_cutShort), WithoutWritesS, _withoutPrimaryS];

    /// <summary>How many trials were cut short before they did a harm, and so may hide it. The harm is losses or leaks.</summary>
    internal long Hiding(FailureCases harm) => _cutShort[harm == Losses ? _withoutLoss : _withoutLeak];

    /// <summary>The trials that do a harm, of all. If there is none, that is said only of those that ran to their end.</summary>
    internal (long Count, long Trials) ShareOf(FailureCases harm) => (harm.Count, harm.Count > 0 ? Scenarios : Scenarios - Hiding(harm));

    internal void Add(TrialBatch batch, int row, long ordinal)
    {
        Failures.Add(batch, row, ordinal);
        WithoutWritesS.Add(batch.UnavailableS[row] + batch.BlockedS[row]);
        _withoutPrimaryS.Add(batch.UnavailableS[row]);
        if (batch.Endings[row] == Ending.EventBudget)
        {
            _cutShort[_all]++;
            _cutShort[_withoutLoss] += batch.LostEntries[row] > 0 ? 0 : 1;
            _cutShort[_withoutLeak] += batch.LeakedEntries[row] > 0 ? 0 : 1;
        }
    }
}

/// <summary>All counts of a <see cref="SafetyTest"/>. Their size does not grow with the test.</summary>
internal sealed class SafetyTally(int protocolCount) : CountGroup
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private readonly SafetyCounts[] _counts = [.. Enumerable.Range(0, protocolCount * _modeCount).Select(_ => new SafetyCounts())];

    internal FailoverCounts Pairs { get; } = new(protocolCount);

    protected override IReadOnlyList<ICounts> Parts => [Pairs, .. _counts];

    internal SafetyCounts CountsOf(int version, Durability mode) => _counts[(version * _modeCount) + (int)mode];

    internal void Add(TrialBatch batch)
    {
        Pairs.Add(batch);
        for (var scenario = 0; scenario < batch.ScenarioCount; scenario++)
        {
            var ordinal = batch.Ordinals[scenario];
            for (var version = 0; version < protocolCount; version++)
            {
                CountsOf(version, batch.Modes[scenario]).Add(batch, (scenario * protocolCount) + version, ordinal);
            }
        }
    }
}
