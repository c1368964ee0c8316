using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts how often each version is clearly behind the <see cref="RecoveryLimit"/>. Rows lack the timeline, so a sample of the
/// scenarios is drawn again. Only a scenario's number decides whether it is in the sample, so threads, parts and extensions do not.
/// </summary>
internal sealed class RecoveryLimitCounts(SweepConfig config) : CountGroup, IAddedCounts
{
    /// <summary>The sample has this many scenarios from the start of the sweep, and then every <see cref="SampleStep"/>-th.</summary>
    internal const long SampledWhole = 10_000, SampleStep = 50;

    private const int _seen = 0, _sampled = 1, _withLimit = 2, _unrecoverable = 3, _totalCount = 4;

    private readonly IReadOnlyList<ProtocolVersion> _versions = config.Protocols;
    private readonly long[] _totals = new long[_totalCount];
    private readonly long[] _behind = new long[config.Protocols.Count];
    private readonly long[] _unrecoverableOfVariants =
        new long[config.Protocols.Any(one => HasOwnLimit(config, one)) ? config.Protocols.Count : 0];
    private readonly ScenarioBuffer _source = new(config.CreateSource());
    private readonly ScenarioBuffer?[] _ofVariants =
        [.. config.Protocols.Select(one => HasOwnLimit(config, one) ? new ScenarioBuffer(config.CreateSource(one)) : null)];

    public long Scenarios => _totals[_seen];

    protected override IReadOnlyList<ICounts> Parts => _unrecoverableOfVariants.Length == 0
        ? [Counters(_totals), Counters(_behind)]
        : [Counters(_totals), Counters(_behind), Counters(_unrecoverableOfVariants)];

    public bool Reads(int variedIndex) => false;

    public void Add(TrialBatch batch, BatchPlaces found)
    {
        _totals[_seen] += batch.ScenarioCount;
        var ordinals = batch.Ordinals.AsSpan(0, batch.ScenarioCount);
        for (var scenario = 0; scenario < ordinals.Length; scenario++)
        {
            var number = ordinals[scenario] - 1;
            if (number >= 0 && (number < SampledWhole || number % SampleStep == 0))
            {
                _totals[_sampled]++;
                if (batch.HasOneOutage[scenario] && RecoveryLimit.Of(_source.Draw(number).Scenario) is { } limit)
                {
                    Add(batch, scenario, limit);
                }
            }
        }
    }

    /// <summary>The sweep's own limit is that of V1, which has the config's settings and holds a copy's WAL by default.</summary>
    private static bool HasOwnLimit(SweepConfig config, ProtocolVersion version) =>
        version.IsVariant || version.CopiesLive || config.Specs.RebuildTailOf(version) != config.Specs.RebuildTailOf(ProtocolVersion.V1);

    private void Add(TrialBatch batch, int scenario, RecoveryLimit limit)
    {
        _totals[_withLimit]++;
        _totals[_unrecoverable] += double.IsPositiveInfinity(limit.LagS) ? 1 : 0;
        for (int version = 0, row = scenario * _behind.Length; version < _behind.Length; version++, row++)
        {
            // A variant may have another device or other rates. Whether there is a limit depends only on the faults.
            var own = limit;
            if (_ofVariants[version] is { } source)
            {
                own = RecoveryLimit.Of(source.Draw(batch.Ordinals[scenario] - 1).Scenario, _versions[version])!.Value;
                _unrecoverableOfVariants[version] += double.IsPositiveInfinity(own.LagS) ? 1 : 0;
            }

            var lagS = own.LagOf(TrialKind.OutcomeOf(batch.Kinds[row]), batch.RecoveryWithoutHoldS[row]);
            _behind[version] += Margins.IsLonger(lagS, own.LagS) ? 1 : 0;
        }
    }
}
