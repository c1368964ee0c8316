namespace WalSweep.Analysis.Measures;

// A share, seen as an event that a single trial has or lacks.
internal sealed partial record Measure
{
    /// <summary>Values read a trial through an object. A search reads millions, so each thread reuses one.</summary>
    private static readonly ThreadLocal<FinishedTrial> _reader = new(() => new());

    /// <summary>What a version does in a trial that has it, as in "V2 rebuilds". If more is better, it says the opposite.</summary>
    internal string Verb { get => field ?? $"has the result \"{Heading}\""; private init; }

    /// <summary>A value in one trial.</summary>
    internal static double Read(TrialValue value, in TrialRecord trial) => value.In(_reader.Value!.Hold(in trial));

    internal bool HappensIn(in TrialRecord trial) => Read(Value!, in trial) > 0;
}
