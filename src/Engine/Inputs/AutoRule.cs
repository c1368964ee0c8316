namespace WalSweep.Engine;

/// <summary>
/// How "auto" computes a parameter from the rest of the scenario, for sweeps, scenario files and
/// <see cref="ScenarioParameters.For"/>. Text and computation share their numbers, so they cannot disagree.
/// </summary>
internal sealed class AutoRule
{
    /// <summary>The default catchup_rate, as a multiple of write_rate.</summary>
    public const double CatchupOfWriteRate = 5;

    /// <summary>The default catchup_rate is at least this, because a disk is no slower if clients write little.</summary>
    public const double LeastCatchupPerS = 5_000;

    /// <summary>The default snapshot_lag, as a multiple of checkpoint_window.</summary>
    public const double SnapshotOfCheckpoint = 1;

    /// <summary>The default reservation_ttl is at least this, so that a small volume's replay survives a burst.</summary>
    public const double LeastReservationS = 300;

    /// <summary>The largest retention to use. It leaves the rest of the device to the writes during a recovery.</summary>
    public const double MostOfDevice = 7.0 / 8;

    private const double _hour = 3600;
    private const double _day = 24 * _hour;
    private const double _leastInflightEntries = 1024;
    private const double _inflightOfPeakS = 0.1;
    private const double _inflightRoundTrips = 2;
    private const double _leastValidReservationS = 1e-3;
    private const double _mostReservationS = 365 * _day;
    private const double _leastHorizonS = 8 * _hour;
    private const double _horizonMargin = 10;
    private const double _mostHorizonS = 10 * 365 * _day;
    private const string _timeToFill = "the time in which writes fill the WAL device, if retention_bytes and retention_time allow that";

    public static readonly AutoRule InflightEntries = new(
        [
            $"max({_leastInflightEntries}, {_inflightOfPeakS} s of the peak write rate, ",
            $"{_inflightRoundTrips} × peak write rate × (2 × latency + fsync)), rounded up",
        ],
        static (ref ScenarioParameters p, in WeatherExtent weather) =>
        {
            var peakRatePerS = p.WriteRatePerS * weather.PeakFactor;
            var roundTrips = _inflightRoundTrips * peakRatePerS * ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS);
            p.InflightEntries =
                Math.Ceiling(Branchless.Max(_leastInflightEntries, Branchless.Max(_inflightOfPeakS * peakRatePerS, roundTrips)));
        });

    public static readonly AutoRule Retention = RetentionOfGaps(1);

    public static readonly AutoRule ReservationTtl = new(
        [$"volume_bytes ÷ rebuild_rate, at least {LeastReservationS / 60} min and at most {_mostReservationS / _day} d"],
        static (ref ScenarioParameters p, in WeatherExtent _) => p.ReservationTtlS = ReservationS(p.VolumeBytes, p.RebuildRateBytesPerS));

    public static readonly AutoRule RebuildReservationBytes = new(
        [$"wal_capacity_bytes − checkpoint_window"],
        static (ref ScenarioParameters p, in WeatherExtent _) => p.RebuildReservationBytes = p.WalCapacityBytes - p.CheckpointWindowBytes);

    public static readonly AutoRule Horizon = new(
        [
            $"last fault + max({_leastHorizonS / _hour} h, {_horizonMargin} × the total of the outages and primary losses, ",
            $"{_horizonMargin} × volume_bytes ÷ rebuild_rate, {_horizonMargin} × {_timeToFill}), ",
            $"at most {_mostHorizonS / _day} d after it",
        ],
        static (ref ScenarioParameters p, in WeatherExtent weather) =>
        {
            var copyS = p.VolumeBytes / p.RebuildRateBytesPerS;
            var fillS = p.WalCapacityBytes / (p.WriteRatePerS * weather.LastFactor * p.EntryBytes);
            var canFill = p.RetentionBytes >= p.WalCapacityBytes && fillS <= Branchless.Min(p.RetentionTimeS, _mostHorizonS);
            var longestS = Branchless.Max(Branchless.Max(weather.OutageTotalS, copyS), canFill ? fillS : 0);
            p.HorizonS = weather.LastFaultS + Branchless.Min(_mostHorizonS, Branchless.Max(_leastHorizonS, _horizonMargin * longestS));
        });

    private AutoRule(FormattableString[] meaning, Computation compute)
    {
        Meaning = string.Concat(meaning.Select(FormattableString.Invariant));
        Compute = compute;
    }

    public delegate void Computation(ref ScenarioParameters parameters, in WeatherExtent weather);

    /// <summary>The rule as the documentation states it.</summary>
    public string Meaning { get; }

    /// <summary>Sets the parameter. The horizon reads the retention, so the rules run in the order of their parameters.</summary>
    public Computation Compute { get; }

    /// <summary>A retention of so many break-even gaps.</summary>
    public static AutoRule RetentionOfGaps(double gaps) => new(
        [
            $"{(gaps == 1 ? "" : FormattableString.Invariant($"{gaps} × "))}the break-even gap, ",
            $"from the rates as rate_estimate sees them, ",
            $"at most 7/8 of wal_capacity_bytes and at least checkpoint_window",
        ],
        (ref ScenarioParameters p, in WeatherExtent _) =>
        {
            var wantedBytes = gaps * BreakEvenGap.BytesOf(in p, p.RateEstimate);
            var fittingBytes = Math.Floor(Branchless.Min(wantedBytes, MostOfDevice * p.WalCapacityBytes));
            p.RetentionBytes = Branchless.Max(fittingBytes, p.CheckpointWindowBytes);
        });

    /// <summary>A reservation_ttl of so many copies. Unlike the default, it can be shorter than <see cref="LeastReservationS"/>.</summary>
    public static AutoRule ReservationOfCopies(double copies) => new(
        [
            $"{copies} × volume_bytes ÷ rebuild_rate, less the writes if they share its link, ",
            $"at least {_leastValidReservationS} s and at most {_mostReservationS / _day} d",
        ],
        (ref ScenarioParameters p, in WeatherExtent _) =>
        {
            var wantedS = copies * (p.VolumeBytes / p.CopyBytesPerS);
            p.ReservationTtlS = Branchless.Min(_mostReservationS, Branchless.Max(_leastValidReservationS, wantedS));
        });

    /// <summary>The default catchup_rate.</summary>
    public static double CatchupPerS(double writeRatePerS) => Math.Max(LeastCatchupPerS, writeRatePerS * CatchupOfWriteRate);

    /// <summary>The default reservation_ttl. A replay may take as long as the copy that would replace it.</summary>
    public static double ReservationS(double volumeBytes, double rebuildBytesPerS) =>
        Branchless.Min(_mostReservationS, Branchless.Max(LeastReservationS, volumeBytes / rebuildBytesPerS));
}

/// <summary>What the rules need to know about the faults.</summary>
/// <param name="PeakFactor">The highest write rate, as a multiple of <c>write_rate</c>.</param>
/// <param name="OutageTotalS">How long all outages of replica 1 and all primary losses last together.</param>
/// <param name="LastFaultS">When the last fault happens; 0 if there is none.</param>
/// <param name="LastFactor">The write rate after it, as a multiple of <c>write_rate</c>.</param>
internal readonly record struct WeatherExtent(double PeakFactor, double OutageTotalS, double LastFaultS, double LastFactor = 1)
{
    /// <summary>
    /// The extent of a timeline. It may leave nodes down in any pattern, so all the time up to the last fault counts as
    /// outage.
    /// </summary>
    public static WeatherExtent Of(ReadOnlySpan<Fault> timeline, double writeRatePerS)
    {
        var (peakPerS, lastPerS, lastS) = (writeRatePerS, writeRatePerS, 0.0);
        foreach (ref readonly var fault in timeline)
        {
            lastS = Math.Max(lastS, fault.TimeS);
            if (fault.Kind == FaultKind.WriteRate)
            {
                lastPerS = fault.Value;
                peakPerS = Math.Max(peakPerS, lastPerS);
            }
        }

        // Without writes at the start there is no multiple of them.
        return writeRatePerS == 0 ? new(1, lastS, lastS) : new(peakPerS / writeRatePerS, lastS, lastS, lastPerS / writeRatePerS);
    }
}
