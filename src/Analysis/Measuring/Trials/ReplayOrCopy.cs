using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Runs each scenario with a forced replay and with a forced copy, and counts how often each version takes the faster way.
/// </summary>
/// <param name="Scenarios">By range of missed WAL ÷ volume: those in which a replica missed WAL, and at least one way recovers.</param>
/// <param name="Faster">By range: those in which the replay was faster.</param>
/// <param name="Versions">What each version did in them.</param>
internal sealed record ReplayOrCopy(int[] Scenarios, int[] Faster, List<ReplayOrCopy.Choices> Versions)
{
    /// <summary>The middles of the ranges. Each reaches halfway to the next, on a logarithmic scale.</summary>
    public static readonly double[] Ratios = [1e-4, 3e-4, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100];

    private static readonly Change _mostRetention =
        Change.Tuning("", (VolumeParameters.RetentionBytes, new ConstantSpec(VolumeParameters.RetentionBytes.Max)));

    /// <summary>Both ways run without limits. A replay still ends, and loses, on a full device or without progress.</summary>
    private static readonly Change _noLimits = Change.Tuning("",
    [
        (VolumeParameters.RetentionBytes, new ConstantSpec(VolumeParameters.RetentionBytes.Max)),
        .. new[] { MaxRounds, ReservationTtl, ReservationBytes, MaxSessions, MaxCatchupEntries, MaxCatchupTime, RebuildReservationTtl }
            .Select(limit => (limit, (ParameterSpec)new ConstantSpec(double.PositiveInfinity))),
    ]);

    /// <summary>V2's rebuilds for which the missed WAL was gone.</summary>
    public int WithoutWal { get; private set; }

    /// <summary>V2's needless rebuilds that become catch-ups with the largest retention, and no other change.</summary>
    public int SavedByRetention { get; private set; }

    /// <summary>Null if the config ties other settings to V2's limits in a way that forbids lifting them.</summary>
    public static ReplayOrCopy? Of(SweepConfig config, Design v2, List<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
    {
        void Simulate(BinaryWriter writer)
        {
            var counts = Count(config, v2, versions, stop);
            writer.WriteEach<int[]>(
                [counts.Scenarios, counts.Faster, .. counts.Versions.SelectMany(one => new[] { one.Replays, one.Rebuilds, one.Needless })],
                some => writer.WriteAll<int>(some));
            writer.Write(counts.WithoutWal);
            writer.Write(counts.SavedByRetention);
        }

        ReplayOrCopy Read(BinaryReader reader)
        {
            var all = reader.ReadEach(_ => reader.ReadAll<int>());
            return new(all[0], all[1], [.. versions.Zip(all.Skip(2).Chunk(3), (one, its) => new Choices(one, its[0], its[1], its[2]))])
            {
                WithoutWal = reader.ReadInt32(),
                SavedByRetention = reader.ReadInt32(),
            };
        }

        return v2.With(_noLimits).Suits(config.Specs)
            ? saved.Of("forced replays and copies", config, $"{config.Count} {string.Join(' ', versions)}", Simulate, Read)
            : null;
    }

    private static ReplayOrCopy Count(SweepConfig config, Design v2, List<ProtocolVersion> versions, CancellationToken stop)
    {
        static int[] Empty() => new int[Ratios.Length];
        var counts = new ReplayOrCopy(Empty(), Empty(), versions.ConvertAll(one => new Choices(one, Empty(), Empty(), Empty())));
        var replays = new VersionTrials(config, v2.With(_noLimits).AsVariant(), stop);
        var copies = new VersionTrials(config, v2.With(_noLimits, Change.Of(Rule.Recoverability, Behaviour.V1)).AsVariant(), stop);
        var withRetention = v2.With(_mostRetention);
        var retaining = withRetention.Suits(config.Specs) ? new VersionTrials(config, withRetention.AsVariant(), stop) : null;
        var main = versions.FindIndex(version => Design.Of(version) == v2);
        var trials = versions.ConvertAll(version => new VersionTrials(config, version, stop));
        for (var scenario = 0; scenario < config.Count; scenario++)
        {
            var (replay, copyS) = (replays.Run(scenario).Result, copies.Run(scenario).Result.RecoveryS);
            var isFaster = replay is { Path: RecoveryPath.Catchup, RecoveryS: >= 0 } && !(copyS <= replay.RecoveryS);
            if (!(replay.BacklogEntries > 0) || (!isFaster && double.IsNaN(copyS)))
            {
                continue;
            }

            var range = RangeOf(replay.BacklogEntries * replays.Parameters.EntryBytes / replays.Parameters.VolumeBytes);
            counts.Scenarios[range]++;
            counts.Faster[range] += isFaster ? 1 : 0;
            for (var version = 0; version < versions.Count; version++)
            {
                ref readonly var outcome = ref trials[version].Run(scenario).Result;
                counts.Versions[version].Add(range, in outcome, isFaster);
                if (version == main && IsRebuild(in outcome))
                {
                    var retained = isFaster ? retaining?.Run(scenario).Result : null;
                    counts.WithoutWal += outcome.Reason == Cause.NotRetained ? 1 : 0;
                    counts.SavedByRetention += retained is { Path: RecoveryPath.Catchup, RecoveryS: >= 0 } ? 1 : 0;
                }
            }
        }

        return counts;
    }

    private static bool IsRebuild(in Outcome outcome) =>
        outcome is { Path: RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild, RecoveryS: >= 0 };

    /// <summary>The first and the last range take everything beyond them.</summary>
    private static int RangeOf(double ratio)
    {
        var range = 0;
        while (range + 1 < Ratios.Length && ratio * ratio >= Ratios[range] * Ratios[range + 1])
        {
            range++;
        }

        return range;
    }

    /// <summary>A version's first recoveries by range. A rebuild was needless if the forced replay beat the forced copy.</summary>
    internal sealed record Choices(ProtocolVersion Version, int[] Replays, int[] Rebuilds, int[] Needless)
    {
        public void Add(int range, in Outcome outcome, bool isReplayFaster)
        {
            var isRebuild = IsRebuild(in outcome);
            Replays[range] += outcome.Path is RecoveryPath.Catchup or RecoveryPath.NoGap ? 1 : 0;
            Rebuilds[range] += isRebuild ? 1 : 0;
            Needless[range] += isRebuild && isReplayFaster ? 1 : 0;
        }
    }
}
