namespace WalSweep.Tests.Analysis.Reports;

/// <summary>The <see cref="Identifiers"/> that a command no longer writes, because its result was corrected.</summary>
internal static class CorrectedResults
{
    private const string _chart = "v2-chart-points.csv chart", _verdict = "verdict.json/verdict";
    private const string _advice = "v2-limits.csv advice", _confirmed = "v2-limits.csv confirmed_measure";
    private const string _leftOut = "answer/left_out[]", _targetFault = "answer/target_flaw/sequence/timeline[]/fault";

    private static readonly string[] _failovers = ["failover", "ablations-failover"];

    private static readonly Correction[] _all =
    [
        // These limits were worth raising only with a faster replay and a larger device. A verdict is now for the config's own hardware.
        new(LastRelease: 12, _failovers, [$"{_advice}/raise", "limits.csv advice/raise", $"{_confirmed}/not_recovered_share"]),
        new(LastRelease: 12, _failovers, [$"{_chart}/max_rounds/recovery_s_p99"]),

        // The advice now saves stranded replicas, so the mean times before and after it would cover different replicas.
        new(LastRelease: 9, _failovers, [$"{_confirmed}/recovery_s_mean"]),

        // Limits hide each other, so advice that changed one at a time stopped too early.
        new(LastRelease: 8, [.. _failovers, "disks"], [$"{_advice}/trade_off", $"{_confirmed}/caught_up"]),
        new(LastRelease: 8, ["knobs"], [$"{_advice}/lower", _confirmed]),

        // These limits decide no scenario of the sweep.
        new(LastRelease: 8, [RecordedCommands.Calm], [$"{_chart}/retention_bytes", $"{_advice}/lower", _confirmed]),
        new(LastRelease: 8, _failovers, [$"{_chart}/reservation_ttl"]),

        // This chart is about writes that outrun the replay, and these sweeps have no such write rate.
        new(LastRelease: 8, _failovers, [$"{_chart}/full_device"]),

        // The chart argued for keeping the progress check, which the advice now removes.
        new(LastRelease: 8, ["extremes"], [$"{_chart}/no_progress_rounds"]),

        // Lifting the retention also changed the rule for a full device. The advice that replaced this study weighs no geometric mean.
        new(LastRelease: 7, [.. _failovers, "ablations", "quickstart", "retention", "seaweedfs"], [$"{_confirmed}/recovery_s_geomean"]),
        new(LastRelease: 7, ["retention", "seaweedfs"], [$"{_advice}/raise"]),

        // The chosen range now follows that advice.
        new(LastRelease: 7, ["knobs"], [$"{_verdict}/choice", $"{_verdict}/equal[]"]),

        // V2 loses writes if the primary's disk dies during a rebuild, which the search had missed. So V2.3 is safer.
        new(LastRelease: 6, ["check"], ["answer/results[]/promises/lost/result/holds"]),
        new(LastRelease: 6, [RecordedCommands.Calm], [$"{_verdict}/kind/tie", $"{_verdict}/equal[]/v2"]),

        // The search now finds that both V1.5 and V2 lose writes, and the answer shows that flaw instead of a milder one.
        new(LastRelease: 6, ["rules"], ["answer/start_flaw/promise/came_back", "answer/target_flaw/promise/no_primary"]),
        new(LastRelease: 6, ["rules"], [$"{_targetFault}/link_down", $"{_targetFault}/link_up"]),

        // The plan left out fencing, which is part of the smallest safe change.
        new(LastRelease: 6, ["rules"], [$"{_leftOut}/change/fencing", $"{_leftOut}/pays_in_scenario/zombie_primary"]),
        new(LastRelease: 6, ["rules"], [$"{_leftOut}/effect/prices[]/measure/test_without_writes_s_mean"]),

        // The best retention is now the one that a report advises: here a size, and no longer a share of the WAL device.
        new(LastRelease: 6, ["rules"], ["answer/v2_limits[]/best/of/wal_capacity_bytes"]),

        // Gains are measured against the runner-up, which is no longer V1.5 hardened.
        new(LastRelease: 6, ["overnight", "quickstart"], [$"{_verdict}/gains[]/rival/v1_5_hardened"]),
        new(LastRelease: 6, ["quickstart"], [$"{_verdict}/gains[]/measure/clearly_later"]),

        // The time without a primary was a false price, because a primary that is promoted early may be unable to commit.
        new(LastRelease: 5, ["disks"], [$"{_verdict}/v2_against_v1_5/prices[]/measure/unavailable_s_mean"]),
        new(LastRelease: 5, ["failover"], [$"{_verdict}/prices[]", $"{_verdict}/v2_against_v1_5/prices[]"]),

        // The verdict ignored the WAL that the winner keeps.
        new(LastRelease: 5, ["seaweedfs"], [$"{_verdict}/kind/winner"]),
    ];

    /// <summary>Exceptions apply only to numbered releases.</summary>
    public static List<ScriptOutput> StillPromised(IEnumerable<ScriptOutput> written, int? release, string command)
    {
        var corrections = _all.Where(correction => release <= correction.LastRelease && correction.Commands.Contains(command));
        var gone = corrections.SelectMany(correction => correction.Gone).ToList();
        bool IsGone(ScriptOutput output) => gone.Exists(name => $"{output.FullName}/".StartsWith($"{name}/", StringComparison.Ordinal));
        return [.. written.Where(output => !IsGone(output))];
    }

    /// <param name="LastRelease">The last release that had the old result.</param>
    /// <param name="Commands">Their names in <see cref="RecordedCommands"/>.</param>
    /// <param name="Gone">The full names of identifiers, or of places with everything in them.</param>
    private sealed record Correction(int LastRelease, string[] Commands, string[] Gone);
}
