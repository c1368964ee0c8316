using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>
/// Bisects for the least retention with which a scenario needs no rebuild. With one replica out, more retention never prevents a
/// catch-up, so the result is unique. For a version that reserves WAL from the break on, it finds the least WAL device instead.
/// </summary>
/// <remarks>The first trial keeps everything and shows roughly what was needed, so bisection usually ends at once.</remarks>
/// <param name="version">The version.</param>
/// <param name="tolerance">The allowed relative overshoot; never less than one entry.</param>
internal sealed class LeastRetention(ProtocolVersion version, double tolerance)
{
    /// <summary>The largest retention that a config allows.</summary>
    public const double MostBytes = 1L << 46;

    private TrialState _state;
    private ScenarioParameters _parameters;

    /// <summary>Why a volume was copied although everything was kept, if the last search found no size.</summary>
    public Cause Obstacle { get; private set; }

    /// <summary>How long the longest catch-up took, if the last search found a size.</summary>
    public double CatchUpS { get; private set; }

    /// <summary>For how long writes were blocked in that trial, as in <c>blocked_s</c>.</summary>
    public double BlockedS { get; private set; }

    /// <summary>Whether a version keeps WAL beyond its retention by itself, so that the device is what must be large enough.</summary>
    public static bool SizesDevice(ProtocolVersion version) => version.Retention == RetentionRule.ReservationsFromBreak;

    /// <summary>Sets whichever size is searched for.</summary>
    public static void SetSize(ProtocolVersion version, ref ScenarioParameters parameters, double bytes) =>
        (SizesDevice(version) ? ref parameters.WalCapacityBytes : ref parameters.RetentionBytes) = bytes;

    /// <summary>
    /// The least retention in bytes: at least the checkpoint window, and +∞ if none helps. <paramref name="guessBytes"/> is another
    /// version's result, which is usually the same; 0 or +∞ if unknown.
    /// </summary>
    public double Find(in ScenarioParameters parameters, ReadOnlySpan<Fault> timeline, double guessBytes = 0)
    {
        _parameters = Unlimited(in parameters);
        if (!IsEnough(MostBytes, timeline))
        {
            Obstacle = SizesDevice(version) ? FindDeviceObstacle(timeline) : FindObstacle(timeline);
            return double.PositiveInfinity;
        }

        CatchUpS = double.IsNaN(_state.Result.WorstRecoveryS) ? 0 : _state.Result.WorstRecoveryS;
        BlockedS = _state.Result.BlockedS;
        var window = parameters.CheckpointWindowBytes;
        var (least, enough) = Guess(in parameters, guessBytes);
        least = Math.Max(window, least);
        if (!IsEnough(least, timeline))
        {
            while (enough <= least || !IsEnough(enough, timeline))
            {
                (least, enough) =
                    (Math.Max(least, enough), Math.Min(MostBytes, enough + (4 * Math.Abs(enough - least)) + parameters.EntryBytes));
            }
        }
        else if (least == window || IsEnough(window, timeline))
        {
            return window;
        }
        else
        {
            (least, enough) = (window, least);
        }

        return Narrow(enough, least, [.. timeline]);
    }

    private double Narrow(double enough, double tooLittle, Fault[] timeline)
    {
        double? Between(double more, double less) =>
            more - less > Math.Max(_parameters.EntryBytes, tolerance * more) ? (less + more) / 2 : null;
        return Bisection.Narrow(enough, tooLittle, bytes => IsEnough(bytes, timeline), Between);
    }

    /// <summary>
    /// If the copy fails too, the trial's reason only says how it ended. Rerunning with a copy that cannot fail shows why the copy was
    /// needed.
    /// </summary>
    private Cause FindObstacle(ReadOnlySpan<Fault> timeline)
    {
        var reason = LastCause(timeline);
        if (_state.Result.Ended == Ending.Completed || _state.Result.Rebuilds == 0)
        {
            return reason;
        }

        _parameters.RebuildTail = RebuildTail.Streamed;
        _parameters.RebuildReservationTtlS = double.PositiveInfinity;
        var isCopied = !IsEnough(MostBytes, timeline) && _state.Result.Ended == Ending.Completed;
        return isCopied && _state.Result.Reason != Cause.CopyingFaster ? LastCause(timeline) : reason;
    }

    private Cause LastCause(ReadOnlySpan<Fault> timeline) =>
        DecidingCause.Of(version, new Scenario(in _parameters, timeline), _state.Result.Reason).Cause;

    /// <summary>A reservation that ends early only shows as missing WAL. Rerunning with all WAL retained shows why it ended.</summary>
    private Cause FindDeviceObstacle(ReadOnlySpan<Fault> timeline)
    {
        _parameters.RetentionBytes = MostBytes;
        return IsEnough(MostBytes, timeline) ? Cause.NotRetained : FindObstacle(timeline);
    }

    /// <summary>Two close sizes that probably bracket the answer.</summary>
    private (double Less, double More) Guess(in ScenarioParameters parameters, double guessBytes)
    {
        ref readonly var outcome = ref _state.Result;
        if (version.HasWalTimer)
        {
            // These versions keep no more than what the replica needs.
            guessBytes = outcome.WalPeakBytes;
        }

        if (guessBytes is > 0 and < double.PositiveInfinity)
        {
            var step = Math.Max(parameters.EntryBytes, tolerance * guessBytes) * 0.49;
            return (guessBytes - step, guessBytes + step);
        }

        // The backlog when the replica came back, plus what is written until it is found.
        var missed = double.MaxNumber(0, outcome.BacklogEntries) * parameters.EntryBytes;
        return (missed, missed + (parameters.WriteRatePerS * parameters.ReconnectIntervalS * parameters.EntryBytes));
    }

    /// <summary>Whether the scenario completes without a rebuild, with its own settings.</summary>
    public bool GetsThrough(in ScenarioParameters parameters, ReadOnlySpan<Fault> timeline) =>
        CaughtUp(in Simulation.Run(version.Base, new Scenario(in parameters, timeline), ref _state));

    /// <summary>Removes the limits that could end a catch-up before the retention does, such as the timers.</summary>
    internal static ScenarioParameters Unlimited(in ScenarioParameters parameters) => parameters with
    {
        RetentionTimeS = double.PositiveInfinity,
        ReservationTtlS = double.PositiveInfinity,
        ReservationBytes = 0,
        RebuildReservationBytes = double.PositiveInfinity,
        WalCapacityBytes = 2 * MostBytes,
    };

    private static bool CaughtUp(in Outcome outcome) => outcome.Ended == Ending.Completed && outcome.Rebuilds == 0;

    private bool IsEnough(double retentionBytes, ReadOnlySpan<Fault> timeline)
    {
        SetSize(version, ref _parameters, retentionBytes);
        return GetsThrough(in _parameters, timeline);
    }
}
