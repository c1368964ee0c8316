namespace WalSweep.Engine;

/// <summary>
/// Takes the times of a next step from what the trial does without one: at once, halfway through each phase on its first visit, just
/// before each promotion, one wait after the last change, and one wait after the WAL of the absent replicas is gone.
/// </summary>
internal static class StepTimes
{
    /// <summary>A trial may repeat itself for ever, so only this many changes of its phase are looked at.</summary>
    public const int MostChanges = 100;

    /// <summary>Two times for each change, the first time, and two at the end.</summary>
    public const int Most = (2 * MostChanges) + 3;

    /// <summary>Anything shorter is a rounding error between events that are due together.</summary>
    public const double ShortestStretchS = 1e-6;

    /// <summary>Lists the times in ascending order. It runs the trial on, which must be paused at its last step.</summary>
    public static Span<double> Find(SequenceSpace space, ref TrialState trial, Span<double> times)
    {
        Span<long> seen = stackalloc long[MostChanges];
        var (count, states, changes) = (0, 0, 0);
        var (sinceS, phase, primary) = (trial.NowS, PhaseOf(in trial), trial.Primary);
        times[count++] = sinceS;
        while (trial.IsPaused && changes < MostChanges && !IsQuiet(space, in trial, sinceS))
        {
            var eventS = trial.NextEventS;
            PausingTrial.Continue(space.Version, [], Math.BitIncrement(eventS), ref trial);
            if (!trial.IsPaused || PhaseOf(in trial) == phase)
            {
                continue;
            }

            if (eventS - sinceS >= ShortestStretchS && !seen[..states].Contains(phase))
            {
                seen[states++] = phase;
                times[count++] = MiddleS(sinceS, eventS);
            }

            if (trial.Primary != primary && eventS > times[count - 1])
            {
                // A fault comes before a timer that is due at the same time.
                times[count++] = eventS;
            }

            (sinceS, phase, primary, changes) = (eventS, PhaseOf(in trial), trial.Primary, changes + 1);
        }

        times[count++] = space.AfterWaitS(sinceS);
        var goneS = trial.IsPaused ? WalIsGoneS(in trial) : double.PositiveInfinity;
        if (goneS > times[count - 1] && goneS < space.Parameters.HorizonS)
        {
            times[count++] = space.AfterWaitS(goneS);
        }

        return times[..count];
    }

    /// <summary>Whether nothing more will happen, apart from periodic syncs that have changed nothing for a whole wait.</summary>
    public static bool IsQuiet(SequenceSpace space, in TrialState trial, double lastChangeS)
    {
        var othersAreDue = trial.PrimaryAtS < double.PositiveInfinity || trial.NextOfNodesS < double.PositiveInfinity;
        var onlySyncs = !othersAreDue && trial.VolumeAtS == trial.NextSyncS;
        var isSettled = trial.Role.Serves && trial.LiveInSync + trial.FailedReplicas == trial.ReplicaCount
            && trial.Role.IsRenewed && trial.NextOfNodesS == double.PositiveInfinity;
        return isSettled || trial.NextEventS > space.Parameters.HorizonS || (onlySyncs && trial.NowS > lastChangeS + space.WaitS);
    }

    /// <summary>When a quiet trial no longer has the WAL of any absent replica; 0 if none is absent, or writes have stopped.</summary>
    public static double WalIsGoneS(in TrialState trial)
    {
        var goneS = 0.0;
        for (var node = 0; node <= trial.ReplicaCount && trial.AdmittedPerS > 0; node++)
        {
            ref readonly var replica = ref trial.Replicas[node];
            if (node != trial.Primary && !replica.Present && replica.DiskValid)
            {
                // Pins end by events, which are over by now. The window moves on without one.
                goneS = Math.Max(goneS, Math.Max(trial.NowS, trial.HeadMotion.ReachesAtS(replica.Position.Value + trial.AlwaysKept)));
            }
        }

        return goneS;
    }

    /// <summary>Who is primary, whether it serves and writes block, and each replica's state, stage and whether it is known.</summary>
    public static long PhaseOf(in TrialState trial)
    {
        long phase = (trial.Role.Serves ? 1 : 0) + (trial.Commit.BlocksWrites ? 2 : 0);
        for (var node = 0; node <= trial.ReplicaCount; node++)
        {
            ref readonly var replica = ref trial.Replicas[node];
            var isUnknown = node != trial.Primary && !replica.Known;
            phase = (phase << 8) + ((int)replica.State << 4) + ((int)replica.Stage << 1) + (isUnknown ? 1 : 0);
        }

        return phase;
    }

    /// <summary>The time with the fewest digits in the middle quarter of a stretch, so that a scenario file is easy to read.</summary>
    public static double MiddleS(double fromS, double untilS)
    {
        var (middleS, reachS) = ((fromS + untilS) / 2, (untilS - fromS) / 8);
        for (var unitS = 1e6; unitS > 1; unitS /= 10)
        {
            var roundS = Math.Floor((middleS / unitS) + 0.5) * unitS;
            if (Math.Abs(roundS - middleS) <= reachS)
            {
                return roundS;
            }
        }

        for (var perS = 1.0; perS <= 1e9; perS *= 10)
        {
            var roundS = Math.Floor((middleS * perS) + 0.5) / perS;
            if (Math.Abs(roundS - middleS) <= reachS)
            {
                return roundS;
            }
        }

        return middleS;
    }
}
