using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Counting;

/// <summary>The four boundaries of V2, in the order of reports and of saved counts.</summary>
internal enum BoundaryKind
{
    /// <summary>Missed WAL ÷ retention.</summary>
    Retention,

    /// <summary>Write rate ÷ replay rate.</summary>
    ReplayRate,

    /// <summary>Replay time ÷ reservation time.</summary>
    ReservationTime,

    /// <summary>WAL written during a copy ÷ WAL device.</summary>
    WalDevice,
}

/// <summary>Where a scenario lies against each of V2's boundaries: inside below 1, beyond from 1 on.</summary>
/// <param name="Retention">Missed WAL ÷ the WAL that V2 always keeps.</param>
/// <param name="ReplayRate">Write rate ÷ replay rate, outside bursts.</param>
/// <param name="ReservationTime">Time to replay the missed WAL while writes go on ÷ reservation time.</param>
/// <param name="WalDevice">WAL written during a copy ÷ WAL device.</param>
/// <param name="IsStreamed">Whether that WAL is sent to the replica during the copy, so that the device need not hold it.</param>
internal readonly record struct BoundaryRatios(double Retention, double ReplayRate, double ReservationTime, double WalDevice, bool IsStreamed)
{
    /// <summary>A scenario is well inside a boundary below this ratio.</summary>
    internal const double WellInside = 0.5;

    /// <summary>
    /// Replay time grows without limit as writes approach the replay rate, which would leave nothing to draw near that
    /// boundary. So its scenarios are chosen as if replay were at least this share faster than writes.
    /// </summary>
    internal const double LeastGain = 0.1;

    /// <summary>
    /// Closer to the replay rate, V2 runs out of rounds. Replays are long there too, so the chart of the reservation time
    /// would show that boundary as its own.
    /// </summary>
    internal const double RoundsSufficeBelow = 0.7;

    /// <summary>The parameters that <see cref="Of"/> reads.</summary>
    internal static ParameterDefinition[] Parameters { get; } =
    [
        VolumeParameters.EntryBytes, VolumeParameters.WriteRate, VolumeParameters.CatchupRate, VolumeParameters.CheckpointWindow,
        VolumeParameters.SnapshotLag, VolumeParameters.RetentionBytes, VolumeParameters.WalCapacityBytes, RecoveryParameters.ReservationTtl,
        RecoveryParameters.VolumeBytes, RecoveryParameters.RebuildRate, RecoveryParameters.ChangedFraction, RecoveryParameters.RebuildTail,
    ];

    /// <summary>Whether no replica can ever reach the newest write.</summary>
    internal bool IsReplayTooSlow => ReplayRate >= 1;

    /// <summary>Whether the WAL device cannot hold what is written during a copy, although it has to.</summary>
    internal bool IsCopyTooLong => HeldWal >= 1;

    private double HeldWal => IsStreamed ? 0 : WalDevice;

    /// <summary><see cref="ReservationTime"/> with a gain of at least <see cref="LeastGain"/>.</summary>
    private double BoundedReservationTime { get; init; }

    internal double this[BoundaryKind kind] => kind switch
    {
        BoundaryKind.Retention => Retention,
        BoundaryKind.ReplayRate => ReplayRate,
        BoundaryKind.ReservationTime => ReservationTime,
        _ => WalDevice,
    };

    /// <summary>The ratios of a scenario. Those that need the backlog are NaN without one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static BoundaryRatios Of(in ScenarioParameters p, double backlogEntries)
    {
        var keptBytes = Ordered.Min(Ordered.Max(p.CheckpointWindowBytes, p.RetentionBytes), p.WalCapacityBytes);
        var gainPerS = p.CatchupRatePerS - p.WriteRatePerS;
        var copyS = p.CopyBytesAfter(Ordered.Max(backlogEntries, 0)) / p.RebuildRateBytesPerS;
        return new(
            backlogEntries * p.EntryBytes / keptBytes,
            p.WriteRatePerS / p.CatchupRatePerS,
            backlogEntries / (Ordered.Max(gainPerS, 0) * p.ReservationTtlS),
            (p.SnapshotLagBytes + (p.WriteRatePerS * p.EntryBytes * copyS)) / p.WalCapacityBytes,
            p.RebuildTail == RebuildTail.Streamed)
        {
            BoundedReservationTime = backlogEntries / (Ordered.Max(gainPerS, LeastGain * p.CatchupRatePerS) * p.ReservationTtlS),
        };
    }

    /// <summary>
    /// The largest of the other ratios that matter at a boundary. The WAL device matters only to a replica that needs a
    /// copy, so there the result is ∞ unless the missed WAL is gone.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal double LargestOther(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => Math.Max(ReplayRate, Math.Max(ReservationTime, HeldWal)),
        BoundaryKind.ReplayRate => Math.Max(Retention, Math.Max(BoundedReservationTime, HeldWal)),
        BoundaryKind.ReservationTime when ReplayRate >= RoundsSufficeBelow => double.PositiveInfinity,
        BoundaryKind.ReservationTime => Math.Max(Retention, Math.Max(ReplayRate, HeldWal)),
        _ => Retention >= 1 ? ReplayRate : double.PositiveInfinity,
    };
}

/// <summary>Finds the ratios of a batch's scenarios from values that rows have too, so that rows give the same counts.</summary>
internal sealed class BatchRatios
{
    private readonly List<(ParameterDefinition Parameter, Func<TrialBatch, int, double> ValueIn)> _varying = [];
    private readonly HashSet<int> _read = [];
    private readonly SpaceSpecs _specs;
    private readonly List<ParameterDefinition> _varied;
    private ScenarioParameters _parameters = new();

    internal BatchRatios(SpaceSpecs specs)
    {
        (_specs, _varied) = (specs, [.. specs.Varied]);
        foreach (var parameter in BoundaryRatios.Parameters)
        {
            if (specs.Support(parameter) is var (least, most) && least == most)
            {
                parameter.Field!.Value.Set(ref _parameters, least);
            }
            else
            {
                _varying.Add((parameter, ReaderOf(parameter)));
            }
        }
    }

    internal bool Reads(int variedIndex) => _read.Contains(variedIndex);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal BoundaryRatios Of(TrialBatch batch, int scenario, double backlogEntries)
    {
        foreach (var (parameter, valueIn) in _varying)
        {
            parameter.Field!.Value.Set(ref _parameters, valueIn(batch, scenario));
        }

        return BoundaryRatios.Of(in _parameters, backlogEntries);
    }

    /// <summary>Reads a parameter. A multiple of something that no row has is NaN, and its scenarios are on no chart.</summary>
    private Func<TrialBatch, int, double> ReaderOf(ParameterDefinition parameter)
    {
        if (_varied.IndexOf(parameter) is >= 0 and var index)
        {
            _read.Add(index);
            return (batch, scenario) => batch.Varied[index][scenario];
        }

        return _specs[parameter] switch
        {
            ConstantSpec constant => (_, _) => constant.Value,
            _ when parameter == WeatherParameters.Outage => (batch, scenario) => batch.FirstOutageS[scenario],
            RelativeSpec { Ratio: ConstantSpec times } multiple when ReaderOf(multiple.BaseParameter) is var other =>
                (batch, scenario) => SpaceSpecs.Multiple(other(batch, scenario), times.Value, parameter.IsWhole),
            _ => (_, _) => double.NaN,
        };
    }
}
