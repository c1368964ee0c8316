namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// Measures what <see cref="NaiveAgreementTests"/> covers. For each kind of event, enough of the scenarios that have it must fit the
/// grid, because only those are compared.
/// </summary>
[Collection(nameof(GridComparison))]
[Nightly]
public sealed class GridCoverageTests
{
    private const double _leastShare = 0.3;
    private const int _leastCount = 8;

    /// <summary>What must occur in the compared scenarios: outcomes for each version, faults and settings.</summary>
    private static readonly string[] _required =
    [
        .. Words("ended", "v1", "Completed", "Stalled", "Degraded", "EventBudget"),
        .. Words("ended", "v1_5", "Completed", "Stalled", "EventBudget"),
        .. Words("ended", "v2", "Completed", "Stalled", "Failed", "EventBudget"),
        .. Words("path", "v1", "NoGap", "Rebuild", "None"),
        .. Words("path", "v1_5", "NoGap", "Catchup", "Rebuild", "CatchupThenRebuild", "None"),
        .. Words("path", "v2", "NoGap", "Catchup", "Rebuild", "CatchupThenRebuild", "None"),
        .. Words("reason", "v1", "Recovered", "DegradedExcluded", "WaitingControlPlane", "WalFull", "Horizon"),
        .. Words(
            "reason", "v1_5", "Recovered", "NotRetained", "HistoryLostMidway", "StaleAddress", "WaitingControlPlane", "WalFull", "Horizon"),
        .. Words("reason", "v2", "Recovered", "NotRetained", "NotConverging", "ReservationRefused", "ReservationExpired", "BudgetRounds",
            "BudgetEntries", "BudgetTime", "BudgetSessions", "RebuildAttempts", "Horizon"),
        .. new[] { "v1", "v1_5", "v2" }.SelectMany(version =>
            Words("measure", version, "blocked", "exposed", "pinned", "needless", "best", "several recoveries")),
        .. Words("measure", "v2", "aborts", "hold"),
        .. Words("cause", "v1_5", "HistoryLostMidway", "StaleAddress", "NotRetained", "SessionCut"),
        .. Words("cause", "v2", "ReservationRevoked", "ReservationExpired", "ReservationRefused", "BudgetRounds", "BudgetEntries",
            "BudgetTime", "BudgetSessions"),
        .. Words("cause", "v2", "NotConverging", "NoProgress", "NotRetained", "RebuildAttempts", "Registered", "SessionCut",
            "BarrierAcknowledged"),
        .. Words("cause", "v1", "DegradedExcluded", "NothingMissed", "SessionCut"),
        .. Words("cause", "v2_no_reservation", "HistoryLostMidway", "BudgetRounds", "NotConverging"),
        .. Words("cause", "v2_no_convergence_budget", "ReservationRevoked", "ReservationExpired", "ReservationRefused"),
        .. Words("cause", "v2_no_explicit_reassignment", "StaleAddress", "ReservationRevoked", "BarrierAcknowledged"),
        .. Words("cause", "v1", "HistoryLostMidway", "WalFull"),
        .. Words("cause", "v1_5", "WalFull"),
        .. Words("cause", "v2_shared_control", "StaleAddress", "ReservationRevoked", "BarrierAcknowledged"),
        .. Words("cause", "v2_in_turn", "RebuildOrdered", "NotConverging"),
        .. Words("cause", "v2_1", "CopyingFaster", "ReservationExpired", "RebuildOrdered"),
        .. Words("reason", "v2_1", "CopyingFaster"),
        .. new[] { "v1", "v1_5", "v2", "v2_1" }.Select(version => $"event {version} too slow"),
        .. new[] { "v2_in_turn", "v2_1" }.Select(version => $"event {version} waits for its turn"),
        .. new[] { "v1", "v1_5", "v2", "v2_1" }.SelectMany(version =>
            Words("event", version, "streamed copy", "streamed copy in a later term", "only changed blocks")),
        .. Words("event", "v1", "streamed copies together", "streamed copy to a slow replica", "payloads lost beside a streamed copy"),
        .. Words("event", "v1_5", "streamed copies together", "payloads lost beside a streamed copy"),
        .. new[] { "v1_5", "v2", "v2_1" }.Select(version => $"event {version} no probe"),
        .. new[] { "v1_5", "v2_no_explicit_reassignment", "v2_shared_control" }.Select(version => $"event {version} restart unnoticed"),
        .. new[] { "v1_5", "v2_no_reservation" }
            .SelectMany(version => Words("event", version, "kept until synced", "kept until synced in a later term",
                "writes slowed until synced", "full until synced")),
        .. new[] { "v1", "v1_5", "v2", "v2_1" }.SelectMany(version =>
            Words("event", version, "writes slowed", "writes slowed in a later term")),
        .. new[] { "v1", "v1_5" }.Select(version => $"event {version} full although slowed"),
        .. Words("ended", "v1", "Unavailable", "Failed"),
        .. Words("ended", "v1_5", "Unavailable", "Failed"),
        .. Words("ended", "v2", "Unavailable"),
        .. Words("reason", "v1", "RebuildAttempts"),
        .. Words("reason", "v1_5", "Divergent"),
        .. Words("reason", "v2", "NoEligibleCandidate", "PayloadLost"),
        .. Words("cause", "v1", "PrimaryChanged", "Promoted", "BaseFoundNewer", "StartedSo", "NoEligibleCandidate"),
        .. Words("cause", "v1_5", "PrimaryChanged", "Promoted", "BaseFoundNewer", "StartedSo", "NoEligibleCandidate", "Divergent"),
        .. Words("cause", "v2", "PrimaryChanged", "Promoted", "BaseRefused", "StartedSo", "NoEligibleCandidate", "PayloadLost"),
        .. Words("cause", "v2_no_lineage_promotion", "Promoted"),
        .. Words("cause", "v2_no_reservation", "BaseRefused"),
        .. new[] { "v1", "v1_5", "v2" }.SelectMany(version =>
            Words("measure", version, "promoted", "promoted twice", "unavailable", "lost under best effort")),
        .. Words("measure", "v1", "lost under quorum", "leaked under quorum"),
        .. Words("measure", "v1_5", "leaked"),
        .. Words("event", "v1", "resumed", "stale primary", "stale primary blocked", "follower let go"),
        .. Words("event", "v1_5", "resumed", "stale primary", "stale primary blocked", "hollow"),
        .. Words("event", "v2", "resumed", "fenced", "served again", "truncated"),
        .. Words("event", "v2_2", "replay paced with a share of 0", "replay paced with a share of 0.25", "replay paced with a share of 0.5",
            "copy paced with a share of 0", "copy paced with a share of 0.25", "copy paced with a share of 0.5",
            "replay paced in a later term", "copy paced in a later term", "replay paced after a copy", "least is above the limit of a copy",
            "two limits at once", "paced while another waits for its turn", "paced and slowed"),
        .. Words("event", "v2_2", "usual writes paced", "burst paced near the end", "burst waited out", "least outruns the replay",
            "no pacing for a slow replica", "replay goes on as the control plane is down", "replay goes on as the base is newer",
            "replay goes on as another replica is copied", "replay goes on as the copy would be refused",
            "replay given up once a copy can start"),
        .. Words("event", "v2_2", "reserved when a stream ends", "reserved when a catch-up is cut off", "reserved when it starts lagging",
            "no reservation within what is always kept", "too far behind to reserve", "break-even counts on pacing",
            "tail moves back to a reservation", "crash after a reservation", "catch-up from a reservation",
            "reservation dropped at break-even", "reservation dropped at break-even of a streamed copy",
            "reservation dropped at wal_slow_bytes", "reservation dropped at the device", "promotion ends a reservation",
            "reservation outlasts a restart in place"),
        .. Words("event", "v2_2", "tries again after the last attempt", "probed without the control plane", "no probe at a new address",
            "streamed copy", "only changed blocks", "too slow", "truncated"),
        .. Words("cause", "v2_2", "CopyingFaster", "ReservationRefused", "ReservationRevoked", "ReservationExpired", "PayloadLost"),
        .. Words("setting", "v2_2", "share 0", "share 0.25", "share 0.5", "share 1"),
        .. Words("event", "v2_3", "replay paced with a share of 0", "replay paced with a share of 0.25", "replay paced with a share of 0.5",
            "copy paced with a share of 0", "copy paced with a share of 0.25", "copy paced with a share of 0.5",
            "replay paced in a later term", "copy paced in a later term", "replay paced after a copy", "least is above the limit of a copy",
            "two limits at once", "paced while another waits for its turn", "paced and slowed", "budget used up", "copy without room"),
        .. Words("event", "v2_3", "usual writes paced", "burst paced after a copy", "burst paced near the end",
            "burst paced before writes are slowed", "burst waited out", "least outruns the replay", "no pacing for a slow replica"),
        .. Words("event", "v2_3", "a needed replay goes on without gaining", "replay goes on as pacing makes it faster",
            "replay goes on as it follows a copy", "replay goes on as the primary is not committing",
            "replay goes on as no replica is in sync", "replay goes on as no copy can start", "replay goes on as the copy would be refused",
            "replay given up once a copy can start", "replay given up once it is not needed"),
        .. Words("event", "v2_3", "copy granted as writes wait for it", "copy refused as the replica is slow",
            "copy granted as the tail is streamed", "copy refused as least does not fit", "copy refused as another replica replays",
            "copy granted as its replay will gain", "copy granted as its replay will be paced", "copy refused as its replay would not gain",
            "an event ends a refusal", "a smaller gap takes the turn"),
        .. Words("event", "v2_3", "reserved when a stream ends", "reserved when a catch-up is cut off", "reserved when it starts lagging",
            "catch-up from a reservation", "reservation dropped at wal_slow_bytes", "reservation dropped at the device",
            "tries again after the last attempt", "probed without the control plane", "only changed blocks"),
        .. Words("cause", "v2_3", "NotConverging", "CopyingFaster", "ReservationRefused", "ReservationRevoked", "BaseRefused"),
        .. new[] { "v2", "v2_1", "v2_2", "v2_3" }.SelectMany(version => (string[])
        [
            .. Words("setting", version, "estimate 0.5", "estimate 2"),
            .. Words("event", version, "replay rate learned by watching", "copy rate learned by watching", "replay rate learned by failing",
                "copy rate learned by failing", "replay too short to learn from", "copy too short to learn from",
                "rate learned after a refusal"),
        ]),
        .. new[] { "v2_1", "v2_2", "v2_3" }.Select(version => $"event {version} rate learned during a replay"),
        .. Words("weather", "all", "primary crash", "primary isolated", "primary link", "replica isolated", "payload loss", "newer base",
            "starts lagging", "starts needing rebuild"),
        .. Words("setting", "all", "stale share 0", "stale share 0.25", "stale share 0.5", "stale share 1"),
        .. Words("weather", "all", "catch-up rate", "slow node", "all out"),
        .. Words("setting", "all", "rolling tail", "streamed tail", "changed blocks", "restart notice", "probes from a rate",
            "sync interval", "slowed writes", "retention below the checkpoint window", "small device"),
        .. Words("weather", "all", "link", "crash, same address", "crash, new address", "spike", "write rate", "control plane", "flapping",
            "correlated", "idle"),
        .. Words("setting", "all", "1 replicas", "2 replicas", "3 replicas", "4 replicas", "BestEffort", "SyncQuorum", "SyncAll"),
    ];

    [Fact]
    public void The_simulator_comparison_covers_every_outcome_fault_and_setting()
    {
        var seen = new Dictionary<string, (int Drawn, int Compared)>(StringComparer.Ordinal);
        foreach (var (word, counts) in ProtocolVersion.All.SelectMany(version => GridComparison.Of(version).Words))
        {
            var (drawn, compared) = seen.GetValueOrDefault(word);
            seen[word] = (drawn + counts.Drawn, compared + counts.Compared);
        }

        var poor = _required
            .Select(word => (Word: word, Count: seen.GetValueOrDefault(word)))
            .Where(entry => entry.Count.Compared < Math.Max(_leastCount, _leastShare * entry.Count.Drawn))
            .Select(entry =>
                string.Create(CultureInfo.InvariantCulture, $"{entry.Word}: {entry.Count.Compared} of {entry.Count.Drawn} compared"));
        Assert.True(!poor.Any(), string.Join('\n', poor));
    }

    /// <summary>Labels for the outcome, faults and settings of a trial.</summary>
    internal static IEnumerable<string> WordsOf(GridScenario scenario, ProtocolVersion version, Outcome outcome, NaiveResult naive) =>
        [
            .. WordsOf(scenario, version, outcome),
            .. naive.Causes.Select(cause => $"cause {version} {cause}"),
            .. naive.Words.Select(word => $"event {version} {word}"),
        ];

    private static IEnumerable<string> WordsOf(GridScenario scenario, ProtocolVersion version, Outcome outcome)
    {
        yield return $"ended {version} {outcome.Ended}";
        yield return $"path {version} {outcome.Path}";
        yield return $"reason {version} {outcome.Reason}";
        foreach (var (measured, name) in new[]
        {
            (outcome.BlockedS > 0, "blocked"),
            (outcome.ExposedS > 0, "exposed"),
            (outcome.WalPinnedByteS > 0, "pinned"),
            (outcome.NeedlessRebuild, "needless"),
            (outcome.BestRecoveryS >= 0, "best"),
            (outcome.WorstRecoveryS > outcome.RecoveryS, "several recoveries"),
            (outcome.Aborts > 0, "aborts"),
            (outcome.HoldS > 0, "hold"),
            (outcome.Promotions > 0, "promoted"),
            (outcome.Promotions > 1, "promoted twice"),
            (outcome.UnavailableS > 0, "unavailable"),
            (outcome.LostEntries > 0 && scenario.Parameters.Durability == Durability.BestEffort, "lost under best effort"),
            (outcome.LostEntries > 0 && scenario.Parameters.Durability == Durability.SyncQuorum, "lost under quorum"),
            (outcome.LeakedEntries > 0 && scenario.Parameters.Durability == Durability.SyncQuorum, "leaked under quorum"),
            (outcome.LeakedEntries > 0, "leaked"),
        })
        {
            if (measured)
            {
                yield return $"measure {version} {name}";
            }
        }

        yield return string.Create(CultureInfo.InvariantCulture, $"setting all {scenario.Parameters.Replicas} replicas");
        yield return $"setting all {scenario.Parameters.Durability}";
        yield return string.Create(CultureInfo.InvariantCulture, $"setting all stale share {scenario.Parameters.StaleClientShare}");
        yield return string.Create(CultureInfo.InvariantCulture, $"setting {version} share {scenario.Parameters.MinWriteShare}");
        yield return string.Create(CultureInfo.InvariantCulture, $"setting {version} estimate {scenario.Parameters.RateEstimate}");
        foreach (var word in SettingsOf(scenario.Parameters))
        {
            yield return $"setting all {word}";
        }

        foreach (var word in WeatherOf(scenario))
        {
            yield return $"weather all {word}";
        }
    }

    private static IEnumerable<string> SettingsOf(ScenarioParameters p)
    {
        foreach (var (holds, word) in new[]
        {
            (p.RebuildTail == RebuildTail.Rolling, "rolling tail"),
            (p.RebuildTail == RebuildTail.Streamed, "streamed tail"),
            (p.ChangedFraction <= 1, "changed blocks"),
            (p.RestartNoticeS > 0, "restart notice"),
            (p.ProbeFromRatePerS > 0, "probes from a rate"),
            (p.SyncIntervalS > 0, "sync interval"),
            (p.WalSlowBytes < double.PositiveInfinity, "slowed writes"),
            (p.RetentionBytes < p.CheckpointWindowBytes, "retention below the checkpoint window"),
            (p.WalCapacityBytes <= 4 * p.CheckpointWindowBytes, "small device"),
        })
        {
            if (holds)
            {
                yield return word;
            }
        }
    }

    private static IEnumerable<string> WeatherOf(GridScenario scenario)
    {
        bool Any(FaultKind kind) => scenario.Timeline.Any(fault => fault.Kind == kind);
        var breaks = scenario.Timeline.Where(fault => fault.Kind is FaultKind.LinkDown or FaultKind.Crash).ToList();
        foreach (var (holds, word) in new[]
        {
            (scenario.Timeline.Any(fault => fault is { Kind: FaultKind.Crash, Node: 0 }), "primary crash"),
            (scenario.Timeline.Any(fault => fault is { Kind: FaultKind.IsolationStart, Node: 0 }), "primary isolated"),
            (scenario.Timeline.Any(fault => fault is { Kind: FaultKind.LinkDown, Node: 0 }), "primary link"),
            (scenario.Timeline.Any(fault => fault is { Kind: FaultKind.IsolationStart, Node: > 0 }), "replica isolated"),
            (Any(FaultKind.PayloadLoss), "payload loss"),
            (Any(FaultKind.BaseNewerStart), "newer base"),
            (Any(FaultKind.StartsLagging), "starts lagging"),
            (Any(FaultKind.StartsNeedingRebuild), "starts needing rebuild"),
            (Any(FaultKind.CatchupRate), "catch-up rate"),
            (Any(FaultKind.SlowStart), "slow node"),
            (scenario.Parameters.Replicas > 1
                && breaks.GroupBy(fault => fault.TimeS)
                    .Any(time => time.Select(fault => fault.Node).Distinct().Count() >= scenario.Parameters.Replicas), "all out"),
            (Any(FaultKind.LinkDown), "link"),
            (Any(FaultKind.RestartSameAddress), "crash, same address"),
            (Any(FaultKind.RestartNewAddress), "crash, new address"),
            (Any(FaultKind.SpikeStart), "spike"),
            (Any(FaultKind.WriteRate), "write rate"),
            (Any(FaultKind.ControlPlaneDown), "control plane"),
            (breaks.GroupBy(fault => fault.Node).Any(node => node.Count() > 1), "flapping"),
            (breaks.GroupBy(fault => fault.TimeS).Any(time => time.Select(fault => fault.Node).Distinct().Count() > 1), "correlated"),
            (scenario.Timeline.Any(fault => fault is { Kind: FaultKind.WriteRate, Value: 0 }) || scenario.Parameters.WriteRatePerS == 0,
                "idle"),
        })
        {
            if (holds)
            {
                yield return word;
            }
        }
    }

    private static IEnumerable<string> Words(string kind, string version, params string[] words) =>
        words.Select(word => $"{kind} {version} {word}");
}
