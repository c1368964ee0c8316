using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Running;
using static WalSweep.Sweep.Space.WeatherParameters;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>What happens to the replica on a map, as the events that are certain there.</summary>
internal sealed record MapFault(string Name, string Label, params ParameterDefinition[] Certain)
{
    internal static IReadOnlyList<MapFault> All { get; } =
    [
        new("disconnect", "disconnect"),
        new("restart", "restart at a new address", RestartProbability, AddressChangeProbability),
        new("burst", "burst of writes", BurstProbability),
    ];

    /// <summary>A report shows it only if it is the sweep's most frequent fault.</summary>
    internal static MapFault SameAddress { get; } = new("restart_same_address", "restart at the same address", RestartProbability);

    internal Dictionary<ParameterDefinition, ParameterSpec> Changes =>
        Certain.ToDictionary(one => one, ParameterSpec (_) => new ConstantSpec(1));
}

/// <summary>The map of one cluster with one fault: two parameters vary, and every point is a single scenario.</summary>
internal sealed class ClusterMap
{
    internal const string Name = "cluster-map";

    /// <summary>Edges are accurate to one part in this many, which is finer than a pixel of the map.</summary>
    internal const int FinestCells = 1024;

    private const int _coarsestCells = 64;

    /// <summary>More regions are speckles, which would only bloat the page.</summary>
    private const int _mostRegions = 200;

    /// <summary>
    /// The budget of work for all panels together, about two seconds, and for one. Events are counted instead of time, so that every
    /// machine draws the same map.
    /// </summary>
    private const long _mostEvents = 60_000_000, _mostEventsOfPanel = 10_000_000;

    /// <summary>A panel takes about this many trials for its grid and the pointer, and so many more for each cell along its side.</summary>
    private const int _trialsOfGrid = 1200, _trialsPerCell = 4;

    private readonly SweepConfig _scenario;
    private readonly OwnValues _own;

    /// <summary>What differs between the points of a map, or between its versions.</summary>
    private readonly ParameterDefinition[] _varied;

    /// <summary>The cluster must have no <see cref="OneCluster.Problem"/>. </summary>
    internal ClusterMap(SweepConfig sweep, OneCluster cluster, MapFault fault)
    {
        _varied = [cluster.Across!.Parameter, cluster.Up!.Parameter, .. sweep.OwnParameters];
        MapAxis AxisOver(ParameterRange range) => new(range, MapPlan.EntryBytesOf(range.Parameter, cluster.Specs, _varied));
        (Across, Up, Fault, _own) = (AxisOver(cluster.Across), AxisOver(cluster.Up), fault, new(sweep));
        var changes = fault.Changes;
        Changed = [.. ParameterSpace.All.Intersect(sweep.Map.At.Keys.Union(changes.Keys)).Except(Axes)];
        _scenario = sweep.HeldAt(cluster.Specs.With(changes));
        _scenario = ScenarioAt(Across.ValueAt(0), Up.ValueAt(0));
    }

    internal MapAxis Across { get; }

    internal MapAxis Up { get; }

    internal MapFault Fault { get; }

    /// <summary>The cluster and its fault in one line.</summary>
    internal string Description => Describe(Axes);

    internal bool HasOwnFault => _own.HasFault(Fault);

    /// <summary>The arguments with which <c>replay</c> finds this cluster. Those of a point follow them.</summary>
    internal IEnumerable<string> Arguments => Changed.SelectMany(one => _scenario.Specs[one] switch
    {
        RelativeSpec { Least: > 0 } multiple => ["--at", $"{one.Key}={ConfigLock.Write(multiple, one.Unit)}"],
        RelativeSpec { Ratio: ConstantSpec times } multiple =>
            ["--at", $"{one.Key}.of={multiple.BaseParameter.Key}", "--at", $"{one.Key}.times={Units.Format(times.Value, UnitKind.Ratio)}"],
        ConstantSpec constant => ArgumentsOf(one, constant.Value),
        AutoSpec { Unit: { } unit } multiple =>
            ["--at", $"{one.Key}.of={unit.Name}", "--at", $"{one.Key}.times={Units.Format(multiple.Times, UnitKind.Ratio)}"],
        _ => ["--at", $"{one.Key}={SpecReader.Auto}"],
    });

    internal ParameterDefinition[] Axes => [Across.Parameter, Up.Parameter];

    internal OwnPart Part => new(OwnPlaceOn(Across), OwnPlaceOn(Up));

    /// <summary>The config's values on the axes that it does not vary, in words.</summary>
    internal string PartName => string.Join(" and ", new[] { Across, Up }
        .Select(axis => _own.OnlyValueOf(axis.Parameter) is { } value ? axis.Words(value) : null).OfType<string>());

    /// <summary>What differs from the sweep's middle cluster, apart from the axes.</summary>
    private List<ParameterDefinition> Changed { get; }

    internal static string[] ArgumentsOf(ParameterDefinition parameter, double value) =>
        ["--at", $"{parameter.Key}={Units.Format(value, parameter.Unit)}"];

    /// <summary>A point as a sweep of one scenario.</summary>
    internal SweepConfig ScenarioAt(double across, double up) =>
        _scenario.HeldAt(_scenario.Specs.With(Across.Parameter, new ConstantSpec(across)).With(Up.Parameter, new ConstantSpec(up)));

    internal ClusterTrials TrialsOf(ProtocolVersion version, CancellationToken stop) =>
        new(_scenario, OneCluster.Fixed(version), Across, Up, stop);

    /// <summary>Traces each version's regions. One whose trials are long gets coarser edges, and in the end is left out.</summary>
    internal List<ClusterPanel> Trace(IReadOnlyList<ProtocolVersion> versions, int cells, CancellationToken stop)
    {
        var events = Math.Min(_mostEventsOfPanel, _mostEvents / Math.Max(1, versions.Count));
        var traced = InParallel.Map(versions, version => Trace(version, cells, events, stop), stop);
        return [.. traced.OfType<ClusterPanel>()];
    }

    /// <inheritdoc cref="OwnValues.CapOf"/>
    internal string? RetentionCap()
    {
        static ChoiceSpec Ends(MapAxis axis) => new([axis.Axis.Min, axis.Axis.Max], [], whole: false);
        return OwnValues.CapOf(_scenario.Specs.With(Across.Parameter, Ends(Across)).With(Up.Parameter, Ends(Up)));
    }

    /// <summary>A place on the frame is moved just inside, where it has a region.</summary>
    private double? OwnPlaceOn(MapAxis axis) =>
        _own.OnlyValueOf(axis.Parameter) is { } value ? Math.Clamp(axis.Axis.FractionOf(value), 0.001, 0.999) : null;

    private string Describe(ParameterDefinition[] varied)
    {
        Fact[] main =
        [
            new(RecoveryParameters.VolumeBytes, "# volume"), new(VolumeParameters.WalCapacityBytes, "# WAL device"),
            new(VolumeParameters.RetentionBytes, "# retention"), new(VolumeParameters.WriteRate, "writes #"),
            new(VolumeParameters.CatchupRate, "replays #"), new(RecoveryParameters.RebuildRate, "copies #"), new(Outage, "outage of #"),
        ];
        var others = Changed.Except(MapFault.All.SelectMany(fault => fault.Certain))
            .Select(parameter => new Fact(parameter, $"{parameter.Key} #"));
        var facts = main.UnionBy(others, fact => fact.Parameter).Where(fact => !varied.Contains(fact.Parameter))
            .Select(fact => fact.Words.Replace("#", TextOf(fact.Parameter), StringComparison.Ordinal));
        var fault = (ValueOf(RestartProbability), ValueOf(AddressChangeProbability)) switch
        {
            _ when TextOf(Outages) == "0" => "stays connected",
            (0, _) => "is disconnected",
            (_, 0) => "restarts",
            _ => "restarts at a new address",
        };
        var burst = ValueOf(BurstProbability) == 0 ? "" : $"; writes burst to {TextOf(BurstFactor)}× for {TextOf(BurstDuration)}";
        var who = TextOf(VolumeParameters.Replicas) == "1" ? "The only replica" : "A replica";
        return $"One cluster: {string.Join(", ", facts)}, {Spelling.Of(_scenario.Durability.Modes[0])}. {who} {fault}{burst}.";
    }

    /// <summary>Five probes estimate the finest affordable resolution. If an attempt exceeds its budget, the next gets half.</summary>
    private ClusterPanel? Trace(ProtocolVersion version, int finest, long events, CancellationToken stop)
    {
        var trials = TrialsOf(version, stop);
        PointPx[] probes = [new(0.9, 0.9), new(0.9, 0.1), new(0.5, 0.5), new(0.1, 0.9), new(0.1, 0.1)];
        trials.Allow(events / _trialsOfGrid * probes.Length);
        Array.ForEach(probes, at => trials.KindAt(at.X, at.Y));
        var affordable = events * probes.Length / Math.Max(1, trials.Events);
        for (var cells = finest; cells >= _coarsestCells; cells /= 4)
        {
            if (affordable < _trialsOfGrid + (_trialsPerCell * cells))
            {
                continue;
            }

            trials.Allow(events);
            var outlines = Outlines.Trace(cells, trials.KindAt);
            if (!trials.IsExhausted && (outlines.Regions.Count <= _mostRegions || cells == _coarsestCells))
            {
                trials.Allow(events / 2);
                return new(version, outlines, new EdgeNamer(trials, outlines, Axes).Find(), trials.Count);
            }

            events /= trials.IsExhausted ? 2 : 1;
        }

        return null;
    }

    /// <summary>The retention of a variant that sets its own, unless that is a size which varies over the map.</summary>
    internal string OwnRetention(ProtocolVersion version)
    {
        var own = (version as Variant)?.Settings.GetValueOrDefault(VolumeParameters.RetentionBytes);
        if (own is AutoSpec)
        {
            return $"retention {MapAxis.TextOf(VolumeParameters.RetentionBytes, _scenario.Specs.For(version), _varied)}";
        }

        double At(double corner) => ScenarioAt(Across.ValueAt(corner), Up.ValueAt(corner)).Specs.For(OneCluster.Fixed(version))
            .Support(VolumeParameters.RetentionBytes).Min;
        return own is not null && At(0) == At(1) ? $"keeps {NumberText.Bytes(At(0))}" : "";
    }

    private double ValueOf(ParameterDefinition parameter) => _scenario.Specs.Support(parameter).Min;

    private string TextOf(ParameterDefinition parameter) =>
        Axes.Contains(parameter) ? parameter.Key : MapAxis.TextOf(parameter, _scenario.Specs, _varied);

    /// <summary>A parameter in words, in which # stands for its value.</summary>
    private sealed record Fact(ParameterDefinition Parameter, string Words);
}
