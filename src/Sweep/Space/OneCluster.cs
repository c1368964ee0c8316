using WalSweep.Sweep.Sampling;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;
using Changes = System.Collections.Generic.IReadOnlyDictionary<
    WalSweep.Sweep.Space.ParameterDefinition, WalSweep.Sweep.Space.ParameterSpec>;

namespace WalSweep.Sweep.Space;

/// <summary>What a config says about the map of one cluster: its axes, and the values that differ from the sweep's.</summary>
internal sealed record MapChoice(ParameterDefinition? Across, ParameterDefinition? Up, Changes At)
{
    public static MapChoice Default { get; } = new(null, null, new Dictionary<ParameterDefinition, ParameterSpec>());
}

/// <summary>The values of a parameter along an axis.</summary>
internal sealed record ParameterRange(ParameterDefinition Parameter, double Min, double Max);

/// <summary>
/// A sweep held still: every parameter has its middle value, and one replica loses its link once. Two parameters then vary along axes.
/// </summary>
internal sealed class OneCluster
{
    /// <summary>An axis leaves out this much of each tail of a distribution that has no bounds of its own.</summary>
    private const double _tailShare = 0.001;

    /// <summary>The axis of a fixed value reaches this far to each side: by the first factor that is valid.</summary>
    private static readonly double[] _reaches = [32, 8, 2, 1];

    private readonly SpaceSpecs _drawn;
    private readonly IReadOnlyList<ProtocolVersion> _versions;

    public OneCluster(SpaceSpecs sweep, IEnumerable<ProtocolVersion> versions, MapChoice choice)
    {
        _drawn = sweep.With(CalmWeather()).With(choice.At);
        Specs = new(ParameterSpace.All.ToDictionary(one => one, one => Middle(_drawn[one], one.Unit)));
        _versions = [.. versions.Select(Fixed)];
        Problem = BreachIn(Specs);
        if (Problem is not null)
        {
            return;
        }

        // The axes are checked for the latest start.
        var latestS = Math.Min(OutageStart.Max, 1 + Specs.Support(RecoveryParameters.ControlCycle).Max);
        Specs = Specs.With(OutageStart, new ConstantSpec(latestS));
        ParameterDefinition[] usual = Varies(RetentionBytes) && !Varies(WriteRate)
            ? [Outage, RetentionBytes, WriteRate, RecoveryParameters.VolumeBytes]
            : [Outage, WriteRate, RetentionBytes, RecoveryParameters.VolumeBytes];
        var free = usual.OrderBy(one => choice.At.GetValueOrDefault(one) is ConstantSpec).ToList();
        var across = choice.Across ?? free.First(one => one != choice.Up);
        var up = choice.Up ?? free.First(one => one != across);
        if (across == up)
        {
            Problem = $"both axes are {up.Key}; choose two different parameters";
            return;
        }

        Across = RangeOf(across, Specs);
        Up = Across is null ? null : RangeOf(up, Spanning(Specs, Across));
        if (Up is null)
        {
            Problem = $"{(Across is null ? across : up).Key} has no valid range for an axis; give it a distribution under \"at\"";
        }
    }

    /// <summary>Constants, and fixed multiples of them.</summary>
    public SpaceSpecs Specs { get; }

    /// <summary>Why there is no such map; null if there is one. Only then are the axes known.</summary>
    public string? Problem { get; }

    public ParameterRange? Across { get; }

    public ParameterRange? Up { get; }

    /// <summary>A probability decides nothing in a single scenario, and words have no order.</summary>
    public static bool CanBeAxis(ParameterDefinition parameter) =>
        parameter != OutageStart && parameter.Unit != UnitKind.Probability && !Units.IsWord(parameter.Unit);

    /// <summary>The same version, with the middle values of any settings of its own.</summary>
    public static ProtocolVersion Fixed(ProtocolVersion version) => version is Variant own
        ? own.WithSettings(own.Settings.ToDictionary(one => one.Key, one => Middle(one.Value, one.Key.Unit)))
        : version;

    /// <summary>The mode that promises safety without waiting for every replica, if the sweep has it.</summary>
    public static DurabilitySpec Fixed(DurabilitySpec durability) =>
        new(durability.Modes.Contains(Durability.SyncQuorum) ? Durability.SyncQuorum : durability.Modes[0]);

    /// <summary>
    /// When the outage must start to end half a cycle before the control plane next acts. Otherwise that wait would rise and fall with
    /// the outage's length, and draw stripes.
    /// </summary>
    public static double StartS(double outageS, double cycleS, ulong seed)
    {
        var cycles = CounterRandom.Uniform(seed, 0, DrawPurposes.ControlPhase, 0) + 0.5 - ((1 + outageS) / cycleS);
        return Math.Min(OutageStart.Max, 1 + (cycleS * (cycles - Math.Floor(cycles))));
    }

    /// <summary>A nearby value that is short to write, so that what is printed is exactly what was simulated.</summary>
    public static double Rounded(double value, UnitKind unit)
    {
        var step = unit == UnitKind.Duration && value >= 120 ? 60.0 : 1;
        while (unit is UnitKind.Size or UnitKind.ByteRate && value >= 1000 * step && double.IsFinite(value))
        {
            step *= 1024;
        }

        var digits = double.Parse((value / step).ToString("E1", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        if (step > 1)
        {
            return Math.Round(4 * digits) / 4 * step;
        }

        return unit is UnitKind.Count or UnitKind.Size ? Math.Round(digits) : digits;
    }

    /// <summary>Whether every point of the map is still a valid scenario after some changes.</summary>
    public bool Allows(Changes changes) => BreachIn(Spanning(Spanning(Specs.With(changes), Across!), Up!)) is null;

    private static Dictionary<ParameterDefinition, ParameterSpec> CalmWeather()
    {
        var calm = WeatherParameters.All.Where(one => one.Unit == UnitKind.Probability || one == PrimaryLosses || one == Outages)
            .ToDictionary(one => one, one => one.Default);

        // The map can add a burst. It starts with the outage, and is long enough to meet most catch-ups.
        (calm[BurstDelay], calm[BurstDuration]) = (new ConstantSpec(0), new ConstantSpec(600));
        return calm;
    }

    public static ParameterSpec Middle(ParameterSpec spec, UnitKind unit) => spec switch
    {
        RelativeSpec multiple => multiple.With(Middle(multiple.Ratio, UnitKind.Ratio)),
        ChoiceSpec choice => new ConstantSpec(choice.Distribution.Sample(0.5)),
        DrawnSpec { Distribution: var drawn } => new ConstantSpec(Math.Clamp(Rounded(drawn.Sample(0.5), unit), drawn.Min, drawn.Max)),
        _ => spec,
    };

    private static SpaceSpecs Spanning(SpaceSpecs specs, ParameterRange range) =>
        specs.With(range.Parameter, new ChoiceSpec([.. new[] { range.Min, range.Max }.Distinct()], [], range.Parameter.IsWhole));

    private string? BreachIn(SpaceSpecs specs) => _versions.Select(specs.For).Prepend(specs).Distinct()
        .SelectMany(own => SpaceRules.Check(own)).Select(breach => $"{breach.Concerned[0].Key}: {breach.Message}").FirstOrDefault();

    private bool Varies(ParameterDefinition parameter)
    {
        var (least, most) = Spread(parameter);
        return least < most;
    }

    private (double Least, double Most) Spread(ParameterDefinition parameter) => _drawn[parameter] switch
    {
        ChoiceSpec choice => (choice.Values.Min(), choice.Values.Where(double.IsFinite).DefaultIfEmpty().Max()),
        FamilySpec { Family.IsPair: true } => _drawn.Support(parameter),
        DrawnSpec { Distribution: var drawn } => (drawn.Sample(_tailShare), drawn.Sample(1 - _tailShare)),
        _ => Specs.Support(parameter),
    };

    /// <summary>The sweep's range of a parameter, or else one around its value; null if there is no valid one.</summary>
    private ParameterRange? RangeOf(ParameterDefinition parameter, SpaceSpecs others)
    {
        var (least, most) = Spread(parameter);
        bool IsValid(double min, double max) => BreachIn(Spanning(others, new(parameter, min, max))) is null;
        double Allowed(double value) => Math.Clamp(parameter.IsWhole ? Math.Round(value) : value, parameter.Min, parameter.Max);
        if (!double.IsFinite(most))
        {
            return null;
        }

        if (least == most && parameter is { Unit: UnitKind.Ratio, Max: 1 })
        {
            (least, most) = (parameter.Min, parameter.Max);
        }
        else if (least == most)
        {
            var own = least;
            least = _reaches.Select(reach => Allowed(own / reach)).FirstOrDefault(end => IsValid(end, own), own);
            most = _reaches.Select(reach => Allowed(own * reach)).FirstOrDefault(end => IsValid(own, end), own);
        }

        return least < most && IsValid(least, most) ? new(parameter, least, most) : null;
    }
}
