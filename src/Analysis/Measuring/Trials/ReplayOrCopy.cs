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
    public int WithoutWal { get; private init; }

    /// <summary>V2's needless rebuilds that become catch-ups with the largest retention, and no other change.</summary>
    public int SavedByRetention { get; private init; }

    /// <summary>Null if the config ties other settings to V2's limits in a way that forbids lifting them.</summary>
    public static ReplayOrCopy? Of(SweepConfig config, Design v2, List<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
    {
        if (!v2.With(_noLimits).Suits(config.Specs))
        {
            return null;
        }

        var counts = saved.GetOrSimulate(
            "forced replays and copies", config, $"{config.Count} {string.Join(' ', versions)}",
            () => Count(config, v2, versions, saved.Shared, stop));
        var choices = versions.Zip(counts.ByVersion, (version, its) => new Choices(version, its.Replays, its.Rebuilds, its.Needless));
        return new(counts.Scenarios, counts.Faster, [.. choices])
        {
            WithoutWal = counts.WithoutWal,
            SavedByRetention = counts.SavedByRetention,
        };
    }

    private static SavedCounts Count(
        SweepConfig config, Design v2, List<ProtocolVersion> versions, SharedTrials shared, CancellationToken stop)
    {
        static int[] Empty() => new int[Ratios.Length];
        var counts = new SavedCounts(Empty(), Empty(), versions.ConvertAll(_ => new Recoveries(Empty(), Empty(), Empty())));
        var replays = new VersionTrials(config, v2.With(_noLimits).AsVariant(), stop);
        var copies = new VersionTrials(config, v2.With(_noLimits, Change.Of(Rule.Recoverability, Behaviour.V1)).AsVariant(), stop);
        var withRetention = v2.With(_mostRetention);
        var retaining = withRetention.Suits(config.Specs) ? new VersionTrials(config, withRetention.AsVariant(), stop) : null;
        var main = versions.FindIndex(version => Design.Of(version) == v2);
        var trials = versions.ConvertAll(version => shared.ForSingleScenarios(config, version, stop));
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
                ref readonly var outcome = ref trials[version].Finish(scenario).Outcome;
                counts.ByVersion[version].Add(range, in outcome, isFaster);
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
    internal sealed record Choices(ProtocolVersion Version, int[] Replays, int[] Rebuilds, int[] Needless);

    /// <summary>The same counts without the versions.</summary>
    internal sealed record SavedCounts(int[] Scenarios, int[] Faster, List<Recoveries> ByVersion)
    {
        public int WithoutWal { get; set; }

        public int SavedByRetention { get; set; }
    }

    internal sealed record Recoveries(int[] Replays, int[] Rebuilds, int[] Needless)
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
