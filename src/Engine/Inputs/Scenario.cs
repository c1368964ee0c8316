using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// One scenario: parameters and a timeline of faults, both owned by the caller and only read. A trial is a pure
/// function of it and of the protocol.
/// </summary>
public readonly ref struct Scenario
{
    /// <summary>The numbers of the scenario.</summary>
    public readonly ref readonly ScenarioParameters Parameters;

    /// <summary>The faults in the order of their times; equal times happen in the order given.</summary>
    public readonly ReadOnlySpan<Fault> Timeline;

    /// <summary>Wraps the arguments without copying or validating them; see <see cref="Validate"/>.</summary>
    public Scenario(ref readonly ScenarioParameters parameters, ReadOnlySpan<Fault> timeline)
    {
        Parameters = ref parameters;
        Timeline = timeline;
    }

    /// <summary>False for the default value, which refers to nothing.</summary>
    internal bool HasParameters => !Unsafe.IsNullRef(in Parameters);

    /// <summary>
    /// Checks all rules that configs and scenario files must keep. That is stricter than <see cref="Simulation"/>, which
    /// refuses only what would be unsafe or give a wrong outcome.
    /// </summary>
    /// <returns>Each rule that is broken; empty if the scenario can be run.</returns>
    public List<ScenarioProblem> Validate()
    {
        if (!HasParameters)
        {
            return [new(null, default, ScenarioGuard.NoParameters)];
        }

        var problems = ScenarioRules.CheckParameters(in Parameters);
        ScenarioRules.CheckTimeline(in Parameters, Timeline, problems);
        return problems;
    }

    /// <summary>
    /// Finds what can be simulated but is probably a mistake, such as replicas that can never catch up. The scenario
    /// must keep the rules of <see cref="Validate"/>.
    /// </summary>
    /// <returns>What is odd and why; usually empty.</returns>
    public List<ScenarioProblem> Warnings() => HasParameters ? ScenarioWarnings.Find(in Parameters, Timeline) : [];

    /// <summary>A short description for messages.</summary>
    public override string ToString() => HasParameters
        ? string.Create(CultureInfo.InvariantCulture, $"{Parameters.Replicas} replicas, {Parameters.Durability}, {Timeline.Length} faults")
        : "no parameters";
}

/// <summary>A rule that a scenario breaks, or what is odd about it.</summary>
/// <param name="FaultIndex">The fault that breaks it, from 0; null if the parameters do.</param>
/// <param name="Fault">That fault.</param>
/// <param name="Rule">The rule or warning, as a sentence without a full stop.</param>
public readonly record struct ScenarioProblem(int? FaultIndex, Fault Fault, string Rule)
{
    /// <summary>The rule, prefixed with the fault that breaks it (counted from 1).</summary>
    public override string ToString() =>
        FaultIndex is { } index
            ? string.Create(CultureInfo.InvariantCulture, $"fault {index + 1} ({Fault.Kind} at {Fault.TimeS} s): {Rule}")
            : Rule;
}

/// <summary>The rules for a scenario's parameters (docs/config.md) and faults (spec/model.md §9).</summary>
internal static class ScenarioRules
{
    public const string OrderRule = "faults must be in the order of their times, none before 0";

    private const string _inflightRule = "inflight_entries must be at least 2·w·(2·latency + fsync) for the highest write rate w";

    private struct NodeCourse
    {
        public bool LinkDown;
        public bool Crashed;
        public bool Isolated;
        public bool HasStart;
        public bool HasSpike;
        public bool IsSlow;
        public double ExtraS;
        public double QuietUntilS;
    }

    /// <summary>Notes the rules that one fault breaks.</summary>
    private readonly struct Accuser(List<ScenarioProblem> problems, int faultIndex, Fault fault)
    {
        public void Require(bool holds, string rule)
        {
            if (!holds)
            {
                problems.Add(new(faultIndex, fault, rule));
            }
        }
    }

    /// <summary>Notes the rules that the parameters break.</summary>
    private readonly struct ParameterCheck(List<ScenarioProblem> problems) : IRangeCheck
    {
        public void Require(bool holds, string rule)
        {
            if (!holds)
            {
                problems.Add(new(null, default, rule));
            }
        }

        public void Require(double value, string name, string key, ValueRange valid)
        {
            if (!valid.Contains(value))
            {
                problems.Add(new(null, default, $"{key} must be {valid}"));
            }
        }

        public void Require(double value, string name, string key, ValueRange valid, ValueRange simulated) =>
            Require(value, name, key, valid);

        public void RequireWord(int value, string name, string key, int last, string words)
        {
            if (value < 0 || value > last)
            {
                problems.Add(new(null, default, $"{key} must be {words}"));
            }
        }
    }

    public static List<ScenarioProblem> CheckParameters(in ScenarioParameters p)
    {
        var problems = new List<ScenarioProblem>();
        var check = new ParameterCheck(problems);
        ParameterRanges.Check(in p, ref check);
        check.Require(ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS) < p.BarrierTimeoutS,
            "barrier_timeout must exceed the round trip of a barrier, 2·latency + fsync");
        check.Require(p.SnapshotLagBytes <= p.CheckpointWindowBytes,
            "snapshot_lag must not exceed checkpoint_window: the base's history would be gone");
        check.Require(p.WalCapacityBytes >= p.CheckpointWindowBytes, "wal_capacity_bytes must cover the checkpoint_window");
        return problems;
    }

    public static void CheckTimeline(in ScenarioParameters p, ReadOnlySpan<Fault> timeline, List<ScenarioProblem> problems)
    {
        var nodes = new NodeCourse[ScenarioParameters.MaxReplicas + 1];
        var lastNode = Math.Min(p.Replicas, ScenarioParameters.MaxReplicas);
        var controlPlaneDown = false;
        var baseNewer = false;
        var onlyStarts = true;
        var lastS = 0.0;
        if (!HoldsRate(in p, p.WriteRatePerS))
        {
            problems.Add(new(null, default, _inflightRule));
        }

        for (var index = 0; index < timeline.Length; index++)
        {
            var fault = timeline[index];
            var at = new Accuser(problems, index, fault);
            if (!(fault.TimeS >= lastS) || !double.IsFinite(fault.TimeS))
            {
                at.Require(false, OrderRule);
                return;
            }

            lastS = fault.TimeS;
            switch (fault.Kind)
            {
                case FaultKind.WriteRate:
                    at.Require(fault.Value >= 0 && double.IsFinite(fault.Value), "the write rate must not be negative");
                    at.Require(HoldsRate(in p, fault.Value) || problems.Exists(known => known.Rule == _inflightRule), _inflightRule);
                    break;
                case FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp:
                    at.Require(controlPlaneDown == (fault.Kind == FaultKind.ControlPlaneUp),
                        "control_plane_down and control_plane_up must come in turn");
                    controlPlaneDown = fault.Kind == FaultKind.ControlPlaneDown;
                    break;
                case FaultKind.PayloadLoss:
                    break;
                case FaultKind.CatchupRate:
                    at.Require(fault.Value > 0 && double.IsFinite(fault.Value), "the catch-up rate must be positive");
                    break;
                case FaultKind.RebuildRate:
                    at.Require(fault.Value > 0 && double.IsFinite(fault.Value), "the rebuild rate must be positive");
                    break;
                case FaultKind.BaseNewerStart or FaultKind.BaseNewerEnd:
                    at.Require(
                        baseNewer == (fault.Kind == FaultKind.BaseNewerEnd), "base_newer_start and base_newer_end must come in turn");
                    baseNewer = fault.Kind == FaultKind.BaseNewerStart;
                    break;
                case FaultKind.StartsLagging or FaultKind.StartsNeedingRebuild:
                    CheckStart(lastNode, fault, onlyStarts, nodes, at);
                    continue;
                default:
                    if (fault.Node < 0 || fault.Node > lastNode)
                    {
                        at.Require(false, $"node must be 0 to {lastNode}");
                        break;
                    }

                    CheckNodeFault(in p, fault, ref nodes[fault.Node], at);
                    break;
            }

            onlyStarts = false;
        }
    }

    private static bool HoldsRate(in ScenarioParameters p, double writeRatePerS) =>
        p.InflightEntries >= 2 * writeRatePerS * ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS);

    private static void CheckStart(int lastNode, Fault fault, bool onlyStarts, Span<NodeCourse> nodes, Accuser at)
    {
        if (fault.Node < 1 || fault.Node > lastNode)
        {
            at.Require(false, $"node must be a replica, 1 to {lastNode}");
            return;
        }

        at.Require(onlyStarts && fault.TimeS == 0, "what a trial starts with stands at time 0, before every other fault");
        at.Require(fault.Value >= 0 && double.IsFinite(fault.Value), "the entries missed must not be negative");
        at.Require(!nodes[fault.Node].HasStart, "a node can start in one state only");
        nodes[fault.Node].HasStart = true;
    }

    private static void CheckNodeFault(in ScenarioParameters p, Fault fault, ref NodeCourse node, Accuser at)
    {
        switch (fault.Kind)
        {
            case FaultKind.LinkDown or FaultKind.LinkUp:
                at.Require(node.LinkDown == (fault.Kind == FaultKind.LinkUp), "link_down and link_up of a node must come in turn");
                node.LinkDown = fault.Kind == FaultKind.LinkDown;
                break;
            case FaultKind.Crash or FaultKind.RestartSameAddress or FaultKind.RestartNewAddress:
                at.Require(node.Crashed == (fault.Kind != FaultKind.Crash), "crash and restart of a node must come in turn");
                node.Crashed = fault.Kind == FaultKind.Crash;
                break;
            case FaultKind.DiskLoss:
                at.Require(!node.Crashed, "disk_loss includes a crash, so the node must be running");
                node.Crashed = true;
                break;
            case FaultKind.IsolationStart or FaultKind.IsolationEnd:
                at.Require(node.Isolated == (fault.Kind == FaultKind.IsolationEnd),
                    "isolation_start and isolation_end of a node must come in turn");
                node.Isolated = fault.Kind == FaultKind.IsolationStart;
                break;
            case FaultKind.SpikeStart:
                at.Require(!node.HasSpike && fault.TimeS >= node.QuietUntilS,
                    "spikes of a node do not overlap, with 2·(latency + extra) + fsync of quiet between them");
                at.Require(fault.Value > 0 && double.IsFinite(fault.Value), "the extra latency must be positive");
                node.HasSpike = true;
                node.ExtraS = fault.Value;
                break;
            case FaultKind.SpikeEnd:
                at.Require(node.HasSpike, "spike_end needs a spike_start before it");
                node.HasSpike = false;
                node.QuietUntilS = fault.TimeS + (2 * (p.LatencyS + node.ExtraS)) + p.FsyncS;
                break;
            case FaultKind.SlowStart or FaultKind.SlowEnd:
                at.Require(node.IsSlow == (fault.Kind == FaultKind.SlowEnd), "slow_start and slow_end of a node must come in turn");
                at.Require(fault.Kind == FaultKind.SlowEnd || (fault.Value > 0 && double.IsFinite(fault.Value)),
                    "the rate of a slow node must be positive");
                node.IsSlow = fault.Kind == FaultKind.SlowStart;
                break;
            default:
                at.Require(false, "not a fault of a node");
                break;
        }
    }
}
