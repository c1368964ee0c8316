namespace WalSweep.Engine;

/// <summary>Runs one scenario under one version and returns its outcome.</summary>
public static class Simulation
{
    /// <summary>The version of the model in spec/model.md. It goes up whenever an outcome changes, except by a correction (§24).</summary>
    public const int ModelVersion = 4;

    /// <summary>Runs a scenario under a protocol version.</summary>
    /// <param name="version">The protocol.</param>
    /// <param name="scenario">The parameters and the faults. They must not change during the trial.</param>
    /// <param name="state">The worker's buffer; any content, reused from trial to trial.</param>
    /// <returns>The outcome, in the buffer. Allocates nothing.</returns>
    /// <exception cref="ArgumentException">The scenario cannot be simulated. The message names the parameter or fault.</exception>
    /// <exception cref="ModelViolationException">A bug: the simulator broke its own rules, or a hook gave an illegal answer.</exception>
    public static ref readonly Outcome Run(ProtocolVersion version, in Scenario scenario, ref TrialState state)
    {
        ArgumentNullException.ThrowIfNull(version);
        ScenarioGuard.Check(in scenario);
        version.Run(in scenario, Scopes.Of(in scenario), ref state);
        return ref state.Outcome;
    }

    /// <summary>Runs a scenario under a protocol version with an observer.</summary>
    /// <inheritdoc cref="Run(ProtocolVersion, in Scenario, ref TrialState)"/>
    public static ref readonly Outcome Run<TObserver>(
        ProtocolVersion version, in Scenario scenario, ref TrialState state, scoped ref TObserver observer)
        where TObserver : struct, ITrialObserver
    {
        ArgumentNullException.ThrowIfNull(version);
        ScenarioGuard.Check(in scenario);
        version.Run(in scenario, ref state, ref observer);
        return ref state.Outcome;
    }

    /// <summary>Runs a single scenario without a buffer at hand.</summary>
    /// <inheritdoc cref="Run(ProtocolVersion, in Scenario, ref TrialState)"/>
    public static Outcome Run(ProtocolVersion version, in Scenario scenario)
    {
        var state = new TrialState();
        return Run(version, in scenario, ref state);
    }
}
