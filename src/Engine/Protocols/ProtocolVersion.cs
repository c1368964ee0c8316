namespace WalSweep.Engine;

/// <summary>A version of the replication protocol. Each is a single object, so versions are compared by reference.</summary>
/// <remarks>
/// This is the only table of versions: configurations, rows, reports and the command line take names and labels from
/// here. A new design is a mix of rules (docs/rules.md), not a new struct. Other programs add theirs with <see cref="Create"/>.
/// </remarks>
public abstract partial class ProtocolVersion
{
    /// <summary>Excludes a replica that falls behind and rebuilds it.</summary>
    public static readonly ProtocolVersion V1 = Of<ProtocolV1>("v1", "V1", Behaviour.V1);

    /// <summary>Keeps WAL for a replica that falls behind and lets it chase the head.</summary>
    public static readonly ProtocolVersion V15 = Of<ProtocolV15>("v1_5", "V1.5", Behaviour.V15);

    /// <summary>Recoverability check, reservation, catch-up within budgets, else an explicit rebuild.</summary>
    public static readonly ProtocolVersion V2 = Of<ProtocolV2>("v2", "V2", Behaviour.V2);

    /// <summary>V2 that gives up a catch-up only where copying the volume looks faster.</summary>
    public static readonly ProtocolVersion V21 = Of<ProtocolV21>("v2_1", "V2.1", Behaviour.V21, V2);

    /// <summary>V2.1 that reserves WAL from the break on, and slows writes where nothing else would bring a replica back.</summary>
    public static readonly ProtocolVersion V22 = Of<ProtocolV22>("v2_2", "V2.2", Behaviour.V22, V2);

    /// <summary>V2 that keeps a replica's WAL, and paces writes by a recovery's progress.</summary>
    public static readonly ProtocolVersion V23 = Of<ProtocolV23>("v2_3", "V2.3", Behaviour.V23, V2);

    /// <summary>
    /// The design that WalSweep recommends, if the link carries more than the write rate for each recovering replica. It is V2 with
    /// three changes, and rebuilds at the break-even gap. It ignores <see cref="ScenarioParameters.RetentionBytes"/> and
    /// <see cref="ScenarioParameters.RebuildTarget"/>, and every <see cref="ScenarioParameters.RebuildTail"/> but a shared one.
    /// </summary>
    public static readonly ProtocolVersion V2Recommended =
        new Simulated<Compiled<ProtocolV2Recommended>>("v2_recommended", "V2 recommended", V2, default, ProtocolV2Recommended.List);

    /// <summary>V2 whose new addresses and rebuild orders wait for the control plane, as those of V1.5 do.</summary>
    public static readonly ProtocolVersion V2SharedControl =
        Mix("v2_shared_control", "V2 shared control", V2Without(Rule.Rejoin).With(Rule.RebuildOrders, Behaviour.V15), V15);

    /// <summary>V2 in which replicas recover one at a time, as in V2.1.</summary>
    public static readonly ProtocolVersion V2InTurn =
        Mix("v2_in_turn", "V2 in turn", RuleSet.Of(Behaviour.V2).With(Rule.Turns, Behaviour.V21), V2);

    /// <summary>V2 without reservations: it keeps WAL for every replica that is behind.</summary>
    public static readonly ProtocolVersion V2WithoutReservation = Mix("v2_no_reservation", "V2 no reservation", V2Without(Rule.Retention));

    /// <summary>V2 without limits on rounds, entries and time of a catch-up.</summary>
    public static readonly ProtocolVersion V2WithoutConvergenceBudget =
        Mix("v2_no_convergence_budget", "V2 no budget", V2Without(Rule.Convergence));

    private protected ProtocolVersion(string name, string label, ProtocolVersion? comparedWith) =>
        (Name, Label, ComparedWith) = (name, label, comparedWith);

    /// <summary>The generations of the protocol, oldest first. A sweep runs these unless its config names others.</summary>
    public static IReadOnlyList<ProtocolVersion> Generations { get; } = [V1, V15, V2];

    /// <summary>The versions that WalSweep has proposed in place of V2, oldest first.</summary>
    internal static IReadOnlyList<ProtocolVersion> Successors { get; } = [V21, V22, V23, V2Recommended];

    /// <summary>Every version that can be named, in the order of a scenario's rows.</summary>
    public static IReadOnlyList<ProtocolVersion> All { get; } =
    [
        .. Generations,
        V2SharedControl,
        V2InTurn,
        V21,
        V2WithoutReservation,
        V2WithoutConvergenceBudget,
        Mix("v2_no_explicit_reassignment", "V2 no reassignment", V2Without(Rule.Rejoin)),
        Mix("v2_no_lineage_promotion", "V2 no lineage", V2Without(Rule.Promotion)),
        Mix("v2_no_promotion_hold", "V2 no hold", V2Without(Rule.PromotionHold)),
        V22,
        V23,
        V2Recommended,
    ];

    /// <summary>Nothing else may have their names. Up to Release 9, users were free to call a design "v2_recommended".</summary>
    private static IEnumerable<ProtocolVersion> Reserved => All.Where(version => version != V2Recommended);

    /// <summary>Its name in configurations and rows: lower-case letters, digits and "_".</summary>
    public string Name { get; }

    /// <summary>Its display name, for headings.</summary>
    public string Label { get; }

    /// <summary>The generation that reports compare it with. Null for V2 and for the versions that V2 itself is compared with.</summary>
    public ProtocolVersion? ComparedWith { get; }

    /// <summary>
    /// The version under which to run its scenarios. That is the version itself, unless it is a variant: a version to which a config gives
    /// settings or rules of its own.
    /// </summary>
    public virtual ProtocolVersion Base => this;

    internal bool IsVariant => Base != this;

    /// <summary>The built-in version that a variant starts from; otherwise the version itself.</summary>
    internal ProtocolVersion Origin => IsVariant ? ComparedWith! : this;

    /// <summary>Its choice of each rule; null for another program's protocol.</summary>
    internal virtual RuleSet? Rules => null;

    /// <summary>Whether WalSweep itself can simulate it. Only the program that defines any other protocol can simulate that.</summary>
    internal bool IsBuiltIn => Rules is not null;

    /// <summary>What keeps WAL for recovery under it.</summary>
    public abstract RetentionRule Retention { get; }

    /// <summary>Whether a catch-up goes in rounds with budgets; otherwise it chases the head.</summary>
    public abstract bool CatchesUpInRounds { get; }

    /// <summary>Whether it drops an absent replica's WAL after retention_time.</summary>
    internal bool HasWalTimer => Retention == RetentionRule.Holds && Rules?[Rule.Retention] != Behaviour.AlwaysKept;

    /// <inheritdoc cref="IRules.ReservesToBreakEven"/>
    internal virtual bool ReservesToBreakEven => false;

    /// <inheritdoc cref="IRules.ReplaysToBreakEven"/>
    internal virtual bool ReplaysToBreakEven => false;

    /// <inheritdoc cref="IProtocol.StreamsByDefault"/>
    internal virtual bool StreamsByDefault => false;

    /// <inheritdoc cref="IProtocol.PacesWrites"/>
    internal virtual bool PacesWrites => false;

    /// <inheritdoc cref="IRules.CopiesLive"/>
    internal virtual bool CopiesLive => false;

    /// <summary>Whether it obeys rebuild_reservation_ttl.</summary>
    internal virtual bool LimitsRebuilds => false;

    /// <summary>Whether restarts or rebuild orders need not wait for a control cycle. Null for the record of a protocol.</summary>
    internal virtual bool? HasFastControlPlane => null;

    /// <inheritdoc cref="IRules.CopiesInS"/>
    internal virtual double CopiesInS(in ReplayView view) => double.PositiveInfinity;

    /// <summary>Replaces <see cref="RebuildTail.Auto"/> with what it means for this version.</summary>
    internal RebuildTail Resolve(RebuildTail tail)
    {
        var usual = StreamsByDefault ? RebuildTail.Streamed : RebuildTail.Held;
        return tail == RebuildTail.Auto ? usual : tail;
    }

    /// <summary>
    /// Makes a version of a protocol that is not in <see cref="All"/>, such as one of your own. It is compiled like
    /// those, with its decisions inlined. Make it once and keep it.
    /// </summary>
    /// <typeparam name="TProtocol">
    /// Its decisions. To change only a few, implement <see cref="IVariantOfV2"/> or <see cref="IVariantOfV2Recommended"/>.
    /// </typeparam>
    /// <param name="name">Its name in configurations and rows: 1 to 64 lower-case letters, digits and "_", beginning with a letter.</param>
    /// <param name="label">Its name in reports: 1 to 40 characters.</param>
    /// <exception cref="ArgumentException">The name or label is invalid or taken, or a rule has an undefined enum value.</exception>
    public static ProtocolVersion Create<TProtocol>(string name, string label)
        where TProtocol : struct, IProtocol
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(label);
        Require(IsName(name), "the name of a protocol is 1 to 64 lower-case letters, digits and \"_\", beginning with a letter", name);
        Require(IsLabel(label), "the label of a protocol is 1 to 40 visible characters on one line, without spaces around them", label);
        Require(Reserved.All(version => version.Name != name), "WalSweep itself has a protocol of this name", name);
        Require(Reserved.All(version => !string.Equals(version.Label, label, StringComparison.OrdinalIgnoreCase)),
            "WalSweep itself has a protocol of this label", label);
        Require(
            Enum.IsDefined(TProtocol.Retention) && Enum.IsDefined(TProtocol.OrdersRebuilds) && Enum.IsDefined(TProtocol.Fencing),
            "Retention, OrdersRebuilds and Fencing of a protocol must be values that these types define",
            name);

        // Hooks 1 and 4 see one bit each, so all their answers can be checked here instead of in every trial.
        foreach (var bit in (ReadOnlySpan<bool>)[false, true])
        {
            var (treatment, route) = (TProtocol.CanAttemptCatchup(new(Answers: bit)), TProtocol.RestartRejoinPolicy(new(NewAddress: bit)));
            Require(Enum.IsDefined(treatment), "CanAttemptCatchup must return a value that LaggingTreatment defines", treatment.ToString());
            Require(Enum.IsDefined(route), "RestartRejoinPolicy must return a value that RejoinRoute defines", route.ToString());
        }

        return Of<TProtocol>(name, label, rules: null, V2);

        static void Require(bool holds, string rule, string given)
        {
            if (!holds)
            {
                throw new ArgumentException($"{rule}; found \"{given}\"");
            }
        }
    }

    /// <summary>V2 with one rule as V1.5 has it.</summary>
    private static RuleSet V2Without(Rule rule) => RuleSet.Of(Behaviour.V2).With(rule, Behaviour.V15);

    internal static bool IsName(string name) =>
        name.Length is > 0 and <= 64 && char.IsAsciiLetterLower(name[0])
        && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '_');

    internal static bool IsLabel(string label) =>
        label.Length is > 0 and <= 40 && label.Trim() == label && label.EnumerateRunes().All(IsVisible);

    /// <summary>Rejects line breaks and direction marks. Joiners are allowed, because letters and emoji need them.</summary>
    private static bool IsVisible(Rune rune) =>
        rune.Value is 0x200c or 0x200d || (rune != Rune.ReplacementChar && Rune.GetUnicodeCategory(rune)
            is not (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator));

    /// <summary>The version with this name or label, such as v1_5 or V1.5; null if there is none.</summary>
    public static ProtocolVersion? Find(string name) => Find(name, All);

    /// <summary>The same among other versions. Letter case does not matter, and a name wins over a label.</summary>
    internal static ProtocolVersion? Find(string name, IEnumerable<ProtocolVersion> versions) =>
        versions.FirstOrDefault(version => version.Name == name) ?? versions.FirstOrDefault(version => version.IsCalled(name));

    internal static bool IsReserved(string name) => Find(name, Reserved) is not null;

    internal bool IsCalled(string text) =>
        Name.Equals(text, StringComparison.OrdinalIgnoreCase) || Label.Equals(text, StringComparison.OrdinalIgnoreCase);

    /// <summary>The name.</summary>
    public override string ToString() => Name;
}
