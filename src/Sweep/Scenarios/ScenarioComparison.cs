using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Scenarios;

/// <summary>A scenario with a result for each version, in the requested order. Its rows are checked against the expectations.</summary>
internal sealed record ScenarioComparison(NamedScenario Scenario, IReadOnlyList<ScenarioResult> Results)
{
    /// <summary>Runs a scenario under each of its <see cref="NamedScenario.Versions"/>, checking invariants after every event.</summary>
    /// <exception cref="ScenarioFailedException">The simulator broke an invariant or returned an impossible outcome.</exception>
    public static ScenarioComparison Run(NamedScenario scenario) => Run(scenario, scenario.Versions);

    /// <summary>Runs a scenario under some versions. Expectations for others are not checked.</summary>
    /// <inheritdoc cref="Run(NamedScenario)"/>
    public static ScenarioComparison Run(NamedScenario scenario, IReadOnlyList<ProtocolVersion> versions)
    {
        var rows = RowsOf(scenario, versions);
        return new(
            scenario, [.. versions.Select((version, index) => new ScenarioResult(version, rows[index], scenario.ExpectedOf(version)))]);
    }

    /// <summary>One row per version, in order.</summary>
    /// <exception cref="ScenarioFailedException">The simulator broke an invariant or returned an impossible outcome.</exception>
    internal static IReadOnlyList<TrialRow> RowsOf(NamedScenario scenario, IReadOnlyList<ProtocolVersion> versions)
    {
        var trials = versions.Distinct().ToDictionary(version => version, version => Simulate(scenario, version));
        var rows = RowsOf(scenario, versions, (_, version) => trials[version].Outcome);
        foreach (var (row, version) in rows.Zip(versions))
        {
            row.HadTwoPrimaries = Promises.Has(trials[version].Broken, Promise.TwoPrimaries);
        }

        return rows;
    }

    /// <summary>Lets tests replace the simulator.</summary>
    internal static IReadOnlyList<TrialRow> RowsOf(
        NamedScenario scenario, IReadOnlyList<ProtocolVersion> versions, Func<NamedScenario, ProtocolVersion, Outcome> simulate)
    {
        var schema = new RowSchema([.. versions.Select(version => version.Name)], []);
        var rows = new RowBuffer(schema, scenarioCapacity: 1);
        rows.Begin(0, [], default);
        for (var index = 0; index < versions.Count; index++)
        {
            var outcome = simulate(scenario, versions[index]);
            try
            {
                rows.Add(index, in outcome);
            }
            catch (ArgumentException refusal)
            {
                throw new ScenarioFailedException(scenario, versions[index], refusal);
            }
        }

        // A round trip through Parquet gives the same values as a sweep's rows, without a second mapping from fields to columns.
        using var file = new MemoryStream();
        var writer = new ParquetTableWriter(schema.Table);
        writer.Begin(file, schema.Metadata);
        writer.WriteRowGroup(rows.Rows);
        writer.End();
        using var reader = RowReader.Open(file.ToArray(), scenario.Name);
        return [.. versions.Select((_, index) => TrialRow.Read(reader, index))];
    }

    private static (Outcome Outcome, int Broken) Simulate(NamedScenario scenario, ProtocolVersion version)
    {
        var parameters = scenario.ParametersOf(version);
        var invariants = new InvariantObserver();
        invariants.Reset();
        var state = new TrialState();
        try
        {
            var outcome = Simulation.Run(version.Base, new Scenario(in parameters, [.. scenario.Timeline]), ref state, ref invariants);
            return (outcome with { LostEntries = Promises.LostEntriesIn(in state) }, Promises.BrokenIn(in state));
        }
        catch (ModelViolationException violation)
        {
            throw new ScenarioFailedException(scenario, version, violation);
        }
    }
}

/// <summary>The result of a scenario under one version.</summary>
/// <param name="Version">The version.</param>
/// <param name="Row">Its row.</param>
/// <param name="Expected">What is expected of it.</param>
internal sealed record ScenarioResult(ProtocolVersion Version, TrialRow Row, IReadOnlyList<Expectation> Expected)
{
    public IEnumerable<Expectation> Failed => Expected.Where(expectation => !Holds(expectation));

    /// <summary>What is expected of a column; null if nothing is.</summary>
    public Expectation? Of(RowColumn column) => Expected.FirstOrDefault(expectation => expectation.Column == column);

    public bool Holds(Expectation expectation) => expectation.Holds(Row[expectation.Column]);
}

/// <summary>The simulator failed on a scripted scenario: a bug, never a modelled failure.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="version">The version it was run under.</param>
/// <param name="cause">What went wrong.</param>
internal sealed class ScenarioFailedException(NamedScenario scenario, ProtocolVersion version, Exception cause)
    : Exception($"the simulator failed on scenario {scenario.Name} under {version}: {cause.Message}", cause)
{
    /// <summary>The scenario's file, for replay.</summary>
    public string File { get; } = scenario.File;

    /// <summary>The version it was run under.</summary>
    public ProtocolVersion Version { get; } = version;
}
