using WalSweep.Analysis.Checking;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Why;

/// <summary>
/// Asks why an event happens under a version. With <paramref name="Than"/>, only scenarios in which that version avoids it count.
/// </summary>
internal sealed record Question(ProtocolVersion Version, BadEvent Event, ProtocolVersion? Than)
{
    /// <summary>Stands for "never" where a number is needed: ten years.</summary>
    private const double _neverS = 3e8;

    /// <summary>Caps the slowdown factor in effects, also for a version that never recovers.</summary>
    private const double _mostTimes = 10_000;

    public IEnumerable<ProtocolVersion> Versions => Than is null ? [Version] : [Version, Than];

    public bool IsOfTime => Event == BadEvent.Slower;

    /// <summary>The question as a statement.</summary>
    public string Text => IsOfTime ? $"{Version.Label} takes over twice as long as {Than!.Label} to recover"
        : Than is null ? $"{Version.Label} {Event.Verb}"
        : Event.Negligible > 0 ? $"{Version.Label} {Event.Verb} for over 100 times as long as {Than.Label}"
        : $"Unlike {Than.Label}, {Version.Label} {Event.Verb}";

    public (Cause? GaveUp, Cause? Stuck) CausesOf(in TrialPair trials) => Event.IsOfRecovery ? trials.Own.Causes : default;

    /// <summary>The two scenarios differ only if a version is a variant, which has its own settings in its scenario.</summary>
    public TrialPair Run(in Scenario own, in Scenario other, ref TrialState state) =>
        new(WatchedTrial.Run(Version.Base, in own, ref state), Than is null ? default : WatchedTrial.Run(Than.Base, in other, ref state));

    /// <summary>Null if the example is invalid.</summary>
    public TrialPair? Run(Example example, ref TrialState state)
    {
        var (parameters, others) = (example.Resolve(Version), example.Resolve(Than));
        var scenario = new Scenario(in parameters, example.Timeline);
        var other = new Scenario(in others, scenario.Timeline);
        var isInRange =
            example.Values.All(pair => pair.Value >= pair.Key.Min && (pair.Value <= pair.Key.Max || double.IsPositiveInfinity(pair.Value)));
        var isValid = scenario.Validate().Count == 0 && (example.Variants.IsEmpty || other.Validate().Count == 0);
        return isInRange && isValid ? Run(in scenario, in other, ref state) : null;
    }

    /// <summary>How bad the event is in a scenario; 0 if it does not happen, or does not count.</summary>
    public double SeverityOf(in TrialPair trials)
    {
        var (own, other) = (Event.AmountIn(trials.Own), Than is null ? 0 : Event.AmountIn(trials.Other));
        return IsOfTime ? (Margins.IsWorthExplaining(own, other) ? Math.Min(own, _neverS) - other : 0)
            : other > Event.Negligible * own ? 0
            : own;
    }

    /// <summary>The log of the slowdown factor, with a second added to each lag; 0 if the version is faster.</summary>
    public static double LogRatioOf(in TrialPair trials) => DeterministicMath.Log(
        Math.Clamp((Math.Min(trials.Own.LagS, _neverS) + 1) / (Math.Min(trials.Other.LagS, _neverS) + 1), 1, _mostTimes));
}

/// <summary>The trials of one scenario under the version in question, and under the one it is compared with.</summary>
internal readonly record struct TrialPair(WatchedTrial Own, WatchedTrial Other);
