using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Checking;

/// <summary>The clusters that a config allows: five with a purpose each, and any number of random ones.</summary>
internal sealed class ClusterSpace
{
    /// <summary>The random clusters from here on are for <see cref="Setbacks"/>. No other search draws so many.</summary>
    public const long FirstDrawForSetbacks = 1L << 40;

    /// <summary>
    /// The first purpose leaves a cluster as it is. Each of the others moves the ratios that change what a protocol does
    /// (docs/check.md, "The clusters").
    /// </summary>
    private static readonly Action<ClusterFitting>[] _purposes =
        [_ => { }, FitSlowReplays, FitLongCopies, FitQuickRecoveries, FitFullDevice];

    private readonly SpaceSpecs _specs;
    private readonly List<Variant> _variants;

    /// <remarks>
    /// A results folder's config.lock.json spells out every default. There, or with <paramref name="isAsLocked"/>, a value that equals its
    /// default counts as not set, or all clusters would be the same.
    /// </remarks>
    public ClusterSpace(SweepConfig config, IReadOnlyList<ProtocolVersion> versions, bool isAsLocked = false)
    {
        var isLocked = isAsLocked || SpellsOutEveryDefault(config.Specs);
        _specs = isLocked ? WithoutDefaults(config.Specs) : config.Specs;
        _variants = [.. versions.Select(OneCluster.Fixed).OfType<Variant>()];
        Seed = config.Seed;

        var scenarios = Enumerable.Range(0, _purposes.Length).Select(FitToPurpose);
        var distinct = scenarios.DistinctBy(scenario => scenario.Resolve());
        Fitted = [.. distinct.Select((scenario, index) => new CheckCluster(index + 1, scenario))];
    }

    /// <summary>The clusters with a purpose. There are fewer than five if the config fixes so much that some are alike.</summary>
    public IReadOnlyList<CheckCluster> Fitted { get; }

    public ulong Seed { get; }

    public bool HasPayloadsOutsideWal => AllSpecs.Any(specs => specs.Support(ExtentFraction).Max > 0);

    /// <summary>The counters that can run out, but only after more repeats than <see cref="Setbacks"/> has.</summary>
    public IEnumerable<ParameterDefinition> CountersBeyondReach => Setbacks.Counters.Where(IsBeyondReach);

    /// <summary>The config's specs, and then those of each variant.</summary>
    private IEnumerable<SpaceSpecs> AllSpecs => _variants.Select(_specs.For).Prepend(_specs);

    /// <summary>A cluster with random values. Those with an odd draw then move towards the purposes, in turn.</summary>
    public CheckCluster Random(long draw)
    {
        var fitting = new ClusterFitting(_specs, _variants);
        var dice = new Dice(Seed, draw, Dice.OfCluster);
        fitting.Scatter(ref dice);

        var hasPurpose = draw % 2 != 0;
        if (hasPurpose)
        {
            var purpose = 1 + (draw / 2 % (_purposes.Length - 1));
            _purposes[purpose](fitting);
        }

        if (draw >= FirstDrawForSetbacks)
        {
            if (!hasPurpose)
            {
                // A copy fails most easily if its WAL just fits the device.
                fitting.Overflow(times: dice.LogUniform(0.5, 4));
            }

            // Small counters keep the examples short.
            foreach (var counter in Setbacks.Counters)
            {
                fitting.SetNear(counter, 1);
            }
        }

        return new(0, fitting.ToScenario()) { Draw = draw };
    }

    private static bool SpellsOutEveryDefault(SpaceSpecs specs)
    {
        var withFixedDefault = ParameterSpace.All.Where(parameter => !parameter.IsNew && parameter.Default is ConstantSpec);
        return withFixedDefault.All(parameter => specs[parameter] != parameter.Default);
    }

    private static SpaceSpecs WithoutDefaults(SpaceSpecs specs)
    {
        var changed = ParameterSpace.All.Where(parameter => !ConfigLock.IsDefault(specs, parameter));
        return new(changed.ToDictionary(parameter => parameter, parameter => specs[parameter]));
    }

    /// <summary>
    /// A replica can be ahead of the primary's disk. Gaps are replayed, but two replays at once cannot gain on the writes.
    /// </summary>
    private static void FitSlowReplays(ClusterFitting cluster)
    {
        cluster.SetRatio(Fsync, 5, Latency);
        cluster.SetRatio(CatchupRate, 1.5, WriteRate);
        cluster.SetNear(RetentionBytes, 1024 * cluster.WriteBytesPerS);
    }

    /// <summary>Replays are as slow, and copies are long. Writes go on for ten seconds after commits have stopped.</summary>
    private static void FitLongCopies(ClusterFitting cluster)
    {
        cluster.SetNear(WriteRate, 100);
        cluster.SetRatio(CatchupRate, 1.5, WriteRate);
        cluster.SetNear(VolumeBytes, 512 * cluster[RebuildRate]);
        cluster.AllowInFlight(seconds: 10);
    }

    /// <summary>Almost every gap needs a copy, and everything is over sooner than a lease.</summary>
    private static void FitQuickRecoveries(ClusterFitting cluster)
    {
        cluster.SetRatio(Fsync, 5, Latency);
        cluster.SetRatio(CatchupRate, 50, WriteRate);
        cluster.SetNear(RetentionBytes, cluster[CheckpointWindow]);
        cluster.SetNear(VolumeBytes, cluster[RebuildRate] / 2);
        cluster.SetRatio(ControlCycle, 0.1, LeaseTimeout);
    }

    /// <summary>The disk is faster than the link, and the WAL that is written during a copy does not fit the device.</summary>
    private static void FitFullDevice(ClusterFitting cluster)
    {
        cluster.SetRatio(Fsync, 0.1, Latency);
        cluster.Overflow(times: 2);
    }

    /// <summary>The purposes take the config's numbers of replicas in turn.</summary>
    private Example FitToPurpose(int purpose)
    {
        var fitting = new ClusterFitting(_specs, _variants);
        var (fewest, most) = _specs.Support(VolumeParameters.Replicas);
        fitting.SetNear(VolumeParameters.Replicas, fewest + (purpose % (most - fewest + 1)));
        _purposes[purpose](fitting);
        return fitting.ToScenario();
    }

    private bool IsBeyondReach(ParameterDefinition counter) =>
        AllSpecs.Any(specs => specs.Support(counter).Min is > Setbacks.MostRepeats and < double.PositiveInfinity);
}
