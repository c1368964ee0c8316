using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Runs scenarios under V2, and runs each again without every limit that it met. Each thread needs its own.</summary>
internal sealed class LimitTrials
{
    private const int _scenariosPerPiece = 4096, _piecesPerRound = 128;

    private readonly VersionTrials _own;
    private readonly VersionTrials? _v15;

    /// <summary>By limit. <c>With</c> has the limit behind it lifted, if any. A trial that the config forbids is null.</summary>
    private readonly (VersionTrials? With, VersionTrials? Without)[] _lifted;

    private LimitTrials(SweepConfig config, Design v2, CancellationToken stop)
    {
        VersionTrials? Of(Design design) => design.Suits(config.Specs) ? new(config, design.AsVariant(), stop) : null;
        _own = new(config, v2.AsVariant(), stop);
        _v15 = config.Protocols.Contains(ProtocolVersion.V15) ? new(config, ProtocolVersion.V15, stop) : null;
        _lifted =
        [
            .. V2Limit.All.Select(limit => limit.Behind is { Lift: var first }
                ? (Of(v2.With(first)), Of(v2.With(first, limit.Lift)))
                : (null, Of(v2.With(limit.Lift)))),
        ];
    }

    /// <summary>The counts of each limit in a config's first scenarios. They do not depend on the threads.</summary>
    public static LimitCounts[] Count(SweepConfig config, Design v2, int scenarios, CancellationToken stop)
    {
        var (sums, options) = (NewCounts(), new ParallelOptions { CancellationToken = stop, MaxDegreeOfParallelism = InParallel.Threads });
        foreach (var pieces in Enumerable.Range(0, scenarios).Chunk(_scenariosPerPiece).Chunk(_piecesPerRound))
        {
            var counted = Array.ConvertAll(pieces, _ => NewCounts());
            InParallel.For(pieces.Length, options, () => new LimitTrials(config, v2, stop), (trials, index) =>
                Array.ForEach(pieces[index], scenario => trials.Run(scenario, counted[index])));
            foreach (var (sum, piece) in counted.SelectMany(sums.Zip))
            {
                sum.Add(piece);
            }
        }

        return sums;
    }

    private static LimitCounts[] NewCounts() => [.. V2Limit.All.Select(limit => new LimitCounts(limit))];

    private static (Ending, int, int) CourseOf(in Outcome outcome) => (outcome.Ended, outcome.Rebuilds, outcome.Aborts);

    private void Run(long scenario, LimitCounts[] counts)
    {
        ref readonly var own = ref _own.Run(scenario);
        var (ratios, ofOwn) = (BoundaryRatios.Of(in _own.Parameters, own.Result.BacklogEntries), LimitMeasure.Of(in own));
        var ofV15 = _v15 is null ? ofOwn : LimitMeasure.Of(in _v15.Run(scenario));
        for (var index = 0; index < counts.Length; index++)
        {
            var (limit, (runWith, runWithout), with) = (V2Limit.All[index], _lifted[index], ofOwn);
            ref readonly var trial = ref own;
            if (runWith is not null && limit.Behind!.IsMetIn(in own))
            {
                trial = ref runWith.Run(scenario);
                with = LimitMeasure.Of(in trial);
            }

            var without = with;
            if (runWithout is not null && limit.IsMetIn(in trial))
            {
                ref readonly var lifted = ref runWithout.Run(scenario);
                without = LimitMeasure.Of(in lifted);
                if (CourseOf(in lifted.Result) != CourseOf(in trial.Result))
                {
                    counts[index].AddDecided(scenario, in with, in without);
                }
            }

            if (limit.IsCharted(in trial))
            {
                counts[index].AddToChart(ratios[limit.Kind], in with, in without, in ofV15);
            }
        }
    }
}
