namespace WalSweep.Tests.Engine.Naive;

/// <summary>The naive simulator's outcome, causes and event labels for a scenario, or the reason why it does not fit the grid.</summary>
internal sealed record NaiveResult(Outcome? Outcome, IReadOnlySet<Cause> Causes, IReadOnlySet<string> Words, string? OffGrid)
{
    /// <summary>Whether the primary of a new term began to serve while a stale primary still served.</summary>
    public bool HadTwoPrimaries { get; init; }

    /// <summary>
    /// Whether no primary serves at the end, some logs have every acknowledged entry, and each of them is hollow below the last commit.
    /// </summary>
    public bool LostPayloads { get; init; }
}

/// <summary>
/// The second simulator. It follows spec/model.md literally and shares no code with the engine. It steps on a grid of dt = 2^-k
/// seconds, and rejects scenarios with an event between two grid points.
/// </summary>
internal static class NaiveSimulator
{
    /// <summary>Runs one trial; every event goes to the trace, if there is one.</summary>
    public static NaiveResult Run(
        in ScenarioParameters p, IReadOnlyList<Fault> timeline, ProtocolVersion version, Grid grid, TextWriter? trace = null)
    {
        try
        {
            var trial = new NaiveTrial(new GridParameters(in p, version, grid), timeline, grid, trace);
            return new NaiveResult(trial.Run(), trial.Causes, trial.Words, null)
            {
                HadTwoPrimaries = trial.HadTwoPrimaries,
                LostPayloads = trial.LostPayloads,
            };
        }
        catch (OffGridException offGrid)
        {
            return new NaiveResult(null, new HashSet<Cause>(), new HashSet<string>(), offGrid.Message);
        }
    }
}
