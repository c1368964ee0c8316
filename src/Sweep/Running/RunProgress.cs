namespace WalSweep.Sweep.Running;

/// <summary>A sweep's progress: its total scenarios, those finished before and during this run, and this run's elapsed seconds.</summary>
public readonly record struct RunProgress(long Count, long DoneBefore, long DoneNow, double ElapsedS)
{
    /// <summary>Scenarios done by this and earlier runs.</summary>
    public long Done => DoneBefore + DoneNow;

    /// <summary>The share of all scenarios that is done, 0 to 1.</summary>
    public double Share => (double)Done / Count;

    /// <summary>Scenarios a second of this run; 0 at its beginning.</summary>
    public double ScenariosPerS => ElapsedS > 0 ? DoneNow / ElapsedS : 0;

    /// <summary>Seconds left at the current rate; infinite until there is a rate.</summary>
    public double RemainingS => Done >= Count ? 0 : (Count - Done) / ScenariosPerS;

    /// <inheritdoc cref="RunOptions.Duration"/>
    internal TimeSpan? Duration { get; init; }

    /// <summary>The seconds until so many more scenarios are done, or the duration is over.</summary>
    internal double SecondsFor(long scenarios) =>
        Math.Min(scenarios / ScenariosPerS, Math.Max(0, (Duration?.TotalSeconds ?? double.PositiveInfinity) - ElapsedS));

    /// <summary>The same with the count that the run will probably reach.</summary>
    internal RunProgress ForItsDuration() =>
        Duration is null || DoneNow == 0 ? this : this with { Count = Done + (long)(ScenariosPerS * SecondsFor(Count - Done)) };
}

/// <summary>Receives the progress of a sweep, on the thread that started it.</summary>
public interface IProgressSink
{
    /// <summary>The time between two reports.</summary>
    TimeSpan Interval { get; }

    /// <summary>Receives the progress.</summary>
    void Report(in RunProgress progress);
}
