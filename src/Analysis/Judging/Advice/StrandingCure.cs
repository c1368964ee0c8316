using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>What helps the replicas that no limit saves.</summary>
internal static class StrandingCure
{
    /// <summary>A report looks for a cure if even the best case strands more than this share.</summary>
    internal const double AcceptedShare = 0.01;

    /// <summary>A cure leaves at most this part of the stranded replicas.</summary>
    private const double _mostPartLeft = 0.5;

    /// <summary>A larger device or a faster replay, and the limits that must rise with it. Empty if neither helps.</summary>
    public static List<Move> Find(Tuning trials, List<Move> advice, List<Move> bestCase)
    {
        double SimulateStranded(List<Move> furtherMoves)
        {
            var sample = trials.Simulate([.. advice, .. furtherMoves]);
            return sample[Measure.NotRecovered];
        }

        // Start with the most of everything, and take away what is not needed. Hardware costs money, so it goes first.
        var fastestReplay = RaisesOf(CatchupRate, trials).TakeLast(1);
        var largestDevice = RaisesOf(WalCapacityBytes, trials).TakeLast(1);
        var lifts = bestCase.Except(advice).Where(move => move.Setting != RetentionBytes);
        List<Move> mostOfEverything = [.. fastestReplay, .. largestDevice, .. lifts];
        var allowedStranded = SimulateStranded(mostOfEverything) + LimitCost.FloorOf(Measure.NotRecovered);

        var moves = mostOfEverything;
        foreach (var generous in mostOfEverything)
        {
            foreach (var choice in CheapestFirst(generous.Setting, moves, trials))
            {
                var stranded = SimulateStranded(choice);
                if (stranded <= allowedStranded)
                {
                    moves = choice;
                    break;
                }
            }
        }

        var withAdviceAlone = SimulateStranded([]);
        var withMoves = SimulateStranded(moves);
        return Helps(withAdviceAlone, withMoves) ? moves : [];
    }

    public static bool Helps(double strandedBefore, double strandedAfter) => strandedAfter <= _mostPartLeft * strandedBefore;

    /// <summary>The moves without one setting, and then with each of its raises.</summary>
    private static List<List<Move>> CheapestFirst(ParameterDefinition setting, List<Move> moves, Tuning trials)
    {
        var otherMoves = moves.FindAll(move => move.Setting != setting);
        List<List<Move>> choices = [otherMoves];
        foreach (var raise in RaisesOf(setting, trials))
        {
            choices.Add([.. otherMoves, raise]);
        }

        return choices;
    }

    /// <summary>The values above the config's lowest, in ascending order.</summary>
    private static List<Move> RaisesOf(ParameterDefinition setting, Tuning trials) =>
        [.. trials.ValuesOf(setting).Select(value => new Move(setting, value)).Where(trials.IsRaise)];
}
