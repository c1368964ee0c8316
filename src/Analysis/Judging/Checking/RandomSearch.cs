using System.Diagnostics;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Tries random sequences on random clusters, for the promises that the exhaustive search did not break. It works in rounds, and adds up
/// each in a fixed order, so the answer does not depend on the threads.
/// </summary>
internal sealed class RandomSearch(CheckPlan plan, ParallelOptions options, IProgressSink? progress)
{
    /// <summary>Drawing a cluster then takes a small part of the time.</summary>
    private const int _sequencesPerCluster = 256;

    /// <summary>Setbacks are much alike on one cluster, so they get more clusters.</summary>
    private const int _setbacksPerCluster = 64;

    /// <summary>Rounds grow, so that a common flaw ends a search early, and a long search keeps many threads busy.</summary>
    private const int _clustersOfFirstRound = 16, _mostClustersOfRound = 1024;

    /// <summary>One random sequence for so many exhaustive ones adds about a fifth to the time.</summary>
    private const int _exhaustivePerRandom = 100;

    private readonly int _fewestByDefault = FewestOf(plan);
    private readonly int _perCluster = plan.Shape == SequenceShape.Setbacks ? _setbacksPerCluster : _sequencesPerCluster;
    private readonly long _firstDraw = plan.Shape == SequenceShape.Setbacks ? ClusterSpace.FirstDrawForSetbacks : 0;

    /// <summary>The least default. No other search loses payloads, so a config that can lose them gets more.</summary>
    public static int FewestOf(CheckPlan plan) => (plan.TriedKinds.HasFlag(StepKinds.Payload) ? 128 : 8) * _sequencesPerCluster;

    /// <exception cref="OperationCanceledException">Cancellation was requested. The subjects keep the finished rounds.</exception>
    public void Run(IReadOnlyList<VersionSearch> subjects)
    {
        var (clock, nextReportS) = (Stopwatch.StartNew(), progress?.Interval.TotalSeconds);
        var count = _clustersOfFirstRound;
        for (var first = 0L; ; first += count, count = Math.Min(2 * count, _mostClustersOfRound))
        {
            var open = subjects.Where(one => one.Wanted != 0 && TargetOf(one) > first * _perCluster).ToList();
            if (open.Count == 0)
            {
                return;
            }

            var clusters = ((open.Max(TargetOf) - 1) / _perCluster) + 1;
            Round(open, first, (int)Math.Min(count, clusters - first));
            if (plan.Random is { } all && clock.Elapsed.TotalSeconds >= nextReportS)
            {
                progress!.Report(new(all, 0, open[0].Result.RandomCounts.Sequences, clock.Elapsed.TotalSeconds));
                nextReportS = clock.Elapsed.TotalSeconds + progress.Interval.TotalSeconds;
            }
        }
    }

    private long TargetOf(VersionSearch subject) =>
        plan.Random ?? Math.Max(_fewestByDefault, subject.Result.Counts.Sequences / _exhaustivePerRandom);

    private void Round(List<VersionSearch> subjects, long first, int count)
    {
        var pieces = new List<Piece>[count];
        InParallel.For(count, options, () => new RandomSequences(plan.ClusterSpace.Seed, plan.Shape), (sequences, index) =>
        {
            var cluster = plan.ClusterSpace.Random(_firstDraw + first + index);
            pieces[index] = subjects.ConvertAll(subject => Try(sequences, subject, cluster));
        });
        foreach (var (index, subject) in subjects.Index())
        {
            var own = Array.ConvertAll(pieces, ofCluster => ofCluster[index]);
            if (plan.Shape == SequenceShape.Any)
            {
                Array.ForEach(own, piece => subject.AddRandom(piece.Counts));
            }

            foreach (var found in own.SelectMany(piece => piece.Examples).GroupBy(example => example.Key, example => example.Value))
            {
                subject.Add(found.Key, found.MinBy(example => example.Steps.Length)!.Shrunk());
            }
        }
    }

    private Piece Try(RandomSequences sequences, VersionSearch subject, CheckCluster cluster)
    {
        var (version, first) = (subject.Result.Version, (cluster.Draw!.Value - _firstDraw) * _perCluster);
        var (space, end) = (plan.SpaceOf(version, subject.Result.Mode, cluster), Math.Min(first + _perCluster, TargetOf(subject)));
        var (counts, examples, wanted) = (default(SequenceCounts), new Dictionary<int, Counterexample>(), subject.Wanted);
        for (var number = first; number < end; number++)
        {
            options.CancellationToken.ThrowIfCancellationRequested();
            var judged = sequences.Try(space, number);
            counts.Add(judged);
            var broken = judged & Promises.All;
            broken |= sequences.LosesDisk ? 0 : SequenceJob.WithoutLostDisk(broken);
            for (var bits = wanted & broken; bits != 0; bits &= bits - 1)
            {
                var bit = int.TrailingZeroCount(bits);
                examples[bit] = new(version, (Promise)(bit % Promises.Count), cluster, space, [.. sequences.Steps]);
                wanted &= ~(1 << bit);
            }
        }

        return new(counts, examples);
    }

    /// <summary>One version on one cluster. The keys of the examples are as in <see cref="SequenceJob.Examples"/>.</summary>
    private sealed record Piece(SequenceCounts Counts, Dictionary<int, Counterexample> Examples);
}
