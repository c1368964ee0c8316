namespace WalSweep.Sweep.Space;

/// <summary>
/// Faults after which some versions lose acknowledged writes. A short search can miss them, so a report runs each under every version.
/// </summary>
/// <param name="Name">The same scenario's file in configs/weak-spots.</param>
/// <param name="Faults">Its timeline, in which a disk dies.</param>
/// <param name="Cluster">Sets its parameters.</param>
internal sealed record LossTimeline(string Name, Fault[] Faults, Func<ScenarioParameters, ScenarioParameters> Cluster)
{
    public static IReadOnlyList<LossTimeline> All { get; } =
    [
        new(
            "copy_over_last_replica",
            [
                new(1, FaultKind.LinkDown, Node: 1), new(61, FaultKind.LinkUp, Node: 1),
                new(65, FaultKind.DiskLoss), new(125, FaultKind.RestartSameAddress),
            ],
            p => p with
            {
                Durability = Durability.SyncAll, Replicas = 1, VolumeBytes = Units.GiB, RetentionBytes = Units.GiB,
                InflightEntries = 40_000,
            }),
        new(
            "slow_replica_overwritten",
            [
                new(1, FaultKind.LinkDown, Node: 2), new(91, FaultKind.SlowStart, Node: 1, Value: 3),
                new(480, FaultKind.DiskLoss), new(600, FaultKind.SlowEnd, Node: 1),
                new(660, FaultKind.RestartSameAddress), new(660, FaultKind.LinkUp, Node: 2),
            ],
            p => p with
            {
                WriteRatePerS = 100, CatchupRatePerS = 150, VolumeBytes = 25 * Units.GiB, RebuildRateBytesPerS = 50 * Units.MiB,
                ReservationTtlS = 300,
            }),
    ];

    /// <summary>A version's losses, with its own <c>rebuild_target</c> and <c>rebuild_tail</c>, or as a lock recorded them.</summary>
    public static List<KnownLoss> LossesOf(ProtocolVersion version, SpaceSpecs sweep)
    {
        if (version.Record is { } record)
        {
            return KnownLoss.Parse(record.Losses);
        }

        var target = (RebuildTarget)sweep.For(version).Support(RecoveryParameters.RebuildTarget).Min;
        var tail = sweep.RebuildTailOf(version);
        return [.. All.Select(timeline => timeline.LossUnder(version.Base, target, tail)).OfType<KnownLoss>()];
    }

    /// <summary>The same for a lock. Null if there are none, or if the protocol throws. The report then says so.</summary>
    public static string? SpellLossesOf(ProtocolVersion version, SpaceSpecs sweep)
    {
        try
        {
            return KnownLoss.Spell(LossesOf(version, sweep));
        }
        catch (Exception) when (!version.IsBuiltIn)
        {
            return null;
        }
    }

    public ScenarioParameters ParametersWith(RebuildTarget target, RebuildTail tail) => ScenarioParameters.For(
        Faults, p => Cluster(p) with { FsyncS = VolumeParameters.StoredFsyncS, RebuildTarget = target, RebuildTail = tail });

    /// <summary>Null if the version keeps every acknowledged write.</summary>
    private KnownLoss? LossUnder(ProtocolVersion version, RebuildTarget target, RebuildTail tail)
    {
        var parameters = ParametersWith(target, tail);
        var outcome = Simulation.Run(version, new Scenario(in parameters, Faults));

        // With a single replica, no other node can have an older copy.
        var losesVolume = parameters.Replicas == 1 && outcome.Ended == Ending.Unavailable;
        return outcome.LostEntries > 0 ? new(this, losesVolume) : null;
    }
}

/// <summary>A timeline in which a version loses writes. It <paramref name="LosesVolume"/> if no node has the data any more.</summary>
internal sealed record KnownLoss(LossTimeline Timeline, bool LosesVolume)
{
    /// <summary>For a lock, such as "copy_over_last_replica=volume". Null if there are none.</summary>
    public static string? Spell(List<KnownLoss> losses) => losses.Count == 0 ? null : string.Join(' ', losses);

    /// <summary>Skips a timeline that this release does not have.</summary>
    public static List<KnownLoss> Parse(string? spelled)
    {
        var possible = LossTimeline.All.SelectMany(timeline => new KnownLoss[] { new(timeline, true), new(timeline, false) });
        return [.. possible.Where(loss => spelled?.Split(' ').Contains(loss.ToString()) == true)];
    }

    public override string ToString() => $"{Timeline.Name}={(LosesVolume ? "volume" : "writes")}";
}
