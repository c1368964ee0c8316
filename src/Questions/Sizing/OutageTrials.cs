namespace WalSweep.Questions.Sizing;

/// <summary>An outage, with its start time if there is a write history.</summary>
internal readonly record struct SizedOutage(double LengthS, double StartS = 0)
{
    /// <summary>The time limits that an outage needs, with their margin, must fit a config's year.</summary>
    public const double LongestS = 360 * TimeSpan.SecondsPerDay;

    /// <summary>With a write history and a log: its place in the log, and the backlog that earlier outages have left.</summary>
    public (int Index, double CarriedBytes)? Logged { get; init; }

    /// <summary>The retention that it needs, with headroom; +∞ if none helps.</summary>
    public double Bytes { get; init; }

    /// <summary>How long its catch-up takes.</summary>
    public double CatchUpS { get; init; }

    /// <summary>How many seconds of writes are held back so that it can catch up.</summary>
    public double HeldBackS { get; init; }

    /// <summary>Why no retention helps.</summary>
    public Cause Obstacle { get; init; }

    public bool IsTooLong => LengthS > LongestS;
}

/// <summary>Simulates single outages of a cluster that was described by options.</summary>
internal sealed class OutageTrials
{
    private const double _linkDownS = 1;

    /// <summary>Approximate number of steps in which write rates are followed during a catch-up.</summary>
    private const int _steps = 200;
    private const int _mostSteps = 20 * _steps;

    private readonly ScenarioParameters _parameters;

    /// <exception cref="ConfigException">A number is out of range.</exception>
    public OutageTrials(ClusterNumbers cluster)
    {
        Cluster = cluster;
        _parameters = new ScenarioBuffer(cluster.ToConfig().CreateSource()).Draw(0).Parameters;

        // At worst, a replica returns just after a reconnect attempt. Model that as one more interval away, then immediate detection.
        ReconnectS = _parameters.ReconnectIntervalS;
        _parameters.ReconnectIntervalS = RecoveryParameters.ReconnectInterval.Min;
        _parameters.HorizonS = RecoveryParameters.Horizon.Max;
        if (SizesDevice && cluster.History is { } history)
        {
            // The version takes this rate for the clients' long-term average.
            _parameters.WriteRatePerS = history.MeanPerS / _parameters.EntryBytes;
        }
    }

    private OutageTrials(OutageTrials original, ScenarioParameters parameters) =>
        (Cluster, ReconnectS, _parameters) = (original.Cluster, original.ReconnectS, parameters);

    public ClusterNumbers Cluster { get; }

    public ref readonly ScenarioParameters Parameters => ref _parameters;

    public double ReconnectS { get; }

    /// <inheritdoc cref="LeastRetention.SizesDevice"/>
    public bool SizesDevice => LeastRetention.SizesDevice(Cluster.Version);

    public double ReplayBytesPerS => _parameters.CatchupRatePerS * _parameters.EntryBytes;

    /// <summary>The steady rate, or the mean of the history.</summary>
    public double WriteBytesPerS => Cluster.History?.MeanPerS ?? _parameters.WriteRatePerS * _parameters.EntryBytes;

    /// <summary>The share of the write rate that a replay must exceed. It is below 1 only if the version can slow writes down.</summary>
    public double LeastReplayShare => Cluster.Version.Base.PacesWrites ? _parameters.MinWriteShare : 1;

    /// <summary>The same cluster with changed parameters.</summary>
    public OutageTrials With(Func<ScenarioParameters, ScenarioParameters> change) => new(this, change(_parameters));

    /// <summary>How an outage ends with a size, by default the largest.</summary>
    public Outcome Run(SizedOutage outage, double sizeBytes = LeastRetention.MostBytes)
    {
        var timeline = TimelineOf(outage, ReplayBytesPerS);
        if (Cluster.History is not null)
        {
            // A copy can outlast the part of the history that the timeline follows.
            timeline[^1] = Rate(timeline[^1].TimeS, WriteBytesPerS);
        }

        return Run(timeline, sizeBytes);
    }

    /// <summary>Whether one copy brings a replica in sync. <paramref name="copy"/> is what is written during it.</summary>
    public bool CopySucceeds((double Bytes, double TimeS) copy, double sizeBytes = LeastRetention.MostBytes)
    {
        Fault[] rates = Cluster.History is null ? [] : [Rate(0, copy.Bytes / copy.TimeS), Rate(copy.TimeS, WriteBytesPerS)];
        return Run([new(0, FaultKind.StartsNeedingRebuild, 1), .. rates], sizeBytes) is { Ended: Ending.Completed, Rebuilds: 1 };
    }

    /// <summary>Finds what an outage needs, within a relative tolerance.</summary>
    public SizedOutage Size(SizedOutage outage, double tolerance = 0)
    {
        if (outage.IsTooLong)
        {
            return outage with { Bytes = double.PositiveInfinity };
        }

        var search = new LeastRetention(Cluster.Version, tolerance);
        var bytes = search.Find(in _parameters, TimelineOf(outage, ReplayBytesPerS)) * (1 + (Cluster.System?.Headroom ?? 0));

        // The model hands a small backlog to live replication, whatever the replay rate. A real replica would fall behind for ever.
        if (double.IsFinite(bytes) && ReplayBytesPerS <= LeastReplayShare * WriteBytesPerS)
        {
            return outage with { Bytes = double.PositiveInfinity, Obstacle = Cause.NotConverging };
        }

        return bytes > Cluster.System?.MaxBytes
            ? outage with { Bytes = double.PositiveInfinity, Obstacle = double.IsFinite(bytes) ? Cause.NotRetained : search.Obstacle }
            : outage with { Bytes = bytes, CatchUpS = search.CatchUpS, HeldBackS = search.BlockedS, Obstacle = search.Obstacle };
    }

    /// <summary>With a write history, the backlog when the replica is back.</summary>
    public double MissedBytes(SizedOutage outage) =>
        Cluster.History!.BytesIn(outage.StartS, outage.LengthS + ReconnectS) + (outage.Logged?.CarriedBytes ?? 0);

    /// <summary>The largest backlog by formula, fast enough to rank many start times.</summary>
    public double Estimate(SizedOutage outage)
    {
        var history = Cluster.History!;
        var missed = MissedBytes(outage);
        return outage.IsTooLong ? double.PositiveInfinity
            : ReplayBytesPerS >= history.Peak.BytesPerS || ReplayBytesPerS <= history.MeanPerS ? missed
            : CatchUp(outage, ReplayBytesPerS, _steps / 10).Select(step => step.Backlog).Append(missed).Max();
    }

    /// <summary>The faults of a link outage. During it only the total written matters; afterwards the timing does too.</summary>
    public Fault[] TimelineOf(SizedOutage outage, double replayBytesPerS)
    {
        var awayS = outage.LengthS + ReconnectS;
        var (down, up) = (new Fault(_linkDownS, FaultKind.LinkDown, 1), new Fault(_linkDownS + awayS, FaultKind.LinkUp, 1));
        if (Cluster.History is not { } history)
        {
            return [down, up];
        }

        var steps = CatchUp(outage, replayBytesPerS, _steps).ToList();
        return
        [
            Rate(0, MissedBytes(outage) / awayS), down, up,
            .. steps.Select(step => Rate(up.TimeS + step.FromS, step.BytesPerS)),
            Rate(up.TimeS + steps[^1].ToS, steps[^1].Backlog > 0 ? history.MeanPerS : 0),
        ];
    }

    private Fault Rate(double timeS, double bytesPerS) => new(timeS, FaultKind.WriteRate, 0, bytesPerS / _parameters.EntryBytes);

    private Outcome Run(Fault[] timeline, double sizeBytes)
    {
        var (parameters, state) = (LeastRetention.Unlimited(in _parameters), default(TrialState));
        LeastRetention.SetSize(Cluster.Version, ref parameters, sizeBytes);
        return Simulation.Run(Cluster.Version.Base, new Scenario(in parameters, timeline), ref state);
    }

    /// <summary>
    /// Follows the history from the replica's return until its backlog is gone. Short periods are merged into longer steps.
    /// </summary>
    private IEnumerable<(double FromS, double ToS, double BytesPerS, double Backlog)> CatchUp(
        SizedOutage outage, double replayPerS, int steps)
    {
        var (history, backS) = (Cluster.History!, outage.StartS + outage.LengthS + ReconnectS);
        var (timeS, backlog, isGrowing) = (0.0, MissedBytes(outage), true);
        for (var step = 0; step == 0 || (backlog > 0 && step < _mostSteps); step++)
        {
            // If the replica returns during a burst, the backlog peaks where the burst ends. A merged step would hide that peak.
            var leastS = isGrowing && step < steps ? 0 : Math.Max(backlog / replayPerS, timeS) / steps;
            var lengthS = Math.Max(history.RestOfPeriod(backS + timeS), Math.Max(leastS, 1e-3));
            var written = history.BytesIn(backS + timeS, lengthS);
            backlog += written - (replayPerS * lengthS);
            isGrowing &= written > replayPerS * lengthS;
            yield return (timeS, timeS + lengthS, written / lengthS, backlog);
            timeS += lengthS;
        }
    }
}
