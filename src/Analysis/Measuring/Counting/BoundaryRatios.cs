using System.Runtime.CompilerServices;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Counting;

/// <summary>The four boundaries of V2, in the order of reports and of saved counts.</summary>
internal enum BoundaryKind
{
    /// <summary>Missed WAL ÷ retention.</summary>
    Retention,

    /// <summary>Write rate ÷ catch-up rate.</summary>
    ReplayRate,

    /// <summary>Replay time ÷ reservation time.</summary>
    ReservationTime,

    /// <summary>WAL written during a copy ÷ WAL device.</summary>
    WalDevice,
}

/// <summary>Where a scenario lies against each of V2's boundaries: inside below 1, beyond from 1 on.</summary>
/// <param name="Retention">Missed WAL ÷ the WAL that V2 always keeps.</param>
/// <param name="ReplayRate">Write rate ÷ catch-up rate, outside bursts.</param>
/// <param name="ReservationTime">Time to replay the missed WAL while writes go on ÷ reservation time.</param>
/// <param name="WalDevice">WAL written during a copy ÷ WAL device.</param>
/// <param name="IsStreamed">Whether that WAL is streamed to the replica, so that the device need not store it.</param>
internal readonly record struct BoundaryRatios(
    double Retention, double ReplayRate, double ReservationTime, double WalDevice, bool IsStreamed)
{
    /// <summary>A scenario is well inside a boundary below this ratio.</summary>
    internal const double WellInside = 0.5;

    /// <summary>
    /// Replay time diverges as writes approach the catch-up rate, which would leave nothing to draw near that boundary. Its scenarios are
    /// therefore selected as if replay had at least this headroom.
    /// </summary>
    internal const double MinReplayHeadroom = 0.1;

    /// <summary>
    /// Above this load V2 can run out of rounds. Replays are long there too, so the reservation chart could show the wrong boundary.
    /// </summary>
    internal const double MaxLoadForReservationChart = 0.7;

    /// <summary>The parameters that <see cref="Of"/> reads.</summary>
    internal static ParameterDefinition[] Parameters { get; } =
    [
        VolumeParameters.EntryBytes, VolumeParameters.WriteRate, VolumeParameters.CatchupRate, VolumeParameters.CheckpointWindow,
        VolumeParameters.SnapshotLag, VolumeParameters.RetentionBytes, VolumeParameters.WalCapacityBytes, RecoveryParameters.ReservationTtl,
        RecoveryParameters.VolumeBytes, RecoveryParameters.RebuildRate, RecoveryParameters.ChangedFraction, RecoveryParameters.RebuildTail,
    ];

    /// <summary>Whether a replica can never reach the newest write. After a streamed copy it has nothing to replay.</summary>
    internal bool IsReplayTooSlow => (ReplayRate >= 1) & !IsStreamed;

    /// <summary>Whether the WAL that must be kept during a copy overflows the device.</summary>
    internal bool IsCopyTooLong => HeldWal >= 1;

    private double HeldWal => IsStreamed ? 0 : WalDevice;

    /// <summary><see cref="ReservationTime"/> with a gain of at least <see cref="MinReplayHeadroom"/>.</summary>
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
        var keptBytes = RetainedWal.Bytes(in p);
        var gainPerS = p.CatchupRatePerS - p.WriteRatePerS;
        var copyS = p.CopyBytesAfter(Branchless.Max(backlogEntries, 0)) / p.CopyBytesPerS;
        return new(
            backlogEntries * p.EntryBytes / keptBytes,
            p.WriteRatePerS / p.CatchupRatePerS,
            backlogEntries / (Branchless.Max(gainPerS, 0) * p.ReservationTtlS),
            (p.SnapshotLagBytes + (p.WriteRatePerS * p.EntryBytes * copyS)) / p.WalCapacityBytes,
            p.StreamsBesideCopy)
        {
            BoundedReservationTime =
                backlogEntries / (Branchless.Max(gainPerS, MinReplayHeadroom * p.CatchupRatePerS) * p.ReservationTtlS),
        };
    }

    /// <summary>
    /// The largest other ratio that matters at a boundary. The WAL device matters only when a copy is needed, so its result is at least
    /// 1 unless the missed WAL is gone.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal double LargestOther(BoundaryKind kind) => kind switch
    {
        BoundaryKind.Retention => Branchless.Max(Branchless.Max(ReplayRate, HeldWal), ReservationTime),
        BoundaryKind.ReplayRate => Branchless.Max(Branchless.Max(Retention, HeldWal), BoundedReservationTime),
        BoundaryKind.ReservationTime =>
            Branchless.Max(Branchless.Max(Retention, HeldWal), Branchless.Max(ReplayRate, OneIf(ReplayRate >= MaxLoadForReservationChart))),
        _ => Branchless.Max(ReplayRate, OneIf(Retention < 1)),
    };

    /// <summary>Cheaper than an unpredictable branch.</summary>
    private static double OneIf(bool condition) => BitConverter.Int64BitsToDouble((condition ? 1 : 0) * BitConverter.DoubleToInt64Bits(1));
}

/// <summary>Computes a batch's ratios only from values that rows store, so that rows give the same counts.</summary>
internal sealed class BatchRatios
{
    private readonly (EngineField Field, int VariedIndex)[] _drawn;
    private readonly (EngineField Field, Func<TrialBatch, int, double> ValueIn)[] _multiples;
    private readonly (EngineField Field, int OwnIndex)[] _own;
    private readonly RebuildTail[] _tails;
    private readonly HashSet<int> _read = [];
    private readonly SpaceSpecs _specs;
    private readonly List<ParameterDefinition> _varied;
    private readonly bool _derivesReservation;
    private ScenarioParameters _parameters = new();

    internal BatchRatios(SweepConfig config)
    {
        var specs = config.Specs;
        (_specs, _varied) = (specs, [.. specs.Varied]);
        List<(EngineField Field, int OwnIndex)> own = [];
        for (var index = 0; index < config.OwnParameters.Count; index++)
        {
            var parameter = config.OwnParameters[index];
            if (BoundaryRatios.Parameters.Contains(parameter) && parameter != RecoveryParameters.RebuildTail)
            {
                own.Add((parameter.Field!.Value, index));
            }
        }

        List<(EngineField Field, int VariedIndex)> drawn = [];
        List<(EngineField Field, Func<TrialBatch, int, double> ValueIn)> multiples = [];
        var shared = BoundaryRatios.Parameters.Except(config.OwnParameters).ToList();
        _derivesReservation = specs[RecoveryParameters.ReservationTtl] is AutoSpec && shared.Remove(RecoveryParameters.ReservationTtl);
        foreach (var parameter in shared)
        {
            var field = parameter.Field!.Value;
            var (least, most) = specs.Support(parameter);
            var variedIndex = _varied.IndexOf(parameter);
            if (least == most)
            {
                field.Set(ref _parameters, least);
            }
            else if (variedIndex >= 0)
            {
                drawn.Add((field, variedIndex));
                _read.Add(variedIndex);
            }
            else
            {
                multiples.Add((field, ReaderOf(parameter)));
            }
        }

        // "auto" stays, and counts as held. Versions that differ in it share their ratios, and those that stream ignore the device.
        _tails = [.. config.Protocols.Select(version => (RebuildTail)specs.For(version).Support(RecoveryParameters.RebuildTail).Min)];
        _own = [.. own];
        _drawn = [.. drawn];
        _multiples = [.. multiples];
    }

    internal bool Reads(int variedIndex) => _read.Contains(variedIndex);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal BoundaryRatios Of(TrialBatch batch, int scenario, int version, double backlogEntries)
    {
        _parameters.RebuildTail = _tails[version];
        foreach (var (field, index) in _own)
        {
            field.Set(ref _parameters, batch.Own[index][(scenario * batch.ProtocolCount) + version]);
        }

        foreach (var (field, index) in _drawn)
        {
            field.Set(ref _parameters, batch.Varied[index][scenario]);
        }

        foreach (var (field, valueIn) in _multiples)
        {
            field.Set(ref _parameters, valueIn(batch, scenario));
        }

        if (_derivesReservation)
        {
            _parameters.ReservationTtlS = AutoRule.ReservationS(_parameters.VolumeBytes, _parameters.RebuildRateBytesPerS);
        }

        return BoundaryRatios.Of(in _parameters, backlogEntries);
    }

    /// <summary>A multiple of a value that rows lack reads as NaN, which keeps its scenarios off the charts.</summary>
    private Func<TrialBatch, int, double> ReaderOf(ParameterDefinition parameter)
    {
        var index = _varied.IndexOf(parameter);
        if (index >= 0)
        {
            _read.Add(index);
            return (batch, scenario) => batch.Varied[index][scenario];
        }

        var spec = _specs[parameter];
        if (spec is ConstantSpec constant)
        {
            return (_, _) => constant.Value;
        }

        if (parameter == WeatherParameters.Outage)
        {
            return (batch, scenario) => batch.FirstOutageS[scenario];
        }

        if (spec is RelativeSpec { Ratio: ConstantSpec times } multiple)
        {
            var readBase = ReaderOf(multiple.BaseParameter);
            return (batch, scenario) => multiple.ValueAt(readBase(batch, scenario), times.Value, parameter.IsWhole);
        }

        return (_, _) => double.NaN;
    }
}
