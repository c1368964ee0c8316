using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>The limit on writes that keeps the WAL in flight within the device (spec/model.md §5).</summary>
internal struct InFlight
{
    /// <summary>At the full rate that fits, the device would stay exactly full, and rounding would stop the head again and again.</summary>
    private const double _usedShare = 1023.0 / 1024;

    private double _highestRatePerS;
    private double _longestExtraS;

    /// <summary>Whether the rates and spikes so far could fill the device. Until then, a trial skips all work for this limit.</summary>
    public bool IsWatched { get; private set; }

    /// <summary>0 while the head waits for the WAL in flight to drain; +∞ if there is no limit.</summary>
    public double LimitPerS { get; private set; }

    /// <summary>When that wait began; +∞ outside it.</summary>
    public double StoppedAtS { get; private set; }

    public readonly bool IsStopped => StoppedAtS < double.PositiveInfinity;

    public readonly bool IsLimited => LimitPerS < double.PositiveInfinity;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool CanFill(in ScenarioParameters p, double ratePerS, double extraS) =>
        ratePerS * ScenarioParameters.RoundTripS(p.LatencyS + extraS, p.FsyncS) * p.EntryBytes > p.WalCapacityBytes
        && p.Durability != Durability.BestEffort && !p.IsUncorrected;

    [MethodImpl(MethodImplOptions.NoInlining)]
    public static bool CanFill(in Scenario scenario)
    {
        var (ratePerS, extraS) = (scenario.Parameters.WriteRatePerS, 0.0);
        foreach (ref readonly var fault in scenario.Timeline)
        {
            ratePerS = fault.Kind == FaultKind.WriteRate ? Branchless.Max(ratePerS, fault.Value) : ratePerS;
            extraS = fault.Kind == FaultKind.SpikeStart ? Branchless.Max(extraS, fault.Value) : extraS;
        }

        return CanFill(in scenario.Parameters, ratePerS, extraS);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Begin(in ScenarioParameters p) => (_highestRatePerS, _longestExtraS) = (p.WriteRatePerS, 0);

    /// <summary>Takes note of a write rate or a spike.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Expect(double ratePerS, double extraS) =>
        (_highestRatePerS, _longestExtraS) = (Branchless.Max(_highestRatePerS, ratePerS), Branchless.Max(_longestExtraS, extraS));

    /// <summary>Decides whether to watch the device, after all that is noted.</summary>
    public void Watch(in ScenarioParameters p) => IsWatched = CanFill(in p, _highestRatePerS, _longestExtraS);

    /// <summary>An upper bound on the WAL in flight so far, as far as the peak counts it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly double MostEntries(in ScenarioParameters p) => p.Durability == Durability.BestEffort || p.HasUncorrectedPeak
        ? 0
        : _highestRatePerS * ScenarioParameters.RoundTripS(p.LatencyS + _longestExtraS, p.FsyncS);

    public void Stop(double atS) => (LimitPerS, StoppedAtS) = (0, atS);

    public void Lift() => LimitPerS = StoppedAtS = double.PositiveInfinity;

    /// <summary>Limits writes to what fits in a round trip, or lifts the limit if all of them fit.</summary>
    public void Fit(double offeredPerS, double roundTripS, double capacityEntries)
    {
        Lift();
        if (offeredPerS * roundTripS > capacityEntries)
        {
            LimitPerS = _usedShare * capacityEntries / roundTripS;
        }
    }
}
