namespace WalSweep.Analysis.Checking;

/// <summary>
/// Draws sequences that use up a replica's counters. Some replicas fall behind, one fault hits their recovery again and again, and then
/// the primary fails. The times follow the cluster, since random times almost never hit every attempt.
/// </summary>
internal static class Setbacks
{
    public const int MostRepeats = 32;

    /// <summary>The first outage and each setback have a start and an end on every replica. The primary fails once.</summary>
    public const int MostSteps = (2 * (1 + MostRepeats) * ScenarioParameters.MaxReplicas) + 1;

    /// <summary>The first outage and each slow replay take at most the horizon divided by this.</summary>
    private const int _longestSpellsPerHorizon = 4;

    /// <summary>The counters that need one fault per attempt to run out. Rounds run out during a single slow replay.</summary>
    public static IReadOnlyList<ParameterDefinition> Counters { get; } =
        [RecoveryParameters.RebuildAttempts, RecoveryParameters.MaxSessions];

    /// <summary>Writes a sequence, and returns its length. The space must allow cut links or crashes.</summary>
    public static int Draw(SequenceSpace space, Dice dice, Span<Fault> steps)
    {
        // Any set of replicas but the empty one can fall behind. The shift skips node 0, the primary.
        var replicas = 1 + dice.Below((1 << space.Parameters.Replicas) - 1);
        var hitsReplay = dice.OneIn(4);
        var outage = DrawOutage(space, nodes: replicas << 1, ref dice);
        var schedule = hitsReplay ? DrawForReplay(space, outage, ref dice) : DrawForCopy(space, outage, ref dice);

        var count = outage.Write(space.StartS, schedule.AwayS, steps);
        var atS = space.StartS + schedule.AwayS + schedule.PauseS;
        var repeats = schedule.Counter <= MostRepeats ? schedule.Counter : 1;
        for (var left = repeats; left > 0 && atS + schedule.LengthS < space.Parameters.HorizonS; left--)
        {
            count += schedule.Setback.Write(atS, schedule.LengthS, steps[count..]);
            atS += schedule.LengthS + schedule.PauseS;
        }

        // One sequence in four spares the primary, since a failover can give the replicas a fresh start.
        var ending = dice.Below(4);
        if (ending == 0)
        {
            return count;
        }

        // Of the other three, two lose its disk if they may.
        var mayLoseDisk = (space.Kinds & StepKinds.Disk) != 0 && space.MostLostDisks > 0;
        var failure = ending > 1 && mayLoseDisk ? FaultKind.DiskLoss : outage.Start;
        var failureS = atS + (schedule.RecoveryS * dice.LogUniform(0.01, 10));
        steps[count] = new(failureS, failure, 0);
        return count + 1;
    }

    /// <summary>Cut links or crashes. The dice choose only if the space allows both.</summary>
    private static Spell DrawOutage(SequenceSpace space, int nodes, ref Dice dice)
    {
        var cutsLinks = (space.Kinds & StepKinds.Link) != 0;
        if (cutsLinks && (space.Kinds & StepKinds.Crash) != 0)
        {
            cutsLinks = dice.OneIn(2);
        }

        return cutsLinks ? new(FaultKind.LinkDown, FaultKind.LinkUp, nodes) : new(FaultKind.Crash, FaultKind.RestartSameAddress, nodes);
    }

    /// <summary>The replicas need a copy, and an overload or another outage hits each attempt.</summary>
    private static Schedule DrawForCopy(SequenceSpace space, Spell outage, ref Dice dice)
    {
        ref readonly var p = ref space.Parameters;
        var setback = DrawOverload(space, outage.Nodes, ref dice) ?? outage;

        // No version keeps more WAL than the device holds, so a longer outage always needs a copy.
        var missedBytes = p.WalCapacityBytes * dice.LogUniform(1.1, 2);
        var awayS = TimeToMissS(missedBytes, in p);
        var copyS = p.VolumeBytes / p.RebuildRateBytesPerS;
        var pauseS = DrawPauseS(space.WaitS + p.RebuildBackoffS, copyS, ref dice);
        var lengthS = DrawLengthS(copyS, ref dice);
        return new(awayS, copyS, setback, pauseS, lengthS, p.RebuildAttempts);
    }

    /// <summary>The replicas miss less than the retention, and another outage or a slow spell hits each replay.</summary>
    private static Schedule DrawForReplay(SequenceSpace space, Spell outage, ref Dice dice)
    {
        ref readonly var p = ref space.Parameters;
        var missedBytes = p.RetentionBytes * dice.LogUniform(0.1, 1);
        var awayS = TimeToMissS(missedBytes, in p);
        var replayS = awayS * p.WriteRatePerS / p.CatchupRatePerS;
        var pauseS = DrawPauseS(p.ReconnectIntervalS, replayS, ref dice);
        var lengthS = DrawLengthS(replayS, ref dice);
        var outages = new Schedule(awayS, replayS, outage, pauseS, lengthS, p.MaxSessions);
        if ((space.Kinds & StepKinds.Slow) == 0)
        {
            return outages;
        }

        var slowsDown = dice.OneIn(3);
        if (!slowsDown)
        {
            return outages;
        }

        // A replay that barely gains on the writes uses up its rounds. None of them takes longer than the outage.
        var slowPerS = p.WriteRatePerS * dice.LogUniform(1.01, 1.2);
        return outages with
        {
            Setback = new(FaultKind.SlowStart, FaultKind.SlowEnd, outage.Nodes, slowPerS),
            LengthS = Math.Min(p.MaxRounds * (awayS + pauseS), p.HorizonS / _longestSpellsPerHorizon),
        };
    }

    private static double TimeToMissS(double bytes, in ScenarioParameters p) =>
        Math.Min(Math.Max(1, bytes) / (p.WriteRatePerS * p.EntryBytes), p.HorizonS / _longestSpellsPerHorizon);

    /// <summary>A setback waits for the next attempt to begin, and then comes in its first half.</summary>
    private static double DrawPauseS(double untilAttemptS, double recoveryS, ref Dice dice) =>
        untilAttemptS + (recoveryS * dice.LogUniform(0.01, 0.5));

    private static double DrawLengthS(double recoveryS, ref Dice dice) => recoveryS * dice.LogUniform(0.25, 4);

    /// <summary>A burst or slow replicas. Null if the dice choose neither, or one that the space rules out.</summary>
    private static Spell? DrawOverload(SequenceSpace space, int nodes, ref Dice dice)
    {
        var usualPerS = space.Parameters.WriteRatePerS;
        var burstPerS = RandomSequences.DrawBurstPerS(in space.Parameters, ref dice);

        // Two throws in four choose a burst, and one chooses slow replicas.
        var thrown = dice.Below(4);
        if (thrown < 2 && (space.Kinds & StepKinds.Burst) != 0 && burstPerS > usualPerS)
        {
            return new Spell(FaultKind.WriteRate, FaultKind.WriteRate, Nodes: 1, burstPerS, usualPerS);
        }

        if (thrown == 2 && (space.Kinds & StepKinds.Slow) != 0)
        {
            var slowPerS = Math.Max(1, usualPerS * dice.Uniform());
            return new Spell(FaultKind.SlowStart, FaultKind.SlowEnd, nodes, slowPerS);
        }

        return null;
    }

    /// <summary>The setbacks of one sequence, and their times.</summary>
    /// <param name="AwayS">The length of the first outage.</param>
    /// <param name="RecoveryS">About how long an undisturbed recovery takes.</param>
    /// <param name="Setback">The fault that repeats.</param>
    /// <param name="PauseS">The time before each setback.</param>
    /// <param name="LengthS">The length of each setback.</param>
    /// <param name="Counter">The value of the counter to use up.</param>
    private readonly record struct Schedule(double AwayS, double RecoveryS, Spell Setback, double PauseS, double LengthS, double Counter);

    /// <summary>A fault and its end. In <c>Nodes</c>, bit i is node i.</summary>
    private readonly record struct Spell(FaultKind Start, FaultKind End, int Nodes, double StartValue = 0, double EndValue = 0)
    {
        /// <summary>Writes the starts on all nodes and then the ends, and returns the number of steps.</summary>
        public int Write(double atS, double lengthS, Span<Fault> steps)
        {
            var count = int.PopCount(Nodes);
            var nodesLeft = Nodes;
            for (var index = 0; index < count; index++)
            {
                var node = int.TrailingZeroCount(nodesLeft);
                nodesLeft &= ~(1 << node);
                steps[index] = new(atS, Start, node, StartValue);
                steps[count + index] = new(atS + lengthS, End, node, EndValue);
            }

            return 2 * count;
        }
    }
}
