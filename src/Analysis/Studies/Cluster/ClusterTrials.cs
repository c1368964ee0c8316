using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates any point of a cluster's map under one version. It is for one thread.</summary>
internal sealed class ClusterTrials
{
    private readonly SweepConfig _cluster;
    private readonly ProtocolVersion _version;
    private readonly MapAxis _across, _up;
    private readonly ScenarioSource _source;
    private readonly CancellationToken _stop;
    private readonly Fault[] _timeline = new Fault[ScenarioSource.TimelineCapacity];
    private ParameterValues _values;
    private ScenarioParameters _parameters;
    private TrialState _state;
    private Outcome _outcome;
    private int _faults;
    private long _mostEvents = long.MaxValue;

    /// <summary><paramref name="cluster"/> is a single scenario in which both axes are constants.</summary>
    internal ClusterTrials(SweepConfig cluster, ProtocolVersion version, MapAxis across, MapAxis up, CancellationToken stop)
    {
        (_version, _across, _up, _stop, _source) = (version, across, up, stop, cluster.CreateSource(version));
        (_cluster, _values, _parameters) = (cluster, _source.ConstantValues, _source.ConstantParameters);
    }

    internal int Count { get; private set; }

    internal long Events { get; private set; }

    /// <summary>Whether its trials have taken too long. <see cref="KindAt(double, double)"/> then simulates no more.</summary>
    internal bool IsExhausted => Events > _mostEvents;

    internal ParameterSpec SpecOf(ParameterDefinition setting) => _cluster.Specs.For(_version)[setting];

    /// <summary>Sets how many more events its trials may take.</summary>
    internal void Allow(long events) => _mostEvents = Events + events;

    /// <summary>Simulates a point, given by the values of the axes.</summary>
    internal ref readonly Outcome Run(double across, double up)
    {
        Draw(across, up);
        return ref Run(in _parameters);
    }

    /// <summary>What decided the point that was simulated last.</summary>
    internal DecidingCause LastCause() =>
        DecidingCause.Of(_version, new Scenario(in _parameters, _timeline.AsSpan(0, _faults)), _outcome.Reason);

    /// <summary>The <see cref="PointKind"/> at fractions of the axes.</summary>
    internal int KindAt(double x, double y) => IsExhausted ? PointKind.CutOff : PointKind.Of(in Run(_across.ValueAt(x), _up.ValueAt(y)));

    /// <summary>The same if one setting is multiplied and nothing else changes; null if that is impossible.</summary>
    internal int? KindAt(PointPx place, ParameterDefinition setting, double factor)
    {
        Draw(_across.ValueAt(place.X), _up.ValueAt(place.Y));
        var (changed, field) = (_parameters, setting.Field!.Value);
        var value = field.Get(ref changed) * factor;
        field.Set(ref changed, setting.IsWhole ? Math.Round(value) : value);
        var isValid = value >= setting.Min && value <= setting.Max && changed.WalCapacityBytes > changed.CheckpointWindowBytes
            && changed.BarrierTimeoutS > ScenarioParameters.RoundTripS(changed.LatencyS, changed.FsyncS);
        return isValid && !IsExhausted ? PointKind.Of(in Run(in changed)) : null;
    }

    internal MapPoint PointAt(PointPx place)
    {
        var outcome = Run(_across.ValueAt(place.X), _up.ValueAt(place.Y));
        var burstFactor = _values[WeatherParameters.BurstProbability] == 1 ? _values[WeatherParameters.BurstFactor] : double.NaN;
        return new(place, _parameters, _values[WeatherParameters.Outage], burstFactor, outcome);
    }

    private void Draw(double across, double up)
    {
        Set(_across.Parameter, across);
        Set(_up.Parameter, up);

        // The sweep's values, not a variant's, because all versions meet the same faults.
        double ValueOf(ParameterDefinition one) => _cluster.Specs[one] switch
        {
            _ when one == _across.Parameter => across,
            _ when one == _up.Parameter => up,
            RelativeSpec { Ratio: ConstantSpec times } multiple =>
                multiple.ValueAt(ValueOf(multiple.BaseParameter), times.Value, whole: false),
            var spec => ((ConstantSpec)spec).Value,
        };
        _values[WeatherParameters.OutageStart] =
            OneCluster.StartS(ValueOf(WeatherParameters.Outage), ValueOf(RecoveryParameters.ControlCycle), _cluster.Seed);
        _faults = _source.DrawOver(0, ref _values, ref _parameters, _timeline, [], out _);
    }

    /// <summary>A variant keeps its own settings, even on an axis.</summary>
    private void Set(ParameterDefinition parameter, double value)
    {
        if (_version is not Variant variant || !variant.Settings.ContainsKey(parameter))
        {
            _values[parameter] = value;
            parameter.Field?.Set(ref _parameters, value);
        }
    }

    private ref readonly Outcome Run(scoped in ScenarioParameters parameters)
    {
        _stop.ThrowIfCancellationRequested();
        _outcome = Simulation.Run(_version.Base, new Scenario(in parameters, _timeline.AsSpan(0, _faults)), ref _state);
        Events += _outcome.Events;
        Count++;
        return ref _outcome;
    }
}

/// <summary>A simulated point, with the amounts that the protocols' rules compare. Without a burst, <c>BurstFactor</c> is NaN.</summary>
internal sealed record MapPoint(PointPx Place, ScenarioParameters Settings, double OutageS, double BurstFactor, Outcome Outcome)
{
    internal int Kind { get; } = PointKind.Of(in Outcome);

    internal double MissedBytes => Outcome.BacklogEntries * Settings.EntryBytes;

    /// <summary>The write rate ÷ the catch-up rate.</summary>
    internal double Load => Settings.WriteRatePerS / Settings.CatchupRatePerS;

    internal double CopyS => Settings.VolumeBytes / Settings.CopyBytesPerS;

    /// <summary>The WAL that is written during a copy ÷ the WAL device.</summary>
    internal double CopyFill =>
        (Settings.SnapshotLagBytes + (CopyS * Settings.WriteRatePerS * Settings.EntryBytes)) / Settings.WalCapacityBytes;

    /// <summary>The time to replay the missed WAL, without the writes that arrive meanwhile.</summary>
    internal double ReplayS => Outcome.BacklogEntries / Settings.CatchupRatePerS;
}
