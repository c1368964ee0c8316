using System.Diagnostics;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Helps .NET to compile early what a sweep needs. Until the simulator is optimised, a trial takes several times as
/// long, and that is much of the time of a short sweep.
/// </summary>
internal static class WarmUp
{
    /// <summary>After this many scenarios, the methods that most trials call are waiting for the optimising compiler.</summary>
    private const int _scenarios = 1536;

    /// <summary>One thread simulates about this many scenarios while those methods are compiled. A full part has more.</summary>
    private const int _scenariosWhileCompiling = 60_000;

    private const int _longestWaitMs = 2000;
    private const int _pollMs = 10;

    /// <summary>
    /// Simulates the first scenarios of a sweep in the background, while its folder is prepared. Outcomes and failures are
    /// thrown away: the sweep itself meets them again.
    /// </summary>
    public static void Begin(SweepConfig config, CancellationToken stop) => _ = Task.Run(() => Simulate(config, stop), stop);

    /// <summary>Holds back the worker that would take the last free processor, so that the compiler can have it.</summary>
    /// <param name="scenariosDone">How far the other workers are.</param>
    /// <param name="stop">Ends the wait.</param>
    public static void LeaveProcessorToCompiler(Func<long> scenariosDone, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        while (scenariosDone() < _scenariosWhileCompiling && clock.ElapsedMilliseconds < _longestWaitMs && !stop.IsCancellationRequested)
        {
            Thread.Sleep(_pollMs);
        }
    }

    private static void Simulate(SweepConfig config, CancellationToken stop)
    {
        var batch = new ScenarioBatch(config.CreateSource(), config.Protocols.Count, capacity: 1);
        var state = new TrialState();
        for (long number = 0; number < Math.Min(_scenarios, config.Count) && !stop.IsCancellationRequested; number++)
        {
            batch.Clear();
            var drawn = batch.Draw(number);
            foreach (var version in config.Protocols)
            {
                version.Run(batch.ScenarioOf(in drawn), drawn.Scope, ref state);
            }
        }
    }
}
