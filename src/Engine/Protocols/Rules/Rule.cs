namespace WalSweep.Engine;

/// <summary>What a rule does: as in a version, which comes first here in the order of age, or in a way that no version has.</summary>
internal enum Behaviour : byte
{
    V1,
    V15,
    V2,
    V21,
    V22,
    V23,
    LagLimit,

    /// <summary>
    /// As in Viewstamped Replication, where a view change takes the log with the latest normal view. Likewise, a Raft leader commits an
    /// entry of its own term before it answers reads, and Ceph accepts writes only after the peers have stored last_epoch_started.
    /// </summary>
    Established,
    EvenEmpty,
    LagAndEpoch,

    // Those of V2 recommended.
    BreakEven,
    LiveCopy,
}

/// <summary>One difference between versions that a team could build by itself (docs/rules.md).</summary>
internal sealed class Rule
{
    private const string _laggingAxis = "Lagging replicas", _walAxis = "Retention and recoverability", _restartAxis = "Restarts";
    private const string _chaseAxis = "Tail chasing", _promotionAxis = "Promotion";

    // Must come first: the declarations below add to it.
    private static readonly List<Rule> _all = [];

    /// <summary>By <see cref="Behaviour"/>.</summary>
    private static readonly string[] _words =
        ["v1", "v1_5", "v2", "v2_1", "v2_2", "v2_3", "lag_limit", "established", "even_empty", "lag_and_epoch", "break_even", "live_copy"];

    /// <summary>A behaviour that several versions share is named after the first of these that has it.</summary>
    private static readonly Behaviour[] _bestKnown =
        [Behaviour.V2, Behaviour.V15, Behaviour.V23, .. Enum.GetValues<Behaviour>()];

    public static readonly Rule Lagging = new("lagging", _laggingAxis,
        (Behaviour.V1, "excludes a late replica, and stops waiting for it under sync_all"),
        (Behaviour.V15, "probes a late replica, and lets it catch up"));

    public static readonly Rule Recoverability = new("recoverability", _walAxis,
        (Behaviour.V1, "rebuilds for any gap"),
        (Behaviour.V15, "replays a gap if its WAL is there"),
        (Behaviour.V2, "also checks the payloads, and that the gap fits a reservation"));

    public static readonly Rule Retention = new("retention", _walAxis,
        (Behaviour.V1, "keeps WAL only for a rebuild"),
        (Behaviour.V15, "pins WAL for a replica, up to a size and a time"),
        (Behaviour.V2, "always keeps the retention, and reserves more for a session"),
        (Behaviour.V22, "reserves WAL as soon as a replica drops out, while a replay would beat a copy"),
        (Behaviour.V23, "reserves WAL as soon as a replica drops out, up to the whole device"),
        (Behaviour.BreakEven, "reserves WAL as soon as a replica drops out, also across a failover, until a copy is sure to be faster"));

    public static readonly Rule RebuildGrant = new("rebuild_grant", _walAxis,
        (Behaviour.V1, "starts every copy"),
        (Behaviour.V2, "refuses a copy with a wrong base, or whose WAL would not fit its reservation"),
        (Behaviour.V22, "slows writes to an estimated rate, so that the copy's WAL fits"),
        (Behaviour.V23, "paces writes by the copy's progress, and starts only a copy that can succeed"),
        (Behaviour.LiveCopy, "streams live writes during a copy, and keeps the old data until it ends"));

    public static readonly Rule RebuildRetries = new("rebuild_retries", _walAxis,
        (Behaviour.V1, "gives a replica up after rebuild_attempts"),
        (Behaviour.V22, "never gives a replica up"));

    public static readonly Rule Rejoin = new("rejoin", _restartAxis,
        (Behaviour.V1, "always knows a restarted replica's address"),
        (Behaviour.V15, "retries the old address until the control plane hands out the new one"),
        (Behaviour.V2, "lets every restarted process register"),
        (Behaviour.V22, "also probes the old address while the control plane is down"));

    public static readonly Rule RebuildOrders = new("rebuild_orders", _restartAxis,
        (Behaviour.V1, "orders a rebuild at the next control cycle"),
        (Behaviour.V2, "orders a rebuild after plan_delay"));

    public static readonly Rule EpochOnRestart = new("epoch_on_restart", _restartAxis,
        (Behaviour.V1, "keeps the epoch when the primary restarts"),
        (Behaviour.V2, "starts a new epoch when the primary restarts"),
        (Behaviour.EvenEmpty, "as V1.5, but a primary that has lost its disk resumes too, empty and in a new epoch"));

    public static readonly Rule Truncation = new("truncation", _restartAxis,
        (Behaviour.V1, "lets a replica follow a new primary without checking its log"),
        (Behaviour.V15, "rebuilds a replica whose epochs differ from the primary's"),
        (Behaviour.V2, "truncates a replica's log to where it agrees with the primary's"));

    public static readonly Rule Convergence = new("convergence", _chaseAxis,
        (Behaviour.V1, "replays until it catches up, with no limit"),
        (Behaviour.V2, "replays in rounds, and rebuilds when a budget runs out"),
        (Behaviour.V21, "replays unless a copy is faster"),
        (Behaviour.V22, "replays unless a copy is faster, and slows writes to an estimated rate"),
        (Behaviour.V23, "replays unless a copy is faster and harmless, and paces writes by progress"),
        (Behaviour.BreakEven, "replays until the gap exceeds the break-even, and never paces writes"));

    public static readonly Rule Turns = new("turns", _chaseAxis,
        (Behaviour.V1, "recovers all replicas at once"),
        (Behaviour.V21, "recovers one at a time, in the order of arrival"),
        (Behaviour.V23, "recovers one at a time, the smallest gap first"));

    public static readonly Rule PromotionHold = new("promotion_hold", _chaseAxis,
        (Behaviour.V1, "counts a recovered replica at once"),
        (Behaviour.V2, "counts a recovered replica once it has kept up for promotion_hold"));

    public static readonly Rule Fencing = new("fencing", _promotionAxis,
        (Behaviour.V1, "lets a replaced primary go on"),
        (Behaviour.V15, "has the replicas refuse a replaced primary"),
        (Behaviour.V2, "also stops a primary when its lease runs out"));

    public static readonly Rule Promotion = new("promotion", _promotionAxis,
        (Behaviour.V1, "promotes the highest LSN"),
        (Behaviour.V15, "promotes the highest epoch, then the highest LSN"),
        (Behaviour.V2, "promotes only a node of the lost primary's epoch that has every acknowledged write"),
        (Behaviour.LagLimit, "promotes as V1.5, but only a node within lag_limit_entries of the primary's last heartbeat"),
        (Behaviour.Established, "promotes as V2, but by the newest reported epoch; a new primary waits for enough replicas to join it"),
        (Behaviour.LagAndEpoch, "promotes as lag_limit, but only a node of the lost primary's epoch"));

    private Rule(string name, string axis, params (Behaviour Behaviour, string Phrase)[] choices)
    {
        (Index, Name, Axis, Choices) = (_all.Count, name, axis, choices);
        _all.Add(this);
    }

    /// <summary>Grouped by axis.</summary>
    public static IReadOnlyList<Rule> All => _all;

    public int Index { get; }

    public string Name { get; }

    /// <summary>One of the five ways in which the versions differ.</summary>
    public string Axis { get; }

    /// <summary>Its distinct behaviours. A version that is not listed behaves like the one before it.</summary>
    public IReadOnlyList<(Behaviour Behaviour, string Phrase)> Choices { get; }

    /// <summary>What a config can say: every version, and the behaviours of no version.</summary>
    public IEnumerable<Behaviour> Accepted =>
        Enum.GetValues<Behaviour>().Where(one => one <= Behaviour.V23 || Choices.Any(own => own.Behaviour == one));

    public static Rule? Find(string name) => _all.Find(rule => rule.Name == name);

    public static string WordOf(Behaviour behaviour) => _words[(int)behaviour];

    /// <summary>The accepted behaviour with this word or label, such as v1_5 or V1.5; null if there is none.</summary>
    public Behaviour? Parse(string text) => Accepted.Cast<Behaviour?>()
        .FirstOrDefault(one => WordOf(one!.Value).Equals(text.Replace('.', '_'), StringComparison.OrdinalIgnoreCase));

    /// <summary>The one of its <see cref="Choices"/> that an accepted behaviour stands for.</summary>
    public Behaviour ChoiceOf(Behaviour accepted) => Choices.Last(choice => choice.Behaviour <= accepted).Behaviour;

    /// <summary>The best-known behaviour that stands for a choice.</summary>
    public Behaviour NameOf(Behaviour choice) => _bestKnown.Intersect(Accepted).First(one => ChoiceOf(one) == choice);

    public string PhraseOf(Behaviour choice) => Choices.Single(one => one.Behaviour == choice).Phrase;

    public override string ToString() => Name;
}

/// <summary>A design: one of the choices of each rule. Designs that behave alike are equal.</summary>
internal readonly record struct RuleSet
{
    private const int _bitsOfRule = 4;

    private ulong Bits { get; init; }

    public Behaviour this[Rule rule] => (Behaviour)((Bits >> (_bitsOfRule * rule.Index)) & ((1 << _bitsOfRule) - 1));

    /// <summary>Whether its promotion rule reads the primary's heartbeats.</summary>
    public bool LimitsLag => this[Rule.Promotion] is Behaviour.LagLimit or Behaviour.LagAndEpoch;

    /// <inheritdoc cref="IRules.ReservesToBreakEven"/>
    public bool ReservesToBreakEven => this[Rule.Retention] == Behaviour.BreakEven;

    /// <inheritdoc cref="IRules.ReplaysToBreakEven"/>
    public bool ReplaysToBreakEven => this[Rule.Convergence] == Behaviour.BreakEven;

    /// <inheritdoc cref="IRules.CopiesLive"/>
    public bool CopiesLive => this[Rule.RebuildGrant] == Behaviour.LiveCopy;

    /// <summary>Every rule as a version has it.</summary>
    public static RuleSet Of(Behaviour version)
    {
        var rules = default(RuleSet);
        foreach (var rule in Rule.All)
        {
            rules = rules.With(rule, version);
        }

        return rules;
    }

    public RuleSet With(Rule rule, Behaviour accepted) =>
        new() { Bits = Bits ^ ((ulong)(this[rule] ^ rule.ChoiceOf(accepted)) << (_bitsOfRule * rule.Index)) };

    public IEnumerable<Rule> DifferencesFrom(RuleSet other)
    {
        var own = this;
        return Rule.All.Where(rule => own[rule] != other[rule]);
    }

    /// <summary>How a config spells its choice of a rule.</summary>
    public string WordOf(Rule rule) => Rule.WordOf(rule.NameOf(this[rule]));

    public override string ToString()
    {
        var own = this;
        return string.Join(", ", Rule.All.Select(rule => $"{rule} {own.WordOf(rule)}"));
    }
}
