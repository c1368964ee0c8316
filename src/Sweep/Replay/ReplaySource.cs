using System.Text.Json.Nodes;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Sweep.Replay;

/// <summary>
/// A scenario from a sweep or script, replayed event by event with invariant checks. Its rows are filled, written and read exactly as in
/// a sweep.
/// </summary>
public abstract class ReplaySource
{
    private protected ReplaySource(in ScenarioParameters parameters, Fault[] timeline) => (Parameters, Timeline) = (parameters, timeline);

    /// <summary>The scenario's number in a sweep, or the script's name.</summary>
    public abstract string Name { get; }

    /// <summary>A one-line, free-text description.</summary>
    public abstract string Title { get; }

    /// <summary>Its name in a heading.</summary>
    public abstract string Heading { get; }

    /// <summary>The versions it can run under.</summary>
    public abstract IReadOnlyList<ProtocolVersion> Protocols { get; }

    /// <summary>The versions replayed by default.</summary>
    public abstract IReadOnlyList<ProtocolVersion> DefaultVersions { get; }

    /// <summary>Its parameters, without the settings of any variant.</summary>
    public ScenarioParameters Parameters { get; }

    /// <summary>Its faults.</summary>
    public IReadOnlyList<Fault> Timeline { get; }

    /// <summary>The first line of a trace under these versions.</summary>
    public abstract string Introduction(string versions);

    /// <summary>The columns of its row that are worth showing.</summary>
    public abstract IReadOnlyList<RowColumn> ColumnsOf(TrialRow row);

    /// <summary>The row under one of <see cref="Protocols"/>.</summary>
    /// <exception cref="Exception">The simulator violated an invariant. The message identifies the trial.</exception>
    public abstract TrialRow Row(ProtocolVersion protocol);

    /// <summary>Runs the trial under one of <see cref="Protocols"/>, passing each event to the sink.</summary>
    /// <returns>The final state.</returns>
    /// <exception cref="Exception">The last event passed to the sink violated an invariant. The message identifies the trial.</exception>
    public TraceState Trace(ProtocolVersion protocol, Action<TraceEvent> sink)
    {
        var invariants = new InvariantObserver();
        invariants.Reset();
        return Trace(protocol, sink, invariants);
    }

    /// <summary>Runs the trial under one of <see cref="Protocols"/> and collects all events.</summary>
    /// <inheritdoc cref="Trace(ProtocolVersion, Action{TraceEvent})"/>
    public TrialTrace Record(ProtocolVersion protocol)
    {
        var events = new List<TraceEvent>();
        return new(protocol, events, End: Trace(protocol, events.Add));
    }

    /// <summary>Lets tests substitute the invariant check.</summary>
    internal TraceState Trace<TCheck>(ProtocolVersion protocol, Action<TraceEvent> sink, TCheck check)
        where TCheck : struct, ITrialObserver
    {
        TraceState? end = null;
        var observers = new ObserverPair<TraceObserver, TCheck>(new TraceObserver(sink, state => end = state, protocol.Base), check);
        var parameters = ParametersOf(protocol);
        var scenario = new Scenario(in parameters, [.. Timeline]);
        var state = new TrialState();
        try
        {
            Simulation.Run(protocol.Base, in scenario, ref state, ref observers);
            return end!;
        }
        catch (ModelViolationException violation)
        {
            throw Failure(protocol, violation);
        }
    }

    /// <summary>Its parameters under one of <see cref="Protocols"/>.</summary>
    internal abstract ScenarioParameters ParametersOf(ProtocolVersion protocol);

    /// <summary>The key and value that identify the scenario in <see cref="JsonTrace"/>.</summary>
    internal abstract (string Key, JsonNode Name) Identity { get; }

    /// <summary>Wraps an invariant violation with the trial's identity.</summary>
    private protected abstract Exception Failure(ProtocolVersion protocol, ModelViolationException violation);
}

/// <summary>A trial's events and final state, which may be later than the last event.</summary>
public sealed record TrialTrace(ProtocolVersion Protocol, IReadOnlyList<TraceEvent> Events, TraceState End);

/// <summary>A scripted scenario.</summary>
internal sealed class ScriptReplay(NamedScenario scenario) : ReplaySource(scenario.Parameters, [.. scenario.Timeline])
{
    public override string Name => scenario.Name;

    public override string Title => scenario.Title;

    public override string Heading => Name;

    /// <summary>All built-in versions, regardless of the script's expectations, and its variants.</summary>
    public override IReadOnlyList<ProtocolVersion> Protocols => scenario.KnownVersions;

    /// <summary>The versions it is compared under.</summary>
    public override IReadOnlyList<ProtocolVersion> DefaultVersions => scenario.Versions;

    public static ScriptReplay Of(NamedScenario scenario) => new(scenario);

    public override string Introduction(string versions) => $"scenario {Name} under {versions}: {Title}";

    /// <summary>The version and outcome columns; the others describe drawn weather.</summary>
    public override IReadOnlyList<RowColumn> ColumnsOf(TrialRow row) => [row.Schema.Protocol, .. RowColumns.Outcome];

    public override TrialRow Row(ProtocolVersion protocol) => ScenarioComparison.RowsOf(scenario, [protocol])[0];

    internal override ScenarioParameters ParametersOf(ProtocolVersion protocol) => scenario.ParametersOf(protocol);

    internal override (string Key, JsonNode Name) Identity => ("script", Name);

    private protected override Exception Failure(ProtocolVersion protocol, ModelViolationException violation) =>
        new ScenarioFailedException(scenario, protocol, violation);
}
