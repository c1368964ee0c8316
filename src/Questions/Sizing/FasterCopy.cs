using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>A copy that ends much sooner than the catch-up of an outage.</summary>
/// <param name="Outage">The outage, with what its catch-up needs.</param>
/// <param name="RecoveryS">How long the replica takes to be back with a copy.</param>
/// <param name="BestBytes">The retention for the copy, and for the shorter outages that replay faster.</param>
/// <param name="KeepsToday">Whether today's size is at least that, and gets the copy too.</param>
internal sealed record FasterCopy(SizedOutage Outage, double RecoveryS, double BestBytes, bool KeepsToday)
{
    /// <summary>Null unless the user gave the volume's size. Versions that size the device choose a copy by themselves.</summary>
    public static FasterCopy? Find(ClusterAdvice advice, CopyAdvice copy, SizeAnswer outages, double roomBytes)
    {
        var trials = advice.Trials;
        if (trials.Cluster.VolumeSize is null || trials.SizesDevice || !copy.CanSucceed || copy.ExceedsDisk)
        {
            return null;
        }

        // Where no size helps, ample WAL only delays the rebuild until the catch-up is aborted.
        SizedOutage? aborted = outages.Uncovered is { } one ? one with { CatchUpS = trials.Run(one).WorstRecoveryS } : null;
        var forCopyBytes = copy.RetentionBytes ?? trials.Parameters.CheckpointWindowBytes;
        if ((outages.Deciding ?? aborted) is not { } caughtUp || RecoveryIfMuchFaster(trials, caughtUp, forCopyBytes) is not { } recoveryS)
        {
            return null;
        }

        bool ReplayIsFaster(double lengthS) => advice.Worst(lengthS) is { Bytes: < double.PositiveInfinity } shorter
            && shorter.CatchUpS <= recoveryS;
        var breakEvenS = Bisection.Largest(0, caughtUp.LengthS, ReplayIsFaster);
        var shorterBytes = advice.Covered(breakEvenS)?.Bytes ?? 0;
        var forReplayBytes = Math.Min(shorterBytes, Math.Min(caughtUp.Bytes, SizeDecision.ShareOfRoom * roomBytes));
        var forBothBytes = Math.Max(forCopyBytes, forReplayBytes);
        var recoveryForBothS = RecoveryIfMuchFaster(trials, caughtUp, advice.Unit.RoundUp(forBothBytes));
        var bestBytes = recoveryForBothS is null ? forCopyBytes : forBothBytes;
        var isTodayInRange = advice.TodayBytes >= bestBytes && advice.TodayBytes <= roomBytes;
        var recoveryTodayS = isTodayInRange ? RecoveryIfMuchFaster(trials, caughtUp, advice.TodayBytes) : null;
        return new(caughtUp, recoveryS, bestBytes, KeepsToday: recoveryTodayS is not null);
    }

    /// <summary>After a copy, a real server replays what was written meanwhile, as after an outage of that length.</summary>
    public static FasterCopy? FindForSystem(ClusterAdvice advice, SizedOutage caughtUp)
    {
        if (advice.Trials.Cluster.VolumeSize is null || advice.Copy is not { } copy)
        {
            return null;
        }

        var afterCopy = advice.Worst(copy.TimeS);
        var recoveryS = copy.TimeS + afterCopy.CatchUpS;
        var isFaster = double.IsFinite(afterCopy.Bytes) && IsMuchFaster(recoveryS, caughtUp);
        return isFaster ? new(caughtUp, recoveryS, afterCopy.Bytes, KeepsToday: false) : null;
    }

    public string Times(ClusterAdvice advice) =>
        $"A rebuild at {advice.CopyRate} is faster than a catch-up. After an outage of {SizeText.Duration(Outage.LengthS)}, "
        + $"the replica is back in {SizeText.Duration(RecoveryS)} instead of {SizeText.Duration(Outage.CatchUpS)}.";

    /// <summary>The two times, and then what to keep.</summary>
    public string[] Lines(ClusterAdvice advice, CopyAdvice copy)
    {
        var best = advice.Unit.Text(BestBytes);
        var keep = advice.Today switch
        {
            null => $"So keep only {best} of WAL.",
            _ when KeepsToday => "So keep the retention as it is.",
            _ when advice.TodayBytes < BestBytes => $"So raise the retention only to {best}.",
            _ => $"To get the rebuild, lower the retention to {best}.",
        };
        var deviceBytes = Math.Max(copy.DeviceBytes, KeepsToday ? 0 : CopyAdvice.DeviceMargin * BestBytes);
        var device = $" The WAL device must hold {advice.Unit.Text(deviceBytes)} for that, including {CopyAdvice.Headroom}.";
        return [Times(advice), copy.ExceedsDevice(deviceBytes) ? keep + device : keep];
    }

    /// <summary>Simulates the outage with a retention. Null unless one copy then brings the replica back much sooner.</summary>
    private static double? RecoveryIfMuchFaster(OutageTrials trials, SizedOutage caughtUp, double retentionBytes)
    {
        var copied = trials.Run(caughtUp, retentionBytes);
        var recoveryS = copied.WorstRecoveryS;
        return copied is { Ended: Ending.Completed, Rebuilds: 1 } && IsMuchFaster(recoveryS, caughtUp) ? recoveryS : null;
    }

    /// <summary>A copy loads the primary and discards the replica's data, so a small gain is not worth it.</summary>
    private static bool IsMuchFaster(double recoveryS, SizedOutage caughtUp) => Margins.IsMuchShorter(recoveryS, caughtUp.CatchUpS);
}
