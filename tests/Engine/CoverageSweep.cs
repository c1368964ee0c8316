namespace WalSweep.Tests.Engine;

/// <summary>The first scenario of a sweep that reaches each transition and reason, for each version.</summary>
internal sealed class CoverageSweep
{
    public const int Seed = 4711;
    public const int RandomCount = 15_000;
    public const int FailoverCount = 10_000;

    /// <summary>With the two scripted ones.</summary>
    public const int TotalCount = 2 + RandomCount + FailoverCount;

    public const int CommittedCount = 5_000;

    /// <summary>The numbers of the two scripted scenarios: the first and the last.</summary>
    public const int Scripted = 0;

    /// <inheritdoc cref="Scripted"/>
    public const int LastScripted = TotalCount - 1;

    private static readonly Lazy<CoverageSweep> _ofRandomScenarios = new(RunRandomScenarios);

    private readonly Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), int> _firstTransitions = [];
    private readonly Dictionary<(ProtocolVersion Version, Cause Reason), int> _firstReasons = [];
    private readonly TransitionLog _log = new();
    private TrialState _state;

    /// <summary>
    /// The random sweep, run once for all tests. It starts with <see cref="CutInTheFinalBarrier"/>. Then come <see cref="RandomCount"/>
    /// replica outages, the failovers, and <see cref="NobodyEligible"/>.
    /// </summary>
    public static CoverageSweep OfRandomScenarios => _ofRandomScenarios.Value;

    /// <summary>The causes seen for each transition.</summary>
    public Dictionary<(ProtocolVersion Version, ReplicaState From, ReplicaState To), SortedSet<Cause>> Causes { get; } = [];

    /// <summary>The first scenarios of a committed sweep, as its rows number them.</summary>
    public static CoverageSweep OfCommitted(string config)
    {
        var sweep = new CoverageSweep();
        var source = ConfigReader.Load(ShippedConfigs.PathOf(config)).CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        for (var index = 0; index < CommittedCount; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            sweep.Add(index, new Scenario(in parameters, timeline.AsSpan(0, faults)));
        }

        return sweep;
    }

    /// <summary>The first scenario in which a transition happens under a version, or null.</summary>
    public int? First(ProtocolVersion version, ReplicaState from, ReplicaState to) =>
        _firstTransitions.TryGetValue((version, from, to), out var index) ? index : null;

    /// <summary>The first scenario that has a reason under a version, or null.</summary>
    public int? First(ProtocolVersion version, Cause reason) => _firstReasons.TryGetValue((version, reason), out var index) ? index : null;

    private static CoverageSweep RunRandomScenarios()
    {
        var sweep = new CoverageSweep();
        var scenarios = new RandomScenarios(Seed);
        var failovers = new RandomFailovers(Seed);
        for (var index = Scripted; index < TotalCount; index++)
        {
            var scenario = index == Scripted ? CutInTheFinalBarrier() : index == LastScripted ? NobodyEligible()
                : index <= RandomCount ? scenarios.Next() : failovers.Next();
            sweep.Add(index, scenario.Scenario);
        }

        return sweep;
    }

    private void Add(int index, Scenario scenario)
    {
        foreach (var version in ProtocolVersion.All)
        {
            _log.Entries.Clear();
            _firstReasons.TryAdd((version, _log.Run(version, in scenario, ref _state).Reason), index);
            foreach (var (_, from, to, cause) in _log.Entries)
            {
                _firstTransitions.TryAdd((version, from, to), index);
                (Causes.TryGetValue((version, from, to), out var causes) ? causes : Causes[(version, from, to)] = []).Add(cause);
            }
        }
    }

    /// <summary>Too rare for chance: the primary crashes for good while the only replica is being copied.</summary>
    private static TestScenario NobodyEligible() => new(
        new ScenarioParameters { Replicas = 1, Durability = Durability.BestEffort, HorizonS = 100 },
        [new(0, FaultKind.StartsNeedingRebuild, 1), new(15, FaultKind.Crash, 0)]);

    /// <summary>
    /// Too rare for chance: V1 finds at its cycle that nothing was missed (no writes came), and the link fails again within the
    /// one round trip that the final barrier takes.
    /// </summary>
    private static TestScenario CutInTheFinalBarrier() => new(
        new ScenarioParameters { Replicas = 1, WriteRatePerS = 0, LatencyS = 0.03, ControlPhaseS = 5 },
        [new(1, FaultKind.LinkDown, 1), new(2, FaultKind.LinkUp, 1), new(5.04, FaultKind.LinkDown, 1), new(6, FaultKind.LinkUp, 1)]);
}
