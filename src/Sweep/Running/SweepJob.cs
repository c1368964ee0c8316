using WalSweep.Sweep.Config;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>State shared by a run's workers. Estimates override the sweep's <paramref name="rowsEvery"/>.</summary>
internal sealed class SweepJob(SweepConfig config, RunOptions options, long rowsEvery)
{
    public SweepConfig Config { get; } = config;

    public RunOptions Options { get; } = options;

    public long RowsEvery { get; } = rowsEvery;

    public ScenarioSource Source { get; } = config.CreateSource();

    /// <summary>The versions, in the order of the rows.</summary>
    public ProtocolVersion[] Protocols { get; } = [.. config.Protocols];

    /// <summary>By version. A run that checks invariants simulates every trial.</summary>
    public Shortcut[] Shortcuts { get; } = options.Check ? [.. config.Protocols.Select(Shortcut.None)] : Shortcut.AllOf(config, _ => true);

    public RowSchema Schema { get; } = SweepColumns.SchemaOf(config);

    public IReadOnlyList<KeyValuePair<string, string>> Metadata { get; } = SweepColumns.MetadataOf(config);

    /// <summary>The job as earlier releases ran it (spec/model.md §24). Such trials can break invariants, so it checks none.</summary>
    public IEnumerable<SweepJob> AsInEarlierReleases() => Config.AsInEarlierReleases().Select(earlier =>
        new SweepJob(earlier, new RunOptions { Origin = Options.Origin, Threads = 1, CreateTally = Options.CreateTally }, RowsEvery));

    public TrialFailedException FailureOf(long scenario, int protocolIndex, Exception cause) =>
        new(Options.Origin, Config.Seed, scenario, Protocols[protocolIndex].Name, cause);

    /// <summary>Outcomes are stored and counted a column at a time, so the trial itself is not known.</summary>
    public TrialFailedException ImpossibleOutcomeNear(long scenario, Exception refusal) =>
        FailureOf(scenario, 0, new ModelViolationException(
            $"a trial of this scenario or of one near it, under any version, has an impossible outcome: {refusal.Message}"));
}

/// <summary>The simulator failed, which is always a bug. Identifies the trial for replay.</summary>
public sealed class TrialFailedException(string origin, ulong seed, long scenario, string protocol, Exception cause) : Exception(
    FormattableString.Invariant($"the simulator failed on scenario {scenario} under {protocol} (seed {seed}): {cause.Message}"), cause)
{
    /// <summary>The results folder or config from which the trial can be replayed.</summary>
    public string Origin { get; } = origin;

    /// <summary>Number of the scenario.</summary>
    public long Scenario { get; } = scenario;

    /// <summary>Name of the protocol.</summary>
    public string Protocol { get; } = protocol;
}
