namespace WalSweep.Analysis.Trials;

/// <summary>Limits the samples whose size a report chooses. It counts events, not seconds, so all machines agree.</summary>
internal static class WorkBudget
{
    /// <summary>About five seconds of CPU time.</summary>
    internal const long Events = 100_000_000;

    /// <summary>The usual size of a sample outside a report: enough to know a share of 3 % to within a tenth of itself.</summary>
    internal const int Scenarios = 20_000;

    /// <summary>With fewer, one endless trial among them would look typical.</summary>
    private const int _probes = 256;

    /// <summary>How many of a sweep's first scenarios fit under its versions, judged by the first few. It is at least 1.</summary>
    /// <exception cref="Sweep.Running.TrialFailedException">The simulator failed.</exception>
    internal static int ScenariosOf(SweepConfig config, int most, long events = Events, CancellationToken stop = default)
    {
        var wanted = (int)Math.Min(config.Count, most);
        var simulator = new BatchSimulator(config, config.CreateSource()) { Runs = one => one.Record is null };
        var probed = 0;
        while (probed < Math.Min(wanted, _probes) && simulator.Events < events / 10)
        {
            simulator.Simulate(probed, 1, stop);
            probed++;
        }

        return (int)Math.Min(wanted, Math.Max(1, events * probed / Math.Max(1, simulator.Events)));
    }
}
