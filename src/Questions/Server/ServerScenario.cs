namespace WalSweep.Questions.Server;

/// <summary>One outage of a server, and the parameters of its volumes. The server is replica 1 of each.</summary>
/// <param name="Down">The fault that begins the outage.</param>
/// <param name="Back">The fault that ends it.</param>
/// <param name="Volumes">The volumes, in the order of their arrival.</param>
internal sealed record ServerScenario(Fault Down, Fault Back, ScenarioParameters[] Volumes)
{
    /// <summary>An "auto" horizon allows this many sequential copies of all volumes.</summary>
    private const double _horizonCopies = 10;

    /// <summary>Whether the horizon is "auto", and so grows with the work of the whole server.</summary>
    public bool ExtendsHorizon { get; init; } = true;

    /// <summary>Whether reservation_ttl is "auto", and so grows if the link slows a copy down.</summary>
    public bool ExtendsReservations { get; init; }

    /// <summary>Returns a thread-safe function that draws a config's scenarios by number, with a variant's settings if given.</summary>
    public static Func<long, ServerScenario> SourceOf(SweepConfig config, Variant? variant = null)
    {
        SpaceSpecs Own(SpaceSpecs specs) => variant is null ? specs : specs.For(variant);
        var bySpecs = config.Server!.Volumes.Distinct().ToDictionary(specs => specs, specs => IndependentDraws(Own(specs), config));
        ScenarioSource[] sources = [.. config.Server.Volumes.Select(specs => bySpecs[specs])];
        var nodeLosses = config.Specs.Support(WeatherParameters.DiskLossProbability).Max > 0 ? NodeLossesOf(config) : null;
        var isHorizonAuto = Own(config.Specs)[RecoveryParameters.Horizon] is AutoSpec;
        var isReservationAuto = Own(config.Specs)[RecoveryParameters.ReservationTtl] is AutoSpec;
        return scenario => Draw(sources, scenario, isHorizonAuto).WithLostDisk(nodeLosses, scenario) with
        {
            ExtendsReservations = isReservationAuto,
        };
    }

    /// <summary>Caps each volume's rates at the link's bandwidth, and gives all volumes one horizon.</summary>
    public ServerScenario On(double bandwidthBytesPerS)
    {
        var volumes = Array.ConvertAll(Volumes, own => own with
        {
            CatchupRatePerS = Math.Min(own.CatchupRatePerS, bandwidthBytesPerS / own.EntryBytes),
            RebuildRateBytesPerS = Math.Min(own.RebuildRateBytesPerS, bandwidthBytesPerS),
        });
        if (ExtendsReservations)
        {
            foreach (ref var own in volumes.AsSpan())
            {
                own.ReservationTtlS = AutoRule.ReservationS(own.VolumeBytes, own.RebuildRateBytesPerS);
            }
        }

        var copiesS = ExtendsHorizon ? Back.TimeS + (_horizonCopies * volumes.Sum(own => own.VolumeBytes / own.RebuildRateBytesPerS)) : 0;
        var horizonS = Math.Max(copiesS, volumes.Max(own => own.HorizonS));
        return this with { Volumes = Array.ConvertAll(volumes, own => own with { HorizonS = horizonS }) };
    }

    /// <summary>A volume's outcome if it starts at a given time and has the link to itself.</summary>
    public ref readonly Outcome Alone(ProtocolVersion version, int volume, double turnS, ref TrialState state)
    {
        ReadOnlySpan<Fault> timeline = [Down, Back with { TimeS = turnS }];
        version.Run(new Scenario(in Volumes[volume], timeline), Scope.Full, ref state);
        return ref state.Outcome;
    }

    /// <summary>In a sweep, only a node loss can destroy a disk. This source adds one, which hits node 0.</summary>
    private static ScenarioSource NodeLossesOf(SweepConfig config)
    {
        var specs = ParameterSpace.All.ToDictionary(definition => definition, definition => config.Server!.Volumes[0][definition]);
        specs[WeatherParameters.PrimaryLosses] = new ConstantSpec(1);
        return IndependentDraws(new(specs), config);
    }

    /// <summary>A server's volumes are consecutive scenarios. Spread evenly, they would make all servers alike.</summary>
    private static ScenarioSource IndependentDraws(SpaceSpecs specs, SweepConfig config) =>
        new(specs, config.Durability, config.Seed, Sampler.Random);

    /// <summary>
    /// Each volume is a sweep scenario, numbered so that adding volumes leaves the others unchanged. The first volume sets the outage
    /// and the control plane's phase for all.
    /// </summary>
    private static ServerScenario Draw(ScenarioSource[] sources, long scenario, bool isHorizonAuto)
    {
        var buffers = sources.Distinct().ToDictionary(source => source, source => new ScenarioBuffer(source));
        ScenarioBuffer DrawVolume(int volume) => buffers[sources[volume]].Draw((scenario * ServerSpec.MostVolumes) + volume);
        ScenarioParameters[] volumes = [.. sources.Select((_, volume) => DrawVolume(volume).Parameters)];
        var timeline = DrawVolume(0).Faults;
        var phase = volumes[0].ControlPhaseS / volumes[0].ControlCycleS;
        foreach (ref var own in volumes.AsSpan(1))
        {
            own.ControlPhaseS = phase * own.ControlCycleS;
            if (isHorizonAuto)
            {
                AutoRule.Horizon.Compute(ref own, new(1, timeline[1].TimeS - timeline[0].TimeS, timeline[1].TimeS));
            }
        }

        return new(timeline[0], timeline[1], volumes) { ExtendsHorizon = isHorizonAuto };
    }

    /// <summary>If the scenario's node loss destroys the disk, the outage does that too, and ends with the same restart.</summary>
    private ServerScenario WithLostDisk(ScenarioSource? nodeLosses, long scenario)
    {
        if (nodeLosses is null)
        {
            return this;
        }

        var faults = new ScenarioBuffer(nodeLosses).Draw(scenario * ServerSpec.MostVolumes).Faults;
        return faults.Where(fault => fault.Node == 0).ToList() is [{ Kind: FaultKind.DiskLoss } loss, var restart]
            ? this with { Down = Down with { Kind = loss.Kind }, Back = Back with { Kind = restart.Kind } }
            : this;
    }
}
