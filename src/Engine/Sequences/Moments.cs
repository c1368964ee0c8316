namespace WalSweep.Engine;

/// <summary>Takes the times of a next step from what the trial does without one (docs/check.md, "The times").</summary>
internal static class Moments
{
    /// <summary>A trial may repeat itself for ever, so only this many events are looked at.</summary>
    public const int MostEvents = 200;

    /// <summary>An event can add two times: the one before it, and the middle of the stretch after it.</summary>
    public const int Most = 2 * (MostEvents + 2);

    /// <summary>Anything shorter is a rounding error between events that are due together.</summary>
    public const double ShortestStretchS = 1e-6;

    /// <summary>Lists the times in ascending order. It runs the trial on, which must be paused at its last step.</summary>
    public static Span<double> Find(SequenceSpace space, ref TrialState trial, Span<double> times)
    {
        Span<long> seen = stackalloc long[MostEvents + 2];
        var (count, states, lastEvent) = (0, 0, trial.Outcome.Events + MostEvents);
        var (sinceS, phase, primary) = (trial.NowS, PhaseOf(in trial), trial.Primary);
        times[count++] = sinceS;
        while (trial is { IsPaused: true, AwaitsFault: false } && trial.Outcome.Events < lastEvent
            && trial.NextEventS is var eventS && eventS <= space.Parameters.HorizonS)
        {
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

            (sinceS, phase, primary) = (eventS, PhaseOf(in trial), trial.Primary);
        }

        times[count++] = space.WellAfterS(sinceS);
        return times[..count];
    }

    /// <summary>Who is primary, whether it serves and writes block, and each replica's state, stage and whether it is known.</summary>
    public static long PhaseOf(in TrialState trial)
    {
        long phase = (trial.Serves ? 1 : 0) + (trial.Blocked ? 2 : 0);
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
            if (Math.Floor((middleS / unitS) + 0.5) * unitS is var roundS && Math.Abs(roundS - middleS) <= reachS)
            {
                return roundS;
            }
        }

        for (var perS = 1.0; perS <= 1e9; perS *= 10)
        {
            if (Math.Floor((middleS * perS) + 0.5) / perS is var roundS && Math.Abs(roundS - middleS) <= reachS)
            {
                return roundS;
            }
        }

        return middleS;
    }
}
