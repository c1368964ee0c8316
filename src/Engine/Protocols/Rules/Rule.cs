namespace WalSweep.Engine;

/// <summary>
/// One difference between versions that a team could build by itself (docs/rules.md). Each choice is declared here, under its rule.
/// </summary>
internal sealed class Rule
{
    private const string _laggingAxis = "Lagging replicas", _walAxis = "Retention and recoverability", _restartAxis = "Restarts";
    private const string _chaseAxis = "Tail chasing", _promotionAxis = "Promotion";

    // Must come first: the declarations below add to it.
    private static readonly List<Rule> _all = [];

    /// <summary>A choice that several versions share is named after the first of these that has it.</summary>
    private static readonly string[] _bestKnown = [Behaviour.V2, Behaviour.V15, Behaviour.V23, .. Behaviour.Versions];

    public static readonly Rule Lagging = new("lagging", _laggingAxis,
        new(Behaviour.V1, "excludes a late replica, and stops waiting for it under sync_all"),
        new(Behaviour.V15, "probes a late replica, and lets it catch up"));

    public static readonly Rule Recoverability = new("recoverability", _walAxis,
        new(Behaviour.V1, "rebuilds for any gap"),
        new(Behaviour.V15, "replays a gap if its WAL is there"),
        new(Behaviour.V2, "also checks the payloads, and that the gap fits a reservation"));

    public static readonly Rule Retention = new("retention", _walAxis,
        new(Behaviour.V1, "keeps WAL only for a rebuild"),
        new(Behaviour.V15, "pins WAL for a replica, up to a size and a time"),
        new(Behaviour.V2, "always keeps the retention, and reserves more for a session"),
        new(Behaviour.V22, "reserves WAL as soon as a replica drops out, while a replay would beat a copy"),
        new(Behaviour.V23, "reserves WAL as soon as a replica drops out, up to the whole device"),
        new Choice<ProtocolV2Recommended>(Behaviour.BreakEven,
            "reserves WAL as soon as a replica drops out, also across a failover, until a copy is sure to be faster"),
        new Choice<ProtocolV15>(Behaviour.AlwaysKept, "as V1.5, but keeps the retention at all times, and has no timer")
        { AlwaysKeepsRetention = true });

    public static readonly Rule RebuildGrant = new("rebuild_grant", _walAxis,
        new(Behaviour.V1, "starts every copy, and holds its WAL"),
        new(Behaviour.V2, "streams live writes during a copy, and refuses a copy with a wrong base"),
        new(Behaviour.V21, "holds a copy's WAL, and refuses a copy with a wrong base, or whose WAL would not fit its reservation"),
        new(Behaviour.V22, "slows writes to an estimated rate, so that the copy's WAL fits"),
        new(Behaviour.V23, "paces writes by the copy's progress, and starts only a copy that can succeed"),
        new Choice<ProtocolV2Recommended>(Behaviour.LiveCopy, "always streams, and keeps the old data until the copy ends"),
        new Choice<ProtocolV15>(Behaviour.Streamed, "starts every copy, and streams live writes during it") { StreamsByDefault = true });

    public static readonly Rule RebuildRetries = new("rebuild_retries", _walAxis,
        new(Behaviour.V1, "gives a replica up after rebuild_attempts"),
        new(Behaviour.V22, "never gives a replica up"));

    public static readonly Rule Rejoin = new("rejoin", _restartAxis,
        new(Behaviour.V1, "always knows a restarted replica's address"),
        new(Behaviour.V15, "retries the old address until the control plane hands out the new one"),
        new(Behaviour.V2, "lets every restarted process register"),
        new(Behaviour.V22, "also probes the old address while the control plane is down"));

    public static readonly Rule RebuildOrders = new("rebuild_orders", _restartAxis,
        new(Behaviour.V1, "orders a rebuild at the next control cycle"),
        new(Behaviour.V2, "orders a rebuild after plan_delay"));

    public static readonly Rule EpochOnRestart = new("epoch_on_restart", _restartAxis,
        new(Behaviour.V1, "keeps the epoch when the primary restarts"),
        new(Behaviour.V2, "starts a new epoch when the primary restarts"),
        new Choice<ProtocolV15>(Behaviour.EvenEmpty,
            "as V1.5, but a primary that has lost its disk resumes too, empty and in a new epoch")
        { ResumesEmpty = true });

    public static readonly Rule Truncation = new("truncation", _restartAxis,
        new(Behaviour.V1, "lets a replica follow a new primary without checking its log"),
        new(Behaviour.V15, "rebuilds a replica whose epochs differ from the primary's"),
        new(Behaviour.V2, "truncates a replica's log to where it agrees with the primary's"));

    public static readonly Rule Convergence = new("convergence", _chaseAxis,
        new(Behaviour.V1, "replays until it catches up, with no limit"),
        new(Behaviour.V2, "replays in rounds, and rebuilds when a budget runs out"),
        new(Behaviour.V21, "replays unless a copy is faster"),
        new(Behaviour.V22, "replays unless a copy is faster, and slows writes to an estimated rate"),
        new(Behaviour.V23, "replays unless a copy is faster and harmless, and paces writes by progress"),
        new Choice<ProtocolV2Recommended>(Behaviour.BreakEven, "replays until the gap exceeds the break-even, and never paces writes"));

    public static readonly Rule Turns = new("turns", _chaseAxis,
        new(Behaviour.V1, "recovers all replicas at once"),
        new(Behaviour.V21, "recovers one at a time, in the order of arrival"),
        new(Behaviour.V23, "recovers one at a time, the smallest gap first"));

    public static readonly Rule PromotionHold = new("promotion_hold", _chaseAxis,
        new(Behaviour.V1, "counts a recovered replica at once"),
        new(Behaviour.V2, "counts a recovered replica once it has kept up for promotion_hold"));

    public static readonly Rule Fencing = new("fencing", _promotionAxis,
        new(Behaviour.V1, "lets a replaced primary go on"),
        new(Behaviour.V15, "has the replicas refuse a replaced primary"),
        new(Behaviour.V2, "also stops a primary when its lease runs out"));

    public static readonly Rule Promotion = new("promotion", _promotionAxis,
        new(Behaviour.V1, "promotes the highest LSN"),
        new(Behaviour.V15, "promotes the highest epoch, then the highest LSN"),
        new(Behaviour.V2, "promotes only a node of the lost primary's epoch that has every acknowledged write"),
        new Choice<ProtocolV15>(Behaviour.LagLimit,
            "promotes as V1.5, but only a node within lag_limit_entries of the primary's last heartbeat")
        { Promotion = Promotions.WithinLagLimit, ReadsHeartbeats = true },
        new Choice<ProtocolV2Recommended>(Behaviour.Established,
            "promotes as V2, but by the newest reported epoch; a new primary waits for enough replicas to join it"),
        new Choice<ProtocolV15>(Behaviour.LagAndEpoch, "promotes as lag_limit, but only a node of the lost primary's epoch")
        { Promotion = Promotions.WithinLagLimitOfEpoch, ReadsHeartbeats = true });

    /// <summary>For each accepted name, the place of its choice in <see cref="Choices"/>.</summary>
    private readonly Dictionary<string, int> _places = [];

    private Rule(string name, string axis, params Choice[] choices)
    {
        (Index, Name, Axis, Choices) = (_all.Count, name, axis, choices);
        for (var place = 0; place < choices.Length; place++)
        {
            _places.Add(choices[place].Word, place);
        }

        var latest = 0;
        foreach (var version in Behaviour.Versions)
        {
            latest = _places.GetValueOrDefault(version, latest);
            _places[version] = latest;
        }

        _all.Add(this);
    }

    /// <summary>Grouped by axis.</summary>
    public static IReadOnlyList<Rule> All => _all;

    public int Index { get; }

    public string Name { get; }

    /// <summary>One of the five ways in which the versions differ.</summary>
    public string Axis { get; }

    /// <summary>Its distinct choices. A version that is not listed behaves like the next older one.</summary>
    public IReadOnlyList<Choice> Choices { get; }

    /// <summary>What a config can say: every version, and the choices with a name of their own.</summary>
    public IEnumerable<string> Accepted => Behaviour.Versions.Union(Choices.Select(choice => choice.Word));

    public static Rule? Find(string name) => _all.Find(rule => rule.Name == name);

    /// <summary>The accepted name for a name or label, such as v1_5 or V1.5; null if there is none.</summary>
    public string? Parse(string text) =>
        Accepted.FirstOrDefault(word => word.Equals(text.Replace('.', '_'), StringComparison.OrdinalIgnoreCase));

    /// <summary>The place in <see cref="Choices"/> that an accepted name stands for.</summary>
    public int PlaceOf(string accepted) => _places[accepted];

    /// <summary>The best-known name of a choice.</summary>
    public string NameOf(string choice) => Array.Find(_bestKnown, version => PlaceOf(version) == PlaceOf(choice)) ?? choice;

    public string PhraseOf(string choice) => Choices[PlaceOf(choice)].Phrase;

    public override string ToString() => Name;
}
