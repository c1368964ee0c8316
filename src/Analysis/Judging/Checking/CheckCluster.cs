using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Checking;

/// <summary>A cluster on which sequences are tried: a scenario without faults, and its number from 1.</summary>
internal sealed record CheckCluster(int Number, Example Scenario)
{
    /// <summary>The draws from here on stand for the scenarios of the config's sweep.</summary>
    public const long FirstDrawOfSweep = 1L << 41;

    /// <summary>Which random cluster it is; null for one of the five. A random cluster gets its number when it is reported.</summary>
    public long? Draw { get; init; }

    /// <summary>The number of the sweep's scenario that has this cluster; null if the search made it.</summary>
    public long? SweepScenario => Draw >= FirstDrawOfSweep ? Draw - FirstDrawOfSweep : null;

    public ScenarioParameters ParametersOf(ProtocolVersion version, Durability durability) =>
        (Scenario with { Durability = durability }).Resolve(version);
}

/// <summary>The clusters that a config allows: five with a purpose each, and any number of random ones.</summary>
internal sealed class ClusterSpace
{
    /// <summary>The random clusters from here on are for <see cref="Setbacks"/>. No other search draws so many.</summary>
    public const long FirstDrawForSetbacks = 1L << 40;

    /// <summary>Each moves the ratios that change what a protocol does (docs/check.md, "The clusters").</summary>
    private static readonly Action<ClusterFitting>[] _purposes =
    [
        _ => { },

        // A replica can be ahead of the primary's disk. Gaps are replayed, but two replays at once cannot gain on the writes.
        cluster => cluster.Ratio(Fsync, 5, Latency).Ratio(CatchupRate, 1.5, WriteRate)
            .SetNear(RetentionBytes, 1024 * cluster.WriteBytesPerS),

        // The same replays, and writes go on for ten seconds after commits have stopped. Copies are long.
        cluster => cluster.SetNear(WriteRate, 100).Ratio(CatchupRate, 1.5, WriteRate).SetNear(VolumeBytes, 512 * cluster[RebuildRate])
            .AllowInFlight(seconds: 10),

        // Almost every gap needs a copy, and everything is over sooner than a lease.
        cluster => cluster.Ratio(Fsync, 5, Latency).Ratio(CatchupRate, 50, WriteRate).SetNear(RetentionBytes, cluster[CheckpointWindow])
            .SetNear(VolumeBytes, cluster[RebuildRate] / 2).Ratio(ControlCycle, 0.1, LeaseTimeout),

        // The disk is faster than the link, and the WAL that is written during a copy does not fit the device.
        cluster => cluster.Ratio(Fsync, 0.1, Latency).Overflow(2),
    ];

    private readonly SpaceSpecs _specs;
    private readonly List<Variant> _variants;

    /// <remarks>
    /// A results folder's config.lock.json spells out every default. There, or with <paramref name="isAsLocked"/>, a value that equals its
    /// default counts as not set, or all clusters would be the same.
    /// </remarks>
    public ClusterSpace(SweepConfig config, IReadOnlyList<ProtocolVersion> versions, bool isAsLocked = false)
    {
        var specs = config.Specs;
        if (isAsLocked || ParameterSpace.All.All(one => one.IsNew || one.Default is not ConstantSpec || specs[one] != one.Default))
        {
            specs = new(ParameterSpace.All.Where(one => !ConfigLock.IsDefault(specs, one)).ToDictionary(one => one, one => specs[one]));
        }

        (_specs, _variants, Seed) = (specs, [.. versions.Select(OneCluster.Fixed).OfType<Variant>()], config.Seed);
        var scenarios = _purposes.Select((fit, index) =>
        {
            var fitting = new ClusterFitting(specs, _variants);
            var (fewest, most) = specs.Support(VolumeParameters.Replicas);
            fit(fitting.SetNear(VolumeParameters.Replicas, fewest + (index % (most - fewest + 1))));
            return fitting.ToScenario();
        });
        Fitted = [.. scenarios.DistinctBy(one => one.Resolve()).Select((scenario, index) => new CheckCluster(index + 1, scenario))];
    }

    /// <summary>Fewer than five if the config fixes so much that some are alike.</summary>
    public IReadOnlyList<CheckCluster> Fitted { get; }

    public ulong Seed { get; }

    public bool HasPayloadsOutsideWal => _variants.Select(_specs.For).Prepend(_specs).Any(own => own.Support(ExtentFraction).Max > 0);

    /// <summary>The counters that can run out, but only after more repeats than <see cref="Setbacks"/> has.</summary>
    public IEnumerable<ParameterDefinition> CountersBeyondReach => Setbacks.Counters.Where(counter => _variants.Select(_specs.For)
        .Prepend(_specs).Any(own => own.Support(counter).Min is > Setbacks.MostRepeats and < double.PositiveInfinity));

    /// <summary>Starts from random values. Half of these clusters then move towards one of the purposes.</summary>
    public CheckCluster Random(long draw)
    {
        var (fitting, dice) = (new ClusterFitting(_specs, _variants), new Dice(Seed, draw, Dice.OfCluster));
        fitting.Scatter(ref dice);
        _purposes[draw % 2 == 0 ? 0 : 1 + (draw / 2 % (_purposes.Length - 1))](fitting);
        if (draw >= FirstDrawForSetbacks)
        {
            // A copy fails most easily if its WAL just fits the device. Small counters keep the examples short.
            if (draw % 2 == 0)
            {
                fitting.Overflow(dice.LogUniform(0.5, 4));
            }

            foreach (var counter in Setbacks.Counters)
            {
                fitting.SetNear(counter, 1);
            }
        }

        return new(0, fitting.ToScenario()) { Draw = draw };
    }
}
