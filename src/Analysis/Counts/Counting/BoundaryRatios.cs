namespace WalSweep.Analysis.Counting;

/// <summary>Where a scenario lies against each of V2's boundaries: inside below 1, beyond from 1 on.</summary>
/// <param name="Retention">Missed WAL ÷ the WAL that V2 always keeps.</param>
/// <param name="ReplayRate">Write rate ÷ catch-up rate, outside bursts.</param>
/// <param name="ReservationTime">Time to replay the missed WAL while writes go on ÷ reservation time.</param>
/// <param name="WalDevice">WAL written during a copy ÷ WAL device.</param>
/// <param name="IsStreamed">Whether that WAL is streamed to the replica, so that the device need not store it.</param>
internal readonly record struct BoundaryRatios(
    double Retention, double ReplayRate, double ReservationTime, double WalDevice, bool IsStreamed)
{
    /// <summary>Whether a replica can never reach the newest write. After a streamed copy it has nothing to replay.</summary>
    internal bool IsReplayTooSlow => (ReplayRate >= 1) & !IsStreamed;

    /// <summary>Whether the WAL that must be kept during a copy overflows the device.</summary>
    internal bool IsCopyTooLong => (WalDevice >= 1) & !IsStreamed;

    /// <summary>The ratios of a scenario. Those that need the backlog are NaN without one.</summary>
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
            p.StreamsBesideCopy);
    }
}

/// <summary>
/// Computes the ratios of the replay rate and of the WAL device in a batch. It uses only values that rows store, so that rows give the
/// same counts.
/// </summary>
internal sealed class BatchRatios
{
    /// <summary>What those two ratios depend on, besides the kind of copy.</summary>
    private static readonly ParameterDefinition[] _needed =
    [
        VolumeParameters.EntryBytes, VolumeParameters.WriteRate, VolumeParameters.CatchupRate, VolumeParameters.SnapshotLag,
        VolumeParameters.WalCapacityBytes, RecoveryParameters.VolumeBytes, RecoveryParameters.RebuildRate,
        RecoveryParameters.ChangedFraction,
    ];

    private readonly List<(EngineField Field, ValueIn Value)> _fields = [];
    private readonly HashSet<int> _read = [];
    private readonly SpaceSpecs _specs;
    private readonly List<ParameterDefinition> _varied;
    private ScenarioParameters _parameters = new();

    internal BatchRatios(SweepConfig config)
    {
        (_specs, _varied) = (config.Specs, [.. config.Specs.Varied]);
        var own = config.OwnParameters.ToList();
        foreach (var parameter in _needed)
        {
            _fields.Add((parameter.Field!.Value, own.Contains(parameter) ? OwnReader(own.IndexOf(parameter)) : SharedReader(parameter)));
        }

        // "auto" stays, and counts as held. The versions that stream under it ignore the device.
        var tail = RecoveryParameters.RebuildTail;
        double[] tails = [.. config.Protocols.Select(version => _specs.For(version).Support(tail).Min)];
        ValueIn ofVersion = (_, _, version) => tails[version];
        _fields.Add((tail.Field!.Value, own.Contains(tail) ? ofVersion : SharedReader(tail)));
    }

    private delegate double ValueIn(TrialBatch batch, int scenario, int version);

    internal bool Reads(int variedIndex) => _read.Contains(variedIndex);

    internal BoundaryRatios Of(TrialBatch batch, int scenario, int version, double backlogEntries)
    {
        foreach (var (field, valueIn) in _fields)
        {
            field.Set(ref _parameters, valueIn(batch, scenario, version));
        }

        return BoundaryRatios.Of(in _parameters, backlogEntries);
    }

    private static ValueIn OwnReader(int index) =>
        (batch, scenario, version) => batch.Own[index][(scenario * batch.ProtocolCount) + version];

    private ValueIn SharedReader(ParameterDefinition parameter)
    {
        var (least, most) = _specs.Support(parameter);
        return least == most ? (_, _, _) => least : ReaderOf(parameter);
    }

    /// <summary>A multiple of a value that rows lack reads as NaN, so nothing is blamed on it.</summary>
    private ValueIn ReaderOf(ParameterDefinition parameter)
    {
        var index = _varied.IndexOf(parameter);
        if (index >= 0)
        {
            _read.Add(index);
            return (batch, scenario, _) => batch.Varied[index][scenario];
        }

        var spec = _specs[parameter];
        if (spec is ConstantSpec constant)
        {
            return (_, _, _) => constant.Value;
        }

        if (parameter == WeatherParameters.Outage)
        {
            return (batch, scenario, _) => batch.FirstOutageS[scenario];
        }

        if (spec is RelativeSpec { Ratio: ConstantSpec times } multiple)
        {
            var readBase = ReaderOf(multiple.BaseParameter);
            return (batch, scenario, version) => multiple.ValueAt(readBase(batch, scenario, version), times.Value, parameter.IsWhole);
        }

        return (_, _, _) => double.NaN;
    }
}
