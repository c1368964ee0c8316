using System.Reflection;

namespace WalSweep.Tests.Engine;

/// <summary>Run rejects arguments that are unsafe or would give a wrong outcome, and names the cause. It accepts the rest.</summary>
[Sampled]
public class RunArgumentTests
{
    private const double _infinity = double.PositiveInfinity;

    private static readonly Fault[] _outage = [new(1, FaultKind.LinkDown, Node: 1), new(6, FaultKind.LinkUp, Node: 1)];
    private static readonly ScenarioParameters _usual = new();
    private static readonly FieldInfo[] _numbers =
        [.. typeof(ScenarioParameters).GetFields().Where(field => field.FieldType == typeof(double))];

    private static readonly (string Message, Fault[] Timeline)[] _wrongTimelines =
    [
        ("fault 1 (Crash at NaN s): …order", [new(double.NaN, FaultKind.Crash, 1)]),
        ("fault 1 (Crash at -1 s): …order", [new(-1, FaultKind.Crash, 1)]),
        ("fault 2 (Crash at 1 s): …order", [new(2, FaultKind.Crash, 1), new(1, FaultKind.Crash, 2)]),
        ("fault 1 (22 at 1 s): …FaultKind", [new(1, Enum.GetValues<FaultKind>().Max() + 1, 1)]),
        ("fault 1 (32 at 1 s): …FaultKind", [new(1, (FaultKind)32, 100_000)]),
        ("fault 3 (LinkUp at 7 s): …link…down", [.. _outage, new(7, FaultKind.LinkUp, 1)]),
        ("fault 2 (RestartNewAddress at 2 s): …crash", [new(1, FaultKind.Crash, 2), new(2, FaultKind.RestartNewAddress, 1)]),
        ("fault 1 (SpikeEnd at 1 s): …no spike", [new(1, FaultKind.SpikeEnd, 1)]),
        ("fault 2 (SpikeStart at 2 s): …last spike", [new(1, FaultKind.SpikeStart, 1, 1), new(2, FaultKind.SpikeStart, 1, 1)]),
        ("fault 1 (SpikeStart at 1 s): …latency", [new(1, FaultKind.SpikeStart, 1, -1)]),
        ("fault 1 (WriteRate at 1 s): …rate…finite", [new(1, FaultKind.WriteRate, Value: double.NaN)]),
        ("fault 1 (CatchupRate at 1 s): …rate…finite", [new(1, FaultKind.CatchupRate, Value: _infinity)]),
        ("fault 1 (RebuildRate at 1 s): …rate…finite", [new(1, FaultKind.RebuildRate, Value: _infinity)]),
        ("fault 1 (SlowStart at 1 s): …rate…0 or more", [new(1, FaultKind.SlowStart, 1, -1)]),
        ("fault 1 (StartsLagging at 0 s): …replica", [new(0, FaultKind.StartsLagging, 0, 5)]),
        ("fault 1 (StartsLagging at 0 s): …missed", [new(0, FaultKind.StartsLagging, 1, -5)]),
        ("fault 1 (StartsLagging at 1 s): …starting state", [new(1, FaultKind.StartsLagging, 1, 5)]),
        ("fault 2 (StartsLagging at 0 s): …starting state", [new(0, FaultKind.Crash, 0), new(0, FaultKind.StartsLagging, 1, 5)]),
        ("fault 2 (StartsLagging at 0 s): …starting state", [new(0, FaultKind.Crash, 1), new(0, FaultKind.StartsLagging, 1, 5)]),
    ];

    private static readonly (string Message, ScenarioParameters Parameters)[] _wrongParameters =
    [
        ("Replicas…1 to 4… 0", _usual with { Replicas = 0 }),
        ("Replicas…1 to 4… 5", _usual with { Replicas = ScenarioParameters.MaxReplicas + 1 }),
        ("Replicas…1 to 4… -1", _usual with { Replicas = -1 }),
        ("Replicas…1 to 4… 0", default),
        ("Durability… 3", _usual with { Durability = Enum.GetValues<Durability>().Max() + 1 }),
        ("RebuildTail ", _usual with { RebuildTail = Enum.GetValues<RebuildTail>().Max() + 1 }),
        ("RebuildTail ", _usual with { RebuildTail = (RebuildTail)(-1) }),
        ("LeaseRenewal ", _usual with { LeaseRenewal = LeaseRenewal.Assumed + 1 }),
        ("RebuildTarget ", _usual with { RebuildTarget = RebuildTarget.Beside + 1 }),
        ("EntryBytes…positive and finite", _usual with { EntryBytes = 0 }),
        ("CatchupRatePerS…finite", _usual with { CatchupRatePerS = _infinity }),
        ("ReconnectIntervalS…positive", _usual with { ReconnectIntervalS = 0 }),
        ("BarrierTimeoutS…round trip", _usual with { LatencyS = 1 }),
        ("StaleClientShare…0 to 1", _usual with { StaleClientShare = 1.5 }),
        ("EventBudget…0 or more", _usual with { EventBudget = -1 }),
    ];

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(33)]
    [InlineData(100_000)]
    [InlineData(-1)]
    [InlineData(int.MinValue)]
    public void A_fault_on_a_nonexistent_node_is_rejected(int node)
    {
        foreach (var fault in Enum.GetValues<FaultKind>().Select(kind => new Fault(7, kind, node, 1)).Where(fault => fault.NamesNode))
        {
            var message = FormattableString.Invariant($"fault 3 ({fault.Kind} at 7 s): …0 to 2… {node}");
            AssertRefused(message, _usual, [.. _outage, fault]);
        }
    }

    [Fact]
    public void An_invalid_fault_is_rejected_and_named() =>
        Assert.All(_wrongTimelines, wrong => AssertRefused(wrong.Message, _usual, wrong.Timeline));

    [Fact]
    public void An_invalid_parameter_is_rejected_and_named() =>
        Assert.All(_wrongParameters, wrong => AssertRefused(wrong.Message, wrong.Parameters, []));

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.NegativeInfinity)]
    public void Every_numeric_parameter_rejects_NaN_and_negative_infinity(double value) =>
        Assert.All(_numbers, field => AssertRefused($"{field.Name} ", With(_usual, field, value), _outage));

    [Fact]
    public void Missing_arguments_are_refused()
    {
        Assert.Throws<ArgumentNullException>("version", () => Simulation.Run(null!, new Scenario(in _usual, _outage)));
        Assert.Throws<ArgumentException>("scenario", () => Simulation.Run(ProtocolVersion.V2, default));
        Assert.Contains("has no parameters", Assert.Single(default(Scenario).Validate()).Rule, StringComparison.Ordinal);
        Assert.Throws<ArgumentNullException>("name", () => ProtocolVersion.Create<ProtocolV2>(null!, "Mine"));
        Assert.Throws<ArgumentNullException>("label", () => ProtocolVersion.Create<ProtocolV2>("mine", null!));
    }

    [Fact]
    public void Validate_reports_nodes_beyond_the_replica_limit_without_crashing()
    {
        var p = _usual with { Replicas = 9 };
        var problems = new Scenario(in p, [new(0, FaultKind.StartsLagging, 8), new(1, FaultKind.Crash, 7)]).Validate();
        MessageAssert.Fits("replicas…1 to 4\nnode…1 to 4\nnode…0 to 4", string.Join('\n', problems.Select(problem => problem.Rule)));
    }

    [Fact]
    public void A_trial_that_never_ends_needs_a_finite_horizon()
    {
        var refusal = Assert.Throws<ArgumentException>(() => Run(_usual with { HorizonS = _infinity }, _outage[..1]));
        MessageAssert.Fits("HorizonS…finite…", refusal.Message);
    }

    [Fact]
    public void A_fault_that_changes_during_the_trial_is_refused()
    {
        var observer = new TimelineChanger([.. _outage]);
        var state = new TrialState();
        var refusal = Assert.Throws<ArgumentException>(
            () => Simulation.Run(ProtocolVersion.V2, new Scenario(in _usual, observer.Timeline), ref state, ref observer));
        MessageAssert.Fits("fault 2 (LinkUp at 6 s): …0 to 2… 100000…", refusal.Message);
    }

    /// <summary>Each has a value that Validate rejects but that does not affect this outage.</summary>
    [Fact]
    public void Run_accepts_harmless_values_that_Validate_rejects()
    {
        var expected = OutcomeText.Of(Run(_usual, _outage));
        TestScenario[] harmless =
        [
            new(_usual with { HorizonS = _infinity }, _outage),
            new(_usual with { WalCapacityBytes = _infinity }, _outage),
            new(_usual with { InflightEntries = 0 }, _outage),
            new(_usual with { SnapshotLagBytes = 1e9 }, _outage),
            new(_usual with { RebuildAttempts = 0, RebuildBackoffS = 0, LeaseTimeoutS = 0, ControlPhaseS = -3 }, _outage),
            new(_usual, [.. _outage, new(_infinity, FaultKind.Crash, 1)]),
        ];
        Assert.All(harmless, scenario =>
        {
            Assert.NotEmpty(scenario.Scenario.Validate());
            Assert.Equal(expected, OutcomeText.Of(scenario.Run(ProtocolVersion.V2)));
        });

        var recoveryS = Run(_usual, _outage).RecoveryS;
        Assert.Equal(recoveryS, Run(_usual, [_outage[0], _outage[0] with { TimeS = 3 }, _outage[1]]).RecoveryS);
        Assert.Equal(recoveryS, Run(_usual, [.. _outage, new(60, FaultKind.WriteRate, Node: 99, Value: 1e6)]).RecoveryS);
        Assert.Equal(recoveryS, Run(_usual with { RetentionBytes = _infinity }, _outage).RecoveryS);
        Assert.Equal(RecoveryPath.Catchup, Run(_usual with { LatencyS = 0, FsyncS = 0 }, _outage).Path);
    }

    [Fact]
    public void Extreme_values_are_rejected_or_simulated_without_a_crash()
    {
        double[] extremes = [0, -0.0, double.Epsilon, 1e-9, 1, 1e18, double.MaxValue, _infinity];
        var (random, scenarios, state) = (new Random(1), new RandomFailovers(TestSample.Seed + 1), new TrialState());
        var (count, simulated) = (TestSample.IsLong ? 1_000_000 : 10_000, 0);
        for (var index = 0; index < count; index++)
        {
            var drawn = scenarios.Next();
            var p = drawn.Parameters with { EventBudget = 500 };
            for (var changes = random.Next(1, 4); changes > 0; changes--)
            {
                p = With(p, _numbers[random.Next(_numbers.Length)], extremes[random.Next(extremes.Length)]);
            }

            var version = ProtocolVersion.All[index % ProtocolVersion.All.Count];
            var failure = Record.Exception(() => Simulation.Run(version, new Scenario(in p, drawn.Timeline), ref state));
            simulated += failure is null ? 1 : 0;
            var isRefused = failure is ArgumentException { ParamName: "scenario" }
                && new Scenario(in p, drawn.Timeline).Validate().Count > 0;
            Assert.True(failure is null or ModelViolationException || isRefused, $"scenario {index}, {version}: {failure}");
        }

        Assert.InRange(simulated, count / 2, count * 0.95);
    }

    private static Outcome Run(ScenarioParameters p, Fault[] timeline) => Simulation.Run(ProtocolVersion.V2, new Scenario(in p, timeline));

    private static ScenarioParameters With(ScenarioParameters p, FieldInfo field, double value)
    {
        object boxed = p;
        field.SetValue(boxed, value);
        return (ScenarioParameters)boxed;
    }

    private static void AssertRefused(string message, ScenarioParameters p, Fault[] timeline)
    {
        var (state, observer) = (new TrialState(), new InvariantObserver());
        Action[] overloads =
        [
            () => Simulation.Run(ProtocolVersion.V2, new Scenario(in p, timeline)),
            () => Simulation.Run(ProtocolVersion.V15, new Scenario(in p, timeline), ref state),
            () => Simulation.Run(ProtocolVersion.V1, new Scenario(in p, timeline), ref state, ref observer),
        ];
        foreach (var run in overloads)
        {
            MessageAssert.Fits(message + "…", Assert.Throws<ArgumentException>("scenario", run).Message);
        }

        Assert.NotEmpty(new Scenario(in p, timeline).Validate());
    }

    private readonly record struct TimelineChanger(Fault[] Timeline) : ITrialObserver
    {
        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault) =>
            Timeline[1] = Timeline[1] with { Node = 100_000 };
    }
}
