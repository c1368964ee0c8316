namespace WalSweep.Sweep.Space;

/// <summary>One <see cref="ParameterSpec"/> for each parameter of a sweep. Immutable.</summary>
public sealed class SpaceSpecs
{
    private readonly ParameterSpec[] _bySlot = new ParameterSpec[ParameterSpace.Slots + NodeParameters.Slots];

    /// <summary>Parameters that are not given get their defaults.</summary>
    public SpaceSpecs(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> given)
    {
        foreach (var definition in ParameterSpace.All)
        {
            _bySlot[definition.Purpose] = given.TryGetValue(definition, out var spec) ? spec : definition.Default;
        }
    }

    private SpaceSpecs(SpaceSpecs original, IReadOnlyDictionary<ParameterDefinition, ParameterSpec> changes)
    {
        original._bySlot.CopyTo(_bySlot, 0);
        foreach (var (definition, spec) in changes)
        {
            _bySlot[definition.Purpose] = spec;
        }
    }

    /// <summary>For each rate, a value in the unit that the user typed. Locks and changed copies do not keep that.</summary>
    internal IReadOnlyDictionary<ParameterDefinition, string>? TypedRates { get; init; }

    /// <summary>Whether it also has the <see cref="NodeParameters"/>, as the specs of a fleet or a server do.</summary>
    internal bool IsOfNode => _bySlot[NodeParameters.Bandwidth.Purpose] is not null;

    /// <summary>The spec of one parameter.</summary>
    public ParameterSpec this[ParameterDefinition definition] => _bySlot[definition.Purpose];

    /// <summary>
    /// The parameters that become columns: drawn values, drawn multiples, and an "auto" retention that can differ between scenarios.
    /// Weather facts are left out, since every row has them anyway.
    /// </summary>
    public IReadOnlyList<ParameterDefinition> Varied => [.. ParameterSpace.All.Where(IsColumn)];

    /// <summary>Whether the retention follows the break-even gap. It then lies between the checkpoint window and the device.</summary>
    internal bool HasAutoRetention => this[VolumeParameters.RetentionBytes] is AutoSpec;

    /// <summary>The number of <see cref="Varied"/> parameters, plus one if the durability mode is drawn.</summary>
    public int VariedCount(DurabilitySpec durability) => Varied.Count + (durability.IsDrawn ? 1 : 0);

    /// <summary>
    /// A value's bounds, rounded as its samples are. Of the "auto" values, only retention_bytes and reservation_ttl have other bounds than
    /// 0 and infinity. Those of the retention are loose unless all scenarios have one break-even gap.
    /// </summary>
    /// <remarks>The specs must have no reference cycle (<see cref="EvaluationOrder"/>).</remarks>
    public (double Min, double Max) Support(ParameterDefinition definition)
    {
        switch (this[definition])
        {
            case RelativeSpec relative when this[relative.BaseParameter] is AutoSpec:
                // SpaceRules refuses this. The bounds of that "auto" may depend on this very value.
                return (0, double.PositiveInfinity);
            case RelativeSpec relative:
                var (baseMin, baseMax) = Support(relative.BaseParameter);
                var (ratioMin, ratioMax) = RatioSupport(relative);
                return (relative.ValueAt(baseMin, ratioMin, definition.IsWhole), relative.ValueAt(baseMax, ratioMax, definition.IsWhole));
            case AutoSpec auto when definition == RecoveryParameters.ReservationTtl:
                return AutoBounds.OfReservation(this, auto.RuleOf(definition));
            case AutoSpec auto when definition == VolumeParameters.RetentionBytes:
                return AutoBounds.OfRetention(this, auto.RuleOf(definition));
            case AutoSpec:
                return (0, double.PositiveInfinity);
            default:
                return Direct(this[definition]);
        }
    }

    /// <summary>The smallest and largest ratio of a relative spec.</summary>
    public static (double Min, double Max) RatioSupport(RelativeSpec relative) => Direct(relative.Ratio);

    /// <summary>A multiple of a base value, optionally rounded to the nearest whole number.</summary>
    public static double Multiple(double baseValue, double ratio, bool whole) =>
        whole ? Math.Floor((baseValue * ratio) + 0.5) : baseValue * ratio;

    /// <summary>A copy in which some parameters have other specs.</summary>
    internal SpaceSpecs With(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> changes) => new(this, changes);

    internal SpaceSpecs With(ParameterDefinition parameter, ParameterSpec spec) =>
        With(new Dictionary<ParameterDefinition, ParameterSpec> { [parameter] = spec });

    /// <summary>A copy that has the <see cref="NodeParameters"/>, and these <see cref="TypedRates"/>.</summary>
    internal SpaceSpecs OnNode(Func<ParameterDefinition, double> valueOf, IReadOnlyDictionary<ParameterDefinition, string> typedRates)
    {
        var settings = NodeParameters.All.ToDictionary(setting => setting, ParameterSpec (setting) => new ConstantSpec(valueOf(setting)));
        return new(this, settings) { TypedRates = typedRates };
    }

    /// <summary>The specs of one version: these, unless it is a variant.</summary>
    internal SpaceSpecs For(ProtocolVersion version) => version is Variant variant ? With(variant.Settings) : this;

    /// <summary>False if a limit is <c>none</c>, or is the "auto" rebuild_reservation_bytes, which only follows the device.</summary>
    internal bool HasLimit(ParameterDefinition limit)
    {
        var followsDevice = limit == RecoveryParameters.RebuildReservationBytes && this[limit] is AutoSpec;
        return !followsDevice && double.IsFinite(Support(limit).Min);
    }

    /// <summary>A version's own rebuild_tail, which is never "auto". To ask whether it streams, use <see cref="Streams"/>.</summary>
    internal RebuildTail RebuildTailOf(ProtocolVersion version) =>
        version.Resolve((RebuildTail)For(version).Support(RecoveryParameters.RebuildTail).Min);

    /// <summary>Whether a version streams live writes during a copy, on a link of their own or on a shared one.</summary>
    internal bool Streams(ProtocolVersion version) =>
        version.CopiesLive || RebuildTailOf(version) is RebuildTail.Streamed or RebuildTail.Shared;

    internal bool StreamsOnOwnLink(ProtocolVersion version) => Streams(version) && RebuildTailOf(version) != RebuildTail.Shared;

    /// <summary>Whether the control plane can fail, and leases are renewed in this way then.</summary>
    internal bool LosesControlPlaneWith(LeaseRenewal renewal) =>
        Support(WeatherParameters.ControlOutageProbability).Max > 0 && Support(RecoveryParameters.LeaseRenewal).Min == (double)renewal;

    /// <summary>The parameters in dependency order.</summary>
    /// <param name="circular">Those left out because they are in a reference cycle or depend on one.</param>
    internal List<ParameterDefinition> EvaluationOrder(out List<ParameterDefinition> circular)
    {
        var order = new List<ParameterDefinition>(ParameterSpace.All.Count);
        var isOrdered = new bool[ParameterSpace.Slots];
        bool IsReady(ParameterDefinition definition) =>
            this[definition] is not RelativeSpec relative || isOrdered[relative.BaseParameter.Purpose];

        int before;
        do
        {
            before = order.Count;
            foreach (var definition in ParameterSpace.All)
            {
                if (!isOrdered[definition.Purpose] && IsReady(definition))
                {
                    order.Add(definition);
                    isOrdered[definition.Purpose] = true;
                }
            }
        }
        while (order.Count > before);

        circular = [.. ParameterSpace.All.Where(definition => !isOrdered[definition.Purpose])];
        return order;
    }

    private bool IsColumn(ParameterDefinition definition) => this[definition] switch
    {
        DrawnSpec or RelativeSpec { Ratio: DrawnSpec } => !definition.IsWeatherFact,
        AutoSpec when definition == VolumeParameters.RetentionBytes => Support(definition).Min < Support(definition).Max,
        _ => false,
    };

    private static (double Min, double Max) Direct(ParameterSpec spec) => spec switch
    {
        ConstantSpec constant => (constant.Value, constant.Value),
        DrawnSpec drawn => (drawn.Distribution.Min, drawn.Distribution.Max),
        _ => throw new ArgumentException($"{spec.GetType().Name} has no bounds of its own", nameof(spec)),
    };
}
