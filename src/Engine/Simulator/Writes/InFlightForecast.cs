namespace WalSweep.Engine;

/// <summary>
/// Finds how large the WAL in flight gets, and when it fills the device, if no event comes first. Each acknowledged position follows the
/// head's past through the replica's spike, so it is a chain of straight lines. A search goes from one corner of these chains to the next.
/// </summary>
internal static class InFlightForecast
{
    /// <summary>A line is looked up this share of the time after its corner, so that rounding cannot choose the line before it.</summary>
    private const double _pastCorner = 1.0 / (1L << 46);

    /// <summary>The first time from then on at which too few replicas are within a device of the head; +∞ for never.</summary>
    public static double FullS(in TrialState trial, int required, double fromS)
    {
        while (fromS < double.PositiveInfinity)
        {
            var (within, cornerS) = (0, double.PositiveInfinity);
            var insideS = fromS + (_pastCorner * (fromS + 1));
            for (var node = 0; node <= trial.ReplicaCount; node++)
            {
                if (trial.Replicas[node].State != ReplicaState.InSync)
                {
                    continue;
                }

                var acknowledged = AcknowledgedLine(in trial, in trial.Replicas[node], insideS, ref cornerS);
                var room = acknowledged.At(fromS) + trial.CapacityEntries - trial.HeadMotion.At(fromS);
                var shrinksPerS = trial.AdmittedPerS - acknowledged.RatePerS;
                var crossesS = fromS + (room / shrinksPerS);
                var isWithin = shrinksPerS == 0 ? room >= 0 : (shrinksPerS > 0) == (crossesS > insideS);
                within += isWithin ? 1 : 0;
                cornerS = crossesS > insideS ? Branchless.Min(cornerS, crossesS) : cornerS;
            }

            if (within < required)
            {
                return fromS;
            }

            fromS = Branchless.Max(cornerS, insideS);
        }

        return double.PositiveInfinity;
    }

    /// <summary>The most entries in flight from now until then. At least the required replicas must be in sync.</summary>
    public static double PeakEntries(in TrialState trial, int required, double untilS)
    {
        Span<Motion> lines = stackalloc Motion[ScenarioParameters.MaxReplicas + 1];
        var peak = 0.0;
        for (var fromS = trial.NowS; fromS < untilS;)
        {
            var (count, cornerS) = (0, untilS);
            var insideS = fromS + (_pastCorner * (fromS + 1));
            for (var node = 0; node <= trial.ReplicaCount; node++)
            {
                if (trial.Replicas[node].State == ReplicaState.InSync)
                {
                    lines[count++] = AcknowledgedLine(in trial, in trial.Replicas[node], insideS, ref cornerS);
                }
            }

            var inSync = lines[..count];
            cornerS = Branchless.Min(cornerS, FirstCrossingS(inSync, insideS));
            peak = Branchless.Max(peak, EntriesAt(in trial, inSync, required, fromS));
            peak = Branchless.Max(peak, EntriesAt(in trial, inSync, required, cornerS));
            fromS = Branchless.Max(cornerS, insideS);
        }

        return peak;
    }

    private static double EntriesAt(in TrialState trial, ReadOnlySpan<Motion> acknowledged, int required, double atS)
    {
        var positions = new Ranking();
        foreach (ref readonly var line in acknowledged)
        {
            positions.Include(line.At(atS));
        }

        return trial.HeadMotion.At(atS) - positions.NthLargest(required);
    }

    /// <summary>Where one replica overtakes another, the commit may go on at another rate.</summary>
    private static double FirstCrossingS(ReadOnlySpan<Motion> lines, double afterS)
    {
        var firstS = double.PositiveInfinity;
        foreach (ref readonly var faster in lines)
        {
            foreach (ref readonly var slower in lines)
            {
                var gainsPerS = faster.RatePerS - slower.RatePerS;
                if (gainsPerS > 0)
                {
                    var crossesS = slower.SinceS + ((slower.Value - faster.At(slower.SinceS)) / gainsPerS);
                    firstS = crossesS > afterS ? Branchless.Min(firstS, crossesS) : firstS;
                }
            }
        }

        return firstS;
    }

    /// <summary>The line of the acknowledged position at a time. Lowers <paramref name="cornerS"/> to the end of that line.</summary>
    private static Motion AcknowledgedLine(in TrialState trial, in Replica replica, double atS, ref double cornerS)
    {
        if (!replica.Live)
        {
            return Motion.Still(replica.AcknowledgedLsn, 0);
        }

        var (latencyS, fsyncS, delayS) = (trial.Parameters.LatencyS, trial.Parameters.FsyncS, 0.0);
        if (!TryAddLeg(in replica, latencyS, atS, ref delayS, ref cornerS))
        {
            return Motion.Still(trial.HeadAt(replica.SpikeStartS - fsyncS - latencyS), 0);
        }

        delayS += fsyncS;
        if (!TryAddLeg(in replica, latencyS, atS, ref delayS, ref cornerS))
        {
            return Motion.Still(trial.HeadAt(replica.SpikeStartS), 0);
        }

        var head = trial.Head.MotionAt(atS - delayS, out var untilS);
        cornerS = Branchless.Min(cornerS, untilS + delayS);
        return head with { SinceS = head.SinceS + delayS };
    }

    /// <summary>Adds one way over the link to a delay, by the table of spec/model.md §4. False while a spike lets nothing arrive.</summary>
    private static bool TryAddLeg(in Replica replica, double latencyS, double atS, ref double delayS, ref double cornerS)
    {
        delayS += latencyS;
        var (stallsS, recoversS) = (replica.SpikeStartS + delayS, replica.SpikeEndS + delayS + replica.ExtraS);
        if (atS < stallsS)
        {
            cornerS = Branchless.Min(cornerS, stallsS);
        }
        else if (atS < stallsS + replica.ExtraS)
        {
            cornerS = Branchless.Min(cornerS, stallsS + replica.ExtraS);
            return false;
        }
        else if (atS < recoversS)
        {
            cornerS = Branchless.Min(cornerS, recoversS);
            delayS += replica.ExtraS;
        }

        return true;
    }
}
