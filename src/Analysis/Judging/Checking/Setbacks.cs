using WalSweep.Sweep.Space;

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

    /// <summary>The counters that need one fault per attempt to run out. Rounds run out during a single slow replay.</summary>
    public static IReadOnlyList<ParameterDefinition> Counters { get; } =
        [RecoveryParameters.RebuildAttempts, RecoveryParameters.MaxSessions];

    /// <summary>Writes a sequence, and returns its length. The space must allow cut links or crashes.</summary>
    public static int Draw(SequenceSpace space, Dice dice, Span<Fault> steps)
    {
        ref readonly var p = ref space.Parameters;
        var (replicas, hitsCopy) = (1 + dice.Below((1 << p.Replicas) - 1), dice.Below(4) > 0);
        var cutsLinks = (space.Kinds & StepKinds.Link) != 0 && ((space.Kinds & StepKinds.Crash) == 0 || dice.Below(2) == 0);
        Spell outage = cutsLinks
            ? new(FaultKind.LinkDown, FaultKind.LinkUp, replicas << 1)
            : new(FaultKind.Crash, FaultKind.RestartSameAddress, replicas << 1);
        var setback = hitsCopy ? DrawOverload(space, outage.Nodes, ref dice) ?? outage : outage;

        // No version keeps more WAL than the device holds, so a longer outage always needs a copy.
        var missedBytes = hitsCopy ? p.WalCapacityBytes * dice.LogUniform(1.1, 2) : p.RetentionBytes * dice.LogUniform(0.1, 1);
        var awayS = Math.Min(Math.Max(1, missedBytes) / (p.WriteRatePerS * p.EntryBytes), p.HorizonS / 4);
        var recoveryS = hitsCopy ? p.VolumeBytes / p.RebuildRateBytesPerS : awayS * p.WriteRatePerS / p.CatchupRatePerS;
        var pauseS = (hitsCopy ? space.WaitS + p.RebuildBackoffS : p.ReconnectIntervalS) + (recoveryS * dice.LogUniform(0.01, 0.5));
        var lengthS = recoveryS * dice.LogUniform(0.25, 4);
        if (!hitsCopy && (space.Kinds & StepKinds.Slow) != 0 && dice.Below(3) == 0)
        {
            // A replay that barely gains on the writes uses up its rounds. None of them takes longer than the outage.
            setback = new(FaultKind.SlowStart, FaultKind.SlowEnd, outage.Nodes, p.WriteRatePerS * dice.LogUniform(1.01, 1.2));
            lengthS = Math.Min(p.MaxRounds * (awayS + pauseS), p.HorizonS / 4);
        }

        var (count, atS) = (outage.Write(space.StartS, awayS, steps), space.StartS + awayS + pauseS);
        var counter = hitsCopy ? p.RebuildAttempts : p.MaxSessions;
        for (var left = counter <= MostRepeats ? counter : 1; left > 0 && atS + lengthS < p.HorizonS; left--)
        {
            count += setback.Write(atS, lengthS, steps[count..]);
            atS += lengthS + pauseS;
        }

        // One sequence in four spares the primary, since a failover can give the replicas a fresh start.
        if (dice.Below(4) is > 0 and var ending)
        {
            var losesDisk = ending > 1 && (space.Kinds & StepKinds.Disk) != 0 && space.MostLostDisks > 0;
            steps[count++] = new(atS + (recoveryS * dice.LogUniform(0.01, 10)), losesDisk ? FaultKind.DiskLoss : outage.Start, 0);
        }

        return count;
    }

    /// <summary>A burst or slow replicas. Null if the dice choose neither, or one that the space rules out.</summary>
    private static Spell? DrawOverload(SequenceSpace space, int nodes, ref Dice dice)
    {
        var (usualPerS, burstPerS) = (space.Parameters.WriteRatePerS, RandomSequences.DrawBurstPerS(in space.Parameters, ref dice));
        return dice.Below(4) switch
        {
            < 2 when (space.Kinds & StepKinds.Burst) != 0 && burstPerS > usualPerS =>
                new(FaultKind.WriteRate, FaultKind.WriteRate, Nodes: 1, burstPerS, usualPerS),
            2 when (space.Kinds & StepKinds.Slow) != 0 =>
                new(FaultKind.SlowStart, FaultKind.SlowEnd, nodes, Math.Max(1, usualPerS * dice.Uniform())),
            _ => null,
        };
    }

    /// <summary>A fault and its end. In <c>Nodes</c>, bit i is node i.</summary>
    private readonly record struct Spell(FaultKind Start, FaultKind End, int Nodes, double StartValue = 0, double EndValue = 0)
    {
        public int Write(double atS, double lengthS, Span<Fault> steps)
        {
            var (count, index) = (int.PopCount(Nodes), 0);
            for (var left = Nodes; left != 0; left &= left - 1, index++)
            {
                steps[index] = new(atS, Start, int.TrailingZeroCount(left), StartValue);
                steps[count + index] = new(atS + lengthS, End, int.TrailingZeroCount(left), EndValue);
            }

            return 2 * count;
        }
    }
}
