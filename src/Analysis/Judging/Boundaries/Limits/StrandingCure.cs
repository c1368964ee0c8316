using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>What helps the replicas that no limit saves.</summary>
/// <param name="Moves">A larger device or a faster replay, and the limits that must rise with it. Empty if neither helps.</param>
/// <param name="WithMoves">The share that is still stranded with the advice and these moves.</param>
/// <param name="WithStreaming">The same with the advice and <c>rebuild_tail: streamed</c>.</param>
internal sealed record StrandingCure(List<Move> Moves, double WithMoves, double WithStreaming)
{
    /// <summary>A report looks for a cure if even the best case strands more than this share.</summary>
    internal const double AcceptedShare = 0.01;

    public static StrandingCure Find(LimitTrials trials, List<Move> advice, List<Move> bestCase)
    {
        double Stranded(IEnumerable<Move> more) => trials.Simulate([.. advice, .. more])[Measure.NotRecovered].Value;
        List<Move> Raises(ParameterDefinition setting) =>
            [.. trials.ValuesOf(setting).Select(value => new Move(setting, value)).Where(trials.IsRaise)];

        // Start with the most of everything, and take away what is not needed. Hardware costs money, so it goes first.
        var lifts = bestCase.Except(advice).Where(move => move.Setting != RetentionBytes);
        List<Move> moves = [.. Raises(CatchupRate).TakeLast(1), .. Raises(WalCapacityBytes).TakeLast(1), .. lifts];
        var enough = Stranded(moves) + StudyPoint.FloorOf(Measure.NotRecovered);
        foreach (var setting in moves.ConvertAll(move => move.Setting))
        {
            var others = moves.FindAll(move => move.Setting != setting);
            foreach (var choice in Raises(setting).Select(List<Move> (move) => [.. others, move]).Prepend(others))
            {
                var stranded = Stranded(choice);
                if (stranded <= enough)
                {
                    moves = choice;
                    break;
                }
            }
        }

        var (before, after) = (Stranded([]), Stranded(moves));
        return new(Helps(before, after) ? moves : [], after, Stranded([ThreeChoices.Streaming]));
    }

    /// <summary>A cure must save at least half of the stranded replicas.</summary>
    public static bool Helps(double strandedBefore, double strandedAfter) => strandedAfter <= strandedBefore / 2;
}
